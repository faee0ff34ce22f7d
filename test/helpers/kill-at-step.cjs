// Preload it to kill a process just before its Nth change of the file system. N is in KILL_AT_STEP.
const fs = require("node:fs");
const { syncBuiltinESMExports } = require("node:module");

let steps = 0;
for (const name of "appendFile link mkdir rename rm rmdir symlink unlink writeFile".split(" ")) {
  const original = fs[`${name}Sync`];
  fs[`${name}Sync`] = (...values) => {
    if (++steps === Number(process.env.KILL_AT_STEP)) process.kill(process.pid, "SIGKILL");
    return original(...values);
  };
}
syncBuiltinESMExports();

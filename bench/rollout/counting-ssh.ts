// Runs ssh, and appends the bytes of its input and the number of round trips to a file. Arguments: FILE SSH ARGUMENT...
// A round trip is input that follows output. The login isn't one, and neither is the input that comes with it.
import { spawn } from "node:child_process";
import { appendFileSync } from "node:fs";

const [file = "", program = "", ...words] = process.argv.slice(2);
const ssh = spawn(program, words, { stdio: ["pipe", "pipe", "inherit"] });
let hasAnswered = false;

process.stdin.on("data", (bytes: Buffer) => {
  appendFileSync(file, `${bytes.length} ${Number(hasAnswered)}\n`);
  hasAnswered = false;
  ssh.stdin.write(bytes);
});
process.stdin.on("end", () => ssh.stdin.end());
ssh.stdin.on("error", () => undefined);
ssh.stdout.on("data", (bytes: Buffer) => {
  hasAnswered = true;
  process.stdout.write(bytes);
});
ssh.on("close", (status) => process.stdout.write("", () => process.exit(status ?? 255)));

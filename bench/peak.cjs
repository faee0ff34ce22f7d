// Preloaded into a measured process. On exit, writes its peak resident memory in kilobytes to file descriptor 3.
const { writeSync } = require("fs");

process.on("exit", () => writeSync(3, String(process.resourceUsage().maxRSS)));

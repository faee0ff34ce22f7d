// backup-invalid: a `backup` section that can't be compiled to a schedule.
import { declareError, fromWords } from "../../diagnostics/code.ts";

export default declareError({
  code: "backup-invalid",
  title: "invalid backup settings",
  why: `\`backup\` requires \`to\`, the directory for the archives. It has no default, because only you know which disk will survive the loss of the data.

Backups run at fixed times of the day, from a systemd timer or from cron. \`every\` must therefore divide an hour (such as 15m) or a day (such as 6h), or be 1d or 7d. With 45m, for example, cron would run at :00 and :45, so every second interval would be 15 minutes.`,
  bad: `
ensemble main on m[1..3] { backup { to = "/backup/zookeeper"  every = 45m } }
                                                                      ^^^ doesn't divide an hour`,
  good: ["45m", "30m"],
  ...fromWords,
});

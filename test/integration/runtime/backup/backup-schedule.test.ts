// systemd accepts the backup units, and runs each schedule at the interval that the cluster file asks for.
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { backupSchedule } from "../../../../src/compiler/generate/backup.ts";
import { backupIntervals } from "../../../../src/compiler/model/backup.ts";
import { mesosc } from "../../../helpers/cli.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { run } from "../../../helpers/installed.ts";
import { lacks } from "../../../helpers/needs.ts";

describe.skipIf(lacks("systemd"))("systemd-analyze", () => {
  test("verify prints nothing for the units", async () => {
    const source = `cluster c { os = debian12 }
node z[1..3] at 10.0.0.[1..3]
ensemble main on z* { backup { to = "/100% $x"  after = "echo %h" } }`;
    const folder = temporaryFolder({ "c.mesos": source });
    expect(await mesosc(["compile"], { folder })).toMatchObject({ exitCode: 0 });
    const unit = join(folder, "out/z1/etc/systemd/system/zookeeper-backup");
    const result = run("systemd-analyze", [
      "verify",
      "--man=no",
      "--recursive-errors=no",
      `${unit}.timer`,
      `${unit}.service`,
    ]);
    expect(result).toMatchObject({ status: 0, stdout: "", stderr: "" });
  });

  // 70 runs cross at least one hour, day or month, where the fields of a calendar start again.
  test.each(backupIntervals)("calendar repeats every %i seconds", (seconds) => {
    const calendars = [1, 2, 59, 255].map((id) => backupSchedule(seconds, id).calendar);
    const flags = ["--iterations=70", "--base-time=2026-12-31 22:00:00"];
    const { stdout } = run("env", ["TZ=UTC", "systemd-analyze", "calendar", ...flags, ...calendars]);
    const gaps = stdout
      .split("Normalized form")
      .slice(1)
      .flatMap((text) => {
        const times = Array.from(text.matchAll(/(\S+) (\S+) UTC$/gm), ([, day, time]) => Date.parse(`${day}T${time}Z`));
        return times.slice(1).map((time, index) => (time - (times[index] ?? 0)) / 1000);
      });
    expect(gaps).toEqual(Array.from({ length: 4 * 69 }, () => seconds));
  });
});

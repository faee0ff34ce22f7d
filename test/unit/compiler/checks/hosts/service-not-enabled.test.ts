// Services that need a command before they start at boot.
import { expect, test } from "vitest";
import { help, messages } from "../../../../helpers/findings.ts";

const program = (os: string): string => `cluster c { ${os} }
`;

test("Debian with SysV scripts needs update-rc.d", () => {
  const text = program("os = debian12  init = sysv");
  expect(messages("service-not-enabled", text)).toEqual([
    "zookeeper and mesos-master do not start at boot with SysV scripts until enabled",
  ]);
  expect(help("service-not-enabled", text)).toBe(
    "if you install the files without `mesosc apply` or the playbook, run on each node that has them:\nupdate-rc.d zookeeper defaults\nupdate-rc.d mesos-master defaults",
  );
});

test.each(["os = debian12", "os = centos6  init = sysv"])("%s needs no command", (os) => {
  expect(messages("service-not-enabled", program(os))).toEqual([]);
});

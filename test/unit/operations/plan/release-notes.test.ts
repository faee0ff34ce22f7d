// The manual actions that the release notes of Mesos and Marathon require before an upgrade.
import { expect, test } from "vitest";
import { planBetween } from "../../../helpers/plan.ts";

const cluster = (versions: string, more: string): string => `cluster c { os = centos7  versions { ${versions} } }
node m[1..3] at 10.0.0.[1..3]
ensemble main on m*
${more}`;

function todo(before: string, after: string, more: string): string {
  const { outside } = planBetween(cluster(before, more), cluster(after, more));
  return outside.map(({ text }) => text).join("\n");
}

test.each([
  ["0.23.0", "0.24.1", "", "first upgrade frameworks to libmesos 0.23.0 or newer"],
  ["1.1.0", "1.2.1", "", "`orphan_tasks`"],
  ["1.8.1", "1.9.0", "environment { LIBPROCESS_SSL_VERIFY_CERT = true }", "now verifies only servers"],
])("Mesos %s → %s", (before, after, settings, text) => {
  expect(todo(`mesos = ${before}`, `mesos = ${after}`, `masters on m* { ${settings} }`)).toContain(text);
});

test.each([
  ["0.10.1", "0.11.1", "", "set `requirePorts`"],
  ["1.1.7", "1.3.6", "mesos_authentication_principal = marathon", "set `mesos_authentication = true`"],
])("Marathon %s → %s", (before, after, settings, text) => {
  const roles = `masters on m* { version = 1.1.0 }\nframework marathon on m* { ${settings} }`;
  expect(todo(`marathon = ${before}`, `marathon = ${after}`, roles)).toContain(text);
});

// Agents without root, roles that old masters keep, old versions of Mesos-DNS, and log directories.
import { assert, expect, test } from "vitest";
import { helpText } from "../../../../../src/compiler/diagnostics/advice.ts";
import { helpOf } from "../../../../../src/compiler/diagnostics/describe.ts";
import { noSettings, type Settings } from "../../../../../src/compiler/settings/settings.ts";
import { diagnosticsOf } from "../../../../helpers/analyze.ts";
import { completeCluster, messages, testMessages } from "../../../../helpers/findings.ts";

const marathon = (settings: string): string => `framework marathon on m[1..2] { ${settings} }`;

testMessages("agent-unprivileged", {
  "a framework's task user": [
    `agents on a[1..2] { user = svc }\n${marathon("mesos_user = web")}`,
    "agents on a1 and a2 run as svc, so they can't start the tasks of framework marathon as web",
  ],
  "one agent": [`agents on a[1..2] { on a2 { user = svc } }\n${marathon("mesos_user = root")}`, 1],
  "the same user": [`agents on a[1..2] { user = svc }\n${marathon("mesos_user = svc")}`, 0],
  "an agent that runs as root": [`agents on a[1..2] { user = root }\n${marathon("mesos_user = web")}`, 0],
});

test.each([
  ["1.2.3", "", "mesos_role = web", 1],
  ["1.2.3", "mesos_role = web", "", 1],
  ["1.2.3", "", 'mesos_role = "*"', 0],
  ["1.3.0", "", "mesos_role = web", 0],
])("with Mesos %s, a change from `%s` to `%s` has %d warnings", (version, before, after, count) => {
  const text = (settings: string): string =>
    completeCluster(
      `cluster c { os = centos7  versions { mesos = ${version}  marathon = 1.4.13 } }\n${marathon(settings)}`,
    );
  expect(messages("role-changed", text(after), { previous: text(before) })).toHaveLength(count);
});

test.each([
  ["0.1.2", "0.26.0", "", ["error"]],
  ["0.1.1", "0.24.0", "", ["error"]],
  ["0.1.2", "0.26.0", 'masters = ["10.0.0.1:5050"]', ["warning"]],
  ["0.1.2", "0.26.0", 'masters = ["10.0.0.1:5050"]  zk = unset', []],
  ["0.1.2", "0.23.1", "", []],
  ["0.2.0", "0.26.0", "", []],
])("Mesos-DNS %s with Mesos %s and `%s`", (dns, mesos, settings, severities) => {
  const text = `cluster c { os = centos7  versions { mesos = ${mesos}  mesos-dns = ${dns} } }
framework mesos-dns on m[1..2] { resolvers = [10.0.0.53]  ${settings} }`;
  const found = diagnosticsOf(completeCluster(text)).filter(({ code }) => code.severity !== "information");
  expect(found.map(({ code }) => `${code.code} ${code.severity}`)).toEqual(
    severities.map((severity) => `framework-incompatible ${severity}`),
  );
});

/** An error would hide the notices. */
const settings: Settings = { ...noSettings, severities: new Map([["sync-undecided", "off"]]) };

testMessages(
  "logs-unpruned",
  {
    "roles that share a directory are reported once": [
      'masters on m[1..3] { log_dir = "/var/log/mesos" }\nagents on a[1..2] { log_dir = "/var/log/mesos" }',
      "nothing deletes the old log files of masters and agents in /var/log/mesos",
    ],
    "ClusterD deletes old files": [
      'masters on m[1..3] { version = 1.11.0-0.9.0  log_dir = "/logs"  cleanup_log_files = 14 }',
      0,
    ],
    "ClusterD keeps all files": [
      'masters on m[1..3] { version = 1.11.0-0.9.0  log_dir = "/logs"  cleanup_log_files = 0 }',
      "nothing deletes the old log files of masters in /logs",
    ],
    "a version without a cleanup": [
      'masters on m[1..3] { version = 1.11.0  log_dir = "/logs" }',
      "nothing deletes the old log files of masters in /logs",
    ],
    "the default": ["masters on m[1..3]\nagents on a[1..2]", 0],
    "no log files": ["masters on m[1..3] { log_dir = unset }", 0],
  },
  { settings },
);

const suggestions = (text: string) =>
  diagnosticsOf(text, { settings }).filter(({ code }) => code.rank === "suggestion" && code.code !== "os-assumed");

test.each([
  ['log_dir = "/logs"', /^remove `log_dir` from masters/],
  ['quiet = true  log_dir = "/logs"', /^remove `quiet`, and remove `log_dir`/],
])("logs-unpruned offers no edit that overrides %s", (setting, help) => {
  const [notice] = suggestions(completeCluster(`masters on m[1..3] { ${setting} }`));
  assert(notice !== undefined);
  expect(helpText(helpOf(notice))).toMatch(help);
  expect(notice.fix).toBeUndefined();
});

// The log directories that a service closes to other users.
import { assert, expect, test } from "vitest";
import { servicesOn } from "../../../../src/compiler/generate/node-drafts.ts";
import { analysisOf } from "../../../helpers/analyze.ts";

test.each([
  ["", ["/var/log/mesos"]],
  ["log_dir = unset", ["/var/log/mesos"]],
  ['log_dir = "/var/log/mesos/"', ["/var/log/mesos"]],
  ['log_dir = "/srv/log"', ["/srv/log", "/var/log/mesos"]],
  ['log_dir = "/srv/agent/log"  work_dir = "/srv/agent"', ["/srv/agent/log", "/var/log/mesos"]],
  // Tasks of other users must reach their sandboxes.
  ['work_dir = "/var/log/mesos/work"', undefined],
  // The service's user must reach its own directory, and root owns the parent.
  ['log_dir = "/var/log/mesos/agent"', ["/var/log/mesos/agent"]],
  ['log_dir = "/tmp"  # mesosc: allow path-system imported\n', ["/var/log/mesos"]],
])("an agent with `%s` closes %j", (settings, directories) => {
  const { checked } = analysisOf(`cluster c { os = debian12  versions { mesos = 1.11.0-0.9.0 } }
node m1 at 10.0.0.1
node a1 at 10.0.0.2
ensemble main on m1
masters on m1
agents on a1 { ${settings} }`);
  const node = checked?.nodes.find(({ name }) => name === "a1");
  assert(checked !== undefined && node !== undefined);
  expect(servicesOn(checked, node).map(({ service }) => service.logDirectories)).toEqual([directories]);
});

test.each([
  ['log_dir = "/data/logs/zookeeper"', ["/var/log/mesos"]],
  ['dataLogDir = "/data/logs/zookeeper"', ["/var/log/mesos"]],
  ['log_dir = "/data/zookeeper"', ["/data/logs", "/var/log/mesos"]],
])("a master doesn't lock out a ZooKeeper with `%s`", (settings, directories) => {
  const { checked } = analysisOf(`cluster c { os = debian12  versions { mesos = 1.11.0-0.9.0 } }
node m1 at 10.0.0.1
ensemble main on m1 { ${settings} }
masters on m1 { log_dir = "/data/logs" }`);
  const node = checked?.nodes[0];
  assert(checked !== undefined && node !== undefined);
  expect(servicesOn(checked, node).at(-1)?.service.logDirectories).toEqual(directories);
});

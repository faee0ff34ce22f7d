// The files on a host that take precedence over the generated ones.
import { expect, test } from "vitest";
import { servicesOn } from "../../../../src/compiler/generate/node-drafts.ts";
import { overridesOf } from "../../../../src/readers/hosts/overrides.ts";
import { analysisOf } from "../../../helpers/analyze.ts";

/** The overriding files of a node's last service. */
function overridesIn(head: string, roles: string): readonly string[] {
  const { checked, diagnostics } = analysisOf(
    `cluster c { ${head} }\nnode m1 at 10.0.0.1\nensemble main on m1\n${roles}`,
  );
  const [node] = checked?.nodes ?? [];
  if (checked === undefined || node === undefined) throw new Error(diagnostics.map(({ code }) => code.code).join());
  const running = servicesOn(checked, node).at(-1);
  return running === undefined ? [] : overridesOf(running).map(({ path }) => path);
}

const dropIns = (service: string): readonly string[] =>
  ["/etc", "/run", "/lib"].map((folder) => `${folder}/systemd/system/${service}.service.d/*.conf`);
const agents = "masters on m1\nagents on m1";
const frameworks = "masters on m1\nframework marathon on m1";

test.each<[what: string, head: string, roles: string, ...overrides: string[]]>([
  ["Debian's ZooKeeper", "os = debian12", "", "/etc/zookeeper/conf/log4j.xml", ...dropIns("zookeeper")],
  ["the start script of a tarball", "os = centos7", "", "/etc/zookeeper/conf/java.env", ...dropIns("zookeeper")],
  [
    "upstart",
    "os = ubuntu14.04",
    "",
    "/etc/zookeeper/conf/log4j.xml",
    "/etc/rc?.d/S??zookeeper",
    "/etc/init/zookeeper.override",
  ],
  [
    "the wrapper of an agent",
    "os = debian12",
    agents,
    "/etc/mesos-slave/attributes/*",
    "/etc/mesos-slave/resources/*",
    ...dropIns("mesos-slave"),
  ],
  [
    "the wrapper, but not the agent's own attributes",
    "os = debian12",
    `${agents} { attributes { rack = r1 } }`,
    "/etc/mesos-slave/resources/*",
    ...dropIns("mesos-slave"),
  ],
  [
    "a second agent, which has no wrapper",
    "os = debian12",
    `${agents}\nagents gpu on m1 { port = 5052 }`,
    ...dropIns("mesos-slave-gpu"),
  ],
  [
    "old Marathons",
    "os = debian12  versions { mesos = 1.4.1  marathon = 1.4.13 }",
    frameworks,
    "/etc/marathon/conf/*/*",
    ...dropIns("marathon"),
  ],
  ["new Marathons", "os = debian12", frameworks, "/usr/share/marathon/conf/application.ini", ...dropIns("marathon")],
])("%s", (_, head, roles, ...overrides) => {
  expect(overridesIn(head, roles)).toEqual(overrides);
});

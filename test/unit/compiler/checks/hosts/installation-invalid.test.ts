// The settings of custom installations: mistakes in them, and how a change is rolled out.
import { expect, test } from "vitest";
import { messages } from "../../../../helpers/findings.ts";
import { stepsBetween } from "../../../../helpers/plan.ts";

const ensemble = (block: string): string => `ensemble main on m[1..3] { ${block} }`;
const custom = (jvm: string): string => ensemble(`packaging = custom  jvm { ${jvm} }`);
const standalone = "org.apache.zookeeper.server.ZooKeeperServerMain";

test.each([
  ["installation-invalid", custom('jar = "/a.jar"  classpath = ["/b"]'), "Java ignores `classpath`"],
  ["installation-invalid", custom(`classpath = ["/b"]  main_class = ${standalone}`), "starts a standalone server"],
  ["installation-invalid", "masters on m[1..3] { packaging = custom }", "requires the executable"],
  [
    "installation-invalid",
    'masters on m[1..3] { packaging = custom  service { executable = "/bin/mesos-agent" } }',
    "doesn't recognize /bin/mesos-agent",
  ],
  [
    "setting-ineffective",
    ensemble('jvm { classpath = ["/b"] }'),
    "classpath has no effect on ZooKeeper with packaging",
  ],
  ["jvm-refused", ensemble('jvm { options = ["-Da=b\\tc"] }'), "at whitespace"],
])("%s: %s", (code, role, message) => {
  expect(messages(code, role).join("\n")).toContain(message);
});

test.each(['classpath = ["/b/*"]', 'classpath = ["/a/*"]  home = "/opt/jdk"', 'jar = "/a.jar"'])(
  "changing to %s is a rolling restart",
  (jvm) => {
    const head = "cluster c { os = debian12 }\nnode m[1..3] at 10.0.0.[1..3]\n";
    expect(stepsBetween(head + custom('classpath = ["/a/*"]'), head + custom(jvm))).toContain("rolling restart");
  },
);

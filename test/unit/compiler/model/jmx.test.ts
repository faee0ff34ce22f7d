// Whether a JVM starts JMX, and the variables with which the service prevents that.
import { expect, test } from "vitest";
import type { Member } from "../../../../src/compiler/model/cluster.ts";
import { opensRandomJmxPort } from "../../../../src/compiler/model/network/jmx.ts";
import { serviceRecord } from "../../../../src/compiler/record/record-of.ts";
import { analysisOf } from "../../../helpers/analyze.ts";

function lastMember(roles: string): Member {
  const { cluster } = analysisOf(`cluster c { firewall = none }\nnode m1 at 10.0.0.1\n${roles}`, {
    withoutSecrets: true,
  });
  const member = cluster?.roles.at(-1)?.members[0];
  if (member === undefined) throw new Error("no member");
  return member;
}

const port = '"-Dcom.sun.management.jmxremote.port=9010"';

test.each([
  ...["debian", "tarball", "bigtop", "container"].map((packaging) => [packaging, "JMXDISABLE"] as const),
  ...["kafka", "confluent"].map((packaging) => [packaging, "KAFKA_JMX_OPTS"] as const),
])("%s disables JMX with %s, unless the cluster file asks for JMX", (packaging, variable) => {
  const stateWith = (settings: string): readonly boolean[] => {
    const member = lastMember(`ensemble main on m1 { packaging = ${packaging}  ${settings} }`);
    return [Object.hasOwn(serviceRecord(member)?.environment ?? {}, variable), opensRandomJmxPort(member)];
  };
  expect(stateWith("")).toEqual([true, false]);
  const variables =
    variable === "JMXDISABLE" ? ["JMXPORT = 9010", "JMXLOCALONLY = true", "JMXLOCALONLY = unset"] : ["JMX_PORT = 9010"];
  for (const entry of [...variables, `${variable} = unset`, `JAVA_TOOL_OPTIONS = ${port}`])
    expect(stateWith(`environment { ${entry} }`), entry).toEqual([false, true]);
  expect(stateWith(`jvm { options = [${port}] }`)).toEqual([false, true]);
});

const mesos = "ensemble main on m1\nmasters on m1";

test.each([
  ["ensemble main on m1 { environment { JMXDISABLE = false } }", true],
  ["ensemble main on m1 { environment { JMXDISABLE = true  JMXLOCALONLY = false } }", false],
  ['ensemble main on m1 { jvm { options = [secret("env:A")] } }', true],
  ['ensemble main on m1 { packaging = custom  jvm { classpath = ["/opt/zk/*"] } }', false],
  [mesos, false],
  [`${mesos}\nframework marathon on m1`, false],
  [`${mesos}\nframework marathon on m1 { jvm { options = [${port}] } }`, true],
])("a random JMX port of %s: %s", (roles, expected) => {
  expect(opensRandomJmxPort(lastMember(roles))).toBe(expected);
});

// Environment variables that are options, or that start scripts use.
import { expect, test } from "vitest";
import { messages, testMarks } from "../../../../helpers/findings.ts";

const core = "cluster c { versions { mesos = 1.4.1  marathon = 1.4.13  chronos = 2.4.0 } }\n";

function found(role: string): string[] {
  return messages("environment-reserved", `${core}${role}`);
}

testMarks("environment-reserved", {
  "an option of Marathon as a variable": `${core}
framework marathon on m[1..2] { environment { MARATHON_ZK = "zk://10.0.0.9:2181/m" } }
                                              ^^^^^^^^^^^ write \`zk = …\``,
  "an unknown option is reported with the closest match": `${core}
framework chronos on m1 { environment { CHRONOS_HTTP_PROT = 8081 } }
                                        ^^^^^^^^^^^^^^^^^ did you mean \`http_port = …\`?`,
  "a line of a value that the start script would read as an option": `${core}
framework chronos on m1 { environment { NOTE = "x\\nCHRONOS_EVIL=2" } }
                                        ^^^^ a line starts with \`CHRONOS_\``,
});

test("variables without a special meaning are accepted", () => {
  expect(
    found(`masters on m[1..3] { environment { LIBPROCESS_IP = "10.0.0.1"  TZ = UTC  MESOS_NATIVE_JAVA_LIBRARY = "/l" } }
framework marathon on m[1..2] { environment { MARATHON_APP_ID = x  JAVA_OPTS = "-Xmx1g"  MESOS_NATIVE_LIBRARY = "/l" } }`),
  ).toEqual([]);
});

test("variables that the wrapper translates or Mesos overwrites are reported", () => {
  const variables = ["ULIMIT", "ZK", "MASTER", "IP", "PORT", "CLUSTER", "LOGS", "ISOLATION", "LIBPROCESS_PORT"];
  const block = variables.map((name) => `${name} = x`).join("  ");
  expect(found(`masters on m[1..3] { environment { ${block} } }`)).toEqual(
    variables.map((name) => `\`${name}\` is reserved by the start script of Mesos master 1.4.1`),
  );
  expect(found(`masters on m[1..3] { packaging = tarball  environment { ${block} } }`)).toEqual([
    "`LIBPROCESS_PORT` is reserved by the start script of Mesos master 1.4.1",
  ]);
});

test("variables of the start script in Marathon's tarballs are reported", () => {
  const marathon = (packaging: string) =>
    found(`framework marathon on m1 { packaging = ${packaging}  environment { app_args = x } }`);
  expect(marathon("tarball")).toHaveLength(1);
  expect(marathon("mesosphere")).toEqual([]);
});

test("JAVA_OPTS conflicts with a `jvm` section", () => {
  const marathon = (more: string) =>
    found(`framework marathon on m[1..2] { ${more} environment { JAVA_OPTS = "-Xmx1g" } }`);
  expect(marathon("")).toEqual([]);
  expect(marathon("jvm { heap = 1GB }")).toHaveLength(1);
});

test("a variable on several nodes is reported once", () => {
  expect(found('masters on m[1..3] { environment { MESOS_AUTHENTICATE = "${node.name}" } }')).toEqual([
    "Mesos master 1.4.1 reads `MESOS_AUTHENTICATE` as option `authenticate`",
  ]);
});

test("variables of bash and of the start scripts are reported", () => {
  const reserved = (role: string, names: string) =>
    found(`${role} { environment { ${names} } }`).map((message) => message.replace(/ start script of .*/, ""));
  expect(reserved("masters on m[1..3]", 'UID = 1000  args = "--quorum=1"  GLOG_v = 1')).toEqual([
    "`UID` is reserved by bash, which runs the",
    "`args` is reserved by the",
  ]);
  expect(reserved("framework chronos on m1", "cmd = x  vm_opts = x  etc_master = x")).toHaveLength(2);
  expect(reserved("agents on m1", "attributes = x  resources = x  _ = x")).toHaveLength(3);
  expect(found("masters on m[1..3] { packaging = tarball  environment { args = x } }")).toEqual([]);
});

// Settings that the daemon accepts, but that break something else.
import { expect, test } from "vitest";
import { messages } from "../../../../helpers/findings.ts";

function found(ensemble: string, masters = ""): string[] {
  const text = `cluster c { os = rhel9  versions { zookeeper = 3.8.4 } }
ensemble main on m[1..3] { ssl.quorum.keyStore.location = "/k"  ssl.keyStore.location = "/k"  ${ensemble} }
masters on m[1..3] { ${masters} }
`;
  return messages("setting-risky", text);
}

const secure = 'serverCnxnFactory = "org.apache.zookeeper.server.NettyServerCnxnFactory"  secureClientPort = 2182';

test.each([
  ["sslQuorum = true", 1],
  ["sslQuorum = false", 0],
  ['dataDir = "/run/zookeeper"', 1],
  ['dataLogDir = "/dev/shm/zookeeper"', 1],
  ['sslQuorum = true  ssl.quorum.trustStore.location = "/t"', 0],
  ['sslQuorum = true  jvm { options = ["-Dzookeeper.ssl.quorum.trustStore.location=/t"] }', 0],
  [secure, 1],
  [`${secure}  ssl.clientAuth = none`, 0],
])("%s: %i", (settings, count) => {
  expect(found(settings)).toHaveLength(count);
});

test.each([
  ["registry = in_memory", 1],
  ['work_dir = "/tmp/mesos"', 1],
  ['work_dir = "/tmpfs/mesos"', 0],
  ['work_dir = "/run/mesos"', 1],
  ['work_dir = "/var//run/mesos"', 1],
  ['work_dir = "/dev/shm"', 1],
])("masters with %s: %i", (settings, count) => {
  expect(found("", settings)).toHaveLength(count);
});

test.each([
  ["marathon", 'http_credentials = "a:b"', 1],
  ["marathon", 'http_credentials = "a:b"  disable_http = true', 0],
  ["marathon", "", 0],
  ["chronos", 'http_credentials = "a:b"', 1],
])("HTTPS of %s with %s: %i", (framework, settings, count) => {
  const text = `framework ${framework} on m[1..2] { ssl_keystore_path = "/k"  ssl_keystore_password = "p"  ${settings} }
`;
  expect(messages("setting-risky", text)).toHaveLength(count);
});

test("the message describes the effect of the setting", () => {
  expect(found("", "log_auto_initialize = false")).toEqual([
    "`log_auto_initialize = false` prevents the masters from serving requests until you create the registry with `mesos-log initialize` on each of them",
  ]);
});

// The clients' changes in `mesosc plan`, with certificates that OpenSSL created.
import { expect, test } from "vitest";
import { mesosc } from "../../helpers/cli.ts";
import { temporaryFolder } from "../../helpers/folder.ts";
import { lacks } from "../../helpers/needs.ts";
import { cluster, changes, runIn } from "../../unit/operations/plan/client-changes.ts";

test.skipIf(lacks("openssl"))("a new CA with the same name affects TLS clients, but a renewal doesn't", async () => {
  const tls = `secureClientPort = 2281  serverCnxnFactory = org.apache.zookeeper.server.NettyServerCnxnFactory
ssl.keyStore.location = secret("file:server.pem")  ssl.trustStore.location = secret("file:ca.pem")`;
  const folder = temporaryFolder({ "c.mesos": cluster(tls, "tls = true") });
  const request = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 365";
  const createCa = (): Buffer => runIn(folder, "openssl", `${request} -subj /CN=ca -keyout ca.key -out ca.pem`);
  const names = "subjectAltName=IP:10.0.0.1,IP:10.0.0.2,IP:10.0.0.3";
  const issue = (): Buffer =>
    runIn(
      folder,
      "openssl",
      `${request} -subj /CN=z -addext ${names} -CA ca.pem -CAkey ca.key -keyout server.pem -out server.pem`,
    );
  createCa();
  issue();
  await mesosc(["compile", "c.mesos", "-o", "out"], { folder });
  issue();
  expect(await changes(folder)).toEqual([]);
  createCa();
  issue();
  expect(await changes(folder)).toEqual(["solr must ca", "solr must certificate"]);
});

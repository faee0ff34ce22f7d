// A client's access follows from its declaration, its product's version and the servers' settings.
import { expect, test } from "vitest";
import {
  ensembleAccess,
  type AccessRequest,
  type ClientAccess,
} from "../../../../src/compiler/model/clients/client-access.ts";
import { productAbilities } from "../../../../src/compiler/model/clients/product-abilities.ts";
import { linkedBuiltinTargets } from "../../../../src/compiler/workspace/workspace.ts";
import { analysisOf } from "../../../helpers/analyze.ts";

const { clients } = linkedBuiltinTargets();

function accessWith(version: string, settings: string, request: AccessRequest = {}): ClientAccess | undefined {
  const { cluster } = analysisOf(`cluster c { os = debian12 }
node zk1 at 10.0.0.1
ensemble main on zk1 { packaging = tarball  version = ${version}  ${settings} }`);
  return cluster?.ensembles.map((ensemble) => ensembleAccess(ensemble, cluster, request))[0];
}

const both = "ssl.enabledProtocols = [TLSv1.2, TLSv1.3]";

test.each([
  ["3.8.4", "", ["TLSv1.2"]],
  ["3.8.4", both, ["TLSv1.2"]],
  ["3.8.4", `${both}  ssl.ciphersuites = [TLS_AES_256_GCM_SHA384]`, ["TLSv1.3"]],
  ["3.9.4", "", ["TLSv1.3"]],
  ["3.9.4", both, ["TLSv1.2", "TLSv1.3"]],
  ["3.9.6", "", ["TLSv1.2", "TLSv1.3"]],
])("ZooKeeper %s with %j accepts %j", (version, settings, expected) => {
  expect(accessWith(version, `secureClientPort = 2281  ${settings}`)?.tlsVersions).toEqual(expected);
});

test("with port unification, TLS uses the client port", () => {
  expect(accessWith("3.8.4", "client.portUnification = true", { tls: true })?.servers).toMatchObject([{ port: 2181 }]);
  expect(accessWith("3.8.4", "", { tls: true })?.withoutPort).toHaveLength(1);
});

test.each([
  [{ name: "db", tls: true }, true],
  [{ name: "db" }, false],
  [{ tls: true }, false],
])("ClickHouse with %j uses the digest scheme: %s", (request, digest) => {
  const product = clients.get("clickhouse");
  expect(accessWith("3.8.4", "secureClientPort = 2281", { product, ...request })?.digest).toBe(digest);
});

test.each([
  ["23.8", "3.9.0"],
  ["23.12.1", undefined],
  ["23", undefined],
  [undefined, undefined],
])("the first ZooKeeper that is too new for ClickHouse %s is %s", (version, before) => {
  expect(productAbilities(clients.get("clickhouse"), version).zookeeper).toEqual({ since: "3.4.5", before });
});

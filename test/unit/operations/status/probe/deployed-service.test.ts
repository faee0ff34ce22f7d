// `status` probes a service where it is deployed, if the cluster file has a change that wasn't rolled out.
import { expect, test } from "vitest";
import { plain } from "../../../../../src/compiler/diagnostics/palette.ts";
import { recordOf } from "../../../../../src/compiler/record/record-of.ts";
import { probeWhereDeployed, withDeployed } from "../../../../../src/operations/status/probe/deployed-service.ts";
import type { Relay } from "../../../../../src/operations/status/probe/host-connection.ts";
import { printStatus } from "../../../../../src/operations/status/output/print-status.ts";
import { probeCluster } from "../../../../../src/operations/status/probe-cluster.ts";
import { probeHosts } from "../../../../../src/operations/status/hosts/probe-hosts.ts";
import { emptyProbeResult } from "../../../../../src/operations/status/probe/probe-result.ts";
import { servicesOf, type LiveService } from "../../../../../src/operations/status/probe/service.ts";
import { analysisOf } from "../../../../helpers/analyze.ts";
import { startServices } from "../fake-services.ts";

const header = "cluster c { os = debian12  versions { mesos = 1.11.0 } }\nnode n1 at 127.0.86.1\n";
const checked = (roles: string) => analysisOf(header + roles).checked ?? expect.unreachable(roles);
const lastService = (roles: string): LiveService => servicesOf(checked(roles)).at(-1) ?? expect.unreachable();

const ensemble = (settings: string): string => `ensemble main on n1 { ${settings} }`;
const masters = (settings: string): string => `${ensemble("")}\nmasters on n1 { ${settings} }`;
const agents = (settings: string): string => `${masters("")}\nagents on n1 { ${settings} }`;
const marathon = (settings: string): string => `${masters("")}\nframework marathon on n1 { ${settings} }`;
const ssl =
  'environment { LIBPROCESS_SSL_ENABLED = "true"  LIBPROCESS_SSL_KEY_FILE = "/k"  LIBPROCESS_SSL_CERT_FILE = "/c" }';

const describeEndpoint = ({ endpoint }: LiveService): string =>
  `${endpoint?.host}:${endpoint?.port}${endpoint?.tls === undefined ? "" : " TLS"}`;

/** The service after its probe, if only the endpoints in `listening` respond. */
async function locate(deployed: string, declared: string, ...listening: readonly string[]): Promise<LiveService> {
  const known = withDeployed(lastService(declared), lastService(deployed).desired);
  const { service } = await probeWhereDeployed(checked(declared), known, (each) =>
    Promise.resolve({ ...emptyProbeResult, state: listening.includes(describeEndpoint(each)) ? "working" : "down" }),
  );
  return service;
}

test.each([
  [ensemble, "", "clientPort = 2182", "127.0.86.1:2181"],
  [ensemble, "clientPort = 2182", "", "127.0.86.1:2182"],
  [ensemble, "clientPortAddress = 127.0.86.2", "", "127.0.86.2:2181"],
  [ensemble, "", "clientPortAddress = 127.0.86.2", "127.0.86.1:2181"],
  [masters, "", "port = 5060", "127.0.86.1:5050"],
  [masters, ssl, "port = 5060", "127.0.86.1:5050 TLS"],
  [masters, "", `${ssl}  port = 5060`, "127.0.86.1:5050"],
  [agents, "", "port = 5061", "127.0.86.1:5051"],
  [marathon, "http_port = 8081", "http_port = 8082", "127.0.86.1:8081"],
])("%#: finds the deployed endpoint", async (role, deployed, declared, expected) => {
  expect(describeEndpoint(await locate(role(deployed), role(declared), expected))).toBe(expected);
});

test("prefers the deployed port to a different server at the new one, but not if the record is outdated", async () => {
  const [deployed, declared] = [ensemble(""), ensemble("clientPort = 2182")];
  expect((await locate(deployed, declared, "127.0.86.1:2181", "127.0.86.1:2182")).endpoint?.port).toBe(2181);
  const current = await locate(deployed, declared, "127.0.86.1:2182");
  expect([current.endpoint?.port, current.declaredEndpoint]).toEqual([2182, undefined]);
});

test("sends no credentials in plaintext if the cluster file has TLS", async () => {
  const login = 'http_credentials = "admin:secret"  http_port = 8081';
  const tls = 'disable_http = true  ssl_keystore_path = "/k.jks"  ssl_keystore_password = "x"';
  const { endpoint } = await locate(marathon(login), marathon(`${login}  ${tls}`), "127.0.86.1:8081");
  expect(endpoint).toMatchObject({ port: 8081, credentials: "" });
});

test("a master at the port in the state file is out of sync, not down", async () => {
  const roles = (port: number): string => `masters on n1 { port = ${port}  zk = "zk://127.0.86.9:2181/mesos" }`;
  await startServices(header + roles(25050));
  const status = await probeCluster(
    checked(roles(25060)),
    undefined,
    10_000,
    undefined,
    recordOf(checked(roles(25050))),
  );
  expect(printStatus(status, plain)).toMatch(/^warning: the masters are serving[^]*25050, not 25060/);
});

test("a refused connection doesn't show that a process with earlier files is down", async () => {
  const cluster = checked(ensemble(""));
  const relay: Relay = () => Promise.resolve({ stdout: Buffer.alloc(0), stderr: "connection refused\nstatus 1" });
  const inFiles = { probe: emptyProbeResult, notKnown: [], changes: [], next: [], hasUnloadedFiles: true };
  const services = servicesOf(cluster).map((service) => ({ ...inFiles, service, record: service.desired }));
  const inspected = { cluster, source: "files", services, problems: [], agents: undefined } as const;
  const status = await probeHosts(inspected, new Map(cluster.nodes.map((node) => [node, relay])), 1000);
  expect(status.services[0]?.probe.state).toBe("unknown");
});

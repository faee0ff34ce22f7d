// The findings of `mesosc status` about the certificate that a service presents.
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { cpSync, readFileSync } from "node:fs";
import { createServer as createHttp, type RequestListener, type Server } from "node:http";
import { createServer, type ServerOptions } from "node:https";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { mesosc, type Outcome } from "../../helpers/cli.ts";
import { temporaryFolder, writeCluster } from "../../helpers/folder.ts";
import { lacks } from "../../helpers/needs.ts";
import { certify } from "../../e2e/boot/certificates.ts";
import { answering } from "../../unit/operations/status/fake-services.ts";
import { unwrapped } from "../../helpers/status-output.ts";

const master = answering({ "/metrics/snapshot": { "master/elected": 1, "registrar/state_store_ms": 1 } });
const tls = `LIBPROCESS_SSL_ENABLED = true  LIBPROCESS_SSL_KEY_FILE = "/k"  LIBPROCESS_SSL_CERT_FILE = file("cert.pem")`;
const masters = `ensemble main { servers = ["127.0.0.1:1"] }\nmasters on m1 { port = PORT  environment { ${tls} } }`;

function certified(days: number): string {
  const folder = temporaryFolder();
  certify(folder, { m1: "127.0.0.1" }, days);
  return folder;
}

function presenting(folder: string, options: ServerOptions = {}, listener: RequestListener = master): Server {
  const [key, cert, ca] = ["key.pem", "cert.pem", "ca.pem"].map((name) => readFileSync(join(folder, name), "utf8"));
  return createServer({ key, cert: `${cert}${ca}`, ...options }, listener);
}

async function statusOf(
  server: Server,
  folder: string,
  roles = masters,
  ...flags: readonly string[]
): Promise<Outcome> {
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  const text = `cluster c { os = debian12  packaging = tarball }\nnode m1 at 127.0.0.1\n${roles}`;
  writeCluster(join(folder, "c.mesos"), text.replace("PORT", String((server.address() as AddressInfo).port)));
  const outcome = await mesosc(["status", "--timeout", "60", ...flags], { folder });
  return { ...outcome, results: unwrapped(outcome.results) };
}

test.skipIf(lacks("openssl"))("the earliest expiry of the chain is a warning, which keeps the exit code", async () => {
  const folder = certified(9);
  const renew = "x509 -req -in request.pem -CA ca.pem -CAkey ca.key -days 90 -out cert.pem";
  execFileSync("openssl", renew.split(" "), { cwd: folder, stdio: "pipe" });
  const { results, exitCode } = await statusOf(presenting(folder), folder);
  expect(results).toMatch(/CA certificate at port \d+ expires on \S+; replace it, and run `mesosc apply` +c.mesos:4/);
  expect(results).toMatch(/1 service is in sync.*; 1 certificate warning\n/);
  expect(exitCode).toBe(0);
  const { results: metrics } = await statusOf(presenting(folder), folder, masters, "--format", "prometheus");
  const seconds = Number(/^mesosc_certificate_expiry_timestamp_seconds\{.*,port="\d+"\} (\d+)$/m.exec(metrics)?.[1]);
  expect((seconds - Date.now() / 1000) / 86_400).toBeCloseTo(9, 1);
  expect(metrics).toMatch(/^mesosc_service_problems\{.*\} 0$/m);
});

test.skipIf(lacks("openssl")).each(["TLSv1.2", "TLSv1.3"] as const)(
  "drift is found although a %s server rejects mesosc",
  async (maxVersion) => {
    const { results } = await statusOf(presenting(certified(90), { requestCert: true, maxVersion }), certified(90));
    expect(results).toMatch(/certificate expiry \S+ +1 unknown, 1 out of sync/);
    expect(results).toContain("differs from the issued one; run `mesosc apply`");
  },
);

test.skipIf(lacks("openssl"))("an expired certificate is reported, although it is an error for `check`", async () => {
  const folder = certified(9);
  const later = vi.spyOn(Date, "now").mockReturnValue(Date.now() + 10 * 86_400_000);
  onTestFinished(() => later.mockRestore());
  const ensemble = `ensemble main on m1 {
  clientPort = 0  secureClientPort = PORT  serverCnxnFactory = org.apache.zookeeper.server.NettyServerCnxnFactory
  ssl.keyStore.location = secret("file:m1.pem")  ssl.trustStore.location = file("ca.pem") }`;
  const server = presenting(folder).on("clientError", (_, socket) => socket.end("Mode: standalone\n"));
  const { results, exitCode } = await statusOf(server, folder, ensemble);
  expect(results).toContain("1 of 1 service with an expired certificate");
  expect(exitCode).toBe(1);
  expect((await mesosc(["check"], { folder })).exitCode).toBe(1);
});

test.skipIf(lacks("openssl"))(
  "with `tls = true`, credentials are sent to a service with a certificate from the current or the previous CA",
  async () => {
    const roles = `ensemble main { servers = ["127.0.0.1:1"] }
masters on m1 { port = PORT  tls = true  credentials = [{ principal: "ops", secret: "moon-42" }] }`;
    const [folder, former] = [certified(90), certified(90)];
    const guarded: RequestListener = (request, response) =>
      request.headers.authorization === undefined ? response.writeHead(401).end() : master(request, response);
    const status = async (issuer: string): Promise<string> =>
      (await statusOf(presenting(issuer, {}, guarded), folder, roles)).results;
    cpSync(join(folder, "ca.pem"), join(folder, "certs/c/ca.pem"));
    expect(await status(folder)).toContain("leader, certificate expiry");
    expect(await status(former)).toContain("its certificate can't be verified");
    cpSync(join(former, "ca.pem"), join(folder, "certs/c/previous/ca.pem"));
    expect(await status(former)).toContain("leader, certificate expiry");
  },
);

test.skipIf(lacks("openssl"))("the remedy replaces an expired CA, although the certificate expired first", async () => {
  const folder = certified(9);
  const renew = "x509 -req -in request.pem -CA ca.pem -CAkey ca.key -days 5 -out cert.pem";
  execFileSync("openssl", renew.split(" "), { cwd: folder, stdio: "pipe" });
  const roles = `ensemble main { servers = ["127.0.0.1:1"] }\nmasters on m1 { port = PORT  tls = true }`;
  const now = Date.now();
  const clock = vi.spyOn(Date, "now").mockReturnValue(now + 6 * 86_400_000);
  onTestFinished(() => clock.mockRestore());
  const apply = "`mesosc apply --set full_restart=mesos-master --allow downtime";
  expect((await statusOf(presenting(folder), folder, roles)).results).toContain(`\`mesosc certs\`, then ${apply}\``);
  clock.mockReturnValue(now + 10 * 86_400_000);
  const { results } = await statusOf(presenting(folder), folder, roles);
  expect(results).toContain("run `mesosc certs --new-ca`");
  expect(results).toContain(`${apply} --set clients_updated=all\``);
});

test.skipIf(lacks("openssl"))("a certificate that can't be read is unknown", async () => {
  const roles = masters.replace(tls, `${tls}  LIBPROCESS_SSL_SUPPORT_DOWNGRADE = true`);
  const { results, exitCode } = await statusOf(createHttp(master), certified(90), roles);
  expect(results).toMatch(/certificate at port \d+ is unknown: it doesn't speak TLS/);
  expect(results).not.toContain("expiry");
  expect(results).toContain("TLS off, not optional");
  expect(exitCode).toBe(1);
});

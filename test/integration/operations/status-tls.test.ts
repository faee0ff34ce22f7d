// `mesosc status` with services whose TLS mode differs from the cluster file, or that reject the handshake.
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { createServer as createHttp, type RequestListener, type Server } from "node:http";
import { createServer as createHttps, type ServerOptions } from "node:https";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { mesosc } from "../../helpers/cli.ts";
import { temporaryFolder } from "../../helpers/folder.ts";
import { lacks } from "../../helpers/needs.ts";
import { answering } from "../../unit/operations/status/fake-services.ts";
import { healthOnHosts } from "./local-relay.ts";
import { unwrapped } from "../../helpers/status-output.ts";

const address = "127.0.95.1";
const tls = `environment { LIBPROCESS_SSL_ENABLED = true  LIBPROCESS_SSL_KEY_FILE = "/k"  LIBPROCESS_SSL_CERT_FILE = "/c" }`;
const https = 'disable_http = true  ssl_keystore_path = "/k.jks"  ssl_keystore_password = "moon-42"';
const master = answering({ "/metrics/snapshot": { "master/elected": 1, "registrar/state_store_ms": 1 } });

function clusterWith(roles: string): string {
  return `cluster c { versions { mesos = 1.11.0 } }
ensemble main { servers = ["127.0.95.9:2181"] }
node m1 at ${address}
${roles}
`;
}

async function statusOf(roles: string): Promise<string> {
  const folder = temporaryFolder({ "c.mesos": clusterWith(roles) });
  const { results, messages } = await mesosc(["status", "c.mesos", "--timeout", "30"], { folder });
  return unwrapped(results + messages).replaceAll(/ +/g, " ");
}

async function listen(server: Server, port: number): Promise<void> {
  await new Promise<void>((resolve) => server.listen(port, address, resolve));
  onTestFinished(() => {
    server.closeAllConnections();
    server.close();
  });
}

function secureServer(listener: RequestListener, options: ServerOptions = {}): Server {
  const file = join(temporaryFolder(), "key.pem");
  const key = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-keyout", file];
  const cert = execFileSync("openssl", ["req", "-x509", ...key, "-subj", "/CN=m1"], { stdio: "pipe" });
  return createHttps({ key: readFileSync(file), cert, ...options }, listener);
}

test.skipIf(lacks("openssl"))(
  "a healthy master without the TLS of the cluster file differs, and is not down",
  async () => {
    await listen(createHttp(master), 5050);
    const results = await statusOf(`masters on m1 { ${tls} }`);
    expect(results).toContain("leader 1 out of sync\n\nm1 mesos-master TLS off, not on c.mesos:4\n");
  },
);

test.skipIf(lacks("openssl"))("a master with TLS that the cluster file doesn't have", async () => {
  await listen(secureServer(master), 5050);
  expect(await statusOf("masters on m1")).toContain("leader 1 out of sync\n\nm1 mesos-master TLS on, not off");
});

test.skipIf(lacks("openssl"))("credentials are not sent without the TLS of the cluster file", async () => {
  const received: unknown[] = [];
  const server = createHttp(({ headers }, response) => {
    received.push(headers.authorization);
    response.writeHead(401).end();
  });
  await listen(server, 5050);
  const results = await statusOf(`masters on m1 { ${tls}  credentials = [{ principal: "ops", secret: "moon-42" }] }`);
  expect(results).toContain("unknown: it requires credentials, which mesosc doesn't send without the TLS");
  expect(new Set(received)).toEqual(new Set([undefined]));
});

test.skipIf(lacks("openssl"))("a master that requires a client certificate is unknown, not down", async () => {
  await listen(secureServer(master, { requestCert: true }), 5050);
  const results = await statusOf(`masters on m1 { ${tls} }`);
  expect(results).toContain(
    "1 unknown\n\nm1 mesos-master unknown: it rejects the TLS handshake (certificate required)",
  );
});

test.skipIf(lacks("openssl"))(
  "a service that has a separate port for TLS is found at its port without TLS",
  async () => {
    await listen(createHttp(answering({ "/ping": "pong" })), 8080);
    const results = await statusOf(`masters on m1\nframework marathon on m1 { ${https}  mesos_user = root }`);
    expect(results).toContain("m1 marathon TLS off, not on");
  },
);

test.skipIf(lacks("openssl"))("the port of another service is not tried", async () => {
  await listen(createHttp(answering({ "/ping": "pong" })), 8080);
  const results = await statusOf(
    `masters on m1 { port = 8080 }\nframework marathon on m1 { ${https}  mesos_user = root }`,
  );
  expect(results).toContain("m1 marathon connection refused at port 8443");
});

test.skipIf(lacks("linux", "openssl"))(
  "a probe on the host sends credentials only with TLS, and prefers the deployed ones",
  async () => {
    const authenticating: RequestListener = (request, response) => {
      if (request.headers.authorization === `Basic ${btoa("ops:moon-42")}`) master(request, response);
      else response.writeHead(401).end();
    };
    const withPassword = (secret: string, port = 5050): string =>
      clusterWith(
        `masters on m1 { ${tls}  port = ${port}  credentials = [{ principal: "ops", secret: "${secret}" }] }`,
      );
    const records = temporaryFolder({ "mesos-master.facts": "login=ops:moon-42 tls=yes" });
    await listen(secureServer(authenticating), 5050);
    await listen(createHttp(authenticating), 5060);
    expect(await healthOnHosts(withPassword("moon-42"))).toContain("leader in sync\n");
    expect(await healthOnHosts(withPassword("new"))).toContain("unknown: it rejects the credentials");
    expect(await healthOnHosts(withPassword("new"), records)).toContain("leader in sync\n");
    expect(await healthOnHosts(withPassword("moon-42", 5060), records)).toContain("doesn't send without the TLS");
  },
);

test.skipIf(lacks("linux", "openssl"))(
  "a probe on the host distinguishes a closed port from a rejected handshake",
  async () => {
    const source = clusterWith(`masters on m1 { ${tls} }`);
    expect(await healthOnHosts(source)).toContain("1 down\n\nm1 mesos-master connection refused");
    await listen(secureServer(master, { requestCert: true }), 5050);
    expect(await healthOnHosts(source)).toContain("1 unknown\n");
  },
);

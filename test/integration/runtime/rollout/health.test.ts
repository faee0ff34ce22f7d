// The playbook's health checks connect like a client, and never treat a timeout or a rejection as healthy.
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer as createHttp, type RequestListener } from "node:http";
import { createServer as createHttps } from "node:https";
import { createServer as createTcp, type Server } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, afterEach, beforeAll, describe, expect, test } from "vitest";
import { mesosc } from "../../../helpers/cli.ts";
import { runAsync } from "../../../helpers/installed.ts";
import { lacks } from "../../../helpers/needs.ts";
import { writeCluster } from "../../../helpers/folder.ts";

const address = "127.8.1.1";
const folder = mkdtempSync(join(tmpdir(), "health-"));
const files = { key: join(folder, "key.pem"), cert: join(folder, "cert.pem") };

const servers: Server[] = [];

async function serve(server: Server, port: number): Promise<void> {
  servers.push(server);
  await new Promise<void>((resolve) => server.listen(port, address, resolve));
}

/** Serves these bodies by path to clients that have the credentials. */
function pages(texts: Readonly<Record<string, string>>, credentials?: string): RequestListener {
  return ({ url = "", headers }, response) => {
    const isKnown = credentials === undefined || headers.authorization === `Basic ${btoa(credentials)}`;
    response.writeHead(isKnown ? (url in texts ? 200 : 404) : 401).end(isKnown ? texts[url] : "");
  };
}

/** The state that the playbook's probe reports for a service of a single-node cluster. */
async function stateOf(service: string, roles: string, versions = "mesos = 1.4.1"): Promise<string> {
  const text = `cluster c { os = debian12  versions { ${versions} } }\nnode n at ${address}\n${roles}`;
  writeCluster(join(folder, "c.mesos"), text);
  const words = ["compile", "c.mesos", "-o", "out", "--format", "ansible", "--force", "--undeployed"];
  const { exitCode, messages } = await mesosc(words, { folder });
  if (exitCode !== 0) throw new Error(messages);
  const script = join(folder, `out/n/.services/${service}.sh`);
  const path = `${folder}:${process.env["PATH"] ?? ""}`;
  const { stdout, stderr } = await runAsync("env", [`PATH=${path}`, "bash", script, "state"]);
  return (stdout + stderr).trim();
}

const masters = (more = ""): string => `ensemble main { servers = ["127.0.0.1:2181"] }
# mesosc: allow masters-single it is a test
masters on n { ${more} }`;
const agents = (more = ""): string => `${masters()}\nagents on n { ${more} }`;

const leads = {
  "/metrics/snapshot": '{"master/elected":1,"registrar/log/recovered":1,"registrar/state_store_ms":9}',
};

describe.skipIf(lacks("openssl", "linux"))("a service", () => {
  beforeAll(() => {
    const certificate = ["req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=n", "-days", "9"];
    execFileSync("openssl", [...certificate, "-keyout", files.key, "-out", files.cert], { stdio: "ignore" });
  });

  afterAll(() => rmSync(folder, { recursive: true }));

  afterEach(() => {
    for (const server of servers.splice(0)) server.close();
  });

  test("leads if it has read its registry", async () => {
    await serve(createHttp(pages(leads)), 5050);
    expect(await stateOf("mesos-master", masters())).toBe("leading");
  });

  test("is starting while it has no log, or no registry", async () => {
    let answer = '{"master/elected":0,"registrar/log/recovered":0}';
    await serve(
      createHttp((_, response) => response.end(answer)),
      5050,
    );
    expect(await stateOf("mesos-master", masters())).toBe("starting");
    answer = '{"master/elected":1}';
    expect(await stateOf("mesos-master", masters(), "mesos = 0.28.3")).toBe("starting");
  });

  test("is probed with the credentials from the cluster file, and is unknown without them", async () => {
    await serve(createHttp(pages(leads, "ops:s3cret")), 5050);
    const credentials = 'authenticate_http_readonly = true  credentials = [{ principal: ops, secret: "s3cret" }]';
    expect(await stateOf("mesos-master", masters(credentials))).toBe("leading");
    expect(await stateOf("mesos-master", masters(credentials.replace("s3cret", "other")))).toBe("refused");
    await serve(createHttp(pages({ "/metrics/snapshot": '{"slave/registered":1}' }, "ops:s3cret")), 5051);
    expect(await stateOf("mesos-slave", agents(credentials.replace("credentials", "http_credentials")))).toBe(
      "working",
    );
  });

  test("is probed with its own certificate if it requires a client certificate", async () => {
    const [key, cert] = [readFileSync(files.key), readFileSync(files.cert)];
    await serve(createHttps({ key, cert, ca: cert, requestCert: true, rejectUnauthorized: true }, pages(leads)), 5050);
    const tls = (file: string): string =>
      masters(`environment { LIBPROCESS_SSL_ENABLED = true  LIBPROCESS_SSL_KEY_FILE = "${files.key}"
        LIBPROCESS_SSL_CERT_FILE = "${file}" }`);
    expect(await stateOf("mesos-master", tls(files.cert))).toBe("leading");
    expect(await stateOf("mesos-master", tls("/nowhere.pem"))).toBe("refused");
  });

  test("is probed with its encrypted key, using the password in a file", async () => {
    const [key, cert] = [readFileSync(files.key), readFileSync(files.cert)];
    await serve(createHttps({ key, cert, ca: cert, requestCert: true, rejectUnauthorized: true }, pages(leads)), 5050);
    const script = `cd "$1"; echo s3cret >password; openssl pkey -in key.pem -aes128 -passout file:password | cat - cert.pem >store.pem
. "$2"; address=${address} port=5050 tls=yes key_store=store.pem password_file=password; ask /metrics/snapshot | head -n 1`;
    const requests = join(import.meta.dirname, "../../../../targets/runtime/host/lib/requests.sh");
    expect((await runAsync("bash", ["-c", script, "bash", folder, requests])).stdout).toBe("HTTP/1.1 200 OK\n");
  });

  test.skipIf(lacks("java"))("is probed with a JKS or PKCS#12 store, with the ciphers of Java 8", async () => {
    const [key, cert] = [readFileSync(files.key), readFileSync(files.cert)];
    await serve(createHttps({ key, cert, ca: cert, requestCert: true, rejectUnauthorized: true }, pages(leads)), 5050);
    const script = `cd "$1"; export password=s3cret JAVA_TOOL_OPTIONS='-Dkeystore.pkcs12.legacy -XX:TieredStopAtLevel=1'
openssl pkcs12 -export -legacy -inkey key.pem -in cert.pem -passout env:password -out old.p12
keytool -importkeystore -srckeystore old.p12 -srcstorepass $password -destkeystore old.jks -deststoretype JKS -deststorepass $password
for key_store in old.p12 old.jks; do (. "$2"; address=${address} port=5050 tls=yes; ask /metrics/snapshot | head -n 1); done`;
    const requests = join(import.meta.dirname, "../../../../targets/runtime/host/lib/requests.sh");
    expect((await runAsync("bash", ["-c", script, "bash", folder, requests])).stdout).toBe(
      "HTTP/1.1 200 OK\n".repeat(2),
    );
  });

  test("has an unknown expiry if its certificate can't be read", async () => {
    await serve(createHttps({ key: readFileSync(files.key), cert: readFileSync(files.cert) }, pages(leads)), 5050);
    await serve(createHttp(pages(leads)), 5051);
    const probe = join(import.meta.dirname, "../../../../src/runtime/host/rollout/probe.sh");
    const script = `. "$1"; probe_seconds=30; expiry_at ${address} 5050; expiry_at ${address} 5051`;
    expect((await runAsync("bash", ["-c", script, "bash", probe])).stdout).toBe("valid\nunknown\n");
  });

  test("can be probed over HTTPS only", async () => {
    const tls = { key: readFileSync(files.key), cert: readFileSync(files.cert) };
    await serve(createHttps(tls, pages({ "/ping": "pong" })), 8443);
    const marathon = `${masters()}
framework marathon on n { disable_http = true  ssl_keystore_path = "/etc/ks.jks"  ssl_keystore_password = "${"x".repeat(8)}"  mesos_user = root }`;
    expect(await stateOf("marathon", marathon, "mesos = 1.8.0")).toBe("working");
  });

  test("is unknown if it reports its mode, but no client gets a session", async () => {
    const server = createTcp((socket) => {
      socket.on("data", (data) => (String(data) === "srvr" ? socket.end("Mode: follower\n") : undefined));
    });
    await serve(server, 2181);
    expect(await stateOf("zookeeper", "# mesosc: allow ensemble-single it is a test\nensemble main on n")).toBe(
      "unknown",
    );
  });

  test("that never responds is unknown, not down", async () => {
    writeFileSync(join(folder, "timeout"), '#!/bin/sh\nshift\nexec /usr/bin/timeout 2 "$@"\n');
    await serve(
      createTcp(() => {}),
      5050,
    );
    expect(await stateOf("mesos-master", masters())).toBe("unknown");
  });
});

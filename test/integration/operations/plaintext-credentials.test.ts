// A password never travels in plaintext to a service that has TLS. The listeners record the bytes that they receive.
import { once } from "node:events";
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { createServer as createHttp, type RequestListener } from "node:http";
import { createServer as createHttps } from "node:https";
import { connect, createServer, type AddressInfo, type Server } from "node:net";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { mesosc } from "../../helpers/cli.ts";
import { temporaryFolder, writeCluster } from "../../helpers/folder.ts";
import { runAsync } from "../../helpers/installed.ts";
import { lacks } from "../../helpers/needs.ts";
import { certify } from "../../e2e/boot/certificates.ts";
import { unwrapped } from "../../helpers/status-output.ts";

const address = "127.8.49.1";
const password = btoa("ops:moon-42");
const users = '[{ principal: "ops", secret: "moon-42" }]';
const both = `environment { LIBPROCESS_SSL_ENABLED = true  LIBPROCESS_SSL_SUPPORT_DOWNGRADE = true
  LIBPROCESS_SSL_KEY_FILE = "/k"  LIBPROCESS_SSL_CERT_FILE = "/c" }`;
const masters = (more = ""): string => `masters on n { credentials = ${users}  ${more} }`;
const agents = (more = ""): string =>
  `masters on n\nagents on n { authenticate_http_readonly = true  http_credentials = ${users}  ${more} }`;
const marathon = `masters on n\nframework marathon on n { http_credentials = "ops:moon-42"  https_port = 8444
  metrics_prometheus = true  ssl_keystore_path = "/k.jks"  ssl_keystore_password = "sun-42"  mesos_user = root }`;
const healthy = '{"slave/registered":1,"master/elected":1,"registrar/state_store_ms":1,"pong":1}';

async function listen(server: Server, port = 0): Promise<number> {
  await once(server.listen(port, address), "listening");
  onTestFinished(() => void server.close());
  return (server.address() as AddressInfo).port;
}

describe.skipIf(lacks("linux", "bash", "openssl"))("credentials", () => {
  const folder = temporaryFolder({}, afterAll);
  const read = (name: string): string => readFileSync(join(folder, name), "utf8");

  beforeAll(() => {
    certify(folder, { n: address }, 90);
    cpSync(join(folder, "ca.pem"), join(folder, "certs/c/ca.pem"));
  });

  /** Like Mesos, selects the protocol by the first byte. */
  async function serve(port: number, hasTls = true, body = healthy): Promise<{ bytes: string; logins: number }> {
    const seen = { bytes: "", logins: 0 };
    const respond: RequestListener = ({ url = "", headers }, response) => {
      if (headers.authorization !== `Basic ${password}`) return void response.writeHead(401).end();
      seen.logins += 1;
      if (url.endsWith("/redirect")) response.writeHead(307, { Location: `//${address}:5060` });
      response.end(body);
    };
    const plain = await listen(createHttp(respond));
    const secure = await listen(createHttps({ key: read("key.pem"), cert: read("cert.pem") }, respond));
    const recorder = createServer((socket) => {
      socket.on("data", (chunk) => (seen.bytes += chunk.toString("latin1")));
      socket.on("error", () => undefined);
      socket.once("data", (first: Buffer) => {
        const inner = connect(hasTls && first[0] === 0x16 ? secure : plain, address);
        inner.on("error", () => socket.destroy()).write(first);
        socket.pipe(inner).pipe(socket);
      });
    });
    await listen(recorder, port);
    return seen;
  }

  async function run(roles: string, command: string, ...flags: readonly string[]): Promise<string> {
    const text = `cluster c { os = debian12  versions { mesos = 1.11.0  marathon = 1.8.222 } }
node n at ${address}\nensemble main { servers = ["${address}:2181"] }\n${roles}`;
    writeCluster(join(folder, "c.mesos"), text);
    const { results, messages } = await mesosc([command, "c.mesos", ...flags], { folder });
    expect(messages).not.toMatch(/^error/m);
    return command === "status" ? unwrapped(results) : results;
  }

  async function scriptOf(service: string, roles: string): Promise<string> {
    await run(roles, "compile", "-o", "out", "--format", "ansible", "--force", "--undeployed");
    return read(`out/n/.services/${service}.sh`);
  }

  /** Calls a function of a host script, with the facts of the `deployed` script. */
  async function call(script: string, command: string, deployed = script): Promise<string> {
    writeFileSync(join(folder, "facts"), deployed.slice(0, deployed.indexOf("# End of the facts")));
    const common = read("out/tasks/host.sh");
    const facts = script.slice(0, script.indexOf("# End of the facts"));
    const functions = facts + common.slice(0, common.lastIndexOf('if [ "$EUID" != 0 ]'));
    writeFileSync(join(folder, "call.sh"), `${functions}with_facts "$1" ${command}`);
    const { stdout, stderr } = await runAsync("bash", [join(folder, "call.sh"), join(folder, "facts")]);
    return (stdout + stderr).trim();
  }

  test.each([true, false])("status and an agent with `tls = true` (running with TLS: %s)", async (hasTls) => {
    const seen = await serve(5051, hasTls);
    const results = await run(agents("tls = true"), "status", "--timeout", "30");
    expect(seen.bytes).not.toContain(password);
    expect(seen.logins > 0).toBe(hasTls);
    expect(results.includes("doesn't send without the TLS")).toBe(!hasTls);
    expect(results).not.toContain("TLS on");
  });

  test.each([
    ["an agent has no TLS yet", 5051, false, agents(both), "TLS off, not optional"],
    ["an agent has it", 5051, true, agents(both), undefined],
    ["a master still accepts plaintext", 5050, true, masters("tls = true"), "TLS optional, not required"],
    ["a master still accepts TLS", 5050, true, masters(), "TLS optional, not off"],
    ["a master has no TLS", 5050, false, masters(), undefined],
  ])("status compares both protocols if %s", async (_, port, hasTls, roles, difference) => {
    await serve(port, hasTls);
    expect(/TLS \w+, not \w+/.exec(await run(roles, "status", "--timeout", "30"))?.[0]).toBe(difference);
  });

  test("status doesn't fall back to HTTP if it can't verify the certificate of the HTTPS port", async () => {
    const [plain, secure] = [await serve(8080, false), await serve(8444)];
    expect(await run(marathon, "status", "--timeout", "30")).toContain("its certificate can't be verified");
    expect(plain.logins + secure.logins).toBe(0);
  });

  test.each([
    ["TLS is deployed", both, both, true, "working"],
    ["TLS is deployed, but doesn't answer", both, both, false, "refused"],
    ["enabling TLS was interrupted", "", both, true, "working"],
    ["TLS is about to be disabled", both, "", true, "working"],
    ["TLS is about to be enabled", "", both, false, "working"],
  ])("a health check when %s", async (_, before, after, hasTls, state) => {
    const seen = await serve(5051, hasTls);
    const deployed = await scriptOf("mesos-slave", agents(before));
    const script = await scriptOf("mesos-slave", agents(after));
    for (const facts of [deployed, deployed.replace(/^tls_endpoint=.*\n/m, "")])
      expect(await call(script, "state", facts)).toBe(state);
    expect(seen.bytes.includes(password)).toBe(before === "" && !hasTls);
  });

  test("a health check uses a separate HTTPS port, also with the facts of 0.5", async () => {
    const [plain, secure] = [await serve(8080, false), await serve(8444)];
    const script = await scriptOf("marathon", marathon);
    for (const facts of [script, script.replace(/^tls_endpoint=.*\n/m, "")])
      expect(await call(script, "state", facts)).toBe("working");
    expect(plain.bytes + secure.bytes).not.toContain(password);
  });

  test.each([
    ["both have TLS", both, true, /^drain a 200/],
    ["only the leader has TLS", "", true, /^drain a 200/],
    ["only the standby has TLS", both, false, /^silent .* aren't sent in plaintext\.$/],
  ])("a drain through a standby when %s", async (_, own, hasTls, expected) => {
    await serve(5050, own !== "", '{"master/elected":0}');
    const leader = await serve(5060, hasTls);
    expect(await call(await scriptOf("mesos-master", masters(own)), "with_leader request_drains a")).toMatch(expected);
    expect(leader.bytes).not.toContain(password);
  });
});

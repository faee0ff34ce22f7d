// `mesosc status` reports the differences in a running cluster, and tolerates services that misbehave.
import { readFileSync, writeFileSync } from "node:fs";
import type { RequestListener } from "node:http";
import { createServer as createTcp } from "node:net";
import { join } from "node:path";
import { Ajv } from "ajv";
import { expect, onTestFinished, test } from "vitest";
import { plain } from "../../../../src/compiler/diagnostics/palette.ts";
import schema from "../../../../src/operations/status/status.schema.generated.json" with { type: "json" };
import { recordOf } from "../../../../src/compiler/record/record-of.ts";
import { printPendingRemovals } from "../../../../src/operations/status/members/pending-removals.ts";
import { analysisOf } from "../../../helpers/analyze.ts";
import { printUnreached } from "../../../../src/operations/plan/unreachable-hosts.ts";
import { mesosc } from "../../../helpers/cli.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { problemLines } from "../../../helpers/status-output.ts";
import { startServices, type FakeServices } from "./fake-services.ts";

const cluster = (agents = "", more = ""): string => `cluster c { versions { mesos = 1.11.0 } }
ensemble main { servers = ["127.0.93.9:2181"] }
node m1 at 127.0.93.1
${more}node a[1..4] at 127.0.93.[11..14]
masters on m1
agents on a* {${agents}}
`;

/** Starts services that are configured as in `running`, and compares them with a cluster file. */
async function statusOf(
  running: string,
  { file = running, others = {}, words = [] }: { file?: string; others?: FakeServices; words?: readonly string[] } = {},
) {
  await startServices(running, others);
  const folder = temporaryFolder({ "c.mesos": file });
  return mesosc(["status", "c.mesos", ...words], { folder });
}

test("a cluster that is in sync", async () => {
  const { exitCode, results } = await statusOf(
    cluster(
      " gc_delay = 2days  gc_disk_headroom = 0.50  resources { cpus = 2  mem = 1GB }  attributes { rack = a  zone = b } ",
    ),
  );
  expect(results).toBe(`ok: cluster c is serving, but tolerates no failures
  ensemble main is external, and wasn't checked
  the masters are serving, but tolerate no failures

m1       mesos-master  1.11.0  leader        in sync
a[1..4]  mesos-slave   1.11.0  4 registered  in sync

all 5 services are in sync
`);
  expect(exitCode).toBe(0);
});

test("names the role of a second Marathon", async () => {
  const frameworks = "framework marathon on a1\nframework marathon as batch on a2 { framework_name = batch }\n";
  const { results } = await statusOf(cluster(), { file: cluster() + frameworks });
  expect(results).toMatch(/^a1 +marathon {2}.*\na2 +marathon \(batch\) /m);
});

test("reports running and desired values, with their lines", async () => {
  const running = cluster(" gc_delay = 2days  resources { cpus = 2  mem = 1GB }  attributes { rack = a }");
  const file = cluster("\n  gc_delay = 3days\n  resources { cpus = 4  mem = 1GB }\n  port = 5051\n");
  const { exitCode, results } = await statusOf(running, { file });
  expect(problemLines(results)).toEqual([
    "a[1..4] mesos-slave gc_delay 2days, not 3days c.mesos:7",
    "a[1..4] mesos-slave resources cpus:2, not cpus:4 c.mesos:8",
    "a[1..4] mesos-slave attributes rack:a, which isn't in the cluster file c.mesos:6",
  ]);
  expect(exitCode).toBe(1);
});

test("values that Mesos rounds or fills in are in sync", async () => {
  const text = cluster(" gc_delay = 3700s  gc_disk_headroom = 0.12345678  http_executor_domain_sockets = true ");
  const reported = text.replace("3700s", "1.02777777777778hrs").replace("0.12345678", "0.123457");
  const running = reported.replace(" http_", ' domain_socket_location = "/var/run/mesos/agent.sock"$&');
  expect((await statusOf(running, { file: text })).results).toContain("all 5 services are in sync");
});

test("JSON is shown unless it may contain a secret", async () => {
  const domain = '{ fault_domain: { region: { name: "eu" }, zone: { name: "a" } } }';
  const running = cluster(` domain = ${domain}  executor_environment_variables = { DB_PASSWORD: "moon-42" } `);
  const { results } = await statusOf(running.replace("masters on m1", `$& { domain = ${domain} }`), {
    file: cluster(),
  });
  expect(problemLines(results).join()).toContain(
    'domain {"fault_domain":{"region":{"name":"eu"},"zone":{"name":"a"}}}, which isn',
  );
  expect(results).toContain("executor_environment_variables a hidden value, which isn't");
});

test("JSON with a secret is compared by its fields", async () => {
  const text = cluster(' docker_config = { auths: { hub: { email: "a@b.c", auth: "moon-42" } } } ');
  const statusWith = async (auth: string): Promise<string> => {
    flags["docker_config"] = JSON.stringify({ auths: { hub: { auth, email: "a@b.c" } } });
    return (await mesosc(["status", "c.mesos", "--node", "a1"], { folder })).results;
  };
  const flags: Record<string, string> = {};
  const folder = temporaryFolder({ "c.mesos": text });
  await startServices(cluster(), { a1: { "/flags": { flags } } });
  expect(await statusWith("moon-42")).not.toContain("docker_config");
  expect(await statusWith("sun-43")).toContain("a different docker_config");
});

test("services that are down, slow, or a different application", async () => {
  const others: FakeServices = {
    a1: "absent",
    a2: () => undefined,
    a3: (_, response) => {
      response.writeHead(200, { "Content-Type": "text/html" });
      response.end("<html>Welcome to the proxy</html>");
    },
  };
  const { results } = await statusOf(cluster(), { others, words: ["--timeout", "5"] });
  expect(problemLines(results)).toEqual([
    "a1 mesos-slave connection refused at port 5051 c.mesos:4",
    "a2 mesos-slave unknown: no response within 5 s at port 5051; raise `--timeout` c.mesos:4",
    "a3 mesos-slave something other than Mesos agent responds at port 5051 c.mesos:4",
  ]);
  expect(results).toContain("who has stopped it, run `mesosc status --ssh`");
});

test("an unreachable service is unknown, and the summary counts it separately from one that is down", async () => {
  const others: FakeServices = { a1: "absent", a2: ({ socket }) => socket.destroy() };
  const { results, exitCode } = await statusOf(cluster(), { others, words: ["--timeout", "60"] });
  expect(results).toMatch(/^1 of \d+ services down, 1 unknown$/m);
  expect(exitCode).toBe(1);
});

test.each(["service-down", "status-unknown"])(
  "a comment that allows %s covers an unreachable service",
  async (code) => {
    const text = cluster().replace(/^node a.*/m, `$&  # mesosc: allow ${code} a2 is shut down`);
    const others: FakeServices = { a2: ({ socket }) => socket.destroy() };
    const { results, messages, exitCode } = await statusOf(text, { others, words: ["--timeout", "60"] });
    expect(results + messages).not.toContain("allow-unused");
    expect(exitCode).toBe(0);
  },
);

test("a response that exceeds the size limit", async () => {
  const others: FakeServices = {
    a4: (_, response) => {
      const more = (): void =>
        void (response.write("x".repeat(1e6)) ? setImmediate(more) : response.once("drain", more));
      more();
    },
  };
  const { results } = await statusOf(cluster(), { others, words: ["--timeout", "60"] });
  expect(problemLines(results)).toEqual(["a4 mesos-slave unknown: its response exceeds 4 MB at port 5051 c.mesos:4"]);
});

test("a redirect to another host is not followed", async () => {
  let asked = 0;
  const others: FakeServices = {
    a1: (_, response) => {
      response.writeHead(307, { Location: "http://127.0.93.12:5051/metrics/snapshot" });
      response.end();
    },
    a2: (_, response) => {
      asked += 1;
      response.end("{}");
    },
  };
  const { results } = await statusOf(cluster(), { others, words: ["--node", "a1"] });
  expect(results).toContain("it redirects to http://127.0.93.12:5051/metrics/snapshot");
  expect(asked).toBe(0);
});

test("credentials are sent only to their own service, and only after a 401", async () => {
  const text = cluster(` authenticate_http_readonly = true
  http_credentials = [{ principal: "ops", secret: "moon-42" }] `);
  const seen: (string | undefined)[] = [];
  const closed: FakeServices = {
    a1: ({ headers }, response) => {
      seen.push(headers.authorization);
      response.writeHead(headers.authorization === undefined ? 401 : 200);
      response.end(headers.authorization === undefined ? "" : JSON.stringify({ "slave/registered": 1 }));
    },
    a2: ({ headers }, response) => {
      seen.push(headers.authorization && "a2");
      response.end(JSON.stringify({ "slave/registered": 1 }));
    },
  };
  const { results } = await statusOf(text, { others: closed, words: ["--node", "a[1..2]", "--format", "json"] });
  expect(new Set(seen)).toEqual(new Set([undefined, `Basic ${Buffer.from("ops:moon-42").toString("base64")}`]));
  expect(results).not.toContain("moon-42");
});

test("an old version is probed at the endpoint that it has", async () => {
  const file = cluster().replace("1.11.0", "0.23.0");
  const old: FakeServices[string] = ({ url = "" }, response) => {
    const flags = {
      master: "zk://127.0.93.9:2181/mesos",
      gc_delay: "3days",
      hostname: "127.0.93.11",
      ip: "127.0.93.11",
    };
    const pages: Readonly<Record<string, object>> = {
      "/metrics/snapshot": { "slave/registered": 1 },
      "/state.json": { version: "0.23.0", flags: { ...flags, work_dir: "/var/lib/mesos" } },
    };
    response.writeHead(url in pages ? 200 : 404);
    response.end(JSON.stringify(pages[url]));
  };
  const { results } = await statusOf(file, { others: { a1: old }, words: ["--node", "a1"] });
  expect(results).toMatch(
    /^a1 +mesos-slave +0\.23\.0 +registration unknown +1 out of sync\n\na1 +mesos-slave +gc_delay 3days, not 1weeks/m,
  );
});

test("a comment accepts a difference, for the nodes that it names", async () => {
  const file = cluster("", "# mesosc: allow service-down a1 gets a new disk\n");
  const { results, exitCode } = await statusOf(file, { others: { a1: "absent", a2: "absent" } });
  expect(problemLines(results)).toEqual(["a2 mesos-slave connection refused at port 5051 c.mesos:5"]);
  expect(results).toContain("1 allowed difference");
  expect(exitCode).toBe(1);
  const checked = await mesosc(["check", "c.mesos"], { folder: temporaryFolder({ "c.mesos": file }) });
  expect(checked.results).not.toContain("allow-unused");
});

test("a comment for a difference that only files show isn't reported as unused", async () => {
  const { messages } = await statusOf(cluster("", "# mesosc: allow service-differs a1 has another environment\n"));
  expect(messages).toBe("");
});

test("reports unregistered agents, and agents that aren't in the cluster file", async () => {
  const others: FakeServices = {
    m1: { "/master/state-summary": { slaves: [{ pid: "slave(1)@127.0.93.99:5051" }], frameworks: [] } },
  };
  const { results } = await statusOf(cluster(), { others });
  expect(problemLines(results)).toEqual([
    "a[1..4] mesos-slave not registered with the leading master m1 c.mesos:6",
    "the agent 127.0.93.99:5051 is registered, but not in the cluster file c.mesos:6",
  ]);
});

/** Responds to every request with one status code. */
const refusing =
  (status: number, body = ""): RequestListener =>
  (_, response) => {
    response.writeHead(status).end(body);
  };

test("masters that reject the credentials are unknown, not in sync", async () => {
  const login = 'credentials = [{ principal: "ops", secret: "moon-42" }]  authenticate_http_readonly = true';
  const text = cluster().replace("masters on m1", `masters on m1 { ${login} }`);
  const { results, exitCode } = await statusOf(text, { others: { m1: refusing(401) } });
  expect(results).toBe(`unknown: cluster c is not known to be serving
  ensemble main is external, and wasn't checked
  the masters are not known to be serving; m1 is unknown

m1       mesos-master  -                             1 unknown
a[1..4]  mesos-slave   1.11.0  registration unknown  in sync

m1  mesos-master  unknown: it rejects the credentials in \`credentials\`  c.mesos:5

1 of 5 services unknown
`);
  expect(exitCode).toBe(1);
  const allowed = text.replace("masters on", "# mesosc: allow status-unknown a new password comes\nmasters on");
  const again = await mesosc(["status", "c.mesos"], { folder: temporaryFolder({ "c.mesos": allowed }) });
  expect([again.exitCode, again.results]).toEqual([0, expect.stringContaining("1 unknown, allowed\n")]);
  expect(again.results).toContain("\n1 of 5 services unknown; 1 allowed difference\n");
});

test("only the secrets for credentials are required", async () => {
  const text = (secret: string): string =>
    cluster(` credential = { principal: "ops", secret: ${secret.replace("OPS", "AGENT")} } `).replace(
      "masters on m1",
      `masters on m1 { credentials = [{ principal: "ops", secret: ${secret} }] }`,
    );
  let isClosed = false;
  const m1: RequestListener = (_, response) =>
    response.writeHead(isClosed ? 401 : 200).end('{"master/elected":1,"registrar/state_store_ms":1}');
  await startServices(text('"moon-42"'), { m1 });
  const folder = temporaryFolder({ "c.mesos": text('secret("env:OPS")'), "out.deployed": "" });
  const run = (...words: readonly string[]) => mesosc(["status", "c.mesos", ...words], { folder });

  const agents = await run("--node", "a1");
  expect(agents.results).toContain("\nNot compared, because env:AGENT is missing: credential of mesos-slave.\n");
  expect(agents.exitCode).toBe(0);
  expect((await run()).results).toContain(
    "env:OPS and env:AGENT are missing: credentials of mesos-master, credential of",
  );
  expect((await run("--node", "a1", "--save", "out")).exitCode).toBe(0);
  expect(readFileSync(join(folder, "out.deployed"), "utf8")).toContain('"credential":{"secret":"unknown"}');

  isClosed = true;
  const { exitCode, messages } = await run();
  expect(messages.match(/secret-missing\]: .*/g)).toEqual([expect.stringContaining("`OPS`")]);
  expect(exitCode).toBe(2);
});

test("names the setting that makes a service reject a request", async () => {
  const usual = { "/metrics/snapshot": { "slave/registered": 1 }, "/version": { version: "1.11.0" } };
  const others: FakeServices = {
    a1: refusing(403, "Endpoint '/metrics/snapshot' is disabled"),
    a2: ({ url = "" }, response) => {
      const answer = Object.entries(usual).find(([page]) => page === url)?.[1];
      response.writeHead(answer === undefined ? 403 : 200).end(JSON.stringify(answer));
    },
  };
  const { results } = await statusOf(cluster(), { others, words: ["--node", "a[1..2]"] });
  expect(results).toContain("a1  mesos-slave  unknown: `firewall_rules` disables `/metrics/snapshot`");
  expect(results).toContain("a2  mesos-slave  unknown: `acls` denies mesosc access to `/flags`");
  expect(results).toContain("\n2 of 2 services unknown\n");
});

test("an agent without a master, with the difference that explains it", async () => {
  const flags = { master: "zk://127.0.93.9:2181/elsewhere" };
  const others: FakeServices = { a1: { "/metrics/snapshot": { "slave/registered": 0 }, "/flags": { flags } } };
  const { results } = await statusOf(cluster(), { others });
  expect(problemLines(results).slice(0, 2)).toEqual([
    "a1 mesos-slave it hasn't detected a master yet c.mesos:4",
    "a1 mesos-slave master /elsewhere, not /mesos (derived by mesosc) c.mesos:6",
  ]);
});

test("an agent that the leader has lost isn't registered, and a deactivated one is", async () => {
  const agents = [11, 12, 13, 14].map((last) => ({ pid: `slave(1)@127.0.93.${String(last)}:5051`, active: last > 12 }));
  const slaves = agents.map((agent, index) => (index === 1 ? { ...agent, deactivated: true } : agent));
  const { results } = await statusOf(cluster(), {
    others: { m1: { "/master/state-summary": { slaves, frameworks: [] } } },
  });
  expect(results).toContain("3 of 4 registered, 1 draining");
  expect(problemLines(results)).toEqual(["a1 mesos-slave not registered with the leading master m1 c.mesos:6"]);
});

const leading = { "master/elected": 1, "registrar/state_store_ms": 1 };

test.each([
  [
    "that the leader doesn't list is unregistered",
    { "/metrics/snapshot": { ...leading, "master/frameworks_active": 0 } },
    "m1 marathon not registered with the leading master m1; read its log, or run `mesosc restart marathon` c.mesos:5",
  ],
  [
    "that the principal may not view is unknown",
    { "/metrics/snapshot": { ...leading, "master/frameworks_active": 1 } },
    "m1 marathon unknown: `view_frameworks` in the masters' `acls` hides whether it is registered c.mesos:5",
  ],
  ["in the list is registered", { "/master/state-summary": { slaves: [], frameworks: [{ name: "marathon" }] } }, ""],
])("a framework %s", async (_, pages, expected) => {
  const text = cluster().replace("masters on m1", "framework marathon on m1\nmasters on m1");
  const marathon = { "/ping": "pong", "/v2/leader": { leader: "127.0.93.1:8080" } };
  const { results } = await statusOf(text, { others: { m1: { ...marathon, ...pages } } });
  expect(problemLines(results).find((line) => line.startsWith("m1 marathon ")) ?? "").toBe(expected);
});

test("a ZooKeeper server that is cut off serves only read-only clients", async () => {
  // The response of 3.8.0 with readonlymode.enabled.
  const answer =
    "Zookeeper version: 3.8.0-1, built on 2022\nREAD-ONLY mode; serving only read-only clients\nMode: read-only\n";
  const server = createTcp((socket) => void socket.once("data", () => socket.end(answer)));
  await new Promise<void>((resolve) => server.listen(2181, "127.0.93.21", resolve));
  onTestFinished(() => void server.close());
  const file = "cluster c { os = debian12 }\nnode z1 at 127.0.93.21\nensemble main on z1\n";
  const { results, exitCode } = await mesosc(["status", "c.mesos"], { folder: temporaryFolder({ "c.mesos": file }) });
  expect(problemLines(results)).toContain(
    "z1 zookeeper it is disconnected from the other servers, and serves only read-only clients c.mesos:2",
  );
  expect(exitCode).toBe(1);
});

test("a ZooKeeper leader's /zookeeper/config is not read: it can be from before a membership change", async () => {
  const members = [1, 2, 3, 4].map((id) => `server.${id}=127.0.93.2${id}:2888:3888:participant\n`).join("");
  for (const id of [1, 2, 3]) {
    const answers: Readonly<Record<string, string>> = {
      srvr: `Zookeeper version: 3.8.0-1\nMode: ${id === 1 ? "leader" : "follower"}\n`,
      conf: "conf is not executed because it is not in the whitelist.\n",
    };
    const server = createTcp((socket) => socket.once("data", (data) => socket.end(answers[String(data)] ?? members)));
    await new Promise<void>((resolve) => server.listen(2181, `127.0.93.2${id}`, resolve));
    onTestFinished(() => new Promise<void>((resolve) => server.close(() => resolve())));
  }
  const file = "cluster c { os = debian12 }\nnode z[1..3] at 127.0.93.[21..23]\nensemble main on z*\n";
  const { results } = await mesosc(["status", "c.mesos"], { folder: temporaryFolder({ "c.mesos": file }) });
  expect(problemLines(results)).toEqual([expect.stringMatching(/^z\[2\.\.3\] zookeeper server\.4 /)]);
});

test("ZooKeeper's own spelling of paths, groups, host names and IPv6 addresses is in sync", async () => {
  const hosts = ["127.0.93.21", "[2001:db8:0:0:0:0:0:2]", "Z3.invalid."];
  const members = hosts.map((host, index) => `server.${index + 1}=${host}:2888:3888:participant\n`).join("");
  const answers: Readonly<Record<string, string>> = {
    srvr: "Zookeeper version: 3.8.0-1\nMode: follower\n",
    conf: `dataLogDir=/srv/log/version-2\n${members}group.1=1:2:3\nweight.1=1\n`,
  };
  const server = createTcp((socket) => socket.once("data", (data) => socket.end(answers[String(data)] ?? "")));
  await new Promise<void>((resolve) => server.listen(2181, "127.0.93.21", resolve));
  onTestFinished(() => new Promise<void>((resolve) => server.close(() => resolve())));
  const file = `cluster c { os = debian12 }
node z1 at 127.0.93.21
node z2 at "2001:db8::2"
node z3 at z3.invalid
ensemble main on z* { dataLogDir = "/srv//log/"  group.1 = "3:1:2" }
`;
  const folder = temporaryFolder({ "c.mesos": file });
  const { results, messages } = await mesosc(["status", "c.mesos", "--node", "z1"], { folder });
  expect(results + messages).toContain("1 service is in sync");
});

test("warns about hosts that were unreachable when they were removed", () => {
  const machine = { name: "z2", address: "10.0.0.2", since: "2026-12-20" };
  expect(printUnreached([machine], plain)).toBe(
    "warning: z2 at 10.0.0.2 was unreachable when it was removed on 2026-12-20, so its services may come back. Every rollout tries to reach it until you run `mesosc apply --set gone=10.0.0.2`\n",
  );
});

test("warns about a deployed service that the cluster file lacks", () => {
  const source = "cluster c { os = debian12 }\nnode z[1..2] at 10.0.0.[1..2]\nensemble a on z1\n";
  const [before, after] = [`${source}ensemble b on z2`, source].map((text) => analysisOf(text).checked);
  if (before === undefined || after === undefined) throw new Error("the cluster files have errors");
  expect(printPendingRemovals(recordOf(before), after, plain)).toContain("lacks zookeeper on z2, which may still be");
  expect(printPendingRemovals(recordOf(after), before, plain)).toBe("");
});

test("draws the running cluster", async () => {
  await startServices(cluster(), { a1: "absent" });
  const folder = temporaryFolder({ "c.mesos": cluster() });
  const { results } = await mesosc(["graph", "c.mesos", "--live"], { folder });
  expect(results).toContain("1 finding<");
  expect(results).toContain("c.mesos:4:6 · service-down");
});

test("saving records the running settings, and keeps the unreported ones", async () => {
  const running = cluster(" gc_delay = 3days ");
  await startServices(running, { a4: "absent" });
  const folder = temporaryFolder({ "c.mesos": cluster(" gc_delay = 2days ") });
  // As import leaves it, before the first compile.
  const rollout = '{"node":"a4","cluster":"c","format":2,"service":{"name":"mesos-slave","program":"mesos-agent"}}';
  writeFileSync(join(folder, "out.deployed"), `${rollout}\n`);
  await mesosc(["status", "c.mesos", "--save", "out"], { folder });
  const lines = readFileSync(join(folder, "out.deployed"), "utf8").split("\n");
  expect(lines.filter((line) => line.includes('"gc_delay":"3days"'))).toHaveLength(3);
  expect(lines.filter((line) => line === rollout)).toHaveLength(1);
  const { results } = await mesosc(["plan", "c.mesos", "--from", "out"], { folder });
  expect(results).toContain("gc_delay 3days → 2days");
});

test("saving keeps the digest of the deployed files", async () => {
  await startServices(cluster());
  const folder = temporaryFolder({ "c.mesos": cluster() });
  await mesosc(["compile", "c.mesos", "--format", "ansible"], { folder });
  const line = readFileSync(join(folder, "out/a1/.services/records"), "utf8");
  writeFileSync(join(folder, "out.deployed"), line);
  await mesosc(["status", "c.mesos", "--save", "out"], { folder });
  const saved = readFileSync(join(folder, "out.deployed"), "utf8");
  expect(saved.split("\n").length).toBeGreaterThan(2);
  expect(saved.match(/"files":"\w+"/g)).toEqual([/"files":"\w+"/.exec(line)?.[0]]);
});

test("scrape targets for Prometheus", async () => {
  const provider = "org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider";
  const text = `cluster c { os = debian12 }
node z[1..3] at 10.0.0.[1..3]
ensemble main on z* { metricsProvider.className = "${provider}" }
`;
  const folder = temporaryFolder({ "c.mesos": text });
  const { results } = await mesosc(["client-config", "c.mesos", "--for", "prometheus"], { folder });
  expect(results).toContain('- "10.0.0.3:7000"');
});

test("JSON follows its schema", async () => {
  const { results } = await statusOf(cluster(" gc_delay = 2days "), {
    file: cluster(),
    others: { a1: "absent" },
    words: ["--format", "json"],
  });
  const validate = new Ajv({ strict: true }).compile(schema);
  validate(JSON.parse(results));
  expect(validate.errors).toBeNull();
});

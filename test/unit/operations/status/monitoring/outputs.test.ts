// The scrape targets, and the metrics of `mesosc status`.
import { load } from "js-yaml";
import { expect, test } from "vitest";
import { mesosc } from "../../../../helpers/cli.ts";
import { temporaryFolder } from "../../../../helpers/folder.ts";
import { run } from "../../../../helpers/installed.ts";
import { lacks } from "../../../../helpers/needs.ts";
import { startServices } from "../fake-services.ts";

async function scrapeConfig(settings: string): Promise<string> {
  const text = `cluster c { os = debian12  packaging = tarball }
node z1 at "2001:db8::1"
node z2 at "z2.example.com"
node z3 at 10.0.0.3
ensemble main on z* { ${settings} }`;
  const folder = temporaryFolder({ "c.mesos": text });
  return (await mesosc(["client-config", "--for", "prometheus"], { folder })).results;
}

test("each target has its endpoint's address, and labels", async () => {
  const own = "metricsProvider.httpHost = 10.1.0.3  metricsProvider.httpPort = 7001";
  const targets = ["[2001:db8::1]:7000", "z2.example.com:7000", "10.1.0.3:7001"].map((target, index) => ({
    targets: [target],
    labels: { cluster: "c", role: "main", node: `z${index + 1}` },
  }));
  expect(load(await scrapeConfig(`metrics = true  on z3 { ${own} }`))).toEqual({
    scrape_configs: [{ job_name: "c/main", metrics_path: "/metrics", static_configs: targets }],
  });
});

test("Marathon with credentials is scraped over HTTPS, although it has a plaintext port", async () => {
  const text = `cluster c { os = debian12  packaging = tarball }
node m1 at 10.0.0.1
ensemble main on m1
masters on m1 { tls = true }
framework marathon on m1 { tls = true  metrics_prometheus = true  disable_http = false  http_credentials = "a:b" }`;
  const folder = temporaryFolder({ "c.mesos": text });
  const { results } = await mesosc(["client-config", "--for", "prometheus"], { folder });
  expect(load(results)).toMatchObject({
    scrape_configs: [{ scheme: "https", static_configs: [{ targets: ["10.0.0.1:8443"] }] }],
  });
});

test("Marathon without a plaintext port is scraped over HTTPS", async () => {
  const text = `cluster c { os = debian12  packaging = tarball }
node m[1..3] at 10.0.0.[1..3]
ensemble main on m*
masters on m* { tls = true }
framework marathon on m[1..2] { tls = true  metrics_prometheus = true  on m2 { disable_http = false } }`;
  const folder = temporaryFolder({ "c.mesos": text });
  const { results, messages } = await mesosc(["client-config", "--for", "prometheus"], { folder });
  const targets = [{ targets: ["10.0.0.1:8443"] }, { targets: ["10.0.0.2:8080"], labels: { __scheme__: "http" } }];
  expect(load(results), messages).toMatchObject({
    scrape_configs: [{ scheme: "https", tls_config: { ca_file: "c-ca.pem" }, static_configs: targets }],
  });
});

test.each([
  ["", "# ensemble main: add `metrics = true`"],
  ["on z[1..2] { metrics = true }", "# ensemble main on z3: add `metrics = true`"],
  ["packaging = debian", "lacks the Prometheus library\n# `mesosc status --format prometheus` covers"],
  ["metrics = true  metricsProvider.httpHost = 127.0.0.1", "other hosts can't reach the endpoint"],
])("a comment explains what can't be scraped: %s", async (settings, note) => {
  expect(await scrapeConfig(settings)).toContain(note);
});

test.each([
  ["metrics", "Enables ZooKeeper's Prometheus endpoint"],
  ["prometheus", "--alerts"],
])("explain %s", async (word, text) => {
  expect((await mesosc(["explain", word], { folder: temporaryFolder() })).results).toContain(text);
});

const hasPromtool = !lacks("prometheus");

/** Returns a function that looks up the values of a metric by node. */
async function metricsOf(files: Record<string, string>, ...flags: readonly string[]) {
  const folder = temporaryFolder(files);
  const { exitCode, results } = await mesosc(["status", "--format", "prometheus", "--timeout", "60", ...flags], {
    folder,
  });
  expect(exitCode).toBe(0);
  expect(run("promtool", ["check", "metrics"], results)).toEqual({ status: 0, stdout: "", stderr: "" });
  return (name: string): Record<string, number> => {
    const samples = results.matchAll(new RegExp(`^mesosc_${name}\\{.*(?:node|role)="(\\w+)".*\\} (.+)$`, "gm"));
    return Object.fromEntries(Array.from(samples, ([, node = "", value]) => [node, Number(value)]));
  };
}

test.skipIf(!hasPromtool)("a service whose health is unknown has no sample", async () => {
  const text = `cluster c { versions { mesos = 1.11.0 } }
ensemble main { servers = ["127.0.77.9:2181"] }
node m1 at 127.0.77.1
node a[1..3] at 127.0.77.[11..13]
masters on m1
agents on a*`;
  await startServices(text, { a2: "absent", a3: ({ socket }) => socket.destroy() });
  const all = await metricsOf({ "c.mesos": text });
  expect(all("service_healthy")).toEqual({ m1: 1, a1: 1, a2: 0 });
  expect(all("service_leader")).toEqual({ m1: 1 });
  expect(all("role_leaders")).toEqual({ masters: 1 });
  expect(all("service_problems")).toEqual({ m1: 0, a1: 0, a2: 1, a3: 1 });
  expect(all("agent_registered")).toMatchObject({ a1: 1 });
  const withoutMaster = await metricsOf({ "c.mesos": text }, "--node", "a1");
  expect(withoutMaster("agent_registered")).toEqual({});
});

test.skipIf(!hasPromtool)("unnamed agents blocks are one role", async () => {
  const text = `cluster c { versions { mesos = 1.11.0 } }
ensemble main { servers = ["127.0.77.9:2181"] }
node m1 at 127.0.77.1
node a[1..3] at 127.0.77.[11..13]
masters on m1
agents on a1
agents on a[2..3]`;
  const metric = await metricsOf({ "c.mesos": text });
  expect(metric("role_services")).toEqual({ masters: 1, agents: 3 });
});

test.skipIf(!hasPromtool)("backups have samples only where they were listed", async () => {
  const listing = (since: string): string =>
    `format=1\nnow=2026-12-27T09:00:00Z\nevery=3600\nto=/backup\nscheduled_since=2026-12-27T${since}:00Z\n`;
  const files = {
    "c.mesos":
      'cluster c { os = debian12 }\nnode z[1..3] at 127.0.77.[1..3]\nensemble main on z* { backup { to = "/backup" } }',
    "nodes/z1/etc/hostname": "z1",
    "nodes/z1/mesosc/bundles": "",
    "nodes/z1/mesosc/backups/zookeeper": listing("08:30"),
    "nodes/z2/etc/hostname": "z2",
    "nodes/z2/mesosc/bundles": "",
    "nodes/z2/mesosc/backups/zookeeper": `${listing("01:00")}last_run=2026-12-27T08:00:00Z\nlast_result=failed\n`,
  };
  const metric = await metricsOf(files, "--from", "nodes");
  expect(metric("backup_overdue")).toEqual({ z1: 0, z2: 1 });
  expect(metric("backup_failed")).toEqual({ z2: 1 });
  expect(metric("backup_last_timestamp_seconds")).toEqual({});
});

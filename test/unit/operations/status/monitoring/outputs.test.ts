// The scrape targets for Prometheus.
import { load } from "js-yaml";
import { expect, test } from "vitest";
import { mesosc } from "../../../../helpers/cli.ts";
import { temporaryFolder } from "../../../../helpers/folder.ts";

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
framework marathon on m1 { tls = true  metrics_prometheus = true  disable_http = false  http_credentials = "a:b"  mesos_user = root }`;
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
framework marathon on m[1..2] { tls = true  metrics_prometheus = true  on m2 { disable_http = false }  mesos_user = root }`;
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

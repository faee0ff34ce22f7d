// Citations in the target data link to the version that was read.
import { expect, test } from "vitest";
import { citationsIn, parseCitation } from "../../../../src/surfaces/explain/citation.ts";
import repositories from "../../../../src/compiler/targets/repositories.generated.json" with { type: "json" };
import { builtinTargets } from "../../../../src/compiler/workspace/builtin-targets.ts";
import { mesosc } from "../../../helpers/cli.ts";
import { targets } from "../../../helpers/init.ts";

test.each([
  ["apache/mesos: src/a.cpp (create)", "https://github.com/apache/mesos/blob/1.11.0/src/a.cpp", "a.cpp", "1.11.0"],
  ["apache/mesos@0.28.3: a.cpp, b.cpp", "https://github.com/apache/mesos/blob/0.28.3/a.cpp", "a.cpp", "0.28.3"],
  ["apache/mesos@HEAD: a.cpp", "https://github.com/apache/mesos/blob/HEAD/a.cpp", "a.cpp", undefined],
  ["https://github.com/some/one: a.go", "https://github.com/some/one/blob/HEAD/a.go", "a.go", undefined],
  ["https://example.org/tls/index.html#keys (why)", "https://example.org/tls/index.html#keys", "tls", undefined],
])("%s", (source, url, label, version) => {
  expect(parseCitation(source)).toEqual({ url, label, version });
});

test.each(["java --help", "javascript:alert(1)"])("%s is not a link", (source) => {
  expect(parseCitation(source)).toBeUndefined();
});

test("with a version, only the facts about that version are cited", () => {
  const facts = {
    notes: [
      { until: "1.0.0", sources: ["a/b@1.0.0: old.c"] },
      { since: "2.0.0", sources: ["a/b@2.0.0: new.c (f)", "a/b@2.0.0: new.c (g)"] },
    ],
  };
  expect(citationsIn(facts).map(({ label }) => label)).toEqual(["old.c", "new.c"]);
  expect(citationsIn(facts, "2.1.0").map(({ label }) => label)).toEqual(["new.c"]);
});

test("explain links to the version that was read", async () => {
  const { results } = await mesosc(["explain", "mesos-agent", "resource_monitoring_interval"]);
  expect(results).toContain("\nSources:\n    https://github.com/apache/mesos/blob/0.25.1/src/slave/monitor.cpp\n");
});

const raw = builtinTargets();
const files = [
  raw.targets.flatMap(({ manifest, options }) => [manifest, ...options]),
  raw.variables,
  raw.platforms,
  raw.clients,
];
const onGitHub = citationsIn(files.flat().map(({ text }) => JSON.parse(text) as unknown)).flatMap(
  ({ url, version }) => {
    const [, repository, path] = /^https:\/\/github\.com\/([^/]+\/[^/]+)\/blob\/[^/]+\/(.*)/.exec(url) ?? [];
    return repository === undefined ? [] : [{ repository, path, version }];
  },
);

test("every default version is used", () => {
  const cited = new Set(onGitHub.map(({ repository }) => repository));
  expect(Object.keys(repositories).filter((name) => !cited.has(name))).toEqual([]);
});

test("citations of a repository with a default version have a version, except for these", () => {
  const unversioned = onGitHub.filter(({ repository, version }) => repository in repositories && version === undefined);
  expect(unversioned.map(({ repository, path }) => `${repository}: ${path}`)).toEqual([
    "mesos/chronos: docs/docs/index.md",
    "mesos/chronos: changelog.md",
    "31z4/zookeeper-docker: 3.9.6/Dockerfile",
  ]);
});

test.each([
  ["apache/mesos", "mesos-master"],
  ["apache/zookeeper", "zookeeper"],
  ["AVENTER-UG/mesos-compose", "mesos-compose"],
  ["AVENTER-UG/mesos-dns", "mesos-dns"],
  ["m3scluster/clusterd", "mesos-master"],
  ["m3scluster/m3s", "m3s"],
  ["mesos/chronos", "chronos"],
  ["mesosphere/marathon", "marathon"],
])("the cited tags of %s are versions of %s", (name, daemon) => {
  const tags = onGitHub.flatMap(({ repository, version }) => (repository === name ? (version ?? []) : []));
  const versions = tags.filter((tag) => !/^[\da-f]{12}$/.test(tag)).map((tag) => tag.replace(/^(release-|v)/, ""));
  expect(versions).not.toEqual([]);
  expect(targets.daemons.get(daemon)?.releases).toEqual(expect.arrayContaining(versions));
});

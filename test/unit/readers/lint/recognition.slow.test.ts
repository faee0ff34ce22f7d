// The verdict on a file depends on its parsed values: not on its style, on how it is passed, or on its unrelated documents.
import * as fc from "fast-check";
import { dump } from "js-yaml";
import { describe, expect, test } from "vitest";
import type { DiagnosticsJson } from "../../../../src/compiler/diagnostics/formats/json.ts";
import { check } from "../../../../src/surfaces/library/api.ts";
import { mesosc } from "../../../helpers/cli.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { runs } from "../../../helpers/fuzz.ts";
import { basicSettings, problemsIn } from "../../../helpers/daemon-files.ts";

/** What `check` reports, without the positions and the name of the file. */
async function judge(text: string, operand = "input.yaml") {
  const folder = temporaryFolder(operand === "-" ? {} : { [operand]: text });
  const { exitCode, results } = await mesosc(["check", "--format", "json", operand], { folder, input: text });
  const { diagnostics, skipped = [] } = JSON.parse(results) as DiagnosticsJson;
  return {
    exitCode,
    findings: diagnostics.map(({ severity, code }) => `${severity} ${code}`).sort(),
    skipped: skipped.map(({ reason }) => reason),
  };
}

function statefulSet(image: string, replicas: number, tickTime: string): object {
  const containers = [{ image, name: "server", env: [{ name: "ZOO_TICK_TIME", value: tickTime }] }];
  const spec = { replicas, template: { spec: { containers } } };
  return { apiVersion: "apps/v1", kind: "StatefulSet", metadata: { name: "zk" }, spec };
}

const configMap = (text: string): object => ({
  apiVersion: "v1",
  kind: "ConfigMap",
  metadata: { name: "web" },
  data: { text },
});

const styles: readonly ((value: unknown) => string)[] = [
  (value) => dump(value),
  (value) => dump(value, { flowLevel: 0 }),
  (value) => dump(value, { sortKeys: true }).replaceAll(/^(?=.)/gm, "  "),
  (value) => dump(value).replaceAll("\n", "\r\n"),
  (value) => JSON.stringify(value),
  (value) => JSON.stringify(value, undefined, "\t"),
];

const images = fc.constantFrom("zookeeper:3.9.4", "zookeeper:{{ tag }}", "example/own-zookeeper:1", "nginx");
const tickTimes = fc.constantFrom("2000", "soon", "{{ tick }}", "${TICK}", "{% if a %}1{% else %}x{% endif %}");
const unrelatedTexts = fc.constantFrom(
  "{{ $labels.pod }}",
  "{{",
  "}}",
  "{# a",
  "b #}",
  "cluster prod {\n}\n",
  "<% if a %>",
);

test("a manifest has one verdict in every style, as a List, and on standard input", async () => {
  const server = fc.tuple(images, fc.integer({ min: 1, max: 3 }), tickTimes).map((parts) => statefulSet(...parts));
  const spelling = fc.record({
    style: fc.constantFrom(...styles),
    isList: fc.boolean(),
    operand: fc.constantFrom("-", "a.json", "a.yml"),
  });
  const property = fc.property(
    server,
    unrelatedTexts,
    unrelatedTexts,
    spelling,
    async (own, before, after, { style, isList, operand }) => {
      const items = [configMap(before), own, configMap(after)];
      const text = isList
        ? style({ apiVersion: "v1", kind: "List", items })
        : items.map((item) => style(item)).join("\n---\n");
      expect(await judge(text, operand)).toEqual(await judge(dump(own)));
    },
  );
  await fc.assert(property, runs(300));
});

test("a Compose file has one verdict in every style, and on standard input", async () => {
  const property = fc.property(images, tickTimes, fc.constantFrom(...styles), async (image, tickTime, style) => {
    const project = { services: { a: { image, environment: { ZOO_TICK_TIME: tickTime } } } };
    expect(await judge(style(project), "-")).toEqual(await judge(dump(project)));
  });
  await fc.assert(property, runs(120));
});

test.each([
  ["run.sh", "#!/bin/sh\ndocker run -d zookeeper:3.9.4\n"],
  ["run.sh", "start() {\n  docker run -d zookeeper:3.9.4\n}\nstart\n"],
  ["master.env", "MESOS_QUORUM=2\nMESOS_ZK=zk://z1:2181/mesos\n"],
])("standard input is read like %s: %j", async (name, text) => {
  expect(await judge(text, "-")).toEqual(await judge(text, name));
});

const wrongServer = dump(statefulSet("zookeeper:3.9.4", 1, "soon"));
const aliases = Array.from({ length: 30 }, (_, index) => `a${index + 1}: &a${index + 1} [*a${index}, *a${index}]\n`);

test.each([
  ["a repeated key", "kind: ConfigMap\ndata:\n  a: 1\n  a: 2\n"],
  ["invalid YAML", "kind: ConfigMap\ndata: [\n"],
  ["invalid YAML that names ZooKeeper", "kind: PrometheusRule\nname: zookeeper\n  rules: 1\n"],
  ["a template", "{{- if .Values.web }}\nkind: Service\n{{- end }}\n"],
  ["the schema of an operator", "kind: CustomResourceDefinition\nimage: zookeeper\n"],
  ["a scalar", "Release installed.\n"],
  ["aliases beyond the limit", `a0: &a0 x\n${aliases.join("")}`],
  ["more than a megabyte", `kind: ConfigMap\ndescription: ${"word ".repeat(250_000)}\n`],
])("an unrelated document with %s changes no finding", async (_, document) => {
  const { findings } = await judge(wrongServer);
  expect(findings).toEqual([expect.stringMatching(/^error /)]);
  expect(await judge(`${document}---\n${wrongServer}...\n${document}`)).toMatchObject({ findings });
});

test("a directive is no document", async () => {
  expect(await judge(`%YAML 1.1\n---\n${wrongServer}`)).toEqual(await judge(wrongServer));
});

test("a server with invalid YAML is a syntax error in every style", async () => {
  for (const style of styles) {
    const text = `${style(statefulSet("zookeeper:3.9.4", 1, "2000"))}]`;
    expect(await judge(text, "-")).toMatchObject({ findings: ["error syntax-error"] });
  }
});

test("the last of two equal keys counts", async () => {
  const text = wrongServer.replace("value: soon", "value: soon\n              value: '2000'");
  expect(await judge(text)).toMatchObject({ exitCode: 0 });
});

test("the invalid document of a server is an error at its line, beside the findings in the others", async () => {
  const text = `${wrongServer}---\n${wrongServer.replace("  replicas", "   replicas")}`;
  expect(await problemsIn({ "a.yaml": text }, ["a.yaml"])).toContain("error syntax-error a.yaml:22");
});

describe.each([
  ["an unrelated manifest", dump(configMap("a"))],
  ["an unknown image", dump(statefulSet("example/own-zookeeper:1", 1, "2000"))],
  ["a template", wrongServer.replace("replicas: 1", "replicas: {{ .Values.replicas }}")],
  ["a Compose file with only a client", "services:\n  kafka:\n    image: apache/kafka # no zookeeper\n"],
])("%s", (_, text) => {
  test("has no error, and is no success", async () => {
    expect(await judge(text, "-")).toMatchObject({ exitCode: 2, findings: [], skipped: [expect.any(String)] });
    expect(await check({ source: { text } })).toMatchObject({ ok: false, diagnostics: [] });
  });

  test("doesn't fail the check of another file", async () => {
    expect(await problemsIn({ "a.yaml": text, "zoo.cfg": basicSettings }, ["a.yaml", "zoo.cfg"])).toEqual([]);
  });
});

describe("a tag in a Compose file", () => {
  const findProblems = (keys: string): Promise<readonly string[]> =>
    problemsIn({
      "compose.yaml": `services:\n  zk:\n    image: zookeeper:3.9.4\n    environment: [ZOO_AUTOPURGE_PURGEINTERVAL=1]\n${keys}`,
    });

  test.each(['"{{.Name}}"', `'{{ with split .ImageName ":" }}{{join . "_"}}{{end}}'`, "app/{{.ID}}"])(
    "hides no other mistake: %s",
    async (tag) => {
      const logging = `    logging:\n      options:\n        tag: ${tag}\n`;
      expect(await findProblems(`    ports: ["2181;2181"]\n${logging}`)).toEqual([
        "error compose-invalid compose.yaml:5",
      ]);
      expect(await findProblems(`   ports: []\n${logging}`)).toEqual(["error syntax-error compose.yaml:5"]);
    },
  );

  test.each([
    'ports: "{{ ports }}"',
    'ports: ["{% if a %}2181:2181{% else %}2182:2181{% endif %}"]',
    "ports:\n{% for port in ports %}\n      - {{ port }}\n{% endfor %}",
    'healthcheck: { test: ["{{ form }}", "true"] }',
  ])("is no mistake itself: %j", async (keys) => {
    expect(await findProblems(`    ${keys}\n`)).toEqual([]);
  });
});

test.each([
  ["reconfigEnabled=DISABLED", true],
  ["maxClientCnxns=UNLIMITED", true],
  ["maxClientCnxns=MAXCLIENTCNXNS", false],
  ["secureClientPort=SSLPORT", false],
  ["reconfigEnabled=RECONFIG_ENABLED", false],
  ["maxSessionTimeout=CHANGEME", false],
])("capitals in %s are a mistake: %s", async (line, isMistake) => {
  const errors = (await problemsIn({ "zoo.cfg": `${basicSettings}${line}\n` })).filter((each) =>
    each.startsWith("error"),
  );
  expect(errors).toHaveLength(Number(isMistake));
});

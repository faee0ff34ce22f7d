// Values: lets, interpolations, secrets and files.
import { describe, expect, it } from "vitest";
import { analysisOf } from "../../../../helpers/analyze.ts";
import { settingOf } from "../../../../../src/compiler/model/cluster.ts";
import { Secret } from "../../../../../src/support/secret.ts";
import { clusterOf, found, memberOn, textOf } from "../linking.ts";

function agents(block: string, before = ""): string {
  return `cluster prod
${before}
node m1 at 10.0.0.1
node s[1..2] at 10.0.1.[1..2] { rack = r7  zone = "\${node.name}-\${node.rack}" }
ensemble main on m1
masters on m1
agents on s[1..2] { ${block} }`;
}

function hostname(block: string, before = ""): string | undefined {
  return textOf(clusterOf(agents(block, before)), "agents", "s2", "hostname");
}

describe("a string", () => {
  it.each([
    ["node.name", "s2"],
    ["node.address", "10.0.1.2"],
    ["node.rack", "r7"],
    ["node.zone", "s2-r7"],
    ["node.os", "debian12"],
    ["cluster.name", "prod"],
  ])("interpolates ${%s}", (path, text) => {
    expect(hostname(`hostname = "\${${path}}"`)).toBe(text);
  });

  it("interpolates lets, which can use the node's name themselves", () => {
    expect(hostname('hostname = "${NAME}"', "let NAME = from-let")).toBe("from-let");
    expect(hostname('hostname = "x-${NAME}"', 'let NAME = "${node.name}.${DOMAIN}"\nlet DOMAIN = d')).toBe("x-s2.d");
  });

  it("that is a single interpolation keeps the value's type", () => {
    const text = agents('switch_user = "${node.chowns}"  gc_delay = "${WEEK}"', "let WEEK = 7d").replace(
      "rack",
      "chowns = false  rack",
    );
    expect(textOf(clusterOf(text), "agents", "s2", "switch_user")).toBe("false");
    expect(textOf(clusterOf(text), "agents", "s2", "gc_delay")).toBe("1weeks");
    expect(found(text.replace("${WEEK}", "${WEEK} "))).toHaveLength(1);
    const environment = 'executor_environment_variables = { "${NAME}": x }  docker_config = file("${NAME}")';
    expect(found(agents(environment, "let NAME = config"))).toEqual(["file-missing: cannot read file `config`"]);
  });

  it.each([
    ["${node.rak}", "node s1 has no setting `rak`"],
    ["${NAM}", "unknown variable `NAM`"],
    ["${cluster.nam}", "unknown variable `cluster.nam`"],
  ])("%s is unresolved", (path, message) => {
    expect(found(agents(`hostname = "${path}"`))).toEqual([`unknown-name: ${message}`]);
  });

  it("can't refer to the node in a role-wide setting", () => {
    const text = agents("").replace("ensemble main on m1", 'ensemble main on m1 { ids = { m1: "${node.name}" } }');
    expect(found(text)).toEqual(["unknown-name: unknown variable `node.name`"]);
  });

  it("can't refer to the address of a node without one", () => {
    const text = agents('hostname = "${node.address}"').replace("node s[1..2] at 10.0.1.[1..2]", "node s[1..2]");
    expect(found(text)).toEqual(["unknown-name: node s1 has no setting `address`"]);
  });

  it("can interpolate a single value from a let, but not a list", () => {
    expect(found(agents('hostname = "${L}"', "let L = [a, b]"))).toEqual([
      "wrong-type: expected a single string for `${L}`, found a list",
    ]);
  });
});

describe("a node's setting", () => {
  const withNode = (block: string, value: string) =>
    `cluster c\nnode m1\nnode s1 { ${block} }\nensemble main on m1\nmasters on m1\nagents on s1 { hostname = ${value} }`;

  it("can refer to a later setting", () => {
    const text = withNode('label = "${node.rack}-${node.name}"  rack = r7', '"${node.label}"');
    expect(textOf(clusterOf(text), "agents", "s1", "hostname")).toBe("r7-s1");
  });

  it("can be a built-in setting that depends on the node", () => {
    const text = withNode('user = "u-${node.name}"', '"${node.user}"');
    expect(textOf(clusterOf(text), "agents", "s1", "hostname")).toBe("u-s1");
  });

  it("with an error is reported once", () => {
    const text = withNode('user = "${nobody}"', '"${node.user}"');
    expect(found(text)).toEqual(["unknown-name: unknown variable `nobody`"]);
  });

  it("that refers to itself has no value", () => {
    const text = withNode('user = "${node.prefix}"  prefix = "/${node.user}"', "x");
    expect(found(text)).toEqual([
      "unknown-name: node s1 has no setting `prefix`",
      "unknown-name: node s1 has no setting `user`",
    ]);
  });
});

describe("a let", () => {
  it("can refer to another let, and its value keeps its source span", () => {
    const cluster = clusterOf(agents("port = $A", "let A = $B\nlet B = 5055"));
    const setting = settingOf(memberOn(cluster, "agents", "s1"), "port");
    expect(setting?.text).toBe("5055");
    expect(setting?.origin.kind === "written" && setting.origin.span.start).toBe(
      agents("", "let A = $B\nlet B = 5055").indexOf("5055"),
    );
  });

  it("is set by -D", () => {
    const cluster = clusterOf(agents("port = $A", "let A = 1"), { definitions: { A: "5077" } });
    const setting = settingOf(memberOn(cluster, "agents", "s1"), "port");
    expect([setting?.text, setting?.origin]).toEqual(["5077", { kind: "command-line", name: "A" }]);
  });

  it("in a cycle is reported once", () => {
    expect(found(agents("port = $A", "let A = $B\nlet B = $C\nlet C = $A"))).toEqual([
      "reference-cycle: variable `A` refers to itself: A → B → C → A",
    ]);
  });

  it("that grows exponentially is rejected", () => {
    const doubling = Array.from({ length: 60 }, (_, index) => `let a${index + 1} = "\${a${index}}\${a${index}}"`);
    const [first] = found(agents('hostname = "${a60}"', ["let a0 = xxxxxxxxxx", ...doubling].join("\n")));
    expect(first).toContain("out-of-range");
  });

  it.each([
    ["word", "x".repeat(100_000)],
    ["string", `"${"x".repeat(100_000)}"`],
  ])("with a long %s counts toward the limit for each use in a list", (_, long) => {
    const [first] = found(agents(`attributes = { a: [${"$long, ".repeat(50)}] }`, `let long = ${long}`));
    expect(first).toContain("out-of-range");
  });
});

describe("a secret", () => {
  const credential = (secret: string): string => agents(`credential = { principal: p, secret: ${secret} }`);

  it("comes from the environment or a file, without the file's last newline", () => {
    const password = (text: string, given: Parameters<typeof clusterOf>[1]): string | undefined =>
      memberOn(clusterOf(credential(text), given), "agents", "s1")
        .settings.get("credential")
        ?.secret?.reveal();
    expect(password('secret("env:S")', { environment: { S: "abc" } })).toContain('"abc"');
    expect(password('secret("file:s.txt")', { otherFiles: { "s.txt": "abc\n" } })).toContain('"abc"');
  });

  it.each([
    ['secret("S")', 'wrong-type: expected "env:NAME" or "file:PATH" for `secret`, found `"S"`'],
    ['secrt("env:S")', "unknown-name: unknown function `secrt`"],
    ["hunter2", "secret-in-source: `credential` contains a hard-coded secret"],
  ])("%s: %s", (secret, sentence) => {
    expect(found(credential(secret))).toEqual([sentence]);
  });

  it.each([
    ['{ auths: { r: { auth: "aHVudGVyMg==" } } }'],
    ['"""{"auths": {"r": {"auth": "aHVudGVyMg=="}}}"""'],
    ['"""{"auths": """'],
  ])("in JSON: %s", (config) => {
    const [first] = found(agents(`docker_config = ${config}`));
    expect(first).toBe("secret-in-source: `docker_config` contains a hard-coded secret");
  });

  it.each([
    ["env:S", "environment variable `S` is not set or is empty"],
    ["env:EMPTY", "environment variable `EMPTY` is not set or is empty"],
    ["file:s.txt", "cannot read a secret from file `s.txt`"],
  ])("%s is missing, which isn't a link error", (name, message) => {
    const [text, given] = [credential(`secret("${name}")`), { environment: { EMPTY: "" } }];
    expect(found(text, given)).toEqual([]);
    expect(analysisOf(text, given).missingSecrets).toMatchObject([{ name, diagnostic: { data: { message } } }]);
  });

  it("makes the surrounding string a secret", () => {
    const cluster = clusterOf(agents('environment { URL = "http://u:${P}@h" }', 'let P = secret("env:S")'), {
      environment: { S: "abc" },
    });
    expect(memberOn(cluster, "agents", "s1").environment[0]?.text).toEqual(new Secret("http://u:abc@h"));
  });
});

it("a map can't have duplicate keys", () => {
  expect(found(agents("executor_environment_variables = { a: 1, a: 2 }"))).toEqual([
    "duplicate-setting: `a` is set twice",
  ]);
});

import { describe, expect, test } from "vitest";
import { checkFiles, composeFile, problemsIn, zooCfg, type Files } from "../../../helpers/daemon-files.ts";

const list = (hosts: readonly string[], separator = " "): string =>
  hosts.map((host, index) => `server.${index + 1}=${host}:${2888 + index}:${3888 + index};2181`).join(separator);
const names = ["zoo1", "zoo2", "zoo3"];
const compose = (text: string): Files => ({ "compose.yaml": text });

function official(servers: (name: string) => string, services = names): string {
  const entries = services.map((name) => [name, { ZOO_MY_ID: name.slice(-1), ZOO_SERVERS: servers(name) }] as const);
  return composeFile("zookeeper:3.8", Object.fromEntries(entries));
}

async function reportOf(text: string, words?: readonly string[]): Promise<string> {
  return JSON.stringify((await checkFiles(compose(text), words)).diagnostics);
}

describe("the flow style", () => {
  const withIds = (first: string, second: string): Files =>
    compose(`x-zk: &zk {image: "zookeeper:3.9"}
x-env: &env
  ZOO_SERVERS: ${list(names)}
services:
  zoo1: {<<: *zk, environment: {<<: *env, ZOO_MY_ID: ${first}}}
  zoo2: {<<: *zk, environment: [ZOO_MY_ID${second}, "ZOO_SERVERS=${list(names)}"]}
  zoo3:
    <<: *zk
    environment:
      <<: *env
      ZOO_MY_ID: 3
`);

  test("an unset variable is an unknown ID", async () => {
    expect(await problemsIn(withIds('"${ID}"', "=2"))).toEqual([]);
    expect(await problemsIn(withIds("1", ""))).toEqual([]);
  });

  test("a finding is at the service that has the mistake", async () => {
    expect(await problemsIn(withIds("2", "=2"))).toEqual(["error myid-duplicate compose.yaml:5"]);
    expect(await problemsIn(withIds("1", "=7"))).toEqual(["error myid-wrong compose.yaml:6"]);
  });
});

describe("server IDs", () => {
  test("the help follows the style of the environment", async () => {
    const text = official(() => list(names)).replace("      ZOO_MY_ID: 2\n", "");
    expect(await reportOf(text.replaceAll(/(ZOO_\w+): /g, "- $1="))).toContain("set `ZOO_MY_ID=2`");
  });

  test("a list that lacks the server's own line is one mistake", async () => {
    const text = official((name) => list(name === "zoo3" ? names.slice(0, 2) : names));
    expect(await problemsIn(compose(text))).toEqual(["error server-list-mismatch compose.yaml:16"]);
  });

  test("a repeated number doesn't make the ensemble even", async () => {
    const text = zooCfg().replace("server.3", "server.2");
    expect(await problemsIn({ "zoo.cfg": text })).toEqual(["error myid-duplicate zoo.cfg:9"]);
  });
});

describe("separators", () => {
  test.each([",", ", ", ";"])("%j is one error for all lists of the official image", async (separator) => {
    const text = official(() => list(names, separator));
    expect(await problemsIn(compose(text))).toEqual(["error server-line-invalid compose.yaml:6"]);
    expect(await reportOf(text)).toContain("splits the list at spaces");
    expect(await reportOf(text)).not.toContain("standalone");
  });

  test("one wrong list is one error", async () => {
    const text = official((name) => list(names, name === "zoo2" ? "," : " "));
    expect(await problemsIn(compose(text))).toEqual(["error server-line-invalid compose.yaml:11"]);
  });

  test("a list that the services share is one error", async () => {
    const services = names.map(
      (name) => `  ${name}: {image: "zookeeper:3.8", environment: {<<: *env, ZOO_MY_ID: ${name.slice(-1)}}}\n`,
    );
    const text = `x-env: &env\n  ZOO_SERVERS: ${list(names, ",")}\nservices:\n${services.join("")}`;
    expect(await problemsIn(compose(text))).toEqual(["error server-line-invalid compose.yaml:2"]);
  });
});

describe("the hosts in a list", () => {
  const withKey = (text: string, key: string): Files => compose(text.replaceAll("    image", `    ${key}\n    image`));

  test("localhost requires a shared network", async () => {
    const text = official(() => list(names.map(() => "localhost")));
    expect(await problemsIn(compose(text))).toEqual(["error server-list-mismatch compose.yaml:11"]);
    expect(await problemsIn(withKey(text, "network_mode: host"))).not.toContainEqual(
      expect.stringContaining("server-list-mismatch"),
    );
  });

  test("a short name must be declared", async () => {
    const text = official(() => list(["zoo1", "zoo2", "zooo3"]));
    expect(await problemsIn(compose(text))).toEqual(["warning server-list-mismatch compose.yaml:6"]);
    expect(await reportOf(text)).toContain("did you mean `zoo3`?");
    // The name resolves now, but to an address that zoo3 can't bind.
    expect(await problemsIn(withKey(text, 'extra_hosts: ["zooo3:10.0.0.3"]'))).toEqual([
      "warning address-not-local compose.yaml:19",
    ]);
    expect(await problemsIn(compose(`${text}networks: {default: {external: true}}\n`))).toEqual([]);
    expect(await reportOf(official(() => list(names), ["zoo1", "zoo2"]))).toContain("add a service named zoo3");
  });
});

describe("versions", () => {
  test("a stated version overrides the tag", async () => {
    const text = official(() => list(names));
    const { diagnostics } = await checkFiles(compose(text), ["--as", "zookeeper=3.4.14", "."]);
    const first = diagnostics.find(({ severity }) => severity === "error");
    expect(first?.message).toContain("ZooKeeper 3.4.14 doesn't start");
    expect(first && first.range.end.column - first.range.start.column).toBe(";2181".length);
  });

  test("a tag with an advisory isn't suggested", async () => {
    const text = composeFile("confluentinc/cp-zookeeper:7.5.0", { zk: { ZOOKEEPER_CLIENT_PORT: "2181" } });
    const { diagnostics } = await checkFiles(compose(text));
    expect(diagnostics.find(({ code }) => code === "version-vulnerable")?.help).toMatch(/ or newer$/);
  });
});

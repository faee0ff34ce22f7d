// Targets get defaults for omitted keys, and their options are read lazily.
import { expect, test } from "vitest";
import { linkTargets } from "../../../../src/compiler/targets/link.ts";
import type { RawTarget } from "../../../../src/compiler/targets/target-files.ts";
import type { Source } from "../../../../src/compiler/text/source.ts";

function source(text: string): Source {
  return { uri: "target.json", name: "target.json", text };
}

function raw(manifest: object, ...options: readonly string[]): RawTarget {
  const facts = { name: "aurora", title: "Aurora", role: "framework", releases: ["1.0", "1.1"], packagings: {} };
  return {
    manifest: source(JSON.stringify({ ...facts, defaultPackaging: {}, ...manifest })),
    options: options.map(source),
    templates: [{ name: "aurora.hbs", text: "" }],
    messages: [],
  };
}

const empty = { name: "service.hbs", text: "" };
const guard = { values: empty, code: "", exitOnLogError: "" };
const backup = { values: empty, service: empty, timer: empty, cron: empty, code: "" };
const firewall = {
  table: empty,
  script: empty,
  unit: empty,
  dropIn: empty,
  guard: empty,
  serviceDropIn: empty,
  initScript: empty,
  job: empty,
};

function link(target: RawTarget): ReturnType<typeof linkTargets> {
  return linkTargets({
    targets: [target],
    platforms: [],
    shapes: [],
    variables: [],
    clients: [],
    guard,
    log: { code: "" },
    backup,
    firewall,
  });
}

test("a manifest can omit keys that have defaults", () => {
  const program = link(raw({})).daemons.get("aurora");
  expect(program).toMatchObject({
    program: "aurora",
    defaultRelease: "1.1",
    derived: {},
    ports: [],
    stateDirectories: [],
  });
});

test("a cluster file has to state a version, unless the manifest has a default or only one", () => {
  const requires = (manifest: object) => link(raw(manifest)).daemons.get("aurora")?.requiresVersion;
  expect([{}, { defaultRelease: "1.1" }, { releases: ["1.1"] }].map(requires)).toEqual([true, false, false]);
});

test("options are read once, when first needed", () => {
  const broken = link(raw({}, "no JSON")).daemons.get("aurora");
  expect(broken?.title).toBe("Aurora");
  expect(() => broken?.options).toThrow(SyntaxError);
  const sound = link(raw({}, '[{"name": "port", "type": "port"}]')).daemons.get("aurora");
  expect(sound?.options).toBe(sound?.options);
});

test("an option's environment variable is explicit, absent, or derived from the prefix and the name", () => {
  const rows = [
    { name: "x-y", type: "string" },
    { name: "b", type: "string", environment: "OTHER" },
    { name: "c", type: "string", environment: null },
  ];
  const options = link(raw({ environmentPrefix: "AURORA_" }, JSON.stringify(rows))).daemons.get("aurora")?.options;
  expect([...(options?.values() ?? [])].map(({ environment }) => environment)).toEqual([
    "AURORA_X_Y",
    "OTHER",
    undefined,
  ]);
  expect(
    link(raw({}, JSON.stringify(rows)))
      .daemons.get("aurora")
      ?.options.get("x-y"),
  ).not.toHaveProperty("environment");
});

test("options of all files are in one list, with aliases among the names", () => {
  const program = link(
    raw({}, '[{"name": "a", "type": "string", "aliases": [{"name": "old"}]}]', '[{"name": "b", "type": "string"}]'),
  ).daemons.get("aurora");
  expect(program?.optionNames).toEqual(["a", "old", "b"]);
});

test("a manifest with flavours is an init system, and a file under platforms is an operating system", () => {
  const flavours = { plain: { files: [], switchedOff: [] } };
  const target = { ...raw({}), manifest: source(JSON.stringify({ name: "runit", title: "runit", flavours })) };
  const platform = { name: "void1", title: "Void", family: "redhat", defaultInit: "runit", inits: {}, facts: {} };
  const targets = linkTargets({
    targets: [target],
    platforms: [source(JSON.stringify(platform))],
    shapes: [],
    variables: [],
    clients: [],
    guard,
    log: { code: "" },
    backup,
    firewall,
  });
  expect(targets.inits.get("runit")?.flavours).toEqual(flavours);
  expect(targets.inits.get("runit")?.templates.has("aurora.hbs")).toBe(true);
  expect(targets.platforms.get("void1")).toEqual(platform);
  expect(targets.daemons.size).toBe(0);
});

// Users' valid targets are added, and errors in them are reported at their location.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { describe as words } from "../../../../src/compiler/diagnostics/describe.ts";
import { builtinTargets } from "../../../../src/compiler/workspace/builtin-targets.ts";
import { realDisk } from "../../../../src/compiler/workspace/real-disk.ts";
import { loadTargets } from "../../../../src/compiler/targets/load.ts";
import { spanText } from "../../../../src/compiler/text/source.ts";

const builtin = builtinTargets();
let folder = "";

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "mesosc-targets-"));
});

afterEach(() => {
  rmSync(folder, { recursive: true });
});

function write(path: string, content: unknown): void {
  const file = join(folder, path);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, typeof content === "string" ? content : JSON.stringify(content));
}

/** Each diagnostic as `underlined text: message (suggestion)`. */
async function errors(): Promise<string[]> {
  const { diagnostics } = await loadTargets(realDisk, [folder], builtin);
  return diagnostics.map((each) => {
    const { message, help } = words(each);
    return `${spanText(each.span)}: ${message}${help === undefined ? "" : ` (${help})`}`;
  });
}

const service = { name: "aurora", description: "Aurora", command: ["{prefix}/bin/aurora"] };
const layout = { files: [], service };
const manifest = {
  name: "aurora",
  title: "Aurora",
  role: "framework",
  releases: ["0.20.0", "0.22.0"],
  packagings: { tarball: [layout] },
  defaultPackaging: { "*": "tarball" },
};

function writeManifest(changes: object): void {
  write("aurora/target.json", { ...manifest, ...changes });
}

/** A manifest with one file. */
function writeFileFacts(file: object): void {
  writeManifest({ packagings: { tarball: [{ ...layout, files: [file] }] } });
}

/** A platform with the facts of a built-in one. */
function writePlatform(changes: object): void {
  const { text = "" } = builtin.platforms.find(({ name }) => name.endsWith("rhel9.yaml")) ?? {};
  write("platforms/own.json", { ...(JSON.parse(text) as object), name: "oracle9", aliases: {}, ...changes });
}

test("the aliases of a platform are platforms, too", async () => {
  writePlatform({ title: "Oracle Linux 9", aliases: { ol9: "Oracle Linux Server 9" } });
  const { targets, diagnostics } = await loadTargets(realDisk, [folder], builtin);
  expect(diagnostics).toEqual([]);
  const { oracle9, ol9 } = Object.fromEntries(targets.platforms);
  const systems = ["oracle9", "centos9", "almalinux9", "ol9"];
  expect(ol9).toEqual({ ...oracle9, name: "ol9", title: "Oracle Linux Server 9", systems });
});

test("an alias cannot have the name of another platform", async () => {
  writePlatform({ aliases: { oracle9: "Oracle Linux 9" } });
  expect(await errors()).toEqual(['"oracle9": target "oracle9" already exists']);
});

test("a framework in a directory is added to the built-in ones", async () => {
  const { targets, diagnostics } = await loadTargets(realDisk, ["fixtures/targets/singularity"], builtin);
  expect(diagnostics).toEqual([]);
  const singularity = targets.daemons.get("singularity");
  expect(singularity).toMatchObject({ role: "framework", program: "singularity", defaultRelease: "1.5.0" });
  expect([...(singularity?.options.keys() ?? [])]).toContain("zkNamespace");
  expect(singularity?.templates.get("singularity.yaml.hbs")?.text).toContain("zkNamespace");
  expect(targets.daemons.has("marathon")).toBe(true);
});

// Otherwise a new version of mesosc with more built-in targets would reject directories that worked before.
test("frameworks and platforms replace the built-in ones with the same names", async () => {
  writeManifest({ name: "mesos-dns" });
  writePlatform({ name: "debian13", title: "Our Debian" });
  const { targets, diagnostics } = await loadTargets(realDisk, [folder], builtin);
  expect(diagnostics).toEqual([]);
  expect(targets.daemons.get("mesos-dns")?.title).toBe("Aurora");
  expect(targets.platforms.get("debian13")?.title).toBe("Our Debian");
});

test("the directory of a single target works too", async () => {
  const { targets, diagnostics } = await loadTargets(realDisk, ["fixtures/targets/singularity/singularity/"], builtin);
  expect(diagnostics).toEqual([]);
  expect(targets.daemons.has("singularity")).toBe(true);
});

test("without directories, the built-in targets are returned", async () => {
  const { targets, diagnostics } = await loadTargets(realDisk, [], builtin);
  expect(diagnostics).toEqual([]);
  expect(targets.daemons.size).toBe(8);
});

test("an empty directory is an error", async () => {
  expect(await errors()).toEqual([
    `: directory ${folder} contains no target: expected target.json, */target.json, platforms/*.json, clients/*.json or shapes/*.json`,
  ]);
});

test("an invalid target is omitted, and the others are loaded", async () => {
  writeManifest({});
  write("broken/target.json", "{");
  const { targets, diagnostics } = await loadTargets(realDisk, [folder], builtin);
  expect(diagnostics).toHaveLength(1);
  expect(targets.daemons.has("aurora")).toBe(true);
});

describe("errors in the JSON", () => {
  test("invalid JSON is underlined where parsing stopped", async () => {
    write("aurora/target.json", '{"name": aurora}');
    expect(await errors()).toEqual(["a: invalid JSON: expected a value, or a key in double quotes"]);
  });

  test("an empty file", async () => {
    write("aurora/target.json", "");
    expect(await errors()).toEqual([": invalid JSON: expected a value, found the end of the text"]);
  });

  test("JSON that is not an object", async () => {
    write("aurora/target.json", "[]");
    expect(await errors()).toEqual(["[: expected an object, found an empty list"]);
  });

  test("a misspelled key", async () => {
    writeManifest({ stateDirectory: [] });
    expect(await errors()).toEqual([
      expect.stringMatching(
        /^"stateDirectory": unknown key "stateDirectory"; available keys: .*did you mean "stateDirectories"\?/,
      ),
    ]);
  });

  test("a missing key", async () => {
    write("aurora/target.json", { ...manifest, title: undefined });
    expect(await errors()).toEqual(['{: the file is missing "title"']);
  });

  test("an unknown keyword", async () => {
    writeManifest({ role: "frameworks" });
    expect(await errors()).toEqual([
      '"frameworks": expected one of "ensemble", "masters", "agents", "framework" for role, found "frameworks" (did you mean "framework"?)',
    ]);
  });

  test("a nested value of the wrong type", async () => {
    writeManifest({ ports: [{ setting: 80, purpose: "web" }] });
    expect(await errors()).toEqual(["80: expected the name of an option for ports[0].setting, found 80"]);
  });

  test("an invalid derivation", async () => {
    writeManifest({ derived: { zk: "own_zk" } });
    expect(await errors()).toEqual([
      expect.stringMatching(
        /^"own_zk": expected one of "quorum", .* for derived.zk, found "own_zk" \(did you mean "own-zk"\?\)$/,
      ),
    ]);
  });

  test.each([
    [{ optoin: "a" }, /^"optoin": unknown key "optoin" in ports\[0\].when; .*did you mean "option"/],
    [[{ members: "3" }], /^"3": expected a whole number for ports\[0\].when\[0\].members, found "3"$/],
    [[], /expected at least one item for ports\[0\].when, found an empty list$/],
    ["a", /expected a condition or a list of conditions for ports\[0\].when, found "a"$/],
  ])("the wrong condition %j", async (when, error) => {
    writeManifest({ ports: [{ setting: "PORT", purpose: "web", when }] });
    expect(await errors()).toEqual([expect.stringMatching(error)]);
  });

  test("a key that has only one value", async () => {
    writeManifest({ status: { asks: [{ pages: ["/"], tells: {}, of: "leaders" }] } });
    expect(await errors()).toEqual([expect.stringMatching(/found "leaders" \(did you mean "leader"\?\)$/)]);
  });

  test("an invalid version and a duplicate version", async () => {
    writeManifest({ releases: ["1.0", "v2", "1.0"] });
    expect(await errors()).toEqual([
      '"v2": expected a version such as "1.5.0" for releases[1], found "v2"',
      '"1.0": duplicate "1.0" in releases',
    ]);
  });

  test("the type of an option", async () => {
    writeManifest({});
    write("aurora/options/core.json", [{ name: "port", type: "prot" }]);
    expect(await errors()).toEqual([
      expect.stringMatching(/^"prot": expected one of .* for \[0\].type.*did you mean "port"\?/),
    ]);
  });
});

describe("errors in names", () => {
  const rollout = { restart: "batches", until: "it answers", added: "last", removed: "first" };

  test("two clients with the same name, and values that its template cannot use", async () => {
    const client = { name: "kafka", title: "Kafka", sources: ["x"], reader: "plain" };
    write("clients/a.json", { ...client, template: ["{{adresses}}"] });
    write("clients/b.json", { ...client, template: ["{{#if tls}}", "{{join servers}}", "{{/if}}"] });
    expect(await errors()).toEqual([
      expect.stringMatching(/^"{{adresses}}": the template uses "adresses"; available: .*did you mean "addresses"\?/),
      '"kafka": target "kafka" already exists',
      expect.stringMatching(/^"{{join servers}}": templates cannot use a helper/),
    ]);
  });

  test("the name of a daemon that frameworks require", async () => {
    writeManifest({ name: "mesos-master" });
    expect(await errors()).toEqual(['"mesos-master": target "mesos-master" already exists']);
  });

  test("two directories with the same name", async () => {
    writeManifest({});
    write("borealis/target.json", manifest);
    expect(await errors()).toEqual(['"aurora": target "aurora" already exists']);
  });

  test("a duplicate option", async () => {
    writeManifest({});
    write("aurora/options/a.json", [{ name: "port", type: "port" }]);
    write("aurora/options/b.json", [{ name: "port", type: "port" }]);
    expect(await errors()).toEqual(['"port": duplicate option "port"']);
  });

  test("an option that refers to an unknown one", async () => {
    writeManifest({});
    write("aurora/options/a.json", [
      { name: "port", type: "port", conflicts: [{ option: "prot" }], requires: [{ option: "port" }] },
      { name: "host", type: "host", deprecated: { use: "hots" }, renamedTo: "port" },
    ]);
    expect(await errors()).toEqual([
      '"prot": unknown option "prot": it is not in options/*.json (did you mean "port"?)',
      '"hots": unknown option "hots": it is not in options/*.json (did you mean "host"?)',
    ]);
  });

  test("variables of an unknown library", async () => {
    writeManifest({ variables: [{ from: "libproces", prefix: "LIBPROCESS_", program: "mesos" }] });
    expect(await errors()).toEqual([
      '"libproces": variables/libproces.json does not exist (did you mean "libprocess"?)',
    ]);
  });

  test("a setting that is not an option", async () => {
    writeManifest({
      ports: [{ setting: "prot", purpose: "web" }],
      derived: { host: "node-address" },
      identity: [{ option: "port", extensibleWith: { option: "policy" } }, { option: "nam" }],
      rollout: { ...rollout, health: { port: "prt", request: "/health", works: "200" } },
    });
    write("aurora/options/a.json", [
      { name: "port", type: "port" },
      { name: "hosts", type: "list" },
    ]);
    expect(await errors()).toEqual([
      '"host": unknown option "host": it is not in options/*.json (did you mean "hosts"?)',
      '"prot": unknown option "prot": it is not in options/*.json (did you mean "port"?)',
      '"prt": unknown option "prt": it is not in options/*.json (did you mean "port"?)',
      '"policy": unknown option "policy": it is not in options/*.json',
      '"nam": unknown option "nam": it is not in options/*.json',
    ]);
  });

  test("a missing template", async () => {
    writeFileFacts({ path: "/etc/aurora.conf", template: "aurora.hbs" });
    write("aurora/auroras.hbs", "");
    expect(await errors()).toEqual([
      '"aurora.hbs": template "aurora.hbs" of packagings.tarball[0].files[0] is not next to target.json (did you mean "auroras.hbs"?)',
    ]);
  });

  test("a view with an unknown name", async () => {
    writeFileFacts({ path: "/etc/aurora.conf", template: "aurora.hbs", view: { id: "member" } });
    write("aurora/aurora.hbs", "{{id}}");
    expect(await errors()).toEqual([expect.stringMatching(/^"member": unknown value "member"; available: /)]);
  });

  test("a file with two kinds of content, and one with none", async () => {
    writeFileFacts({ path: "/etc/aurora", layout: "file-per-option", link: "/etc/other" });
    expect(await errors()).toEqual([
      expect.stringContaining('exactly one of "template", "setting", "layout" and "link", but has "layout", "link"'),
    ]);
    writeFileFacts({ path: "/etc/aurora" });
    expect(await errors()).toEqual([expect.stringContaining("but has none of them")]);
  });

  test("an unknown placeholder", async () => {
    writeManifest({ packagings: { tarball: [{ ...layout, prefix: [{ path: "/opt/aurora-{version}" }] }] } });
    expect(await errors()).toEqual([expect.stringContaining('unknown placeholder {version}; available: "service"')]);
  });

  test("an unknown default packaging", async () => {
    writeManifest({ defaultPackaging: { debian: "tarbal" } });
    expect(await errors()).toEqual([
      '"tarbal": unknown packaging "tarbal"; available: "tarball" (did you mean "tarball"?)',
      '{: defaultPackaging needs "*", or both "debian" and "redhat"',
    ]);
  });

  test("versions in the wrong order, and an unknown default", async () => {
    writeManifest({ releases: ["0.22.0", "0.20.0"], defaultRelease: "0.21.0" });
    expect(await errors()).toEqual([
      '"0.20.0": releases must be sorted, oldest first, but 0.20.0 comes after 0.22.0',
      '"0.21.0": defaultRelease 0.21.0 is not in releases',
    ]);
  });
});

test("a version without a layout in any packaging", async () => {
  writeManifest({ packagings: { tarball: [{ ...layout, since: "0.22.0" }] } });
  expect(await errors()).toEqual(['"0.20.0": no packaging has a layout for 0.20.0']);
});

describe("templates", () => {
  const facts = { path: "/etc/a.conf", template: "a.hbs", view: { port: "setting:port", env: "environment" } };

  async function errorsOf(template: string): Promise<string[]> {
    write("aurora/a.hbs", template);
    write("aurora/options/options.json", [{ name: "port", type: "port", summary: "The port" }]);
    writeFileFacts(facts);
    return errors();
  }

  test("that use exactly the values of the view", async () => {
    expect(await errorsOf("{{port}}{{#each env}}{{name}}{{../port}}{{/each}}")).toEqual([]);
  });

  test.each([
    ["{{port}}{{#each env}}{{name}}", "{{port}}{{#each env}}{{name}}: invalid template: Expecting"],
    ["a\n{{#if port}}{{/each}}", "{{#if port}}{{/each}}: invalid template: if doesn't match each"],
    ["a\nb {{#with port}}{{env}}{{/with}}", "{{#with port}}{{env}}{{/with}}: templates cannot use {{#with}}"],
  ])("with a syntax error: %j", async (template, error) => {
    expect(await errorsOf(template)).toEqual([expect.stringContaining(error)]);
    const { diagnostics } = await loadTargets(realDisk, [folder], builtin);
    expect(diagnostics[0]?.span.source.name).toBe(`${folder}/aurora/a.hbs`);
  });

  test("that use an unknown name", async () => {
    expect(await errorsOf("{{prt}}{{port}}{{#each env}}{{value}}{{/each}}")).toEqual([
      `"a.hbs": a.hbs uses "prt", but the file's view does not define it (did you mean "port"?)`,
    ]);
  });

  test("that do not use a value of the view", async () => {
    expect(await errorsOf("{{port}}")).toEqual([`"env": a.hbs does not use packagings.tarball[0].files[0].view.env`]);
  });

  test("that use a string as a list, or an unknown field of an item", async () => {
    expect(await errorsOf("{{#each port}}{{x}}{{/each}}{{#each env}}{{nam}}{{/each}}")).toEqual([
      `"a.hbs": a.hbs uses "env[].nam", but items of "environment" only have "name", "value"`,
      `"a.hbs": a.hbs uses "port[].x", but "setting:port" is a string`,
    ]);
  });
});

describe("strings that no service definition can contain", () => {
  test.each([
    ["description", { ...service, description: "a\nb" }],
    ["command", { ...service, command: ["/bin/a", "b\u0000"] }],
    ["user", { ...service, user: "a b" }],
    ["workingDirectory", { ...service, workingDirectory: "/a\\" }],
    ["environmentFile", { ...service, environmentFile: "/a b" }],
    ["environment", { ...service, environment: { A: "\u0001" } }],
    ["environment", { ...service, environment: { "A-B": "" } }],
  ])("%s", async (key, changed) => {
    writeManifest({ packagings: { tarball: [{ files: [], service: changed }] } });
    expect(await errors()).toEqual([expect.stringContaining(`service.${key}`)]);
  });
});

describe("init systems and platforms", () => {
  const runit = {
    name: "runit",
    title: "runit",
    flavours: { plain: { files: [{ path: "/etc/sv/{service}/run", template: "run.hbs" }], switchedOff: [] } },
  };
  const void1 = {
    name: "void1",
    title: "Void",
    family: "redhat",
    defaultInit: "runit",
    inits: { runit: "plain" },
    facts: {},
  };

  test("they can be added", async () => {
    write("runit/target.json", runit);
    write("runit/run.hbs", "#!/bin/sh\n");
    write("platforms/void1.json", void1);
    const { targets, diagnostics } = await loadTargets(realDisk, [folder], builtin);
    expect(diagnostics).toEqual([]);
    expect(targets.inits.get("runit")?.templates.has("run.hbs")).toBe(true);
    expect(targets.platforms.get("void1")?.inits).toEqual({ runit: "plain" });
  });

  test("a platform must have the facts that the templates of its init system use", async () => {
    write("runit/target.json", runit);
    write("runit/run.hbs", "{{#if chpst}}{{comand}}{{/if}}\n");
    write("platforms/void1.json", void1);
    expect(await errors()).toEqual([
      '{: facts is missing "chpst", which run.hbs uses',
      '{: facts is missing "comand", which run.hbs uses (did you mean "command"?)',
    ]);
  });

  test("facts that a built-in init system uses", async () => {
    write("platforms/void1.json", {
      ...void1,
      defaultInit: "systemd",
      inits: { systemd: "unit" },
      facts: { delegate: true },
    });
    const lacking = ["rootPrefix", "startLimitInUnit", "tasksMax"];
    expect((await errors()).sort()).toEqual(
      lacking.map((name) => `{: facts is missing "${name}", which unit.hbs uses`),
    );
  });

  test("a missing template", async () => {
    write("runit/target.json", runit);
    expect(await errors()).toEqual(['"run.hbs": template "run.hbs" is not next to target.json']);
  });

  test("an unknown init system or flavor", async () => {
    write("platforms/void1.json", { ...void1, inits: { runit: "plain" } });
    expect(await errors()).toEqual(['"runit": unknown init system "runit"']);
  });
});

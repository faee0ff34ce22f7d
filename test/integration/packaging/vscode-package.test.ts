// The package of the VS Code extension is complete, and has the format that VS Code expects.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { Ajv } from "ajv";
import { unzipSync } from "fflate";
import { describe, expect, test } from "vitest";
import { packageExtension } from "../../../scripts/extension.ts";
import { commandNames } from "../../../src/surfaces/lsp/commands.ts";
import { tokenTypes } from "../../../src/surfaces/lsp/tokens.ts";
import { validComponents } from "../../helpers/bill-of-materials.ts";
import { diagnosticsOf } from "../../helpers/analyze.ts";
import { mesosc } from "../../helpers/cli.ts";
import { temporaryFolder } from "../../helpers/folder.ts";
import { run } from "../../helpers/installed.ts";
import { lacks } from "../../helpers/needs.ts";

const root = join(import.meta.dirname, "../../..");
const bytes = await packageExtension();
const entries = unzipSync(bytes);
const text = (name: string): string => new TextDecoder().decode(entries[name]);
const json = (name: string): unknown => JSON.parse(text(name));

interface Manifest {
  readonly version: string;
  readonly main: string;
  readonly contributes: {
    readonly languages: readonly { readonly configuration: string }[];
    readonly grammars: readonly { readonly scopeName: string; readonly path: string }[];
    readonly snippets: readonly { readonly path: string }[];
    readonly jsonValidation: readonly { readonly url: string }[];
    readonly commands: readonly { readonly command: string }[];
    readonly menus: Readonly<Record<string, readonly { readonly command: string }[]>>;
    readonly configuration: { readonly properties: Readonly<Record<string, { readonly default: unknown }>> };
    readonly problemMatchers: readonly {
      readonly name: string;
      readonly pattern: readonly { readonly regexp: string; readonly [part: string]: unknown }[];
    }[];
    readonly semanticTokenScopes: readonly { readonly scopes: Readonly<Record<string, unknown>> }[];
  };
}

const manifest = json("extension/package.json") as Manifest;
const { contributes } = manifest;
const source = readFileSync(join(root, "editors/vscode/extension.mts"), "utf8");

describe("the package", () => {
  test("is reproducible", async () => {
    expect(Buffer.compare(await packageExtension(), bytes)).toBe(0);
  });

  test.skipIf(lacks("python3"))("is valid for an independent zip reader", () => {
    const folder = temporaryFolder({ "mesosc.vsix": bytes });
    const { stdout, status } = run("python3", ["-m", "zipfile", "-t", join(folder, "mesosc.vsix")]);
    expect([status, stdout.trim()]).toEqual([0, "Done testing"]);
  });

  test("has all files that its manifests mention", () => {
    const named = [
      manifest.main,
      ...contributes.languages.map(({ configuration }) => configuration),
      ...contributes.grammars.map(({ path }) => path),
      ...contributes.snippets.map(({ path }) => path),
      ...contributes.jsonValidation.map(({ url }) => url),
    ].map((path) => path.replace(/^\.\//, "extension/"));
    const assets = [...text("extension.vsixmanifest").matchAll(/ Path="([^"]+)"/g)].map(([, path = ""]) => path);
    expect(named.length + assets.length).toBeGreaterThan(8);
    for (const path of [...named, ...assets]) expect(Object.keys(entries)).toContain(path);
  });

  test("has the version of mesosc, and a content type for every file", () => {
    const { version } = JSON.parse(readFileSync(join(root, "package.json"), "utf8")) as { version: string };
    expect(manifest.version).toBe(version);
    expect(text("extension.vsixmanifest")).toContain(`Version="${version}"`);
    const types = [...text("[Content_Types].xml").matchAll(/Extension="([^"]+)"/g)].map(([, extension]) => extension);
    for (const name of Object.keys(entries)) {
      if (name !== "[Content_Types].xml") expect(types, name).toContain(/\.\w+$/.exec(name)?.[0]);
    }
  });

  test("has the licenses of its bundled dependencies", () => {
    expect(text("extension/LICENSES.txt")).toMatch(/^vscode-languageclient \d/m);
    expect(text("extension/server/LICENSES.txt")).toMatch(/^chevrotain \d/m);
  });

  test("has a bill of materials for exactly its two bundles", () => {
    const libraries = validComponents(text("extension/bom.cdx.json"));
    expect(libraries.get("vscode-languageclient")).toEqual(["extension.cjs"]);
    expect(libraries.get("chevrotain")).toEqual(["server/program.cjs"]);
    expect(libraries.get("vscode-jsonrpc")).toEqual(["extension.cjs", "server/program.cjs"]);
    // Only the library for browsers has this package.
    expect(libraries.has("path-browserify")).toBe(false);
  });

  test("includes the grammar and a working mesosc", () => {
    expect(text("extension/mesos.tmLanguage.json")).toBe(
      readFileSync(join(root, "grammar/mesos.tmLanguage.json"), "utf8"),
    );
    const folder = temporaryFolder(entries);
    const bundled = (...words: readonly string[]) => {
      const { status, stdout } = run(process.execPath, [join(folder, "extension/server/mesosc.js"), ...words]);
      return [status, stdout.trim()];
    };
    expect(bundled("--version")).toEqual([0, manifest.version]);
    expect(bundled("check", join(root, "docs/examples/broken.mesos")).join("\n")).toMatch(/^1\nerror\[quorum-wrong\]/);
    expect(bundled("explain", "mesos-master", "quorum").join("\n")).toContain("quorum: option of Mesos master");
    // Previews and plans require the same files as those of the command line.
    const compile = ["compile", join(root, "docs/examples/kafka.mesos"), "-o", join(folder, "out")];
    run(process.execPath, [join(root, "dist/mesosc.js"), ...compile]);
    expect(bundled(...compile, "--check")).toEqual([0, ""]);
  });
});

describe("the manifest", () => {
  test("has the commands that the extension registers, and menus for them", () => {
    const registered = [...source.matchAll(/registerCommand\("([^"]+)"/g)].map(([, command]) => command);
    const declared = contributes.commands.map(({ command }) => command);
    expect(declared.toSorted()).toEqual(registered.sort());
    for (const { command } of Object.values(contributes.menus).flat()) expect(declared).toContain(command);
    // The client registers the commands of the server, and VS Code allows only one registration.
    for (const command of Object.values(commandNames)) expect(declared).not.toContain(command);
  });

  test("declares all settings, with defaults", () => {
    const read = [...source.matchAll(/\.get(?:<[^(]*>)?\("(\w+)"/g)].map(([, name = ""]) => `mesosc.${name}`);
    const declared = Object.keys(contributes.configuration.properties);
    expect(new Set(read)).toEqual(new Set(declared.filter((name) => name !== "mesosc.trace.server")));
    for (const { default: given } of Object.values(contributes.configuration.properties)) expect(given).toBeDefined();
  });

  test("has scopes for exactly the token types of the server", () => {
    const [{ scopes } = { scopes: {} }] = contributes.semanticTokenScopes;
    expect(tokenTypes).toEqual(expect.arrayContaining(Object.keys(scopes)));
  });

  test("has a problem matcher that parses the output of `compile`", async () => {
    const faulty =
      "cluster c\nnode m[1..3] at 10.0.0.[1..3]\nensemble main on m[1..3]\nmasters on m[1..3] { quorum = 1 }\n";
    const folder = temporaryFolder({ "cluster.mesos": faulty });
    const { messages } = await mesosc(["compile", "cluster.mesos", "-o", "out"], { folder });
    const [{ pattern } = { pattern: [] }] = contributes.problemMatchers;
    const lines = messages.split("\n");
    const found = lines.flatMap((_, index) => {
      const matches = pattern.map(({ regexp }, step) => new RegExp(regexp).exec(lines[index + step] ?? ""));
      return matches.every((match) => match !== null) ? [matches.flatMap((match) => match.slice(1))] : [];
    });
    expect(found).toEqual([
      ["error", "quorum-wrong", "a quorum of 1 is not a majority of 3 masters", "cluster.mesos", "4", "31"],
    ]);
  });
});

describe("language configuration", () => {
  const configuration = json("extension/language-configuration.json") as {
    readonly wordPattern: string;
    readonly indentationRules: { readonly increaseIndentPattern: string; readonly decreaseIndentPattern: string };
  };
  const { increaseIndentPattern, decreaseIndentPattern } = configuration.indentationRules;

  test.each([
    ["masters on m1 {", true],
    ["  credentials = [  # why", true],
    ["  acls = { run: [{", true],
    ["  versions { mesos = 1.11.0 }", false],
    ["# masters on m1 {", false],
    ['  a = "{"', false],
    ["  zk = zk://a:1/b", false],
    ["", false],
  ])("%j increases the indentation: %j", (line, isIndented) => {
    expect(new RegExp(increaseIndentPattern).test(line)).toBe(isIndented);
  });

  test.each([
    ["}", true],
    ["  }]", true],
    ["  a = 1 }", false],
  ])("%j decreases the indentation: %j", (line, isIndented) => {
    expect(new RegExp(decreaseIndentPattern).test(line)).toBe(isIndented);
  });

  test.each(["master[1..3]", "r[a,b]-n[1..2]", "tickTime", "work_dir", "0.23.0", "30s", "-1"])(
    "%s is a word",
    (word) => {
      expect(new RegExp(configuration.wordPattern, "g").exec(`on ${word} {`.replace("on ", "= "))?.[0]).toBe(word);
    },
  );
});

describe("snippets", () => {
  const snippets = json("extension/snippets.json") as Readonly<
    Record<string, { readonly prefix: string; readonly body: readonly string[] }>
  >;

  /** The text that a snippet inserts if no placeholder is edited. */
  const inserted = (body: readonly string[]): string =>
    body
      .join("\n")
      .replace(/\$\{\d+\|([^,|]*)[^}]*\|\}/g, "$1")
      .replace(/\$\{\d+:((?:[^{}[\]]|\[[^\]]*\])*)\}/g, "$1")
      .replace(/\$\d/g, "")
      .replaceAll("\\$", "$");

  test("the cluster snippet compiles", () => {
    const cluster = inserted(snippets["Cluster"]?.body ?? []);
    expect(diagnosticsOf(cluster).filter(({ code }) => code.severity !== "information")).toEqual([]);
  });

  test.each(Object.entries(snippets))("%s has no syntax errors", (_, { prefix, body }) => {
    const part = inserted(body);
    const within = ["resources", "credentials", "backups"].includes(prefix)
      ? `masters on m {\n${part}\n}\n`
      : `${part}\n`;
    const codes = diagnosticsOf(within).map(({ code }) => code.code);
    for (const code of ["syntax-error", "unterminated-string", "unknown-declaration", "pattern-malformed"]) {
      expect(codes).not.toContain(code);
    }
  });
});

describe("the schema of mesosc.json", () => {
  // Keyed by path, because VS Code resolves references between the schemas.
  const at = (name: string) => ({ ...(json(`extension/schemas/${name}`) as object), $id: `file:///schemas/${name}` });
  const valid = new Ajv({ strict: false, schemas: [at("settings.json")] }).compile(at("mesosc-json.json"));

  test("accepts settings and reports errors in them", () => {
    expect(valid({ severities: { "framework-single": "off" }, exclude: ["attic/**"] })).toBe(true);
    expect(valid({ severities: { "framework-single": "loud" } })).toBe(false);
    expect(valid({ excludes: [] })).toBe(false);
  });

  test("accepts the manifest of a compile", async () => {
    const folder = temporaryFolder({
      "cluster.mesos": readFileSync(join(root, "fixtures/walkthrough/cluster.mesos"), "utf8"),
    });
    expect((await mesosc(["compile", "cluster.mesos", "-o", "out"], { folder })).exitCode).toBe(0);
    expect(valid(JSON.parse(readFileSync(join(folder, "out/mesosc.json"), "utf8")))).toBe(true);
  });
});

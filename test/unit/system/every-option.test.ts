// Each option of a version is written once, under its own name, where the daemon reads it. `fixtures/options` shows
// how the values are converted, and which options get a warning.
import { readFileSync, readdirSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { optionIn, type OptionFacts } from "../../../src/compiler/catalog/option.ts";
import { inVersionRange } from "../../../src/compiler/catalog/version.ts";
import type { Diagnostic } from "../../../src/compiler/diagnostics/code.ts";
import { printText } from "../../../src/compiler/diagnostics/formats/text.ts";
import { plain } from "../../../src/compiler/diagnostics/palette.ts";
import { generate } from "../../../src/compiler/generate/generate.ts";
import type { NodeTree } from "../../../src/compiler/generate/tree.ts";
import { reveal } from "../../../src/support/secret.ts";
import type { DaemonTarget } from "../../../src/compiler/targets/target.ts";
import { groupBy } from "../../../src/support/group-by.ts";
import { linkedBuiltinTargets } from "../../../src/compiler/workspace/workspace.ts";
import { specificAnalysisOf } from "../../helpers/analyze.ts";
import { expectGolden } from "../../helpers/golden.ts";
import { goldenCaseInput } from "../../helpers/golden-case.ts";

const folder = fileURLToPath(new URL("../../../fixtures/golden/every-option", import.meta.url));
const { daemons } = linkedBuiltinTargets();

const cases = readdirSync(folder).map((name) => /^(.+?)-(\d.*)\.golden$/.exec(name)?.slice(1) ?? [name]);

test.each([...daemons.keys()])("%s", (name) => {
  /** Conversions such as `41s → 41000`, with the options that they apply to. */
  const conversions = new Map<string, Set<string>>();
  const warnings: string[] = [];
  for (const [, release = ""] of cases.filter(([program]) => program === name)) {
    const { options, diagnostics } = compileCase(name, release);
    for (const [code, found] of groupBy(diagnostics, (each) => each.code.code))
      warnings.push(`${code} in ${release}  (${found.map(keyOf).join(", ")})\n`);
    for (const { option, before, after } of options) {
      if (before === after || before === `"${after}"`) continue;
      const conversion = `${before} → ${after}`;
      conversions.set(conversion, (conversions.get(conversion) ?? new Set()).add(option));
    }
  }
  const rows = [...conversions].map(([conversion, options]) => `${conversion}  (${[...options].join(", ")})\n`);
  expectGolden(`options/${name}.txt`, [...rows, ...warnings].join(""));
});

/** The first word of a diagnostic's line. */
function keyOf({ span: { source, start } }: Diagnostic): string {
  const line = source.text.slice(source.text.lastIndexOf("\n", start) + 1);
  return /\S+/.exec(line)?.[0] ?? "";
}

interface WrittenOption {
  readonly option: string;
  /** In the cluster file. */
  readonly before: string;
  /** As the daemon reads it. */
  readonly after: string;
}

interface CompiledCase {
  readonly options: readonly WrittenOption[];
  readonly diagnostics: readonly Diagnostic[];
}

function compileCase(name: string, release: string): CompiledCase {
  const path = `${folder}/${name}-${release}.golden`;
  const { files, given } = goldenCaseInput(path);
  const settings = new Map(
    [...(files["cluster.mesos"] ?? "").matchAll(/^ {2}(?:on m1 \{ )?([\w.-]+) +(?:= )?(\{.*|.+?)(?: \})?$/gm)].map(
      ([, key = "", value = ""]) => [key.replace(/^chronos\./, "").replace(/\.1$/, ".N"), value],
    ),
  );
  const target = daemons.get(name);
  if (target === undefined) throw new Error(`there is no daemon ${name}`);
  const left = new Set(
    (/Left out: (.*)\.$/m.exec(readFileSync(path, "utf8"))?.[1] ?? "")
      .split(", ")
      .map((each) => each.replace(/ .*/, "")),
  );
  const wanted = [...target.options.values()].filter(
    (facts) =>
      optionIn(facts, release) !== undefined &&
      !left.has(facts.name) &&
      !(facts.managed?.follows !== undefined && inVersionRange(facts.managed, release)),
  );
  expect(wanted.filter((facts) => !settings.has(facts.name)).map((facts) => facts.name)).toEqual([]);
  expect(left.size).toBeLessThan(8);

  const { checked, diagnostics } = specificAnalysisOf(files, given);
  if (checked === undefined) throw new Error(printText(diagnostics, plain));
  const nodes = [...generate(checked).nodes()];
  const node = nodes.find(({ record }) => record.services.some(({ program }) => program === name));
  const settingsOnNode = node === undefined ? [] : settingsIn(node, target);
  const options = wanted.map((facts) => {
    const names = namesOf(facts, target);
    const texts = settingsOnNode.flatMap(([key, text]) => (names.includes(key) ? [text] : []));
    expect(texts, `${facts.name} in ${release}`).toHaveLength(1);
    return { option: facts.name, before: settings.get(facts.name) ?? "", after: texts[0] ?? "" };
  });
  return { options, diagnostics };
}

test("there are golden cases for the first and the last version of each daemon", () => {
  const known = new Set(cases.map((goldenCase) => goldenCase.join(" ")));
  const wanted = [...daemons.values()].flatMap(({ name, releases }) =>
    [releases[0], releases.at(-1)].map((release) => `${name} ${release ?? ""}`),
  );
  expect(wanted.filter((goldenCase) => !known.has(goldenCase))).toEqual([]);
});

/** All names and values that the daemon can read: arguments, variables, properties, JSON and one-option files. */
function settingsIn(
  { files, services, record }: NodeTree,
  { name }: DaemonTarget,
): readonly (readonly [string, string])[] {
  const own = record.services.find(({ program }) => program === name)?.name;
  const command = (services.find((service) => service.name === own)?.command ?? []).map(reveal);
  const scripts = files
    .filter(({ path }) => path.endsWith("/start"))
    .flatMap(({ content }) => reveal(content).split(/[\s\\]+/));
  const words = [...command, ...scripts];
  const given = words.flatMap((word, index): readonly (readonly [string, string])[] => {
    const [, option, value] = /^--([^=]+)(?:=(.*))?$/s.exec(word) ?? [];
    const next = words[index + 1] ?? "--";
    return option === undefined ? [] : [[option, value ?? (next.startsWith("--") ? "" : next)]];
  });
  const read: (readonly [string, string])[] = [];
  const optionFiles = new Map<string, string>();
  for (const { path, kind, content, services: readers } of files) {
    // log4j overrides the values in its own file with the server's.
    const isOther = kind === "link" || path.endsWith("/log4j.properties");
    if (isOther || own === undefined || !readers.includes(own)) continue;
    const text = reveal(content).trimEnd();
    const [, option, part] = /^\/etc\/mesos(?:-\w+)?\/\??([\w-]+)(?:\/([\w-]+))?$/.exec(path) ?? [];
    if (path.endsWith("/config.json"))
      for (const [key, value] of Object.entries(JSON.parse(text) as object)) read.push([key, JSON.stringify(value)]);
    // The agent's start script passes this file as `master`.
    else if (path === "/etc/mesos/zk" && name === "mesos-agent") read.push(["master", text]);
    // `attributes/rack`
    else if (option !== undefined)
      optionFiles.set(option, part === undefined ? text : `${optionFiles.get(option) ?? ""}${part}:${text};`);
    else
      for (const [, key = "", value = ""] of text.matchAll(/^(?:export )?(?:.* -D)?([\w.-]+)=(.*)$/gm))
        read.push([key, value.replace(/^"(.*?)"?$/, "$1")]);
  }
  return [...given, ...read, ...optionFiles];
}

function namesOf(
  { name, environment, form = [] }: OptionFacts,
  { environmentPrefix }: DaemonTarget,
): readonly string[] {
  const names = [name.replace(/\.N$/, ".1"), `no-${name}`, ...form.flatMap(({ off }) => off ?? [])];
  const variables = names.map((each) => `${environmentPrefix ?? ""}${each.toUpperCase()}`);
  return [...names, `zookeeper.${name}`, ...variables, environment ?? ""];
}

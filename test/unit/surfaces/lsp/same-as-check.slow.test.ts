// The editor shows exactly the diagnostics that `mesosc check` prints.
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import fastGlob from "fast-glob";
import { expect, test } from "vitest";
import { DiagnosticSeverity, type ClientCapabilities, type Diagnostic } from "vscode-languageserver";
import type { DiagnosticJson, DiagnosticsJson } from "../../../../src/compiler/diagnostics/formats/json.ts";
import { mesosc } from "../../../helpers/cli.ts";
import { examples } from "../../../helpers/examples.ts";
import { fewOf } from "../../../helpers/fuzz.ts";
import { plainText, startEditor, type Editor } from "./editor.ts";

type Files = Readonly<Record<string, string>>;

/** A diagnostic in a form that both can produce, with one-based lines and columns, and columns in code points. */
interface Reported {
  readonly file: string;
  readonly code: unknown;
  readonly severity: string;
  readonly place: string;
  readonly words: string;
  readonly related: readonly string[];
}

/** The diagnostics of `mesosc check`. */
async function checked(folder: string, main: string, environment = {}): Promise<readonly Reported[]> {
  const { results } = await mesosc(["check", "--format", "json", main], { folder, environment });
  return (JSON.parse(results) as DiagnosticsJson).diagnostics.map((found) => ({
    file: found.file,
    code: found.code,
    severity: found.severity,
    place: placeOf(found),
    words: [found.message, ...(found.help === null ? [] : [`help: ${found.help}`])].join("\n"),
    related: found.related.map((related) => `${related.file} ${placeOf(related)} ${related.message}`),
  }));
}

function placeOf({ range: { start, end } }: Pick<DiagnosticJson, "range">): string {
  return `${start.line}:${start.column}-${end.line}:${end.column}`;
}

/** The latest diagnostics in the editor, for all files. Omits the copy of a JSON file's diagnostic at the call that reads it. */
function shownDiagnostics(editor: Editor): readonly Reported[] {
  const latest = new Map(editor.published.map(({ uri, diagnostics }) => [uri, diagnostics]));
  const all = [...latest]
    .sort(([left], [right]) => (left < right ? -1 : 1))
    .flatMap(([uri, diagnostics]) => diagnostics.map((found) => toReported(found, editor.nameOf(uri), editor)));
  const inJson = new Set(all.map(({ code, file, place }) => `${String(code)} ${file} ${place} the value is here`));
  return all.filter(({ code, related }) => !inJson.has(`${String(code)} ${related[0]}`));
}

function toReported(found: Diagnostic, file: string, editor: Editor): Reported {
  const severities = new Map<DiagnosticSeverity | undefined, string>([
    [DiagnosticSeverity.Error, "error"],
    [DiagnosticSeverity.Warning, "warning"],
    [DiagnosticSeverity.Information, "information"],
  ]);
  const [message = "", ...more] = plainText(found.message).split("\n");
  const help = more.findIndex((line) => line.startsWith("help: "));
  return {
    file,
    code: found.code,
    severity: severities.get(found.severity) ?? "",
    place: rangeText(found),
    words: [message, ...(help < 0 ? [] : more.slice(help))].join("\n"),
    related: (found.relatedInformation ?? []).map(
      ({ location, message: words }) => `${editor.nameOf(location.uri)} ${rangeText(location)} ${words}`,
    ),
  };
}

function rangeText({ range: { start, end } }: Pick<Diagnostic, "range">): string {
  return `${start.line + 1}:${start.character + 1}-${end.line + 1}:${end.character + 1}`;
}

/** The command line counts columns in code points. */
const byCodePoints: ClientCapabilities = {
  general: { positionEncodings: ["utf-32"] },
  textDocument: { publishDiagnostics: { relatedInformation: true } },
};

const fixtures = fileURLToPath(new URL("../../../../fixtures", import.meta.url));

/** The cluster files of the golden cases and the walkthrough, each in its own directory. */
const clusterFiles: readonly (readonly [string, Files])[] = fastGlob
  .sync(["walkthrough/*.mesos", "golden/**/*.golden"], { cwd: fixtures })
  .sort()
  .map((path) => {
    const text = readFileSync(`${fixtures}/${path}`, "utf8");
    if (path.endsWith(".mesos")) return [path, { "cluster.mesos": text }];
    const parts = text.split(/^-- (.+) --\n/m).slice(1);
    const files = parts.flatMap((title, index) =>
      index % 2 === 0 && title.endsWith(".mesos") ? [[title, parts[index + 1] ?? ""] as const] : [],
    );
    return [path, Object.fromEntries(files)];
  });

test("for every fixture", async () => {
  const all = Object.fromEntries(
    clusterFiles.flatMap(([path, files], number) =>
      Object.entries(files).map(([name, text]) => [`${number}/${name}`, `# ${path}\n${text}`]),
    ),
  );
  const editor = await startEditor(all, { capabilities: byCodePoints });
  const mains = [...clusterFiles.keys()].flatMap(
    (number) => Object.keys(all).find((name) => name.startsWith(`${number}/`)) ?? [],
  );
  for (const main of mains) await editor.open(main, all[main] ?? "");
  const printed = [];
  for (const main of mains) printed.push(...(await checked(editor.folder, main)));
  await editor.diagnostics("none");
  const byFile = (left: Reported, right: Reported) => (left.file < right.file ? -1 : left.file > right.file ? 1 : 0);
  expect(printed.length).toBeGreaterThan(5);
  expect([...shownDiagnostics(editor)].sort(byFile)).toEqual(printed.sort(byFile));
  expect(await editor.quit()).toBe(0);
});

test("for a file that exists, but can't be read", async () => {
  const text =
    'cluster c { os = debian12 }\nnode z1 at 10.0.0.1\nensemble main on z1 { environment { A = file("data") } }\n';
  const editor = await startEditor({ "c.mesos": text, "data/file": "" }, { capabilities: byCodePoints });
  await editor.open("c.mesos", text);
  await editor.diagnostics("c.mesos");
  const printed = await checked(editor.folder, "c.mesos");
  expect(printed[0]?.words).toContain("it is a directory");
  expect(shownDiagnostics(editor)).toEqual(printed);
});

test("for the bad example of every code, typed into the good one", async () => {
  const typed = examples.filter(({ kind, texts }) => kind === "bad" && "cluster.mesos" in texts);
  expect(typed.length).toBeGreaterThan(60);
  const environment = Object.assign({}, ...typed.map(({ given }) => given.environment)) as Record<string, string>;
  const texts: Record<string, string> = {};
  for (const { code, texts: files, given } of typed) {
    for (const [file, text] of Object.entries({ ...files, ...given.otherFiles })) texts[`${code.code}/${file}`] = text;
  }
  // In a workspace, the server would analyze all examples for each one.
  const editor = await startEditor(texts, { capabilities: byCodePoints, environment, folders: [] });
  for (const { code, texts: files } of fewOf(typed)) {
    const name = code.code;
    const main = `${name}/cluster.mesos`;
    const good = examples.find((other) => other.code === code && other.kind === "good");
    const [before = "", after = ""] = [good?.texts["cluster.mesos"], files["cluster.mesos"]];
    await editor.open(main, before);
    for (const change of keystrokes(before, after)) await editor.change(main, [change]);
    await editor.diagnostics(main);
    const here = shownDiagnostics(editor).filter(({ file }) => file.startsWith(`${name}/`));
    const found = (await checked(editor.folder, main, environment)).filter(({ file }) => file.startsWith(`${name}/`));
    // An editor has no working directory, so it names the state file relative to the cluster file.
    const relative = found.map((each) => ({
      ...each,
      words: each.words.replaceAll(`${name}/out.deployed`, "out.deployed"),
    }));
    expect(here, name).toEqual(relative);
    await editor.close(main);
  }
});

/**
 * The edits that turn one source into another: delete the part that differs, then type its replacement one character at
 * a time.
 */
function keystrokes(before: string, after: string) {
  let start = 0;
  while (start < before.length && before[start] === after[start]) start++;
  let end = 0;
  while (end < Math.min(before.length, after.length) - start && before.at(-1 - end) === after.at(-1 - end)) end++;
  const at = (text: string, offset: number) => {
    const lines = text.slice(0, offset).split("\n");
    return { line: lines.length - 1, character: [...(lines.at(-1) ?? "")].length };
  };
  const removal = { range: { start: at(before, start), end: at(before, before.length - end) }, text: "" };
  const added = [...after.slice(start, after.length - end)];
  let typed = after.slice(0, start);
  const letters = added.map((letter) => {
    const place = at(typed, typed.length);
    typed += letter;
    return { range: { start: place, end: place }, text: letter };
  });
  return [removal, ...letters];
}

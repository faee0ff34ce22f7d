// No request fails at any position of an unfinished file.
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import fastGlob from "fast-glob";
import { expect, test } from "vitest";
import { ResponseError } from "vscode-languageserver";
import { openDiagnostics } from "../../../../src/surfaces/lsp/diagnostics.ts";
import * as requests from "../../../../src/surfaces/lsp/requests.generated.ts";
import { commandNames } from "../../../../src/surfaces/lsp/commands.ts";
import { someOf } from "../../../helpers/fuzz.ts";
import { openTexts, placeAt, type Opened } from "./in-memory.ts";

const small = `# mesosc: allow masters-single a test
cluster c { os = debian12  versions { mesos = 1.11.0 } }
let dir = "/srv/\${node.rack}"
node m[1..3] at 10.0.0.[1..3] { rack = "r-\${node.name}" }
group g = m[1..3] except m3
ensemble main on m* { ids = { m1: 4 }  tickTime = 2000 }
masters on g { work_dir = $dir  acls = { a: [1, "b"] }
  on m1 { ip = 10.0.0.9 } service { restart = always } }
framework marathon as big on m1 { zk = main/big  env = secret("env:X") }
`;

const offsets = [...small].map((_, offset) => offset);

/** Requests for a position. The others apply to a whole file, and are sent once. */
const positionalMethods =
  /position|range|hover|completion|definition|references|highlight|rename|codeAction|selection|inlay/i;

/** Sends every request for one position, and returns the responses as JSON. Other tests check their contents. */
async function sendAllRequests(session: Opened, text: string, offset: number, methods = /./): Promise<string> {
  const textDocument = { uri: session.uri() };
  const position = placeAt(text, offset);
  const end = placeAt(text, text.length);
  const range = { start: position, end };
  const params = {
    textDocument,
    position,
    positions: [position],
    range,
    context: { diagnostics: [], includeDeclaration: true, triggerKind: 1 },
    options: { tabSize: 2, insertSpaces: true },
    files: [{ oldUri: session.uri(), newUri: session.uri("moved/cluster.mesos") }],
    newName: "other[1..3]",
    query: text.slice(Math.max(0, offset - 2), offset),
    uri: `mesosc:/node/m1?${encodeURIComponent(session.uri())}`,
    program: session.uri(),
    node: "m1",
    label: "x",
    data: { program: session.uri(), node: "m1", role: "masters" },
    command: commandNames.showFile,
    arguments: [{ program: session.uri(), node: "m1" }],
  };
  const answers: unknown[] = [];
  for (const { method, answer } of Object.values(requests).filter((request) => methods.test(request.method))) {
    try {
      answers.push(await answer(params as never, session));
    } catch (error) {
      // An error message for the user is a valid response.
      if (error instanceof ResponseError) continue;
      throw new Error(`${method} at ${offset} of ${JSON.stringify(text)}`, { cause: error });
    }
  }
  expect(answers).not.toEqual([]);
  return JSON.stringify(answers);
}

test("every request at every offset of a small file", async () => {
  const session = openTexts(small);
  await sendAllRequests(session, small, 0);
  for (const offset of someOf([...offsets, small.length]))
    await sendAllRequests(session, small, offset, positionalMethods);
});

test("every request at the end of every prefix of that file", async () => {
  const session = openTexts(small);
  for (const length of someOf(offsets)) {
    const text = small.slice(0, length);
    session.type(text);
    await sendAllRequests(session, text, length);
  }
});

test("every request where a word is missing or incomplete", async () => {
  const session = openTexts(small);
  for (const { index, 0: word } of someOf([...small.matchAll(/\S+/g)])) {
    const torn = ["", word.slice(0, 1), `${word}{`, `"${word}`, "}", "[", "${"];
    for (const instead of [torn[index % torn.length] ?? "", torn[(index + 3) % torn.length] ?? ""]) {
      const text = small.slice(0, index) + instead + small.slice(index + word.length);
      session.type(text);
      await sendAllRequests(session, text, index + instead.length);
    }
  }
});

test("no response or diagnostic contains a secret", async () => {
  const sound = `cluster c { os = debian12  versions { mesos = 1.11.0 } }
let s = secret("env:S")
node m1 at 10.0.0.1
ensemble main on m1 { jvm { options = ["-Dp=\${s}"] }  environment { TOKEN = $s } }
masters on m1 { zk = "zk://u:\${s}@10.0.0.1:2181/mesos"  credentials = [{ principal: p, secret: $s }]  cluster = $s }
framework marathon on m1 { http_credentials = "u:\${s}" }
framework chronos on m1 { packaging = tarball  http_credentials = "u:\${s}" }
`;
  const unsound = sound.replace("cluster = $s", 'authenticators = $s  log_dir = "/var/\${s}"  port = $s');
  for (const text of [sound, unsound]) {
    const session = openTexts(text, { environment: { S: "never-shown" } });
    const isSound = session.analyzedFiles(session.uri()).every(({ analysis }) => analysis.checked !== undefined);
    expect(isSound).toBe(text === sound);
    expect(JSON.stringify([...openDiagnostics(session)])).not.toContain("never-shown");
    expect(await sendAllRequests(session, text, 0)).not.toContain("never-shown");
    for (const { index } of someOf([...text.matchAll(/\b/g)])) {
      expect(await sendAllRequests(session, text, index, positionalMethods)).not.toContain("never-shown");
    }
  }
});

const fixtures = fileURLToPath(new URL("../../../../fixtures", import.meta.url));
const clusterFiles = fastGlob
  .sync(["walkthrough/*.mesos", "golden/**/*.golden"], { cwd: fixtures, absolute: true })
  .sort()
  .map((path) =>
    readFileSync(path, "utf8")
      .replace(/^[^]*?-- [\w/.-]+\.mesos --\n/, "")
      .replace(/^-- [^]*/m, ""),
  );

test("prefixes of every fixture, which all have diagnostics", async () => {
  for (const clusterFile of someOf(clusterFiles)) {
    const session = openTexts(clusterFile);
    for (const part of [0.21, 0.48, 0.77, 0.95]) {
      const text = clusterFile.slice(0, Math.floor(clusterFile.length * part));
      session.type(text);
      await sendAllRequests(session, text, text.length);
      // A truncated cluster is invalid, unless only comments are left.
      const whole = session.analyzedFiles(session.uri()).every(({ analysis }) => analysis.checked !== undefined);
      const found = [...openDiagnostics(session).values()].flat();
      if (!whole) expect(found.length).toBeGreaterThan(0);
    }
  }
});

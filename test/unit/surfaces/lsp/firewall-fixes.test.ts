// The editor offers both answers to `firewall-missing`, and no quick fix invents an address.
import { expect, test } from "vitest";
import type { CodeAction } from "vscode-languageserver";
import { applyAction } from "../../../helpers/quick-fixes.ts";
import { startEditorInProcess } from "./editor.ts";

type Texts = Readonly<Record<string, string>>;

const body = "node z[1..3] at 10.0.0.[1..3]\nensemble main on z* { forceSnapshotSync = true }\n";
const ensemble = `cluster c { os = debian12 }\n${body}`;
const answers = ["Add `firewall = nftables`", "Add `firewall = none`"];

/** The errors of the first file, and that file after each quick fix for the code, by title. */
async function inspect(texts: Texts, code = "firewall-missing"): Promise<{ errors: unknown[]; fixed: Texts }> {
  const [[name, text] = ["", ""]] = Object.entries(texts);
  // The empty settings hide those that let tests omit the statement.
  const editor = await startEditorInProcess({ ...texts, "mesosc.json": "{}" });
  await editor.open(name, text);
  const diagnostics = await editor.diagnostics(name);
  const [uri, range] = [editor.uri(name), diagnostics.find((each) => each.code === code)?.range];
  const params = { textDocument: { uri }, range, context: { diagnostics: [] } };
  const actions = range === undefined ? [] : await editor.request<CodeAction[]>("textDocument/codeAction", params);
  const fixes = actions.filter(({ title, edit }) => edit !== undefined && !title.startsWith("Allow "));
  expect(fixes.filter(({ isPreferred }) => isPreferred)).toEqual([]);
  return {
    errors: diagnostics.filter(({ severity }) => severity === 1).map((each) => each.code),
    fixed: Object.fromEntries(fixes.map((action) => [action.title, applyAction(action, uri, text)])),
  };
}

const base = `cluster prod { os = debian12 }\nnode z[1..3] at 10.0.0.[1..3] { firewall = none }\nensemble main on z* { forceSnapshotSync = true }\n`;
const staging = (block: string): string => `include "prod.mesos"
amend cluster staging${block}
amend node z[1..3] at 10.1.0.[1..3] { drop firewall }
`;

test.each<[string, Texts]>([
  ["a cluster block", { "c.mesos": ensemble }],
  ["no cluster block", { "c.mesos": `cluster c\n${body.replace("0.[1..3]", "$& { os = debian12 }")}` }],
  ["an amendment without a block", { "c.mesos": staging(""), "prod.mesos": base }],
  ["an amendment with a block", { "c.mesos": staging(" { install = true }"), "prod.mesos": base }],
])("both answers work in a file with %s", async (_, texts) => {
  const { errors, fixed } = await inspect(texts);
  expect(errors).toEqual(["firewall-missing"]);
  expect(Object.keys(fixed)).toEqual(answers);
  const [withFirewall = "", without = ""] = Object.values(fixed);
  const errorsOf = async (text: string): Promise<unknown[]> => (await inspect({ ...texts, "c.mesos": text })).errors;
  expect(await errorsOf(without)).toEqual([]);
  expect(await errorsOf(withFirewall)).toEqual(["firewall-no-clients"]);
  expect(await errorsOf(`${withFirewall}client app at 10.30.0.0/24 { zk = main/app }\n`)).toEqual([]);
});

test("a system without nftables gets only `none`", async () => {
  const { fixed } = await inspect({ "c.mesos": ensemble.replace("debian12", "centos7") });
  expect(Object.keys(fixed).filter((title) => title.includes("firewall"))).toEqual(["Add `firewall = none`"]);
});

const named = `${ensemble.replace("10.0.0.[1..3]", '"z[1..3].example.com"')}client kafka at 192.0.2.0/24\n`;

test("nodes with DNS names get no example network", async () => {
  const { fixed } = await inspect({ "c.mesos": named });
  expect(Object.keys(fixed)).toEqual(answers);
  const [withFirewall = ""] = Object.values(fixed);
  expect(await inspect({ "c.mesos": withFirewall }, "firewall-source")).toEqual({
    errors: ["firewall-source"],
    fixed: {},
  });
});

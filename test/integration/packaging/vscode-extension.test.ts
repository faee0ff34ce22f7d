// The packaged extension in a simulated VS Code, with the real client and server.
import { cpSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { unzipSync } from "fflate";
import { expect, onTestFinished, test, vi } from "vitest";
import manifest from "../../../editors/vscode/package.json" with { type: "json" };
import { packageExtension } from "../../../scripts/extension.ts";
import { temporaryFolder } from "../../helpers/folder.ts";
import { waitTimeout } from "../../helpers/timeouts.ts";
import { run } from "../../helpers/installed.ts";
import { createStub, loadExtension, type Recording, type StubOptions } from "./vscode-stub.ts";

const walkthrough = join(import.meta.dirname, "../../../fixtures/walkthrough/cluster.mesos");
const hangs = { timeout: waitTimeout };
const entries = unzipSync(await packageExtension());

/** Installs and activates the extension, with the cluster of the walkthrough open. */
async function startExtension(options: Omit<StubOptions, "folder" | "open"> = {}) {
  const folder = temporaryFolder();
  cpSync(walkthrough, join(folder, "cluster.mesos"));
  const installed = temporaryFolder(entries);
  const { module, record } = createStub({ ...options, folder, open: join(folder, "cluster.mesos") });
  const extension = loadExtension(new TextDecoder().decode(entries["extension/extension.cjs"]), module);
  onTestFinished(() => extension.deactivate());
  await extension.activate({ subscriptions: [], asAbsolutePath: (path: string) => join(installed, "extension", path) });
  const command = (name: string) => Promise.resolve(record.commands.get(name)?.());
  return { folder, record, command, extension };
}

test("the extension starts the bundled mesosc and shows the diagnostics of `check`", async () => {
  const { record } = await startExtension();
  const found = await vi.waitUntil(() => [...record.diagnostics.values()].find(({ length }) => length > 0), hangs);
  expect(found.map(({ message }) => message)).toEqual([
    expect.stringContaining("ZooKeeper 3.4.6 reached its end of life"),
    expect.stringContaining("ZooKeeper 3.4.6 has critical security advisories"),
    expect.stringContaining("Mesos 0.23.0 reached its end of life"),
    expect.stringContaining("can run or kill tasks"),
    expect.stringContaining("framework chronos runs only on master1"),
  ]);
  expect([...record.languageFeatures]).toEqual(
    expect.arrayContaining([
      "registerCompletionItemProvider",
      "registerHoverProvider",
      "registerRenameProvider",
      "registerDocumentFormattingEditProvider",
      "registerCodeLensProvider",
    ]),
  );
});

/** The rows of the generated files view, including the files of expanded nodes. */
async function rows({ view }: Recording, parent?: unknown): Promise<readonly string[]> {
  const found: string[] = [];
  for (const each of (await view?.getChildren(parent)) ?? []) {
    const { label, description = "", collapsibleState } = view?.getTreeItem(each) ?? { label: "" };
    found.push(`${label} ${description}`.trim());
    if (collapsibleState === 2) found.push(...(await rows({ view } as Recording, each)).map((row) => `  ${row}`));
  }
  return found;
}

test("a code lens lists the files of its nodes, and each opens next to the source", async () => {
  const { folder, record } = await startExtension();
  const program = pathToFileURL(join(folder, "cluster.mesos")).href;
  const lens = { program, node: "", path: "", role: "masters" };
  await record.commands.get("mesosc.showFile")?.(lens);
  const shownRows = await rows(record);
  expect(shownRows.filter((row) => !row.startsWith(" "))).toEqual(["master1", "master2", "master3"]);
  expect(shownRows).toContain("  quorum /etc/mesos-master");
  expect(shownRows).not.toContain("  zoo.cfg /etc/zookeeper/conf");

  const [, master2] = (await record.view?.getChildren()) ?? [];
  const items = ((await record.view?.getChildren(master2)) ?? []).map((each) => record.view?.getTreeItem(each));
  const { command: name = "", arguments: operands = [] } =
    items.find((each) => each?.label === "quorum")?.command ?? {};
  await record.commands.get(name)?.(...operands);
  const [shown] = await vi.waitUntil(() => (record.shown.length > 0 ? record.shown : undefined), hangs);
  expect(shown?.uri).toMatch(/^mesosc:\/node\/master2\/etc\/mesos-master\/quorum\?/);
  expect(shown?.options).toMatchObject({ viewColumn: -2, preview: true });
  const token = { isCancellationRequested: false, onCancellationRequested: () => ({ dispose: () => {} }) };
  const uri = { toString: () => shown?.uri };
  expect(await record.providers.get("mesosc")?.provideTextDocumentContent(uri, token)).toBe("2\n");
});

test("the list of all files follows edits, and is kept while there are errors", async () => {
  const { folder, record, command } = await startExtension();
  await command("mesosc.showFiles");
  const nodes = async () => (await rows(record)).filter((row) => !row.startsWith(" "));
  const before = ["master1", "master2", "master3", "slave1", "slave2", "slave3"];
  expect(await nodes()).toEqual(before);
  await edit(record, folder, "node spare at 10.0.0.99\n", 2);
  await vi.waitUntil(async () => (await nodes()).includes("spare"), hangs);
  await edit(record, folder, "agents on none\n", 3);
  expect(await nodes()).toEqual([...before, "spare"]);
});

/** Appends text to the cluster file. */
async function edit(record: Recording, folder: string, text: string, version: number): Promise<void> {
  const uri = { toString: () => pathToFileURL(join(folder, "cluster.mesos")).href };
  const end = { line: 999, character: 0 };
  const contentChanges = [{ range: { start: end, end }, rangeLength: 0, text }];
  for (const listener of record.textListeners) {
    await listener({ document: { uri, languageId: "mesos", version }, contentChanges });
  }
}

test("the cluster diagram follows edits, and links back to the source", async () => {
  const { folder, record, command } = await startExtension();
  await command("mesosc.showCluster");
  const [picture] = record.pictures;
  expect(picture?.html).toContain("tolerates losing 1 of master1–3");

  await edit(record, folder, "node spare at 10.0.0.99\n", 2);
  const [page] = await vi.waitUntil(() => picture?.messages.length && picture.messages, hangs);
  expect(page).toContain("10.0.0.99");

  const [, link = ""] = /href="([^"]*#L21,23)"/.exec(page ?? "") ?? [];
  for (const listener of picture?.listeners ?? []) await listener(link);
  expect(record.shown).toEqual([
    {
      uri: pathToFileURL(join(folder, "cluster.mesos")).href,
      options: { viewColumn: 1, selection: expect.objectContaining({ start: { line: 20, character: 22 } }) },
    },
  ]);
});

test("compile is a task that uses the settings of the workspace folder", async () => {
  const { folder, record, command } = await startExtension({ settings: { definitions: { x: 1 }, output: "trees" } });
  await command("mesosc.compile");
  const [task] = record.tasks;
  expect(task).toMatchObject({ name: "compile cluster.mesos", matchers: "$mesosc" });
  const { process: program, args, options } = task?.execution ?? { process: "", args: [], options: { cwd: "" } };
  expect(options).toEqual({ cwd: folder, env: { ELECTRON_RUN_AS_NODE: "1" } });
  expect(args.slice(1)).toEqual(["compile", join(folder, "cluster.mesos"), "-o", "trees", "-D", "x=1"]);
  const { status, stdout } = run(program, [...args.slice(0, 4), join(folder, "trees")]);
  expect([status, stdout]).toEqual([0, expect.stringContaining("6 nodes")]);
});

test("import writes a new file and opens it", async () => {
  const { folder, record, command } = await startExtension();
  await command("mesosc.import");
  const [task] = record.tasks;
  expect(task?.name).toBe("import nodes");
  expect(task?.execution.args.slice(1)).toEqual(["import", join(folder, "nodes"), "-o", join(folder, "new.mesos")]);
  for (const listener of record.taskListeners) await listener({ execution: { task }, exitCode: 0 });
  expect(record.shown.map(({ uri }) => uri)).toEqual([expect.stringMatching(/\/new\.mesos$/)]);
});

test("the settings can select a different mesosc", async () => {
  const path = join(import.meta.dirname, "../../../dist/mesosc.js");
  const { record, command } = await startExtension({ settings: { path } });
  await command("mesosc.compile");
  expect(record.tasks[0]?.execution).toMatchObject({ process: path });
});

test("a missing mesosc is reported, and restarting works after fixing the path", async () => {
  const settings: Record<string, unknown> = { path: "/nowhere/mesosc" };
  const { record, command } = await startExtension({ settings });
  expect(record.log.join("\n")).toContain("/nowhere/mesosc");
  settings["path"] = "";
  await command("mesosc.restart");
  expect(record.commands.has("mesosc.showFile")).toBe(true);
});

test("one server runs after a restart, and none after deactivation", async () => {
  const { record, command, extension } = await startExtension();
  await command("mesosc.restart");
  expect(record.commands.has("mesosc.showFile")).toBe(true);
  await extension.deactivate();
  expect(record.commands.has("mesosc.showFile")).toBe(false);
});

test("an untrusted workspace gets the bundled mesosc, and no status check", async () => {
  const programs = temporaryFolder();
  const path = join(programs, "mesosc");
  writeFileSync(path, `#!/bin/sh\ntouch '${programs}/marker'\n`, { mode: 0o755 });
  const { record, command } = await startExtension({ isTrusted: false, settings: { path } });
  expect(readdirSync(programs)).toEqual(["mesosc"]);
  await vi.waitUntil(() => record.diagnostics.size > 0, hangs);
  await command("mesosc.status");
  expect(record.errorMessages).toEqual([expect.stringMatching(/contacts the hosts .* requires a trusted workspace/)]);
});

test("every setting that accepts arbitrary strings is restricted in untrusted workspaces", () => {
  const { properties } = manifest.contributes.configuration;
  // A definition gives a variable a value that the cluster file could also give it.
  const harmless = ["mesosc.definitions"];
  const open = Object.entries(properties)
    .filter(([, setting]) => !("enum" in setting) && !["boolean", "number"].includes(setting.type))
    .map(([name]) => name);
  expect([...manifest.capabilities.untrustedWorkspaces.restrictedConfigurations, ...harmless].sort()).toEqual(
    open.sort(),
  );
});

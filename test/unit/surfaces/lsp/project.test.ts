// How a project finds its cluster files, and when it analyzes them again.
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { expect, test } from "vitest";
import { createDocuments } from "../../../../src/surfaces/lsp/documents.ts";
import { createFiles } from "../../../../src/surfaces/lsp/files.ts";
import { createProject, type Project } from "../../../../src/surfaces/lsp/project.ts";
import { realDisk } from "../../../../src/compiler/workspace/real-disk.ts";
import { linkedBuiltinTargets } from "../../../../src/compiler/workspace/workspace.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";

const nodes = "node m[1..3] at 10.0.0.[1..3]\n";
const main =
  'cluster c { os = debian12  firewall = none  versions { mesos = 1.11.0-0.9.0 } }\ninclude "nodes.mesos"\nensemble main on m[1..3] { packaging = tarball  version = 3.9.7 }\nmasters on m[1..3] { log_dir = "/var/log/mesos" }\n';
const files = { "cluster.mesos": main, "nodes.mesos": nodes };

function workspace(texts: Readonly<Record<string, string>>, root = ".") {
  const folder = temporaryFolder(texts);
  const path = (name: string) => join(folder, name);
  const uri = (name: string) => pathToFileURL(path(name)).href;
  const documents = createDocuments(realDisk, folder);
  const found = createFiles(realDisk, documents, () => [join(folder, root)]);
  const settings = {
    definitions: new Map(),
    targets: { targets: linkedBuiltinTargets(), diagnostics: [] },
    output: folder,
  };
  const project = createProject({
    disk: realDisk,
    documents,
    files: found,
    settingsOf: () => settings,
    environment: {},
  });
  return {
    folder,
    path,
    project,
    open: (name: string, text: string) => {
      documents.open(uri(name), 1, text);
    },
    edit(name: string, text: string) {
      documents.change(uri(name), 2, [{ text }]);
      project.edited(path(name));
    },
    close: (name: string) => {
      documents.close(uri(name));
    },
    write: (name: string, text: string) => {
      writeFileSync(path(name), text);
    },
    refresh(what: "contents" | "all" = "contents") {
      found.refresh(what);
      project.refresh();
    },
  };
}

function only(project: Project, path: string) {
  const [program, ...others] = project.clusterFilesWith(path);
  if (program === undefined || others.length > 0) throw new Error(`${path} is not in exactly one cluster`);
  return program;
}

function codesOf(project: Project, path: string): readonly string[] {
  return only(project, path)
    .analysis.diagnostics.map(({ code }) => code.code)
    .filter((code) => code !== "logs-unpruned" && code !== "tasks-unrestricted");
}

test("an edit reanalyzes only the cluster files that include the edited file", () => {
  const { project, path, open, edit } = workspace({
    ...files,
    "other.mesos": main.replace("nodes", "more"),
    "more.mesos": nodes,
  });
  open("nodes.mesos", nodes);
  const other = only(project, path("other.mesos"));
  expect(codesOf(project, path("cluster.mesos"))).toEqual([]);
  edit("nodes.mesos", "");
  expect(codesOf(project, path("cluster.mesos"))).toEqual(["unknown-name", "unknown-name"]);
  expect(only(project, path("other.mesos"))).toBe(other);
});

test("an unchanged file keeps its syntax tree", () => {
  const { project, path, open, edit, refresh } = workspace(files);
  open("cluster.mesos", main);
  const sources = () => only(project, path("cluster.mesos")).analysis.sources;
  const [, before] = sources();
  edit("cluster.mesos", `${main}# a comment`);
  expect(sources()[1]).toBe(before);
  refresh("all");
  expect(sources()[1]).toBe(before);
});

test("an open document replaces the file until it is closed", () => {
  const { project, path, refresh, open, close } = workspace(files);
  open("cluster.mesos", main);
  expect(codesOf(project, path("cluster.mesos"))).toEqual([]);
  open("nodes.mesos", nodes.replace("m[1..3]", "n[1..3]"));
  refresh();
  expect(codesOf(project, path("cluster.mesos"))).toEqual(["unknown-name", "unknown-name"]);
  close("nodes.mesos");
  refresh();
  expect(codesOf(project, path("cluster.mesos"))).toEqual([]);
});

test("a glob includes new files and drops deleted ones", () => {
  const { project, path, refresh, write } = workspace({
    "cluster.mesos": main.replace("nodes.mesos", "nodes/*.mesos"),
    "nodes/one.mesos": nodes,
  });
  expect(only(project, path("cluster.mesos")).files.size).toBe(2);
  write("nodes/two.mesos", "node spare at 10.0.0.9\n");
  refresh("all");
  expect(only(project, path("cluster.mesos")).files.size).toBe(3);
  rmSync(path("nodes/two.mesos"));
  refresh("all");
  expect(only(project, path("cluster.mesos")).files.size).toBe(2);
  expect(project.clusterFilesWith(path("nodes/two.mesos"))).toEqual([]);
});

test("a file that a value refers to is read again", () => {
  const text = `${main.replace("log_dir", 'credentials = "/etc/mesos/users"  log_dir')}node a1 at 10.0.0.9\nagents on a1 { log_dir = "/var/log/mesos"  credential = secret("file:agent.json") }\n`;
  const { project, path, refresh, write } = workspace({ ...files, "cluster.mesos": text });
  expect(codesOf(project, path("cluster.mesos"))).toEqual([]);
  expect([...only(project, path("cluster.mesos")).valueFiles]).toEqual([path("agent.json")]);
  write("agent.json", "no credential at all");
  refresh();
  expect(codesOf(project, path("cluster.mesos"))).toEqual(["wrong-type"]);
  rmSync(path("agent.json"));
  refresh();
  expect(codesOf(project, path("cluster.mesos"))).toEqual([]);
});

test("a mesosc.json takes effect when it is created, changed or deleted", () => {
  const { project, path, refresh, write } = workspace({ ...files, "cluster.mesos": `${main}group g = m1\n` });
  const severities = () =>
    only(project, path("cluster.mesos"))
      .analysis.diagnostics.map(({ code }) => code.severity)
      .filter((each) => each !== "information");
  expect(severities()).toEqual(["warning"]);
  write("mesosc.json", '{ "severities": { "unused-declaration": "error" } }');
  refresh();
  expect(severities()).toEqual(["error"]);
  write("mesosc.json", '{ "severities": { "unused-declaration": "off" } }');
  refresh();
  expect(severities()).toEqual([]);
  rmSync(path("mesosc.json"));
  refresh();
  expect(severities()).toEqual(["warning"]);
});

test.each(["teams/a", "teams/a/deep", "elsewhere"])("the main file is found above the workspace folder %s", (root) => {
  const part = 'agents on m[1..3] { log_dir = "/var/log/mesos" }\n';
  const { project, path, open, folder } = workspace(
    {
      "c.mesos": main.replace("nodes.mesos", "teams/a/*/f.mesos") + nodes,
      "beside.mesos": `cluster d { os = debian12 }\n${nodes}`,
      "teams/a/deep/f.mesos": part,
    },
    root,
  );
  mkdirSync(join(folder, ".git"));
  open("teams/a/deep/f.mesos", part);
  expect(codesOf(project, path("teams/a/deep/f.mesos"))).toEqual([]);
  expect(only(project, path("teams/a/deep/f.mesos")).main.identity).toBe(path("c.mesos"));
  expect(project.clusterFilesWith(path("beside.mesos"))).toEqual([]);
});

test("main files outside the repository are ignored", () => {
  const { project, path, open, folder } = workspace(
    { "c.mesos": main.replace("nodes.mesos", "repo/nodes.mesos"), "repo/nodes.mesos": nodes },
    "repo",
  );
  mkdirSync(join(folder, "repo/.git"));
  open("repo/nodes.mesos", nodes);
  expect(codesOf(project, path("repo/nodes.mesos"))).toContain("missing-cluster");
});

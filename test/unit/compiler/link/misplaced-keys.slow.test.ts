// A known key in the wrong block is reported with the block that it belongs in.
import { describe, expect, test } from "vitest";
import type { Diagnostic } from "../../../../src/compiler/diagnostics/code.ts";
import { describe as inWords, fullText } from "../../../../src/compiler/diagnostics/describe.ts";
import { findOption } from "../../../../src/compiler/link/roles/option-lookup.ts";
import * as language from "../../../../src/compiler/link/values/language-settings.ts";
import { format } from "../../../../src/formatter/format.ts";
import { spanText } from "../../../../src/compiler/text/source.ts";
import { linkedBuiltinTargets } from "../../../../src/compiler/workspace/workspace.ts";
import { applyToOwnText, diagnosticsOf } from "../../../helpers/analyze.ts";
import { fewOf } from "../../../helpers/fuzz.ts";
import { linkText } from "./linking.ts";
import { stated } from "../../../helpers/statements.ts";

const heads = {
  cluster: "cluster c",
  node: "node m[1..3] at 10.0.0.[1..3]",
  other: "node a1 at 10.0.1.1",
  ensemble: "ensemble main on m*",
  masters: "masters on m*",
  agents: "agents on m*, a1",
  marathon: "framework marathon on m*",
  client: "client kafka at 10.9.0.1",
};
type Blocks = Partial<Record<keyof typeof heads, string>>;

function clusterWith(blocks: Blocks): string {
  const marathon = ["mesos_user = root", blocks.marathon ?? []].flat().join("  ");
  const bodies: Partial<Record<string, string>> = { ...blocks, marathon };
  return Object.entries(heads)
    .map(([name, head]) => (bodies[name] === undefined ? head : `${head} { ${bodies[name]} }`))
    .join("\n");
}

describe("every known key in every block", () => {
  const { roles = [] } = linkText(clusterWith({})).cluster ?? {};
  const { sectionOptions, languageNames, sectionsIn, sectionsOf } = language;
  const products = [...linkedBuiltinTargets().daemons.values()].map(({ program }) => program);
  const keysOfSection = (section: string): readonly string[] => {
    if (language.isBuiltInSection(section)) return [...sectionOptions[section].keys()];
    return section === "versions" ? products : section === "resources" ? Object.keys(language.resourceDocs) : [];
  };
  /** The keys that each block and each section accepts, by their path. */
  const accepted = new Map<string, readonly string[]>([["client", [...language.clientOptions.keys()]]]);
  const add = (name: string, keys: readonly string[], sections: readonly string[]): void => {
    accepted.set(name, [...keys, ...sections]);
    for (const section of sections) accepted.set(`${name} ${section}`, keysOfSection(section));
  };
  add("cluster", languageNames("cluster"), sectionsIn.cluster);
  add("node", languageNames("node"), sectionsIn.node);
  for (const { kind, name, target, members } of roles) {
    const options = target.optionNames.filter((key) => findOption(target, members[0]?.version ?? "", key));
    add(kind === "framework" ? name : kind, [...languageNames(kind), ...options], sectionsOf(target));
  }
  const isOption = (key: string): boolean => roles.some(({ target }) => target.optionNames.includes(key));
  const all = [...new Set([...accepted.values()].flat())];
  const known = [...all.filter((key) => !isOption(key)), ...fewOf(all.filter(isOption))];
  const isOpen = (path: string): boolean => /^node$| (?:attributes|resources|environment|users|peer_users)$/.test(path);

  test.each([...accepted.keys()])("%s", (path) => {
    const [block = "", section] = path.split(" ");
    const daemon = roles.find(({ kind, name }) => kind === block || name === block)?.target;
    // An option of another version has its own error, and a single word is a valid name where any name is.
    const keys = known.filter(
      (key) =>
        !accepted.get(path)?.includes(key) &&
        !(section === undefined && daemon?.optionNames.includes(key) === true) &&
        !(isOpen(path) && !/_|\.|[a-z][A-Z]/.test(key)) &&
        !(section === "environment" && (/^\d|\./.test(key) || !/[a-z]/.test(key))),
    );
    const body = keys.map((key) => `${key} = 7\n`).join("");
    const source = clusterWith({ [block]: section === undefined ? body : `${section} {\n${body}}` });
    // Notices are hidden while a file has errors, and `environment` is examined by a check.
    const diagnostics = section === "environment" ? diagnosticsOf(source) : linkText(source).diagnostics;
    const explained = diagnostics.filter((each) =>
      /belongs in|write `|use `|set `|option of `masters`|did you mean `to`/.test(fullText(inWords(each))),
    );
    const places = new Set(explained.map(({ span }) => spanText(span)));
    expect(keys.length).toBeGreaterThan(30);
    expect(keys.filter((key) => !places.has(key))).toEqual([]);
  });
});

function findings(source: string): readonly Diagnostic[] {
  return diagnosticsOf(source).filter(
    ({ code }) => code.severity !== "information" || code.code === "setting-misplaced",
  );
}

function formatted(text: string): unknown {
  return format({ uri: "", name: "", text: text.replaceAll(/\{\s*\}/g, "").replaceAll(/\s+/g, " ") });
}

test.each<[Blocks, string, Blocks]>([
  [{ other: "cpus = 8" }, "information", { agents: "on a1 { resources { cpus = 8 } }" }],
  [
    { other: "mem = 30GB", agents: "on a1 { resources { cpus = 8 } }" },
    "information",
    { agents: "on a1 { resources { mem = 30GB cpus = 8 } }" },
  ],
  [{ agents: 'attributes { work_dir = "/data/a" }' }, "information", { agents: 'work_dir = "/data/a"' }],
  [{ agents: "resources { gc_disk_headroom = 0.2 }" }, "information", { agents: "gc_disk_headroom = 0.2" }],
  [{ ensemble: "environment { heap = 2GB }" }, "information", { ensemble: "jvm { heap = 2GB }" }],
  [{ ensemble: "environment { maxClientCnxns = 99 }" }, "warning", { ensemble: "maxClientCnxns = 99" }],
  [{ node: 'data_dir = "/data/zk"' }, "warning", { ensemble: 'dataDir = "/data/zk"' }],
  [{ other: "resources { cpus = 8 }" }, "error", { agents: "on a1 { resources { cpus = 8 } }" }],
  [
    { agents: "resources { cpus = 8 rack = r1 }" },
    "error",
    { agents: "attributes { rack = r1 } resources { cpus = 8 }" },
  ],
  [{ agents: "on a1 { mem = 8GB }" }, "error", { agents: "on a1 { resources { mem = 8GB } }" }],
  [{ ensemble: "service { heap = 2GB }" }, "error", { ensemble: "jvm { heap = 2GB }" }],
  [{ masters: "gc_delay = 3d" }, "error", { agents: "gc_delay = 3d" }],
  [{ masters: "ssh { user = ops }" }, "error", { cluster: "ssh { user = ops }" }],
  [{ cluster: "mesos = 1.11.0" }, "error", { cluster: "versions { mesos = 1.11.0 }" }],
])("%j is reported as %s, and the fix moves it", (written, severity, meant) => {
  const found = findings(clusterWith(written));
  expect(found.map(({ code }) => code.severity)).toEqual([severity]);
  const [fixed = ""] = found.flatMap(({ fix }) => (fix === undefined ? [] : [...applyToOwnText(fix).values()]));
  expect(formatted(stated(fixed))).toEqual(formatted(stated(clusterWith(meant))));
  expect(found[0]?.fix?.safe).not.toBe(true);
  expect(findings(fixed).map(inWords)).toEqual([]);
});

test.each<[Blocks, string]>([
  [{ masters: "jvm { heap = 1GB }" }, "Mesos master doesn't run on Java"],
  [{ masters: "heap = 1GB" }, "`heap` belongs in `jvm` of ensemble main or framework marathon"],
  [{ cluster: 'work_dir = "/data/m"' }, "in the block of masters or agents"],
  [{ agents: "on a1 { ssh { user = ops } }" }, "in the cluster block"],
  [{ agents: "resources = { cpus: 8 }  mem = 8GB" }, "write `resources { mem = … }`"],
  [{ ensemble: "jvm { heap = 1GB }  heap = 2GB" }, "write `jvm { heap = … }`"],
])("%j has no fix, because no move is evidently right", (written, text) => {
  const found = findings(clusterWith(written));
  expect(found.map((each) => [fullText(inWords(each)), each.fix])).toEqual([
    [expect.stringContaining(text), undefined],
  ]);
});

test.each<Blocks>([
  { node: "site = ams  location = hall2  colo = x  rank = 1  track = stable  reason = spare  weight = 2" },
  { node: "disk = ssd  backup = daily  environment = prod  service = db  zookeeper = true  keep = 3  docker = true" },
  { other: "cpus = 8", agents: "resources { cpus = 8 }" },
  { other: "mem = 30GB", node: "mem = 8GB", agents: 'resources { mem = "${node.mem}" }' },
  { agents: "attributes { os = debian12  version = 2  disk = ssd  docker = true  rack = r1  cluster = blue }" },
  { agents: 'attributes { hostname = "${node.name}"  work_dir = "/data/a" }  work_dir = "/data/a"' },
  { agents: "resources { bandwidth = 1000  licenses = 4 }" },
  { ensemble: 'environment { http_proxy = "http://proxy:3128"  user = zk }' },
])("%j is not reported", (blocks) => {
  expect(findings(clusterWith(blocks)).map(inWords)).toEqual([]);
});

// The text of a snapshot.
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { printSnapshot } from "../../../../src/compiler/emit/snapshot.ts";
import { snapshotDifference } from "../../../../src/compiler/emit/snapshot-diff.ts";
import { generate } from "../../../../src/compiler/generate/generate.ts";
import type { ClusterTrees, NodeTree, TreeFile } from "../../../../src/compiler/generate/tree.ts";
import { expandPattern } from "../../../../src/compiler/link/names/patterns.ts";
import { mask } from "../../../../src/support/secret.ts";
import { snapshotInBrowser as snapshot } from "../../../helpers/library.ts";
import { analysisOf } from "../../../helpers/analyze.ts";
import { goldenCaseInputs } from "../../../helpers/corpus.ts";
import { runs } from "../../../helpers/fuzz.ts";
import { changedLines } from "../../../helpers/changed-lines.ts";

type Node = Pick<NodeTree, "node" | "address"> & { readonly files: readonly Partial<TreeFile>[] };

function treesOf(nodes: readonly Node[]): ClusterTrees {
  const defaults = { kind: "file", path: "/f", mode: 0o644, owner: "root", group: "root", services: [] };
  const trees = nodes.map((node) => ({
    ...node,
    os: "debian12",
    record: { services: [] },
    files: node.files.map((file) => ({ ...defaults, ...file })),
  }));
  return {
    cluster: "c",
    nodeSets: () => new Map(),
    nodeNames: nodes.map(({ node }) => node),
    nodes: () => trees as unknown as NodeTree[],
  };
}

function expand(patterns: string): readonly string[] {
  return patterns.split(", ").flatMap((pattern) => {
    const expansion = pattern.includes("[") ? expandPattern(pattern) : { names: [pattern] };
    return "names" in expansion ? expansion.names : [];
  });
}

/** Restores every file from a snapshot, by `NODE KIND PATH DETAILS`. */
function restore(text: string): Record<string, string> {
  const joined = text.replaceAll(/these nodes:((?:\n +[\w[][^ \n]*(?=\n))+)/g, (_, list: string) =>
    list.trim().split(/\s+/).join(", "),
  );
  const addresses = new Map<string, string | undefined>();
  const groups = new Map<string, string[]>();
  for (const [, names = "", at = "", sets = ""] of joined.matchAll(/^node (\S+)(?: at (\S+))?(?: in (.*))?$/gm)) {
    for (const [index, name] of expand(names).entries()) addresses.set(name, expand(at)[index]);
    for (const set of ["all nodes", ...sets.split(", ")])
      groups.set(set, [...(groups.get(set) ?? []), ...expand(names)]);
  }
  const nodesOf = (selector: string): readonly string[] => {
    const [included = [], excluded = []] = selector
      .split(" except ")
      .map((list) => list.split(", ").flatMap((item) => groups.get(item) ?? expand(item)));
    return included.filter((node) => !excluded.includes(node));
  };
  const files: Record<string, string> = {};
  for (const [, nodes = "", section = ""] of joined.matchAll(/^on (.*)\n((?:(?!on ).*\n)*)/gm)) {
    for (const [, heading = "", body = ""] of section.matchAll(/^((?:file|link|library) .*)\n((?: .*\n)*)/gm)) {
      for (const node of nodesOf(nodes)) {
        const fill = (line: string, values = ""): string =>
          line.replaceAll(/\{\{(node|address|\d+|U\+\w+)\}\}/g, (_, name: string) => {
            if (name.startsWith("U+")) return String.fromCodePoint(Number.parseInt(name.slice(2), 16));
            if (name === "node" || name === "address") return name === "node" ? node : (addresses.get(node) ?? "");
            for (const [, number, value = "", on = ""] of values.matchAll(/\{\{(\d+)\}\} = (\S+) on (.*)/g)) {
              const index = nodesOf(on).indexOf(node);
              // `expandPattern` accepts only the characters of names.
              const [, before = "", range, after = ""] = /^(.*?)(\[.*\])(.*)$/.exec(value) ?? [];
              if (number === name && index >= 0)
                return fill(range === undefined ? value : before + (expand(range)[index] ?? "") + after);
            }
            return "missing value";
          });
        const lines = Array.from(
          body.matchAll(/^ {2}(?:\||->) ?(.*)\n((?: {4}.*\n)*)/gm),
          ([, line = "", values]) => `${fill(line, values)}\n`,
        );
        const isCut = heading.startsWith("link") || /^ {2}\\/m.test(body);
        files[`${node} ${fill(heading)}`] = lines.join("").slice(0, isCut ? -1 : undefined);
      }
    }
  }
  return files;
}

function filesOf(trees: ClusterTrees): Record<string, string> {
  return Object.fromEntries(
    [...trees.nodes()].flatMap(({ node, files }) =>
      files.map(({ kind, path, mode, owner, group, content, isLibrary }) => {
        const details = kind === "link" ? "" : ` 0${mode.toString(8)} ${owner}:${group}`;
        return isLibrary
          ? [`${node} library ${path}${details}`, ""]
          : [`${node} ${kind} ${path}${details}`, mask(content)];
      }),
    ),
  );
}

test("every file can be restored from a snapshot, whatever its content", async () => {
  const literals = [
    "\n",
    "\r\n",
    "\r",
    " ",
    "\t",
    "\0",
    "\u2028",
    "\ufeff",
    "{",
    "}",
    "{{1}}",
    "{{node}}",
    "{{U+000D}}",
    "=",
    ":",
    "/",
    "x",
    "1",
    "[1..3]",
    "ä",
    "\nfile /x 0644 root:root\n",
    "\non n1\n",
    "  | ",
    "\\ no final newline",
  ];
  const piece = fc.oneof(
    fc.constantFrom(...literals).map((text) => () => text),
    fc.constantFrom<(id: number) => string>(
      (id) => `n${id}`,
      (id) => `10.0.0.${id}`,
      (id) => `fd00::${id}`,
      (id) => ` ${id} `,
      (id) => `r${id % 2}`,
      (id) => (id === 2 ? "extra\n" : ""),
    ),
  );
  const ids = fc.oneof(
    fc.constant([1, 2, 3, 4]),
    fc.uniqueArray(fc.integer({ min: 1, max: 99 }), { minLength: 1, maxLength: 40, size: "max" }),
  );
  const property = fc.property(ids, fc.array(piece), fc.array(piece, { maxLength: 3 }), (all, content, path) => {
    const trees = treesOf(
      all.map((id) => {
        const text = (pieces: typeof content): string => pieces.map((each) => each(id)).join("");
        const files: Partial<TreeFile>[] = [
          { path: `/f${text(path)}`, content: text(content) },
          { kind: "link", path: "/l", content: `/${text(path)}.` },
        ];
        return { node: `n${id}`, address: id % 7 === 0 ? undefined : `10.0.0.${id}`, files };
      }),
    );
    const text = printSnapshot(trees);
    expect(text).not.toMatch(/[\0\r\u2028\ufeff]|[\t ]$/m);
    expect(restore(text)).toEqual(filesOf(trees));
    const [first, ...others] = [...trees.nodes()] as [NodeTree, ...NodeTree[]];
    const extended = treesOf([{ ...first, files: [...first.files, { path: "/new", content: "" }] }, ...others]);
    expect(snapshotDifference("s", text, printSnapshot(extended))).toBe(
      `${first.node}: added file /new\n+ 0644 root:root\n`,
    );
  });
  await fc.assert(property, runs(600));
});

test("without secrets, the golden cases have the same files, modes and owners as with them", async () => {
  const withoutSecrets = (files: Record<string, string>): Record<string, string> =>
    Object.fromEntries(
      Object.entries(files).map(([name, text]) => [name, /\(secret|CERTIFICATE|\(certificate/.test(text) ? "" : text]),
    );
  let compared = 0;
  for (const { name, files, given } of goldenCaseInputs().filter((each) => each.name.includes("/shape/"))) {
    const { checked } = analysisOf(files, given);
    if (checked === undefined) continue;
    const input = { source: { file: Object.keys(files)[0] ?? "" }, definitions: given.definitions ?? {} };
    const text = await snapshot({ ...input, files: { ...files, ...given.otherFiles } });
    expect(withoutSecrets(restore(text)), name).toEqual(withoutSecrets(restore(printSnapshot(generate(checked)))));
    expect(Object.keys(restore(text)).sort(), name).toEqual(Object.keys(filesOf(generate(checked))).sort());
    expect(snapshotDifference("s", text, text.replace("\n\n", "\n\nnode zz\n")), name).toMatch(/^zz: added node.*\n$/);
    compared++;
  }
  expect(compared).toBeGreaterThan(20);
});

test("a library file is listed without its content", () => {
  const printed = (content: string): string =>
    printSnapshot(treesOf([{ node: "a", address: undefined, files: [{ content, isLibrary: true }] }]));
  expect(printed("old")).toBe(printed("new"));
  expect(printed("old")).toContain("\nlibrary /f 0644 root:root\n");
});

test("a snapshot shows no script of mesosc's own", async () => {
  const text = await snapshot({
    source: {
      text: `cluster c { os = debian12  firewall = nftables }
node m1 at 10.0.0.1
node m2 at 10.0.0.2 { init = sysv }
ensemble main on m1 { backup { to = "/backup" } }
masters on m1 { tls = true }
agents on m2 { tls = true }
framework marathon on m* { tls = true  jvm { version = 8 }  mesos_user = root }
client operators at 10.9.0.0/24 { uses = [masters, marathon] }`,
    },
  });
  const scripts = Object.entries(restore(text)).filter(([, content]) => content.startsWith("#!"));
  expect(scripts.map(([name]) => name).join()).toContain("/etc/mesosc/marathon-keystore.sh");
  // The remaining scripts pass their values to a library.
  expect(scripts.filter(([, content]) => !content.includes("\n# The library ")).map(([name]) => name)).toEqual([]);
});

const agents = (settings: string, last = 200): Promise<string> =>
  snapshot({
    source: {
      text: `cluster c { os = debian12 }
node m[1..5] at 10.0.0.[1..5]
node a[1..100] at 10.0.1.[1..100] { rack = r1 }
node a[101..${last}] at 10.0.2.[101..${last}] { rack = r2 }
ensemble main on m*
masters on m*
agents on a* { packaging = tarball  attributes { rack = "\${node.rack}" }  ${settings} }`,
    },
  });

test("one option of 200 agents is one line, although each unit has its own address and rack", async () => {
  const before = await agents('gc_delay = 2d  hostname = "${node.name}.example.com"');
  expect(changedLines(before, await agents('gc_delay = 3d  hostname = "${node.name}.example.com"'))).toEqual([
    "-  |   --gc_delay=2days \\",
    "+  |   --gc_delay=3days \\",
  ]);
  expect(changedLines(before, await agents('gc_delay = 2d  hostname = "${node.name}.example.org"'))).toHaveLength(2);
  expect(changedLines(before, await agents('hostname = "${node.name}.example.com"'))).toHaveLength(1);
});

test("a new agent changes only the lists of nodes", async () => {
  const changed = changedLines(await agents(""), await agents("", 201));
  expect(changed.filter((line) => !/^[+-](?:node |on | +\{\{1\}\} = r2 on )/.test(line))).toEqual([]);
  expect(changed.length).toBeLessThanOrEqual(8);
});

describe("one more agent among 200 behind a firewall", () => {
  const printed = (nodes: string): Promise<string> =>
    snapshot({
      source: {
        text: `cluster c { os = debian12  firewall = nftables }
node z[1..3] at 10.0.0.[1..3]
node m[1..3] at 10.0.0.[11..13]
${nodes}
ensemble main on z*
masters on m*
agents on a*
framework marathon on m[1..2] { mesos_user = root }
client operators at 10.9.0.0/24 { uses = [main, masters, agents, marathon, tasks] }`,
      },
    });
  const fleet = (numbers: string, at = `10.0.1.[${numbers}]`): string => `node a[${numbers}] at ${at}`;
  const scattered = fleet("1..200", "10.1.[1..200].7");

  test.each([
    ["at the end", fleet("1..200"), fleet("1..201")],
    ["in a gap", `${fleet("1..99")}\n${fleet("101..201")}`, fleet("1..201")],
    ["in the middle of scattered addresses", scattered, `${scattered}\nnode a201 at 10.1.100.9`],
  ])("is a diff of at most 10 short lines, %s", async (_, before, after) => {
    const texts = [await printed(before), await printed(after)] as const;
    const changed = changedLines(...texts);
    expect(changed.length, changed.join("\n")).toBeLessThanOrEqual(10);
    expect(changed.filter((line) => line.length > 60)).toEqual([]);
    expect(snapshotDifference("s", ...texts)).toMatch(/^a\d+: added node at /);
  });

  test("a snapshot that names the agents in every heading has the same nodes", async () => {
    const text = await printed(fleet("1..200"));
    const old = text.replaceAll("on all agents", "on a[1..200]");
    expect(old).not.toBe(text);
    expect(snapshotDifference("s", old, await printed(fleet("1..201")))).toMatch(/^a201: added node at /);
  });
});

describe("the order of a snapshot", () => {
  const example = `cluster c { os = debian12  versions { mesos = 1.11.0-0.9.0  marathon = 1.9.109 } }
node m[1..3] at 10.0.0.[11..13]
node a[1..20] at 10.0.0.[21..40]
ensemble main on m*
masters on m*
agents on a*
framework marathon on m[1..2] { mesos_user = root }`;
  const printed = (text: string): Promise<string> => snapshot({ source: { text } });
  const withoutNodes = (text: string): string => text.replaceAll(/^(?:node .*|on .*| {4}.*|)\n/gm, "");

  test.each([
    ["renamed agents", example.replace("a[1..20]", "w[1..20]").replace("on a*", "on w*"), 6],
    ["a third Marathon", example.replace("on m[1..2]", "on m*"), 2],
    ["one more agent", example.replace("1..20", "1..21").replace("21..40", "21..41"), 6],
    ["masters that sort first", example.replaceAll("m[", "Ctl[").replaceAll("m*", "Ctl*"), 14],
  ])("stays the same with %s", async (_, changed, lines) => {
    const [before, after] = [await printed(example), await printed(changed)];
    expect(withoutNodes(after)).toBe(withoutNodes(before));
    expect(changedLines(before, after).length).toBeLessThanOrEqual(lines);
  });

  test("is by service, and then by path", async () => {
    const sections = (await printed(example)).split(/^on /m).slice(1);
    const services = sections.map((section) => /^service (\S+)/m.exec(section)?.[1]);
    expect(services).toEqual([undefined, "marathon", "mesos-agent", "mesos-master", "zookeeper"]);
    for (const section of sections) {
      const paths: readonly string[] = section.match(/(?<=^(?:file|link|library) )\S+/gm) ?? [];
      expect(paths).toEqual(paths.toSorted());
    }
  });

  test("adds no changes to a comparison, unlike the nodes of each file", async () => {
    const text = await printed(example);
    const [head, ...sections] = text.replace(/\nend of snapshot\n$/, "").split(/(?=\non )/);
    const reversed = `${head}${sections.toReversed().join("")}\nend of snapshot\n`;
    expect(snapshotDifference("s", reversed, text)).toMatch(/^s was edited/);
    expect(snapshotDifference("s", reversed, await printed(example.replace("on m[1..2]", "on m*")))).toMatch(
      /^marathon: added on m3/,
    );
    const [file] = /\nfile \/etc\/default\/marathon .*\n(?: .*\n)*/.exec(text) ?? [""];
    expect(snapshotDifference("s", text.replace(file, "").replace(/\nend of snapshot/, `${file}$&`), text)).toContain(
      "m3: removed file",
    );
  });
});

describe("the difference between two snapshots", () => {
  const zoo = "file /etc/zookeeper/conf/zoo.cfg";
  const servers = (settings: string, nodes = "zk[1..3] at 10.0.0.[1..3]"): Promise<string> =>
    snapshot({ source: { text: `cluster c { os = debian12 }\nnode ${nodes}\nensemble main on zk* { ${settings} }` } });
  const linesBetween = (before: string, after: string): readonly string[] =>
    snapshotDifference("c.snap", before, after).match(/^(?!@@).+/gm) ?? [];

  test("has three lines for a setting on one node", async () => {
    const [before, after] = [await servers(""), await servers("on zk3 { maxClientCnxns = 100 }")];
    expect(snapshotDifference("c.snap", before, after)).toMatch(
      /^zk3: .*\n@@ -\d+,0 \+\d+ @@\n\+ maxClientCnxns=100\n$/,
    );
    expect(linesBetween(after, before)).toEqual([`zk3: changed ${zoo}`, "- maxClientCnxns=100"]);
  });

  test("lists an added or removed node with its address and services, and without its files", async () => {
    const [before, after] = [await agents(""), await agents("", 202)];
    expect(linesBetween(before, after)).toEqual([
      "a[201..202]: added nodes at 10.0.2.[201..202] (debian12), with mesos-agent 1.11.0",
    ]);
    expect(linesBetween(await agents("", 201), before)).toEqual([
      "a201: removed node at 10.0.2.201 (debian12), with mesos-agent 1.11.0",
    ]);
  });

  test("lists a change once for the nodes that differ only in their names and addresses", async () => {
    const lines = linesBetween(await agents(""), await agents('hostname = "${node.name}.${node.rack}.example.com"'));
    expect(lines).toEqual([
      expect.stringMatching(/^a\[1\.\.100\]: changed file \S+ \(shown for a1; /),
      "-   --hostname=10.0.1.1 \\",
      "+   --hostname=a1.r1.example.com \\",
      expect.stringMatching(/^a\[101\.\.200\]: changed file \S+ \(shown for a101; /),
      "-   --hostname=10.0.2.101 \\",
      "+   --hostname=a101.r2.example.com \\",
    ]);
  });

  test("lists new addresses as ranges, and a line that names every server once", async () => {
    const lines = linesBetween(await servers(""), await servers("", "zk[1..3] at 10.0.9.[1..3]"));
    expect(lines.filter((line) => line.startsWith("zk"))).toEqual([
      "zk[1..3]: changed address from 10.0.0.[1..3] to 10.0.9.[1..3]",
      `zk[1..3]: changed ${zoo}`,
    ]);
  });

  const mesos = (roles: string, cluster: string): Promise<string> =>
    snapshot({
      source: {
        text: `cluster ${cluster}\nnode m[1..3] at 10.0.0.[1..3]\nensemble main on m*\nmasters on m*\n${roles}`,
      },
    });

  test.each(["c", "marathon"])("starts with a move, and prints each firewall rule of cluster %s once", async (name) => {
    const on = (node: string): Promise<string> =>
      mesos(
        `framework marathon on ${node} { mesos_user = root }\nclient ops at 10.9.0.0/24 { uses = [masters, marathon] }`,
        `${name} { os = debian12  firewall = nftables }`,
      );
    const lines = linesBetween(await on("m1"), await on("m3"));
    expect(lines.slice(0, 2)).toEqual([
      "marathon: moved from m1 to m3",
      `m[1..3]: changed file /etc/mesosc/${name}-firewall.nft`,
    ]);
    expect(lines.slice(1).filter((line) => !/firewall|dport|Before=/.test(line))).toEqual([
      expect.stringMatching(/^- +10\.0\.0\.1,$/),
      expect.stringMatching(/^\+ +10\.0\.0\.3,$/),
    ]);
    expect(new Set(lines).size).toBe(lines.length);
  });

  test.each(["debian12", "centos7", "ubuntu14.04"])(
    "omits the files of a service that comes or goes on %s",
    async (os) => {
      const cluster = `c { os = ${os} }`;
      const [before, after] = [await mesos("agents on m1", cluster), await mesos("agents on m[1..2]", cluster)];
      expect(linesBetween(before, after)).toEqual([expect.stringMatching(/^mesos-slave: added on m2, with version /)]);
      expect(linesBetween(after, before)).toEqual(["mesos-slave: removed from m2"]);
    },
  );

  test("shows a setting that changes along with a move", async () => {
    const cluster = "c { os = debian12 }";
    const before = await mesos("framework marathon on m1 { mesos_user = root }", cluster);
    expect(
      linesBetween(before, await mesos("framework marathon on m3 { http_port = 8081  mesos_user = root }", cluster)),
    ).toEqual([
      "marathon: moved from m1 to m3",
      "m3: changed file /etc/default/marathon",
      '+ MARATHON_HTTP_PORT="8081"',
    ]);
  });

  test("names a new version and renamed nodes", async () => {
    const before = await servers("packaging = tarball  version = 3.8.4");
    const after = await servers(
      "packaging = tarball  version = 3.9.3  ids = { zk4: 1, zk5: 2, zk6: 3 }",
      "zk[4..6] at 10.0.0.[1..3]",
    );
    expect(linesBetween(before, after).slice(0, 2)).toEqual([
      "zk[1..3]: renamed to zk[4..6]",
      "zookeeper: changed version from 3.8.4 to 3.9.3 on zk[4..6]",
    ]);
  });

  test("names the facts that no file has", async () => {
    const cluster = (ensemble: string, clients: string): Promise<string> =>
      snapshot({
        source: {
          text: `cluster c { os = debian12 }
node m[1..3] at 10.0.0.[1..3]
ensemble main on m*
ensemble ${ensemble} { servers = ["10.0.1.1:2181"] }
masters on m* { zk = main/mesos }
framework marathon on m1 { zk = ${ensemble}/marathon  mesos_user = root }
${clients}`,
        },
      });
    const before = await cluster("shared", "client kafka { zk = main/kafka }\nclient old { zk = main/old }");
    const after = await cluster("other", "client kafka { zk = main/events }\nclient app { zk = main/app }");
    expect(linesBetween(before.replace("role: main", "role: old"), after)).toEqual([
      "marathon: changed external ensemble in zk from shared to other on m1",
      "zookeeper: changed role from old to main on m[1..3]",
      "client kafka: changed path from /kafka to /events",
      "client old: removed, with path /old in ensemble main",
      "client app: added, with path /app in ensemble main",
    ]);
  });

  test("shows only the name of a renamed cluster, and lists the nodes if the snapshot is empty", async () => {
    const text = await servers("");
    expect(linesBetween(text.replace("cluster c", "cluster old"), text)).toEqual(["renamed cluster", "- old", "+ c"]);
    expect(linesBetween("", text)).toEqual(["zk[1..3]: added nodes at 10.0.0.[1..3] (debian12), with zookeeper 3.8.0"]);
  });

  test.each([
    [{ mode: 0o600 }, ["a: changed file /f", "- 0644 root:root", "+ 0600 root:root"]],
    [{ content: "1\r\n" }, ["a: changed file /f", "- 1", "+ 1␍"]],
    [{ content: "1 \n" }, ["a: changed file /f", "- 1", "+ 1␠"]],
    [{ content: "1" }, ["a: changed file /f", "- 1", "+ 1", "\\ No newline at end of file"]],
    [{ path: "/g" }, ["a: removed file /f", "- 0644 root:root", "a: added file /g", "+ 0644 root:root", "+ 1"]],
  ])("shows %j", (change, lines) => {
    const printed = (file: Partial<TreeFile>): string =>
      printSnapshot(treesOf([{ node: "a", address: undefined, files: [{ content: "1\n", ...file }] }]));
    expect(linesBetween(printed({}), printed(change))).toEqual(lines);
  });

  test("is a diff of the texts after a merge conflict", async () => {
    const text = await servers("");
    const conflict = text.replace(/.*tickTime.*\n/, "<<<<<<< HEAD\n$&=======\n>>>>>>> other\n");
    expect(linesBetween(conflict, text)).toEqual(expect.arrayContaining(["--- a/c.snap", "-<<<<<<< HEAD"]));
  });

  test("shows every edit of a line", async () => {
    const text = await servers("on zk3 { maxClientCnxns = 100 }");
    const lines = text.split("\n");
    for (const [index, line] of lines.entries()) {
      for (const edited of [[], [line, line], [`${line} `], [line.replace(/\d/, "999999")], [`${line}{{U+FFFFFF}}`]]) {
        const before = lines.toSpliced(index, 1, ...edited).join("\n");
        if (before !== text)
          expect(snapshotDifference("c.snap", before, text), line).toMatch(
            /^[+-](?![+-]{2} )|: added|: changed (?:\w+ )?from/m,
          );
      }
    }
  });
});

test.each(["debian", "tarball", "container"])(
  "the public parts of a value with a secret appear, with packaging %s",
  async (packaging) => {
    const text = await snapshot({
      source: {
        text: `cluster c { os = debian12 }
let password = secret("env:PASSWORD")
node z1 at 10.0.0.1
ensemble main on z1 {
  packaging = ${packaging}
  users = { kafka: $password, solr: "hunter2" }
  ssl.trustStore.password = "hunter2\${password}"
  jvm { heap = 3GB  options = ["-Dkey=\${password}", "-Dmy.password=hunter2"] }
}`,
      },
    });
    expect(text.match(/-Dkey=\(secret env:PASSWORD\)/g)).toHaveLength(1);
    expect(text).toContain("-Xmx3072m");
    expect(text).toContain('user_solr="(secret)"');
    expect(text).not.toContain("hunter2");
  },
);

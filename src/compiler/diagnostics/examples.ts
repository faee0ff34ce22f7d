// Prepares a code's documentation. A code declares only the relevant lines of its examples, which are completed here.
import type { Code, ExampleFiles } from "./code.ts";

export interface Example {
  /** The relevant lines, by file. */
  readonly lines: ExampleFiles;
  /** The complete files. They may still contain lines of carets. */
  readonly whole: ExampleFiles;
}

export function examplesOf(
  code: Pick<Code, "bad" | "good" | "complete" | "isAssumption">,
): Record<"bad" | "good", Example> {
  const { good, complete } = code;
  const bad = typeof code.bad === "string" ? { "cluster.mesos": code.bad } : code.bad;
  const example = (files: ExampleFiles): Example => {
    const lines = eachText(files, (text) => `${text.trim()}\n`);
    const whole = complete ? lines : eachText(lines, completeClusterFile);
    // The examples of a missing statement show all statements themselves.
    return { lines, whole: code.isAssumption === true && complete ? whole : withStatements(whole) };
  };
  if (typeof good === "string") return { bad: example(bad), good: example({ ...bad, "cluster.mesos": good }) };
  const [from, to] = good;
  return { bad: example(bad), good: example(eachText(bad, (text) => withoutCarets(text).replace(from, () => to))) };
}

/** The option files of an agent, as an example of existing files. */
export function agentWith(option: string, value: string): ExampleFiles {
  return { "etc/mesos/zk": "zk://z1:2181,z2:2181,z3:2181/mesos", [`etc/mesos-slave/${option}`]: value };
}

export function withoutCarets(text: string): string {
  return text.replaceAll(/\n *\^.*/g, "");
}

function eachText(files: ExampleFiles, change: (text: string) => string): ExampleFiles {
  return Object.fromEntries(Object.entries(files).map(([name, text]) => [name, change(text)]));
}

/** The declarations that are added, in order, if an example omits them. */
const defaultDeclarations = {
  cluster: "cluster c\n",
  include: "",
  let: "",
  node: "node m[1..3] at 10.0.0.[1..3]\n",
  ensemble: "ensemble main on m[1..3]\n",
  masters: "masters on m[1..3]\n",
};
const agentNodes = "node a[1..2] at 10.0.1.[1..2]\n";

function completeClusterFile(lines: string): string {
  const written = lines.split(/^(?=\w)/m);
  const node = defaultDeclarations.node + (/^agents .*\bon a/m.test(lines) ? agentNodes : "");
  const inOrder = Object.entries({ ...defaultDeclarations, node }).map(
    ([keyword, text]) => written.filter((each) => each.startsWith(`${keyword} `)).join("") || text,
  );
  const others = written.filter((each) => !((each.split(" ")[0] ?? "") in defaultDeclarations));
  return [...inOrder, ...others].join("");
}

/** The version that is added for a program, and the declarations that need it unless they set their own. */
const defaultVersions: readonly (readonly [program: string, version: string, declaration: RegExp])[] = [
  ["zookeeper", "3.8.0", /^cluster .*os = centos|^ensemble [^]*packaging += (?:tarball|custom)/],
  ["zookeeper", "3.4.8", /^cluster .*os = ubuntu16/],
  ["mesos", "1.11.0", /^(?:masters|agents) /],
  ["marathon", "1.11.24", /^framework marathon\b/],
  ["chronos", "3.0.2", /^framework chronos\b/],
  ["mesos-compose", "1.2.0", /^framework mesos-compose\b/],
  ["mesos-dns", "0.10.1", /^framework mesos-dns\b/],
];

/** `before` is a cluster of its own. The other files are one cluster. */
function withStatements(files: ExampleFiles): ExampleFiles {
  const { before, ...current } = files;
  const source = Object.values(current).join("");
  const stated = eachText(current, (text) => addAllStatements(text, source));
  return before === undefined ? stated : { before: addAllStatements(before, before), ...stated };
}

function addAllStatements(text: string, source: string): string {
  return addTaskUsers(addSyncStatements(addStatements(text, withoutCarets(source)), source));
}

const taskUserOptions = { marathon: "mesos_user", chronos: "chronos.user", "mesos-compose": "FRAMEWORK_USER" };

/** Adds the user of the tasks to the first line of each framework that doesn't set it. */
function addTaskUsers(text: string): string {
  const declarations = text.split(/^(?=\w)/m).map((declaration) => {
    const [, option] =
      Object.entries(taskUserOptions).find(([name]) => declaration.startsWith(`framework ${name} `)) ?? [];
    if (option === undefined || declaration.includes(` ${option} `)) return declaration;
    return declaration.replace(/^[^#\n]*[^#\s]/, (line) => appendToRole(line, `${option} = nobody`));
  });
  return declarations.join("");
}

/** Adds the `os`, `firewall` and versions that `source` lacks to the end of the line `cluster`, where they move nothing above the carets. */
function addStatements(text: string, source: string): string {
  const declarations = source.split(/^(?=\w)/m).filter((each) => !/\bversion += \d+\./.test(each));
  const versions = defaultVersions
    .filter(([program, , needs]) => !source.includes(` ${program} = `) && declarations.some((each) => needs.test(each)))
    .map(([program, version]) => `${program} = ${version}`)
    .join("  ");
  const hasSection = /\bversions \{/.test(source);
  const added = [
    ...(/\bos +=/.test(source) ? [] : ["os = debian12"]),
    ...(/\bfirewall +=/.test(source) ? [] : ["firewall = none"]),
    ...(versions === "" || hasSection ? [] : [`versions { ${versions} }`]),
  ];
  const withVersions = versions === "" ? text : text.replace(/(\bversions \{[^}\n]*) \}/, `$1  ${versions} }`);
  if (added.length === 0) return withVersions;
  return withVersions.replace(/^cluster .*/m, (line) => appendToLine(line, added));
}

/** A version, or a system with a package, that either lacks `forceSnapshotSync` or doesn't require it. */
const needsNoSyncStatement =
  /\b(?:version|zookeeper) += 3\.(?:4\.|5\.[0-4]\b|8\.[5-9]|9\.[24-9]|10\.)|\bos += (?:debian(?:[789]|1[01])|ubuntu(?:1|2[026]))/;

/** Such an example may depend on its installation of ZooKeeper. */
const choosesInstallation = /\b(?:os|packaging|version|zookeeper) += /;

/** Adds a fixed version, or else `forceSnapshotSync`, to the end of each line that declares an ensemble with servers. */
function addSyncStatements(text: string, source: string): string {
  if (source.includes("forceSnapshotSync") || needsNoSyncStatement.test(source)) return text;
  const statement = choosesInstallation.test(source)
    ? "forceSnapshotSync = true"
    : "packaging = tarball  version = 3.9.7";
  return text.replaceAll(/^ensemble \S+ +on [^#\n]*[^#\s]/gm, (line) => appendToRole(line, statement));
}

/** In a block, a blank line keeps the statement out of the alignment of the settings below it. */
function appendToRole(line: string, statement: string): string {
  return appendToLine(line, [line.endsWith("{") ? `${statement}\n` : statement]);
}

/** Adds settings to the block that begins in a line, or creates that block. */
function appendToLine(line: string, settings: readonly string[]): string {
  if (line.endsWith("{")) return [line, ...settings].join("\n  ");
  const items = settings.join("  ");
  return line.includes("{") ? line.replace(/ \}(?=[^}]*$)/, `  ${items} }`) : `${line} { ${items} }`;
}

/** The files of an example, each formatted by `block`. A single file has no name. */
export function exampleText(files: ExampleFiles, block = (text: string): string => text): string {
  const all = Object.entries(files);
  return all.map(([name, text]) => `${all.length > 1 ? `${name}:\n\n` : ""}${block(text.trimEnd())}`).join("\n\n");
}

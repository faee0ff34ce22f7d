// Resolves the operand of `mesosc why` to a node, a file and a line.
import { posix } from "node:path";
import { nearest } from "../../../../compiler/diagnostics/nearest.ts";
import { escapeControls } from "../../../../compiler/diagnostics/escape-controls.ts";
import { didYouMean, formatList } from "../../../../compiler/diagnostics/wording.ts";
import { describeOrigin } from "../../../../compiler/generate/describe-origin.ts";
import { servicesOn } from "../../../../compiler/generate/node-drafts.ts";
import { optionFolders } from "../../../../compiler/generate/daemon-files.ts";
import { pathsOf } from "../../../explain/why.ts";
import { settingOf, type CheckedCluster, type Node } from "../../../../compiler/model/cluster.ts";
import { optionOf } from "../../../../compiler/model/member-settings.ts";
import { shownValue } from "../../../explain/option-details.ts";
import { unknownName, UsageError } from "../../../../compiler/cli-context.ts";

export interface FileLocation {
  readonly node: Node;
  /** A file or directory on the node; empty for the whole node. */
  readonly path: string;
  readonly line: number | undefined;
}

/** Accepts `m1:/etc/mesos/zk:1`, the end of a path (`m1:zoo.cfg`), and a path in the output (`out/m1/etc/mesos/zk`). */
export function findLocation(text: string, cluster: CheckedCluster): FileLocation {
  const [, operand = "", line] = /^(.*?)\/*(?::(\d*))?$/s.exec(text) ?? [];
  const nodes = new Map(cluster.nodes.map((node) => [node.name, node]));
  const { name, path } = splitOperand(operand, nodes);
  const node = nodes.get(name);
  if (node === undefined) throw unknownNode(name, operand, cluster);
  return {
    node,
    path: resolvePath(path, node, cluster),
    line: line === undefined || line === "" ? undefined : Number(line),
  };
}

function splitOperand(operand: string, nodes: ReadonlyMap<string, Node>): { name: string; path: string } {
  const [, name, path = ""] = /^([^:/]*):(.*)$/s.exec(operand) ?? [];
  if (name !== undefined) return { name, path };
  const steps = operand.split("/");
  const at = Math.max(
    0,
    steps.findIndex((step) => nodes.has(step)),
  );
  return { name: steps[at] ?? "", path: ["", ...steps.slice(at + 1)].join("/") };
}

function unknownNode(name: string, operand: string, cluster: CheckedCluster): UsageError {
  const example = `use NODE:PATH, such as ${exampleLocation(operand, cluster) ?? "master1:/etc/mesos/zk"}`;
  if (name === "") return new UsageError(`invalid file ${escapeControls(operand)}`, example);
  const problem = `cluster ${cluster.name} has no node ${escapeControls(name)}`;
  const names = cluster.nodes.map((node) => node.name);
  const nodes = `its nodes are ${formatList(names)}`;
  return unknownName(problem, name, names, operand.includes(":") ? nodes : `${nodes}; ${example}`);
}

/** Finds a file with this path suffix on the first node of any role, for use as an example. */
function exampleLocation(end: string, cluster: CheckedCluster): string | undefined {
  for (const { node } of cluster.roles.flatMap(({ members }) => members.slice(0, 1))) {
    const [path] = endingWith(end, pathsOf(cluster, node));
    if (path !== undefined) return `${node.name}:${path}`;
  }
  return undefined;
}

function endingWith(end: string, paths: readonly string[]): readonly string[] {
  return paths.filter((path) => path === end || path.endsWith(`/${end}`));
}

function resolvePath(given: string, node: Node, cluster: CheckedCluster): string {
  const paths = pathsOf(cluster, node);
  if (given === "" || paths.some((path) => path.startsWith(`${given}/`))) return given;
  const found = endingWith(given, paths);
  const [first] = found;
  if (first === undefined) {
    const otherwise = didYouMean(nearest(given, paths), `\`mesosc why ${node.name}\` lists its files`);
    throw new UsageError(
      `${node.name} has no file ${escapeControls(given)}`,
      explainOption(given, node, cluster) ?? otherwise,
    );
  }
  if (found.length === 1) return first;
  throw new UsageError(
    `${node.name} has ${found.length} files that end with ${escapeControls(given)}`,
    found.map((path) => `${node.name}:${escapeControls(path)}`).join("\n"),
  );
}

/** Explains the value of an option that has no file. `path` is the option's name, or the file that it would have. */
function explainOption(path: string, node: Node, cluster: CheckedCluster): string | undefined {
  const { dir, base: name } = posix.parse(path);
  for (const running of servicesOn(cluster, node)) {
    const { member } = running;
    const option = optionOf(member, name);
    const isOptionPath = dir === "" || optionFolders(running).some((folder) => folder.path === dir);
    if (option === undefined || !isOptionPath) continue;
    const setting = settingOf(member, name);
    if (setting !== undefined)
      return `\`${name}\` is set in another file (${escapeControls(describeOrigin(setting.origin))})`;
    if (option.default === undefined) return `\`${name}\` is not set`;
    const unit = option.unit === "mesos" ? undefined : option.unit;
    return `\`${name}\` is not set, so ${member.role.target.title} uses its default: ${shownValue(option.default, unit)}`;
  }
  return undefined;
}

// Imports the largest cluster in a user's files.
//
// For zk1/zoo.cfg to zk3/zoo.cfg, the result has the cluster file `node zk[1..3]`, `ensemble main on zk* { … }`.
import { joinNames } from "../../../compiler/link/names/collapse-ranges.ts";
import { pluralize } from "../../../compiler/diagnostics/wording.ts";
import { groupBy } from "../../../support/group-by.ts";
import { normalize } from "../../hosts/files/node-files.ts";
import { parentDirectoryMarker } from "../../hosts/containers/compose/project.ts";
import { projectDirectoryMarker } from "../../hosts/containers/docker-run.ts";
import type { ImportIssue } from "../../hosts/daemon-arguments.ts";
import { folderOf } from "./paths.ts";
import { unknownMarker } from "../../hosts/syntax/shell-words.ts";
import { unknownValue } from "../../hosts/unknown-values.ts";
import { importNodes, type ImportResult, type ImportOptions } from "../import-cluster.ts";
import { isAddress, isReachable } from "../nodes/host-names.ts";
import type { ImportedDaemon, ImportedNode } from "../nodes/imported-node.ts";
import type { Question } from "../report/question.ts";
import { sharesHost, type InferredEnsemble } from "./ensembles.ts";
import { withoutPackage } from "./packaging.ts";
import { isPlaceholderHost, withoutPlaceholderHost } from "../../hosts/syntax/placeholders.ts";
import type { InferredCluster } from "./infer-clusters.ts";
import { nodesOf } from "./cluster-nodes.ts";
import type { InferredHost } from "./read-host.ts";
import { zooCfgVirtualPath } from "./recognize.ts";
import type { UserFiles } from "./user-files.ts";
import { linesIn } from "./server-lines.ts";
import { askAboutSharedHost } from "./shared-hosts.ts";

/** Imports the first cluster, and adds a question that names the others. */
export function importLooseFiles(
  [cluster, ...others]: readonly [InferredCluster, ...InferredCluster[]],
  { displayPath }: UserFiles,
  options: ImportOptions,
): ImportResult {
  const shared = cluster.ensembles.filter(sharesHost);
  const templates = cluster.ensembles.filter(isTemplate);
  const questions = [...shared.map(askAboutSharedHost), ...templates.map(askAboutTemplate)];
  if (others.length > 0) {
    const pathsOf = ({ hosts }: InferredCluster): string =>
      joinNames([...new Set(hosts.map(({ path }) => displayPath(path)))]);
    const next = others.slice(0, 3).map(pathsOf).join("; ");
    questions.push({
      text: `Which cluster should this file describe? The files have ${pluralize(others.length + 1, "separate cluster")}. Assumed the one in ${pathsOf(cluster)}.`,
      help: `Import each of the others from its own files: ${next}${others.length > 3 ? "; …" : "."}`,
    });
  }
  const located = new Map([...nodesOf(cluster)].map(([host, node]) => [host, withAssumedDirectories(node, host)]));
  const nodes = withContainersTogether(withListedAddresses(located, cluster)).map((node) => ({
    ...node,
    name: withoutPlaceholderHost(node.name),
    daemons: node.daemons.map((daemon) =>
      withoutPlaceholderHosts(withoutUnknownInstallation(withUnconfirmedPackaging(daemon))),
    ),
  }));
  if (shared.length + templates.length === 0) questions.push(...askAboutAddresses(located, nodes));
  // Servers that share a host get new ones, and a template doesn't name its hosts. Either way, there is no deployed state.
  return importNodes({ nodes, questions, hasNewHosts: shared.length + templates.length > 0 }, options);
}

/**
 * Chooses the data directories that a Compose file doesn't locate. `./data` is beside the file, as for `docker compose up`. The
 * data of any other volume has to be copied, like that of a container without volumes. The deployed state has them as unknown.
 */
function withAssumedDirectories(node: ImportedNode, { path }: InferredHost): ImportedNode {
  const daemons = node.daemons.map((daemon): ImportedDaemon => {
    const options = new Map(daemon.options);
    const importIssues = daemon.importIssues.map((each): ImportIssue => {
      const [name = ""] = each.names;
      const given = options.get(name);
      if (given?.mountedFrom === undefined || each.question === undefined) return each;
      const relative = given.mountedFrom
        .replace(projectDirectoryMarker, "")
        .replaceAll(`/${parentDirectoryMarker}`, "/..");
      const assumed = relative.includes(unknownMarker) ? null : normalize(folderOf(path) + relative);
      options.set(name, { ...given, assumed });
      const help =
        assumed === null
          ? `Assumed the default. Before the first rollout, set ${name} to the directory on the host, or copy the data. Otherwise, ${daemon.target.title} starts without its data.`
          : `Assumed ${assumed}. If Compose runs in a different directory on the host, change ${name}, or ${daemon.target.title} starts without its data.`;
      return { ...each, question: { ...each.question, help } };
    });
    return { ...daemon, options, importIssues };
  });
  return { ...node, daemons };
}

/** If some servers list only addresses and others only names, the lines with the same ID describe one node. */
function withListedAddresses(
  nodes: ReadonlyMap<InferredHost, ImportedNode>,
  { ensembles }: InferredCluster,
): ReadonlyMap<InferredHost, ImportedNode> {
  const result = new Map(nodes);
  for (const { servers, expectedIds } of ensembles.filter((each) => !sharesHost(each))) {
    // A server can list itself as 0.0.0.0 or `localhost`, which counts as neither. One remaining line is too little evidence.
    const lists = servers
      .map(({ serverLines }) => serverLines.filter(({ host }) => isReachable(host)))
      .filter(({ length }) => length > 1);
    const addresses = lists.find((lines) => lines.every(({ host }) => isAddress(host)));
    if (addresses === undefined || !lists.some((lines) => lines.every(({ host }) => !isAddress(host)))) continue;
    for (const [server, id] of expectedIds) {
      const node = nodes.get(server.host);
      const line = addresses.find((each) => each.id === id);
      if (node !== undefined && line !== undefined) result.set(server.host, { ...node, address: line.host });
    }
  }
  return result;
}

/** A container's name resolves only in its own network, and the node of a standalone server is named after a directory or a file. */
function askAboutAddresses(
  located: ReadonlyMap<InferredHost, ImportedNode>,
  nodes: readonly ImportedNode[],
): readonly Question[] {
  const containers = new Set(
    [...located].flatMap(([host, { name }]) => (host.containerName === undefined ? [] : name)),
  );
  const isStandalone = ({ target, options }: ImportedDaemon): boolean =>
    target.role === "ensemble" && linesIn(options).length === 0;
  const names = nodes
    // An IP address or a qualified name is meant for other hosts.
    .filter(({ address = "" }) => !/[.:]/.test(address))
    .filter(({ name, daemons }) => containers.has(name) || daemons.every(isStandalone))
    .map(({ name }) => name);
  if (names.length === 0) return [];
  return [
    {
      text: `At which address do other hosts reach ${joinNames(names)}? The name comes from a service or a path. Assumed that it is a host's name too.`,
      help: "If that is wrong, add `at ADDRESS` to its `node` line.",
    },
  ];
}

function isTemplate({ servers, majorityLines }: InferredEnsemble): boolean {
  return servers.some(({ isListKnown }) => !isListKnown) || majorityLines.some(({ host }) => isPlaceholderHost(host));
}

function askAboutTemplate({ majorityLines }: InferredEnsemble): Question {
  const names = majorityLines
    .filter(({ host }) => isPlaceholderHost(host))
    .map(({ host }) => withoutPlaceholderHost(host));
  if (names.length === 0) {
    return {
      text: "Which servers does the ensemble have? The list depends on a placeholder, a variable or a missing file, so there is no deployed state.",
      help: "Declare a `node` for each server and add it to the ensemble, or import the files of the running hosts.",
    };
  }
  return {
    text: `What are the addresses of ${joinNames(names)}? Their \`server.N\` lines have placeholders, so there is no deployed state.`,
    help: "Add `at ADDRESS` to each `node`, and set `peerPort` and `electionPort` if they aren't 2888 and 3888.",
  };
}

/** A placeholder in the line `server.2` was read as the host `unknown-host-2`. That becomes `zk2`. */
function withoutPlaceholderHosts(daemon: ImportedDaemon): ImportedDaemon {
  const options = new Map(daemon.options);
  for (const [name, given] of options) {
    if (given.text !== undefined) options.set(name, { ...given, text: withoutPlaceholderHost(given.text) });
  }
  return { ...daemon, options };
}

/** The template of a unit can have placeholders for the user and for the directory of the tarball. */
function withoutUnknownInstallation(daemon: ImportedDaemon): ImportedDaemon {
  let known = daemon;
  for (const name of ["user", "prefix"] as const) {
    if (daemon[name]?.includes(unknownMarker) !== true) continue;
    const question = unknownValue(daemon.target, name, "its unit", "is a placeholder");
    known = { ...known, [name]: undefined, importIssues: [...known.importIssues, question] };
  }
  return known;
}

/** A loose zoo.cfg was read as if a package had installed it, which only its path or a start file can confirm. */
function withUnconfirmedPackaging(daemon: ImportedDaemon): ImportedDaemon {
  if (daemon.target.role !== "ensemble" || daemon.definedIn !== undefined) return daemon;
  // `file` is the user's own path, such as /repo/z1/etc/zookeeper/conf/zoo.cfg, which mirrors the package's.
  const isPackaged = daemon.options.values().some(({ file }) => file.endsWith(zooCfgVirtualPath));
  if (isPackaged) return daemon;
  // `packaged` has the text of the package's default files. Variables that only come from there are removed again.
  const defaults = Object.values(daemon.layout.packaged ?? {}).join("\n");
  const environment = new Map(
    [...daemon.environment].filter(([name, value]) => !defaults.includes(`${name}=${value}`)),
  );
  return { ...withoutPackage(daemon), environment, user: undefined, fitsExactly: false };
}

/** The services of a Compose file stay on one node, unless it has a daemon twice. */
function withContainersTogether(nodes: ReadonlyMap<InferredHost, ImportedNode>): readonly ImportedNode[] {
  const groups = groupBy(nodes, ([host]) => (host.containerName === undefined ? host : host.path));
  return [...groups.values()].flatMap((group) => {
    const groupNodes = group.map(([, node]) => node);
    const daemons = groupNodes.flatMap((node) => node.daemons);
    if (new Set(daemons.map(({ target }) => target)).size < daemons.length) return groupNodes;
    const [[, first]] = group;
    return {
      ...first,
      daemons,
      addresses: groupNodes.flatMap((node) => node.addresses),
      unread: groupNodes.flatMap((node) => node.unread),
    };
  });
}

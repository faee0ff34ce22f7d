// Generates questions for the user about facts that the hosts' files don't establish.
//
// This folder builds what `import` prints besides the cluster file. For a backup of z1 whose zoo.cfg has a second file next
// to it:
//
//     this file         questions, which also become TODO comments   "Which services start at boot on z1? …"
//     evidence.ts       what no running process confirms             "Unconfirmed: the settings of z1 come from files, …"
//     unread-files.ts   files that import didn't use                 /etc/zookeeper/conf/zoo2.cfg: "no service reads it"
//     skipped.ts        joins such entries into the "not imported" list
//
// unknown-services.ts and overriding-files.ts add entries to that list too. An entry is `UnimportedFile` while it
// belongs to one host's files, and `Skipped` once it names its node.
import { collapseRanges, joinNames } from "../../../compiler/link/names/collapse-ranges.ts";
import { peersOf, separateEnsembles } from "../../records/server-lists.ts";
import { groupBy, groupsOfSeveral } from "../../../support/group-by.ts";
import { daemonRecord } from "../../hosts/daemon-record.ts";
import { withoutPort } from "../nodes/host-names.ts";
import type { ImportedMember } from "../roles/imported-role.ts";
import type { ImportedCluster } from "../roles/infer-roles.ts";
import { askAboutEvidence } from "./evidence.ts";
import { askAboutClients } from "./firewalls.ts";
import { nodeNames, type Question } from "./question.ts";
import { askAboutReplacedNames } from "../nodes/running-names.ts";
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import { launchPackaging } from "../../../compiler/model/launch.ts";
import { temporaryPath } from "../../hosts/read-launch.ts";
import type { ImportedDaemon } from "../nodes/imported-node.ts";

/** `members` are those of all roles. */
export function* questionsAbout(cluster: ImportedCluster, members: readonly ImportedMember[]): Iterable<Question> {
  yield* askAboutOtherClusters(cluster);
  yield* askAboutMissingRoles(cluster);
  yield* askAboutEvidence(cluster);
  yield* askAboutBoot(cluster);
  yield* askAboutSeparateData(cluster);
  yield* askAboutDuplicateIds(cluster);
  yield* askAboutServers(cluster);
  yield* askAboutReplacedNames(cluster);
  yield* askAboutImages(members);
  yield* askAboutMissingFiles(members);
  yield* askAboutInstallations(members);
  yield* askAboutClients(cluster.nodes);
}

function* askAboutOtherClusters({ nodes, otherClusters }: ImportedCluster): Iterable<Question> {
  if (otherClusters.length === 0) return;
  const nodeNames = joinNames(nodes.map(({ name }) => name));
  yield {
    text: `Which Mesos cluster should this file describe? The hosts run ${otherClusters.length + 1} independent clusters, whose masters share no ZooKeeper path. Assumed the one on ${nodeNames}.`,
    help: `Import each of the others into its own file, from only its hosts: ${otherClusters.map((names) => joinNames(names)).join("; ")}.`,
  };
}

/** Questions about masters and ZooKeeper servers that the cluster needs but that weren't found on any node. */
function* askAboutMissingRoles({ nodes, roles, external, hostName }: ImportedCluster): Iterable<Question> {
  const masters = roles.find(({ kind }) => kind === "masters")?.members ?? [];
  const quorum = Math.max(...masters.map(({ daemon }) => Number(daemon.options.get("quorum")?.text ?? 0)));
  if (quorum > masters.length) {
    yield {
      text: `Where are the other masters? The quorum is ${quorum}, but import found only ${masters.length}.`,
      help: "Import again with the files of all masters.",
    };
  }
  // A single master can run without ZooKeeper, which only its process confirms.
  const needsZooKeeper = masters.length > 1 || masters.some(({ daemon }) => daemon.process === undefined);
  const hasEnsemble = external.length > 0 || roles.some(({ kind }) => kind === "ensemble");
  if (needsZooKeeper && !hasEnsemble) {
    yield {
      text: "Which ZooKeeper servers do the masters use? The files show none.",
      help: 'If there are any, add `ensemble main { servers = ["HOST:2181"] }`, and remove any `zk = unset`.',
    };
  }
  const others = external.filter(({ aliasOf }) => aliasOf === undefined);
  const used = others.flatMap(({ servers }) => servers.map((server) => hostName(withoutPort(server))));
  // A node with several servers of one ensemble is already in the "not imported" list.
  const isGiven = (name: string): boolean => nodes.some((node) => node.name === name && node.colocated.length === 0);
  if (used.length > 0 && used.every(isGiven)) {
    yield {
      text: `What starts ZooKeeper on ${joinNames(used)}? Other services connect to it, but import found no server there.`,
      help: "To manage it with mesosc, import again with its files.",
    };
  }
}

function* askAboutBoot({ nodes }: ImportedCluster): Iterable<Question> {
  const names = new Set<string>();
  const services = new Set<string>();
  for (const { name, daemons } of nodes) {
    for (const { init, service, state } of daemons) {
      // The first rollout takes over a running daemon, whatever started it.
      if (init !== undefined || state === "running") continue;
      names.add(name);
      services.add(service);
    }
  }
  if (names.size === 0) return;
  yield {
    text: `Which services start at boot on ${joinNames([...names])}? The files don't show this. Assumed ${[...services].join(", ")}.`,
    help: "If a service shouldn't run on a node, remove the node from that role. If something else starts the service, disable that before the first rollout.",
  };
}

/** Questions about servers on an ensemble's hosts that use another ensemble's ports, or that run standalone. */
function* askAboutSeparateData({ roles, hostName }: ImportedCluster): Iterable<Question> {
  for (const { name, members } of roles.filter(({ kind }) => kind === "ensemble")) {
    const servers = members.flatMap(
      ({ node, daemon }) => peersOf(node.name, daemonRecord(daemon, daemon.version), hostName) ?? [],
    );
    const [largest = [], ...others] = separateEnsembles(servers).map((group) => group.map(({ node }) => node));
    if (others.length === 0) continue;
    yield {
      text: `Does ZooKeeper on ${joinNames(others.flat())} belong to ensemble ${name}? The server lists there and on ${joinNames(largest)} have no host and port in common, so these servers don't replicate each other's data.`,
      help: "Joining them can lose data, so `mesosc plan` blocks the rollout. Remove the servers whose data you don't need from the ensemble, or correct their files and import again.",
    };
  }
}

function* askAboutDuplicateIds({ roles }: ImportedCluster): Iterable<Question> {
  for (const { members } of roles) {
    for (const [id, same] of groupsOfSeveral(members, ({ daemon }) => daemon.id)) {
      yield {
        text: `Which IDs should the ZooKeeper servers on ${nodeNames(same)} have? Each has the ID ${id}, so at most one of them can join the ensemble.`,
        help: "Give each server the number of its own `server.N` line in `ids`.",
      };
    }
  }
}

function* askAboutServers({ assumedIds, assumedHosts, differingNames, absent }: ImportedCluster): Iterable<Question> {
  if (assumedIds.length > 0) {
    yield {
      text: `What are the IDs of the ZooKeeper servers on ${joinNames(assumedIds)}? No myid file was found. Assumed the order in zoo.cfg.`,
      help: "If that is wrong, set `ids` in the ensemble.",
    };
  }
  if (assumedHosts.length > 0) {
    const servers = collapseRanges([...new Map(assumedHosts)].map(([host, node]) => [node, host]));
    const names = servers.map(([node = "", host = ""]) => `${node} at ${host}`).join(", ");
    yield {
      text: `Which ZooKeeper servers do the services use? Assumed this cluster's servers: ${names}.`,
      help: "If that is wrong, correct the `node` lines, or remove `alias_of`.",
    };
  }
  for (const { host, server, listedBy } of differingNames) {
    yield {
      text: `Is ${host} an alias of ${server}? Only ${listedBy} uses this name. Assumed that it is.`,
      help: `If it is a different host, check which one ${listedBy} should use: the first rollout switches it to ${server}.`,
    };
  }
  if (absent.size > 0) {
    yield {
      text: `How is ZooKeeper configured on ${joinNames([...absent])}? No files were provided.`,
      help: "If the configuration differs from the other servers, import again with those files.",
    };
  }
}

function* askAboutImages(members: readonly ImportedMember[]): Iterable<Question> {
  const byImage = groupBy(members, ({ daemon: { container } }) =>
    container?.isKnown === false ? container.image : undefined,
  );
  for (const [image, imageMembers] of byImage) {
    const { title } = imageMembers[0].daemon.target;
    yield {
      text: `Which settings does the image ${image} pass to ${title} on ${nodeNames(imageMembers)}? mesosc has no data on its ENV and CMD.`,
      help: "Check them with `docker image inspect`, and add any settings to the role.",
    };
  }
}

function* askAboutMissingFiles(members: readonly ImportedMember[]): Iterable<Question> {
  const missing = members.flatMap((member) => member.daemon.missing.map((path) => ({ path, ...member })));
  for (const [path, without] of groupBy(missing, (each) => each.path)) {
    yield {
      text: `What does ${path} contain? It is missing or has no settings in the files of ${nodeNames(without)}.`,
      help: "Import again with that file.",
    };
  }
}

/** Generates questions about installations that import can't reproduce with certainty. */
function* askAboutInstallations(members: readonly ImportedMember[]): Iterable<Question> {
  const assumed = members.filter(({ daemon }) => !daemon.fitsExactly && daemon.container === undefined);
  for (const group of groupBy(assumed, ({ daemon }) => `${daemon.target.name} ${daemon.packaging}`).values()) {
    const { target, packaging, layout, prefix } = group[0].daemon;
    const generic = launchPackaging(target.packagings);
    const place = layout.prefix !== undefined && prefix === undefined ? " in its default directory" : "";
    const settings = [
      ...(layout.prefix === undefined ? [] : ["`prefix`"]),
      generic === undefined ? "`packaging`" : `\`packaging = ${generic}\``,
    ];
    yield {
      text: `How is ${target.title} installed on ${nodeNames(group)}? No packaging matches the files exactly. Assumed packaging ${packaging}${place}, so the new service may not start.`,
      help: `Import again with \`mesosc import --ssh\` while it runs. Otherwise, set ${settings.join(" or ")}.`,
    };
  }
  const temporary = members.filter(({ daemon }) => temporaryPathsOf(daemon).length > 0);
  for (const [title, group] of groupBy(temporary, ({ daemon }) => daemon.target.title)) {
    const paths = temporaryPathsOf(group[0].daemon);
    const example = group.length > 1 ? ` on ${group[0].node.name}` : "";
    yield {
      text: `Does ${title} on ${nodeNames(group)} need files from a temporary directory? Its command refers to ${formatList(paths)}${example}, which a reboot can delete.`,
      help: "If it does, copy them to a permanent directory and change the paths. Otherwise, remove the paths.",
    };
  }
}

/** Leaves out options that name a file in /tmp, which is usually output such as a heap dump. */
function temporaryPathsOf({ launch, jvm, secrets, options, target }: ImportedDaemon): readonly string[] {
  if (launch === undefined) return [];
  const { classpath = "", jar = "", executable = "" } = launch;
  // The cluster file has its own copy of a file that was collected.
  const references = [...options]
    .filter(([name, { content }]) => target.options.get(name)?.file === true && content === undefined)
    .map(([, { text = "" }]) => text);
  const inOptions = [...references, ...(secrets.has("jvm") ? [] : jvm)].flatMap(
    (word) => /(?:^|[=:])\/*(\/(?:var\/)?run\/[^\s:,=]*)/.exec(word)?.[1] ?? [],
  );
  const paths = new Set([...classpath.split(":"), jar, executable, ...inOptions]);
  return [...paths].filter((path) => temporaryPath.test(path));
}

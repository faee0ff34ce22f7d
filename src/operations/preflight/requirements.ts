// Derives the requirements of a node from the cluster and the target data.
//
// Preflight tests each host before a rollout changes it. For the ZooKeeper server z1 at 192.0.2.1, one requirement goes this way:
//
//     this file          `{ test: "port", arguments: ["2181", "192.0.2.1", "service:zookeeper"], failures: { held: …, … } }`
//     allows.ts          applies the user's allow comments and severities to those failures
//     script.ts          renders the script, in which the host runs `test_port` (src/runtime/host/preflight)
//     results.ts         looks up the host's outcome, such as `held`, in `failures`: "port 2181 (clients) is held by {detail}"
//     print-results.ts   prints that finding, with the host's detail, here the process, in place of `{detail}`
//
// An outcome that `failures` doesn't list passes.
import { daemonFiles } from "../../compiler/generate/daemon-files.ts";
import { servicesOn, type InstalledService } from "../../compiler/generate/node-drafts.ts";
import { Quoter } from "../../compiler/generate/quoter.ts";
import { portTaken, requirementUnknown } from "./codes.ts";
import { membersOn, type Cluster, type Node } from "../../compiler/model/cluster.ts";
import type { ClusterRecord, NodeRecord, ServiceRecord } from "../../compiler/record/record.ts";
import { firstOfEach } from "../../support/group-by.ts";
import { memoize } from "../../support/memoize.ts";
import { addressRequirements } from "./addresses.ts";
import { withAllows, type Policy } from "./allows.ts";
import { backupRequirements } from "./backups.ts";
import { firewallRequirements } from "./firewall.ts";
import { javaRequirements } from "./java.ts";
import { keystoreRequirements } from "./keystores.ts";
import { directoryRequirements, fileRequirements, userRequirements } from "./paths.ts";
import { peerRequirements } from "./peers.ts";
import {
  errorIf,
  failure,
  softwareFailure,
  type Requirement,
  type ServiceContext,
  type ServiceRequirement,
} from "./requirement.ts";
import { syncTimeRequirements } from "./sync-time.ts";
import { softwareRequirements } from "./software.ts";
import { cgroupsRequirements, initRequirements, systemRequirements } from "./system.ts";
import { listenAddress, withoutBrackets } from "../../compiler/model/network/listen-addresses.ts";
import { layoutOf } from "../../compiler/model/layout-of.ts";
import { portsOf } from "../../compiler/model/network/ports.ts";
import { nodeToolRequirements, serviceToolRequirements } from "./tools.ts";

export interface PreflightContext {
  /** The state file. It shows which processes the rollout replaces, and whether it changes a version or a user. */
  readonly deployed?: ClusterRecord | undefined;
  /** The allow comments and the severities. An `Analysis` has both. */
  readonly policy?: Policy | undefined;
}

const ofService = [
  softwareRequirements,
  javaRequirements,
  userRequirements,
  fileRequirements,
  keystoreRequirements,
  directoryRequirements,
  syncTimeRequirements,
  portRequirements,
  peerRequirements,
  cgroupsRequirements,
  initRequirements,
  backupRequirements,
  serviceToolRequirements,
];

/** The preflight script (script.ts) and its output refer to a requirement by its index in this list. */
export function requirementsOf(
  cluster: Cluster,
  node: Node,
  { deployed, policy }: PreflightContext = {},
): readonly Requirement[] {
  const services = serviceContextsOf(cluster, node, deployed);
  if (services.length === 0) return [];
  const all = [
    ...services.flatMap((context) => {
      const serviceRequirements = ofService.flatMap((derive) => derive(context));
      // Two options can name the same directory or server.
      return firstOfEach(serviceRequirements, ({ claim }) => claim).map((each) => ({
        ...each,
        service: context.service.name,
      }));
    }),
    ...addressRequirements(cluster, node, services),
    ...firewallRequirements(cluster, node, services[0]?.deployedNode === undefined),
    ...systemRequirements(node, services),
    ...nodeToolRequirements(cluster, node),
  ].map((each) => withUnknown(withInstallation(each, cluster)));
  return policy === undefined ? all : withAllows(all, cluster, node, policy);
}

export function serviceContextsOf(
  cluster: Cluster,
  node: Node,
  deployed: ClusterRecord | undefined,
): readonly ServiceContext[] {
  const deployedNode = deployed && nodesByAddress(deployed).get(node.address?.text ?? node.name);
  const installed = servicesOn(cluster, node);
  const generated = generatedFiles(installed);
  return installed.map((each) => ({
    ...each,
    generated,
    deployedCluster: deployed,
    deployedNode,
    deployed: findDeployed(each, deployedNode),
  }));
}

/** A node can be renamed, but its address identifies the host. */
const nodesByAddress = memoize(
  ({ nodes }: ClusterRecord): ReadonlyMap<string, NodeRecord> =>
    new Map(nodes.map((node) => [node.address ?? node.name, node])),
);

/** The paths that mesosc writes, with the target of each link. Rendering a link, without quotes or markers, gives that target. */
function generatedFiles(services: readonly InstalledService[]): ServiceContext["generated"] {
  const drafts = services.flatMap((each) => daemonFiles(each));
  const quoter = new Quoter("plain", "unmarked");
  return new Map(drafts.map((draft) => [draft.path, draft.kind === "link" ? draft.write(quoter) : undefined]));
}

/** The name of a service changes with its packaging. */
function findDeployed({ service, member }: InstalledService, node: NodeRecord | undefined): ServiceRecord | undefined {
  const before = node?.services ?? [];
  return (
    before.find(({ name }) => name === service.name) ??
    before.find(({ program, instance }) => program === member.role.target.name && instance === member.role.instance)
  );
}

/**
 * A failure's `installs` is the software that corrects it. With `install = true`, the remedy says that the rollout installs that
 * software, and otherwise `installs` is removed.
 *
 * Two kinds of failures keep their own remedy: an interrupted installation (`resumes`), and a different version (`isUpgrade`).
 * The packages of the `daemon` itself can replace a running service's files, so they wait for its next start.
 */
function withInstallation(requirement: Requirement, { install }: Cluster): Requirement {
  const failures = { ...requirement.failures };
  for (const [outcome, each] of Object.entries(failures)) {
    if (each.installs === undefined || each.installs.resumes === true) continue;
    if (install !== true) failures[outcome] = { ...each, installs: undefined };
    else if (each.installs.daemon === undefined) failures[outcome] = { ...each, remedy: "`mesosc apply` installs it" };
    else if (!each.installs.daemon.isUpgrade)
      failures[outcome] = { ...each, remedy: "`mesosc apply` installs it when it next starts the service" };
  }
  return { ...requirement, failures };
}

export function withUnknown({
  ifUnknown = "correct that, or check it manually",
  ...requirement
}: Requirement): Requirement {
  const message = `can't check that ${requirement.claim}: {detail}`;
  const unknown = softwareFailure(requirementUnknown, "warning", message, ifUnknown);
  return { ...requirement, failures: { ...requirement.failures, unknown } };
}

/** Requires that no foreign process holds a port of the service. */
export function portRequirements(context: ServiceContext): readonly ServiceRequirement[] {
  const { member } = context;
  const owners = ownersOf(context);
  return portsOf(member).map(({ port, address, purpose, key, optional, span }, index) => {
    const bound = address ?? (index === 0 ? listenAddress(member) : undefined);
    const message = `port ${port} (${purpose}) is held by {detail}`;
    const remedy = `stop that process, or change \`${key}\``;
    // A `managed` process belongs to a service that this rollout may remove. One that is `elsewhere` listens on a different
    // address, which only conflicts if this service listens on all addresses.
    const uncertain = failure(portTaken, "warning", message, remedy);
    return {
      test: "port",
      arguments: [String(port), withoutBrackets(bound ?? member.node.address?.text ?? member.node.name), ...owners],
      claim: `port ${port} is free or held by ${context.service.name}`,
      failures: {
        held: failure(portTaken, errorIf(!optional), message, remedy),
        managed: uncertain,
        ...(bound === undefined && { elsewhere: uncertain }),
      },
      span,
    };
  });
}

/** The services that the rollout restarts or stops on this host, starting with the service itself, and the process that it takes over. */
function ownersOf({ cluster, member, service, deployed, deployedNode }: ServiceContext): readonly string[] {
  const layouts = membersOn(cluster, member.node).flatMap((each) => layoutOf(each) ?? []);
  const services = [
    service.name,
    // `switchedOff` has the package's other services, which the rollout disables.
    ...layouts.flatMap((layout) => [layout.service.name, ...(layout.switchedOff ?? [])]),
    ...(deployedNode?.services ?? []).map(({ name }) => name),
  ];
  const owners = [...new Set(services)].map((name) => `service:${name}`);
  if (deployed?.predecessor === undefined) return owners;
  // The predecessor is the process on the main port.
  const [main] = portsOf(member);
  const before = main && deployed.options[main.key];
  return [
    ...owners,
    ...new Set([before, main?.port].flatMap((port) => (Number(port) > 0 ? `port:${Number(port)}` : []))),
  ];
}

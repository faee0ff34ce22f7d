// Plans the restore of an ensemble from a backup. The steps don't depend on the deployed state, which may be lost or broken.
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import { joinNames } from "../../../compiler/link/names/collapse-ranges.ts";
import type { CheckedCluster, Ensemble } from "../../../compiler/model/cluster.ts";
import { weightedQuorumOf, type Quorum } from "../../../compiler/model/quorum.ts";
import { majority } from "../../../compiler/model/voters.ts";
import { usesEnsemble } from "../../../compiler/model/clients/zk-uses.ts";
import type { NodeRecord } from "../../../compiler/record/record.ts";
import type { BackupMetadata } from "../metadata.ts";
import { serviceGroups, type ServiceGroup } from "../../deploy/service-groups.ts";
import { declaredClients, type DeclaredClient } from "./declared-clients.ts";

export interface RestorePlan {
  readonly ensemble: string;
  readonly backup: BackupMetadata;
  readonly servers: readonly RestoredServer[];
  /** How many voters must be reachable. */
  readonly quorum: number;
  /** Only if a quorum isn't any `quorum` voters: the weight of each voter, by group. */
  readonly weights?: Quorum;
  /** Each step is complete on all reachable servers before the next one begins. */
  readonly steps: readonly RestoreStep[];
  /** When the ensemble is unavailable, as a sentence. */
  readonly downtime: string;
  /** The services in the cluster file that must restart afterwards, in that order. */
  readonly clients: readonly RestoreClient[];
  /** The declared clients of the ensemble, which must restart afterwards. Omitted if empty. */
  readonly declaredClients?: readonly DeclaredClient[];
  /** What the clients outside the cluster file must do, as a sentence. */
  readonly otherClients: string;
}

export interface RestoredServer {
  readonly node: string;
  /** The servers of an ensemble can have different packagings, and so different service names. */
  readonly service: string;
  readonly isVoter: boolean;
}

export interface RestoreStep {
  readonly action: "stage" | "stop" | "retire" | "swap" | "start" | "finish";
  /** Empty for `retire`: the playbook finds the former servers in the state file and on the hosts. */
  readonly nodes: readonly string[];
  readonly text: string;
  readonly hasDowntime: boolean;
}

export interface RestoreClient {
  readonly role: string;
  readonly service: string;
  readonly nodes: readonly string[];
  /** What the restore and the restart mean for its tasks. */
  readonly effect: string;
}

/** `ensemble` must have members, so it can't be an external one. */
export function planRestore(
  cluster: CheckedCluster,
  ensemble: Ensemble,
  backup: BackupMetadata,
  deployed: readonly NodeRecord[] = [],
): RestorePlan {
  const declared = declaredClients(cluster, ensemble, deployed);
  const groups = serviceGroups(cluster);
  const servers = groups.filter(({ role }) => role === ensemble).flatMap(serversOf);
  const weights = weightedQuorumOf(ensemble.members);
  const steps = restoreSteps(ensemble);
  const downtimes = steps.map(({ hasDowntime }) => hasDowntime);
  const [first, last] = [downtimes.indexOf(true) + 1, downtimes.lastIndexOf(true) + 1];
  return {
    ensemble: ensemble.name,
    backup,
    servers,
    quorum: majority(servers.filter(({ isVoter }) => isVoter).length),
    ...(weights !== undefined && { weights }),
    steps,
    downtime:
      `Ensemble ${ensemble.name} is unavailable from step ${String(first)} until the end of step ${String(last)}, ` +
      "which takes about as long as a restart of all its servers.",
    clients: groups.filter(({ role }) => usesEnsemble(role, ensemble, cluster)).map(clientOf),
    ...(declared.length > 0 && { declaredClients: declared }),
    otherClients:
      "Restart every client outside the cluster file: its session, watches and cached data don't match the restored data.",
  };
}

function restoreSteps({ members }: Ensemble): readonly RestoreStep[] {
  const nodes = members.map(({ node }) => node.name);
  const names = joinNames(nodes);
  const versions = formatList([...new Set(members.map(({ release }) => release))]);
  return [
    { action: "stage", nodes, text: `copy the archive to ${names}, and verify it there`, hasDowntime: false },
    { action: "stop", nodes, text: `stop ${names}`, hasDowntime: true },
    {
      action: "retire",
      nodes: [],
      text: "remove any former servers that the cluster file no longer has, and keep their data",
      hasDowntime: true,
    },
    {
      action: "swap",
      nodes,
      text: `move the current data aside on ${names}, and put the backup in its place`,
      hasDowntime: true,
    },
    {
      action: "start",
      nodes,
      text: `start ${names} with version ${versions} and the settings in the cluster file`,
      hasDowntime: true,
    },
    { action: "finish", nodes, text: "check that the ensemble is healthy, and record the restore", hasDowntime: false },
  ];
}

function serversOf({ service, members }: ServiceGroup): readonly RestoredServer[] {
  return members.map(({ node, observer }) => ({ node: node.name, service, isVoter: !observer }));
}

function clientOf({ role, service, members, target }: ServiceGroup): RestoreClient {
  return {
    role: role.name,
    service,
    nodes: members.map(({ node }) => node.name),
    effect: target.rollout.afterRestore ?? "its state in ZooKeeper returns to that of the backup",
  };
}

// The declared clients that must restart after a restore, and the settings that they must change first.
import type { Cluster, Ensemble } from "../../../compiler/model/cluster.ts";
import { clientRecords } from "../../../compiler/record/client-records.ts";
import { nodeRecord } from "../../../compiler/record/record-of.ts";
import type { ClientRecord, NodeRecord } from "../../../compiler/record/record.ts";
import { sessionChanges } from "../../plan/clients/sessions.ts";
import type { RoleSnapshot } from "../../plan/clients/timeline.ts";
import { earlierClient } from "../../clients/deployed-clients.ts";

export interface DeclaredClient {
  readonly name: string;
  /** What it must do, as a sentence. */
  readonly action: string;
}

/** For a client, a restore is a rollout with one step: the servers start with the settings in the cluster file. */
export function declaredClients(
  cluster: Cluster,
  ensemble: Ensemble,
  deployed: readonly NodeRecord[],
): readonly DeclaredClient[] {
  const names = cluster.ensembles
    .filter((each) => each === ensemble || each.aliasOf === ensemble.name)
    .map(({ name }) => name);
  const first = serversIn(deployed, ensemble);
  const last = serversIn(
    ensemble.members.map(({ node }) => nodeRecord(cluster, node)),
    ensemble,
  );
  const timeline = { states: [first, last], first, last, openPortsStep: 0, closePortsStep: 0 };
  const actionOf = (next: ClientRecord): string => {
    const old = earlierClient(deployed, next);
    if (old === undefined)
      return `compare its settings with \`mesosc client-config --for ${next.name}\`, and restart it`;
    const changes = sessionChanges(old, next, () => timeline).map(({ action }) => action);
    return changes.length === 0 ? "restart it" : `${changes.join("; ")}; then restart it`;
  };
  return clientRecords(cluster)
    .filter((each) => names.includes(each.ensemble))
    .map((each) => ({ name: each.name, action: actionOf(each) }));
}

/** Servers are identified by their addresses, because a new host usually takes the node name of a lost one. */
function serversIn(nodes: readonly NodeRecord[], { name: role, target }: Ensemble): RoleSnapshot {
  return nodes
    .filter(({ unreached }) => unreached === undefined)
    .flatMap(({ name, address = name, services }) =>
      services
        .filter((each) => each.role === role && each.program === target.name)
        .map((service) => ({ node: address, host: address, service, target })),
    );
}

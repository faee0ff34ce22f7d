// Looks up the settings with which a client was last deployed.
import { groupBy } from "../../support/group-by.ts";
import { memoize } from "../../support/memoize.ts";
import type { ClientRecord, NodeRecord } from "../../compiler/record/record.ts";

/** Undefined if the nodes don't record the client. After an interrupted rollout, new servers already have `next`. */
export function earlierClient(deployed: readonly NodeRecord[], next: ClientRecord): ClientRecord | undefined {
  const records = recordedClients(deployed).get(next.name);
  return records?.find((each) => JSON.stringify(each) !== JSON.stringify(next)) ?? records?.[0];
}

const recordedClients = memoize((nodes: readonly NodeRecord[]) => {
  const services = nodes.filter(({ unreached }) => unreached === undefined).flatMap((node) => node.services);
  return groupBy(
    services.flatMap(({ clients = [] }) => clients),
    ({ name }) => name,
  );
});

// The output of `mesosc restore --format json`. `npm run generate` derives its JSON Schema from these types.
import type { BackupJson } from "../backup-json.ts";
import type { RestorePlan, RestoreStep } from "./plan.ts";

export interface RestoreJson extends Pick<RestorePlan, "downtime" | "clients" | "declaredClients" | "otherClients"> {
  readonly cluster: string;
  /** The ensemble whose data is replaced. */
  readonly ensemble: string;
  /** Whether the backup was taken from a different cluster or ensemble. */
  readonly clone: boolean;
  readonly backup: BackupJson;
  /** The newer copies on the hosts, and the hosts that may have one, as sentences. Omitted if empty. */
  readonly warnings?: readonly string[];
  readonly steps: readonly RestoreStep[];
}

export function restoreJson(
  cluster: string,
  plan: RestorePlan,
  backup: BackupJson,
  warnings: readonly string[] = [],
): RestoreJson {
  const { ensemble, downtime, declaredClients, otherClients } = plan;
  return {
    cluster,
    ensemble,
    clone: backup.cluster !== cluster || backup.ensemble !== ensemble,
    backup,
    ...(warnings.length > 0 && { warnings }),
    steps: plan.steps.map(({ action, nodes, text, hasDowntime }) => ({ action, nodes, text, hasDowntime })),
    downtime,
    clients: plan.clients.map(({ role, service, nodes, effect }) => ({ role, service, nodes, effect })),
    ...(declaredClients && { declaredClients }),
    otherClients,
  };
}

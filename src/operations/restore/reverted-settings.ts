// Finds the deployed settings that a restore from a stale checkout replaces.
//
// A checkout is stale if it lacks a colleague's change. `plan` leads from the deployed state to this checkout's cluster file,
// so it undoes that change. If it has `maxClientCnxns` go from 200 back to 60 on z1 and z2, and the restore includes only z1,
// the result is the same plan with only the change of z1.
import type { ReviewEvent } from "../deploy/protocol.ts";
import type { Plan } from "../plan/plan.ts";

/**
 * The part of `plan` that the restore deploys, or undefined if that changes no setting. Files that differ for another reason,
 * such as an upgrade of mesosc, revert nobody's setting.
 */
export function findRevertedSettings(ensemble: string, plan: Plan, { steps }: ReviewEvent): Plan | undefined {
  // The step "swap" replaces a server's data, and deploys its files at the same time.
  const restored = steps.find(({ action }) => action === "swap")?.hosts ?? [];
  const servers = plan.changes.filter(
    ({ node, service, target }) => target.role === "ensemble" && service.role === ensemble && restored.includes(node),
  );
  const changes = servers.filter((server) => server.changes.length > 0);
  // Bundles are node-level files, such as the backup script. One counts if the restore removes it or changes its settings.
  const bundles = plan.bundles.filter(
    ({ node, name, kind, differences }) =>
      (kind === "removed" || differences.length > 0) &&
      steps.some(({ subject, hosts }) => subject === name && hosts.includes(node)),
  );
  // These secrets and file contents couldn't be compared, so the restore may revert them too.
  const notCompared = plan.notCompared.filter(({ node }) => restored.includes(node));
  if (changes.length + bundles.length + notCompared.length === 0) return undefined;
  // `outside` has the manual actions, such as reconfiguring clients, for a rollout of the whole plan.
  return { ...plan, changes, bundles, notCompared, outside: [] };
}

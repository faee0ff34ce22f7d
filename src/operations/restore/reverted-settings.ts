// Finds the deployed settings that a restore from a stale checkout replaces.
import type { ReviewEvent } from "../deploy/protocol.ts";
import type { Plan } from "../plan/plan.ts";

/**
 * The part of `plan` that the restore deploys, or undefined if that changes no setting. Files that differ for another reason,
 * such as an upgrade of mesosc, revert nobody's setting.
 */
export function findRevertedSettings(ensemble: string, plan: Plan, { steps }: ReviewEvent): Plan | undefined {
  const restored = steps.find(({ action }) => action === "swap")?.hosts ?? [];
  const servers = plan.changes.filter(
    ({ node, service, target }) => target.role === "ensemble" && service.role === ensemble && restored.includes(node),
  );
  const changes = servers.filter((server) => server.changes.length > 0);
  const bundles = plan.bundles.filter(
    ({ node, name, kind, differences }) =>
      (kind === "removed" || differences.length > 0) &&
      steps.some(({ subject, hosts }) => subject === name && hosts.includes(node)),
  );
  const notCompared = plan.notCompared.filter(({ node }) => restored.includes(node));
  if (changes.length + bundles.length + notCompared.length === 0) return undefined;
  return { ...plan, changes, bundles, notCompared, outside: [] };
}

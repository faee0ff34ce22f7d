// The table of variables in docs/reference/apply.md, which `npm run docs` takes from the text of `--help`.
import { describeVariables } from "../../src/surfaces/cli/deploy/variable-help.ts";

const details: Readonly<Record<string, string>> = {
  adopt: "[Ownership](#ownership)",
  clients_updated: "[Clients](changes.md#changes-that-affect-clients)",
  down: "[Unreachable hosts](../rollout-failures.md#unreachable-hosts)",
  drain_batch: "[Drains](mesos.md#drains)",
  drain_timeout: "[Drains](mesos.md#drains)",
  full_restart: "[Full restart](../rollout-failures.md#full-restart)",
  ignore_lost_tasks: "[Drains](../mesos/operate.md#drain-an-agent)",
  ignore_preflight: "[Preflight](#preflight)",
  reboot_timeout: "[Maintenance](../maintenance.md)",
  replace_secrets: "[Secrets](secrets.md#missing-secrets)",
  restore_again: "[Restore](../restore.md#resume-a-restore)",
  resync: "[Resync](safety.md#resync-a-member)",
  revert: "[Stale checkouts](state.md#stale-checkouts)",
  run_timeout: "[Maintenance](../maintenance.md)",
  skip_backup: "[Backups](../backup.md#backup-before-a-change)",
  unlock: "[The lock](safety.md#the-lock)",
  unsafe: "[Blocked changes](plan.md#blocked-changes)",
};

export function variablesTable(): string {
  const rows = describeVariables().map(
    ({ name, example, effect }) => `| \`${example}\` | ${effect} | ${details[name] ?? ""} |`,
  );
  return ["| variable | effect | details |", "| --- | --- | --- |", ...rows].join("\n");
}

// Generates the tables of docs/reference/contracts.md.
import { formatCondition } from "../../src/compiler/catalog/condition.ts";
import type { Comparison } from "../../src/compiler/catalog/option.ts";
import { checks } from "../../src/compiler/checks/checks.ts";
import type { Condition } from "../../src/compiler/catalog/condition.ts";
import type { Contracts } from "../../src/compiler/targets/facts/contracts.ts";
import type { VersionRange } from "../../src/compiler/catalog/version.ts";
import type { RoleKind } from "../../src/compiler/catalog/data-types.ts";
import type { DaemonTarget } from "../../src/compiler/targets/target.ts";
import { checkContracts, type ContractRow } from "./check-contracts.ts";

/** `option` is in Markdown. */
interface Row extends ContractRow {
  readonly code: string;
}

const titles: Readonly<Record<RoleKind, string>> = {
  ensemble: "ensemble",
  masters: "masters",
  agents: "agents",
  framework: "frameworks",
};

/** In Markdown. */
export function contractsTable(daemons: readonly DaemonTarget[]): string {
  const rows: Row[] = [
    ...daemons.flatMap((daemon) => [...demands(daemon, daemons), ...comparisons(daemon), ...versions(daemon)]),
    ...connections(daemons),
    ...taskUsers(daemons),
    ...checks.flatMap(({ code }) =>
      (checkContracts[code] ?? []).map((row) => ({ ...row, option: `\`${row.option}\``, code })),
    ),
  ];
  // Settings with the same requirement share a row.
  const settings = new Map<string, Set<string>>();
  for (const { option, of, others, need, code } of rows) {
    const requirement = `${of} | ${others} | ${need} | \`${code}\``;
    settings.set(requirement, (settings.get(requirement) ?? new Set<string>()).add(option));
  }
  const lines = [...settings].map(([requirement, options]) => `| ${[...options].sort().join("; ")} | ${requirement} |`);
  return [
    "| setting or version | role | affected role | requirement | code |",
    "| --- | --- | --- | --- | --- |",
    ...lines.sort(),
  ].join("\n");
}

/** The options that need the same value on all members, by daemon. */
export function uniformOptions(daemons: readonly DaemonTarget[]): string {
  return daemons
    .filter(({ contracts }) => contracts.uniform !== undefined)
    .map(({ title, contracts }) => `- ${title}: ${(contracts.uniform ?? []).map((name) => `\`${name}\``).join(", ")}`)
    .join("\n");
}

function demands({ role, title: own, contracts }: DaemonTarget, daemons: readonly DaemonTarget[]): Row[] {
  return (contracts.demands ?? []).flatMap((demand) =>
    (demand.if?.map((condition) => `\`${formatCondition(condition)}\``) ?? [`${own}, with any settings`]).map(
      (option) => ({
        option,
        of: titles[role],
        others: titles[demand.of],
        need: daemons
          .filter((daemon) => daemon.role === demand.of)
          .filter(
            ({ contracts: { abilities } }) => demand.ifListed !== true || abilities?.[demand.ability] !== undefined,
          )
          .map((daemon) => [daemon.title, abilityWords(daemon.contracts, demand.ability)])
          .flatMap(([title, words]) => (words === "" ? [] : `${title}: ${words}`))
          .join("; "),
        code: "requirement-unmet",
      }),
    ),
  );
}

/** The options of daemons that connect to masters without their library. */
function connections(daemons: readonly DaemonTarget[]): Row[] {
  const masters = daemons.find(({ role }) => role === "masters");
  const need = daemons.flatMap(({ title, contracts: { tls } }) =>
    tls === undefined ? [] : `${title}: \`${tls} = true\``,
  );
  const [variable] = masters?.rollout.health?.tls ?? [];
  const option = `\`${variable?.if ?? ""}\``;
  return [{ option, of: "masters", others: "frameworks", need: need.join("; "), code: "tls-mismatch" }];
}

/** The options that name the user that tasks run as. */
function taskUsers(daemons: readonly DaemonTarget[]): Row[] {
  const need = "the user must exist, unless `switch_user = false`";
  return daemons.flatMap(({ title, contracts: { registration: { user } = {} } }) => {
    const row = { option: `${title}: \`${user ?? ""}\``, of: "frameworks", others: "agents", need };
    return user === undefined ? [] : [{ ...row, code: "account-missing" }];
  });
}

/** The settings that give the newest version an ability; empty if it needs none. */
function abilityWords({ abilities = {} }: Contracts, name: string): string {
  const newest = abilities[name]?.at(-1);
  return newest === undefined ? "not possible" : (newest.needs ?? []).map(conditionWords).join(", ");
}

function conditionWords({ option, is, not }: Condition): string {
  if (not !== undefined) return `\`${option}\` other than \`${not}\``;
  return is === undefined ? `\`${option}\`` : `\`${option} = ${is}\``;
}

function comparisons({ options, role }: DaemonTarget): Row[] {
  return [...options.values()].flatMap(({ name, compared = [] }) =>
    compared.flatMap((comparison) =>
      comparison.of === undefined
        ? []
        : [
            {
              option: `\`${comparison.option}\``,
              of: titles[comparison.of],
              others: titles[role],
              need: `\`${name}\` ${comparisonWords(comparison)}`,
              code: ["equal", "be-among"].includes(comparison.must) ? "value-refused" : "limits-disagree",
            },
          ],
    ),
  );
}

function comparisonWords({ must, option }: Comparison): string {
  return {
    equal: `must equal \`${option}\``,
    "be-among": `must use a value from \`${option}\``,
    exceed: `must exceed \`${option}\``,
    "not-exceed": `must not exceed \`${option}\``,
  }[must];
}

function versions({ title, role, contracts }: DaemonTarget): Row[] {
  return (contracts.releases ?? []).map(({ since, until, of, accepts }) => ({
    option: `${title} ${rangeWords(since, until)}`.trim(),
    of: titles[role],
    others: titles[of],
    need: acceptedWords(accepts),
    code:
      of === "ensemble" ? "ensemble-incompatible" : role === "framework" ? "framework-incompatible" : "agents-outdated",
  }));
}

function acceptedWords({ since, until, absentIn = [] }: VersionRange): string {
  if (since !== undefined) return `Mesos ${since} or newer`;
  return until === undefined ? `any version except ${absentIn.join(", ")}` : `Mesos ${until} or older`;
}

function rangeWords(since: string | undefined, until: string | undefined): string {
  if (until === undefined) return since === undefined ? "" : `since ${since}`;
  if (since === undefined) return `up to ${until}`;
  return since === until ? since : `${since} to ${until}`;
}

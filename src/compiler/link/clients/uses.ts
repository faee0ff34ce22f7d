// Resolves a client's `uses` to roles.
import { groupBy } from "../../../support/group-by.ts";
import { memoize } from "../../../support/memoize.ts";
import { emptyValue } from "../../catalog/codes.ts";
import { partSpan, plainText, type Datum } from "../../catalog/datum.ts";
import { rejectValue } from "../../catalog/types/text.ts";
import { diagnose } from "../../diagnostics/code.ts";
import { nearest } from "../../diagnostics/nearest.ts";
import { formatList } from "../../diagnostics/wording.ts";
import type { ClientUse } from "../../model/clients/client.ts";
import type { Role } from "../../model/cluster.ts";
import { roleTitle } from "../../model/role-title.ts";
import type { Span } from "../../text/source.ts";
import { unknownName } from "../codes.ts";
import type { ClientContext } from "../context.ts";

type Access = ClientUse["access"];

/** A longer list of names is abbreviated. */
const maxListed = 12;

/** Omits duplicates, and items with errors. */
export function readUses(datum: Datum, context: ClientContext): readonly ClientUse[] {
  const items = datum.kind === "list" ? datum.items : [datum];
  if (items.length === 0) context.report(diagnose(emptyValue, datum.span, { key: "uses" }));
  const uses = items.flatMap((item) => readUse(item, context) ?? []);
  return [...groupBy(uses, ({ role, access }) => `${role.kind} ${role.name} ${access}`).values()].map(
    ([first]) => first,
  );
}

/** One use for each role that offers the access. An alias stands for its original. */
export function usesOf(roles: readonly Role[], access: Access, span: Span): readonly ClientUse[] {
  return roles
    .filter((role) => offers(role, access))
    .map((role) => {
      const name = (role.kind === "ensemble" ? role.aliasOf : undefined) ?? role.name;
      return { role: { kind: role.kind, name }, access, span };
    });
}

function offers(role: Role, access: Access): boolean {
  if (access === "tasks") return role.kind === "agents";
  return access === "api" || role.kind !== "ensemble" || !role.external;
}

/** Roles of different kinds can share a name. `agents` stands for all agents blocks. */
const rolesByName = memoize((roles: readonly Role[]): ReadonlyMap<string, readonly Role[]> => {
  const byName = new Map<string, readonly Role[]>(groupBy(roles, ({ name }) => name));
  const agents = roles.filter(({ kind, name }) => kind === "agents" || name === "agents");
  return agents.length === 0 ? byName : byName.set("agents", agents);
});

/** The unqualified names that `uses` accepts in a cluster. */
export function usableNames(roles: readonly Role[]): readonly string[] {
  const general = (["metrics", "tasks"] as const).filter((access) => roles.some((role) => offers(role, access)));
  return [...new Set([...rolesByName(roles).keys(), ...general])];
}

/** `ROLE`, `ROLE/metrics`, `ROLE/tasks`, `metrics` or `tasks`. */
function readUse(item: Datum, { roles, report, note }: ClientContext): readonly ClientUse[] | undefined {
  const [, name, suffix] = /^([^/]+)(?:\/(.*))?$/.exec(plainText(item) ?? "") ?? [];
  if (name === undefined)
    return rejectValue(item, { name: "uses" }, "the names of roles, `tasks` or `metrics`", report);
  const span = partSpan(item, 0, name.length);
  const named = rolesByName(roles).get(name) ?? [];
  const [first] = named;
  if (first === undefined) {
    const all = suffix === undefined && (name === "metrics" || name === "tasks") ? usesOf(roles, name, span) : [];
    if (all.length > 0) return all;
    const known = usableNames(roles).filter((each) => each !== name);
    const advice =
      known.length === 0
        ? "the cluster has no roles"
        : `in this cluster, a client can use ${known.length > maxListed ? formatList(known) : known.join(", ")}`;
    return report(diagnose(unknownName, span, { what: "role", names: [name], nearest: nearest(name, known), advice }));
  }
  for (const { syntax } of named) {
    if (syntax.kind === "masters") continue;
    const word = syntax.name ?? (syntax.kind === "framework" ? syntax.target : undefined);
    if (word?.text === name) note({ kind: syntax.kind, span, target: word.span });
  }
  if (suffix === undefined) return usesOf(named, "api", item.span);
  const uses = suffix === "metrics" || suffix === "tasks" ? usesOf(named, suffix, item.span) : [];
  if (uses.length > 0) return uses;
  const suffixes = (["metrics", "tasks"] as const).filter((access) => offers(first, access));
  const forms = [name, ...suffixes.map((access) => `${name}/${access}`)].map((form) => `\`${form}\``).join(" or ");
  const session = first.kind === "ensemble" ? " (a path belongs in `zk`)" : "";
  return rejectValue(item, { name: "uses" }, `${forms} for ${roleTitle(first)}${session}`, report);
}

// For custom targets that were written for mesosc 0.4 and earlier: converts their JSON to the current format.
// Without this, validation would reject the keys that have since been renamed or removed.
import { isObject } from "../../../support/json.ts";
import { listOf } from "../../catalog/condition.ts";

/** Converts a daemon's options to the current format. */
export function upgradeOptions(options: unknown): unknown {
  return each(options, (option) => {
    if (!isObject(option)) return option;
    const { ineffective, risky, insecure, conflicts, requires, logins } = option;
    // Most options have none of these.
    if ((ineffective ?? risky ?? insecure ?? conflicts ?? requires ?? logins) === undefined) return option;
    return withChanged(option, {
      ineffective: (cautions) => each(cautions, upgradeConditions),
      risky: (cautions) => each(cautions, upgradeConditions),
      insecure: (gaps) => each(gaps, upgradeConditions),
      conflicts: (relations) => each(relations, upgradeRelation),
      requires: (relations) => each(relations, upgradeRelation),
      logins: (facts) => withChanged(facts, { sections: renameIfToWhen, modules: renameIfToWhen }),
    });
  });
}

/** In the legacy format, each kind of rule has its own keys for conditions. */
function upgradeConditions(fact: unknown): unknown {
  if (!isObject(fact)) return fact;
  const { is, packaging, idAbove, kernel, lacking, below, like, unlike, with: other, without, ...rest } = fact;
  const own = withoutUndefined({ is, packaging, idAbove, kernel, lacking, below, like, unlike });
  const when = [
    ...(Object.keys(own).length === 0 ? [] : [own]),
    ...(other === undefined ? [] : [{ option: other }]),
    ...listOf(rest["when"]),
  ];
  const unless = [...(without === undefined ? [] : [{ option: without }]), ...listOf(rest["unless"])];
  const { since, until, absentIn, when: _when, unless: _unless, ...others } = rest;
  return withoutUndefined({ since, until, absentIn, when: single(when), unless: single(unless), ...others });
}

function upgradeRelation(relation: unknown): unknown {
  if (!isObject(relation)) return relation;
  const { or, has, while: third, ...rest } = relation;
  const current = upgradeConditions(rest) as Record<string, unknown>;
  const { option, since, until, absentIn, when, unless, ...others } = current;
  return withoutUndefined({
    option,
    since,
    until,
    absentIn,
    has: or === undefined ? has : [has, ...listOf(or)],
    when: third === undefined ? when : single([...listOf(when), third]),
    unless,
    ...others,
  });
}

function renameIfToWhen(facts: unknown): unknown {
  return each(facts, (fact) => renamed(fact, { if: "when" }));
}

/** Converts a daemon's manifest to the current format. Invalid values are kept, so that validation reports them. */
export function upgradeManifest(facts: unknown): unknown {
  const manifest = upgradeManifestConditions(withoutObsoleteTraits(withoutObsolete(facts)));
  if (!isObject(manifest) || !isObject(manifest["packagings"])) return manifest;
  const packagings = Object.entries(manifest["packagings"]).map(([name, layouts]) => [
    name,
    each(layouts, upgradeLayout),
  ]);
  return { ...manifest, packagings: Object.fromEntries(packagings) as unknown };
}

/**
 * Removes obsolete rollout keys. `handover` replaces `copying`, whose settings don't let a current master copy another
 * master's state. The planner determines which services could be outvoted.
 */
function withoutObsolete(manifest: unknown): unknown {
  if (!isObject(manifest) || !isObject(manifest["rollout"])) return manifest;
  const { copying: _copying, outvoted: _outvoted, replaced: _replaced, ...rollout } = manifest["rollout"];
  return { ...manifest, rollout };
}

/** The playbook parses the masters' lists as JSON. */
function withoutPatterns(members: unknown): unknown {
  if (!isObject(members)) return members;
  const { list: _list, fields: _fields, lost: _lost, deactivated: _deactivated, ...pages } = members;
  return pages;
}

/** No check uses these traits: the options' own conditions cover them. */
const obsoleteTraits = new Set([
  "ignores-bad-credentials",
  "ignores-keystore-without-password",
  "ignores-principal-without-secret-file",
  "ignores-principal-without-switch",
  "ignores-zk-credentials",
  "long-tls-variables",
  "sends-wrong-secret",
  "short-tls-variables",
]);

function withoutObsoleteTraits(manifest: unknown): unknown {
  if (!isObject(manifest) || !isObject(manifest["traits"])) return manifest;
  const traits = Object.entries(manifest["traits"]).filter(([name]) => !obsoleteTraits.has(name));
  return { ...manifest, traits: Object.fromEntries(traits) };
}

function upgradeManifestConditions(manifest: unknown): unknown {
  const isOn = (option: unknown): unknown => (typeof option === "string" ? { option, is: "true" } : option);
  const ofSetting = (condition: unknown): unknown => renamed(condition, { setting: "option" });
  return withChanged(manifest, {
    ports: (ports) => each(ports, (port) => withChanged(port, { when: ofSetting, unless: ofSetting })),
    cgroups: (limits) =>
      each(limits, (limit) => {
        if (!isObject(limit) || limit["option"] === undefined) return limit;
        const { option, is, ...rest } = limit;
        return { ...rest, when: withoutUndefined({ option, is }) };
      }),
    contracts: (contracts) =>
      withChanged(contracts, {
        interference: (all) => each(all, (fact) => renamed(fact, { with: "when" })),
        registration: (facts) => withChanged(facts, { checkedIf: (options) => each(options, isOn) }),
      }),
    rollout: (rollout) =>
      withChanged(rollout, {
        outside: renameIfToWhen,
        needs: renameIfToWhen,
        rewrites: (rewrites) => withChanged(renamed(rewrites, { if: "when" }), { when: isOn }),
        health: (health) => withChanged(health, { variants: renameIfToWhen, members: withoutPatterns }),
      }),
    status: (status) =>
      withChanged(status, {
        metrics: (metrics) => withChanged(renamed(metrics, { if: "when" }), { when: isOn }),
        shows: (shows) => withChanged(shows, { unless: isOn }),
      }),
  });
}

function upgradeLayout(layout: unknown): unknown {
  if (!isObject(layout)) return layout;
  const {
    delivery,
    propertyDelivery,
    build: _build,
    ...rest
  } = withChanged(layout, {
    reservedVariables: upgradeReservedVariables,
    further: (further) => withChanged(further, { reservedVariables: upgradeReservedVariables }),
  }) as Record<string, unknown>;
  const { transport = upgradeDelivery(delivery), propertyTransport = upgradeDelivery(propertyDelivery) } = rest;
  const { switchedOff, service } = rest;
  return {
    ...rest,
    transport,
    propertyTransport,
    switchedOff: each(switchedOff, (off) => (isObject(off) ? off["service"] : off)),
    service: isObject(service) ? { ...service, arguments: upgradeArguments(service["arguments"]) } : service,
  };
}

/** `when` can be the name of a section, and `unless` that of an option. */
function upgradeReservedVariables(variables: unknown): unknown {
  return each(variables, (variable) =>
    withChanged(variable, {
      when: (section) => (typeof section === "string" ? { section } : section),
      unless: (option) => (typeof option === "string" ? { option } : option),
    }),
  );
}

function upgradeDelivery(delivery: unknown): unknown {
  return each(delivery, (entry) => {
    if (!isObject(entry)) return entry;
    const { loses, ...rest } = entry;
    return { alters: loses, ...rest };
  });
}

/** All options, none, or a list. */
function upgradeArguments(options: unknown): unknown {
  if (Array.isArray(options)) return options.length === 0 ? undefined : { options };
  if (typeof options !== "boolean") return options;
  return options ? { options: "all" } : undefined;
}

function each(list: unknown, change: (item: unknown) => unknown): unknown {
  return Array.isArray(list) ? list.map(change) : list;
}

/** Returns a copy in which each function in `changes` is applied to the value of its key, if the key is present. */
function withChanged(facts: unknown, changes: Readonly<Record<string, (value: unknown) => unknown>>): unknown {
  if (!isObject(facts)) return facts;
  const changed = Object.entries(changes).filter(([name]) => facts[name] !== undefined);
  return { ...facts, ...Object.fromEntries(changed.map(([name, change]) => [name, change(facts[name])])) };
}

function renamed(facts: unknown, names: Readonly<Record<string, string>>): unknown {
  if (!isObject(facts)) return facts;
  return Object.fromEntries(Object.entries(facts).map(([name, value]) => [names[name] ?? name, value]));
}

function withoutUndefined(facts: Readonly<Record<string, unknown>>): Record<string, unknown> {
  return Object.fromEntries(Object.entries(facts).filter(([, value]) => value !== undefined));
}

/** A single condition is written without a list. */
function single(items: readonly unknown[]): unknown {
  return items.length < 2 ? items[0] : items;
}

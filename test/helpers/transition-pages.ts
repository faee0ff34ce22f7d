// Generates the lists in docs/reference/transitions.md and docs/reference/upgrade-notes.md. The titles, problems and advice are
// the ones that `plan` prints, and this file adds the sentences around them.
import { listOf, type Conditional } from "../../src/compiler/catalog/condition.ts";
import type { OptionFacts, PhaseFacts, TransitionRule } from "../../src/compiler/catalog/option.ts";
import { compareVersions, type VersionRange } from "../../src/compiler/catalog/version.ts";
import { capitalize, formatList } from "../../src/compiler/diagnostics/wording.ts";
import type { DaemonTarget } from "../../src/compiler/targets/target.ts";
import { groupBy, type Group } from "../../src/support/group-by.ts";
import { citationsIn } from "../../src/surfaces/explain/citation.ts";
import { describeCondition } from "../../src/surfaces/explain/describe-condition.ts";

type Rules = Readonly<Group<TransitionRule>>;

/** What to call each daemon's services. The pages list the daemons in this order, followed by all others. */
const serviceNouns: ReadonlyMap<string, string> = new Map([
  ["ZooKeeper", "servers"],
  ["Mesos master", "masters"],
  ["Mesos agent", "agents"],
  ["Marathon", "instances"],
]);

interface Strategy {
  readonly heading: string;
  readonly introduction: string;
  readonly matches: (rule: TransitionRule) => boolean;
  /** `services` is a noun such as "servers". */
  readonly print: (rules: readonly TransitionRule[], services: string) => readonly string[];
}

/** A rule is listed under the first strategy that matches it. */
const strategies: readonly Strategy[] = [
  {
    heading: "Changes that take several phases",
    introduction: "mesosc runs these phases in order, and then restarts the services with the settings that you wrote.",
    matches: ({ rounds }) => rounds !== undefined && rounds.at(-1)?.until === undefined,
    print: (rules, services) => byTitle(rules).map((same) => printPhases(same, services)),
  },
  {
    heading: "Changes that wait for the clients",
    introduction:
      "These changes have one phase, in which both old and updated clients can connect. The rollout then [pauses until you have updated the clients](changes.md#changes-that-affect-clients).",
    matches: ({ rounds }) => rounds?.at(-1)?.until === "clients",
    print: printSinglePhases,
  },
  {
    heading: "Changes that wait for the other roles",
    introduction:
      "Applied at once, these changes would cut off the services of other roles that haven't been updated yet. mesosc therefore starts with a phase that accepts both old and updated services. It then updates the other roles, and applies your own settings at the end of the same rollout.",
    matches: ({ rounds }) => rounds?.at(-1)?.until === "others",
    print: printSinglePhases,
  },
  {
    heading: "Changes that restart all services together",
    introduction:
      "Old and new services can't communicate after these changes, so they need a full restart, with downtime.",
    matches: ({ apart }) => apart === true,
    print: (rules) => byTitle(rules).map(printTitle),
  },
  {
    heading: "Changes that stop all old services first",
    introduction: "For these changes, mesosc stops every old service before it starts the first new one.",
    matches: ({ stops }) => stops === true,
    print: (rules) => byTitle(rules).map(printTitle),
  },
  {
    heading: "Changes that need a drain",
    introduction:
      "These changes would harm running tasks, so they are blocked. Either keep the old value, or [allow the change](plan.md#blocked-changes). If you allow it, the rollout [drains](mesos.md#drains) each agent, which kills its tasks, and starts it as a new agent.",
    matches: ({ drains }) => drains === true,
    print: (rules) => byTitle(rules).map((same) => printEntry(same, sentence(same[0].problem))),
  },
  {
    heading: "Blocked changes",
    introduction: "Each entry says what would go wrong, and what to do instead.",
    matches: ({ problem }) => problem !== undefined,
    print: printBlocked,
  },
];

/** The Mesos daemons and the frameworks share the variables of one library, whose rules are listed once. */
export function transitionRules(daemons: readonly DaemonTarget[]): string {
  const variables = daemons.flatMap((daemon) => daemon.variables.flatMap(({ known }) => [...known.values()]));
  return [
    ...zooKeeperFirst(daemons).flatMap(({ title, options }) => printSection(title, rulesOf([...options.values()]))),
    ...printSection("Mesos and its frameworks", rulesOf(variables)),
  ].join("\n\n");
}

function zooKeeperFirst(daemons: readonly DaemonTarget[]): readonly DaemonTarget[] {
  const titles = [...serviceNouns.keys()];
  const rank = ({ title }: DaemonTarget): number => (titles.includes(title) ? titles.indexOf(title) : titles.length);
  return daemons.toSorted((a, b) => rank(a) - rank(b));
}

/** Sorted by title. If a renamed option has the same rule under both names, the newer name comes first. */
function rulesOf(options: readonly OptionFacts[]): readonly TransitionRule[] {
  return options
    .toSorted((a, b) => compareVersions(b.since ?? "0", a.since ?? "0"))
    .flatMap(({ detours }) => detours ?? [])
    .toSorted((a, b) => a.title.localeCompare(b.title, "en"));
}

function printSection(title: string, rules: readonly TransitionRule[]): readonly string[] {
  const byStrategy = groupBy(rules, (rule) => {
    const strategy = strategies.find(({ matches }) => matches(rule));
    if (strategy === undefined) throw new Error(`no strategy describes the rule "${rule.title}"`);
    return strategy;
  });
  const services = serviceNouns.get(title) ?? "services";
  const parts = strategies.flatMap((strategy) => {
    const own = byStrategy.get(strategy);
    return own === undefined
      ? []
      : [`### ${strategy.heading}`, strategy.introduction, strategy.print(own, services).join("\n")];
  });
  return parts.length === 0 ? [] : [`## ${title}`, ...parts];
}

function printTitle(rules: Rules): string {
  return `- ${sentence(rules[0].title)} ${links(rules)}`;
}

function printPhases(rules: Rules, services: string): string {
  const [{ rounds: phases = [], apart }] = rules;
  const steps = [
    ...phases.map((phase) => `The ${services} ${interimSettings(phase)}. After this phase, ${phase.result}.`),
    ...(apart === true ? [`All ${services} then restart together, with downtime.`] : []),
  ];
  if (steps.length === 1) return printEntry(rules, steps.join(""));
  return [printEntry(rules), ...steps.map((step, index) => `  ${index + 1}. ${step}`)].join("\n");
}

/** Changes that have the same phase share an entry. */
function printSinglePhases(rules: readonly TransitionRule[], services: string): readonly string[] {
  const describe = (same: Rules): string => {
    const phases = same.flatMap(({ rounds }) => rounds ?? []);
    const [current, ...older] = distinct(phases.map(interimSettings));
    const renamed = older.map((settings) => ` Under the older names, the ${services} ${settings}.`).join("");
    return `At first, the ${services} ${current}. During that time, ${phases[0]?.result}.${renamed}`;
  };
  return [...groupBy(byTitle(rules), describe)].map(([text, same]) => printEntry(same.flat(), text));
}

/** For example, "run with `portUnification = true`, and keep the previous values of `ssl.quorum.*`". */
function interimSettings({ settings, keeps }: PhaseFacts): string {
  const code = (text: string): string => `\`${text.replace(/^environment /, "")}\``;
  const assignments = Object.entries(settings).map(([name, value]) => code(`${name} = ${value}`));
  const isOneOption = keeps?.length === 1 && keeps.every((name) => !name.endsWith("*"));
  return [
    ...(assignments.length === 0 ? [] : [`run with ${formatList(assignments)}`]),
    ...(keeps === undefined
      ? []
      : [`keep the previous ${isOneOption ? "value" : "values"} of ${formatList(keeps.map(code))}`]),
  ].join(", and ");
}

/** Changes with the same problem and advice share an entry. If the advice depends on the version, the entry has a list. */
function printBlocked(rules: readonly TransitionRule[]): readonly string[] {
  const explain = ({ problem, first }: TransitionRule): string => `${sentence(problem)} ${sentence(first)}`;
  const entries = groupBy(byTitle(rules), (same) => distinct(same.map(explain)).join());
  return [...entries.values()].map((entry) => {
    const same = entry.flat();
    const variants = [...groupBy(same, explain).values()].map(([rule]) => rule);

    if (variants.length === 1) return printEntry(same, explain(entry[0][0]));
    const [problem, ...otherProblems] = distinct(variants.map((rule) => sentence(rule.problem)));
    if (otherProblems.length > 0)
      return [printEntry(same), ...variants.map((rule) => `  - ${explain(rule)}`)].join("\n");
    const advice = variants.map((rule) => `With ${versionsIn(rule)}, ${rule.first}.`);
    return printEntry(same, [problem, ...advice].join(" "));
  });
}

function versionsIn({ since, until }: VersionRange): string {
  if (since === undefined) return `${until} or older`;
  return until === undefined ? `${since} or newer` : `${since} to ${until}`;
}

function byTitle(rules: readonly TransitionRule[]): readonly Rules[] {
  return [...groupBy(rules, ({ title }) => title).values()];
}

/** A list item that starts with the first rule's title, and names any other titles after `text`. */
function printEntry(rules: readonly TransitionRule[], text = ""): string {
  const [title, ...others] = distinct(rules.map((rule) => rule.title));
  const siblings = others.length === 0 ? "" : `The same applies to ${others.join(", and to ")}.`;
  return ["-", `**${sentence(title)}**`, text, siblings, links(rules)].filter((part) => part !== "").join(" ");
}

/** `plan` puts numbers in place of `{before}` and `{after}`. Here, "{after} servers" becomes "Servers of the target version". */
function sentence(text = ""): string {
  const general = text.replaceAll(
    /(?:version )?\{(before|after)\}(?: (servers|masters))?/g,
    (_, which: string, services: string | undefined) =>
      `${services === undefined ? "" : `${services} of `}the ${which === "before" ? "current" : "target"} version`,
  );
  return `${capitalize(general)}.`;
}

interface UpgradeNote {
  readonly since: string;
  readonly until?: string | undefined;
  readonly when?: Conditional["when"];
  readonly text: string;
  readonly sources?: readonly string[] | undefined;
}

/** The manual actions that each version requires, apart from Java, which has its own table. */
export function upgradeNotes(daemons: readonly DaemonTarget[]): string {
  const sections = zooKeeperFirst(daemons).flatMap((daemon) => {
    const notes = notesOf(daemon).toSorted((a, b) => compareVersions(a.since, b.since));
    // A change that was released in two series at once, such as 3.8.7 and 3.9.6, has one note for each.
    const entries = [...groupBy(notes, ({ text }) => text).values()];
    const byVersion = groupBy(entries, (same) => formatList(same.map(({ since }) => since)));
    const lines = [...byVersion].flatMap(([versions, own]) => {
      const texts = own.map((same) => printNote(same, daemon));
      return texts.length === 1
        ? [`- **${versions}:** ${texts[0]}`]
        : [`- **${versions}:**`, ...texts.map((text) => `  - ${text}`)];
    });
    return lines.length === 0 ? [] : [`## ${daemon.title}`, lines.join("\n")];
  });
  return sections.join("\n\n");
}

function notesOf({ rollout }: DaemonTarget): readonly UpgradeNote[] {
  const software = (rollout.needs ?? []).map(({ program, release, comesWith, since, when, sources }) => {
    const hosts = comesWith === undefined ? "" : " on each host that doesn't get it from a Mesos master or agent";
    return { since, when, sources, text: `before the upgrade, install ${program} ${release} or newer${hosts}` };
  });
  return [...software, ...(rollout.outside ?? [])].flatMap(({ since, ...note }) =>
    since === undefined ? [] : [{ since, ...note }],
  );
}

function printNote(same: Readonly<Group<UpgradeNote>>, { options }: DaemonTarget): string {
  const [{ text, when, until }] = same;
  const conditions = [
    // A pattern is omitted, because the text says in words what it matches.
    ...listOf(when).flatMap((each) => (each.like === undefined ? describeCondition(each, undefined, options) : [])),
    ...(until === undefined || same.length > 1 ? [] : [`you upgrade to ${until} or older`]),
  ].filter((condition) => condition !== "");
  const scope = conditions.length === 0 ? "" : ` This applies only if ${formatList(conditions)}.`;
  return `${sentence(text)}${scope} ${links(same)}`;
}

/** The address of a thread on Apache's mailing lists ends in a random ID, which is useless as a label. */
function links(facts: readonly { readonly sources?: readonly string[] | undefined }[]): string {
  const citations = citationsIn({ sources: facts.flatMap(({ sources = [] }) => sources) });
  const all = citations.map(
    ({ label, url }) => `[${url.includes("//lists.apache.org/") ? "mailing list" : label}](${url})`,
  );
  return all.length === 0 ? "" : `(${all.join(", ")})`;
}

function distinct(texts: readonly string[]): readonly string[] {
  return [...new Set(texts)];
}

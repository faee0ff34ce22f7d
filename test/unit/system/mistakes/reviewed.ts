// The mistyped files that may pass with a different meaning, by kind, because nothing in them looks wrong.
import type { Mutant } from "./mutants.ts";

type Review = readonly [why: string, matches: (mutant: Mutant) => boolean];

const isTypo = ({ kind }: Mutant): boolean => ["case", "dropped", "doubled"].includes(kind);
const amount = /^[\d.]+(?:ms|s|min|h|d|[MG]B)?$/;

export const acceptedMeanings: readonly Review[] = [
  [
    "another number, in the same unit or in the daemon's own",
    ({ before, after }) => amount.test(before) && amount.test(after) && !/^0\.\d+\./.test(after) && !/ms$/.test(after),
  ],
  [
    "minutes instead of months, which get a notice, because they may be intended",
    ({ place, after }) => /\.(?:gc_delay|registry_max_agent_age)$/.test(place) && /^\d+m$/.test(after),
  ],
  ["the smallest size, in the daemon's own unit", ({ place, after }) => place.endsWith("maxbuffer") && after === "4B"],
  [
    "other valid addresses",
    (mutant) => isTypo(mutant) && /^10\./.test(mutant.before) && /^[1-9][\d.]+(?:\/\d+|\[.*\])?$/.test(mutant.after),
  ],
  [
    "another valid host name",
    ({ before, after }) => /example|bastion/.test(before) && /^"?\w+(?:(?:[._:-]|@+)\w+)*"?$/.test(after),
  ],
  [
    "another valid path, in ZooKeeper or on a host",
    ({ place, before, after }) =>
      /^"?(?:\/|\$\{data\}|main\/)/.test(before) &&
      !/\/ | \/|#|\*/.test(after) &&
      !(place.endsWith("Paths") && after.includes(" ")),
  ],
  [
    "a name that the author chooses: a cluster, a user, a role, a unit, an attribute, or the value of a label",
    (mutant) =>
      (isTypo(mutant) || mutant.after === "rl") &&
      /^name (?:cluster|agents)|\.(?:user|cluster|mesos_role|After|cpus\(db\))$|^key .*\.(?:users|attributes)\.|^value node\.(?:rack|zone)/.test(
        mutant.place,
      ),
  ],
  [
    "a variable or a property that only the daemon's tasks, the C library or Java reads",
    ({ place, before, kind }) => kind !== "null" && (/\.(?:TZ|LANG)$/.test(place) || before.includes("user.timezone")),
  ],
  ["Java reads booleans in any case", ({ place, kind }) => /^value.*JMXLOCALONLY/.test(place) && kind === "case"],
  ["a dollar sign before an interpolation", ({ after }) => after.startsWith('"$${')],
];

/** Fixes after which a file differs from the original, although they are what its text suggests. */
export const acceptedFixes: readonly Review[] = [
  ["there is no null value, so the setting is removed, or set to `none`", ({ kind }) => kind === "null"],
  ["the typo is in a declaration, and the fix adapts its use", ({ place }) => /^name |^key node\.zone/.test(place)],
  ["quotes keep the text as it was typed", ({ after }) => /\\|#|\/\/|\/\*/.test(after)],
  [
    "the nearest valid value",
    ({ before, after }) =>
      ["66h", "debian112", "debian122", "3.95", "3..5", "3.9.", '"$data}/data"'].includes(after) || before === "5min",
  ],
];

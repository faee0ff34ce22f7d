// Finds gaps in the numbering of servers' names, which suggest that a server was removed.
import { groupBy } from "../../../support/group-by.ts";

/** A name that comes after a gap, such as `zk4` in `zk1, zk3, zk4`. */
export interface Gap {
  readonly name: string;
  /** The closest name before it that no server has: `zk2`. */
  readonly missing: string;
}

interface Numbered {
  readonly name: string;
  /** The same for names that differ only in this number: `zk#` for `zk03`. */
  readonly series: string;
  readonly number: number;
  readonly digits: string;
}

/** `allServers` includes the servers of other ensembles, because `zk[1..3]` and `zk[4..6]` can be two complete ones. */
export function findGaps(names: readonly string[], allServers: readonly string[] = names): readonly Gap[] {
  // `zk1-a, zk2-b, zk3-a` is one series across sites, but `zk1-a, zk2-a, zk1-b` has one for each site.
  const countsAcrossSites = new Set(allServers.map(withoutSite)).size === new Set(allServers).size;
  const numbersOf = (name: string): readonly Numbered[] =>
    findNumbers(name, countsAcrossSites ? withoutSite(name) : name);
  const taken = new Set(allServers.flatMap(numbersOf).map(({ series, number }) => `${series} ${number}`));
  const gaps: Gap[] = [];
  for (const [series, own] of groupBy(names.flatMap(numbersOf), (each) => each.series)) {
    // One name is no numbering, as in `east2, west1, north1`.
    if (own.length < 2) continue;
    const isTaken = (number: number): boolean => taken.has(`${series} ${number}`);
    let missing: string | undefined;
    for (const { name, number, digits } of own.sort((left, right) => left.number - right.number)) {
      // zk0, zk10 and zk101 begin a range. zk11 doesn't if there is a zk9.
      const beginsRange = number % 10 <= 1 && !isTaken(number - 2);
      if (!beginsRange && !isTaken(number - 1))
        missing = series.replace("#", String(number - 1).padStart(digits.startsWith("0") ? digits.length : 0, "0"));
      if (missing !== undefined) gaps.push({ name, missing });
    }
  }
  return gaps;
}

/** `zk3` for `zk3-east` and `zk3.dc2.example.com`. A host name with several numbers, such as `r2n1`, is unchanged. */
function withoutSite(name: string): string {
  return /^[^\d.]*\d+(?=[^\d.]*(?:\.|$))/.exec(name)?.[0] ?? name;
}

/** `stem` is the part of the name that counts. `r2n1` belongs to the series `r#n1` and `r2n#`. */
function findNumbers(name: string, stem: string): readonly Numbered[] {
  return Array.from(stem.matchAll(/\d+/g), ({ 0: digits, index }) => ({
    name,
    series: `${stem.slice(0, index)}#${stem.slice(index + digits.length)}`,
    number: Number(digits),
    digits,
  }));
}

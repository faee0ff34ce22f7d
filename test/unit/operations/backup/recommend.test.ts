// Which copy `mesosc restore` recommends.
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { recommend, type DataCopy } from "../../../../src/operations/backup/restore/recommend.ts";

/** The copy's host is its name. `minute` is the time of its last transaction. */
function copy(
  host: string,
  kind: DataCopy["kind"],
  [epoch, counter, minute]: readonly number[],
  more: Partial<DataCopy> = {},
): DataCopy {
  const zxid = (BigInt(epoch ?? 0) << 32n) + BigInt(counter ?? 0);
  return { host, path: "/", kind, zxid, time: (minute ?? 0) * 60_000, ...more };
}

const own = { dataId: "a" };
const restored = { dataId: "restore-900" };
const survivor = copy("z1", "server", [2, 50, 100], own);

test.each<[string, readonly DataCopy[], string | undefined]>([
  ["a survivor that is newer than the backup", [copy("b", "backup", [2, 9, 90]), survivor], "z1"],
  ["a backup that is newer than the survivor", [survivor, copy("b", "backup", [2, 99, 200])], "b"],
  ["a later epoch with a lower counter", [survivor, copy("z2", "server", [3, 1, 101], own)], "z2"],
  ["data that a resync has moved aside", [survivor, copy("z2", "aside", [2, 60, 101], own)], "z2"],
  ["a removed server", [survivor, copy("old", "server", [2, 60, 101], { ...own, isUnmanaged: true })], "old"],
  ["a member that was resynced manually", [survivor, copy("z2", "server", [2, 60, 101])], "z2"],
  ["imported data", [copy("z1", "server", [2, 1, 1]), copy("z2", "aside", [2, 2, 1])], "z2"],
  ["no damaged copy", [{ ...survivor, damage: "gap" }, copy("b", "backup", [1, 1, 1])], "b"],
  ["no data with another ID", [survivor, copy("z2", "aside", [9, 1, 200], { dataId: "b" })], "z1"],
  ["no data of an earlier service", [survivor, copy("z2", "aside", [9, 1, 200])], "z1"],
  ["no server of unknown origin", [survivor, copy("z2", "server", [9, 1, 200], { isUnmanaged: true })], "z1"],
  [
    "no backup of such a server",
    [survivor, copy("z2", "server", [9, 2, 200], { isUnmanaged: true }), copy("z2", "backup", [9, 1, 200])],
    "z1",
  ],
  [
    "no backup of such a server, even if its data is unreadable",
    [
      survivor,
      copy("z2", "server", [9, 2, 200], { isUnmanaged: true, zxid: undefined }),
      copy("z2", "backup", [9, 1, 200]),
    ],
    "z1",
  ],
  [
    "a backup that has outlived the reinstallation of its host",
    [survivor, copy("z2", "server", [0, 2, 300], { isUnmanaged: true }), copy("z2", "backup", [2, 99, 200])],
    "z2",
  ],
  ["no backup of an earlier ensemble with this name", [survivor, copy("b", "backup", [9, 1, 5])], "z1"],
  [
    "a backup instead of a server that a package has started",
    [copy("z1", "server", [0, 3, 500], { isUnmanaged: true }), copy("b", "backup", [2, 1, 5])],
    "b",
  ],
  [
    "the ID of most servers",
    [survivor, { ...survivor, host: "z2" }, copy("z3", "server", [9, 1, 200], { dataId: "b" })],
    "z1",
  ],
  ["nothing if the IDs are tied", [survivor, copy("z2", "server", [9, 1, 200], { dataId: "b" })], undefined],
  [
    "restored data, although the servers that missed the restore have later writes",
    [survivor, { ...survivor, host: "z2" }, copy("z3", "server", [901, 1, 95], restored)],
    "z3",
  ],
  [
    "no data that a restore has discarded",
    [
      copy("z1", "server", [901, 1, 200], { ...restored, damage: "gap" }),
      copy("z1", "aside", [2, 50, 100], own),
      copy("b", "backup", [2, 9, 90]),
    ],
    "b",
  ],
  ["nothing without copies", [], undefined],
])("recommends %s", (_, copies, expected) => {
  expect(recommend(copies).recommended?.host).toBe(expected);
});

/** A copy is `ID EPOCH`. test/simulation/reports_test.py has the same cases for the executor. */
const sharedCases = JSON.parse(readFileSync("fixtures/data-order.json", "utf8")) as readonly {
  readonly name: string;
  readonly copies: readonly string[];
  readonly standings: string;
}[];

test.each(sharedCases)("orders the servers' data as the executor does: $name", ({ copies, standings }) => {
  const found = copies.map((text, index) => {
    const [id = "", epoch] = text.split(" ");
    const identity = id === "-" ? {} : { dataId: id, hasOwnId: id.startsWith("own") };
    return copy(`z${index}`, "server", [Number(epoch), 1, Number(epoch)], identity);
  });
  const names = { own: "current", replaced: "older", foreign: "foreign", unknown: "unknown" };
  const ranked = recommend(found).copies.toSorted((left, right) => left.host.localeCompare(right.host));
  expect(ranked.map(({ origin }) => names[origin]).join(" ")).toBe(standings);
});

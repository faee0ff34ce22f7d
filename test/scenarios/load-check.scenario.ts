// Compares the load check with real servers, for seeded corruptions of snapshots and logs.
import { describe, expect, test } from "vitest";
import { groupBy } from "../../src/support/group-by.ts";
import { lacks } from "../helpers/needs.ts";
import {
  agrees,
  compareWithServer,
  incompleteSnapshot,
  savedData,
  type Comparison,
} from "../integration/runtime/backup/corruptions.ts";
import { debianRelease } from "../integration/runtime/backup/ensemble.ts";
import { otherReleases } from "./harness/zookeeper-releases.ts";

const count = 200;

const setups = [
  { release: debianRelease, settings: "", share: 0.8 },
  { release: debianRelease, settings: "snapshot.compression.method = gz", share: 0.1 },
  { release: debianRelease, settings: "snapshot.compression.method = snappy", share: 0.1 },
  ...otherReleases.map((release) => ({ release, settings: "", share: 0.1 })),
].map((setup, index) => ({ ...setup, firstSeed: 1000 * index }));

/** Only a digest can show that a snapshot includes transactions that are in no log. Versions before 3.6 have none. */
function isUnprovable({ server, verdict }: Comparison): boolean {
  return server === "complete" && /^no .* transactions are missing/.test(verdict);
}

describe.skipIf(lacks("root", "util-linux", "java", "zookeeper"))("the load check", () => {
  test.each(setups)("agrees with ZooKeeper $release.version $settings", async ({ share, firstSeed, ...setup }) => {
    const saved = await savedData(setup);
    const results: Comparison[] = [];
    while (results.length < share * count) results.push(await compareWithServer(saved, firstSeed + results.length));
    results.push(await compareWithServer(saved, incompleteSnapshot));
    const isExcused = (each: Comparison): boolean => /^3\.[45]\./.test(setup.release.version) && isUnprovable(each);
    const outcomes = groupBy(results, (each) => (isExcused(each) ? "complete, but rejected" : each.server));
    console.log(
      setup.release.version,
      setup.settings,
      ...Array.from(outcomes, ([name, all]) => `${all.length} ${name}`),
    );
    expect(results.filter((each) => !agrees(each) && !isExcused(each))).toEqual([]);
  });
});

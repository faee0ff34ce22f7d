// While the servers of an ensemble disagree, a run that could spread the wrong data requires consent. z1 is the leader.
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { temporaryFolder } from "../helpers/folder.ts";
import { lacks } from "../helpers/needs.ts";
import { simulate } from "./driver.ts";

const ensemble = (count: number, settings = ""): string => `cluster c { os = debian12 }
node z[1..${count}] at 10.0.0.[1..${count}]
ensemble main on z* { ${settings} }
`;
const deployed = { source: ensemble(3) };
const changed = { source: ensemble(3, "autopurge.snapRetainCount = 5") };
const replaced = ensemble(3, "ids = { z1: 1, z2: 2, z4: 4 }").replaceAll("[1..3]", "[1,2,4]");
const [follower, leader] = [{ diverged: ["z2"] }, { diverged: ["z1"] }];
const resync = (host: string) => ({ variables: { mesosc_resync: `${host}:zookeeper` } });
const saying = (text: string): unknown => expect.stringContaining(text);
const refused = (text: string) => ({ status: 2, changed: [], output: saying(text) });
const passes = { status: 0, consents: [] };
const asks = { consents: ["data-loss"] };

/** The events of table.py, and the result of the last one. */
const cases: Readonly<Record<string, readonly [events: readonly object[], expected: object]>> = {
  "the playbook refuses a rolling restart": [[deployed, { ...changed, ...follower }], refused("mesosc_confirm=main")],
  "the playbook continues after the confirmation": [
    [deployed, { ...changed, ...follower, variables: { mesosc_confirm: "main" } }],
    { status: 0, ...asks },
  ],
  "`apply` asks for consent": [[deployed, { ...changed, ...follower, isApply: true, isReviewed: true }], asks],
  "a run without steps passes": [[deployed, follower], passes],
  "a joining server is refused": [[deployed, { source: ensemble(5), ...leader }], refused("resync=z1:zookeeper")],
  "the resync of a good server is refused": [
    [deployed, { ...leader, ...resync("z3") }],
    refused("mesosc_resync=z1:zookeeper to replace"),
  ],
  "the resync of a diverged follower passes": [[deployed, { ...follower, ...resync("z2") }], passes],
  "the resync of a diverged leader passes": [[deployed, { ...leader, ...resync("z1") }], passes],
  "the resync passes with a pending change": [[deployed, { ...changed, ...leader, ...resync("z1") }], passes],
  "the resync of one of two culprits passes": [
    [{ source: ensemble(5) }, { diverged: ["z2", "z3"], ...resync("z2") }],
    passes,
  ],
  "old counts require no consent": [[deployed, { ...leader, ...resync("z1") }, changed], passes],
  "no culprit is named without a third server": [
    [deployed, { ...changed, ...follower, stopped: ["z3"] }],
    refused("to find the server with the wrong data"),
  ],
  "a server without digests confirms nothing": [
    [{ source: ensemble(3, "on z3 { digest.enabled = false }") }, { ...follower, ...resync("z2") }],
    refused("to find the server with the wrong data"),
  ],
  "the gate stops a run during which a server diverges": [
    [deployed, { ...changed, diverges: ["z2", "before the restart of zookeeper on z3"] }],
    { status: 2, changed: ["change z2"], output: saying("z2 counted digest mismatches") },
  ],
  "`restart` asks for consent": [[deployed, { maintain: "restart", ...follower }], asks],
  "stopping the leader asks for consent": [[deployed, { maintain: "stop z1", ...follower }], asks],
  "stopping the diverged follower passes": [[deployed, { maintain: "stop z2", ...follower }], passes],
  "`start` passes if the leader's data is confirmed": [
    [{ source: ensemble(5) }, { maintain: "stop z3" }, { maintain: "start z3", ...follower }],
    passes,
  ],
  "`start` asks for consent otherwise": [
    [deployed, { maintain: "stop z3" }, { maintain: "start z3", ...leader }],
    asks,
  ],
  "a leaving server that keeps voting is compared": [
    [deployed, { source: replaced, diverged: ["z3"] }],
    refused("counted digest mismatches"),
  ],
  "a resync that follows other steps is advised on its own": [
    [deployed, { source: ensemble(5), ...follower, ...resync("z2") }],
    refused("With the cluster file that is deployed"),
  ],
};

describe.skipIf(lacks("python3"))("with a diverged server", () => {
  const folder = temporaryFolder({}, afterAll);
  let results: readonly (readonly { readonly output: string }[])[] = [];

  beforeAll(async () => {
    const nodes = Object.fromEntries([1, 2, 3, 4, 5].map((number) => [`z${number}`, `10.0.0.${number}`]));
    results = await simulate({ do: "run_cases", folder, nodes, cases: Object.values(cases).map(([events]) => events) });
  });

  test.for(Object.entries(cases).map(([name, [, expected]], index) => ({ name, expected, index })))(
    "$name",
    ({ expected, index }) => {
      const result = results[index]?.at(-1);
      expect(result, result?.output).toMatchObject(expected);
    },
  );
});

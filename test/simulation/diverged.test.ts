// While the servers of an ensemble disagree, a run that could spread the wrong data requires consent, and a run that ends that
// way fails. z1 is the leader.
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { temporaryFolder } from "../helpers/folder.ts";
import { lacks } from "../helpers/needs.ts";
import { simulate } from "./driver.ts";

const ensemble = (count: number, settings = ""): string => `cluster c { os = debian12  firewall = none }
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
const fails = (pattern: RegExp) => ({ status: 2, output: expect.stringMatching(pattern) as unknown, locked: [] });
const asks = { consents: ["data-loss"] };
const stopsLeader = [deployed, { maintain: "stop z3" }, { maintain: "stop z1", ...leader }];

/** The events of table.py, and the result of the last one. */
const cases: Readonly<Record<string, readonly [events: readonly object[], expected: object]>> = {
  "the playbook refuses a rolling restart": [[deployed, { ...changed, ...follower }], refused("mesosc_confirm=main")],
  "the playbook continues after the confirmation": [
    [deployed, { ...changed, ...follower, variables: { mesosc_confirm: "main" } }],
    { changed: ["change z1", "change z2", "change z3"], ...asks, ...fails(/has finished.*different data/s) },
  ],
  "`apply` asks for consent": [[deployed, { ...changed, ...follower, isApply: true }], asks],
  "a run without steps fails": [[deployed, follower], fails(/2 of 3 healthy; z2 has diverged/)],
  "`apply` without steps fails": [
    [deployed, { ...follower, isApply: true }],
    { status: 2, next: saying("resync=z2:zookeeper") },
  ],
  "so does its dry run": [[deployed, { ...follower, check: true }], fails(/z2 has diverged/)],
  "a joining server is refused": [[deployed, { source: ensemble(5), ...leader }], refused("resync=z1:zookeeper")],
  "the resync of a good server is refused": [
    [deployed, { ...leader, ...resync("z3") }],
    refused("mesosc_resync=z1:zookeeper to replace"),
  ],
  "the resync of a diverged follower passes": [[deployed, { ...follower, ...resync("z2") }], passes],
  "the resync of a diverged leader passes": [[deployed, { ...leader, ...resync("z1") }], passes],
  "the resync passes with a pending change": [[deployed, { ...changed, ...leader, ...resync("z1") }], passes],
  "the resync of one of two culprits ends with the advice for the other": [
    [{ source: ensemble(5) }, { diverged: ["z2", "z3"], ...resync("z2") }],
    { consents: [], ...fails(/Resynced zookeeper on z2.*resync=z3:zookeeper/s) },
  ],
  "the resync of the other culprit passes": [
    [{ source: ensemble(5) }, { diverged: ["z2", "z3"], ...resync("z2") }, resync("z3")],
    passes,
  ],
  "old counts require no consent": [[deployed, { ...leader, ...resync("z1") }, changed], passes],
  "old counts don't fail a run if no write can be compared": [
    [deployed, { ...leader, ...resync("z1") }, { isIdle: true }],
    { ...passes, output: expect.stringMatching(/^(?!.*different data).*Not checked: .*predate this run/s) as unknown },
  ],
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
  "`start` needs no consent if the leader's data is confirmed": [
    [{ source: ensemble(5) }, { maintain: "stop z3" }, { maintain: "start z3", ...follower }],
    { consents: [], output: saying("Started zookeeper on z3") },
  ],
  "`start` fails if the server returns with different data": [
    [{ source: ensemble(5) }, { maintain: "stop z3" }, { maintain: "start z3", diverged: ["z3"] }],
    { ...fails(/4 of 5 healthy; z3 has diverged/), next: saying("resync=z3:zookeeper") },
  ],
  "the advice after that `start` works": [
    [{ source: ensemble(5) }, { maintain: "stop z3" }, { maintain: "start z3", diverged: ["z3"] }, resync("z3")],
    { ...passes, output: saying("5 of 5 healthy") },
  ],
  "a rollout fails if its last server diverges": [
    [deployed, { ...changed, diverges: ["z1", "after the change on z1 in the restart of zookeeper"] }],
    fails(/z1 has diverged.*resync=z1:zookeeper/s),
  ],
  "`restart` fails if its last server diverges": [
    [deployed, { maintain: "restart", diverges: ["z1", "after the restart_service on z1 in the cycle of zookeeper"] }],
    fails(/z1 has diverged/),
  ],
  "a server without digests isn't taken for equal": [
    [{ source: ensemble(3, "on z3 { digest.enabled = false }") }, { maintain: "restart z2" }],
    { ...passes, output: saying("Not checked: whether zookeeper on z3 has the same data") },
  ],
  "no server is compared with a leader without digests": [
    [{ source: ensemble(3, "on z1 { digest.enabled = false }") }, { maintain: "restart z2" }],
    { ...passes, output: saying("Not checked: whether zookeeper on z1, z2 and z3 has the same data") },
  ],
  "servers with equal digests get no warning": [
    [deployed, changed],
    { ...passes, output: expect.not.stringContaining("Not checked") as unknown },
  ],
  "`start` asks for consent otherwise": [
    [deployed, { maintain: "stop z3" }, { maintain: "start z3", ...leader }],
    asks,
  ],
  "stopping the leader gives no advice to start a server": [
    [deployed, { maintain: "stop z3" }, { maintain: "stop z1", ...leader }],
    { status: 0, output: expect.not.stringContaining("mesosc start") as unknown },
  ],
  "starting a leader that was stopped during a disagreement asks for consent": [
    [...stopsLeader, { maintain: "start" }],
    asks,
  ],
  "the other servers start without consent, and the leader is resynced": [
    [...stopsLeader, { maintain: "start z3" }, resync("z1")],
    { ...passes, output: saying("3 of 3 healthy") },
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

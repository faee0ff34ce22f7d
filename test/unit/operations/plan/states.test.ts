// The plans for changes whose intermediate states are unhealthy without extra steps.
import { expect, test } from "vitest";
import { stepsBetween as plan } from "../../../helpers/plan.ts";

const ensemble = (
  release: string,
  count: number,
  more = "",
): string => `cluster c { versions { zookeeper = ${release} } }
node z[1..${count}] at 10.0.0.[1..${count}]
ensemble main on z* { packaging = tarball  ${more} }
`;

const mesos = (
  versions: string,
  masters = "",
  agents = "",
  more = "",
): string => `cluster c { versions { ${versions} } }
node m[1..3] at 10.0.0.[1..3]
node a[1..9] at 10.0.1.[1..9]
ensemble main on m*
masters on m* { ${masters} }
agents on a* { ${agents} } ${more}
framework marathon on m[1..2]
`;

const stores = 'ssl.quorum.keyStore.location = "/k"  ssl.quorum.trustStore.location = "/t"';
const login = (secret: string) => `{ principal: a, secret: "${secret}" }`;
const logins = (secret: string) => `authenticate_agents = true  credentials = [${login(secret)}]`;

test("servers with ZOOKEEPER-3829 are upgraded before others join", () => {
  expect(plan(ensemble("3.6.1", 3), ensemble("3.6.1", 5))).toContain("upgrade to 3.6.2 or newer first");
  expect(plan(ensemble("3.6.2", 3), ensemble("3.6.2", 5))).not.toContain("upgrade");
});

test.each([
  ["TLS between servers", "3.8.4", `${stores}  sslQuorum = true`],
  ["an upgrade from 3.4", "3.4.14", ""],
  ["mandatory authentication", "3.8.4", 'users { kafka = "s3cret" }'],
])("a data move keeps the phases of %s, and happens in the first", (_, version, settings) => {
  const steps = (more: string) => plan(ensemble(version, 3), ensemble("3.8.4", 3, `${settings}  ${more}`));
  const move = /; the rollout copies [^;\n]*/g;
  const withMove = steps('dataLogDir = "/srv/log"');
  expect(withMove.replace(move, "")).toBe(steps(""));
  expect(withMove.split("\n")[0]?.match(move)).toEqual(withMove.match(move));
  expect(withMove.split("\n").length).toBeGreaterThan(1);
});

test("servers restart once more for each state in which they accept each other", () => {
  const tls = ensemble("3.8.4", 3, `${stores}  sslQuorum = true`);
  expect(plan(ensemble("3.8.4", 3), tls)).toMatchInlineSnapshot(`
    "1  zookeeper: rolling restart of z[1..3] with \`sslQuorum = false\` and \`portUnification = true\`, leader last; after that, servers accept connections with and without TLS
    2  zookeeper: rolling restart of z[1..3] with \`portUnification = true\`, leader last; after that, servers use TLS
    3  zookeeper: rolling restart of z[1..3] with \`portUnification = false\`, leader last"
  `);
  // Halfway through, the plan has only the remaining steps.
  const half = ensemble("3.8.4", 3, `${stores}  portUnification = true`);
  expect(plan(half, tls).split("\n")).toHaveLength(2);
  const logged = ensemble(
    "3.8.4",
    3,
    'quorum.auth.enableSasl = true  quorum.auth.learnerRequireSasl = true  quorum.auth.serverRequireSasl = true  java.security.auth.login.config = "/j"',
  );
  expect(plan(ensemble("3.8.4", 3), logged).split("\n")).toHaveLength(3);
});

test("servers with dynamic reconfiguration ignore the list in their files, unless they start once without it", () => {
  const dynamic = (count: number) => ensemble("3.8.4", count, "reconfigEnabled = true");
  expect(plan(dynamic(3), dynamic(5))).toMatchInlineSnapshot(`
    "1  zookeeper: full restart of z[1..3] with \`reconfigEnabled = false\` (a few seconds of downtime); after that, servers read the server list from their configuration files
    2  zookeeper: start z[4..5] with \`reconfigEnabled = false\` one at a time; after that, servers read the server list from their configuration files
    3  zookeeper: rolling restart of z[1..5] with \`reconfigEnabled = true\`, leader last"
  `);
  expect(plan(dynamic(3), ensemble("3.8.4", 5)).split("\n")).toHaveLength(2);
  expect(plan(ensemble("3.8.4", 5), dynamic(3)).split("\n")).toHaveLength(2);
});

test("servers of 3.4 may have no snapshot", () => {
  expect(plan(ensemble("3.4.14", 3), ensemble("3.8.4", 3))).toMatchInlineSnapshot(`
    "1  zookeeper: install 3.8.4 during a rolling restart of z[1..3] with \`snapshot.trust.empty = true\`, leader last; after that, every server has a snapshot
    2  zookeeper: rolling restart of z[1..3] with \`snapshot.trust.empty = false\`, leader last"
  `);
});

test("a new election port causes only brief downtime", () => {
  expect(plan(ensemble("3.8.4", 3), ensemble("3.8.4", 3, "electionPort = 3999"))).toMatchInlineSnapshot(
    `"1  zookeeper: full restart of z[1..3] (a few seconds of downtime)"`,
  );
});

test("clients are updated before the plaintext port closes", () => {
  const more = `secureClientPort = 2281  serverCnxnFactory = org.apache.zookeeper.server.NettyServerCnxnFactory  ssl.keyStore.location = "/k"  ssl.trustStore.location = "/t"`;
  expect(plan(ensemble("3.8.4", 3), ensemble("3.8.4", 3, `clientPort = 0  ${more}`))).toMatchInlineSnapshot(
    `
    "1  zookeeper: rolling restart of z[1..3] with the previous \`clientPort\`, leader last; after that, clients can use both ports; the rollout pauses here: update the clients, then run it again
    2  zookeeper: rolling restart of z[1..3] without the previous \`clientPort\`, leader last"
  `,
  );
});

test("masters that ignore the old agents need an intermediate version", () => {
  const [before, after] = [mesos("mesos = 0.28.3  marathon = 1.3.6"), mesos("mesos = 1.4.1  marathon = 1.3.6")];
  expect(plan(before, after)).toContain("roll out mesos 1.0.4 first");
  const allowed = after.replace("agents on", "# mesosc: allow way-unsafe at night\nagents on");
  expect(plan(before, allowed)).toContain("\nallowed between steps 1 and 2, agents run Mesos 0.28.3");
  expect(plan(before, mesos("mesos = 1.0.4  marathon = 1.3.6"))).not.toContain("between");
});

test("old instances of Marathon stop before a new one converts the state", () => {
  const plans = plan(mesos("mesos = 1.4.1  marathon = 1.3.6"), mesos("mesos = 1.4.1  marathon = 1.4.0"));
  expect(plans).toMatchInlineSnapshot(`
    "1  marathon: stop m[1..2], because old and new instances must not run together
    2  marathon: install 1.4.0 during a rolling restart of m[1..2]"
  `);
});

test("masters require authentication only after all agents have credentials", () => {
  const after = mesos("mesos = 1.4.1  marathon = 1.4.13", logins("12345678"), `credential = ${login("12345678")}`);
  expect(plan(mesos("mesos = 1.4.1  marathon = 1.4.13"), after)).toMatchInlineSnapshot(`
    "1  mesos-master: rolling restart of m[1..3] with \`authenticate_agents = false\`, leader last; after that, agents can authenticate; this interrupts marathon (its leader exits when another master is elected)
    2  mesos-slave: rolling restart of a[1..9]
    3  mesos-master: rolling restart of m[1..3] with \`authenticate_agents = true\`, leader last; this interrupts marathon (its leader exits when another master is elected)"
  `);
  // After an interrupted rollout, the agents still come first.
  const half = mesos("mesos = 1.4.1  marathon = 1.4.13", logins("12345678").replace("= true", "= false"));
  expect(plan(half, after)).toMatchInlineSnapshot(`
    "1  mesos-slave: rolling restart of a[1..9]
    2  mesos-master: rolling restart of m[1..3] with \`authenticate_agents = true\`, leader last; this interrupts marathon (its leader exits when another master is elected)"
  `);
});

test("a new password is rejected until the agent has it", () => {
  const [before, after] = ["12345678", "87654321"].map((secret) =>
    mesos("mesos = 1.4.1  marathon = 1.4.13", logins(secret), `credential = ${login(secret)}`),
  );
  expect(plan(before ?? "", after ?? "")).toContain("add a second principal with the new password");
});

test("a single master's registry is copied to the new masters", () => {
  const before = mesos("mesos = 1.11.0").replace("masters on m*", "masters on m1");
  expect(plan(before, mesos("mesos = 1.11.0"))).toContain(
    "stop m1, and copy `replicated_log` in its `work_dir` to m[2..3]",
  );
});

test("a change that triggers several transition rules follows all of them", () => {
  const more = `${stores}  sslQuorum = true  electionPort = 3999`;
  expect(plan(ensemble("3.8.4", 3), ensemble("3.8.4", 3, more))).toMatchInlineSnapshot(`
    "1  zookeeper: full restart of z[1..3] with \`sslQuorum = false\` and \`portUnification = true\` (a few seconds of downtime); after that, servers accept connections with and without TLS
    2  zookeeper: rolling restart of z[1..3] with \`portUnification = true\`, leader last; after that, servers use TLS
    3  zookeeper: rolling restart of z[1..3] with \`portUnification = false\`, leader last"
  `);
  const before = mesos("mesos = 1.4.1  marathon = 1.4.13").replace("masters on m*", "masters on m1");
  const after = mesos("mesos = 1.4.1  marathon = 1.4.13", logins("12345678"), `credential = ${login("12345678")}`);
  expect(plan(before, after)).toMatchInlineSnapshot(`
    "1  mesos-master: stop m1, and copy \`replicated_log\` in its \`work_dir\` to m[2..3]; this interrupts marathon (its leader exits when another master is elected)
    2  mesos-master: start m[1..3] with \`authenticate_agents = false\` together, and wait until all are healthy; after that, agents can authenticate
    3  mesos-slave: rolling restart of a[1..9]
    4  marathon: restart m2, and wait until it responds to /ping
    5  mesos-master: rolling restart of m[1..3] with \`authenticate_agents = true\`, leader last; this interrupts marathon (its leader exits when another master is elected)"
  `);
});

test("voters join and leave in phases, so that the voters with the data always have a majority", () => {
  const masters = (count: number) => `cluster c { }
node m[1..${count}] at 10.0.0.[1..${count}]
node z[1..3] at 10.0.1.[1..3]
ensemble main on z*
masters on m*
`;
  expect(plan(masters(3), masters(7))).toMatchInlineSnapshot(`
    "1  mesos-master: full restart of m[1..3] with \`quorum = 3\` (a few seconds of downtime)
    2  mesos-master: start m[4..5] with \`quorum = 3\` one at a time
    3  mesos-master: rolling restart of m[1..5], leader last
    4  mesos-master: start m[6..7] one at a time"
  `);
  expect(plan(masters(5), masters(9))).toMatchInlineSnapshot(`
    "1  mesos-master: rolling restart of m[1..5] with \`quorum = 4\`, leader last
    2  mesos-master: start m[6..7] with \`quorum = 4\` one at a time
    3  mesos-master: rolling restart of m[1..7], leader last
    4  mesos-master: start m[8..9] one at a time"
  `);
  expect(plan(masters(7), masters(3))).toMatchInlineSnapshot(`
    "1  mesos-master: stop m[4..6] one at a time
    2  mesos-master: restart the leader among m[1..3], m7, so that the next one rewrites the registry before the quorum is lowered (a few seconds of downtime)
    3  mesos-master: stop m7 (downtime until the next step)
    4  mesos-master: full restart of m[1..3] (a few seconds of downtime)"
  `);
  expect(plan(masters(3), masters(5)).split("\n")).toHaveLength(2);
  expect(plan(masters(5), masters(3)).split("\n")).toHaveLength(3);
  expect(plan(masters(7), masters(5))).toMatchInlineSnapshot(`
    "1  mesos-master: stop m[6..7] one at a time
    2  mesos-master: restart the leader among m[1..5], so that the next one rewrites the registry before the quorum is lowered
    3  mesos-master: rolling restart of m[1..5], leader last"
  `);
  const others = masters(5).replace("masters on m*", "masters on m1, m4, m5");
  expect(plan(masters(3), others)).toMatchInlineSnapshot(`
    "1  mesos-master: stop m2
    2  mesos-master: start m4 with \`quorum = 2\`, and wait until it has recovered its log
    3  mesos-master: stop m3
    4  mesos-master: start m5, and wait until it has recovered its log"
  `);
  expect(plan(ensemble("3.8.4", 3), ensemble("3.8.4", 7))).toMatchInlineSnapshot(`
    "1  zookeeper: start z4, and wait until \`srvr\` reports its mode
    2  zookeeper: rolling restart of z[1..3], leader last
    3  zookeeper: start z5, and wait until \`srvr\` reports its mode
    4  zookeeper: rolling restart of z[1..5], leader last
    5  zookeeper: start z[6..7] one at a time"
  `);
  expect(plan(ensemble("3.8.4", 7), ensemble("3.8.4", 3))).toMatchInlineSnapshot(`
    "1  zookeeper: stop z[4..7] one at a time (downtime until the next step)
    2  zookeeper: full restart of z[1..3] (a few seconds of downtime)"
  `);
  expect(plan(ensemble("3.8.4", 5), ensemble("3.8.4", 3)).split("\n")).toHaveLength(2);
});

test.each([
  ["m[1..3]", "m[3..4]", ["stop m1", "start m4 with `quorum = 2`", "stop m2"]],
  ["m[3..4]", "m[1..3]", ["start m1 with `quorum = 2`", "stop m4", "start m2"]],
])("masters on %s move to %s in phases, and each new one gets the log first", (before, after, steps) => {
  const masters = (nodes: string) => `cluster c { }
node m[1..4] at 10.0.0.[1..4]
ensemble main on m[1..3]
# mesosc: allow masters-even only for a while
masters on ${nodes}
`;
  const waits = (step: string) => (step.startsWith("start") ? ", and wait until it has recovered its log" : "");
  expect(plan(masters(before), masters(after)).split("\n")).toEqual(
    steps.map((step, index) => `${index + 1}  mesos-master: ${step}${waits(step)}`),
  );
});

test("with weights, the number of servers doesn't determine a majority", () => {
  const weighted = (count: number, more: string): string =>
    ensemble("3.8.4", count, `group.1 = "${["1", "2", "3", "4", "5"].slice(0, count).join(":")}"  ${more}`);
  const restart = (more: string): string => plan(weighted(3, more), weighted(3, `${more}  tickTime = 3000`));
  expect(restart("")).toBe("1  zookeeper: rolling restart of z[1..3], leader last");
  // Without the first one, the others have 2 of 12 votes.
  expect(restart("weight.1 = 10")).toBe("1  zookeeper: full restart of z[1..3] (a few seconds of downtime)");
  expect(plan(weighted(3, ""), weighted(5, ""))).toContain("the old and the new servers can each form a majority");
  expect(plan(weighted(3, ""), weighted(3, "weight.1 = 2"))).toContain("each form a majority");
  expect(plan(weighted(3, ""), weighted(3, "").replace(/^ensemble [^]*/m, ""))).not.toContain("each form a majority");
});

test("masters with a new ZooKeeper path can't find the masters with the old one", () => {
  const masters = (path: string): string =>
    mesos("mesos = 1.11.0", `zk = "zk://10.0.0.1:2181,10.0.0.2:2181,10.0.0.3:2181/${path}"`);
  expect(plan(masters("mesos"), masters("other"))).toContain(
    "mesos-master: full restart of m[1..3] (a few seconds of downtime)",
  );
});

test("before 3.5, a server with a lower ID joins after the other servers list it", () => {
  const servers = (release: string, ids: string): string => `cluster c { versions { zookeeper = ${release} } }
node old[1..2] at 10.0.0.[1..2]
node new[1..2] at 10.0.1.[1..2]
node z[1..2] at 10.0.2.[1..2]
# mesosc: allow ensemble-even on the way to an odd number
ensemble main on ${ids.replace(/: \d/g, "")} { packaging = tarball  ids = { ${ids} } }
`;
  const steps = (release: string): readonly string[] =>
    plan(servers(release, "old1: 1, old2: 2, z1: 3, z2: 4"), servers(release, "new1: 1, new2: 2, z1: 3, z2: 4"))
      .split("\n")
      .slice(-2);
  expect(steps("3.4.14")[0]).toContain("full restart of new1, z[1..2] (a few seconds of downtime)");
  expect(steps("3.4.14")[1]).toContain("start new2");
  expect(steps("3.5.9")[0]).toContain("start new2");
  expect(steps("3.5.9")[1]).toContain("rolling restart of new1, z[1..2]");
});

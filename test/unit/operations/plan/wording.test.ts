// A plan states what happens, what performs it, and what the operator has to do.
import { expect, test } from "vitest";
import { prose } from "../../../../src/support/markdown.ts";
import { printPlan } from "../../../../src/operations/plan/output/print-plan.ts";
import { planBetween, stepsBetween } from "../../../helpers/plan.ts";

const ensemble = (settings: string, release = "3.8.4", count = 3): string => `
cluster c { os = debian12  versions { zookeeper = ${release} } }
node z[1..${count}] at 10.0.0.[1..${count}]
ensemble main on z* { packaging = kafka  ${settings} }
`;

const mesos = (marathon: string, agents = "a1"): string => `
cluster c { versions { mesos = 1.9.0  marathon = 1.8.222 } }
node m[1..3] at 10.0.0.[1..3]
node a[1..2] at 10.0.1.[1..2]
ensemble main on m*
masters on m*
agents on ${agents}
framework marathon on m[1..2] { ${marathon} }
`;

const text = (before: string, after: string): string => printPlan(planBetween(before, after), "text");
const markdown = (before: string, after: string): string => printPlan(planBetween(before, after), "markdown");
const users = "users { kafka = s3cret1 }";

test("each setting has a line, with its whole value and the name in the cluster file", () => {
  const [table] = text(ensemble(""), ensemble(users, "3.8.4", 5)).split("\n\n");
  expect(table).toMatchInlineSnapshot(`
    "z[1..3]  zookeeper  +2 servers  restart
                        users added
                        authProvider.sasl = org.apache.zookeeper.server.auth.SASLAuthenticationProvider
                        sessionRequireClientSASLAuth false → true
    z[4..5]  zookeeper  new         start"
  `);
  expect(markdown(ensemble(""), ensemble("tickTime = 3000  maxClientCnxns = 9"))).toMatch(/→ \d+`<br>`/);
});

test("the effects are in one column, however long a change is", () => {
  const wide = text(mesos(""), mesos(`hostname = "${"long.".repeat(14)}\${node.name}"`, "a*")).split("\n\n")[0] ?? "";
  const columns = wide.split("\n").map((line) => line.search(/ {2}(restart|start)/));
  expect(new Set(columns).size).toBe(1);
  expect(columns[0]).toBeGreaterThan(90);
});

test("the playbook stops once for the clients, and the last step names the settings that it enables", () => {
  const stores = 'ssl.quorum.keyStore.location = "/k"  ssl.quorum.trustStore.location = "/t"';
  const after = ensemble(`${users}  sslQuorum = true  ${stores}`);
  expect(stepsBetween(ensemble(""), after)).toMatchInlineSnapshot(`
    "1  zookeeper: rolling restart of z[1..3] with \`sessionRequireClientSASLAuth = false\`, \`sslQuorum = false\` and \`portUnification = true\`, leader last; after that, servers accept clients with and without credentials, and servers accept connections with and without TLS
    2  zookeeper: rolling restart of z[1..3] with \`sessionRequireClientSASLAuth = false\` and \`portUnification = true\`, leader last; after that, servers accept clients with and without credentials, and servers use TLS; the rollout pauses here: update the clients, then run it again
    3  zookeeper: rolling restart of z[1..3] with \`sessionRequireClientSASLAuth = true\` and \`portUnification = false\`, leader last"
  `);
  expect(text(ensemble(""), after)).toContain(
    "zookeeper: when the rollout pauses, configure all clients with credentials",
  );
});

test("without a pause, the clients get their credentials before the step that requires them", () => {
  const plan = text(ensemble(`${users}  sessionRequireClientSASLAuth = false`), ensemble(users));
  expect(plan).not.toContain("pauses");
  expect(plan).toMatch(/before step 1\W+configure all clients with credentials/);
});

test("a step that copies state mentions the copy", () => {
  expect(text(ensemble(""), ensemble('dataDir = "/data"'))).toContain(
    "; the rollout copies the state of each stopped service to its new `dataDir`\n",
  );
});

test("a new agent registers for the first time", () => {
  expect(text(mesos(""), mesos("", "a*"))).toContain("start a2, and wait until it has registered\n");
});

test("a version that ships with another product is installed with that product", () => {
  const known = text(ensemble("", "3.8.3"), ensemble("", "3.8.4"));
  expect(known).toContain("install a version of kafka that includes 3.8.4 (such as 3.7.1) during a rolling restart");
  expect(known).not.toContain("no known version");
  const unbundled = ensemble("", "3.9.3").replace("cluster", "# mesosc: allow release-unpackaged new jar files\n$&");
  expect(text(ensemble("", "3.8.3"), unbundled)).toContain("no known version of kafka includes 3.9.3");
});

test("a data move is a warning, and isn't reported as blocked", () => {
  const moved = markdown(ensemble(""), ensemble('dataDir = "/srv/zookeeper"'));
  expect(moved).toMatch(/^### Warnings\n\n- \*\*state-moved/);
  expect(moved).not.toMatch(/blocked/i);
});

test("Markdown starts with the blockers and their help", () => {
  expect(markdown(mesos(""), mesos("mesos_authentication_principal = apps"))).toMatchInlineSnapshot(`
    "### Blocked

    - **principal-changed**: framework marathon on m1 and m2 changes its principal, so the masters will reject it
      - help: start a new instance with the new principal and its own ZooKeeper path, and migrate the apps or jobs to it; or leave this framework without credentials, and let the masters accept unauthenticated frameworks

    ### Changes

    | nodes | service | change | effect |
    | --- | --- | --- | --- |
    | \`m[1..2]\` | \`marathon\` | \`mesos_authentication_principal = apps\` | restart, after which the masters reject it |

    ### Steps

    1. \`marathon\`: rolling restart of \`m[1..2]\`

    0 nodes to add, 2 to change, 0 to remove. 2 restarts. 1 change is blocked; see above.
    "
  `);
});

test("a value in a manual action is no markup", () => {
  expect(markdown(ensemble(""), ensemble('jvm { home = "/opt/@all/_jdk_" }'))).toContain(
    "or newer in `/opt/@all/_jdk_` on `z[1..3]` first",
  );
});

test("nothing in a message is markup, a link or a mention", () => {
  expect(prose("set `a` to /x_y_, not @all <b> www.example.com ` 1.9.0.")).toBe(
    "set `a` to `/x_y_`, not `@all` `<b>` `www.example.com` `` ` `` 1.9.0.",
  );
});

// tasks-unrestricted stays until the firewall or the settings have closed every interface that runs or kills tasks.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { describe as describeDiagnostic } from "../../../../../src/compiler/diagnostics/describe.ts";
import { linkedBuiltinTargets } from "../../../../../src/compiler/workspace/workspace.ts";
import { diagnosticsOf } from "../../../../helpers/analyze.ts";

const guide = readFileSync(join(import.meta.dirname, "../../../../../docs/mesos/security.md"), "utf8");
const example = /```mesos\n(# file: [^]*?)```/.exec(guide)?.[1] ?? "";
/** Without the firewall, only the settings close the interfaces. */
const secured = example.replace("firewall = nftables", "firewall = none");
const names = "OPERATOR_SECRET AGENT_SECRET MARATHON_SECRET ZK_SECRET QUORUM_SECRET EXECUTOR_KEY MESOS_SECRET".split(
  " ",
);
const environment = {
  ...Object.fromEntries(names.map((name) => [name, "Xk7Qm2pLw9"])),
  MARATHON_LOGIN: "a:Xk7Qm2pLw9",
  USER_AND_PASSWORD: "a:Xk7Qm2pLw9",
};

function noticesOf(source: string, withoutSecrets = false) {
  const all = diagnosticsOf(source, { environment, withoutSecrets });
  expect(all.filter(({ code }) => code.severity === "error").map((each) => describeDiagnostic(each).message)).toEqual(
    [],
  );
  return all.filter(({ code }) => code.code === "tasks-unrestricted");
}

const messagesOf = (source: string, withoutSecrets?: boolean): readonly string[] =>
  noticesOf(source, withoutSecrets).map((each) => describeDiagnostic(each).message);

const plain = (cluster = "", rest = ""): string => `cluster c { os = debian12  ${cluster} }
node m[1..3] at 192.0.2.[1..3]
node a1 at 192.0.2.4
ensemble main on m*
masters on m*
agents on a1
${rest}`;

test("the guide's example closes every interface, also without its secrets", () => {
  expect(messagesOf(secured)).toEqual([]);
  expect(messagesOf(secured, true)).toEqual([]);
});

test.each([
  [/authenticate_agents += true/, "masters", "`authenticate_agents`"],
  [/authenticate_frameworks += true/, "masters", "`authenticate_frameworks`"],
  [/authenticate_http_frameworks += true/, "masters", "`authenticate_http_frameworks`"],
  [/authenticate_http_readwrite {2,}= true/, "masters", "`authenticate_http_readwrite`"],
  [/authenticate_http_readwrite = true/, "agents", "`authenticate_http_readwrite`"],
  [/authenticate_http_executors = true/, "agents", "`authenticate_http_executors`"],
  [/http_credentials += secret.*/, "framework marathon", "`http_credentials`"],
  [/zk = .*\/mesos"/, "ensemble main", "credentials in `zk`"],
  [/zk = .*\/marathon"/, "ensemble main", "credentials in `zk`"],
  [/peer_users .*/, "ensemble main", "`peer_users`"],
])("without %s, the notice names it", (line, reached, missing) => {
  expect(messagesOf(secured.replace(line, ""))).toEqual([
    `anyone who can connect to ${reached} can run or kill tasks; missing: ${missing}`,
  ]);
});

test("an ensemble that skips ACLs opens the znodes again, and TLS closes its ports between servers", () => {
  expect(messagesOf(secured.replace("peer_users", "skipACL = yes  peer_users"))).toEqual([
    expect.stringContaining("`skipACL = no`"),
  ]);
  expect(messagesOf(secured.replace(/peer_users .*/, "tls = true  clientPort = 2181"), true)).toEqual([]);
});

test.each(["portUnification = true", "ssl.quorum.clientAuth = none"])(
  "TLS with %s doesn't close the ports between servers",
  (setting) => {
    const source = secured.replace(/peer_users .*/, `tls = true  clientPort = 2181  ${setting}`);
    expect(messagesOf(source, true)).toEqual([expect.stringMatching(/missing: `peer_users`$/)]);
  },
);

test.each([
  ["peer_users", "admin.serverPort = 8081", "ensemble main", "`admin.serverAddress = 127.0.0.1`"],
  ["peer_users", "environment { JMXPORT = 9010 }", "ensemble main", "`JMXAUTH`"],
  [
    "mesos_user",
    'jvm { options = ["-Dcom.sun.management.jmxremote.port=9010", "-Dcom.sun.management.jmxremote.authenticate=false"] }',
    "framework marathon",
    "`com.sun.management.jmxremote.authenticate`",
  ],
])("next to %s, %s is another way in, unless the firewall closes it", (next, settings, reached, missing) => {
  expect(messagesOf(secured.replace(next, `${settings}  ${next}`))).toEqual([
    `anyone who can connect to ${reached} can run or kill tasks; missing: ${missing}`,
  ]);
  expect(messagesOf(example.replace(next, `${settings}  ${next}`))).toEqual([]);
});

test("before Mesos 1.5, the page with the flags has to be closed too", () => {
  const source = secured
    .replace("1.11.0-0.9.0", "1.4.3")
    .replace("1.9.109", "1.5.15")
    .replace("jwt_secret_key", "executor_secret_key");
  expect(messagesOf(source)).toEqual([
    expect.stringMatching(/missing: `authenticate_http_readonly` \(masters and agents\)$/),
  ]);
});

test("the settings that the explanation lists close every interface", () => {
  const [, masters, agents, marathon] = (noticesOf(plain())[0]?.code.why.split("  - ") ?? []).map((item) =>
    item
      .match(/(?<=`)\w+ = [^`]+/g)
      ?.join("  ")
      .replaceAll("…", "marathon"),
  );
  const zk = (path: string): string => `zk = "zk://a:b@192.0.2.1:2181,192.0.2.2:2181,192.0.2.3:2181/${path}"`;
  const source = plain("", `framework marathon on m* { ${marathon}  ${zk("marathon")} }`)
    .replace("main on m*", 'main on m* { peer_users { a = secret("env:QUORUM_SECRET") } }')
    .replace("masters on m*", `masters on m* { ${masters}  ${zk("mesos")} }`)
    .replace("agents on a1", `agents on a1 { ${agents} }`);
  expect(messagesOf(source)).toEqual([]);
});

test("the firewall closes every interface, unless a client opens it to everyone", () => {
  const client = (at: string): string => `client operators at ${at} { uses = [masters] }`;
  expect(messagesOf(plain("firewall = nftables", client("10.9.0.0/24")))).toEqual([]);
  expect(messagesOf(plain("firewall = nftables", client("0.0.0.0/0")))).toEqual([
    "anyone who can connect to masters can run or kill tasks",
  ]);
  const [notice] = noticesOf(plain("firewall = nftables", client("0.0.0.0/0")));
  expect(notice && describeDiagnostic(notice).help).toMatch(/^close the gap in the firewall/);
});

test("a cluster whose listeners are bound to loopback has no open interface", () => {
  const source = "cluster c { os = debian12 }\nnode n at 127.0.0.1\nensemble main on n\nmasters on n\nagents on n";
  expect(messagesOf(source)).toEqual([]);
  expect(messagesOf(source.replace("main on n", "main on n { clientPortAddress = 0.0.0.0 }"))).toEqual([
    "anyone who can connect to ensemble main can run or kill tasks",
  ]);
});

test("the firewall doesn't cover an ensemble outside the cluster file", () => {
  const source = plain("firewall = nftables", "client operators at 10.9.0.0/24 { uses = [masters] }").replace(
    /ensemble.*\nmasters on m\*/,
    'masters on m* { zk = "zk://192.0.2.9:2181/mesos" }',
  );
  expect(messagesOf(source)).toEqual(["anyone who can connect to ZooKeeper can run or kill tasks"]);
});

test("the help names only the options of the version", () => {
  const helpIn = (version: string): string =>
    noticesOf(plain(`versions { mesos = ${version} }`))
      .map((each) => describeDiagnostic(each).help)
      .join();
  expect(helpIn("0.28.3")).toMatch(/`authenticate` for .*`authenticate_http` for .*`authenticate_slaves` for/);
  expect(helpIn("0.28.3")).not.toContain("missing in agents");
  expect(helpIn("1.2.3")).toMatch(/missing in agents: `authenticate_http_readwrite` for the operator API$/m);
});

test("the guide's table names every setting that the targets list", () => {
  const settings = [...linkedBuiltinTargets().daemons.values()].flatMap(({ taskAccess }) =>
    taskAccess.flatMap(({ until, missing }) => (until === undefined && !missing.includes("skipACL") ? missing : [])),
  );
  const table = guide.match(/^\|.*/gm)?.join("\n");
  expect(settings.filter((setting) => !table?.includes(setting))).toEqual([]);
});

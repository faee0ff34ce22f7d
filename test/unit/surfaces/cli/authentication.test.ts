// `peer_users`, `kerberos` and `client-config --acls`: diagnostics, plans and printed settings.
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { messageOf } from "../../../../src/compiler/diagnostics/describe.ts";
import { recordOf } from "../../../../src/compiler/record/record-of.ts";
import { requirementsOf } from "../../../../src/operations/preflight/requirements.ts";
import { specificAnalysisOf, specificDiagnosticsOf, type Given } from "../../../helpers/analyze.ts";
import { temporaryFolder, writeCluster } from "../../../helpers/folder.ts";
import { mesosc } from "../../../helpers/cli.ts";

const environment = { a: "a-secret", b: "b-secret", admin: "admin-secret", kafka: "kafka-secret", solr: "solr-secret" };
const section = (key: string, ...names: string[]): string =>
  `${key} { ${names.map((name) => `${name} = secret("env:${name}")`).join("  ")} }\n`;
const peers = (...names: string[]): string => section("peer_users", ...names);
const users = section("users", "admin", "kafka", "solr");
const kerberos = (more = "", principal = "zk/_HOST@LAB.TEST"): string =>
  `kerberos { principal = "${principal}"  keytab = "/k"  ${more} }\n`;
const cluster = (settings: string, at = "z[1..3].lab.test"): string =>
  `cluster c { os = debian12 }\nnode z[1..3] at ${at}\nensemble main on z* {\n${settings}\n}\n`;
const tarball = (version: string): string => `packaging = tarball  version = ${version}\n`;
const addresses = "10.0.0.[1..3]";
const findings = (text: string, given: Given = {}): readonly string[] =>
  specificDiagnosticsOf(text, { environment, ...given }).map((each) => `${each.code.severity} ${messageOf(each)}`);

describe("check", () => {
  test.each([
    peers("a"),
    peers("a", "b") + users,
    peers("a") + users + tarball("3.9.6"),
    `${peers("a")} quorum.auth.enableSasl = false`,
    `${peers("a")} quorum.auth.learnerRequireSasl = false`,
    kerberos(),
    kerberos() + tarball("3.9.6"),
    kerberos("", "zk/${node.address}@LAB.TEST"),
    kerberos("clients = false") + users,
    kerberos("peers = false") + peers("a"),
  ])("accepts %s", (settings) => {
    expect(findings(cluster(settings))).toEqual([]);
    expect(specificAnalysisOf(cluster(settings), { withoutSecrets: true }).checked).toBeDefined();
  });

  test.each([
    [cluster(kerberos() + users), /^error .*both Kerberos and passwords from its clients/],
    [cluster('kerberos { keytab = "/k" }'), /^error .*requires `principal`/],
    [cluster('kerberos { keytab = "/k"  principle = x }'), /^error .*principle/],
    [cluster(kerberos("", "zk@LAB.TEST")), /^error .*principal/],
    [cluster(kerberos().replace('"/k"', 'secret("env:a")')), /^error .*keytab/],
    [cluster(kerberos().replace("/k", '/k\\" x')), /^error .*keytab/],
    [cluster(kerberos("clients = false  peers = false")), /^error .*neither/],
    [cluster(kerberos("", "zk/_HOST@${node.name}")), /^error .*differ in more than their hosts/],
    [cluster(kerberos("", "zk/${node.name}@LAB.TEST")), /^error .*reach z1 at z1.lab.test/],
    [cluster(kerberos(), addresses), /^error .*IP address 10.0.0.1/],
    [cluster(kerberos(), "2001:db8::[1..3]"), /^error .*IP address 2001:db8::1/],
    [
      cluster(kerberos("peers = false", "zk/${node.name}.lab.test@LAB.TEST"), addresses),
      /^warning clients .*IP address/,
    ],
    [cluster(`${kerberos()} quorum.auth.kerberos.servicePrincipal = "x/_HOST"`), /^error .*request a ticket for `x/],
    [cluster(`${kerberos()} packaging = container  version = 3.9.4`), /^error .*outside the container/],
    [cluster(`${peers("a")} java.security.auth.login.config = "/j"`), /^error .*specifies another one/],
    [cluster(`${peers("a") + tarball("3.9.4")} fips-mode = true`), /^error .*FIPS/],
    [cluster(peers("a") + tarball("3.4.9")), /^error .*can't authenticate other servers/],
    [cluster(`on z1 { ${peers("a")} }`), /^error .*z2 doesn't authenticate/],
    [cluster(peers()), /^error .*peer_users/],
    [`${cluster(`${peers("a")} observers = o  ids = { o: 1, z1: 4 }`)}node o at o.lab.test`, /^error .*observer o/],
  ])("reports one problem in %s", (text, expected) => {
    expect(findings(text)).toEqual([expect.stringMatching(expected)]);
  });

  test.each([
    ["z1", "z[1..3].lab.test", /^warning .*same principal/],
    ["${node.name}", addresses, /^warning .*IP address/],
  ])("reads the principals in the JAAS file %s", (file, at, expected) => {
    const jaas = (node: string): string =>
      `Server { com.sun.security.auth.module.Krb5LoginModule required principal="zk/${node}.lab.test"; };`;
    const settings = `java.security.auth.login.config = secret("file:${file}")
      authProvider.sasl = org.apache.zookeeper.server.auth.SASLAuthenticationProvider`;
    const otherFiles = { z1: jaas("z1"), z2: jaas("z2"), z3: jaas("z3") };
    expect(findings(cluster(settings, at), { otherFiles })).toEqual([expect.stringMatching(expected)]);
  });

  test("reports that Mesos can't use Kerberos", () => {
    expect(findings(`${cluster(kerberos())}masters on z*`)).toContainEqual(expect.stringMatching(/^error .*SASL/));
  });
});

test("preflight requires each node's keytab", () => {
  const analysis = specificAnalysisOf(cluster(`${kerberos()} on z2 { kerberos { keytab = "/other" } }`));
  const { checked } = analysis;
  const claims = checked?.nodes.flatMap((node) =>
    requirementsOf(checked, node, { policy: analysis }).map(({ claim }) => claim),
  );
  expect(claims?.flatMap((claim) => /(?<=can read )\/(?:k|other)$/.exec(claim) ?? [])).toEqual(["/k", "/other", "/k"]);
});

describe("plan", () => {
  /** Starts from stored records, which have only digests of the passwords. */
  async function plan(before: string, after: string): Promise<string> {
    const folder = temporaryFolder({ "c.mesos": `${cluster(before)}client kafka` });
    await mesosc(["compile", "c.mesos", "-o", "out"], { folder, environment });
    writeCluster(join(folder, "c.mesos"), `${cluster(after)}client kafka`);
    const { results, messages } = await mesosc(["plan"], { folder, environment });
    return results + messages;
  }
  const disabled = `${peers("a")} quorum.auth.enableSasl = false`;
  const phases = "rolling rolling rolling";

  test.each([
    ["enabling", "", peers("a"), phases],
    ["enabling with users", users, users + peers("a"), phases],
    ["disabling", peers("a"), disabled, phases],
    ["removal after disabling", users + disabled, users, "rolling"],
    ["disabling Kerberos", kerberos(), kerberos("peers = false"), phases],
    ["a new password", users + peers("a"), `${users}peer_users { a = secret("env:b") }`, "full"],
    ["adding a user", users + peers("a"), users + peers("a", "b"), "rolling"],
    ["switching to it", users + peers("a", "b"), users + peers("b", "a"), "rolling"],
    ["removing the old user", users + peers("b", "a"), users + peers("b"), "rolling"],
    ["skipping the first step", users + peers("a"), users + peers("b", "a"), "full"],
    ["skipping the second step", users + peers("a", "b"), users + peers("b"), "full"],
    ["more users", section("users", "kafka") + peers("a"), users + peers("a"), "rolling"],
    [
      "a rotation with Kerberos for clients",
      kerberos("peers = false") + peers("a"),
      kerberos("peers = false") + peers("a", "b"),
      "rolling",
    ],
  ])("%s doesn't affect clients", async (_, before, after, restarts) => {
    const text = await plan(before, after);
    expect(text.match(/\w+(?= restart of)/g)?.join(" ")).toBe(restarts);
    expect(text).not.toMatch(/way-unsafe|-secret|clients(?! authenticate)/i);
  });

  test("blocks the removal of a password that the phases need", async () => {
    expect(await plan(users + peers("a"), users)).toMatch(/way-unsafe[^]*`quorum.auth.enableSasl = false` first/);
  });

  test("names the clients that must switch to Kerberos", async () => {
    expect(await plan(users, kerberos("peers = false"))).toMatch(/kafka must .*Kerberos settings/);
  });
});

describe("the users in your own JAAS file", () => {
  const module = "org.apache.zookeeper.server.auth.DigestLoginModule required";
  const withFile = (settings: string): string =>
    `${cluster(`authProvider.1 = org.apache.zookeeper.server.auth.SASLAuthenticationProvider
      java.security.auth.login.config = secret("file:jaas.conf")  ${settings}`)}client kafka { user = app }`;
  const twoSections = `Server { ${module} user_app="x"; }; Clients { ${module} user_other="x"; };`;

  test.each([
    ["", `Server { ${module}\n// user_app="x"\nuser_other="x"; };`],
    ["", `Server { ${module} /* user_app="x" */ user_other="x"; };`],
    ["", `Server { ${module} user_other=" user_app=x"; };`],
    ["", `Server { /* clients */ ${module} user_other="x"; };`],
    ["", `Server { ${module} user_other="x"; }; QuorumServer { ${module} user_app="x"; };`],
    ["sasl.serverconfig = Clients", twoSections],
  ])("with { %s }, %j lacks the client's user", (settings, jaas) => {
    expect(findings(withFile(settings), { otherFiles: { "jaas.conf": jaas } })).toContain(
      "error ensemble main has no user `app`",
    );
  });

  test("comments are accepted, and a file with passwords is a secret", () => {
    const given = { otherFiles: { "jaas.conf": `Server /* a */ { // b\n ${module} user_app="x"; };` } };
    const text = withFile("sessionRequireClientSASLAuth = true");
    expect(findings(text, given)).toEqual([]);
    const { checked, diagnostics } = specificAnalysisOf(text.replace('secret("file:', 'file("'), given);
    const setting = checked?.roles[0]?.members[0]?.settings.get("java.security.auth.login.config");
    expect([diagnostics.filter(({ code }) => code.severity !== "information"), setting?.text]).toEqual([
      [],
      "a secret",
    ]);
  });

  test("the record has the passwords of the section that the servers use", () => {
    const text = withFile("sasl.serverconfig = Clients").replace("= app", "= other");
    const { checked } = specificAnalysisOf(text, { otherFiles: { "jaas.conf": twoSections } });
    const service = checked && recordOf(checked).nodes[0]?.services[0];
    expect(Object.keys(service?.access?.["credentials"] ?? {})).toEqual(["other"]);
  });
});

describe("client-config", () => {
  const run = (text: string, ...args: string[]) =>
    mesosc(["client-config", ...args], { folder: temporaryFolder({ "c.mesos": text }) });
  const optional = cluster(`${users} superUser = admin  sessionRequireClientSASLAuth = false`);

  test.each(["kafka", "nifi"])("prints the servers' Kerberos service for %s", async (name) => {
    const { results } = await run(`${cluster(kerberos())}client ${name}`, "--for", name);
    expect(results).toContain("-Dzookeeper.sasl.client.username=zk");
    expect(results).toContain(`principal="${name}"`);
  });

  test.each([
    ["masters on z*", /^create \/mesos$/m, /setAcl.*mesos/, "ACLs of /mesos stay unchanged"],
    [
      "client clickhouse { zk = main/a/b }",
      /^setAcl \/a world:anyone:r$/m,
      /setAcl.*\/a\/b/,
      "clickhouse isn't protected",
    ],
    ["client clickhouse", /-R \/kafka/, /^setAcl \/ /m, "root stays unchanged"],
    ["client solr { zk = main/ }", /^setAcl \/ world:anyone:r,sasl:solr:cdrwa$/m, /-R \/ /, "uses the root"],
    ["client solr { zk = main/kafka/s }", /-R \/kafka sasl:kafka:cdrwa,sasl:solr:cdrwa/, /kafka\/s/, "share /kafka"],
    ["client solr { user = kafka }", /-R \/solr sasl:kafka/, /sasl:solr/, "share the identity"],
    ["client solr { user = admin }", /-R \/solr sasl:admin/, /sasl:solr/, "it is a superuser"],
    ["client pulsar { user = solr }", /-R \/pulsar/, /\/solr/, "ACLs aren't inherited"],
  ])("--acls doesn't lock out %s, and states the limit", async (other, present, absent, note) => {
    const { results, messages } = await run(`${optional}client kafka\n${other}`, "--acls");
    expect(messages).toContain(note);
    expect(results).toMatch(present);
    expect(results).not.toMatch(absent);
  });

  test("--acls names a certificate's subject only if mesosc issues it", async () => {
    const text = `${cluster('tls = true  X509AuthenticationProvider.superUser = "CN=admin"')}client kafka`;
    expect((await run(text, "--acls")).messages).toContain("no declared client has the superuser's subject CN=admin");
    expect((await run(`${text}  client zkcli as admin`, "--acls")).results).toContain(
      "setAcl -R /kafka x509:CN=kafka:cdrwa",
    );
    const external = await run(text.replace("debian12", "debian12  certificates { issuer = external }"), "--acls");
    expect(external.messages).toContain("with the certificate of client kafka, and run: setAcl -R /kafka auth::cdrwa");
    expect(external.messages).toContain("continue only if `whoami` prints");
    expect(external.results).not.toContain("x509");
  });

  test("--acls doesn't give a shared path to one client whose subject is unknown", async () => {
    const text = `${cluster('tls = true  X509AuthenticationProvider.superUser = "CN=admin,O=Example"')}
      client kafka  client solr { zk = main/kafka/solr }  client app { zk = main/app }`.replace(
      "debian12",
      "debian12  certificates { issuer = external }",
    );
    expect((await run(`${text}  client zkcli as admin`, "--acls")).messages).toContain(
      "subject of client admin is unknown",
    );
    const external = await run(text, "--acls");
    expect(external.messages.match(/setAcl.*/g)).toEqual(["setAcl -R /app auth::cdrwa"]);
    expect(external.messages).toContain("share /kafka, so its ACLs stay unchanged");
    expect(external.results).toContain("setAcl / world:anyone:r\n");
  });

  test.each([
    [users, "no superuser"],
    [`${users} superUser = nobody`, "no superuser"],
    [`${users} superUser = admin  skipACL = yes`, "ignores ACLs"],
    ["", "neither a user nor a client certificate"],
  ])("--acls prints no commands for %s", async (settings, problem) => {
    const { results, messages } = await run(`${cluster(settings)}client kafka`, "--acls");
    expect(messages).toContain(problem);
    expect(results).toBe("");
  });
});

// `mesosc plan` shows how a change affects the hosts, and a safe order for it.
import { spawnSync } from "node:child_process";
import { mkdirSync, readFileSync, rmSync, writeFileSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { Ajv } from "ajv";
import { describe, expect, test } from "vitest";
import schema from "../../../../../src/operations/plan/plan.schema.generated.json" with { type: "json" };
import { temporaryFolder, writeCluster } from "../../../../helpers/folder.ts";
import { mesosc } from "../../../../helpers/cli.ts";
import { lacks } from "../../../../helpers/needs.ts";

const cluster = (servers: string, masters = "m[1..3]", more = ""): string => `cluster c { versions { mesos = 1.8.0 } }
node m[1..5] at 10.0.0.[1..5]
node s[1..9] at 10.0.1.[1..9]
ensemble main on ${servers} # mesosc: allow ensemble-single it grows
masters on ${masters}
agents on s[1..9] { ${more} }
`;

/** Compiles the first source, and plans the change to the second. */
async function planned(before: string, after: string, ...flags: readonly string[]): Promise<string> {
  const folder = temporaryFolder({ "c.mesos": before });
  await mesosc(["compile", "c.mesos", "-o", "out"], { folder });
  writeCluster(join(folder, "c.mesos"), after);
  const { results, messages } = await mesosc(["plan", "c.mesos", "--from", "out", ...flags], { folder });
  return results === "" ? messages : results;
}

/** The steps for ZooKeeper or the masters. */
async function steps(service: string, before: string, after: string): Promise<readonly string[]> {
  const plan = await planned(before, after);
  return plan
    .split("\n")
    .flatMap(
      (line) =>
        new RegExp(`^ +\\d+ +${service}: ((?:\\w+ restart of|restart the leader among|\\w+) [^\\s,]+)`).exec(
          line,
        )?.[1] ?? [],
    );
}

test("an edit that affects no service is not a change", async () => {
  const text = cluster("m[1..3]");
  expect(await planned(text, `# a comment\n${text.replace("m[1..5] at", "m[1..5]   at")}`)).toBe(
    "no changes since the last compile, but no deployment of this cluster is recorded\n" +
      "If the hosts don't have the compiled files yet, deploy them with `mesosc apply`.\n",
  );
});

test("only the JVM arguments that differ are shown", async () => {
  const text = (heap: string, more = ""): string => `cluster c { os = debian12 }
node z[1..3] at 10.0.0.[1..3]
ensemble main on z* { jvm { heap = ${heap}  options = ["-XX:+UseG1GC", "-XX:MaxGCPauseMillis=20", "-Dname=\${node.name}"${more}] } }
`;
  expect(await planned(text("1GB"), text("2GB"))).toMatch(/ jvm -Xmx1024m → -Xmx2048m {2}/);
  expect(await planned(text("1GB"), text("1GB", ', "-verbose:gc"'))).toMatch(/ jvm added -verbose:gc {2}/);
});

test("similar nodes share a line, and a change shows only the difference", async () => {
  const plan = await planned(
    cluster("m[1..3]", undefined, "resources { cpus = 4  mem = 8GB }"),
    cluster("m[1..3]", undefined, "resources { cpus = 8  mem = 8GB }  gc_delay = 2d"),
  );
  expect(plan).toMatch(
    /^s\[1\.\.9\] +mesos-slave +resources\.cpus 4 → 8 +drain, then restart as a new agent\n {22}gc_delay 1weeks → 2days$/m,
  );
  expect(plan).toMatch(/\n0 nodes to add, 9 to change, 0 to remove\. 9 restarts\. 1 change is blocked; see above\.\n$/);
});

test("many nodes with individual values share a line", async () => {
  const named = (domain: string) => cluster("m[1..3]", undefined, `hostname = "\${node.name}.${domain}"`);
  expect(await planned(named("lan"), named("corp"))).toMatch(
    /^s\[1\.\.9\] +mesos-slave +hostname s1\.lan → s1\.corp, … +drain/m,
  );
});

test("agents that would refuse to restart are drained and replaced, even if the change is allowed", async () => {
  const resources = (cpus: number): string =>
    `\n# mesosc: allow identity-changed we resize them to ${cpus}\n resources { cpus = ${String(cpus)} }\n`;
  const plan = await planned(cluster("m[1..3]", undefined, resources(4)), cluster("m[1..3]", undefined, resources(8)));
  expect(plan).toContain("mesos-slave: drain s[1..9] in batches, then start each as a new agent\n");
  expect(plan).not.toContain("is blocked");
});

test("the JSON output matches its schema", async () => {
  const before = cluster("m[1..3]", "m[1..3]", "resources { cpus = 4 }");
  const after = cluster("m[1..5]", "m[1..5]", "resources { cpus = 8 }  gc_delay = 2d");
  // Some steps have interim settings.
  const tls = before.replace(" # mesosc", ' { sslQuorum = true  ssl.quorum.keyStore.location = "/k" }$&');
  const isPlan = new Ajv({ allErrors: true }).compile(schema);
  for (const text of [before, after, tls]) {
    const plan = JSON.parse(await planned(before, text, "--format", "json")) as {
      readonly changes: readonly unknown[];
    };
    isPlan(plan);
    expect(isPlan.errors ?? []).toEqual([]);
    expect(plan.changes.length > 0).toBe(text !== before);
    expect(isPlan({ ...plan, steps: [{ action: "wait" }] })).toBe(false);
  }
});

test("a new version is a change, and is installed node by node", async () => {
  const text = cluster("m[1..3]");
  const plan = await planned(text, text.replace("1.8.0", "1.9.0"));
  expect(plan).toContain("version 1.8.0 → 1.9.0");
  expect(plan).toContain("mesos-master: install 1.9.0 during a rolling restart of m[1..3], leader last");
});

describe("a host is identified by its address", () => {
  const text = cluster("m[1..3]");

  test("a new name changes nothing", async () => {
    const renamed = text.replaceAll("m[1", "zk[1");
    expect(await planned(text, renamed)).toMatch(/^no changes/);
  });

  test("a new address may be a different host without data", async () => {
    const moved = text.replace("10.0.0.[1..5]", "10.0.0.1, 10.0.0.9, 10.0.0.[3..5]");
    expect(await planned(text, moved)).toMatch(/^s\[1\.\.9\] +mesos-slave +master \+1 server, −1 server/m);
    expect(await steps("zookeeper", text, moved)).toEqual(["stop 10.0.0.2", "start m2", "rolling restart of m1"]);
  });

  test("a remaining node can take the name of a removed one", async () => {
    const plan = await planned(
      text.replace("s[1..9] at 10.0.1.[1..9]", "s[1..3] at 10.0.1.[1..3]").replace("s[1..9]", "s[1..3]"),
      text.replace("s[1..9] at 10.0.1.[1..9]", "s[1..2] at 10.0.1.[2..3]").replace("s[1..9]", "s[1..2]"),
    );
    expect(plan).toMatch(/^10\.0\.1\.1 +mesos-slave +removed +drain, then stop\n\nSteps\n +1 .*\n\n/m);
  });
});

test("a new password is a change, and is not shown", async () => {
  const text = `cluster c\nnode m[1..3] at 10.0.0.[1..3]\nensemble main on m[1..3] { users { kafka = s3cret1 } }\n`;
  const plan = await planned(text, text.replace("s3cret1", "s3cret2"));
  expect(plan).toMatch(/^m\[1\.\.3\] +zookeeper +users changed +restart/m);
  expect(plan).not.toContain("s3cret");
});

test("an option without a value shows its default", async () => {
  const plan = await planned(cluster("m[1..3]", undefined, "gc_delay = 2d"), cluster("m[1..3]"));
  expect(plan).toMatch(/^s\[1\.\.9\] +mesos-slave +gc_delay 2days → 1weeks +restart/m);
});

test("a service that would lose its state doesn't get an ordinary restart", async () => {
  const plan = await planned(
    cluster("m[1..3]"),
    cluster("m[1..3]", "m[1..3] { zk = main/other }", 'work_dir = "/data"'),
  );
  expect(plan).toMatch(/^m\[1\.\.3\] +mesos-master +zk path \/mesos → \/other +restart/m);
  expect(plan).toContain("mesos-master: full restart of m[1..3] (a few seconds of downtime)");
  expect(plan).toMatch(
    /^s\[1\.\.9\] +mesos-slave .* drain, then restart as a new agent\n +work_dir \/var\/lib\/mesos → \/data$/m,
  );
  const servers = cluster("m[1..3]").replace("# mesosc", '{ dataDir = "/data" } # mesosc');
  expect(await planned(cluster("m[1..3]"), servers)).toMatch(
    /^m\[1\.\.3\] +zookeeper .* restart with a copy of its state$/m,
  );
});

test("a removed agent is drained first", async () => {
  const text = cluster("m[1..3]");
  expect(await planned(text, text.replace("on s[1..9]", "on s[1..8]"))).toContain(
    "mesos-slave: drain s9, then stop it\n",
  );
});

describe("changes required outside the cluster file", () => {
  const text = cluster("m[1..3]");

  test.each([
    [
      "clients need a new port",
      text,
      text.replace("# mesosc", "{ clientPort = 2182 } # mesosc"),
      "zookeeper: update the port in clients outside the cluster file",
    ],
    [
      "clients need the same maximum message size",
      text,
      text.replace("# mesosc", "{ jute.maxbuffer = 4MB } # mesosc"),
      "zookeeper: set `-Djute.maxbuffer` to the same value on all clients",
    ],
    ["clients need the new servers", text, cluster("m[1..5]"), "`mesosc client-config` prints the new list"],
    [
      "no framework manages the tasks",
      `${text}framework marathon on m[1..2] { mesos_user = root }\n`,
      text,
      "Mesos kills their tasks",
    ],
    ["frameworks need the new servers", text, cluster("m[1..5]"), "mesos-master: configure frameworks that are not in"],
    ["tools need a new port", text, cluster("m[1..3]", "m[1..3] { port = 5055 }"), "use the HTTP API to the new port"],
  ])("%s", async (_, before, after, printed) => {
    const [, outside = ""] = (await planned(before, after)).split("\nManual actions outside the cluster file\n");
    expect(outside).toContain(printed);
  });

  test("modules have to be rebuilt for a new version", async () => {
    const version = (name: string) => `cluster c { os = centos7  versions { mesos = ${name} } }
node m[1..3] at 10.0.0.[1..3]
ensemble main on m*
masters on m*
agents on m* { modules = { libraries: [{ file: "/own.so", modules: [{ name: own }] }] } }
`;
    expect(await planned(version("1.8.1"), version("1.9.0"))).toContain("build the libraries in `modules`");
  });

  test("an upgrade lists its changes in behavior, and the changed defaults that apply", async () => {
    const upgrade = async (more: string, from = "3.8.4", to = "3.9.3"): Promise<string> => {
      const version = (name: string) => `cluster c { versions { zookeeper = ${name} }  packaging = tarball }
node m[1..3] at 10.0.0.[1..3]
ensemble main on m* { ${more} }
`;
      return planned(version(from), version(to));
    };
    expect(await upgrade("")).not.toContain("Manual actions");
    const files =
      'user = zookeeper  ssl.quorum.keyStore.location = "/k.pem"  ssl.quorum.trustStore.location = "/t.pem"';
    const plan = await upgrade(`sslQuorum = true  ${files}`);
    expect(plan).toContain(
      "zookeeper: set `fips-mode = false` if servers should keep verifying each other's hostnames: ",
    );
    expect(plan).toContain(
      "zookeeper: changed defaults: `ssl.quorum.protocol` TLSv1.2 → TLSv1.3, `fips-mode` false → true\n",
    );
    expect(await upgrade(`sslQuorum = true  fips-mode = false  ${files}`)).not.toContain("fips-mode");
    for (const from of ["3.8.4", "3.9.3"]) {
      const verifying = await upgrade(`sslQuorum = true  ${files}`, from, "3.9.6");
      expect(verifying).toContain("servers now verify each other's names in FIPS mode");
      expect(verifying).not.toContain("set `fips-mode = false`");
    }
    expect(await upgrade(`sslQuorum = true  fips-mode = true  ${files}`, "3.8.4", "3.8.7")).toContain("now verify");
  });

  test("none, if only the ports between servers change", async () => {
    const peers = text.replace("# mesosc", "{ peerPort = 2889 } # mesosc");
    expect(await planned(text, peers)).not.toContain("Manual actions");
  });
});

describe("the order preserves the data", () => {
  test("1 → 3 servers: the old server is configured with the new ones before they start", async () => {
    expect(await steps("zookeeper", cluster("m1"), cluster("m[1..3]"))).toEqual(["restart m1", "start m2", "start m3"]);
  });

  test("3 → 5 servers: a new server starts first, so that the others find a majority", async () => {
    const order = await steps("zookeeper", cluster("m[1..3]"), cluster("m[1..5]"));
    expect(order).toEqual(["start m4", "rolling restart of m[1..3]", "start m5"]);
  });

  test("5 → 3 servers: reconfigured servers can't join while a removed server leads", async () => {
    const order = await steps("zookeeper", cluster("m[1..5]"), cluster("m[1..3]"));
    expect(order).toEqual(["stop m[4..5]", "full restart of m[1..3]"]);
  });

  test("1 → 3 masters: the new masters receive the registry before they can outvote the old one", async () => {
    const order = await steps("mesos-master", cluster("m[1..3]", "m1"), cluster("m[1..3]"));
    expect(order).toEqual(["stop m1", "start m[1..3]"]);
  });

  test("1 → 5 masters: the new masters receive the registry first", async () => {
    const order = await steps("mesos-master", cluster("m[1..3]", "m1"), cluster("m[1..3]", "m[1..5]"));
    expect(order).toEqual(["stop m1", "start m[1..5]"]);
  });

  test("3 → 5 masters: the quorum changes first", async () => {
    const order = await steps("mesos-master", cluster("m[1..3]"), cluster("m[1..3]", "m[1..5]"));
    expect(order).toEqual(["full restart of m[1..3]", "start m[4..5]"]);
  });

  test("5 → 3 masters: the removed masters stop first, and an election precedes the lower quorum", async () => {
    const order = await steps("mesos-master", cluster("m[1..3]", "m[1..5]"), cluster("m[1..3]"));
    expect(order).toEqual(["stop m[4..5]", "restart the leader among m[1..3]", "full restart of m[1..3]"]);
  });
});

test("servers that have no leader yet start together", async () => {
  const more = "ensemble kafka on m[1..3] { clientPort = 2182  peerPort = 2889  electionPort = 3889 }\n";
  const text = cluster("m[1..3]", "m[1..3] { zk = main/mesos }");
  expect(await planned(text, text + more)).toContain(
    "zookeeper-kafka: start m[1..3] together, and wait until all are healthy",
  );
});

test("an ensemble doesn't move to different hosts all at once", async () => {
  const text = cluster("m[1..3]").replace("s[1..9] at 10.0.1.[1..9]", "s[1..9] at 10.0.1.[1..9]\nnode z[1..3]");
  expect(await planned(text, text.replace("main on m[1..3]", "main on z[1..3]"))).toContain("1 change is blocked");
});

test("--check exits with 1 if there are changes", async () => {
  const folder = temporaryFolder({ "c.mesos": cluster("m[1..3]") });
  await mesosc(["compile", "c.mesos", "-o", "out"], { folder });
  const check = ["plan", "c.mesos", "--from", "out", "--check"];
  expect((await mesosc(check, { folder })).exitCode).toBe(0);
  writeCluster(join(folder, "c.mesos"), cluster("m[1..3]", undefined, "gc_delay = 2d"));
  expect((await mesosc(check, { folder })).exitCode).toBe(1);
});

test.each([
  ["credentials", 'credentials = [{ principal: p, secret: secret("env:PW") }]'],
  ["cluster", 'cluster = secret("env:PW")'],
  ["environment TOKEN", 'environment { TOKEN = secret("env:PW") }'],
])("a changed secret is named, but not shown: %s", async (name, setting) => {
  const text = cluster("m[1..3]").replace("masters on m[1..3]", `masters on m[1..3] { ${setting} }`);
  const folder = temporaryFolder({ "c.mesos": text });
  await mesosc(["compile", "c.mesos", "-o", "out"], { folder, environment: { PW: "opensesame" } });
  for (const format of ["json", "text", "markdown"]) {
    const words = ["plan", "c.mesos", "--from", "out", "--format", format];
    const { results, messages } = await mesosc(words, { folder, environment: { PW: "hunter2" } });
    expect(results).toContain(name);
    expect(results + messages).not.toMatch(/opensesame|hunter2/);
  }
});

test("a comment names the blocked changes that are allowed", async () => {
  const before = cluster("m[1..3]");
  const moved = before.replace(
    "masters on m[1..3]",
    'masters on m[1..3] { work_dir = "/srv/mesos" } # mesosc: allow state-moved new',
  );
  expect(await planned(before, moved, "--format", "markdown")).toContain(
    "Note: an `allow` comment accepts `state-moved`",
  );
  const harmless = cluster("m[1..3]", "m[1..3]", "gc_delay = 3days");
  expect(await planned(before, harmless, "--format", "markdown")).not.toContain("`allow`");
});

test("without the key of the last compile, a secret is not compared", async () => {
  const text = cluster("m[1..3]").replace("masters on m[1..3]", 'masters on m[1..3] { cluster = secret("env:PW") }');
  const folder = temporaryFolder({ "c.mesos": text });
  await mesosc(["compile", "c.mesos", "-o", "out"], { folder, environment: { PW: "opensesame" } });
  for (const key of ["out/.mesosc.key", "secrets/out.digest-key"]) rmSync(join(folder, key), { force: true });
  const plan = (format: string, environment = { PW: "hunter2" }) =>
    mesosc(["plan", "c.mesos", "--check", "--format", format], { folder, environment });
  const { exitCode, results } = await plan("text");
  expect(results).toContain("Not compared, because the digest key is missing or different: cluster of mesos-master.\n");
  expect(exitCode).toBe(1);
  for (const outcome of [await plan("text"), await plan("markdown"), await plan("text", { PW: "" })]) {
    expect(outcome.results).toMatch(/^possible changes: [^]*cluster of mesos-master/);
    expect(outcome.results).not.toContain("no changes");
  }
  expect((JSON.parse((await plan("json")).results) as { notCompared: unknown }).notCompared).toContainEqual({
    node: "m1",
    service: "mesos-master",
    name: "cluster",
    possiblyChanged: true,
  });
});

describe.skipIf(lacks("git"))("--since", () => {
  test("accepts a revision with errors", async () => {
    const text = cluster("m[1..3]");
    const folder = temporaryFolder({
      "c.mesos": text.replace("agents on s[1..9] {", "agents on s[1..9] { port = 5050000 "),
    });
    git(folder, "init", "--quiet");
    git(folder, "add", ".");
    git(folder, "commit", "--quiet", "--message", "before");
    writeCluster(join(folder, "c.mesos"), text.replace("agents on s[1..9] {", "agents on s[1..9] { gc_delay = 2d "));
    const { results } = await mesosc(["plan", "c.mesos", "--since", "HEAD"], { folder });
    expect(results).toMatch(/^s\[1\.\.9\] +mesos-slave +gc_delay 1weeks → 2days/m);
  });

  const git = (folder: string, ...words: readonly string[]): void => {
    const { status } = spawnSync("git", ["-c", "user.name=a", "-c", "user.email=a@example.com", ...words], {
      cwd: folder,
    });
    expect(status).toBe(0);
  };

  test("compares with the cluster file at a revision, using secrets that aren't in Git", async () => {
    const text = `include "more.mesos"\n${cluster("m[1..3]", 'm[1..3] { credentials = secret("file:pw") }')}`;
    const folder = temporaryFolder({ "c.mesos": text, "more.mesos": "let a = 1" });
    git(folder, "init", "--quiet");
    git(folder, "add", ".");
    git(folder, "commit", "--quiet", "--message", "before");
    writeFileSync(join(folder, "pw"), "p s3cret\n");
    rmSync(join(folder, "more.mesos"));
    writeCluster(
      join(folder, "c.mesos"),
      text.replace(/.*\n/, "").replace("agents on", "framework marathon on m[1..2] { mesos_user = root }\nagents on"),
    );
    const { results, messages } = await mesosc(["plan", "c.mesos", "--since", "HEAD"], { folder });
    expect(messages).not.toContain("error");
    expect(messages).toContain("comparing with c.mesos at git revision HEAD\n");
    expect(results).toMatch(/^m\[1\.\.2\] +marathon +new +start$/m);
  });

  test.each([
    'environment { A = file("../token") } }',
    'environment { A = file("link") } }',
    'environment { A = file(".git/token") } }',
    'environment { A = json("../token.json#/a") } }',
    'environment { A = $a } }\ninclude "../token.mesos"',
    'environment { A = json("../token.json#/a")  B = secret("file:../token.json") } }',
    'environment { B = secret("file:../token.json")  A = json("../token.json#/a") } }',
    'environment { A = file("../token")  B = secret("file:../token") } }',
    'environment { B = secret("file:link")  A = file("link") } }',
    'environment { A = file("../token.pem") } }',
    'environment { A = json("../token.crt#/a") } }',
  ])("a comment omits the details while a change starts to read outside the repository: %s", async (rest) => {
    const start = "cluster c { os = debian12  firewall = none }\nnode z1 at 10.0.0.1\nensemble main on z1 { ";
    const outside = { token: "hunter2", "token.json": '{ "a": "hunter2" }', "token.mesos": 'let a = "hunter2"' };
    const misnamed = { "token.pem": outside.token, "token.crt": outside["token.json"] };
    const folder = join(temporaryFolder({ ...outside, ...misnamed, "repo/c.mesos": `${start}}` }), "repo");
    const comment = async (): Promise<string> =>
      (await mesosc(["plan", "--since", "HEAD", "--format", "markdown"], { folder })).results;
    git(folder, "init", "--quiet");
    git(folder, "add", ".");
    git(folder, "commit", "--quiet", "--message", "before");
    symlinkSync("../token", join(folder, "link"));
    writeFileSync(join(folder, ".git/token"), "hunter2");
    writeCluster(join(folder, "c.mesos"), start + rest);
    expect(await comment()).toMatch(/^1 restart\n\nThe details are omitted, because this change reads `\S+token/);
    expect(await comment()).not.toContain("hunter2");
    // The copy of a revision has no files outside the repository to include.
    if (rest.includes("include")) return;
    git(folder, "commit", "--quiet", "--all", "--message", "reviewed");
    writeCluster(join(folder, "c.mesos"), `${start}tickTime = 3000  ${rest}`);
    expect(await comment()).toContain("3000");
  });

  test.each(['secret("file:../token")', 'file("../ca")', 'file("../key")'])(
    "a comment keeps the details if an outside file is a secret or a certificate: %s",
    async (value) => {
      const start = "cluster c { os = debian12  firewall = none }\nnode z1 at 10.0.0.1\nensemble main on z1 { ";
      const pem = (kind: string, body: string): string => `-----BEGIN ${kind}-----\n${body}\n-----END ${kind}-----\n`;
      const outside = { token: "hunter2", ca: pem("CERTIFICATE", "AAAA"), key: pem("PRIVATE KEY", "hunter2") };
      const folder = join(temporaryFolder({ ...outside, "repo/c.mesos": `${start}}` }), "repo");
      git(folder, "init", "--quiet");
      git(folder, "add", ".");
      git(folder, "commit", "--quiet", "--message", "before");
      writeCluster(join(folder, "c.mesos"), `${start}tickTime = 3000  environment { A = ${value} } }`);
      const { results } = await mesosc(["plan", "--since", "HEAD", "--format", "markdown"], { folder });
      expect(results).toContain("3000");
      expect(results).not.toContain("hunter2");
    },
  );

  test("plans the first rollout of a new cluster file", async () => {
    const folder = temporaryFolder({ "c.mesos": cluster("m[1..3]") });
    git(folder, "init", "--quiet");
    git(folder, "commit", "--quiet", "--allow-empty", "--message", "before");
    const { exitCode, results, messages } = await mesosc(["plan", "c.mesos", "--since", "HEAD"], { folder });
    expect(exitCode).toBe(0);
    expect(messages).toContain("comparing with an empty cluster, because c.mesos doesn't exist at git revision HEAD");
    expect(results).toMatch(/^m\[1\.\.3\] +zookeeper +new +start$/m);
  });

  test("follows a renamed cluster file", async () => {
    const folder = temporaryFolder({ "c.mesos": cluster("m[1..3]") });
    git(folder, "init", "--quiet");
    git(folder, "add", ".");
    git(folder, "commit", "--quiet", "--message", "before");
    git(folder, "mv", "c.mesos", "prod.mesos");
    const { exitCode, messages } = await mesosc(["plan", "prod.mesos", "--since", "HEAD", "--check"], { folder });
    expect(messages).toContain("comparing with c.mesos at git revision HEAD");
    expect(exitCode).toBe(0);
  });

  test("is suggested if --from is given a revision", async () => {
    const folder = temporaryFolder({ "c.mesos": cluster("m[1..3]") });
    git(folder, "init", "--quiet");
    git(folder, "add", ".");
    git(folder, "commit", "--quiet", "--message", "before");
    expect((await mesosc(["plan", "--from", "HEAD"], { folder })).messages).toContain("did you mean `--since HEAD`?");
    expect((await mesosc(["plan", "--from", "nodes"], { folder })).messages).not.toContain("--since");
  });

  test("reports a revision that does not exist", async () => {
    const folder = temporaryFolder({ "c.mesos": cluster("m[1..3]") });
    git(folder, "init", "--quiet");
    const { exitCode, messages } = await mesosc(["plan", "c.mesos", "--since", "nowhere"], { folder });
    expect(exitCode).toBe(2);
    expect(messages).toContain("--since nowhere: unknown git revision");
  });
});

test("the output of a different cluster is rejected", async () => {
  const text = cluster("m[1..3]");
  expect(await planned(text, text.replace("cluster c", "cluster d"))).toContain(
    "--from out belongs to cluster c, not d",
  );
});

test("without a previous state, there is nothing to compare with", async () => {
  const folder = temporaryFolder({ "c.mesos": cluster("m[1..3]") });
  expect(await mesosc(["plan", "c.mesos"], { folder })).toMatchObject({ exitCode: 2, results: "" });
  expect((await mesosc(["plan", "c.mesos", "--from", "."], { folder })).messages).toContain(
    "expected a directory or a tar archive for each node, each with the node's /etc, or an output directory of `mesosc compile`",
  );
  expect((await mesosc(["plan", "c.mesos", "--from", "nowhere"], { folder })).messages).toContain(
    "nowhere does not exist",
  );
  mkdirSync(join(folder, "out"));
  writeFileSync(join(folder, "out/mesosc.json"), '{\n"mesosc":"9",\n"format":99,\n');
  expect((await mesosc(["plan", "c.mesos"], { folder })).messages).toContain(
    "mesosc.json was written by a newer mesosc",
  );
});

test("files deleted since the last compile are not a change to the cluster", async () => {
  const folder = temporaryFolder({ "c.mesos": cluster("m[1..3]") });
  await mesosc(["compile", "c.mesos", "-o", "out"], { folder });
  rmSync(join(folder, "out/m2"), { recursive: true });
  expect((await mesosc(["plan", "c.mesos", "--from", "out"], { folder })).results).toMatch(/^no changes/);
});

test("the plan states whether it compares with the last compile or the deployed state", async () => {
  const folder = temporaryFolder({ "c.mesos": cluster("m[1..3]") });
  const printed = async (...words: readonly string[]): Promise<string> => (await mesosc(words, { folder })).messages;
  await printed("compile", "c.mesos", "-o", "out");
  expect(await printed("plan", "c.mesos")).toContain("comparing with the last compile (out/),");
  mkdirSync(join(folder, "imported"));
  await printed("import", "out", "-o", "imported/c.mesos");
  expect(await printed("plan", "c.mesos", "--from", "imported/out/")).toContain(
    "comparing with the deployed state (imported/out.deployed), as last recorded",
  );
});

test("the error for a renamed cluster doesn't mention a flag that wasn't used", async () => {
  const folder = temporaryFolder({ "c.mesos": cluster("m[1..3]") });
  await mesosc(["compile", "c.mesos", "-o", "out"], { folder });
  writeCluster(join(folder, "c.mesos"), cluster("m[1..3]").replace("cluster c", "cluster d"));
  expect((await mesosc(["plan"], { folder })).messages).toContain("mesosc: out/ belongs to cluster c, not d\n");
});

test("a version that import couldn't detect is recorded with --installed, and the playbook upgrades from it", async () => {
  const folder = temporaryFolder({ "c.mesos": cluster("m[1..3]") });
  const run = (...words: readonly string[]) => mesosc(words, { folder });
  await run("compile", "c.mesos", "-o", "nodes");
  await run("import", "nodes", "-o", "imported.mesos");
  const copy = join(folder, "out.deployed");
  writeFileSync(copy, readFileSync(copy, "utf8").replaceAll('"release":"1.8.0",', ""));
  writeCluster(join(folder, "c.mesos"), cluster("m[1..3]").replace("1.8.0", "1.9.0"));
  const compile = ["compile", "c.mesos", "-o", "out", "--format", "ansible"];
  expect((await run("plan", "c.mesos")).messages).toContain("mesosc plan --installed mesos=VERSION\n");
  expect((await run(...compile)).messages).toContain("warning: the installed versions of mesos-master");

  expect((await run("plan", "c.mesos", "--installed", "1.8.0")).messages).toContain("expected DAEMON=VERSION");
  expect((await run("plan", "c.mesos", "--installed", "mesos=7")).messages).toContain("mesos=7: unknown version");
  expect((await run("plan", "c.mesos", "--installed", "mesos=1.8.0")).results).toContain("version 1.8.0 → 1.9.0");
  expect((await run(...compile)).messages).not.toContain("warning: the installed versions");
  expect(readFileSync(join(folder, "out/plan.json"), "utf8")).toContain(
    "mesos-master: install 1.9.0 during a rolling restart",
  );
});

test("the JSON plan calls hidden contents a secret only if they are one", async () => {
  const source = (password: string): string => `cluster c { os = debian12 }
node m[1..2] at 10.0.0.[1..2]
ensemble main on m1
ensemble apps on m2 { users { app = ${password} } }
masters on m1 { zk = main  whitelist = file("agents.txt") }
`;
  const folder = temporaryFolder({ "c.mesos": source("s3cret1"), "agents.txt": "a1\n" });
  await mesosc(["compile", "c.mesos", "-o", "out"], { folder });
  writeCluster(join(folder, "c.mesos"), source("s3cret2"));
  writeFileSync(join(folder, "agents.txt"), "a2\n");
  const { results } = await mesosc(["plan", "c.mesos", "--from", "out", "--format", "json"], { folder });
  expect(JSON.parse(results)).toMatchObject({
    changes: [
      { service: "zookeeper", differences: [{ before: "a secret", after: "a secret" }] },
      { service: "mesos-master", differences: [{ before: "a hidden value", after: "a hidden value" }] },
    ],
  });
});

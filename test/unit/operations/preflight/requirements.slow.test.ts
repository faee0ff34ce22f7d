// The requirements that the compiler derives, and the findings that their outcomes become.
import { describe, expect, test } from "vitest";
import { codes } from "../../../../src/surfaces/explain/codes.generated.ts";
import { recordOf } from "../../../../src/compiler/record/record-of.ts";
import type { ClusterRecord, ServiceRecord } from "../../../../src/compiler/record/record.ts";
import { spanText } from "../../../../src/compiler/text/source.ts";
import { linkedBuiltinTargets } from "../../../../src/compiler/workspace/workspace.ts";
import { hostScript } from "../../../../src/operations/runtime-files.ts";
import { requirementJson } from "../../../../src/operations/preflight/requirement-json.ts";
import type { Requirement } from "../../../../src/operations/preflight/requirement.ts";
import { requirementsOf } from "../../../../src/operations/preflight/requirements.ts";
import { resultsOf, type HostRun } from "../../../../src/operations/preflight/results.ts";
import { preflightScript, standaloneScript } from "../../../../src/operations/preflight/script.ts";
import { trialOptions } from "../../../../src/operations/preflight/java.ts";
import { reveal, Secret } from "../../../../src/support/secret.ts";
import { analysisOf, type Given } from "../../../helpers/analyze.ts";
import { goldenCaseInputs } from "../../../helpers/corpus.ts";

interface Options extends Given {
  readonly node?: string;
  readonly deployed?: ClusterRecord;
}

function checked(source: string, given: Given = {}) {
  const analysis = analysisOf(source, given);
  const cluster = analysis.checked;
  if (cluster === undefined) throw new Error(analysis.diagnostics.map(({ code }) => code.code).join(", "));
  return { analysis, cluster };
}

function derive(source: string, { node: name, deployed, ...given }: Options = {}): readonly Requirement[] {
  const { analysis, cluster } = checked(source, given);
  const node = cluster.nodes.find((each) => name === undefined || each.name === name);
  return node === undefined ? [] : requirementsOf(cluster, node, { deployed, policy: analysis });
}

/** The arguments of each requirement with this test. */
function calls(requirements: readonly Requirement[], name: string): readonly string[] {
  return requirements.filter((each) => each.test === name).map((each) => each.arguments.map(reveal).join(" ").trim());
}

/** The severity of an outcome of the first requirement whose test and arguments start with `call`. */
function severityOf(requirements: readonly Requirement[], call: string, outcome: string): string | undefined {
  const found = requirements.find((each) => [each.test, ...each.arguments.map(reveal)].join(" ").startsWith(call));
  if (found === undefined) throw new Error(`no requirement ${call}`);
  return found.failures[outcome]?.severity;
}

const head = "cluster c { os = debian12 }\nnode zk[1..3] at 10.0.0.[1..3]\n";
const ensemble = (body = ""): string => `${head}ensemble main on zk* {\n${body}\n}\n`;
const mesos = (rest: string): string => `cluster c { os = ubuntu20.04  versions { mesos = 1.11.0  marathon = 1.9.109 } }
node m[1..3] at 10.0.0.[1..3]
node a[1..40] at 10.0.1.[1..40]
ensemble main on m* { packaging = tarball }
masters on m* { zk = main/mesos }
${rest}`;

function deployedAs(source: string, change: Partial<ServiceRecord> = {}): ClusterRecord {
  const record = recordOf(checked(source).cluster);
  const nodes = record.nodes.map((node) => ({
    ...node,
    services: node.services.map((each) => ({ ...each, ...change })),
  }));
  return { ...record, nodes };
}

describe("software", () => {
  test.each([
    ['image_providers = [docker]  isolation = ["filesystem/linux", "docker/runtime"]', "curl"],
    ['isolation = ["posix/cpu", "disk/du"]', "du"],
  ])("an agent with `%s` gets a warning without %s", (settings, program) => {
    const requirements = derive(mesos(`agents on a* { ${settings} }`), { node: "a1" });
    const found = requirements.find((each) => each.test === "command" && each.arguments[2] === program);
    expect(found?.failures["missing"]).toMatchObject({ severity: "warning", message: expect.stringMatching(/fails$/) });
    expect(calls(derive(mesos("agents on a*"), { node: "a1" }), "command")).toEqual([]);
  });

  test.each([
    ["", "/usr/share/zookeeper/bin/zkServer.sh zookeeper execute"],
    ['packaging = tarball  prefix = "/srv/zk"', "/srv/zk/bin/zkServer.sh zookeeper execute"],
    ["packaging = kafka  version = 3.8.4", "/opt/kafka/bin/zookeeper-server-start.sh zookeeper execute"],
    ["packaging = container", "/usr/bin/docker root execute"],
  ])("with `%s`, the command that mesosc doesn't write must exist", (settings, expected) => {
    expect(calls(derive(ensemble(settings)), "access")).toEqual([expected]);
  });

  test("every packaging names something that must be installed", () => {
    for (const { name, packagings } of linkedBuiltinTargets().daemons.values()) {
      for (const { service, files, installed, launch } of Object.values(packagings).flat()) {
        const isExternal = (word: string): boolean => /^[/{]/.test(word) && !files.some(({ path }) => path === word);
        expect(service.command.slice(0, 2).some(isExternal) || (installed ?? launch) !== undefined, name).toBe(true);
      }
    }
  });

  test("a different version is an error only if the rollout changes the version", () => {
    const source = ensemble("packaging = tarball  version = 3.8.4");
    const after = (release: string) => derive(source, { deployed: deployedAs(source, { release }) });
    expect(severityOf(after("3.8.0"), "jar_version 3.8.4", "different")).toBe("error");
    expect(severityOf(after("3.8.4"), "jar_version 3.8.4", "different")).toBe("warning");
    expect(severityOf(derive(source), "jar_version 3.8.4", "different")).toBe("warning");
  });

  test("Java is the one that the start script finds, and a container has its own", () => {
    const java = (settings: string) => calls(derive(ensemble(settings)), "java").map((call) => call.split(" ")[0]);
    expect(java("")).toEqual(["/usr/bin/java"]);
    expect(java("packaging = tarball")).toEqual(["java"]);
    expect(java('jvm { home = "/opt/jdk/" }')).toEqual(["/opt/jdk/bin/java"]);
    expect(java("packaging = container")).toEqual([]);
    expect(calls(derive(ensemble("packaging = container")), "command").join("\n")).toContain("docker compose version");
  });

  test("a custom installation needs its class path and its working directory", () => {
    const requirements = derive(
      ensemble('packaging = custom  service { working_directory = "/zk" }  jvm { classpath = ["lib/*", "/etc/zk"] }'),
    );
    const main = "org/apache/zookeeper/server/quorum/QuorumPeerMain.class";
    expect(calls(requirements, "class_path")).toEqual([`root ${main} /zk/lib/* /etc/zk`]);
    expect(calls(requirements, "jar_version")).toEqual(["3.8.0 /zk/lib/*zookeeper-[0-9]*.jar"]);
    expect(calls(requirements, "access")).toEqual(["/zk root enter"]);
  });

  test("Java is started only for options that it could reject, and an agent must exist", () => {
    const requirements = derive(ensemble('jvm { heap = 1GB  options = ["-javaagent:/opt/jmx.jar=7071", "-Da=b"] }'));
    expect(calls(requirements, "jvm_options")).toEqual([]);
    expect(severityOf(requirements, "access /opt/jmx.jar zookeeper read", "missing")).toBe("error");
  });

  test("the trial of JVM options has no side effects", () => {
    const omitted = `-Xms4g -Xmx4g -XX:InitialHeapSize=4g -Xloggc:/a -XX:HeapDumpPath=/a -XX:OnError=reboot -agentlib:jdwp -Xrunhprof
      -Xshare:dump -XX:StartFlightRecording=a -Dcom.sun.management.jmxremote -Dpassword=a @/a -jar -cp /a -XX:Flags=a`;
    expect(trialOptions(omitted.split(/\s+/))).toEqual([]);
    const turnedOff = ["-XX:+AlwaysPreTouch", "-XX:+UseLargePages", "-XX:+ManagementServer", "-XX:+PauseAtStartup"];
    expect(trialOptions(turnedOff)).toEqual(turnedOff.map((word) => word.replace("+", "-")));
    const kept = [
      "-XX:+UseG1GC",
      "-XX:MaxGCPauseMillis=20",
      "-XX:MaxPermSize=1g",
      "-Xss1m",
      "-d64",
      "-Xmx4gb",
      "-Xincgc",
    ];
    expect(trialOptions(kept)).toEqual(kept);
    expect(trialOptions(["-XX:StartFlightRecording", "-XX:StartFlightRecording=1"])).toEqual([]);
  });

  test("the trial includes the flags that unlock options, and is uncertain next to a file with more options", () => {
    const options = (more: string): string => `jvm { options = ["-XX:+UseEpsilonGC"${more}] }`;
    const variable = 'environment { JAVA_TOOL_OPTIONS = "-javaagent:/a -XX:+UnlockExperimentalVMOptions" }';
    expect(calls(derive(ensemble(`${options("")} ${variable}`)), "jvm_options")[0]).toMatch(
      / zookeeper -XX:\+UnlockExperimentalVMOptions -XX:\+UseEpsilonGC$/,
    );
    expect(severityOf(derive(ensemble(options(""))), "jvm_options", "rejected")).toBe("error");
    expect(severityOf(derive(ensemble(options(', "@/etc/more"'))), "jvm_options", "rejected")).toBe("warning");
  });

  test("a Java that is too new is only a warning if the cluster file adds classes", () => {
    const severity = (jvm: string) =>
      derive(mesos(`framework chronos on m[1..2] { zk_path = "/chronos"  ${jvm} }`)).findLast(
        (each) => each.test === "java",
      )?.failures["unsupported"]?.severity;
    expect([severity(""), severity('jvm { options = ["-Xbootclasspath/a:/jaxb.jar"] }')]).toEqual(["error", "warning"]);
  });

  test("Docker may be stopped if the init system starts it with the service", () => {
    expect(severityOf(derive(ensemble("packaging = container")), "command", "failed")).toBe("warning");
  });

  test("frameworks need libmesos, and agents need Docker only for its containerizer", () => {
    const source =
      mesos(`agents on a* { executor_registration_timeout = 5min  on a1 { containerizers = [docker, mesos] } }
      framework marathon on m[1..2] { mesos_user = web }`);
    expect(calls(derive(source), "library")).toEqual(["libmesos.so marathon 1.5.0  Java_org_apache_mesos_"]);
    expect(calls(derive(source, { node: "a1" }), "command")[0]).toMatch(
      / docker -H unix:...var.run.docker.sock version$/,
    );
    expect(calls(derive(source, { node: "a2" }), "command")).toEqual([]);
    expect(calls(derive(source, { node: "a2" }), "user")).toEqual(["web"]);
  });
});

describe("files", () => {
  const tls = (password: string): string =>
    ensemble(`sslQuorum = true
      ssl.quorum.keyStore.location = "/etc/ssl/zk.p12"
      ssl.quorum.trustStore.location = "/etc/ssl/ca.pem"
      ${password}`);
  const secret = tls('ssl.quorum.keyStore.password = secret("env:PASSWORD")');
  const environment = { PASSWORD: "s3cr3t" };

  test("a keystore on the host is read with its password, which only the executed script contains", () => {
    const requirements = derive(secret, { environment });
    expect(calls(requirements, "keystore")).toEqual(["/etc/ssl/zk.p12 30 10.0.0.1 s3cr3t"]);
    expect(severityOf(requirements, "access /etc/ssl/ca.pem zookeeper read", "denied")).toBe("error");
    expect(preflightScript(requirements, "")).toBeInstanceOf(Secret);
    expect(JSON.stringify(requirements.map(requirementJson))).not.toContain("s3cr3t");
    expect(standaloneScript("zk1", requirements, "")).not.toContain("s3cr3t");
  });

  test("the peers' stores must have a trusted certificate, and the format of their extension", () => {
    const requirements = derive(secret, { environment });
    expect(severityOf(requirements, "truststore /etc/ssl/ca.pem", "empty")).toBe("error");
    expect(severityOf(requirements, "store_format /etc/ssl/ca.pem", "binary")).toBe("error");
    expect(severityOf(requirements, "store_format /etc/ssl/ca.pem", "pem")).toBeUndefined();
    expect(severityOf(requirements, "store_format /etc/ssl/zk.p12", "pem-with-key")).toBe("error");
    expect(severityOf(requirements, "store_format /etc/ssl/zk.p12", "binary")).toBeUndefined();
  });

  test("separate data directories must not have each other's files, unless the rollout moves them", () => {
    const split = ensemble('dataLogDir = "/tx"');
    const checks = (options: Options): readonly string[] =>
      calls(derive(split, options), "misplaced").map((call) => call.split(" ", 2).join(" "));
    const [snapshots, logs] = ["/tx/version-2 snapshot.*", "/var/lib/zookeeper/version-2 log.*"];
    expect(checks({})).toEqual([snapshots, logs]);
    expect(checks({ deployed: recordOf(checked(ensemble()).cluster) })).toEqual([snapshots]);
    expect(severityOf(derive(split), `misplaced ${logs}`, "found")).toBe("error");
    expect(calls(derive(ensemble()), "misplaced")).toEqual([]);
  });

  test("a missing secret leaves the password unknown", () => {
    expect(calls(derive(secret, { withoutSecrets: true }), "keystore")).toEqual(["/etc/ssl/zk.p12 30 10.0.0.1"]);
  });

  test("files that mesosc writes aren't required", () => {
    const source = ensemble('logback.configurationFile = file("log.xml")  packaging = tarball');
    expect(calls(derive(source, { otherFiles: { "log.xml": "<configuration/>" } }), "access")).toHaveLength(1);
  });

  test("a file that mesosc writes for another service isn't required", () => {
    const source = mesos('framework marathon on m[1..2] { mesos_authentication_secret_file = "/etc/mesos/zk" }');
    expect(calls(derive(source), "access").join("\n")).not.toContain("/etc/mesos/zk");
    expect(calls(derive(source.replace("/mesos/zk", "/own")), "access").join("\n")).toContain("/etc/own");
  });

  test("a directory that the rollout gives to the user doesn't block the paths in it", () => {
    const source = ensemble('dataDir = "/zk data"');
    const inner = "directory /zk data/version-2";
    expect(severityOf(derive(source), inner, "closed")).toBeUndefined();
    expect(severityOf(derive(source), "directory /zk data zookeeper", "closed")).toBe("error");
    expect(JSON.stringify(derive(source).map(requirementJson))).toContain("chown -R zookeeper: '/zk data/version-2'");
  });

  test("data that belongs to another user is no finding, because the service takes it over", () => {
    expect(calls(derive(ensemble()), "directory")).toContain("/var/lib/zookeeper/version-2 zookeeper root");
  });

  test("a user that the service creates needn't exist", () => {
    expect(calls(derive(ensemble("packaging = tarball")), "user")).toEqual(["zookeeper created"]);
    expect(calls(derive(ensemble("packaging = tarball  user = zk")), "user")).toEqual(["zk"]);
  });

  test("a mount is reported at the directory that needs it", () => {
    const mounts = derive(ensemble('dataLogDir = "/txlog"')).filter((each) => each.test === "mount");
    expect(mounts.map(({ span }) => spanText(span))).toEqual(["ensemble main", '"/txlog"']);
  });
});

describe("network", () => {
  test("only a port that the daemon can't start without is an error", () => {
    const severities = [2181, 3888, 2888].map((port) => severityOf(derive(ensemble()), `port ${port}`, "held"));
    expect(severities).toEqual(["error", "error", "warning"]);
  });

  test("a port may be held by a service or a process that the rollout replaces", () => {
    const owners = (change: Partial<ServiceRecord>) =>
      calls(derive(ensemble(), { deployed: deployedAs(ensemble(), change) }), "port")[1]
        ?.split(" ")
        .slice(2);
    expect(owners({})).toEqual(["service:zookeeper"]);
    expect(owners({ name: "zookeeper-server" })).toEqual(["service:zookeeper", "service:zookeeper-server"]);
    expect(owners({ predecessor: { kind: "process", bootFiles: [] } })).toEqual(["service:zookeeper", "port:2181"]);
  });

  test("each service tests the ports that it connects to, and the masters share the agents", () => {
    const source = mesos("agents on a*");
    expect(calls(derive(source, { node: "a1" }), "connect")).toEqual(
      [2181, 5050].flatMap((port) => [1, 2, 3].map((host) => `10.0.0.${host} ${port} 5`)),
    );
    const agents = (node: string) =>
      calls(derive(source, { node }), "connect").filter((call) => call.includes(" 5051 "));
    expect(agents("m1")).toHaveLength(10);
    expect(new Set([...agents("m1"), ...agents("m2")]).size).toBe(20);
    expect(calls(derive(source), "connect")).toEqual(expect.arrayContaining(["10.0.0.2 3888 5", "10.0.0.3 2888 5"]));
  });

  test("the node's address is required if a service binds it", () => {
    expect(severityOf(derive(ensemble()), "address 10.0.0.1", "missing")).toBe("error");
    expect(calls(derive(ensemble("quorumListenOnAllIPs = true")), "address")).toEqual([]);
  });

  test("a name may resolve to loopback only if the server neither binds nor sends that address", () => {
    const named = (version: string) =>
      derive(ensemble(`packaging = tarball  version = ${version}`).replace("10.0.0.[1..3]", "zk[1..3].test"));
    expect(severityOf(named("3.8.0"), "name zk1.test", "loopback")).toBe("error");
    expect(calls(named("3.8.4"), "name")).toEqual(["zk2.test", "zk3.test"]);
  });
});

test.each(["rhel9", "rocky9", "alma9"])("`os = %s` accepts all equivalent systems", (os) => {
  const [names = ""] = calls(derive(ensemble("packaging = tarball").replace("debian12", os)), "system");
  expect(names.split(" ")).toEqual(expect.arrayContaining(["rhel9", "rocky9", "almalinux9"]));
});

test("the heaps of a node's services add up", () => {
  const source = mesos('framework marathon on m[1..2] { jvm { heap = 1GB  options = ["-Xmx3g"] } }').replace(
    "packaging = tarball",
    "jvm { heap = 1GB }",
  );
  expect(calls(derive(source), "memory")).toEqual(["4096"]);
});

test("every requirement has a test in the script, outcomes that it documents, and a known code", () => {
  const script = hostScript("preflight");
  const source = mesos('agents on a*\nframework marathon on m[1..2] { jvm { heap = 1GB  options = ["-server"] } }');
  const requirements = [source, source.replace("10.0.0.[1..3]", "m[1..3].test")].flatMap((each) =>
    ["m1", "a1"].flatMap((node) => derive(each, { node })),
  );
  for (const { test: name, failures } of requirements) {
    const comment = new RegExp(`(?:^#.*\\n)+(?=test_${name}\\(\\))`, "m").exec(script)?.[0];
    for (const [outcome, { code }] of Object.entries(failures)) {
      expect(codes.get(code)?.layer).toBe("preflight");
      expect(`${comment} unknown skewed`).toContain(outcome);
    }
    expect(comment).toContain(`# ${name}`);
  }
});

test("no requirement of a golden case has a placeholder in place of a value", () => {
  const clusters = goldenCaseInputs().flatMap(({ files, given }) => analysisOf(files, given).checked ?? []);
  const all = clusters.flatMap((cluster) => cluster.nodes.slice(0, 8).flatMap((node) => requirementsOf(cluster, node)));
  expect(all.length).toBeGreaterThan(1000);
  const texts = all.flatMap((each) => [...each.arguments.filter((word) => typeof word === "string"), each.claim]);
  expect(texts.filter((text) => /undefined|NaN|a secret|\{[\w:]+\}/.test(text))).toEqual([]);
});

test("an allow comment applies to its line and to the nodes that it names, and `check` accepts it", () => {
  const source = ensemble(
    'dataDir = "/data"\ndataLogDir = "/txlog" # mesosc: allow mount-missing zk2 has no second disk',
  );
  const allowed = (node: string) =>
    derive(source, { node }).flatMap(({ test: name, failures }) =>
      name === "mount" ? [failures["missing"]?.allowed] : [],
    );
  expect(allowed("zk2")).toEqual([undefined, "zk2 has no second disk"]);
  expect(allowed("zk1")).toEqual([undefined, undefined]);
  expect(analysisOf(source).diagnostics.map(({ code }) => code.code)).not.toContain("allow-unused");
});

describe("results", () => {
  const { cluster } = checked(ensemble());

  /** `clocks` are the hosts' times in seconds. Each script runs between 0 and `latency` seconds of local time. */
  function results(clocks: readonly number[], latency: number, lines = (id: number): string => `preflight ${id} ok`) {
    const runs = cluster.nodes.map((node, index): HostRun => {
      const requirements = requirementsOf(cluster, node);
      const time = 1000 * (clocks[index] ?? 0);
      const output = [
        "motd",
        `preflight begin ${time}`,
        ...requirements.map((_, id) => lines(id)),
        `preflight end ${time}`,
      ];
      return { node, requirements, result: { output: output.join("\n"), sentAt: 0, receivedAt: 1000 * latency } };
    });
    return resultsOf(runs).map(({ verdict, findings }) =>
      [verdict, ...findings.map(({ message }) => message)].join(": "),
    );
  }

  test("clocks are compared with each other, not with the local one, and latency is no skew", () => {
    expect(results([900, 900, 901], 0)).toEqual(["ready", "ready", "ready"]);
    expect(results([900, 908, 904], 10)).toEqual(["ready", "ready", "ready"]);
    expect(results([900, 839, 900], 1)).toEqual(["ready", "ready: the clock is 60 s behind the other hosts", "ready"]);
  });

  test("a requirement without an outcome is unknown", () => {
    const [first] = results([], 0, (id) => (id === 0 ? "" : `preflight ${id} constructor`));
    expect(first).toMatch(/^unknown: can't check that zookeeper can run \S+: the script gave no result$/);
  });
});

test("a missing task user is only a warning if the cluster already runs that way", () => {
  const source = (user: string): string =>
    `${ensemble()}masters on zk*\nagents on zk1\nframework marathon on zk[2..3] { mesos_user = ${user} }\n`;
  const after = (user: string) => derive(source("web"), { deployed: recordOf(checked(source(user)).cluster) });
  expect(severityOf(derive(source("web")), "user web", "missing")).toBe("error");
  expect(severityOf(after("root"), "user web", "missing")).toBe("error");
  expect(severityOf(after("web"), "user web", "missing")).toBe("warning");
});

describe("backups", () => {
  const backup = 'backup { to = "/backup/" }';
  const added = (source: string): readonly Requirement[] => {
    const others = new Set(derive(source.replace(backup, "")).map(({ claim }) => claim));
    return derive(source).filter(({ claim }) => !others.has(claim));
  };

  test("need their directory and cron, but only as warnings", () => {
    const requirements = added(ensemble(`init = sysv  ${backup}`));
    expect(requirements.map((each) => [each.test, ...each.arguments].slice(0, 2).join(" "))).toEqual([
      "mount /backup",
      "storage /backup",
      "space /backup",
      "backup_space /backup",
      "directory /backup",
      "cron",
    ]);
    const severities = requirements.flatMap(({ failures }) => Object.values(failures).map(({ severity }) => severity));
    expect(new Set(severities)).toEqual(new Set(["warning"]));
  });

  test("need no cron with systemd", () => {
    expect(calls(added(ensemble(backup)), "cron")).toEqual([]);
  });

  test("need the directory on the host of a master, unless its registry is in memory", () => {
    const masters = (settings: string): readonly string[] =>
      calls(derive(`${ensemble(backup)}node m at 10.0.0.9\nmasters on m { ${settings} }`, { node: "m" }), "mount");
    expect(masters("")).toContain("/backup");
    expect(masters("registry = in_memory")).toEqual([]);
  });
});

describe("behind a firewall", () => {
  const three = `${ensemble().replace("debian12", "debian12  firewall = nftables")}client solr at 10.30.0.0/24\n`;

  test("a host needs nft, and a declared source address", () => {
    expect(severityOf(derive(three), "tool nft", "missing")).toBe("error");
    expect(calls(derive(three), "source_address")).toEqual(["10.0.0.2 10.0.0.1"]);
    expect(calls(derive(ensemble()), "source_address")).toEqual([]);
  });

  test("a timeout only counts for servers that are already admitted, but a rejection always does", () => {
    const record = recordOf(checked(three).cluster);
    const bundles = [{ name: "c-firewall", settings: {} }];
    const deployed = { ...record, nodes: record.nodes.map((node) => ({ ...node, bundles })) };
    const five = three.replaceAll("1..3", "1..5");
    const severities = (options: Options) =>
      ["silent", "unreachable"].map((outcome) => severityOf(derive(five, options), "connect 10.0.0.2 3888", outcome));
    expect(severities({ node: "zk4", deployed })).toEqual([undefined, "warning"]);
    expect(severities({ node: "zk4" })).toEqual([undefined, "warning"]);
    expect(severities({ node: "zk1", deployed })).toEqual(["warning", "warning"]);
  });

  test("the host's own firewall has to admit the clients too, and only stops a new server", () => {
    expect(calls(derive(ensemble()), "host_firewall")).toEqual(["10.0.0.1 2181/tcp 2888/tcp! 3888/tcp!"]);
    expect(calls(derive(mesos("agents on a*"), { node: "a1" }), "host_firewall")).toEqual([
      "10.0.1.1 5051/tcp 31000-32000/tcp 31000-32000/udp",
    ]);
    expect(severityOf(derive(ensemble()), "host_firewall", "firewalld!")).toBe("error");
    expect(severityOf(derive(ensemble()), "host_firewall", "firewalld")).toBe("warning");
    expect(severityOf(derive(ensemble(), { deployed: deployedAs(ensemble()) }), "host_firewall", "ufw!")).toBe(
      "warning",
    );
  });
});

describe("the time for a snapshot", () => {
  const diffs = "forceSnapshotSync = false  snapshotSizeFactor = 0.33";
  const syncs = (source: string, options?: Options): readonly string[] => calls(derive(source, options), "sync_time");

  test("has the planned limit, and the port and the directories of the running server", () => {
    const planned = ensemble('forceSnapshotSync = true  initLimit = 60s  clientPort = 2182  dataDir = "/new"');
    const deployed = recordOf(checked(ensemble('dataLogDir = "/tx"')).cluster);
    expect(syncs(planned, { deployed })).toEqual(["zookeeper 10.0.0.1 2181 /var/lib/zookeeper /tx 30 2000 30 20"]);
    expect(severityOf(derive(planned), "sync_time", "short")).toBe("error");
  });

  test.each([
    ["forceSnapshotSync = true  snapshotSizeFactor = 0.33", 1],
    ["forceSnapshotSync = false  snapshotSizeFactor = -1", 1],
    ["forceSnapshotSync = false  snapshotSizeFactor = 0", 0],
    [diffs, 0],
    [`${diffs}  on zk1 { forceSnapshotSync = true }`, 1],
  ])("with %s, has %i requirements", (settings, count) => {
    expect(syncs(ensemble(settings))).toHaveLength(count);
  });

  test("doesn't matter for a server that never has followers", () => {
    expect(syncs(ensemble("forceSnapshotSync = true  observers = [zk1]").replaceAll("1..3", "1..4"))).toEqual([]);
    expect(syncs(ensemble("forceSnapshotSync = true").replace("on zk*", "on zk1"))).toEqual([]);
  });
});

test("a service is installed or moved only under an init system that the host runs", () => {
  const after = (source: string) => derive(ensemble(), { deployed: recordOf(checked(source).cluster) });
  expect(severityOf(derive(ensemble()), "init", "sysvinit")).toBe("error");
  expect(severityOf(derive(ensemble()), "init", "systemd")).toBeUndefined();
  expect(severityOf(after(ensemble()), "init", "sysvinit")).toBe("warning");
  expect(severityOf(after(ensemble("init = sysv")), "init", "none")).toBe("error");
  expect(calls(derive(ensemble("init = sysv")), "init")).toEqual([]);
});

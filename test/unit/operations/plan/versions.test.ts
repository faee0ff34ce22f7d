// The plans for upgrades and downgrades.
import { describe, expect, test } from "vitest";
import { planBetween, stepsBetween } from "../../../helpers/plan.ts";

const ensemble = (release: string, more = ""): string => `cluster c { versions { zookeeper = ${release} } }
node z[1..3] at 10.0.0.[1..3]
ensemble main on z* { packaging = tarball  ${more} }
`;

const mesos = (versions: string, more = ""): string => `cluster c { os = centos7  versions { ${versions} } }
node m[1..3] at 10.0.0.[1..3]
node a[1..9] at 10.0.1.[1..9]
node f[1..2] at 10.0.2.[1..2]
ensemble main on m*
masters on m*
agents on a*
${more}`;

const marathon = (release: string, version = "1.8.1"): string =>
  mesos(`mesos = ${version}  marathon = ${release}`, "framework marathon on f*");

const chronos = (release: string): string =>
  mesos(`mesos = 1.8.1  chronos = ${release}`, 'framework chronos on f* { zk_path = "/chronos" }');

describe("settings that older servers don't support are deferred until all servers are upgraded", () => {
  test.each([
    ["3.5.9", "3.6.3", "multiAddress.enabled"],
    ["3.5.3", "3.5.9", "extendedTypesEnabled"],
  ])("%s → %s with %s", (before, after, option) => {
    const steps = stepsBetween(ensemble(before), ensemble(after, `${option} = true`)).split("\n");
    expect(steps[0]).toContain(`install ${after} during a rolling restart of z[1..3] with \`${option} = false\``);
    expect(steps).toHaveLength(2);
    // All servers already support them.
    expect(stepsBetween(ensemble(after), ensemble(after, `${option} = true`)).split("\n")).toHaveLength(1);
  });
});

describe("a downgrade names what the older version can't read", () => {
  const zookeeper = ensemble("3.5.9");
  test.each([
    [
      "ZooKeeper 3.4",
      ensemble("3.8.4"),
      ensemble("3.4.14"),
      "3.4.14 deletes the container and TTL nodes created by 3.8.4",
    ],
    ["compressed snapshots", ensemble("3.6.3", "snapshot.compression.method = gz"), zookeeper, "compressed snapshots"],
    [
      "the new protocol",
      ensemble("3.6.3", "multiAddress.enabled = true"),
      zookeeper,
      "reject the protocol that 3.6.3 uses",
    ],
    ["Marathon 1.7", marathon("1.8.222"), marathon("1.7.236"), "1.7.236 can't read the state written by 1.8.222"],
    [
      "a patch of Marathon 1.5",
      marathon("1.5.15"),
      marathon("1.5.14"),
      "1.5.14 can't read the state written by 1.5.15",
    ],
    ["Chronos 2.5", chronos("3.0.2"), chronos("2.5.1"), "2.5.1 doesn't support all job data stored by 3.0.2"],
    [
      "Mesos 1.8",
      mesos("mesos = 1.9.0"),
      mesos("mesos = 1.8.1"),
      "if quotas were set or agents were drained under 1.9.0",
    ],
    ["agents of Mesos 1.2.0", mesos("mesos = 1.2.0"), mesos("mesos = 1.1.3"), "roll out mesos 1.2.1 first"],
  ])("%s", (_, before, after, problem) => {
    expect(stepsBetween(before, after)).toContain(problem);
  });

  test.each([
    [ensemble("3.9.4"), ensemble("3.5.9")],
    [marathon("1.7.236"), marathon("1.7.37")],
    [marathon("1.5.14"), marathon("1.5.15")],
    [mesos("mesos = 1.11.0"), mesos("mesos = 1.9.0")],
  ])("reports nothing if it can read everything", (before, after) => {
    expect(planBetween(before, after).unsafe).toEqual([]);
  });
});

test("Chronos before 2.3.2 doesn't detect newer leaders, in an upgrade or a downgrade", () => {
  for (const [before, after] of [
    ["2.1.0", "2.3.2"],
    ["2.3.2", "2.1.0"],
  ] as const)
    expect(stepsBetween(chronos(before), chronos(after))).toContain("old and new instances must not run together");
});

test("a different digest algorithm locks clients out", () => {
  const after = ensemble("3.8.4", "DigestAuthenticationProvider.digestAlg = SHA-256");
  expect(stepsBetween(ensemble("3.8.4"), after)).toContain("passwords stop granting access to znodes");
  // The default, set explicitly.
  const named = ensemble("3.8.4", "DigestAuthenticationProvider.digestAlg = SHA1");
  expect(planBetween(ensemble("3.8.4"), named).unsafe).toEqual([]);
});

test("a variable that is set to its default is equivalent to an unset one", () => {
  const withTls = (release: string, prefix: string, enabled: string): string => {
    const files = `${prefix}_KEY_FILE = "/k"  ${prefix}_CERT_FILE = "/c"`;
    const tls = `{ environment { ${prefix}_ENABLED = ${enabled}  ${enabled === "true" ? files : ""} } }`;
    return mesos(`mesos = ${release}`).replace("masters on m*", `$& ${tls}`).replace("agents on a*", `$& ${tls}`);
  };
  for (const [release, prefix] of [
    ["1.8.1", "LIBPROCESS_SSL"],
    ["0.28.3", "SSL"],
  ] as const) {
    const steps = stepsBetween(withTls(release, prefix, "false"), withTls(release, prefix, "true"));
    expect(steps).toContain(`rolling restart of m[1..3] with \`${prefix}_SUPPORT_DOWNGRADE = true\``);
    expect(steps).not.toContain("between steps");
    expect(stepsBetween(mesos(`mesos = ${release}`), withTls(release, prefix, "true"))).toBe(steps);
    expect(stepsBetween(withTls(release, prefix, "true"), withTls(release, prefix, "false"))).toContain(
      "SUPPORT_DOWNGRADE",
    );
  }
});

test.each([
  ["0.28.3", "1.11.0", "1.0.3"],
  // Its masters crash when agents of 0.28 register.
  ["0.28.3", "1.2.0", "1.0.3"],
  ["0.23.1", "1.11.0", "1.0.3"],
  // No version is compatible with both, so this is the first of several steps.
  ["0.22.2", "1.11.0", "0.23.1"],
])("from Mesos %s to %s, the next step is one that upstream supports", (before, after, between) => {
  expect(stepsBetween(mesos(`mesos = ${before}`), mesos(`mesos = ${after}`))).toContain(
    `roll out mesos ${between} first`,
  );
});

test("the intermediate step names the software that needs it, and other software keeps its version", () => {
  const steps = stepsBetween(
    marathon("1.3.6", "0.28.3  zookeeper = 3.8.2"),
    marathon("1.4.13", "1.11.0  zookeeper = 3.8.4"),
  );
  expect(steps).toContain("roll out mesos 1.0.3 first");
});

describe("dependencies to install on a host", () => {
  const needsOf = (before: string, after: string): readonly string[] =>
    planBetween(before, after).outside.flatMap(({ text }) => (text.startsWith("install ") ? [text] : []));

  test("libmesos, unless a master or an agent provides it", () => {
    const [before, after] = [marathon("1.1.7"), marathon("1.4.13")];
    expect(needsOf(before, after)).toEqual(["install libmesos 1.1.0 or newer on f[1..2] first"]);
    const onMasters = (text: string): string => text.replace("marathon on f*", "marathon on f1, m2");
    expect(needsOf(onMasters(before), onMasters(after))).toEqual(["install libmesos 1.1.0 or newer on f1 first"]);
    // An upgrade past two thresholds requires only the later one.
    expect(needsOf(before, marathon("1.7.236"))).toEqual(["install libmesos 1.5.0 or newer on f[1..2] first"]);
  });

  test("Java, for a downgrade to a version that requires an older one", () => {
    expect(needsOf(marathon("1.7.188"), marathon("1.7.174"))).toEqual(["install Java 8 on f[1..2] first"]);
    expect(needsOf(marathon("1.7.174"), marathon("1.7.188"))).toEqual([]);
  });

  test("Java in a new home", () => {
    const before = marathon("1.7.174");
    const after = before.replace("marathon on f*", '$& { jvm { home = "/opt/java" } }');
    expect(needsOf(before, after)).toEqual(["install Java 8 in /opt/java on f[1..2] first"]);
    expect(needsOf(after, after.replace("home =", "heap = 1GB  home ="))).toEqual([]);
  });

  test("Java for a new service that doesn't run on the system's default", () => {
    const before = marathon("1.7.174");
    const withChronos = (jvm: string): string =>
      `${before}\nframework chronos on f* { zk_path = "/chronos"  jvm { ${jvm} } }\n`;
    expect(needsOf(before, withChronos("version = 17"))).toEqual(["install Java 8 on f[1..2] first"]);
    expect(needsOf(before, withChronos("version = 8"))).toEqual([]);
    expect(needsOf(before, withChronos("version = 17 } software { packages = [temurin-8-jre]"))).toEqual([]);
  });

  test("Java, unless the old version also required it, or an image provides it", () => {
    expect(needsOf(ensemble("3.4.14"), ensemble("3.5.9"))).toEqual(["install Java 8 or newer on z[1..3] first"]);
    expect(needsOf(ensemble("3.5.9"), ensemble("3.8.4"))).toEqual([]);
    const inContainers = (text: string): string => text.replace("tarball", "container");
    expect(needsOf(inContainers(ensemble("3.4.14")), inContainers(ensemble("3.5.9")))).toEqual([]);
    expect(needsOf(marathon("0.10.1", "0.28.3"), marathon("0.15.7", "0.28.3"))).toEqual([
      "install Java 8 on f[1..2] first",
    ]);
  });
});

describe("masters enforce a requirement only after the other services meet it", () => {
  const withSettings = (release: string, masters: string, agents: string): string =>
    mesos(`mesos = ${release}`)
      .replace("masters on m*", `$& { ${masters} }`)
      .replace("agents on a*", `$& { ${agents} }`);
  const credentials = 'credentials = [{ principal: a, secret: "12345678" }]';
  const credential = 'credential = { principal: a, secret: "12345678" }';
  const domain = 'domain = { fault_domain: { region: { name: "r" }, zone: { name: "z" } } }';

  test.each([
    ["0.28.3", "authenticate_slaves", credentials, credential],
    ["1.8.1", "authenticate_agents", credentials, credential],
    ["1.8.1", "require_agent_domain", domain, domain],
  ])("Mesos %s: %s", (release, option, masters, agents) => {
    const after = withSettings(release, `${option} = true  ${masters}`, agents);
    const steps = stepsBetween(withSettings(release, "", ""), after).split("\n");
    expect(steps[0]).toContain(`rolling restart of m[1..3] with \`${option} = false\``);
    expect(steps).toHaveLength(3);
    // If the agents already meet it, the masters restart only once.
    expect(stepsBetween(withSettings(release, masters, agents), after).split("\n")).toHaveLength(1);
  });

  test("a variable with a new name changes nothing", () => {
    const tls = (prefix: string): string =>
      `environment { ${prefix}_ENABLED = true  ${prefix}_KEY_FILE = "/k"  ${prefix}_CERT_FILE = "/c" }`;
    const [before, after] = [tls("SSL"), tls("LIBPROCESS_SSL")];
    expect(
      stepsBetween(withSettings("0.28.3", before, before), withSettings("1.0.4", after, after)).split("\n"),
    ).toHaveLength(2);
  });
});

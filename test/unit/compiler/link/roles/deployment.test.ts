// Deployment settings, which the cluster, nodes, roles and `on` blocks can all set.
import { describe, expect, it } from "vitest";
import { nearestVersions } from "../../../../../src/compiler/link/roles/nearest-versions.ts";
import { describe as inWords } from "../../../../../src/compiler/diagnostics/describe.ts";
import { Secret } from "../../../../../src/support/secret.ts";
import { clusterOf, found, linkText, memberOn } from "../linking.ts";

function program({ cluster = "", node = "", role = "" }: Readonly<Record<string, string>>): string {
  return `cluster c { ${cluster} }
node m1
node s[1..2] { ${node} }
ensemble main on m1
masters on m1
agents on s* { ${role} }`;
}

function agent(levels: Readonly<Record<string, string>>, node = "s1") {
  return memberOn(clusterOf(program(levels)), "agents", node);
}

describe("the version", () => {
  it("is the target's default, unless a level sets it; the innermost level wins", () => {
    const cluster = "versions { mesos = 1.0.0 }";
    const node = "versions { mesos = 1.1.0 }";
    expect(agent({}).versionOrigin.kind).toBe("default");
    expect(agent({ cluster }).version).toBe("1.0.0");
    expect(agent({ cluster, node }).version).toBe("1.1.0");
    expect(agent({ cluster, node: "version = 1.2.0" }).version).toBe("1.2.0");
    expect(agent({ cluster, node: `version = 1.2.0  ${node}` }).version).toBe("1.1.0");
    // The node's version then has no effect, which is a warning.
    const despiteWarning = (role: string) =>
      linkText(program({ cluster, node, role })).cluster?.roles.find(({ kind }) => kind === "agents")?.members[0]
        ?.version;
    expect(despiteWarning("version = 1.3.0")).toBe("1.3.0");
    expect(despiteWarning("version = 1.3.0  on s1 { version = 1.4.0 }")).toBe("1.4.0");
  });

  it("of the cluster applies to the daemons that have that version", () => {
    const cluster = clusterOf(program({ cluster: "version = 1.4.0" }));
    expect(memberOn(cluster, "agents", "s1").version).toBe("1.4.0");
    expect(memberOn(cluster, "main", "m1").versionOrigin.kind).toBe("default");
  });

  it.each([
    [{ cluster: "versions { mesos = 0.9.9 }" }, "not-in-enum: invalid value for `mesos`: `0.9.9`"],
    [{ cluster: "versions { meso = 1.0.0 }" }, "unknown-setting: unknown setting `meso` in `versions`"],
    [{ role: "version = 0.4.9" }, "not-in-enum: invalid value for `version of Mesos agent`: `0.4.9`"],
  ])("%j is rejected", (levels, sentence) => {
    expect(found(program(levels))).toEqual([sentence]);
  });
});

it.each([
  ["1.4.9", "1.4.1"],
  ["0.9", "0.19.0"],
  ["2.0.0", "1.4.1"],
  ["latest", "1.4.1"],
])("closest to %s is %s", (text, nearest) => {
  expect(nearestVersions(text, ["0.19.0", "0.23.0", "1.0.0", "1.4.0", "1.4.1"])[0]).toBe(nearest);
});

describe("packaging", () => {
  it("of the cluster applies to the daemons that support it", () => {
    const cluster = clusterOf(program({ cluster: "packaging = apache" }));
    expect(memberOn(cluster, "agents", "s1").packaging).toBe("apache");
    expect(memberOn(cluster, "main", "m1").packaging).toBe("debian");
  });

  it.each([
    [{ cluster: "packaging = snap" }, /^not-in-enum: invalid value for `packaging`: `snap`/],
    [{ role: "packaging = debian" }, /^not-in-enum: invalid value for `packaging`: `debian`/],
    [{ role: "packaging = apache  version = 0.23.0" }, /^packaging-unsupported: /],
    [{ cluster: "packaging = apache  versions { mesos = 0.23.0 }" }, /^packaging-unsupported: /],
  ])("%j is rejected", (levels, sentence) => {
    expect(found(program(levels))[0]).toMatch(sentence);
  });
});

it("is only available on the operating systems that it supports", () => {
  const ensemble = (os: string) =>
    program({ cluster: `os = ${os}` }).replace("main on m1", "main on m1 { packaging = debian }");
  expect(found(ensemble("centos7"))).toEqual([
    "packaging-unsupported: packaging debian is not available for ZooKeeper 3.8.0 on centos7",
  ]);
  expect(found(ensemble("debian11"))).toEqual([]);
});

it("with a fixed location makes `prefix` ineffective", () => {
  expect(found(program({ role: 'prefix = "/opt/m"' }))).toEqual([
    "prefix-unused: `prefix` has no effect on Mesos agent with packaging mesosphere",
  ]);
  expect(found(program({ cluster: 'prefix = "/opt/m"' }))).toEqual([]);
});

describe("a setting that no service uses", () => {
  const alone = (block: string): readonly string[] => found(`cluster c { ${block} }`);

  it("is validated where it is written", () => {
    expect(alone('os = debain12  init = nonsense  packaging = rubbish  user = "a b"  prefix = opt')).toEqual([
      "os-unknown: unknown operating system `debain12`",
      "not-in-enum: invalid value for `init`: `nonsense`",
      "not-in-enum: invalid value for `packaging`: `rubbish`",
      'wrong-type: expected a user name for `user`, found `"a b"`',
      expect.stringMatching(/^wrong-type: expected the absolute path/),
    ]);
  });

  it("is reported once if a service also uses it", () => {
    expect(found(program({ cluster: 'init = nonsense  packaging = rubbish  user = "a b"  prefix = ""' }))).toHaveLength(
      4,
    );
    expect(found(`let OS = nonsense\n${program({ cluster: "os = $OS" })}`)).toHaveLength(1);
  });

  it("can be overridden everywhere", () => {
    expect(found(program({ cluster: "os = nonsense", node: "os = centos7" }))).toHaveLength(1);
  });
});

it.each([
  ["debian6", "debian7"],
  ["rhel101", "rhel10"],
  ["centos-stream101", "centos-stream10"],
  ["ubuntu23.10", "ubuntu24.04"],
  ["Ubuntu-2204", "ubuntu22.04"],
  ["debain12", "debian12"],
])("the operating system closest to %s is %s", (os, near) => {
  const [first] = linkText(program({ cluster: `os = ${os}` })).diagnostics;
  expect(first === undefined ? undefined : inWords(first).label).toBe(`did you mean \`${near}\`?`);
});

it("the init system isn't checked against a guessed operating system", () => {
  expect(found(program({ cluster: "os = debian131  init = upstart" }))).toEqual([
    "os-unknown: unknown operating system `debian131`",
  ]);
});

describe("the operating system", () => {
  it("defaults to debian12, and determines the init system", () => {
    expect([agent({}).node.platform.name, agent({}).init.name]).toEqual(["debian12", "systemd"]);
    expect(agent({ cluster: "os = centos6" }).init.name).toBe("upstart");
    expect(agent({ cluster: "os = centos6", node: "os = debian12" }).init.name).toBe("systemd");
    expect(agent({ cluster: "os = centos6", role: "on s2 { init = sysv }" }, "s2").init.name).toBe("sysv");
  });

  it("must be known, and must support the init system", () => {
    expect(found(program({ cluster: "os = centos6x" }))).toEqual(["os-unknown: unknown operating system `centos6x`"]);
    expect(found(program({ cluster: "os = [debian12]" }))).toEqual([
      "wrong-type: expected an operating system such as debian12 for `os`, found a list",
    ]);
    expect(found(program({ role: "init = upstart" }))).toEqual([
      "init-unsupported: debian12 on s1 does not support init system upstart",
    ]);
  });
});

describe("user and prefix", () => {
  it("come from the innermost level", () => {
    const { user, prefix } = agent({
      cluster: 'user = a  prefix = "/a"',
      node: "user = b",
      role: 'packaging = tarball  prefix = "/opt/x/"',
    });
    expect([user, prefix]).toEqual(["b", "/opt/x"]);
  });

  it.each(['user = "a b"', 'user = "a;b"', 'user = "../x"', 'prefix = "opt"', 'prefix = "/a/../b"', 'prefix = "/a b"'])(
    "%s is rejected",
    (role) => {
      expect(found(program({ role }))[0]).toMatch(/^wrong-type: /);
    },
  );
});

describe("sections", () => {
  it("are validated with mesosc's own types", () => {
    const { service, environment } = agent({
      role: 'service { restart = on-failure  restart_delay = 1min }  environment { A = 1  B = "x y" }',
    });
    expect([...service.values()].map(({ option, text }) => `${option.name}=${text}`)).toEqual([
      "restart=on-failure",
      "restart_delay=60",
    ]);
    expect(environment.map(({ name, text }) => `${name}=${text}`)).toEqual(["A=1", "B=x y"]);
  });

  it("accept the path of a file on the host in place of a secret", () => {
    const text = program({ role: 'environment { LIBPROCESS_SSL_KEY_FILE = secret("env:KEY") }' });
    const { environment } = memberOn(clusterOf(text, { environment: { KEY: "/root/key" } }), "agents", "s1");
    expect(environment).toMatchObject([{ text: new Secret("/root/key"), content: undefined }]);
  });

  it.each([
    ["service { restrat = always }", "unknown-setting: unknown setting `restrat` in `service`"],
    ["service { restart = sometimes }", "not-in-enum: invalid value for `restart`: `sometimes`"],
    ["environment { 1A = x }", "name-malformed: invalid environment variable name `1A`"],
    ["environment { A = [1] }", "wrong-type: expected a string without control characters for `A`, found a list"],
    ["jvm { heap = 1GB }", "unknown-setting: `jvm` belongs in ensemble main, not in agents"],
    ["work_dir { a = 1 }", "unknown-setting: `work_dir` is a setting, not a section"],
    ["ids = { s1: 1 }", "option-unknown: `ids` belongs in ensemble main, not in agents"],
    ["isolation = a  isolation = b", "duplicate-setting: `isolation` is set twice"],
  ])("%s is rejected", (role, sentence) => {
    expect(found(program({ cluster: "versions { mesos = 1.11.0 }", role }))).toEqual([sentence]);
  });
});

it("don't include `jvm` for daemons that don't run on Java", () => {
  const framework = (name: string) => `cluster c\nnode m1\nensemble e on m1\nmasters on m1\nframework ${name} on m1`;
  expect(found(`${framework("marathon")} { jvm { heap = 1GB } }`)).toEqual([]);
  expect(found(`${framework("mesos-dns")} { jvm { heap = 1GB } }`)).toEqual([
    "unknown-setting: `jvm` belongs in ensemble e, not in framework mesos-dns",
  ]);
});

describe("cluster and node blocks", () => {
  it.each([
    [{ cluster: "packging = tarball" }, "unknown-setting: unknown setting `packging` in the cluster block"],
    [{ cluster: "on m1 { user = x }" }, "unknown-setting: unknown setting `on` in the cluster block"],
    [{ node: "packging = tarball" }, "unknown-setting: unknown setting `packging` in a node block"],
    [{ node: "name = x" }, "unknown-setting: unknown setting `name` in a node block"],
    [{ node: 'rack = ""' }, "empty-value: `rack` is empty"],
    [{ node: "rack = [a]" }, "wrong-type: expected a single string for `rack`, found a list"],
  ])("%j is rejected", (levels, sentence) => {
    expect(found(program(levels))).toEqual([sentence]);
  });

  it("node blocks can have user-defined keys", () => {
    expect(agent({ node: 'rack = "r${node.unit}"  zone = b  unit = 1' }).node.settings.get("rack")?.text).toBe("r1");
  });
});

it("rejects two JVM options in one item and `=` in ZooKeeper's directories, which start scripts misread", () => {
  const ensemble = (block: string) => found(`cluster c\nnode m1\nensemble main on m1 { ${block} }\nmasters on m1\n`);
  expect(ensemble('jvm { options = ["-Da=b -Dc=d"] }')).toEqual([
    'wrong-type: expected a list with one JVM option in each item for `options`, found `"-Da=b -Dc=d"`',
  ]);
  expect(ensemble('dataDir = "/srv/a=b"')).toEqual([
    'wrong-type: expected an absolute path without `=` for `dataDir`, found `"/srv/a=b"`',
  ]);
});

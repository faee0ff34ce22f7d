// Every node gets its own files, with its own values.
import { describe, expect, it } from "vitest";
import { generate } from "../../../../src/compiler/generate/generate.ts";
import type { CheckedCluster } from "../../../../src/compiler/model/cluster.ts";
import { reveal } from "../../../../src/support/secret.ts";
import { analysisOf, type Given } from "../../../helpers/analyze.ts";
import { targets } from "../../../helpers/init.ts";

function checked(text: string, given: Given = {}): CheckedCluster {
  const analysis = analysisOf(text, given);
  if (analysis.checked === undefined) throw new Error(analysis.diagnostics.map(({ code }) => code.code).join());
  return analysis.checked;
}

/** The content of one file on every node that has it, with the node's name. */
function contents(cluster: CheckedCluster, path: string): string[] {
  return [...generate(cluster).nodes()].flatMap(({ node, files }) =>
    files.filter((file) => file.path === path).map(({ content }) => `${node}: ${reveal(content)}`),
  );
}

const masters = "cluster c\nnode m[1..3] at 10.0.0.[1..3]\nensemble main on m[1..3]\nmasters on m[1..3]\n";

it("writes different values of an option for different nodes", () => {
  const cluster = checked(
    `${masters}node s[1..3] at 10.0.1.[1..3]\nagents on s* { hostname = "\${node.name}"  on s3 { hostname = "other" } }`,
  );
  expect(contents(cluster, "/etc/mesos-slave/hostname")).toEqual(["s1: s1\n", "s2: s2\n", "s3: other\n"]);
});

it("writes different environment variables for different nodes", () => {
  const cluster = checked(
    `${masters}node s[1..2] at 10.0.1.[1..2]\nagents on s* { packaging = tarball  environment { A = "\${node.name}" } }`,
  );
  const [first, second] = contents(cluster, "/etc/default/mesos-agent");
  expect(first).toContain('\nA="s1"\n');
  expect(second).toContain('\nA="s2"\n');
});

it("exports variables in files that start scripts source", () => {
  const text = masters.replace("masters on m[1..3]", "masters on m[1..3] { environment { GLOG_v = 1 } }");
  expect(contents(checked(text), "/etc/default/mesos-master")[0]).toContain("\nexport GLOG_v=1\n");
});

describe("Mesos from a tarball", () => {
  const compiled = (settings: string): { readonly unit: string; readonly variables: string } => {
    const text = `${masters}agents on m1 { packaging = tarball  prefix = "/opt/mesos"  ${settings} }`;
    const cluster = checked(text);
    const [unit = ""] = contents(cluster, "/etc/systemd/system/mesos-agent.service");
    const [variables = ""] = contents(cluster, "/etc/default/mesos-agent");
    return { unit, variables };
  };

  it("gets its options on the command line, because tasks inherit the agent's environment", () => {
    const { unit, variables } = compiled('attributes { rack = "a" }');
    expect(unit).toContain("\n  --attributes=rack:a \\\n");
    expect(variables).not.toContain("MESOS_");
  });

  it("gets very long values in its environment, because old versions of systemd truncate lines", () => {
    const { unit, variables } = compiled(`frameworks_home = "/${"x".repeat(600)}"`);
    expect(unit).not.toContain("frameworks_home");
    expect(variables).toMatch(/^MESOS_FRAMEWORKS_HOME=/m);
  });

  it("finds its helper executables in the prefix unless launcher_dir is set", () => {
    expect(compiled("").unit).toContain("--launcher_dir=/opt/mesos/libexec/mesos\n");
    expect(compiled('launcher_dir = "/srv/mesos"').unit.match(/--launcher_dir=.*/g)).toEqual([
      "--launcher_dir=/srv/mesos \\",
    ]);
  });
});

it("writes a different service definition for a node with a different restart policy", () => {
  const cluster = checked(
    `${masters}node s[1..3] at 10.0.1.[1..3]\nagents on s* { on s2 { service { restart = no } } }`,
  );
  const restarts = contents(cluster, "/etc/systemd/system/mesos-slave.service").flatMap(
    (text) => /Restart=.*/.exec(text) ?? [],
  );
  expect(restarts).toEqual(["Restart=always", "Restart=no", "Restart=always"]);
});

it("replaces {node} in the paths of custom targets", () => {
  const marathon = targets.daemons.get("marathon");
  const layout = marathon?.packagings["tarball"]?.at(-1);
  if (marathon === undefined || layout === undefined) throw new Error("Marathon has no tarball");
  const files = [
    { path: "/etc/{node}.conf", setting: "master" },
    { path: "/etc/all.conf", setting: "master" },
  ];
  const changed = {
    ...marathon,
    packagings: { tarball: [{ files, service: layout.service }] },
    defaultPackaging: { "*": "tarball" },
  };
  const cluster = checked(`${masters}framework marathon on m[1..2]`, {
    targets: { ...targets, daemons: new Map([...targets.daemons, ["marathon", changed]]) },
  });
  const paths = [...generate(cluster).nodes()].map((node) => node.files.map(({ path }) => path));
  expect(paths[1]).toContain("/etc/m2.conf");
  expect(paths[1]).not.toContain("/etc/m1.conf");
});

it("lists the address, the versions, and the services that need each file", () => {
  const text = masters.replace("cluster c", "cluster c { versions { mesos = 1.4.3 } }");
  const [m1] = generate(checked(`${text}agents on m1`)).nodes();
  expect(m1).toMatchObject({ address: "10.0.0.1", releases: { "mesos-master": "1.4.3", "mesos-slave": "1.4.3" } });
  const servicesOf = (path: string) => m1?.files.find((file) => file.path === path)?.services;
  expect(servicesOf("/etc/mesos/zk")).toEqual(["mesos-master", "mesos-slave"]);
  expect(servicesOf("/etc/mesos-master/quorum")).toEqual(["mesos-master"]);
});

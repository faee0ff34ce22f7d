// Several instances of a daemon on one node get separate services and files.
import { describe, expect, it } from "vitest";
import type { RoleKind } from "../../../../src/compiler/catalog/data-types.ts";
import { fileClashes } from "../../../../src/compiler/generate/file-clashes.ts";
import { generate } from "../../../../src/compiler/generate/generate.ts";
import { servicesOn } from "../../../../src/compiler/generate/node-drafts.ts";
import { analysisOf } from "../../../helpers/analyze.ts";
import { targets } from "../../../helpers/init.ts";
import { linkText } from "../link/linking.ts";

const head = `cluster c { os = debian12 }
node m[1..3] at 10.0.0.[1..3]
ensemble main on m[1..3]
masters on m[1..3] { zk = main/mesos }
`;

describe("the package's own service", () => {
  /** The services that each node runs, besides those of the masters. */
  function servicesOf(roles: string): readonly string[] {
    const { checked, diagnostics } = analysisOf(head + roles, {});
    if (checked === undefined) throw new Error(diagnostics.map(({ code }) => code.code).join());
    return [...generate(checked).nodes()].map(({ services }) =>
      services.flatMap(({ name }) => (/^(?:zookeeper|mesos-master)$/.test(name) ? [] : [name])).join(" "),
    );
  }

  it("runs the role without a name, wherever it is declared", () => {
    expect(servicesOf("agents a on m[1..2] { port = 5052 }\nagents on m[2..3]")).toEqual([
      "mesos-slave-a",
      "mesos-slave mesos-slave-a",
      "mesos-slave",
    ]);
  });

  it("runs the first role if all have names", () => {
    expect(servicesOf("agents a on m[1..2]\nagents b on m[2..3] { port = 5052 }")).toEqual([
      "mesos-slave",
      "mesos-slave mesos-slave-b",
      "mesos-slave-b",
    ]);
  });

  it("runs every role that doesn't share its nodes", () => {
    expect(servicesOf("agents a on m1\nagents b on m[2..3]")).toEqual(["mesos-slave", "mesos-slave", "mesos-slave"]);
  });

  it.each([
    ["systemd", "link /etc/systemd/system/mesos-slave.service"],
    ["sysv", "file /etc/init.d/mesos-slave"],
  ])("is disabled with %s on nodes that only run additional instances", (init, file) => {
    const { checked } = analysisOf(
      `${head.replace("debian12", `debian8  init = ${init}`)}agents on m1\nagents b on m[1..2] { port = 5052 }`,
      {},
    );
    const [, second] = checked === undefined ? [] : [...generate(checked).nodes()];
    expect(second?.files.map(({ kind, path }) => `${kind} ${path}`)).toContain(file);
    expect(second?.services.map(({ name }) => name)).not.toContain("mesos-slave");
  });
});

/** Two roles of one daemon on the same node. Masters are missing, because a cluster has only one such role. */
const pairs: Readonly<Partial<Record<RoleKind, (settings: string, program: string) => string>>> = {
  ensemble: (settings) => `ensemble a on m1 { ${settings} }\nensemble b on m1 { ${settings} }`,
  agents: (settings) => `agents on m1 { ${settings} }\nagents b on m1 { ${settings} }`,
  framework: (settings, program) =>
    `framework ${program} on m1 { ${settings} }\nframework ${program} as b on m1 { ${settings} }`,
};

const layouts = [...targets.daemons.values()].flatMap(({ name, role, packagings, releases }) =>
  Object.entries(packagings).flatMap(([packaging, eras]) =>
    eras.map(({ since = releases[0] ?? "", families = ["debian"] }) => ({
      name,
      role,
      packaging,
      since,
      family: families[0],
    })),
  ),
);

describe("two instances on a node share no file", () => {
  it.each(layouts.filter(({ role }) => role in pairs))(
    "$name $since $packaging",
    ({ name, role, packaging, since, family }) => {
      const text = (role === "ensemble" ? head.replace(/ensemble.*\n/, "") : head).replace(
        "debian12",
        family === "redhat" ? "centos7" : "debian12",
      );
      const { cluster } = linkText(text + (pairs[role]?.(`packaging = ${packaging}  version = ${since}`, name) ?? ""));
      const [node] = cluster?.nodes ?? [];
      if (cluster === undefined || node === undefined) throw new Error("no cluster");
      expect(fileClashes(cluster)).toEqual([]);
      const services = servicesOn(cluster, node).filter(({ member }) => member.role.target.name === name);
      expect(new Set(services.map(({ service }) => service.name)).size).toBe(2);
      const directories = services.flatMap(({ service }) => service.directories);
      expect(new Set(directories).size).toBe(directories.length);
    },
  );
});

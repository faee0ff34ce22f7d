// Lists in addresses, labels and other lists, and resources with a role.
import { expect, test } from "vitest";
import { format } from "../../../../src/formatter/format.ts";
import { analysisOf, type Files } from "../../../helpers/analyze.ts";

const cluster = (agents: string, labels = "", rest = ""): string => `cluster c { os = debian12  cgroups = v1 }
node m[1..3] at 10.0.0.[1..3]
node a1 at 10.0.1.1 { ${labels} }
ensemble main on m*
masters on m*
agents on a1 { ${agents} }
${rest}`;

function option(files: Files, name: string): string | undefined {
  const { diagnostics, checked } = analysisOf(files);
  expect(diagnostics.filter(({ code }) => code.severity === "error")).toEqual([]);
  return checked?.agents[0]?.members[0]?.settings.get(name)?.text;
}

test("a resource's key can have a role, which an override or an amendment repeats", () => {
  const base = cluster("resources { cpus = 2  cpus(db) = 16  mem(db) = 1GB }  on a1 { resources { cpus(db) = 8 } }");
  expect(option(base, "resources")).toBe("cpus:2;cpus(db):8;mem(db):1024");
  expect(option(cluster("resources = { cpus(*): 2, cpus(db): 1 }"), "resources")).toBe("cpus(*):2;cpus(db):1");
  const staging = 'include "b.mesos"\ncluster c { os = debian12 }\namend agents { resources { drop mem(db) } }';
  expect(option({ "a.mesos": staging, "b.mesos": base.replace(/.*/, "") }, "resources")).toBe("cpus:2;cpus(db):8");
});

test.each(["cpus(db) = 1", "attributes { a(db) = 1 }", "resources { cpus($r) = 1 }", "resources { cpus() = 1 }"])(
  "%s is one error",
  (block) => expect(analysisOf(cluster(block)).diagnostics).toHaveLength(1),
);

test("the formatter keeps roles and calls together", () => {
  const text = 'node a at json ( "a.json" ),$b\nagents on a {\nresources {\ncpus ( db )=1\nmem=2\n}\n}';
  expect(format({ uri: "", name: "", text })).toEqual({
    text: 'node a at json("a.json"), $b\nagents on a {\n  resources {\n    cpus(db) = 1\n    mem      = 2\n  }\n}\n',
  });
});

test("`at` takes variables with lists and maps", () => {
  const lets = "let l = [10.0.2.[1..2], $one]  let one = 10.0.2.9  let m = { c2: 10.0.3.2, c1: 10.0.3.1 }";
  const { cluster: linked, errors } = analysisOf(
    cluster("", "", `${lets}\nnode b[1..4] at $l, h.example\nnode c[1..2] at $m`),
  );
  expect(errors).toEqual([]);
  expect(
    linked?.nodes
      .slice(4)
      .map(({ address }) => address?.text)
      .join(" "),
  ).toBe("10.0.2.1 10.0.2.2 10.0.2.9 h.example 10.0.3.1 10.0.3.2");
});

test("a list variable contributes its items, except in free-form JSON", () => {
  const lets = "let a = [docker]  let b = [$a]  let p = [31000..31010]";
  expect(option(cluster("containerizers = [$b, mesos]", "", lets), "containerizers")).toBe("docker,mesos");
  expect(option(cluster("resources { ports = [$p, 32000..32010] }", "", lets), "resources")).toBe(
    "ports:[31000-31010, 32000-32010]",
  );
  expect(option(cluster("docker_config = { a: [$a, b] }", "", lets), "docker_config")).toBe('{"a":[["docker"],"b"]}');
});

test("a label can be a list", () => {
  const labels = "tags = [a, b]  range = [31000..31010, 32000..32010]  none = []";
  const text = cluster(
    'attributes { t = "${node.tags}"  u = "x-${node.tags}" }  resources { ports = "${node.range}" }',
    labels,
  );
  expect(option(text, "attributes")).toBe("t:a,b;u:x-a,b");
  expect(option(text, "resources")).toBe("ports:[31000-31010, 32000-32010]");
  expect(analysisOf(cluster("", "rack = [r1, r2]")).errors.map(({ code }) => code.code)).toEqual(["wrong-type"]);
});

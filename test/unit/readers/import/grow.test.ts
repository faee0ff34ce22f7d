// Tests that imported cluster files are easy to maintain: new hosts get their neighbors' settings, and each change is one line.
import { expect, test } from "vitest";
import { describe } from "../../../../src/compiler/diagnostics/describe.ts";
import { generate } from "../../../../src/compiler/generate/generate.ts";
import { reveal } from "../../../../src/support/secret.ts";
import { analysisOf } from "../../../helpers/analyze.ts";
import { importAgain } from "../../../helpers/import-again.ts";

/** The files of each node, as one string. */
function compiled(source: string): ReadonlyMap<string, string> {
  const { checked, diagnostics } = analysisOf(source);
  if (checked === undefined) throw new Error(diagnostics.map(({ code }) => code.code).join());
  return new Map(
    [...generate(checked).nodes()].map(({ node, files }) => [
      node,
      files.map((file) => `${file.path}: ${file.kind === "link" ? "" : reveal(file.content)}`).join("\n"),
    ]),
  );
}

async function imported(source: string): Promise<string> {
  const { checked } = analysisOf(source);
  if (checked === undefined) throw new Error("not a valid cluster");
  const { text, comparison, questions } = await importAgain(checked);
  expect([...questions, ...(comparison ?? []).flatMap(({ differences }) => differences)]).toEqual([]);
  return text;
}

const racks = `
  cluster prod { os = ubuntu20.04  versions { mesos = 1.11.0 } }
  node m[1..3] at 10.0.0.[1..3]
  node a[1..40] at 10.0.1.[1..40]
  ensemble main on m*
  masters on m*
  agents on a* {
    on a[1..14]  { attributes { rack = r1 }  resources { cpus = 8  mem = 30GB } }
    on a[15..28] { attributes { rack = r2 }  resources { cpus = 8  mem = 30GB } }
    on a[29..40] { attributes { rack = r3 }  resources { cpus = 32  mem = 120GB } }
  }
`;

test("adding ten agents, or removing one from the middle, is a one-line edit", async () => {
  const text = await imported(racks);
  expect(text.slice(text.indexOf("node"))).toMatchInlineSnapshot(`
    "node m[1..3]   at 10.0.0.[1..3]
    node a[1..14]  at 10.0.1.[1..14]  { rack = r1  cpus = 8  mem = 30GB }
    node a[15..28] at 10.0.1.[15..28] { rack = r2  cpus = 8  mem = 30GB }
    node a[29..40] at 10.0.1.[29..40] { rack = r3  cpus = 32  mem = 120GB }

    ensemble main on m*
    masters on m*

    agents on a* {
      attributes { rack = "\${node.rack}" }
      resources  { cpus = "\${node.cpus}"  mem = "\${node.mem}" }
    }
    "
  `);
  const before = compiled(text);

  const grown = compiled(text.replace("a[29..40] at 10.0.1.[29..40]", "a[29..50] at 10.0.1.[29..50]"));
  expect([...grown.keys()].filter((node) => !before.has(node))).toHaveLength(10);
  expect([...before].filter(([node, files]) => grown.get(node) !== files)).toEqual([]);
  expect(grown.get("a50")).toBe(before.get("a40")?.replaceAll("10.0.1.40", "10.0.1.50"));

  const shrunk = compiled(text.replace("a[15..28] at 10.0.1.[15..28]", "a[15..16,18..28] at 10.0.1.[15..16,18..28]"));
  expect([...before.keys()].filter((node) => !shrunk.has(node))).toEqual(["a17"]);
  expect([...shrunk].filter(([node, files]) => before.get(node) !== files)).toEqual([]);
});

test("a separately declared agent must define the same node settings", async () => {
  const { diagnostics } = analysisOf(`${await imported(racks)}\nnode a41 at 10.0.1.41\n`);
  expect(diagnostics.map((each) => describe(each).message)).toMatchInlineSnapshot(`
    [
      "node a41 has no setting \`rack\`",
      "node a41 has no setting \`cpus\`",
      "node a41 has no setting \`mem\`",
    ]
  `);
});

test("a rack attribute that one host lacks", async () => {
  const text = await imported(`
  cluster prod { os = ubuntu20.04  versions { mesos = 1.11.0 } }
  node m1 at 10.0.0.1
  node a[1..40] at 10.0.1.[1..40]
  ensemble main on m1
  masters on m1
  agents on a* {
    on a[2..20]  { attributes { rack = r1 } }
    on a[21..40] { attributes { rack = r2 } }
  }
  `);
  expect(text.slice(text.indexOf("node"))).toMatchInlineSnapshot(`
    "node m1        at 10.0.0.1
    node a1        at 10.0.1.1
    node a[2..20]  at 10.0.1.[2..20]  { rack = r1 }
    node a[21..40] at 10.0.1.[21..40] { rack = r2 }

    ensemble main on m1
    masters on m1
    agents on a* { on a* except a1 { attributes { rack = "\${node.rack}" } } }
    "
  `);
});

test("hosts with GPUs", async () => {
  const text = await imported(`
  cluster research { os = ubuntu20.04  versions { mesos = 1.9.0 } }
  node m[1..3]     at 10.0.0.[1..3]
  node cpu[01..24] at 10.0.1.[1..24]
  node gpu[1..8]   at 10.0.2.[1..8]
  ensemble main on m*
  masters on m*
  agents on cpu*, gpu* {
    resources { cpus = 30 }
    on cpu[01..12], gpu[1..4] { attributes { zone = a } }
    on cpu[13..24], gpu[5..8] { attributes { zone = b } }
    on gpu* { resources { cpus = 60 } }
    on gpu[1..4] { attributes { gpu = v100 } }
    on gpu[5..8] { attributes { gpu = a100 } }
  }
  `);
  expect(text.slice(text.indexOf("node"))).toMatchInlineSnapshot(`
    "node m[1..3]     at 10.0.0.[1..3]
    node cpu[01..12] at 10.0.1.[1..12]  { zone = a }
    node cpu[13..24] at 10.0.1.[13..24] { zone = b }
    node gpu[1..4]   at 10.0.2.[1..4]   { zone = a  gpu = v100 }
    node gpu[5..8]   at 10.0.2.[5..8]   { zone = b  gpu = a100 }

    ensemble main on m*
    masters on m*

    agents on cpu*, gpu* {
      attributes { zone = "\${node.zone}" }
      resources  { cpus = 30 }
      on gpu* {
        resources  { cpus = 60 }
        attributes { gpu = "\${node.gpu}" }
      }
    }
    "
  `);
});

test("alternating zones, and a removed host", async () => {
  const text = await imported(`
  cluster web { os = ubuntu22.04  versions { mesos = 1.11.0 } }
  node m[1..3] at 192.0.2.[1..3]
  node w[1,4,7,10] at 192.0.2.[11,14,17,20] { zone = a }
  node w[2,5,8,11] at 192.0.2.[12,15,18,21] { zone = b }
  node w[3,6,12]   at 192.0.2.[13,16,22]    { zone = c }
  ensemble main on m*
  masters on m* { domain = """{"fault_domain":{"region":{"name":"eu"},"zone":{"name":"a"}}}""" }
  agents on w* {
    domain = """{"fault_domain":{"region":{"name":"eu"},"zone":{"name":"\${node.zone}"}}}"""
    attributes { zone = "\${node.zone}" }
  }
  `);
  expect(text.slice(text.indexOf("node"))).toMatchInlineSnapshot(`
    "node m[1..3]     at 192.0.2.[1..3]
    node w[1,4,7,10] at 192.0.2.[11,14,17,20] { zone = a }
    node w[2,5,8,11] at 192.0.2.[12,15,18,21] { zone = b }
    node w[3,6,12]   at 192.0.2.[13,16,22]    { zone = c }

    ensemble main on m*
    masters on m* { domain = """{"fault_domain":{"region":{"name":"eu"},"zone":{"name":"a"}}}""" }

    agents on w* {
      domain = """{"fault_domain":{"region":{"name":"eu"},"zone":{"name":"\${node.zone}"}}}"""
      attributes { zone = "\${node.zone}" }
    }
    "
  `);
});

test("observers in another data center, and an ensemble for Kafka", async () => {
  const text = await imported(`
  cluster coordination { os = debian12 }
  node zk[1..5]    at 10.1.0.[1..5]
  node fra[1..3]   at 10.2.0.[1..3]
  node kafka[1..3] at 10.1.1.[1..3]
  ensemble main on zk* {
    observers = fra*
    tickTime  = 3000
    jvm { heap = 4GB  options = ["-XX:+UseG1GC"] }
    on fra* { jvm { heap = 2GB } }
  }
  ensemble kafka on kafka* { jvm { heap = 1GB } }
  `);
  expect(text.slice(text.indexOf("node"))).toMatchInlineSnapshot(`
    "node zk[1..5]    at 10.1.0.[1..5]
    node fra[1..3]   at 10.2.0.[1..3]
    node kafka[1..3] at 10.1.1.[1..3]

    ensemble main on zk* {
      observers         = fra*
      tickTime          = 3000
      # TODO: the ensemble can lose data (\`mesosc explain sync-unsafe\`); upgrade to 3.9.7 (set \`version = 3.9.7\` in ensemble main) with \`packaging = tarball  user = zookeeper\`, and remove \`forceSnapshotSync\`
      forceSnapshotSync = true
      jvm { heap = 4GB  options = ["-XX:+UseG1GC"] }
      on fra* { jvm { heap = 2GB } }
    }

    ensemble kafka on kafka* {
      # TODO: the ensemble can lose data (\`mesosc explain sync-unsafe\`); upgrade to 3.9.7 (set \`version = 3.9.7\` in ensemble kafka) with \`packaging = tarball  user = zookeeper\`, and remove \`forceSnapshotSync\`
      forceSnapshotSync = true
      jvm { heap = 1GB }
    }
    "
  `);
});

test("public addresses, and one host with its own setting", async () => {
  const text = await imported(`
  cluster edge { os = debian11  versions { mesos = 1.4.1 } }
  node m1 at 10.9.0.1 { public = 203.0.113.10 }
  node m2 at 10.9.0.2 { public = 203.0.113.77 }
  node m3 at 10.9.0.3 { public = 203.0.113.31 }
  node s[1..9] at 10.9.1.[1..9]
  ensemble main on m*
  masters on m* { advertise_ip = "\${node.public}"  hostname = "\${node.public}" }
  agents on s* {
    attributes { rack = "rack-\${node.name}" }
    gc_delay = 2d
    on s4 { gc_delay = 6h }
  }
  `);
  expect(text.slice(text.indexOf("node"))).toMatchInlineSnapshot(`
    "node m1      at 10.9.0.1 { advertise_ip = 203.0.113.10 }
    node m2      at 10.9.0.2 { advertise_ip = 203.0.113.77 }
    node m3      at 10.9.0.3 { advertise_ip = 203.0.113.31 }
    node s[1..9] at 10.9.1.[1..9]

    ensemble main on m*

    masters on m* {
      advertise_ip = "\${node.advertise_ip}"
      hostname     = "\${node.advertise_ip}"
    }

    agents on s* {
      gc_delay = 2days
      attributes { rack = "rack-\${node.name}" }
      on s4 { gc_delay = 6hrs }
    }
    "
  `);
});

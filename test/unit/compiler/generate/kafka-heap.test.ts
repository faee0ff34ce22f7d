// The heap that ZooKeeper gets from Kafka's start script, which sets 512 MB if KAFKA_HEAP_OPTS is empty.
import { describe, expect, test } from "vitest";
import { generate } from "../../../../src/compiler/generate/generate.ts";
import { mesosc } from "../../../helpers/cli.ts";
import { analysisOf } from "../../../helpers/analyze.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";

describe.each(["kafka", "confluent"])("packaging = %s", (packaging) => {
  test.each([
    ["", undefined],
    ['jvm { heap = 2GB  options = ["-XX:+UseG1GC"] }', "-Xmx2048m"],
    // Running ensembles have 512 MB or a quarter of the memory. Java raises its default limit to the initial size.
    ['jvm { options = ["-XX:+UseG1GC"] }', "-XX:InitialHeapSize=512m"],
  ])("%s", (jvm, expected) => {
    const { checked } = analysisOf(`cluster c { os = debian12 }
node z[1..3] at 10.0.0.[1..3]
ensemble main on z* { packaging = ${packaging}  ${jvm} }
`);
    if (checked === undefined) throw new Error("the cluster has errors");
    const [node] = generate(checked).nodes();
    const text = node?.files.map(({ content }) => String(content)).join("\n") ?? "";
    expect(/^export KAFKA_HEAP_OPTS=(.*)$/m.exec(text)?.[1]).toBe(expected);
  });
});

test("the initial size is not read back as a setting", async () => {
  const jvm = 'jvm { options = ["-XX:+ExitOnOutOfMemoryError"] }';
  const folder = temporaryFolder({
    "c.mesos": `cluster c { os = debian12 }\nnode z1 at 10.0.0.1\nensemble main on z1 { packaging = kafka  ${jvm} }\n`,
  });
  await mesosc(["compile"], { folder });
  expect((await mesosc(["import", "out"], { folder })).results).toContain(jvm);
});

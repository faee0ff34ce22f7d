import { expect, test } from "vitest";
import type { Member } from "../../../../src/compiler/model/cluster.ts";
import { heapOf, maxBufferOf } from "../../../../src/compiler/model/java/jvm-limits.ts";
import { analysisOf } from "../../../helpers/analyze.ts";

function serverWith(settings: string): Member {
  const file = `cluster c { os = debian12 }\nnode m at 10.0.0.1\nensemble main on m { ${settings} }`;
  return analysisOf(file).cluster?.ensembles[0]?.members[0] ?? expect.unreachable();
}

test.each([
  ['jute.maxbuffer = 8MB  jvm { options = ["-Djute.maxbuffer=1000"] }', 8 * 2 ** 20],
  ['jute.maxbuffer = 8MB  environment { _JAVA_OPTIONS = "-Djute.maxbuffer=1000" }', 1000],
  ['jvm { options = ["-Djute.maxbuffer=2000"] }  environment { JAVA_TOOL_OPTIONS = "-Djute.maxbuffer=1000" }', 2000],
  ['jvm { options = ["-Djute.maxbuffer=16M"] }', undefined],
])("the last `jute.maxbuffer` on the command line applies: %s", (settings, bytes) => {
  expect(maxBufferOf(serverWith(settings))).toBe(bytes);
});

test.each([
  ['jvm { heap = 1GB  options = ["-XX:MaxHeapSize=2g"] }', 2 * 2 ** 30],
  ['jvm { heap = 1GB }  environment { _JAVA_OPTIONS = "-Xmx3g" }', 3 * 2 ** 30],
])("the last heap size on the command line applies: %s", (settings, bytes) => {
  expect(heapOf(serverWith(settings))?.bytes).toBe(bytes);
});

// Compose and kubectl ignore the indentation inside brackets and quotes, which the YAML specification requires.
import { expect, test } from "vitest";
import { checkFiles } from "../../../helpers/daemon-files.ts";

test.each([
  ["a closing bracket", 'dns: [\n      "192.0.2.1"\n    ]'],
  ["an item", 'dns: [\n"192.0.2.1"]'],
  ["the second line of a string", 'container_name: "one\n    two"'],
])("%s needs no indentation", async (_, setting) => {
  const compose = `services:\n  zk:\n    image: zookeeper:3.9.4\n    ${setting}\n    environment: { ZOO_TICK_TIME: x }\n`;
  const { diagnostics } = await checkFiles({ "compose.yaml": compose });
  expect(diagnostics.filter(({ severity }) => severity === "error")).toMatchObject([
    { message: expect.stringContaining("ZOO_TICK_TIME") },
  ]);
});

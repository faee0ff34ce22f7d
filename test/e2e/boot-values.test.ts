// systemd passes arguments and variables to services unchanged, whatever they contain.
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import * as fc from "fast-check";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { canQuote, quote } from "../../src/compiler/generate/quote.ts";
import { runs } from "../helpers/fuzz.ts";
import { hostileText } from "../helpers/hostile-text.ts";
import { aService, definition } from "../helpers/init.ts";
import { bootedHosts, lacks } from "../helpers/needs.ts";
import { eventually } from "./boot/eventually.ts";
import { closeLabs, openLab, type Lab } from "./boot/lab.ts";
import { makeNodes, type Node } from "./boot/node.ts";

interface Values {
  readonly words: readonly string[];
  readonly variable: string;
  readonly fromFile: string;
}

const values: fc.Arbitrary<Values> = fc.record({
  words: fc.array(
    hostileText((text) => canQuote("systemd", text)),
    { maxLength: 6 },
  ),
  variable: hostileText((text) => canQuote("systemd-assignment", text)),
  fromFile: hostileText((text) => canQuote("envfile", text)),
});

const recorder = `#!/bin/sh
number=$1
shift
printf '%s\\0' "$A" "$B" "$@" >"/received/$number.new"
mv "/received/$number.new" "/received/$number"
`;

describe.skipIf(lacks(...bootedHosts))("a booted node", async () => {
  const given = await fc.sample(values, runs(60));
  let lab: Lab;
  let node: Node;

  beforeAll(async () => {
    lab = await openLab("10.78.0.254");
    const folder = join(lab.folder, "trees");
    const put = (path: string, text: string, mode = 0o644): void => {
      mkdirSync(join(folder, "probe", path, ".."), { recursive: true });
      writeFileSync(join(folder, "probe", path), text, { mode });
    };
    put("usr/local/bin/record", recorder, 0o755);
    put("received/.keep", "");
    given.forEach(({ words, variable, fromFile }, index) => {
      const service = aService({
        name: `record${String(index)}`,
        command: ["/usr/local/bin/record", String(index), ...words],
        environment: [{ name: "A", value: variable }],
        environmentFile: `/etc/default/record${String(index)}`,
        restart: "no",
      });
      put(`etc/default/record${String(index)}`, `B=${quote("envfile", fromFile)}\n`);
      put(`etc/systemd/system/${service.name}.service`, definition("systemd", "debian12", service));
      const wants = join(folder, "probe/etc/systemd/system/multi-user.target.wants");
      mkdirSync(wants, { recursive: true });
      symlinkSync(`../${service.name}.service`, join(wants, `${service.name}.service`));
    });
    const trees = { folder, files: () => [] };
    ({ probe: node } = await makeNodes(lab, trees, { probe: "10.78.0.1" }));
    await node.boot();
  });

  afterAll(closeLabs);

  test("starts each service with its arguments and variables", async () => {
    await eventually(
      "every service to record how it was started",
      async () => {
        const { stdout } = await node.run("sh", "-c", "cd /received && ls | grep -c '^[0-9]*$'");
        return { seen: stdout, reached: Number(stdout) === given.length };
      },
      () => node.journal(),
    );
    for (const [index, { words, variable, fromFile }] of given.entries()) {
      const received = readFileSync(join(lab.layers, "probe/upper/received", String(index)), "utf8")
        .split("\0")
        .slice(0, -1);
      expect(received).toEqual([variable, fromFile, ...words]);
    }
  });
});

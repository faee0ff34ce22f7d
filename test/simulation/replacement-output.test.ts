// What `mesosc apply` prints when it replaces a host.
import { expect, test } from "vitest";
import { plain } from "../../src/compiler/diagnostics/palette.ts";
import { planEvent } from "../../src/operations/deploy/apply-json.ts";
import type { ExecutorEvent } from "../../src/operations/deploy/protocol.ts";
import { TextDisplay } from "../../src/operations/rollout/display.ts";
import { temporaryFolder } from "../helpers/folder.ts";
import { expectGolden } from "../helpers/golden.ts";
import { lacks } from "../helpers/needs.ts";
import { planOf, type ClusterChange } from "./changes.ts";
import { simulate } from "./driver.ts";

function clusterOf(ids: readonly number[]): string {
  return `cluster prod { os = debian12  firewall = nftables }
${ids.map((id) => `node zk${id} at 10.0.0.${id}`).join("\n")}
ensemble main on zk* { ids = { ${ids.map((id) => `zk${id}: ${id}`).join(", ")} }  backup { to = "/backup/zk"  keep = 2 } }
client app at 10.9.0.1 { zk = main/app }
`;
}

const change = { name: "replacement", service: "zookeeper", before: clusterOf([1, 2, 3]), after: clusterOf([1, 3, 4]) };

/** The lines that stay on a terminal. */
async function outputOf(scenario: string): Promise<string> {
  const request = { do: "events", folder: temporaryFolder(), changes: [change], scenario } as const;
  let text = "";
  const write = (part: string): void => void (text += part);
  const display = new TextDisplay({ write, terminal: "terminal", palette: plain, columns: () => 100 }, "xterm");
  const events = await simulate<ExecutorEvent[]>(request);
  // An approved run follows the review, and repeats its plan.
  for (const event of events.slice(events.findLastIndex(({ type }) => type === "review")))
    display.show(event.type === "review" ? planEvent("prod", event, planOf(change as ClusterChange), []) : event);
  return text;
}

test.skipIf(lacks("python3"))("a replacement names each host once, and repeats nothing", async () => {
  const output = await outputOf("replacement / plan with apply / leader 0 / repeat");
  expectGolden("replacement.txt", output);
  expect(output).not.toMatch(/10\.0\.0\.2(?!:)/);
  expect(output.match(/Client app/g)).toHaveLength(1);
});

test.skipIf(lacks("python3"))(
  "a dead host has its former name, except in the flag that confirms its loss",
  async () => {
    const output = await outputOf("replacement / plan with apply / leader 0 / zk2 dies / repeat");
    expect(output).toMatch(/\bzk2\b.*--set \w+=10\.0\.0\.2/s);
    expect(output).not.toMatch(/(?<!=)10\.0\.0\.2(?!:)/);
  },
);

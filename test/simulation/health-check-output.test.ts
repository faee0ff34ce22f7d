// What `mesosc apply` reports about a health check that requires nothing.
import { expect, test } from "vitest";
import type { ExecutorEvent } from "../../src/operations/deploy/protocol.ts";
import { temporaryFolder } from "../helpers/folder.ts";
import { lacks } from "../helpers/needs.ts";
import { simulate } from "./driver.ts";

const servers = (range: string): string =>
  `cluster c { os = debian12  firewall = none }\nnode z[${range}] at 10.0.0.[${range}]\nensemble main on z*\n`;

test.skipIf(lacks("python3"))("no health check passes while a grown server waits for its first peer", async () => {
  const changes = [{ name: "growth", service: "zookeeper", before: servers("1"), after: servers("1..3") }];
  const scenario = "growth / plan with apply / leader 0 / repeat";
  const events = await simulate<ExecutorEvent[]>({ do: "events", folder: temporaryFolder(), changes, scenario });
  const results = events.flatMap((event) =>
    event.type === "action" && event.phase === "verify" && event.state === "done" ? event.text : [],
  );
  expect(results).toEqual(["no member of zookeeper is healthy", "passed", "passed"]);
});

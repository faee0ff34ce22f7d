// The editor shows the same facts about an option as `explain`.
import { expect, test } from "vitest";
import { optionCard } from "../../../../src/surfaces/lsp/hover/option-card.ts";
import { linkedBuiltinTargets } from "../../../../src/compiler/workspace/workspace.ts";
import { mesosc } from "../../../helpers/cli.ts";

test.each([
  ["sslQuorum", "a multi-phase change in which servers accept connections with and without TLS, then servers use TLS"],
  ["reconfigEnabled", "old and new services are incompatible"],
  ["extendedTypesEnabled", "the next leader deletes all TTL nodes"],
  ["jute.maxbuffer", "to the same value on all clients"],
  ["largeRequestMaxBytes", "no request is treated as large"],
  ["dataLogDir", "the operating system cleans `/tmp`"],
])("%s: %s", async (name, fact) => {
  const target = linkedBuiltinTargets().daemons.get("zookeeper");
  const facts = target?.options.get(name);
  if (target === undefined || facts === undefined) throw new Error(`ZooKeeper has no option ${name}`);
  expect(optionCard(facts, target, "3.8.4")).toContain(fact);
  const { results } = await mesosc(["explain", "zookeeper", name]);
  expect(results.replace(/\s+/g, " ")).toContain(fact);
});

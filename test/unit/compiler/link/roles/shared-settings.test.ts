// Members share a setting object if its node-dependent value is the same.
import { expect, test } from "vitest";
import { settingOf } from "../../../../../src/compiler/model/cluster.ts";
import { reveal } from "../../../../../src/support/secret.ts";
import { clusterOf, memberOn } from "../linking.ts";

const cluster = clusterOf(
  `cluster c
node m at 10.0.0.1
node a[1..2] at 10.0.1.[1..2] { rack = "a" }
node b1 at 10.0.2.1 { rack = "b" }
ensemble main on m
masters on m
agents on a*, b1 {
  attributes { rack = "\${node.rack}" }
  credential = { principal: "agent", secret: secret("env:\${node.name}") }
}`,
  { environment: { a1: "first", a2: "second", b1: "third" } },
);

function settingsOf(name: string) {
  return ["a1", "a2", "b1"].map((node) => settingOf(memberOn(cluster, "agents", node), name));
}

test("neighbors with the same value share a setting", () => {
  const [first, second, third] = settingsOf("attributes");
  expect(second).toBe(first);
  expect([first?.text, third?.text]).toEqual(["rack:a", "rack:b"]);
});

test("secrets are never shared, although they all print the same", () => {
  const texts = settingsOf("credential").map((setting) => reveal(setting?.secret ?? ""));
  expect(texts.map((text) => /first|second|third/.exec(text)?.[0])).toEqual(["first", "second", "third"]);
});

// The notice for nodes that a wildcard selects by accident, and the advice to leave them out.
import { expect, test } from "vitest";
import { afterFix, help, messages } from "../../../../helpers/findings.ts";

function cluster(names: string, roles: string): string {
  const nodes = names.split(" ").map((name, index) => `node ${name} at 10.0.0.${index + 1}\n`);
  return `cluster c { os = ubuntu26.04  firewall = none }\n${nodes.join("")}${roles}`;
}

test.each([
  ["m*", "m1 m2 m3 mail1 metrics1", "mail1 and metrics1"],
  ["m*", "m1 mail1 mail2", "mail1 and mail2"],
  ["m*", "master01 master02 master03 mail1 mail2", "mail1 and mail2"],
  ["m*", "master-a master-b master-c mail monitor", "mail and monitor"],
  ["zk*", "zk1 zk2 zk3 zk-ui zkbackup1", "zk-ui and zkbackup1"],
])("%s has strays among %s", (wildcard, names, strays) => {
  expect(messages("wildcard-stray", cluster(names, `ensemble main on ${wildcard}`))).toEqual([
    `\`${wildcard}\` also selects ${strays} for ensemble main, perhaps by accident`,
  ]);
});

test.each([
  ["m*", "m1 m2 m3"],
  ["m*", "master01 master02 master03"],
  ["z*", "zk-a zk-b zk-c"],
  ["z*", "zka zkb zkc"],
  ["zk*", "zk1 zk2 zk-arbiter"],
  ["zk*", "zkeast1 zkeast2 zkeast3 zkwest1 zkwest2"],
  ["zk-*", "zk-east-1 zk-east-2 zk-east-3 zk-west-1 zk-west-2"],
  ["m*, mail[1..2]", "m1 m2 m3 mail1 mail2"],
  ["*", "m1 m2 m3 alpha beta"],
  ["m* { observers = mirror1 }", "m1 m2 m3 mirror1"],
  ["m* { on mail[1..2] { maxClientCnxns = 10 } }", "m1 m2 m3 mail1 mail2"],
])("%s has no strays among %s", (selector, names) => {
  expect(messages("wildcard-stray", cluster(names, `ensemble main on ${selector}`))).toEqual([]);
});

test("the fix keeps the IDs of the other servers", () => {
  const source = cluster("mail1 m1 m2 m3 mail2", "ensemble main on m*");
  expect(afterFix("wildcard-stray", source)).toBe(`${source} except mail[1..2] { ids = { m1: 2, m2: 3, m3: 4 } }`);
});

test("a wildcard in a group has strays too", () => {
  const source = cluster("m1 m2 m3 mail1 mail2", "group core = m*\nensemble main on core");
  expect(afterFix("wildcard-stray", source)).toBe(`${source} except mail[1..2]`);
});

test("the help doesn't lead to an even number of voters", () => {
  expect(help("wildcard-stray", cluster("m1 m2 m3 m4 mail1", "ensemble main on m*"))).toBe(
    "keep all of them: write `on m[1..4], mail1`",
  );
});

test("the help for an even number names each remedy once", () => {
  const source = cluster("m1 m2 m3 mon1", "ensemble main on m[1..3]\nmasters on m*");
  expect(help("masters-even", source)).toBe("leave out mon1: write `on m* except mon1`");
});

test("the help for an even number leaves out all strays", () => {
  const source = cluster("m1 m2 m3 mail1 mail2 mail3", "ensemble main on m*");
  expect(afterFix("ensemble-even", source)).toBe(`${source} except mail[1..3]`);
});

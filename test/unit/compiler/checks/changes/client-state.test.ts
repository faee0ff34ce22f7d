// Clients that lose their state in ZooKeeper, and ensembles that are replaced as a whole.
import { expect, test } from "vitest";
import { help, messages } from "../../../../helpers/findings.ts";

const code = "state-moved";
const cluster = (...lines: readonly string[]): string =>
  `cluster c { os = debian12  versions { mesos = 1.11.0-0.9.0 } }\nnode z[1..6] at 10.0.0.[1..6]\n${lines.join("\n")}\n`;
const main = "ensemble main on z[1..3]";
const other = "ensemble other on z[4..6]";
const external = (name: string, network: string, more = ""): string =>
  `ensemble ${name} { servers = ["${network}.1:2181", "${network}.2:2181", "${network}.3:2181"] ${more} }`;
const alias = external("lb", "10.7.0", "alias_of = main");
const kafka = (zk: string, name = ""): string => `client kafka ${name && `as ${name}`} { zk = ${zk} }`;
const usual = [main, kafka("main/kafka")];
const masters = "masters on z[1..3]";
const withTls = `${main} { clientPort = 2181  secureClientPort = 2281 }`;

type Edit = readonly [title: string, before: readonly string[], after: readonly string[]];
const found = (before: readonly string[], after: readonly string[]): readonly string[] =>
  messages(code, cluster(...after), { previous: cluster(...before) });

test.each<Edit>([
  ["gets another path", usual, [main, kafka("main/events")]],
  ["is an application with another path", [main, "client app { zk = main/a }"], [main, "client app { zk = main/b }"]],
  ["leaves the root", [main, kafka("main/")], usual],
  ["gets another ensemble", usual, [main, other, kafka("other/kafka")]],
  ["follows its ensemble's replacement", usual, [other, kafka("other/kafka")]],
  ["is renamed, and gets another path", [main, kafka("main/a", "a")], [main, kafka("main/b", "b")]],
  [
    "gets another path in an external ensemble",
    [external("main", "10.9.0"), masters, kafka("main/kafka")],
    [external("main", "10.9.0"), masters, kafka("main/events")],
  ],
  [
    "moves from an external ensemble to a managed one",
    [external("main", "10.9.0"), masters, kafka("main/kafka")],
    [masters, ...usual],
  ],
])("a client loses its state if it %s", (_, before, after) => {
  expect(found(before, after)).toEqual([expect.stringMatching(/^client \w+ starts without state: /)]);
});

test.each<Edit>([
  ["it is renamed on the same path", usual, [main, kafka("main/kafka", "events")]],
  ["a new one gets its name", usual, [main, kafka("main/kafka", "old"), kafka("main/new")]],
  ["a second one is added", usual, [...usual, kafka("main/events", "events")]],
  ["another product replaces it", usual, [main, "client solr"]],
  ["it is removed", usual, [main]],
  ["its ensemble is renamed", usual, ["ensemble core on z[1..3]", kafka("core/kafka")]],
  ["the client port changes", usual, [`${main} { clientPort = 2182 }`, kafka("main/kafka")]],
  ["it stops using TLS", [withTls, "client kafka { tls = true }"], usual],
  ["it starts to use an alias", usual, [main, alias, kafka("lb/kafka")]],
  ["its alias is removed", [main, alias, kafka("lb/kafka")], usual],
  [
    "its alias gets other addresses",
    [main, alias, kafka("lb/kafka")],
    [main, alias.replaceAll("10.7", "10.6"), kafka("lb/kafka")],
  ],
])("a client is not reported if %s", (_, before, after) => {
  expect(found(before, after)).toEqual([]);
});

test.each(["main/kafka", "main/"])("the help leads back to %s", (zk) => {
  const previous = cluster(main, kafka(zk));
  expect(help(code, cluster(main, kafka("main/events")), { previous })).toContain(`set \`zk = ${zk}\` in client kafka`);
});

test("replacing all external servers is reported once for all users", () => {
  const lines = (network: string): readonly string[] => [external("main", network), masters, kafka("main/kafka")];
  expect(found(lines("10.9.0"), lines("10.8.0"))).toEqual([
    "all servers of ensemble main are replaced, which can leave the state of the masters and client kafka behind",
  ]);
});

test.each([
  ["the masters", (ensemble: string) => [`masters on z[1..3] { zk = ${ensemble}/mesos }`]],
  ["a client", (ensemble: string) => ["masters on z[1..3] { zk = main/mesos }", kafka(`${ensemble}/kafka`)]],
])("an external ensemble is recognized behind the alias of %s", (_, users) => {
  const before = [external("main", "10.9.0"), alias, ...users("lb")];
  const otherAlias = alias.replaceAll("10.7", "10.6");
  expect(found(before, [external("main", "10.9.0"), ...users("main")])).toEqual([]);
  expect(found(before, [external("main", "10.9.0"), otherAlias, ...users("lb")])).toEqual([]);
  expect(found(before, [external("main", "10.8.0"), otherAlias, ...users("lb")])).not.toEqual([]);
});

test("an ensemble that takes the place of a managed one lacks its data", () => {
  const message = (name: string): string =>
    `ensemble ${name} has none of the servers of the earlier ensemble main, whose data stays on 10.0.0.[1..3]`;
  expect(found([main], [other])).toEqual([message("other")]);
  expect(found([main], [external("main", "10.9.0")])).toEqual([message("main")]);
  expect(found([main], [external("main", "10.0.0")])).toEqual([]);
  expect(found([main, other], [other])).toEqual([]);
  expect(found([main], [main, other])).toEqual([]);
});

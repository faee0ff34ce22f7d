// Plans and snapshots stay reviewable if the hosts have a cloud's default names.
import { describe, expect, test } from "vitest";
import { readIntactEntries } from "../../../src/compiler/emit/snapshot-entries.ts";
import { strictFolder } from "../../helpers/folder.ts";
import { lacks } from "../../helpers/needs.ts";
import { Random } from "../../helpers/oracle/random.ts";
import { Checkout } from "./verdicts/checkout.ts";
import { nameNodes } from "../../../src/compiler/link/names/name-sets.ts";

const source = `cluster prod { os = ubuntu26.04  firewall = nftables  versions { mesos = 1.11.0-0.9.0 } }
node * from json("hosts.json")
ensemble main on role = master
masters on role = master { credentials = [{ principal: agent, secret: secret("env:A") }] }
agents on role = agent {
  credential = { principal: agent, secret: secret("env:A") }
  attributes { rack = "\${node.rack}" }
}
client operators at 10.9.0.0/24 { uses = [main, masters, agents, tasks] }
`;

const nameOf = (index: number): string =>
  `ip-10-0-${16 + (index % 31)}-${4 + ((index * 37) % 241)}.eu-west-1.compute.internal`;

function hostsJson(agentCount: number): string {
  const rack = (index: number): string => "abc".charAt(index % 3);
  const masters = [1, 2, 3].map((index) => [`m${index}`, { ip: `10.0.0.${index}`, role: "master", rack: rack(index) }]);
  const agents = Array.from({ length: agentCount }, (_, index) => [
    nameOf(index),
    {
      ip: nameOf(index).slice(3).split(".")[0]?.replaceAll("-", "."),
      role: "agent",
      rack: rack(index),
      token: "t0ps3cret",
    },
  ]);
  return JSON.stringify(Object.fromEntries([...masters, ...agents]));
}

async function committed(agentCount: number): Promise<Checkout> {
  const checkout = new Checkout(
    strictFolder({ "cluster.mesos": source, "hosts.json": hostsJson(agentCount) }),
    "revision",
    false,
  );
  await checkout.succeed("compile . --format snapshot");
  checkout.shell("git init -qb main; git add .; git -c user.name=a -c user.email=a@example.com commit -qm first");
  return checkout;
}

const commentOf = async (checkout: Checkout): Promise<string> =>
  (await checkout.run("plan cluster.mesos --since main --format markdown")).results;

describe.skipIf(lacks("git"))("a pull request", () => {
  test("without a change has no paragraph about its secrets", async () => {
    expect(await commentOf(await committed(3))).toBe("no changes: the configuration of every service is unchanged\n");
  });

  test("that adds an agent names no other, and asks nothing of the operators", async () => {
    const checkout = await committed(40);
    const before = checkout.read("cluster.snap");
    checkout.write({ "hosts.json": hostsJson(41) });
    const comment = await commentOf(checkout);
    expect(new Set(comment.match(/ip-[\w.-]+/g))).toEqual(new Set([nameOf(40)]));
    expect(comment).not.toContain("operators");

    await checkout.succeed("compile . --format snapshot");
    const mentions = checkout
      .read("cluster.snap")
      .split("\n")
      .filter((line) => line.includes(nameOf(40)));
    expect(mentions).toEqual([expect.stringMatching(/^node .* in all agents, rack = b, role = agent$/)]);
    expect(before).not.toContain("t0ps3cret");
  });

  test("that changes one rack names it by its label", async () => {
    const checkout = await committed(40);
    checkout.write({ "cluster.mesos": source.replace("  attributes", "  on rack = a { gc_delay = 3days }\n$&") });
    expect(await commentOf(checkout)).toContain("| `rack = a except m3` | `mesos-agent` |");
    expect((await checkout.run("compile . --format snapshot --check")).results).toContain(
      "rack = a except m3: added file",
    );

    await checkout.succeed("compile . --format snapshot");
    const entries = readIntactEntries(checkout.read("cluster.snap")) ?? [];
    const changed = entries.filter(({ name }) => name.endsWith("/gc_delay")).map(({ host }) => host.name);
    expect(new Set(changed)).toEqual(new Set(Array.from({ length: 14 }, (_, index) => nameOf(3 * index))));
  });

  test("with too many rows says what it has omitted", async () => {
    const checkout = await committed(300);
    const overrides = Array.from({ length: 150 }, (_, index) => {
      const [pair, value] = [`${nameOf(2 * index)}, ${nameOf(2 * index + 1)}`, `${index}`.padEnd(79, "x")];
      return `  on ${pair} { environment { A = "${value}"  B = "${value}"  C = "${value}"  D = "${value}" } }\n`;
    });
    checkout.write({ "cluster.mesos": source.replace("  attributes", `${overrides.join("")}$&`) });
    const comment = await commentOf(checkout);
    expect(comment.length).toBeLessThan(60_000);
    expect(comment).toMatch(/\*\*Omitted for length: \d+ rows of 150\.\*\*[^]*### Steps[^]*300 to change/);
  });
});

test("the name of a set selects exactly its nodes", () => {
  const random = new Random("sets");
  const nodes = Array.from({ length: 30 }, (_, index) => `host-${(index * 7919).toString(36)}-x`);
  for (let trial = 0; trial < 200; trial++) {
    const sets = new Map(
      ["all agents", "rack = a", "rack = b"].map((name) => [name, new Set(nodes.filter(() => random.chance(40)))]),
    );
    const chosen = [...sets.values()].filter(() => random.chance(50));
    const wanted = nodes.filter((node) => chosen.some((each) => each.has(node)) !== random.chance(5));
    const [included = new Set(), excluded = new Set()] = nameNodes(wanted, sets)
      .split(" except ")
      .map((list) => new Set(list.split(", ").flatMap((term) => [...(sets.get(term) ?? (term ? [term] : []))])));
    expect(included.difference(excluded)).toEqual(new Set(wanted));
  }
});

// A change to the JSON file alone gets the same verdict with each earlier state, at a line of the cluster file.
import { describe, expect, test } from "vitest";
import { temporaryFolder } from "../../helpers/folder.ts";
import { lacks } from "../../helpers/needs.ts";
import { Checkout, findingsIn } from "./verdicts/checkout.ts";

const source = `cluster shop { os = ubuntu26.04  firewall = none  versions { mesos = 1.11.0 } }
node * from json("hosts.json")
ensemble main on role = zookeeper
masters on role = master
agents on role = agent
`;

function hostsJson(servers: readonly number[], agentCount = 2): string {
  const entries = (prefix: string, subnet: number, role: string, numbers: readonly number[]) =>
    numbers.map((number) => [`${prefix}${number}`, { ip: `10.0.${subnet}.${number}`, role }]);
  const agents = Array.from({ length: agentCount }, (_, index) => index + 1);
  const hosts = [
    ...entries("zk", 1, "zookeeper", servers),
    ...entries("m", 2, "master", [1, 2, 3]),
    ...entries("a", 3, "agent", agents),
  ];
  return JSON.stringify(Object.fromEntries(hosts), undefined, 2);
}

describe.skipIf(lacks("git")).each([
  ["last compile", "compile cluster.mesos", "plan cluster.mesos"],
  ["snapshot", "compile cluster.mesos --format snapshot -o cluster.snap", "check cluster.mesos"],
  ["revision", "check cluster.mesos", "plan cluster.mesos --since main"],
] as const)("compared with the %s", (state, recording, comparing) => {
  /** Commits a cluster with three servers, and then replaces its data. */
  async function withData(json: string): Promise<Checkout> {
    const checkout = new Checkout(
      temporaryFolder({ "cluster.mesos": source, "hosts.json": hostsJson([1, 2, 3]) }),
      state,
    );
    await checkout.succeed(recording);
    checkout.shell("git init -qb main; git add .; git -c user.name=a -c user.email=a@example.com commit -qm first");
    checkout.write({ "hosts.json": json });
    return checkout;
  }

  async function verdictOf(checkout: Checkout) {
    const { exitCode, messages, results } = await checkout.run(comparing);
    const ignored = ["version-end-of-life", "tasks-unrestricted"];
    const findings = findingsIn(messages + results).filter(({ code }) => !ignored.includes(code));
    const found = findings.map(({ severity, code, file, line }) => `${severity} ${code} ${file}:${line}`);
    return { exitCode, found, findings, results };
  }

  test("a voter that disappears leaves an even ensemble", async () => {
    const { exitCode, found, findings } = await verdictOf(await withData(hostsJson([1, 3])));
    expect([exitCode, found]).toEqual([1, ["error ensemble-even cluster.mesos:3"]]);
    expect(findings[0]?.text).toContain("an even number of voting servers: zk1 and zk3");
  });

  test("two replaced voters get a warning, and the remaining voter keeps its ID", async () => {
    const checkout = await withData(hostsJson([3, 4, 5]));
    const { exitCode, found, findings } = await verdictOf(checkout);
    expect([exitCode, found]).toEqual([0, ["warning majority-new cluster.mesos:3"]]);
    expect(findings[0]?.text).toContain("zk4 and zk5 can elect a leader without zk3");
    await checkout.succeed("compile cluster.mesos");
    expect(checkout.read("out/zk3/etc/zookeeper/conf/myid")).toBe("3\n");
  });

  test("three replaced voters are blocked, until the comment in the note accepts the change", async () => {
    const checkout = await withData(hostsJson([4, 5, 6]));
    const { exitCode, found, findings } = await verdictOf(checkout);
    expect([exitCode, found]).toEqual([
      1,
      ["error way-unsafe cluster.mesos:3", "information majority-new cluster.mesos:3"],
    ]);
    expect(findings[0]?.text).toContain("none of the 3 voters that have the data would remain");

    const comment = /add `(# mesosc: allow [\w-]+) REASON` above this line/.exec(findings[0]?.text ?? "")?.[1];
    checkout.write({ "cluster.mesos": source.replace("ensemble main", `${comment} the data is disposable\n$&`) });
    expect((await verdictOf(checkout)).exitCode).toBe(0);
  });

  test("ten agents that appear are accepted, and only they are started", async () => {
    const checkout = await withData(hostsJson([1, 2, 3], 12));
    const { exitCode, found, results } = await verdictOf(checkout);
    expect([exitCode, found]).toEqual([0, []]);
    // A plan can't start from a snapshot.
    if (state !== "snapshot") expect(results).toContain("10 nodes to add, 0 to change, 0 to remove.");
  });
});

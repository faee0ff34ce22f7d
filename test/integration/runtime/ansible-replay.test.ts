// The playbook sends the same commands and has the same outcome as the simulation, if the hosts give both the same replies.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { mesosc } from "../../helpers/cli.ts";
import { temporaryFolder } from "../../helpers/folder.ts";
import { runAsync } from "../../helpers/installed.ts";
import { lacks } from "../../helpers/needs.ts";
import { simulate } from "../../simulation/driver.ts";
import { typicalRollouts } from "../../simulation/inputs.ts";

interface Recording {
  readonly status: number;
  readonly summary: string;
  /** By address. */
  readonly replies: Readonly<Record<string, readonly { readonly command: string }[]>>;
  readonly state: string;
  readonly flags: {
    readonly limit: string[];
    readonly tags: string[];
    readonly check: boolean;
    readonly forks: number;
  };
}

function wordsFor({ limit, tags, check, forks }: Recording["flags"]): readonly string[] {
  return [
    `--forks=${forks}`,
    ...limit.map((host) => `--limit=${host}`),
    ...tags.map((tag) => `--tags=${tag}`),
    ...(check ? ["--check"] : []),
  ];
}

const comparable = (summary: string): string => summary.replace(/ \d+ s\./, "");

/** Without a state file, only the replay has this warning, because its checkout isn't the one that has deployed the hosts. */
const unknownCheckout = /\nWarning: Neither a state file nor Git .*/;

/** Simulates a scenario, and repeats its first run with Ansible, where `limit` replaces the scenario's own. */
async function expectSameRun(scenario: string, limit?: string, files: Record<string, string> = {}) {
  const change = typicalRollouts.find(({ name }) => scenario.startsWith(`${name} / `));
  const simulated = await simulate<Recording>({
    do: "record",
    folder: temporaryFolder(),
    changes: [change],
    scenario,
  });
  const folder = temporaryFolder({ "cluster.mesos": change?.after ?? "", "out.deployed": simulated.state, ...files });
  await mesosc(["compile", "cluster.mesos", "--format", "ansible"], { folder });
  writeFileSync(join(folder, "replies.json"), JSON.stringify(simulated.replies));

  const plugins = join(import.meta.dirname, "plugins");
  const { status, stdout, stderr } = await runAsync("env", [
    `--chdir=${folder}/out`,
    `REPLAY=${folder}`,
    `ANSIBLE_CONNECTION_PLUGINS=${plugins}/connection`,
    `ANSIBLE_CALLBACK_PLUGINS=${plugins}/callback`,
    "ANSIBLE_STDOUT_CALLBACK=summary",
    "ansible-playbook",
    "--connection=replay",
    "--inventory=inventory.yml",
    "--extra-vars=mesosc_allow_downtime=true",
    ...wordsFor(limit === undefined ? simulated.flags : { ...simulated.flags, limit: [limit] }),
    "rollout.yml",
  ]);

  const summary = (JSON.parse(stdout || "[]") as string[]).join("\n");
  const lacksState = scenario.includes("no-state");
  expect(unknownCheckout.test(summary), summary).toBe(lacksState);
  expect(comparable(summary.replace(unknownCheckout, "")), stderr).toBe(comparable(simulated.summary));
  const latest = readFileSync(join(folder, "latest"), "utf8");
  expect(status).toBe(simulated.status);
  for (const [address, replies] of Object.entries(simulated.replies)) {
    const commands = readFileSync(join(folder, `${address}.${latest}.commands`), "utf8")
      .trimEnd()
      .split("\n");
    expect(commands, address).toEqual(replies.map(({ command }) => command));
  }
  return simulated;
}

describe.skipIf(lacks("python3", "ansible"))("the real Ansible agrees", () => {
  test.each([
    "servers: 2 stay, 1 join, 1 leave / plan / leader 0 / repeat",
    "a setting: 3 stay, 0 join, 0 leave / one-fork / leader 1 / s3 loses-ssh during the change on s3 (stopped) in the restart of zookeeper / repeat",
    "servers: 3 stay, 0 join, 2 leave / limit / leader 1 / repeat",
    "a setting: 1 stay, 0 join, 0 leave / check / leader 0 / repeat",
    "agents: 3 change, 1 joins / tags / leader 0 / a2 dies at the start / repeat",
    ...(process.env["SIMULATE"] === undefined ? [] : ["agents: 20 change, 1 leaves / plan / leader 0 / repeat"]),
  ])("%s", async (scenario) => {
    await expectSameRun(scenario);
  });
});

describe.skipIf(lacks("python3", "ansible"))("the playbook only changes a former host within --limit", () => {
  const leaver = "10.0.2.1";
  test.each([
    [`all,!${leaver}`, "only-nodes"],
    ["@../limit.txt", "only-nodes"],
    ["all,&??", "only-nodes"],
    ["s1,s2,j1", "only-nodes"],
    [`s1,s2,j1,${leaver}`, "plan"],
    ["zookeeper,!unrelated", "plan"],
  ])("%s", async (limit, start) => {
    const scenario = `servers: 2 stay, 1 join, 1 leave / ${start} / leader 0 / repeat`;
    const simulated = await expectSameRun(scenario, limit, { "limit.txt": `all\n!${leaver}\n` });
    const commands = simulated.replies[leaver]?.map(({ command }) => command);
    expect(commands?.includes("stop")).toBe(start === "plan");
  });

  test("a group doesn't match a host that the state file lacks", async () => {
    const scenario = "servers: 2 stay, 1 join, 1 leave / only-nodes, no-state / leader 0 / repeat";
    expect((await expectSameRun(scenario, "zookeeper")).summary).toContain(`--limit or --tags left out ${leaver}`);
  });
});

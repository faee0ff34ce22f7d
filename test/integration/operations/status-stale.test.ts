// `status --ssh` gets its verdict on a checkout from the executor, whose rules rollout-answers.test.ts covers.
import { join } from "node:path";
import { assert, describe, expect, test } from "vitest";
import { plain } from "../../../src/compiler/diagnostics/palette.ts";
import { locationOf } from "../../../src/compiler/output/output-location.ts";
import { judgeCheckout, type Verdict } from "../../../src/operations/rollout/staleness.ts";
import type { CliContext } from "../../../src/compiler/cli-context.ts";
import { analyzeWithoutCertificates } from "../../../src/surfaces/cli/analyze-files.ts";
import { mesosc } from "../../helpers/cli.ts";
import { temporaryFolder, writeCluster } from "../../helpers/folder.ts";
import { run } from "../../helpers/installed.ts";
import { lacks } from "../../helpers/needs.ts";

const source = `cluster c { os = debian12  firewall = nftables }
node z[1..3] at 10.0.0.[1..3]
ensemble main on z* { tls = true  users { app = secret("env:P") }  backup { to = "/backup" } }
client app at 10.0.0.9 { zk = main/app }
`;
const environment = { ...process.env, P: "first-password" };

/** Prints the line that a rollout of out/ records, and leaves a state file from an earlier deployment. */
const rollout = `import os, sys
sys.path.insert(0, "out/action_plugins")
from mesosc_rollout.cluster.staleness import Staleness
from mesosc_rollout.facts.lock import Holder
from mesosc_rollout.inputs import checkout, compiled_output, state_file
out = compiled_output.CompiledOutput(os.path.abspath("out"))
records = [out.record(host, "zookeeper") for host in out.plan.nodes]
records += [each for host in out.plan.nodes for each in out.bundles(host).values()]
state = state_file.State()
state.put(records[0])
state.seen = "0123456789abcdef"
state_file.write(out.state_path, state)
own = Staleness(out.plan, {}, checkout.Checkout(out.directory), state, sys.argv[1] or Holder.of_process(0, "").name, tuple(records)).own
print(own._replace(cluster="c-0123abcd", run="a", number=2, by="ann@pc").line)`;

interface Situation {
  /** Who has deployed the cluster file; by default, this user. */
  readonly by?: string;
  readonly isEdited?: boolean;
  readonly variables?: CliContext["environment"];
  readonly hasProblems?: boolean;
  readonly facts?: (history: string) => readonly string[];
}

async function verdictAfter(situation: Situation): Promise<Verdict> {
  const { by = "", isEdited = false, variables, hasProblems = true } = situation;
  const folder = temporaryFolder({ "cluster.mesos": source });
  await mesosc(["certs"], { folder, environment });
  await mesosc(["compile", "--format", "ansible"], { folder, environment });
  const { stdout, stderr } = run("sh", ["-c", 'cd "$0" && python3 -B -c "$1" "$2"', folder, rollout, by]);
  assert.isEmpty(stderr);
  if (isEdited) writeCluster(join(folder, "cluster.mesos"), source.replace("tls =", "maxClientCnxns = 9  tls ="));
  const stream = { palette: plain, terminal: "no terminal", write: () => undefined } as const;
  const streams = { stdout: stream, stderr: stream, readStandardInput: () => "" };
  const cli: CliContext = { ...streams, folder, environment: { ...environment, ...variables } };
  const analysis = await analyzeWithoutCertificates(cli, "cluster.mesos", {});
  assert(analysis.checked !== undefined);
  const history = `history ${stdout.trim()}`;
  const facts = new Map([["z1", situation.facts?.(history) ?? ["record zookeeper c 0123abcd", history]]]);
  const output = locationOf(cli, "out");
  return judgeCheckout({ analysis, cluster: analysis.checked, output, facts, hasProblems }, cli);
}

const current = { stale: "", warnings: [] };
const stale = { stale: expect.stringContaining("This checkout is stale: it lacks the last change (ann@pc,") as string };
const ofColleague = { by: "ann@pc", isEdited: true };

describe.skipIf(lacks("python3"))("a checkout with an old state file", () => {
  test.each<readonly [string, Situation, Partial<Verdict>]>([
    ["is current if it has the deployed configuration", { by: "ann@pc" }, current],
    ["is current after its own run was killed", { isEdited: true }, current],
    ["is stale if it lacks a colleague's change", ofColleague, stale],
    ["is stale even if no service differs", { ...ofColleague, hasProblems: false }, stale],
    ["is stale if it lacks a new password", { by: "ann@pc", variables: { P: "other-password" } }, stale],
    ["is stale without its secrets", { ...ofColleague, variables: { P: undefined } }, stale],
    [
      "isn't judged without its secrets if no service differs",
      { by: "ann@pc", variables: { P: undefined }, hasProblems: false },
      current,
    ],
    ["is stale on a host that has left", { ...ofColleague, facts: (line) => ["ended zookeeper 0", line] }, stale],
    [
      "ignores the history of another cluster with its name",
      { ...ofColleague, facts: (line) => ["record zookeeper c 99999999", line] },
      current,
    ],
    [
      "can't be judged without Python",
      { ...ofColleague, variables: { PATH: "/nonexistent" } },
      { stale: "", warnings: [expect.stringContaining("It is unknown whether this checkout is stale") as string] },
    ],
  ])("%s", async (_, situation, expected) => {
    expect(await verdictAfter(situation)).toMatchObject(expected);
  });
});

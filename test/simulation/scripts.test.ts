// The executor assembles each script from files that the output stores once.
import { readFileSync, readdirSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { mesosc } from "../helpers/cli.ts";
import { temporaryFolder } from "../helpers/folder.ts";
import { lacks } from "../helpers/needs.ts";
import { executorResult } from "./executor.ts";

const agents = Array.from({ length: 14 }, (_, index) => `node a${index + 1} at 10.1.0.${9 * index + 1}`);
const source = `cluster c { os = debian12  firewall = nftables }
node m[1..3] at 10.0.0.[1..3]
${agents.join("\n")}
ensemble main on m*
masters on m*
agents on a* { on a13 { attributes = "city:Zürich"  port = 5151 } }
client operators at 10.9.0.0/24 { uses = [masters, tasks] }`;

async function compiled(): Promise<string> {
  const folder = temporaryFolder({ "cluster.mesos": source });
  const { exitCode, messages } = await mesosc(["compile", "cluster.mesos", "--format", "ansible"], { folder });
  expect(exitCode, messages).toBe(0);
  return join(folder, "out");
}

/** For each script: its node, whether it has the common code, and whether its archive is the one that `gather` expects. */
function assembled(out: string, node: string): Promise<unknown> {
  return executorResult(`from hashlib import sha256
from pathlib import Path
from mesosc_rollout.base.errors import RolloutError
from mesosc_rollout.hosts.connection import Command, shell_input
read = lambda path: Path(${JSON.stringify(out)}, path).read_bytes()
try:
    result = []
    for name in ("mesos-slave", "bundle@c-firewall"):
        parts = shell_input(Command(f"${node}/.services/{name}.sh", ("probe",)), read)
        script = b"".join(read(part) if isinstance(part, str) else part for part in parts).partition(b"\\n}\\n")[2]
        code, _, archive = script.partition(b"\\n# The archive\\n")
        is_expected = sha256(archive).hexdigest().encode() in read("${node}/.services/gather")
        result.append([code.split()[6].decode(), read("tasks/host.sh") in code, is_expected])
except RolloutError as error:
    result = str(error)`);
}

describe.skipIf(lacks("python3"))("the scripts of many agents", () => {
  test("take little space, and are complete when they are sent", async () => {
    const out = await compiled();
    const directory = join(out, "a14/.services");
    const sizes = readdirSync(directory).map((name) => statSync(join(directory, name)).size);
    expect(sizes.reduce((sum, size) => sum + size)).toBeLessThan(5000);
    for (const node of ["a1", "a13", "a14"]) {
      const complete = [`${node},`, true, true];
      expect(await assembled(out, node)).toEqual([complete, complete]);
    }
  });

  test("have complete records", async () => {
    const out = await compiled();
    expect(statSync(join(out, "a14/.services/records")).size).toBeLessThan(500);
    const records = await executorResult(`from mesosc_rollout.inputs.compiled_output import CompiledOutput
project = CompiledOutput(${JSON.stringify(out)})
result = [project.record("a13", "mesos-slave").service["options"]["port"], list(project.bundles("a14"))]`);
    expect(records).toEqual(["5151", ["bundle@c-firewall"]]);
  });

  test("aren't sent if the script that they are based on was modified", async () => {
    const out = await compiled();
    const base = join(out, "a1/.services/mesos-slave.sh");
    writeFileSync(base, readFileSync(base, "latin1").replace("user=root", "user=toor"), "latin1");
    expect(await assembled(out, "a14")).toContain(
      "is based on a1/.services/mesos-slave.sh, and one of them was modified",
    );
  });
});

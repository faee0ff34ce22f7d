// Reads the clients' changes from `mesosc plan`.
import { execFileSync } from "node:child_process";
import type { PlanJson } from "../../../../src/operations/plan/output/plan-json.ts";
import { mesosc } from "../../../helpers/cli.ts";

export const cluster = (settings: string, solr = ""): string => `cluster c { os = debian12 }
node z[1..3] at 10.0.0.[1..3]
ensemble main on z* { ${settings} }
client solr { ${solr} }
client kafka
`;

export async function changes(folder: string, ...flags: string[]): Promise<readonly string[]> {
  const { results, messages } = await mesosc(["plan", "c.mesos", "--format", "json", ...flags], { folder });
  if (results === "") throw new Error(messages);
  const { clients = [] } = JSON.parse(results) as PlanJson;
  return clients.map(({ client, urgency, subject }) => `${client} ${urgency} ${subject}`);
}

export const runIn = (cwd: string, program: string, words: string): Buffer =>
  execFileSync(program, words.split(" "), { cwd, stdio: "pipe" });

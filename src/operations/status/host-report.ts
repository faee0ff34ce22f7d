// Asks a host how its services have ended, and which runs it has seen. targets/runtime/host/rollout/diagnose.sh answers.
import { quoteShell } from "../../compiler/generate/quote/shell.ts";
import { healthOf } from "../../compiler/model/health.ts";
import { hostScript } from "../../compiler/workspace/builtin-targets.ts";
import { memoizeText } from "../../support/memoize.ts";
import { ifKnown, reveal } from "../../support/secret.ts";
import { secretsBySetting } from "../deploy/service-script.ts";
import { withoutComments } from "../deploy/without-comments.ts";
import type { InputPart, SharedCode } from "../ssh/session-input.ts";
import { isHealthy, type ServiceStatus } from "./status.ts";

export interface HostReport {
  /** The host's clock, in seconds since 1970. */
  readonly now: number;
  /** The rest of each line that starts with these words. */
  after(...words: readonly string[]): readonly string[];
}

const codeOf = memoizeText((name): SharedCode => ({ code: withoutComments(hostScript(name as "rollout")) }));

/** The script's last line runs its arguments. The host hides the secrets that it has deployed, and these. */
export function reportRequest(services: readonly ServiceStatus[], hasAllHistory: boolean): readonly InputPart[] {
  const calls = services.map((status) => {
    const { desired, member } = status.service;
    const secrets = secretsBySetting(desired).flatMap(([, own]) => own.map((each) => ifKnown(() => reveal(each))));
    const variables = `secrets=${quoteShell(secrets.join("\n"))} log_noise=${quoteShell(healthOf(member)?.log_noise ?? "")}`;
    return `${variables} diagnose ${quoteShell(desired.name)} ${isHealthy(status) === true ? "healthy" : "unhealthy"}`;
  });
  const body = [...calls, `describe_host ${hasAllHistory ? "all" : ""}`].join("\n");
  return [
    Buffer.from(`{\nrequest() {\n${body}\n}\nset -- request\n`),
    codeOf("rollout"),
    Buffer.from("} </dev/null\n"),
  ];
}

/** Returns the reason if the output is incomplete. */
export function parseReport(output: string): HostReport | string {
  const lines = output.split("\n");
  const after = (...words: readonly string[]): readonly string[] => {
    const prefix = `${words.join(" ")} `;
    return lines.filter((line) => line.startsWith(prefix)).map((line) => line.slice(prefix.length));
  };
  const now = Number(after("now")[0]);
  if (now > 0) return { now, after };
  return after("problem").length > 0
    ? "only root can read its logs and records (--sudo)"
    : "the host's report is incomplete";
}

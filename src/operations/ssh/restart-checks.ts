// Runs preflight's tests in a host's open session, for `status --ssh`.
import { reveal } from "../../support/secret.ts";
import { withoutComments } from "../deploy/without-comments.ts";
import { requirementsFunction } from "../preflight/script.ts";
import { hostScript } from "../runtime-files.ts";
import type { RunPreflight } from "../status/hosts/restart-risks.ts";
import { destinationOf } from "./run-scripts.ts";
import type { Sessions } from "./sessions.ts";
import type { SshSettings } from "./settings.ts";

/** A test that hangs, for example on a dead network share, delays the status by at most this many seconds. */
const testSeconds = 10;

export function preflightRunner(sessions: Sessions, { deadline }: SshSettings): RunPreflight {
  const script = { code: withoutComments(hostScript("preflight")) };
  return async (node, requirements) => {
    const input = [
      Buffer.from(`{\npreflight_seconds=${testSeconds}\n`),
      script,
      Buffer.from(`\n${reveal(requirementsFunction(requirements))}\npreflight\n} </dev/null\n`),
    ];
    const sentAt = Date.now();
    const host = { name: node.name, destination: destinationOf(node) };
    const result = await sessions.run({ ...host, input, seconds: deadline + testSeconds });
    return result.kind === "failure" ? result : { output: result.stdout.toString(), sentAt, receivedAt: Date.now() };
  };
}

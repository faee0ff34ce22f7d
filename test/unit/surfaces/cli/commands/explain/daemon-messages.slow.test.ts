// `explain` recognizes every message of the daemons' startup checks, and links it to a code or to advice.
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { inVersionRange } from "../../../../../../src/compiler/catalog/version.ts";
import { messagesLike, messagesOf } from "../../../../../../src/surfaces/cli/commands/explain/log-messages.ts";
import { codes } from "../../../../../../src/surfaces/explain/codes.generated.ts";
import { linkedBuiltinTargets } from "../../../../../../src/compiler/workspace/workspace.ts";

interface StartupCheck {
  readonly program: string;
  readonly text: string;
  readonly release: string;
}

const upstream = new URL("../../../../../../fixtures/upstream/startup-checks.json", import.meta.url);
const startupChecks = JSON.parse(readFileSync(upstream, "utf8")) as StartupCheck[];
const daemons = [...linkedBuiltinTargets().daemons.values()];

test("every upstream startup check has a matching message in the version that introduced it", () => {
  const missing = startupChecks.filter(({ program, text, release }) => {
    const mark = daemons.find(({ name }) => name === program)?.inLogs[0];
    const found = messagesLike(`${mark}: ${text}`, daemons);
    return !found.some((message) => message.daemon.name === program && inVersionRange(message.facts, release));
  });
  expect(missing).toEqual([]);
});

test("every message has a diagnostic code, a prevention or a remedy", () => {
  for (const { name, messages } of daemons) {
    for (const { text, codes: reported = [], prevented, help, recovery } of messages) {
      expect(reported.length > 0 || (prevented ?? help ?? recovery) !== undefined, `${name}: ${text}`).toBe(true);
      for (const code of reported) expect([...codes.keys()], `${name}: ${text}`).toContain(code);
    }
  }
});

test.each([
  ["F1125 12:00:01.1 master.cpp:1253] Recovery failed: Failed to perform fetch within 1mins", "quorum-wrong"],
  ["Failed to perform fetch within 1mins", "quorum-wrong"],
  ["is not authenticated", "requirement-unmet"],
  ["Unknown or unsupported isolator: cgroups/memory", "module-missing"],
  ["failed to load UNKNOWN flag `foo`", "option-unknown"],
  ["java.lang.RuntimeException: My id 30 not in the peer list", "myid-unknown"],
  ["no port in 10.0.0.1", "zk-malformed"],
  [
    "W1217 master.cpp:4475] Refusing registration of agent at slave(1)@10.0.0.4:5051 because it is not authenticated",
    "requirement-unmet",
  ],
  ["Framework at scheduler-4f@10.0.0.1:43211 is not authenticated", "requirement-unmet"],
  ["User 'root' is not allowed to run frameworks without --root_submissions set", "requirement-unmet"],
  ["Master master@10.0.0.1:5050 refused authentication", "credentials-mismatch"],
  ["Role 'batch' is not present in the master's --roles", "value-refused"],
  ["Roles { batch } are not present in the master's --roles", "value-refused"],
  ["agent version is 0.28.3, minimum supported agent version is 1.0.0", "agents-outdated"],
  ["Failed to parse data of unknown label 'json.info'", "agents-outdated"],
  [
    "java.lang.UnsatisfiedLinkError: Mesos JAR version 1.0.0 is not backwards compatible with Mesos native library version 0.25.0",
    "framework-incompatible",
  ],
  ["Failed to accept socket: Failed accept: connection error: error:1407609C:SSL routines", "tls-mismatch"],
  ["java.io.IOException: Len error 1048600", "limits-disagree"],
])("%s", (text, code) => {
  expect(messagesLike(text, daemons).flatMap(({ facts }) => facts.codes ?? [])).toContain(code);
});

test("text that no daemon prints has no match", () => {
  expect(messagesLike("all is well", daemons)).toEqual([]);
  expect(messagesLike("quorum", daemons)).toEqual([]);
});

test("a code lists the daemon messages that it prevents", () => {
  expect(messagesOf("gpus-mismatch", daemons).map(({ facts }) => facts.text)).toContain(
    "'--resources' and '--nvidia_gpu_devices' specify different numbers of GPU devices",
  );
});

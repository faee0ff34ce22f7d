// Explains an outage by the state of the service's host: its processes, disks, ports and data.
import { firstKnownMessage } from "../../logs/known-messages.ts";
import { hasExited, isWarning, splitFirstWord, type Evidence, type Explanation } from "./evidence.ts";

/** Storage precedes corruption, because new data doesn't help while a disk is unmounted, full or read-only. */
export function explainByHost(evidence: Evidence): Explanation | undefined {
  return (
    explainSuspension(evidence) ??
    explainStorage(evidence) ??
    explainPortInUse(evidence) ??
    explainCorruption(evidence) ??
    explainWrongId(evidence)
  );
}

function explainSuspension({ facts }: Evidence): Explanation | undefined {
  const [pid] = facts("suspended");
  if (pid === undefined) return undefined;
  return { cause: "a signal has suspended its process", remedy: `Run \`kill -CONT ${pid}\` on its host` };
}

function explainStorage({ facts, status }: Evidence): Explanation | undefined {
  const [data, directory] = splitFirstWord(facts("data")[0]);
  const [disk, mount] = splitFirstWord(facts("disk")[0]);
  if (data === "unmounted") return { cause: `${directory} is not mounted`, remedy: `Mount ${directory}` };
  // A server that keeps running rejoins by itself. Only then does it report whether a write of its log has failed.
  const isRunningServer = status.service.member.role.kind === "ensemble" && status.probe.state !== "down";
  const next = isRunningServer ? ". Keep the server running, and run `mesosc status --ssh` again" : "";
  if (disk === "full")
    return { cause: `the file system ${mount} is full`, remedy: `Free space on ${mount}, or enlarge it${next}` };
  if (disk === "read-only")
    return {
      cause: `the file system ${mount} is read-only`,
      remedy: `Check \`dmesg\` for disk errors, and repair or remount it${next}`,
    };
  if (data === "lost")
    return {
      cause: `its data in ${directory} is missing`,
      remedy: "If a disk is only missing, put it back",
      hasLostData: true,
    };
  return undefined;
}

function explainPortInUse({ status: { service }, facts }: Evidence): Explanation | undefined {
  // The host reports a clause that names the port and the process that listens on it.
  const [intruder] = facts("intruder");
  if (intruder === undefined) return undefined;
  return { cause: `its ${intruder}`, remedy: `Stop that process, or give ${service.desired.name} a different port` };
}

function explainCorruption({ status, exits }: Evidence): Explanation | undefined {
  if (status.hasLoggedCorruption !== true) return undefined;
  const lastExit = exits.findLast(({ end }) => hasExited(end));
  const errors = (lastExit?.errors ?? []).filter((line) => !isWarning(line));
  const known = firstKnownMessage(errors, status.service.member.role.target);
  // Only the messages about damaged data have a `recovery`.
  const damage = known?.facts.recovery === undefined ? undefined : known;
  return {
    cause: `it can't load its data${damage === undefined ? "" : `: ${damage.facts.cause}`}`,
    remedy: "Check the disk before you replace the data",
    error: damage?.line ?? errors[0] ?? null,
    hasLostData: true,
  };
}

function explainWrongId({ status, apply }: Evidence): Explanation | undefined {
  const { id } = status.record;
  const { desired } = status.service;
  const file = status.drifted?.find((path) => path.endsWith("/myid"));
  if (file === undefined || id === undefined || id === desired.id) return undefined;
  return { cause: `${file} has the ID ${id}, not ${desired.id}`, remedy: `Run \`${apply}\` to correct it` };
}

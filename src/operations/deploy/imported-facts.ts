// Facts about imported services, for the scripts in src/runtime/host/rollout. Their hosts have no stored facts yet.
//
// An imported service was deployed by other means. Its "predecessor" is whatever runs the daemon in place of mesosc's service,
// such as a container or a service with a different name. The facts of a node begin like this:
//
//     zookeeper user zookeeper
//     zookeeper port 2182
//     zookeeper directory /srv/zk
import type { Predecessor, ServiceRecord } from "../../compiler/record/record.ts";
import { defaultOf } from "../../compiler/record/value.ts";
import type { DaemonTarget } from "../../compiler/targets/target.ts";
import { commandNames } from "../../readers/hosts/layouts/layouts.ts";
import { describePredecessor, manualBootFiles } from "../../readers/records/predecessor.ts";
import { movedDirectories, type PlannedChange } from "../plan/changes/planned-change.ts";

type Fact = readonly [name: string, value: string | undefined];

/** By node: lines of the form `SERVICE NAME VALUE`, which predecessor.sh documents. */
export function importedFacts(changes: readonly PlannedChange[]): Record<string, string> {
  const byNode = new Map<string, string>();
  for (const change of changes) {
    const { node, service, previous, target } = change;
    // A record with a digest of its files is from a rollout, so the service isn't imported.
    if (previous === undefined || previous.files !== undefined) continue;
    const { predecessor } = previous;
    // The host only needs these facts to stop a predecessor, or to find data that has to move.
    if (predecessor === undefined && movedDirectories(change).length === 0) continue;
    const facts = [
      ...deployedFacts(previous, target),
      ...(predecessor ? predecessorFacts(predecessor, previous, target) : []),
    ];
    const lines = facts.flatMap(([name, value]) =>
      value === undefined ? [] : `${service.name} ${name} ${value.replaceAll("\n", " ")}\n`,
    );
    byNode.set(node, (byNode.get(node) ?? "") + lines.join(""));
  }
  return Object.fromEntries(byNode);
}

function deployedFacts(record: ServiceRecord, target: DaemonTarget): readonly Fact[] {
  const { drained, data } = target.rollout;
  const valueOf = (name: string): string | undefined =>
    optionOf(record, name) ?? textOf(defaultOf(target, record.release ?? target.defaultRelease, name));
  // An agent's directory (`drained`) is never moved. `unset` names the fallback option: `dataDir` for `dataLogDir`.
  const options = drained === true ? [] : target.stateDirectories;
  const directories = options.map((name) => valueOf(name) ?? valueOf(data?.[name]?.unset ?? ""));
  return [
    ["user", record.user],
    ["port", portOf(record, target)],
    // The host matches the directories with their options by position, so it gets either all of them or none.
    ...(directories.includes(undefined) ? [] : directories).map((path): Fact => ["directory", path]),
  ];
}

function predecessorFacts(predecessor: Predecessor, record: ServiceRecord, target: DaemonTarget): readonly Fact[] {
  const { kind, name, image, entryPoint, configuration, bootFiles } = predecessor;
  // Names such as `start` also occur in the command lines of other products.
  const commands = commandNames(target).filter((each) => each.includes(target.program));
  // The operator has to edit the `manual` files, such as /etc/rc.local, and the host checks that they no longer have a `mention`
  // of the daemon. The `definition` is a file of runit or supervisor, which the rollout disables itself.
  const manual = manualBootFiles(predecessor);
  return [
    ["kind", kind],
    ["name", name],
    ["title", describePredecessor(predecessor)],
    ["image", image],
    ["definition", bootFiles.find((file) => !manual.includes(file))],
    ["configuration", configuration],
    ["has_tasks", target.rollout.drained === true ? "yes" : undefined],
    ...[...new Set([entryPoint, ...commands])].map((each): Fact => ["entry_point", each]),
    ...target.stateDirectories.map((option): Fact => {
      const path = optionOf(record, option);
      return ["setting", path && `${option}=${path}`];
    }),
    ...manual.map((file): Fact => ["boot_file", file]),
    ...(manual.length === 0 ? [] : startWords(target)).map((word): Fact => ["mention", word]),
  ];
}

/** The words with which a file would start the daemon. Names without a dot, unlike `zkServer.sh`, can be as common as `start`. */
function startWords(target: DaemonTarget): readonly string[] {
  return [target.program, ...commandNames(target).filter((name) => name.includes("."))];
}

/** The first port that the daemon listens on. */
function portOf(record: ServiceRecord, { ports }: DaemonTarget): string | undefined {
  const open = ports.filter(
    ({ unless = [] }) => ![unless].flat().some(({ option = "", is = "" }) => optionOf(record, option) === is),
  );
  const numbers = open.map(({ setting, fallback }) => optionOf(record, setting) ?? String(fallback));
  return numbers.find((port) => /^[1-9]\d*$/.test(port));
}

function optionOf({ options, environment }: ServiceRecord, name: string): string | undefined {
  return textOf(options[name] ?? environment[name]);
}

/** A value from a private file is a secret, and counts as unknown. */
function textOf(value: unknown): string | undefined {
  return typeof value === "string" ? value : undefined;
}

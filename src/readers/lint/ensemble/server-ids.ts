// Reports server IDs that are missing, duplicate, or not the one that the server list has for the host.
//
// If zk2 and zk3 both have the ID 2, the finding is on zk3, with the help "give zk3 the ID 3".
import type { Problem } from "../../../compiler/checks/check.ts";
import myidDuplicate from "../../../compiler/checks/zookeeper/myid-duplicate.ts";
import { replaceText, type Diagnostic } from "../../../compiler/diagnostics/code.ts";
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import { myidWrong } from "../codes.ts";
import { spanText, type Span } from "../../../compiler/text/source.ts";
import { isWithin } from "../../../compiler/workspace/is-within.ts";
import { groupsOfSeveral } from "../../../support/group-by.ts";
import { isValidNumber, splitList } from "../../hosts/containers/image-lists.ts";
import { unknownMarker } from "../../hosts/syntax/shell-words.ts";
import { traceBack } from "../../hosts/syntax/trace-back.ts";
import { isIdPlaceholder } from "../../hosts/syntax/placeholders.ts";
import { ownLine, type Server } from "../../import/loose-files/server-lines.ts";
import { finding } from "../finding.ts";
import { locateDaemon, locateId } from "../locate.ts";
import { remindOfKeptConfiguration, spellVariable } from "../spelling.ts";
import { requiresVariableFor, variablesFor } from "../variables.ts";
import { nameOf, spanOfLine, type EnsembleContext } from "./context.ts";
import { findServerList, hasUsableList, type ServerList } from "./list-separators.ts";
import { isReplica } from "./pod-ids.ts";
import { certaintyOfVariable } from "../certainty.ts";

interface WrittenId {
  readonly server: Server;
  readonly span: Span;
}

export function* checkServerIds(context: EnsembleContext): Iterable<Diagnostic> {
  const written: WrittenId[] = [];
  // Replicas share their settings, so pod-ids.ts checks their IDs.
  for (const server of context.servers.filter((each) => !isReplica(each))) {
    const span = locateId(context.checkedDaemonOf(server))?.value;
    if (span !== undefined) written.push({ server, span });
    else if (server.host.containerName === undefined) yield* missingFile(server, context);
    else yield* missingVariable(server, context);
  }
  const duplicates = groupsOfSeveral(written, ({ server }) => server.daemon.id);
  for (const same of duplicates.values()) yield* duplicateIds(same, context);
  for (const each of written) if (!duplicates.has(each.server.daemon.id ?? NaN)) yield* wrongId(each, context);
}

function* duplicateIds(
  same: readonly [WrittenId, ...WrittenId[]],
  { expectedIds }: EnsembleContext,
): Iterable<Diagnostic> {
  // The server that should have this ID keeps it.
  const holder = same.find(({ server }) => expectedIds.get(server) === server.daemon.id) ?? same[0];
  const first = nameOf(holder.server);
  for (const { server, span } of same.filter((each) => each !== holder)) {
    const expected = expectedIds.get(server);
    // Both services can get the variable from one anchor.
    const isShared = span.source === holder.span.source && span.start === holder.span.start;
    yield finding(myidDuplicate, span, {
      message: `${first} and ${nameOf(server)} have the same ZooKeeper server ID, ${String(server.daemon.id)}, so only one of them can join the ensemble`,
      label: `already used by ${first}`,
      help:
        expected === undefined
          ? "give each server its own ID"
          : `give ${nameOf(server)} the ID ${expected}, which no other server has${remindOfKeptId(server, expected)}`,
      related: isShared ? [] : [{ span: holder.span, message: `the ID of ${first}` }],
      fix: expected === undefined || isShared ? undefined : replaceText(span, String(expected)),
    });
  }
}

function* wrongId({ server, span }: WrittenId, context: EnsembleContext): Iterable<Diagnostic> {
  const { id } = server.daemon;
  const name = nameOf(server);
  const expected = context.expectedIds.get(server);
  const advice = expected === undefined ? {} : adviseOnId({ server, span }, expected, context);
  if (id === undefined) {
    const message = `the server ID of ${name} is not a number`;
    if (!isIdPlaceholder(spanText(span)))
      yield finding(myidWrong, span, { message, label: "expected a number", ...advice });
    return;
  }
  if (!hasUsableList(server) || server.serverLines.length < 2) return;
  const selected = server.serverLines.find((line) => line.id === id);
  const ownEntry = ownLine(server, context.majorityLines);
  if (selected === undefined) {
    // The ID is right, and the line that the list lacks is reported.
    if (expected === id) return;
    const listed = formatList(server.serverLines.map((line) => String(line.id)));
    const message = `the server ID of ${name}, ${id}, is not in its server list, which has ${listed}`;
    yield finding(myidWrong, span, { message, label: "not in the server list", ...advice });
  } else if (ownEntry !== undefined && ownEntry.id !== id) {
    yield finding(myidWrong, span, {
      message: `${name} has the server ID ${id}, but the list has it as \`${ownEntry.key}\``,
      label: `the ID of ${selected.host}`,
      ...advice,
      related: [{ span: spanOfLine(server, ownEntry.key, context), message: "its own line" }],
    });
  }
}

/** A server that has started once keeps its `myid`, so it is better to change the list if the image allows that. */
function adviseOnId(
  { server, span }: WrittenId,
  expected: number,
  context: EnsembleContext,
): Pick<Problem, "help" | "fix"> {
  const checkedDaemon = context.checkedDaemonOf(server);
  const numbered = numberServerList(server, context);
  if (numbered === undefined)
    return { help: `use ${expected}${remindOfKeptId(server, expected)}`, fix: replaceText(span, String(expected)) };
  const list =
    spellVariable(checkedDaemon, numbered.variable, numbered.text) + remindOfKeptConfiguration(checkedDaemon);
  return {
    help: `the image doesn't rewrite \`myid\`, so keep the IDs and add them to the list of every server: ${list}`,
  };
}

/** The list with the ID that each server has, as in `zk1:2888:3888::10`. Undefined if the image or the IDs don't allow that. */
function numberServerList(server: Server, { servers, expectedIds }: EnsembleContext): ServerList | undefined {
  const list = findServerList(server);
  const { numberAfter } = list?.syntax ?? {};
  if (list === undefined || numberAfter === undefined || list.text.includes(unknownMarker)) return undefined;
  // Maps the ID of each line to the ID that its server really has.
  const actual = new Map(servers.map((each) => [expectedIds.get(each), each.daemon.id]));
  const entries = splitList(list, list.syntax).map(({ value, number }, index) => {
    const listed = Number(number ?? index + 1);
    return { address: value.text, id: actual.has(listed) ? actual.get(listed) : listed };
  });
  const distinct = new Set(entries.map(({ id }) => String(id)).filter((id) => isValidNumber(id, list.syntax)));
  if (distinct.size < entries.length) return undefined;
  return { ...list, text: entries.map(({ address, id }) => `${address}${numberAfter}${String(id)}`).join(",") };
}

/** Continues an instruction to change the variable for the ID. */
export function remindOfKeptId({ host, daemon }: Server, id: number | string): string {
  const path = host.container?.keptIdFile;
  // If the ID comes from a file that the user mounts, and not from the variable, the instruction already changes that file.
  const isOwnFile = daemon.traced.id && traceBack(daemon.traced.id)?.settings.at(-1)?.form === "file";
  if (path === undefined || isOwnFile === true) return "";
  return `; if the server has started before, also write ${id} into \`${path}\`, because the image doesn't rewrite that file`;
}

/** The file may exist on the host, so this is only suspicious if the other servers have theirs. */
function* missingFile(
  server: Server,
  { servers, expectedIds, checkedDaemonOf }: EnsembleContext,
): Iterable<Diagnostic> {
  const others = servers.filter(({ daemon }) => daemon.id !== undefined);
  if (server.daemon.id !== undefined || others.length < 2) return;
  yield finding(myidWrong, locateDaemon(checkedDaemonOf(server)), {
    message: `${nameOf(server)} has no \`myid\` file, unlike ${formatList(others.map(nameOf))}`,
    help: `unless the host has that file already, create it in the data directory, with the number ${expectedIds.get(server) ?? "of its line"}`,
    severity: "warning",
  });
}

function* missingVariable(
  server: Server,
  { servers, expectedIds, checkedDaemonOf }: EnsembleContext,
): Iterable<Diagnostic> {
  const { id } = server.daemon;
  const [variable] = variablesFor(server.daemon, "myid");
  const { compose, container } = server.host;
  if (variable === undefined || compose === undefined || container === undefined) return;
  // The service's command or one of its mounts may provide the file.
  if (compose.words.some((word) => word.includes("myid"))) return;
  // The variable can come from the environment in which Compose runs.
  if ((container.variables.get(variable) ?? "") !== "" || compose.unsetVariables.has(variable)) return;
  // A script or an unread file may set the variable, or the image's default may happen to be the right ID.
  if (certaintyOfVariable(server.host, variable) === "unknown" || (id !== undefined && id === expectedIds.get(server)))
    return;
  const mayHaveFile = container.mountsIdFile;
  // Directories outside the project can be prepared with the files, and then no server needs the variable.
  const dataDirectory = server.daemon.traced.properties.get("dataDir")?.at(-1)?.text ?? "";
  const isInProject = container.spec?.mounts?.some(
    ({ kind, source, target }) =>
      kind === "host-path" && source?.startsWith(".") === true && isWithin(target.text, dataDirectory),
  );
  const mayBePrepared = mayHaveFile && isInProject !== true && servers.every(({ daemon }) => daemon.id === undefined);
  // `start-rules.ts` reports that the image exits, even with that file.
  if (mayHaveFile && requiresVariableFor(server.daemon, "myid")) return;
  const reminder = remindOfKeptId(server, expectedIds.get(server) ?? "the ID");
  const lack = id === undefined ? "no server ID" : `the image's default server ID, ${id}`;
  yield finding(myidWrong, locateDaemon(checkedDaemonOf(server)), {
    message: `${nameOf(server)} has ${lack}${mayHaveFile ? ", unless its mounted directory has a `myid` file" : ""}`,
    label: `without \`${variable}\``,
    help: `set ${spellVariable(checkedDaemonOf(server), variable, String(expectedIds.get(server) ?? "ID"))} in its environment${reminder}`,
    severity: mayBePrepared ? "information" : mayHaveFile ? "warning" : "error",
  });
}

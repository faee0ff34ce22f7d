// Summarizes the changed settings of a service.
import { pluralize } from "../../../compiler/diagnostics/wording.ts";
import { escapeControls } from "../../../compiler/diagnostics/escape-controls.ts";
import type { Change } from "../../../readers/records/compare-settings.ts";
import type { Parts, RecordText, RecordValue, ServerList } from "../../../compiler/record/record.ts";
import { withoutRole } from "../../../compiler/record/server-address.ts";
import { printSettingName } from "../../../readers/records/setting-name.ts";
import { isAddress, isList, isSecret, isServerList, printRecordValue } from "../../../compiler/record/value.ts";
import { without } from "../../../support/group-by.ts";
import { sourceSetting, withoutPasswords } from "../changes/hidden-values.ts";
import { isObserverLine } from "../changes/observers.ts";
import type { PlannedChange } from "../changes/planned-change.ts";
import { describeStores, replacesStore } from "../certificates/store-changes.ts";
import { normalizeNumber } from "../../../compiler/catalog/types/number.ts";

/** A line for each setting: `quorum 2 → 3`, `zk +2 servers`, `resources.cpus 4 → 8`. */
export function describeChanges(planned: PlannedChange): readonly string[] {
  const { changes, target, member } = planned;
  const linesOf = (change: Change): readonly string[] => {
    const name = change.kind === "release" ? "version" : printSettingName(change, target);
    const value = member?.settings.get(name)?.value;
    if (value?.kind === "content" && value.sections !== undefined)
      return describeSetting(`JAAS file (${value.sections.join(", ")})`, change);
    return describeSetting((member && sourceSetting(member, name)?.option.name) ?? name, change);
  };
  const servers = changes.filter(({ before, after }) => isAddress(before ?? after));
  const added = servers.filter(({ before }) => before === undefined);
  const removed = servers.filter(({ after }) => after === undefined);
  const changed = servers.filter(({ before, after }) => before !== undefined && after !== undefined);
  const others = without(changes, servers).filter((each) => !replacesStore(planned, each));

  const lines: string[] = [];
  if (added.length + removed.length > 0) lines.push(countServers(added.length, removed.length));
  if (changed.length > 1) lines.push(...summarizeServers(changed));
  else lines.push(...changed.flatMap(linesOf));
  lines.push(...describeStores(planned), ...others.flatMap(linesOf));
  return lines.map((line) => escapeControls(line));
}

/** A server whose role and address both change counts in both lines. */
function summarizeServers(servers: readonly Change[]): readonly string[] {
  const kinds = {
    "promoted to voter": servers.filter(({ before, after }) => isObserverLine(before) && !isObserverLine(after)),
    "demoted to observer": servers.filter(({ before, after }) => !isObserverLine(before) && isObserverLine(after)),
    "with new addresses or ports": servers.filter(
      ({ before, after }) => printWithoutRole(before) !== printWithoutRole(after),
    ),
  };
  return Object.entries(kinds).flatMap(([kind, { length }]) =>
    length > 0 ? `${pluralize(length, "server")} ${kind}` : [],
  );
}

function printWithoutRole(server: RecordValue = ""): string {
  return printRecordValue(isAddress(server) ? withoutRole(server) : server);
}

export function describeSetting(name: string, change: Pick<Change, "before" | "after">): readonly string[] {
  // The parts are compared before they are masked.
  if (hasParts(change.before) && hasParts(change.after)) return changedParts(name, change.before, change.after);
  const [before, after] = [change.before, change.after].map((value) => withoutPasswords(value, name));
  if (after === undefined) return [`${name} removed`];
  if (before === undefined) return [isSecret(after) ? `${name} added` : `${name} = ${shorten(after)}`];
  if (isSecret(before) || isSecret(after)) return [`${name} changed`];
  const isHidden = printRecordValue(before) === printRecordValue(after);
  if (isHidden) return [`${name} changed`];
  if (isServerList(before) && isServerList(after)) return [`${name} ${changedServers(before, after)}`];
  if (isList(before) && isList(after)) return [`${name} ${changedWords(before, after)}`];
  return [`${name} ${fromTo(before, after)}`];
}

function hasParts(value: RecordValue | undefined): value is Parts {
  return typeof value === "object" && "parts" in value;
}

/** Shows only the JVM arguments that differ, because there can be many. */
function changedWords(before: readonly RecordText[], after: readonly RecordText[]): string {
  const [removed, added] = [without(before, after), without(after, before)];
  if (removed.length + added.length === 0) return fromTo(before, after);
  if (removed.length === 0) return `added ${shorten(added)}`;
  return added.length === 0 ? `removed ${shorten(removed)}` : fromTo(removed, added);
}

function changedServers(before: ServerList, after: ServerList): string {
  const ports = changedPort(before.servers, after.servers);
  if (ports !== undefined) return ports;
  const added = without(after.servers, before.servers).length;
  const removed = without(before.servers, after.servers).length;
  if (added + removed > 0) return countServers(added, removed);
  return before.path === after.path ? "credentials changed" : `path ${fromTo(before.path ?? "", after.path ?? "")}`;
}

function countServers(added: number, removed: number): string {
  const parts: string[] = [];
  if (added > 0) parts.push(`+${pluralize(added, "server")}`);
  if (removed > 0) parts.push(`−${pluralize(removed, "server")}`);
  return parts.join(", ");
}

/** `port 2181 → 2182` if the port of all servers changed, and nothing else did. */
function changedPort(old: readonly string[], now: readonly string[]): string | undefined {
  const before = sharedPort(old);
  const after = sharedPort(now);
  if (before === undefined || after === undefined || before === after) return undefined;
  return hostsOf(old) === hostsOf(now) ? `port ${before} → ${after}` : undefined;
}

/** Undefined if the servers have different ports. */
function sharedPort(servers: readonly string[]): string | undefined {
  const [port, ...others] = new Set(servers.map((server) => server.replace(/^.*:/, "")));
  return others.length === 0 ? port : undefined;
}

function hostsOf(servers: readonly string[]): string {
  const hosts = new Set(servers.map((server) => server.replace(/:\d+$/, "")));
  return [...hosts].sort().join();
}

/** Only the resources or attributes that differ. */
function changedParts(name: string, { parts: before }: Parts, { parts: after }: Parts): readonly string[] {
  return [...new Set([...Object.keys(before), ...Object.keys(after)])]
    .filter((entry) => normalizeNumber(before[entry] ?? "") !== normalizeNumber(after[entry] ?? ""))
    .flatMap((entry) => describeSetting(`${name}.${entry}`, { before: before[entry], after: after[entry] }));
}

/** The maximum number of characters shown of a value. */
const width = 80;
/** How many characters are shown before the first difference. */
const context = 12;

/** Long values are shown starting shortly before their first difference. */
function fromTo(before: RecordValue, after: RecordValue): string {
  const [old, now] = [lineOf(before), lineOf(after)];
  let same = 0;
  while (same < old.length && old[same] === now[same]) same++;
  if (old === now) return `${shorten(old)} with different whitespace`;
  const fit = Math.max(old.length, now.length) <= width;
  if (fit || same < width - context) return `${shorten(old)} → ${shorten(now)}`;
  const start = same - context;
  return `${shorten(`…${old.slice(start)}`)} → ${shorten(`…${now.slice(start)}`)}`;
}

function shorten(value: RecordValue): string {
  const line = lineOf(value);
  return line.length > width ? `${line.slice(0, width - 1)}…` : line;
}

function lineOf(value: RecordValue): string {
  return printRecordValue(value).replaceAll(/\s+/g, " ");
}

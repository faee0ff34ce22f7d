// The heap size and the `jute.maxbuffer` that apply to a JVM, which several settings and variables can set.
import { memoize } from "../../../support/memoize.ts";
import type { Text } from "../../../support/secret.ts";
import { settingOf, type Member } from "../cluster.ts";
import { layoutOf } from "../layout-of.ts";
import { numericValue } from "../member-settings.ts";
import { jvmArguments } from "../service-settings.ts";
import { parseAssignment } from "./java-options.ts";
import { jvmCommandLine, scriptVariableOf, type JvmOption } from "./jvm-command-line.ts";
import { hasKnownEffect, wordsIn } from "./jvm-words.ts";

export interface Heap {
  readonly bytes: number;
  /** The setting or variable that sets it. Undefined for a default of the start script. */
  readonly key: string | undefined;
}

type HeapFlag = "MaxHeapSize" | "InitialHeapSize";

/** Undefined if Java chooses the size, or if a secret could override it. */
export function heapOf(member: Member, flag: HeapFlag = "MaxHeapSize"): Heap | undefined {
  const usesFallback = jvmArguments(member).length === 0 && scriptVariableOf(member) === undefined;
  const fallback = usesFallback ? (layoutOf(member)?.fallbackJvmWords ?? []) : [];
  const options: readonly JvmOption[] = [
    ...jvmCommandLine(member),
    ...fallback.map((word) => ({ word, key: undefined, span: undefined })),
  ];
  const last = options.findLast(({ word }) => !hasKnownEffect(word) || findHeap([word], flag) !== undefined);
  const bytes = last && findHeap([last.word], flag);
  return last && bytes !== undefined ? { bytes, key: last.key } : undefined;
}

/** In bytes: `-Xmx1g -XX:MaxHeapSize=2k` sets 2048, because Java uses the last option. */
export function findHeap(texts: readonly Text[], flag: HeapFlag = "MaxHeapSize"): number | undefined {
  return findLastNumber(texts, flag);
}

/** Everything that can set `jute.maxbuffer`, in a cluster file or in a running service. */
export interface BufferSources {
  /** ZooKeeper's option of that name, in bytes. */
  readonly option: number | undefined;
  readonly jvm: readonly Text[];
  readonly environment: Readonly<Record<string, Text>>;
}

/**
 * In bytes, or undefined if the default applies. Start scripts forward variables such as `JAVA_OPTS`. The JVM's arguments follow
 * them, then the option, and Java appends `_JAVA_OPTIONS` last.
 */
export function findMaxBuffer({ option, jvm, environment }: BufferSources): number | undefined {
  const property = "-Djute.maxbuffer";
  const { _JAVA_OPTIONS: appended = "", ...forwarded } = environment;
  const fromOption = option === undefined ? [] : [`${property}=${option}`];
  return findLastNumber([...Object.values(forwarded), ...jvm, ...fromOption, appended], property);
}

export function maxBufferOf(member: Member): number | undefined {
  return cachedBufferOf(member).bytes;
}

/** Each client reads it for every server. */
const cachedBufferOf = memoize((member: Member) => ({
  bytes: findMaxBuffer({
    option: numericValue(settingOf(member, "jute.maxbuffer")?.value),
    jvm: jvmArguments(member),
    environment: Object.fromEntries(member.environment.map(({ name, text }) => [name, text])),
  }),
}));

/** Undefined if the last value isn't a number that Java accepts, such as `-Djute.maxbuffer=16M`. */
function findLastNumber(texts: readonly Text[], name: string): number | undefined {
  const assignments = texts
    .flatMap(wordsIn)
    .map((word) => (typeof word === "string" ? parseAssignment(word) : undefined));
  const value = Number(assignments.findLast((each) => each?.name === name)?.value);
  return Number.isInteger(value) ? value : undefined;
}

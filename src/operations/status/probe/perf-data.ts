// Reads the state of the heap from a JVM's hsperfdata file, as `jstat` does.

export interface Heap {
  /** The bytes in the old generation, which holds the objects that have survived several collections. */
  readonly used: number;
  readonly capacity: number;
  /** Whether the latest collections included the old generation. Otherwise, most of `used` may be garbage. */
  readonly isCollected: boolean;
  /** The time for which collections have paused the JVM since its start. */
  readonly pausedSeconds: number;
  /** The number of collections of the whole heap since its start. */
  readonly fullCollections: number;
}

/** A collection of the young generation adds little to the old one in this time. */
const sameBurstSeconds = 2;

/** Undefined for a damaged file, and for collectors without these generations, such as ZGC. */
export function readHeap(file: Buffer): Heap | undefined {
  const counters = parsePerfData(file);
  const read = (name: string): number => counters.get(`sun.${name}`) ?? Number.NaN;
  // Collector 0 is for the young generation, 1 for the whole heap, and 2 for the pauses of G1's concurrent cycle.
  const collectors = [0, 1, 2].map((index) => {
    const seconds = (name: string): number => (read(`gc.collector.${index}.${name}`) || 0) / read("os.hrt.frequency");
    const [started, ended] = [seconds("lastEntryTime"), seconds("lastExitTime")];
    // `time` omits a collection that is still running.
    const running = started > ended ? Math.max(0, read("os.hrt.ticks") / read("os.hrt.frequency") - started) || 0 : 0;
    return { ended, paused: seconds("time") + running };
  });
  const [youngEnded = 0, ...oldEnded] = collectors.map(({ ended }) => ended);
  const heap = {
    used: read("gc.generation.1.space.0.used"),
    capacity: read("gc.generation.1.maxCapacity"),
    isCollected: oldEnded.some((ended) => ended > 0 && ended > youngEnded - sameBurstSeconds),
    pausedSeconds: collectors.reduce((sum, { paused }) => sum + paused, 0),
    fullCollections: read("gc.collector.1.invocations"),
  };
  const isComplete = heap.capacity > 0 && !Number.isNaN(heap.used + heap.pausedSeconds + heap.fullCollections);
  return isComplete && counters.has("sun.gc.policy.generations") ? heap : undefined;
}

/** The numeric counters by name. The format is in OpenJDK's src/hotspot/share/runtime/perfMemory.hpp. */
function parsePerfData(file: Buffer): ReadonlyMap<string, number> {
  const counters = new Map<string, number>();
  const [prologueSize, headerSize] = [32, 20];
  if (file.length < prologueSize || file.readUInt32BE(0) !== 0xcafec0c0) return counters;
  const view = new DataView(file.buffer, file.byteOffset, file.length);
  const isLittleEndian = file[4] === 1;
  const readOffset = (at: number): number => view.getUint32(at, isLittleEndian);
  for (let entry = readOffset(24); entry + headerSize <= file.length; entry += readOffset(entry)) {
    if (readOffset(entry) < headerSize) break;
    const [name, value] = [entry + readOffset(entry + 4), entry + readOffset(entry + 16)];
    const isLong = file[entry + 12] === "J".charCodeAt(0);
    if (!isLong || value + 8 > file.length) continue;
    counters.set(file.toString("latin1", name, file.indexOf(0, name)), Number(view.getBigInt64(value, isLittleEndian)));
  }
  return counters;
}

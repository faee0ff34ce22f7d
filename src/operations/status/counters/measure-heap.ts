// Measures the use of the heap and the time in garbage collection, from the host's samples or else the server's own.
import type { Heap } from "../probe/perf-data.ts";
import { measureGrowth, type Samples } from "../probe/counter-sample.ts";

export interface HeapUse {
  /** Of the old generation, in bytes. */
  readonly capacity: number;
  /** The lower of the two samples. */
  readonly usedPercent: number;
  /** Whether that excludes most of the garbage. */
  readonly isCollected: boolean;
  /** Of the time between the samples. NaN if no clock is known. */
  readonly pausedPercent: number;
  /** Between the samples. */
  readonly fullCollections: number;
}

/** Undefined if neither source has the heap in both samples. */
export function measureHeap(samples: Samples): HeapUse | undefined {
  const [before, after] = samples.map(({ host }) => host);
  if (before?.heap && after?.heap) return compareHeaps(before.heap, after.heap, after.seconds - before.seconds);
  const [first, second] = samples.map(({ values }): Heap | undefined => {
    const { heapLive, heapUsed: used = heapLive, heapCapacity: capacity = 0 } = values;
    const { fullCollections = 0, fullCollectionTime: pausedSeconds = 0 } = values;
    const isCollected = heapLive !== undefined || (measureGrowth(samples, "fullCollections") ?? 0) > 0;
    return used !== undefined && capacity > 0
      ? { used, capacity, isCollected, pausedSeconds, fullCollections }
      : undefined;
  });
  return first && second && compareHeaps(first, second, Number(measureGrowth(samples, "uptime")) / 1000);
}

function compareHeaps(first: Heap, second: Heap, seconds: number): HeapUse {
  return {
    capacity: second.capacity,
    usedPercent: Math.floor((100 * Math.min(first.used, second.used)) / second.capacity),
    isCollected: second.isCollected,
    pausedPercent: Math.min(100, Math.floor((100 * (second.pausedSeconds - first.pausedSeconds)) / seconds)),
    fullCollections: second.fullCollections - first.fullCollections,
  };
}

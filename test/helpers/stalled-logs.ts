// The cases for the two implementations of the rule for a stalled transaction log: in `status`, and in the hosts' probe.

export interface StalledLogCase {
  readonly name: string;
  /** The server's responses to `mntr`. The last one repeats. */
  readonly responses: readonly string[];
  readonly isStalled: boolean;
  /** How many writes the check sends. */
  readonly writes: number;
}

function mntr(queued: number, dequeued: number): string {
  return `zk_sync_processor_request_queued\t${queued}\nzk_cnt_sync_processor_queue_time_ms\t${dequeued}\n`;
}

function prometheus(queued: string, dequeued: string): string {
  return `zk_sync_processor_request_queued\t${queued}\nzk_sync_processor_queue_time_ms_count\t${dequeued}\n`;
}

const rejection = "mntr is not executed because it is not in the whitelist.\n";
const notServing = "This ZooKeeper instance is not currently serving requests\n";

const cases: readonly (readonly [name: string, responses: readonly string[], isStalled: boolean, writes: number])[] = [
  ["an idle server", [mntr(6, 6)], false, 0],
  ["heavy writes", [mntr(2793, 2700), mntr(2900, 2796)], false, 0],
  ["a slow fsync", [mntr(10, 7), mntr(12, 7), mntr(20, 7), mntr(21, 20)], false, 0],
  ["an offset on an idle server", [mntr(90, 7), mntr(90, 7), mntr(92, 9)], false, 1],
  ["an offset, and a write that isn't logged", [mntr(90, 7)], false, 1],
  ["counters that are reset", [mntr(590, 453), mntr(592, 453), mntr(0, 0)], false, 0],
  ["a negative offset after a reset", [mntr(5, 40)], false, 0],
  ["a whitelist without mntr", [rejection], false, 0],
  ["a version without the counters", ["zk_watch_count\t0\n"], false, 0],
  ["a missing counter", ["zk_sync_processor_request_queued\t9\n"], false, 0],
  ["a server that stops responding", [mntr(590, 453), mntr(592, 453), ""], false, 0],
  ["a hung disk", [mntr(590, 453), mntr(592, 453)], true, 0],
  ["a follower that its leader drops", [...[10, 12, 12, 12, 12, 12].map((each) => mntr(each, 7)), notServing], true, 0],
  ["a hung disk on an idle server", [mntr(8, 7), mntr(8, 7), mntr(10, 7)], true, 1],
  [
    "a hung disk with Prometheus",
    [prometheus("1.0000001E7", "9999999.0"), prometheus("1.0000002E7", "9999999.0")],
    true,
    0,
  ],
  ["progress with Prometheus", [prometheus("3.0E9", "2.5E9"), prometheus("3.1E9", "2.500000001E9")], false, 0],
];

export const stalledLogCases = cases.map(([name, responses, isStalled, writes]): StalledLogCase => ({
  name,
  responses,
  isStalled,
  writes,
}));

// Timeouts for tests.
import { availableParallelism, loadavg } from "node:os";

/** The timeout in milliseconds for expected events. It is so long that a busy machine alone doesn't reach it. */
export const waitTimeout = 300_000;

/** The load that the tests themselves put on a core. */
const ownLoad = 5;

/** Scales a time limit up in proportion to the load while other processes overload the machine. */
export function scaledSeconds(seconds: number): number {
  const load = Math.max(...loadavg().slice(0, 2)) / availableParallelism();
  return Math.ceil(seconds * Math.max(1, load / ownLoad));
}

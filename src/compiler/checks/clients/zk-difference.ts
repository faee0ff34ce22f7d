// Finds the differences between a ZooKeeper URL and the expected one.
import type { HostPort } from "../../catalog/value.ts";
import { groupBy } from "../../../support/group-by.ts";
import type { SameHost } from "../../model/clients/zk-uses.ts";

export interface Difference {
  /** The source text of the wrong part; undefined if something is missing. */
  readonly wrong?: string;
  /** `the port of 10.0.0.9:2182 should be 2181` */
  readonly message: string;
  /** Undefined for an unexpected server. */
  readonly label?: string;
}

/** A server that a URL can contain, and whether it is required. */
export interface ExpectedServer extends HostPort {
  readonly required: boolean;
}

/** The differences in the order of `given`, missing servers last. The order of servers does not matter. */
export function serverDifferences(
  given: readonly HostPort[],
  expected: readonly ExpectedServer[],
  same: SameHost,
): readonly Difference[] {
  const byHost = groupBy(expected, ({ host }) => same(host));
  const matched = new Set<ExpectedServer>();
  const wrong = given.flatMap(({ host, port }): readonly Difference[] => {
    const candidates = byHost.get(same(host)) ?? [];
    const server = candidates.find((candidate) => candidate.port === port) ?? candidates[0];
    const text = `${host}:${port}`;
    if (server === undefined) return [{ wrong: text, message: `${text} is not one of its servers` }];
    matched.add(server);
    if (server.port === port) return [];
    const message = `the port of ${text} should be ${server.port}`;
    return [{ wrong: text, message, label: `should be port ${server.port}` }];
  });
  const missing = expected
    .filter((server) => server.required && !matched.has(server))
    .map(({ host, port }) => `${host}:${port} is missing`);
  return [...wrong, ...missing.map((message) => ({ message, label: message }))];
}

/** A missing path is reported by `zk-path-missing`. */
export function pathDifference(given: string | undefined, expected: string | undefined): readonly Difference[] {
  if (!given || !expected || given === expected) return [];
  return [{ wrong: given, message: `the path is ${given}, not ${expected}`, label: `should be ${expected}` }];
}

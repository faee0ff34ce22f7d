// Tests whether the Mesos masters can connect to each other, which a health check from a master's own host doesn't show.
//
// A master sends its requests and its responses over connections that it opens itself, so two masters only replicate their log if
// each can connect to the other. src/runtime/executor/mesosc_rollout/cluster/reachability.py has the same rule, and
// test/helpers/reachability.json has the cases that both must pass.
import { diagnose } from "../../../compiler/diagnostics/code.ts";
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import { quoteShell } from "../../../compiler/generate/quote/shell.ts";
import type { Node } from "../../../compiler/model/cluster.ts";
import { groupBy } from "../../../support/group-by.ts";
import { masterUnreachable } from "../codes.ts";
import type { Relay } from "../probe/host-connection.ts";
import { isHealthy, withServices, type ClusterStatus, type Problem, type ServiceStatus } from "../status.ts";

/** `source` and `target` are the names of nodes. */
interface Pair {
  readonly source: string;
  readonly target: string;
}

export interface ConnectionTest extends Pair {
  /** The address and the port that the target advertises. */
  readonly address: string;
  /** Undefined if the test couldn't run. */
  readonly connects: boolean | undefined;
}

/** The limits in src/runtime/host/lib/reachability.sh for resolving a name and for connecting. */
const seconds = 12;

/** Only healthy masters take part, so that a master that is down or still starting isn't mistaken for an unreachable one. */
export async function testConnections(
  { services }: ClusterStatus,
  relays: ReadonlyMap<Node, Relay>,
): Promise<readonly ConnectionTest[]> {
  const masters = services.filter((each) => each.service.member.role.kind === "masters" && isHealthy(each) === true);
  const testFrom = async ({ service: { node } }: ServiceStatus): Promise<readonly ConnectionTest[]> => {
    const peers = masters.filter(({ service }) => service.node !== node);
    // Without the files of its host, it is unknown which address a master advertises.
    const addresses = peers.filter(({ service }) => relays.has(service.node)).map(advertisedAddress);
    const code = `test_connections ${addresses.map((each) => quoteShell(each)).join(" ")}\n`;
    const output = addresses.length === 0 ? undefined : await relays.get(node)?.(code, seconds);
    const lines = output === undefined || "reason" in output ? [] : output.stdout.toString().split("\n");
    return peers.map((peer) => {
      const address = advertisedAddress(peer);
      const connects = lines.includes(`connects ${address} yes`);
      const isKnown = connects || lines.includes(`connects ${address} no`);
      return { source: node.name, target: peer.service.node.name, address, connects: isKnown ? connects : undefined };
    });
  };
  return (await Promise.all(masters.map(testFrom))).flat();
}

/** By the settings that the master runs with, which may differ from the cluster file. */
function advertisedAddress({ record: { options, environment }, service: { endpoint } }: ServiceStatus): string {
  const host = options["advertise_ip"] ?? environment["LIBPROCESS_ADVERTISE_IP"];
  const port = options["advertise_port"] ?? environment["LIBPROCESS_ADVERTISE_PORT"];
  return `${typeof host === "string" ? host : endpoint?.host}:${typeof port === "string" ? port : endpoint?.port}`;
}

/**
 * The masters to leave out, so that all others can connect to each other: `["m3"]` if m1 and m2 can't connect to m3.
 *
 * The master with the most failures goes first. If only m1 can't connect to m3, either would do, and the target is chosen.
 */
export function findCutOff(failures: readonly Pair[]): readonly string[] {
  const asTarget = (node: string): number => failures.filter(({ target }) => target === node).length;
  const total = (node: string): number => failures.filter((each) => involves(each, node)).length;
  const [worst] = failures
    .flatMap(({ source, target }) => [source, target])
    .toSorted()
    .toSorted((left, right) => total(right) - total(left) || asTarget(right) - asTarget(left));
  return worst === undefined ? [] : [worst, ...findCutOff(failures.filter((each) => !involves(each, worst)))];
}

function involves({ source, target }: Pair, node: string): boolean {
  return source === node || target === node;
}

/** Marks and reports the masters that don't count toward the quorum, and notes the tests that couldn't run. */
export function withConnections(status: ClusterStatus, tests: readonly ConnectionTest[]): ClusterStatus {
  const failures = tests.filter(({ connects }) => connects === false);
  const cutOff = findCutOff(failures);
  const problems: Problem[] = [];
  const services = status.services.map((each): ServiceStatus => {
    const { member, node, desired } = each.service;
    if (member.role.kind !== "masters") return each;
    const untested = tests.filter(({ source, connects }) => source === node.name && connects === undefined);
    const marked = {
      ...each,
      isCutOff: cutOff.includes(node.name),
      untestedPeers: untested.map(({ target }) => target),
    };
    if (marked.isCutOff) {
      const why = describeFailures(failures.filter((failure) => involves(failure, node.name)));
      const data = { service: desired.name, node: node.name, why };
      problems.push({ status: marked, diagnostic: diagnose(masterUnreachable, node.span, data) });
    }
    return marked;
  });
  const replaced = withServices(status, services);
  return { ...replaced, problems: [...replaced.problems, ...problems] };
}

/** `m1 and m2 can't connect to m3 at 192.0.2.3:5050` */
function describeFailures(failures: readonly ConnectionTest[]): string {
  const byTarget = groupBy(failures, ({ target, address }) => `${target} at ${address}`);
  return [...byTarget]
    .map(([target, same]) => `${formatList(same.map(({ source }) => source))} can't connect to ${target}`)
    .join("; ");
}

// Determines from their digest counters whether the servers of an ensemble disagree, and which of them have the wrong data.
//
// A leader sends a digest of its data with each transaction, and a server counts a mismatch if its own digest differs. Either of
// the two can be wrong, so a culprit is only named if a majority of the voters is against it:
//
//     z1 (leader)   z2              z3
//     0             13, growing     0              z2 is the culprit
//     0             13, growing     13, growing    z1 is the culprit
//     0             13, growing     unknown        they disagree, without a culprit
//     0             13, constant    0              they agree again
//
// The executor's decisions/divergence.py has the same rule. test/helpers/divergence-cases.json has the cases for both.
import { majority } from "../../../compiler/model/voters.ts";

export interface CountingServer {
  readonly name: string;
  readonly isLeader: boolean;
  readonly isVoter: boolean;
  /** Read before `mismatches`. */
  readonly zxid?: bigint | undefined;
  /** Undefined if the server doesn't report the counter, or computes no digests. */
  readonly mismatches?: number | undefined;
  /** How many mismatches it has counted during a write. Undefined if it applied no transaction. */
  readonly growth?: number | undefined;
}

export interface Divergence {
  /** The servers that were seen to differ from the present leader. */
  readonly differing: readonly string[];
  /** Empty unless the other servers confirm whose data is wrong. */
  readonly culprits: readonly string[];
}

/** Undefined if no server has counted a mismatch, or if those that have are known to agree with the leader now. */
export function findDivergence(servers: readonly CountingServer[]): Divergence | undefined {
  const counting = servers.filter(({ mismatches = 0 }) => mismatches > 0);
  // Only the servers that have applied a transaction of the latest epoch have compared their data with the present leader's.
  const epoch = Math.max(0, ...servers.map(({ zxid = 0n }) => Number(zxid >> 32n)));
  const current = servers.filter(({ zxid = 0n }) => zxid > BigInt(epoch) << 32n);
  const leaders = servers.filter((each) => each.isLeader && (current.includes(each) || each.zxid === undefined));
  const followers = current.filter(({ isLeader, mismatches }) => !isLeader && mismatches !== undefined);
  const differing = followers.filter(({ growth = 0 }) => growth > 0);
  const matching = followers.filter(({ mismatches, growth }) => mismatches === 0 || growth === 0);
  const leader = leaders.length === 1 ? leaders[0] : undefined;

  // If the leader sends no digests, a constant counter proves nothing.
  const isCompared = leader?.mismatches !== undefined && matching.length > 0;
  if (counting.length === 0 || (isCompared && counting.every((each) => each === leader || matching.includes(each))))
    return undefined;
  const [voters, forLeader, againstLeader] = [countVoters(servers), countVoters(matching), countVoters(differing)];
  let culprits: readonly CountingServer[] = [];
  if (leader !== undefined && forLeader > 0 && forLeader + 1 >= majority(voters)) culprits = differing;
  else if (leader !== undefined && matching.length === 0 && againstLeader >= majority(voters)) culprits = [leader];
  return { differing: differing.map(({ name }) => name), culprits: culprits.map(({ name }) => name) };
}

function countVoters(servers: readonly CountingServer[]): number {
  return servers.filter(({ isVoter }) => isVoter).length;
}

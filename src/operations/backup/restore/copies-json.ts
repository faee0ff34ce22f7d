// The output of `mesosc restore --format json` without an archive. `npm run generate` derives its JSON Schema from these types.
import { formatInstant } from "../../../support/instant.ts";
import { operandOf } from "./recommend.ts";
import type { RestoreJson } from "./restore-json.ts";
import { adviceFor, nameSide } from "./copy-advice.ts";
import type { CopyInventory } from "./copy-inventory.ts";
import { formatZxid } from "./find-copies.ts";

export interface CopiesJson {
  readonly cluster: string;
  readonly ensemble: string;
  /** `unknown` if a server that doesn't answer may have a quorum, and `split` if there are several leaders. */
  readonly health: "healthy" | "split" | "down" | "unknown";
  /** Whether an earlier restore was interrupted. */
  readonly unfinished: boolean;
  /** The present and former servers. */
  readonly hosts: readonly HostJson[];
  /** Newest first. */
  readonly copies: readonly CopyJson[];
  /** Whether the servers' latest copies are known to have different data. Any of them can be the wrong one. */
  readonly disagreement: boolean;
  /** The `copy` that loses the fewest writes, or that finishes an interrupted restore. Null if the copies disagree. */
  readonly recommended: string | null;
  /** What to do, as sentences. */
  readonly advice: readonly string[];
  /** The restore of the chosen copy. Omitted if none was chosen. */
  readonly restore?: RestoreJson;
}

interface HostJson {
  /** A node's name, or the address of a former server. */
  readonly host: string;
  /** A `waiting` server runs without a quorum. */
  readonly state: "serving" | "waiting" | "stopped" | "unknown" | "unreachable";
  /** Why the host, or one of its directories, couldn't be read. */
  readonly problems: readonly string[];
}

export interface CopyJson {
  /** The operand of `mesosc restore`: `HOST:PATH`. */
  readonly copy: string;
  readonly host: string;
  /** A server's current data, data that was moved aside, or an archive. */
  readonly kind: "server" | "aside" | "backup";
  /** The last transaction; null if it is unknown. */
  readonly zxid: string | null;
  /** Of the last transaction, in UTC: `2026-12-27T01:02:03Z`. */
  readonly time: string | null;
  readonly ageSeconds: number | null;
  /** `replaced` data is from before a restore, and `foreign` data from a different history. */
  readonly origin: "own" | "replaced" | "foreign" | "unknown";
  /** Why it can't be restored. */
  readonly damage: string | null;
  /** How its data differs from a leader's, according to the digests in its log. It can still be restored. */
  readonly mismatch: string | null;
  /** If the copies disagree, those with the same letter have the same data. Null if they don't, or if its side is unknown. */
  readonly side: string | null;
  /** Whether ZooKeeper's code has loaded it. Only the likely choices are checked. */
  readonly loaded: boolean;
}

export function copiesJson(cluster: string, ensemble: string, copyInventory: CopyInventory): CopiesJson {
  const { health, hosts, copies, recommended, unfinished, comparison } = copyInventory;
  const sides = new Map(
    comparison.sides.flatMap((side, index) => side.map((copy) => [operandOf(copy), nameSide(index)])),
  );
  return {
    cluster,
    ensemble,
    health,
    unfinished: unfinished !== undefined,
    hosts: hosts.map(({ serverHost, state, problems }) => ({ host: serverHost.host, state, problems })),
    copies: copies.map((copy) => ({
      copy: operandOf(copy),
      host: copy.host,
      kind: copy.kind,
      zxid: copy.zxid === undefined ? null : formatZxid(copy.zxid),
      time: copy.time === undefined ? null : formatInstant(copy.time),
      ageSeconds: copy.ageSeconds ?? null,
      origin: copy.origin,
      damage: copy.damage ?? null,
      mismatch: copy.mismatch ?? null,
      side: sides.get(operandOf(copy)) ?? null,
      loaded: copy.check?.verdict === "yes" || copy.check?.verdict === "disagrees",
    })),
    disagreement: comparison.disagrees,
    recommended: recommended === undefined ? null : operandOf(recommended),
    advice: adviceFor(copyInventory, hosts[0]?.serverHost.service ?? "SERVICE"),
  };
}

// A daemon's error message, indexed so that users can look it up.
import type { Distinct, NonEmptyString } from "./data-types.ts";
import type { VersionRange } from "./version.ts";

/**
 * A fact about the cluster that a log line can't show.
 * - `majority-new`: a majority of the voters is new. mesosc can't observe this, so a diagnosis lists both causes.
 * - `no-leader`: the other members have no healthy leader either.
 * - `cut-off`: the member waits to join the other members, which are all healthy.
 * - `zookeeper-down`: a server of the ensemble that the daemon uses isn't running.
 */
export type Precondition = "majority-new" | "no-leader" | "cut-off" | "zookeeper-down";

/** What must be true for a cause, and what the message means if it is false. */
export interface CauseRequirement {
  readonly that: Precondition;
  /** The other cause, in one sentence. */
  readonly otherwise: NonEmptyString;
  /** The remedy unless the precondition was observed. It must not delete data. */
  readonly help: NonEmptyString;
}

/** An entry in targets/<target>/messages.json. */
export interface MessageFacts extends VersionRange {
  /** The message as the daemon prints it. `…` matches any string. */
  readonly text: NonEmptyString;
  /**
   * For a message with several causes, which has one entry for each: the surrounding text that points to this cause, such
   * as stack frames. `…` separates parts that must all be present, and `#` can stand for each digit. The first entry with a
   * matching clue is the cause.
   */
  readonly clues?: Distinct<NonEmptyString>;
  /** The clues are values in the message itself, such as an address, so their absence rules this cause out. */
  readonly needsClue?: true;
  /** The cause, in one sentence. */
  readonly cause: NonEmptyString;
  /** A diagnosis states the cause and its remedy only if it has observed this. If that is unknown, it lists both causes. */
  readonly requires?: CauseRequirement;
  /** The message is routine, or only accompanies another error, so a diagnosis never names it as the cause. */
  readonly inconclusive?: true;
  /**
   * A `probe` of mesosc or a normal `election` also causes it, so `status` only names it as the cause if it recurs often. A server
   * that an election has left unhealthy needs no such repetition.
   */
  readonly alsoAfter?: "probe" | "election";
  /** The message leaves the reason to another one, so a diagnosis names it only if that one is unknown. */
  readonly general?: true;
  /**
   * The exit status that identifies this message, so that a diagnosis needs no log.
   * @asType integer
   * @minimum 1
   */
  readonly status?: number;
  /**
   * The daemon exits by design, in reaction to an `election` or to an `outage` of ZooKeeper or the masters. Neither is a crash
   * if a run of mesosc has caused it. Otherwise, an exit after an election only counts as a crash if it keeps recurring.
   */
  readonly exitsAfter?: "election" | "outage";
  /** The diagnostic codes with which mesosc reports mistakes that can cause the message. */
  readonly codes?: Distinct<NonEmptyString>;
  /** Why the error cannot occur with files that mesosc generates. */
  readonly prevented?: NonEmptyString;
  /** How to fix the problem, in complete sentences without the final period. */
  readonly help?: NonEmptyString;
  /**
   * A procedure that deletes or replaces data, although the message doesn't prove that this is necessary. It has the same form as
   * `help`, but only `explain` prints it.
   */
  readonly recovery?: NonEmptyString;
}

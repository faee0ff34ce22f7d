// A change to a declared client, and the steps between which it has to happen.
import { capitalize } from "../../../compiler/diagnostics/wording.ts";
import { citeStep } from "../steps/citations.ts";
import { groupBy } from "../../../support/group-by.ts";

export interface ClientChange {
  /** The name in its `client` declaration. */
  readonly client: string;
  /** `earlier-settings`: the baseline doesn't record the client, so any of its own settings may have changed. */
  readonly subject:
    | "addresses"
    | "credentials"
    | "certificate"
    | "ca"
    | "tls-version"
    | "path"
    | "buffer"
    | "timeout"
    | "alerts"
    | "earlier-settings";
  /** `must`: the client is cut off otherwise. `should`: it keeps working. `verify`: the effect is unknown. */
  readonly urgency: "must" | "should" | "verify";
  /** The new settings work after this step. Steps are numbered from 1, and 0 means that the settings already work. */
  readonly after: number;
  /** The step that ends the old settings; 0 if they already fail. If it isn't later than `after`, the client has downtime. */
  readonly before?: number | undefined;
  /** What to change. */
  readonly action: string;
}

/** A change before it is attributed to a client. */
export type RequiredChange = Omit<ClientChange, "client">;

/** `must change after step 1 and before step 2, or it is cut off: authenticate as solr` */
export function clientChangeText(change: RequiredChange): string {
  return `${timingText(change)}: ${change.action}`;
}

/** `must change before step 2, or it is cut off. Authenticate as solr`; clients.py writes the same sentences. */
export function clientSentences(change: RequiredChange): string {
  return `${timingText(change)}. ${capitalize(change.action)}`;
}

/** For when the steps are done. Empty for a precaution, which is then too late. */
export function reminderText(change: RequiredChange): string {
  const { subject, urgency, after, before } = change;
  const isPrecaution = urgency === "must" || (urgency === "verify" && subject === "addresses" && after === 0);
  if (isPrecaution && after < (before ?? 0)) return "";
  return clientSentences({ ...change, after: 0, before: before === undefined ? undefined : 0 });
}

export function timingText({ urgency, after, before }: RequiredChange, cite = citeStep): string {
  const verb = urgency === "verify" ? "may have to change" : `${urgency} change`;
  if (before === undefined) return after === 0 ? verb : `${verb} after ${cite(after)}`;
  if (after < before) {
    const window = after === 0 ? `before ${cite(before)}` : `after ${cite(after)} and before ${cite(before)}`;
    return `${verb} ${window}${urgency === "must" ? ", or it is cut off" : ""}`;
  }
  const when = after === 0 ? "now" : `${after === before ? "during" : "after"} ${cite(after)}`;
  if (urgency !== "must") return `${verb} ${when}`;
  return `${verb} ${when}, and is cut off ${before > 0 && before < after ? `from ${cite(before)} ` : ""}until it does`;
}

/** Whether some settings work in a state; undefined if that is unknown. */
export type Works<State> = (state: State) => boolean | undefined;

/** `states` are the state before the rollout, and the state after each step. */
export function timingOf<State>(
  states: readonly State[],
  oldWorks: Works<State>,
  newWorks: Works<State>,
): Pick<RequiredChange, "urgency" | "after" | "before"> {
  const answers = states.map(oldWorks);
  const after = Math.min(states.findLastIndex((state) => newWorks(state) !== true) + 1, states.length - 1);
  const before = answers.findIndex((answer) => answer !== true);
  if (before < 0) return { urgency: "should", after };
  return { urgency: answers.includes(false) ? "must" : "verify", after, before };
}

/** A sentence for each change. One that several clients need is listed once. */
export function adviseClients(
  changes: readonly ClientChange[],
  formatName: (name: string) => string = String,
  formatText: (text: string) => string = String,
): readonly string[] {
  return Array.from(groupBy(changes, clientSentences), ([text, withSameText]) => {
    const names = withSameText.map(({ client }) => formatName(client));
    const last = names.pop();
    const subject = names.length === 0 ? `Client ${last}` : `Each of the clients ${names.join(", ")} and ${last}`;
    return `${subject} ${formatText(text)}.`;
  });
}

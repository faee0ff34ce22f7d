// The result of probing one service: its health, and the facts and options that it reports.
import type { QueryFacts, ReportedFact } from "../../../compiler/targets/target.ts";
import type { Fields } from "./response-fields.ts";

/** The options in one response, and the definition of the request. */
export interface ReportedOptions {
  readonly values: Fields;
  readonly query: QueryFacts;
}

export interface ProbeResult {
  /**
   * `working`: healthy. `starting`: running but not ready. `closed`: running, but it rejects the health check. `strange`: a
   * different application responds. `down`: not running. `unknown`: not probed, or the probe failed without evidence.
   */
  readonly state: "working" | "starting" | "closed" | "strange" | "down" | "unknown";
  /** Why the state isn't `working`. */
  readonly why: string;
  /** What the operator can do if the health check failed without a result. */
  readonly remedy?: string | undefined;
  /** The reasons why requests were rejected. */
  readonly refused: readonly string[];
  /** Whether the service is configured not to report some of its settings. */
  readonly withholdsSettings: boolean;
  readonly leads: boolean;
  readonly facts: Readonly<Partial<Record<ReportedFact, unknown>>>;
  readonly options: readonly ReportedOptions[];
  /** The IP address that responded. */
  readonly reached: string | undefined;
  /** Whether it responded at its `otherEndpoint`: with TLS although the cluster file has none, or the reverse. */
  readonly hasOtherTls: boolean;
  /** Whether its host neither accepted nor refused a connection. */
  readonly isUnreachable?: boolean;
  /** Whether a member of an ensemble serves clients on its own. Its state is `starting`, because it hasn't joined the others. */
  readonly isStandalone?: boolean;
}

export const emptyProbeResult: ProbeResult = {
  state: "working",
  why: "",
  refused: [],
  withholdsSettings: false,
  leads: false,
  facts: {},
  options: [],
  reached: undefined,
  hasOtherTls: false,
};

/** Whether the service itself responded. */
export function isRecognized({ state }: ProbeResult): boolean {
  return state === "working" || state === "starting" || state === "closed";
}

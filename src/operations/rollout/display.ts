// Shows the events of a deployment: live on a terminal, as one line each elsewhere, or as JSON.
import { escapeControls } from "../../compiler/diagnostics/escape-controls.ts";
import { joinNames } from "../../compiler/link/names/collapse-ranges.ts";
import type { ApplyJson, PlanEvent } from "../deploy/apply-json.ts";
import { printPlanEvent, warningLines } from "../deploy/print-plan-event.ts";
import type { ActionEvent, EndEvent } from "../deploy/protocol.ts";
import { terminalWidth, type Stream } from "../../compiler/cli-context.ts";

export interface Display {
  show(event: ApplyJson): void;
  /** Replaces the live line of a terminal; "" removes it. It isn't animated, because `ssh` may prompt meanwhile. */
  status(text: string): void;
}

export function jsonDisplay(stream: Stream): Display {
  return { show: (event) => stream.write(`${JSON.stringify(event)}\n`), status: () => undefined };
}

const spinner = "⠋⠙⠹⠸⠼⠴⠦⠧⠇⠏";
const frameMilliseconds = 100;

export class TextDisplay implements Display {
  readonly #stream: Stream;
  readonly #services: readonly string[];
  readonly #isLive: boolean;
  readonly #running = new Map<string, { readonly event: ActionEvent; readonly since: number }>();
  #widths: readonly number[] = [];
  /** The summary doesn't repeat the plan's warnings. */
  #warnings: readonly string[] = [];
  /** It repeats the advice for clients and the connection errors only if progress has followed the plan. */
  #advice: readonly string[] = [];
  #names = new Map<string, string>();
  #needsGap = false;
  #hasLiveLine = false;
  #timer: NodeJS.Timeout | undefined;

  /** A step for whole hosts also has lines for their `services`. */
  constructor(stream: Stream, terminalKind: string | undefined, services: readonly string[] = []) {
    this.#services = services;
    this.#stream = stream;
    this.#isLive = stream.terminal === "terminal" && terminalKind !== "dumb";
  }

  show(event: ApplyJson): void {
    if (event.type === "plan") this.#showPlan(event);
    else if (event.type === "action") this.#showAction({ ...event, host: this.#names.get(event.host) ?? event.host });
    else this.#showEnd(event);
  }

  status(text: string): void {
    clearInterval(this.#timer);
    this.#timer = undefined;
    this.#drawLiveLine(text);
  }

  #showPlan(plan: PlanEvent): void {
    const { steps } = plan;
    const widest = (texts: readonly string[]): number => texts.reduce((most, { length }) => Math.max(most, length), 0);
    const subjects = steps.map(({ subject }) => subject);
    this.#names = new Map(Object.entries(plan.formerNames));
    const hosts = steps.flatMap((step) => step.hosts).map((host) => this.#names.get(host) ?? host);
    this.#widths = [String(steps.length).length, widest([...subjects, ...this.#services, "cluster"]), widest(hosts)];
    this.#warnings = steps.length === 0 ? [] : warningLines(plan);
    this.#advice = [...(steps.length === 0 ? [] : plan.clients), ...plan.connectionErrors];
    this.status("");
    this.#stream.write(printPlanEvent(plan, this.#stream.palette, terminalWidth(this.#stream)));
  }

  #showAction(given: ActionEvent): void {
    // A failure is printed once, in the summary.
    const event = given.state === "failed" ? { ...given, text: "see the summary", details: [] } : given;
    const { state, phase, step, subject, host } = event;
    const { palette } = this.#stream;
    const details = event.details.map((line) => escapeControls(line.trim()));
    this.#needsGap = true;
    this.#advice = [];
    const key = [phase, step, subject, host].join(" ");
    if (!this.#isLive) return this.#log(key, event, details);
    if (state === "started") this.#running.set(key, { event, since: Date.now() });
    else if (state === "waiting") {
      // The message concerns the whole batch.
      for (const [each, { event: own, since }] of this.#running)
        this.#running.set(each, { event: { ...own, text: event.text }, since });
    } else {
      this.#running.delete(key);
      const mark = state === "done" ? palette.information("✓") : palette.error("✗");
      this.#print([`${mark} ${this.#describe(event)}`, ...details.map((line) => `     ${line}`)]);
    }
    this.#timer ??= setInterval(() => this.#animate(), frameMilliseconds).unref();
  }

  /** A batch has one line for its start, and a health check has none. */
  #log(key: string, event: ActionEvent, details: readonly string[]): void {
    const { state, phase, step } = event;
    const isOutcome = state === "done" || state === "failed";
    if (isOutcome) this.#running.delete(key);
    if (state === "started") {
      const isAnnounced = this.#running.values().some((each) => each.event.step === step);
      this.#running.set(key, { event, since: Date.now() });
      if (isAnnounced || phase === "verify") return;
    }
    const text = this.#describe(isOutcome ? event : { ...event, host: "" });
    this.#print([[`${state.padEnd(7)} ${text}`, ...details].join(" | ")]);
  }

  #showEnd({ summary, repeated }: EndEvent): void {
    this.status("");
    this.#running.clear();
    const shown = new Set([...this.#warnings, ...this.#advice, ...repeated]);
    const lines = summary.filter((line) => !shown.has(line));
    // Stack traces in the hosts' logs are indented with tabs.
    this.#print([...(this.#needsGap ? [""] : []), ...lines.map((line) => escapeControls(line.replaceAll("\t", "  ")))]);
    this.#needsGap = false;
  }

  #describe({ phase, step, subject, host, text }: ActionEvent): string {
    const cells = [step === 0 ? "" : String(step), subject || "cluster", host];
    const prefix = [`${host} `, `${host}: `].find((each) => text.startsWith(each)) ?? "";
    const predicate = text.slice(prefix.length);
    const label = { step: "", verify: "health check: ", rollback: "rollback: " }[phase];
    return escapeControls(
      [...cells.map((cell, index) => cell.padEnd(this.#widths[index] ?? 0)), label + predicate].join("  ").trimEnd(),
    );
  }

  #animate(): void {
    const running = [...this.#running.values()];
    const [first] = running;
    if (first === undefined) return this.#drawLiveLine("");
    const host = first.event.host && joinNames([...new Set(running.map(({ event }) => event.host))]);
    const elapsed = Date.now() - first.since;
    const frame = spinner.charAt(Math.floor(elapsed / frameMilliseconds) % spinner.length);
    this.#drawLiveLine(`${frame} ${this.#describe({ ...first.event, host })} (${Math.floor(elapsed / 1000)} s)`);
  }

  /** Wrapping is off meanwhile, so that a long line is cut. */
  #drawLiveLine(text: string): void {
    if (!this.#isLive || (text === "" && !this.#hasLiveLine)) return;
    this.#hasLiveLine = text !== "";
    this.#stream.write(text === "" ? "\r\u001b[K" : `\r\u001b[K\u001b[?7l${text}\u001b[?7h`);
  }

  #print(lines: readonly string[]): void {
    this.#drawLiveLine("");
    this.#stream.write(lines.map((line) => `${line}\n`).join(""));
  }
}

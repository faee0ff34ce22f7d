// The values that the templates of init systems can use. All conditions are precomputed, and all strings are quoted.
import { revealOutline } from "../../support/secret.ts";
import type { ServiceVariable } from "../targets/available-values.ts";
import type { UnitSection } from "../targets/directives.ts";
import { keystoreScriptPath } from "../model/tls/converted-keystore.ts";
import { guardPath } from "../model/state-directories.ts";
import { firewallGuardCommand } from "../record/firewall-rules.ts";
import type { View } from "../targets/render.ts";
import { templateLimitNames } from "../targets/service-limits.ts";
import type { Platform, Reader } from "../targets/target.ts";
import { memoize } from "../../support/memoize.ts";
import { hasGuard } from "./guard.ts";
import type { Service } from "./tree.ts";
import { quote, type QuoteStyle } from "./quote.ts";
import { quoteStanza } from "./quote/shell.ts";

/** How the parts of a service are quoted for one reader. */
interface Quoting {
  readonly program: QuoteStyle;
  readonly argument: QuoteStyle;
  /** For paths and users that are a setting of their own rather than part of a command. */
  readonly path: QuoteStyle;
  /** Joins the words of a long command. */
  readonly wrap: string;
  /** Quotes a description that `oneLine` has cleaned. */
  readonly description: (line: string) => string;
  readonly assign: (name: string, value: string) => string;
}

const systemd: Quoting = {
  program: "systemd-program",
  argument: "systemd",
  path: "systemd-line",
  // systemd before 236 truncates lines at 2047 bytes.
  wrap: " \\\n  ",
  description: (line) => quote("systemd-line", line),
  assign: (name, value) => quote("systemd-assignment", `${name}=${value}`),
};

function scriptQuoting(reader: Reader, description: Quoting["description"]): Quoting {
  return {
    program: reader,
    argument: reader,
    path: reader,
    wrap: " \\\n    ",
    description,
    assign: (name, value) => `${name}=${quote(reader, value)}`,
  };
}

const shell = scriptQuoting("shell", (line) => line);
const quotings: Readonly<Partial<Record<Reader, Quoting>>> = {
  systemd,
  upstart: scriptQuoting("upstart", quoteStanza),
};

const longLine = 100;

/** Joins the words of a command. If it is long, each word starts a line, except for the value of an option. */
function joinWords(words: readonly string[], { wrap }: Quoting): string {
  const line = words.join(" ");
  if (line.length <= longLine) return line;
  return words.reduce((lines, word, index) => {
    const isValue = /^--[^=]+$/.test(words[index - 1] ?? "") && !word.startsWith("--");
    return lines + (isValue ? " " : wrap) + word;
  });
}

/** Replaces line breaks, control characters and runs of white space with single spaces, and drops trailing backslashes. */
function oneLine(text: string): string {
  if (/^\w(?:[ -~]*\w)?$/.test(text)) return text;
  return text
    .replaceAll(/[\s\p{Cc}\p{Cs}\p{Noncharacter_Code_Point}]+/gu, " ")
    .replace(/(?<![\s\\])[\s\\]+$/, "")
    .trim();
}

/** `{order}` and `{stopOrder}` in paths: digits that sort services in start order and in stop order. */
export function orderDigits(position: number): { readonly order: string; readonly stopOrder: string } {
  const order = Math.min(position, 9);
  return { order: String(order), stopOrder: String(9 - order) };
}

/**
 * The view for a template of an init system: the service, quoted for `reader`, and the facts of the platform.
 * `position` is the index of the service in the node's start order.
 */
export function serviceView(
  service: Service,
  platform: Platform,
  reader: Reader,
  position: number,
): Readonly<Record<string, View>> {
  const quoting = quotings[reader] ?? shell;
  const argument = (text: string): string => quote(quoting.argument, text);
  const command = service.command.map(revealOutline);
  const [program = "", ...rest] = command;
  const { order, stopOrder } = orderDigits(position);
  const keystoreScript = service.buildsKeystore && keystoreScriptPath(service.name);
  const script = hasGuard(service) ? guardPath(service.name) : keystoreScript;
  const linesIn = (section: UnitSection): string =>
    (service.unitLines ?? []).flatMap((line) => (line.section === section ? line.text : [])).join("\n");
  const own: Record<ServiceVariable, View> = {
    name: service.name,
    description: quoting.description(oneLine(service.description)),
    program: quote(quoting.program, program),
    command: joinWords([quote(quoting.program, program), ...rest.map(argument)], quoting),
    // The same words, quoted as arguments of another command, such as `sh -c`.
    commandArguments: joinWords(command.map(argument), quoting),
    user: quote(quoting.path, service.user),
    userArgument: argument(service.user),
    userGroupArgument: argument(`${service.user}:`),
    switchesUser: service.user !== "root",
    createsUser: service.createsUser === true,
    workingDirectory: service.workingDirectory === undefined ? "" : quote(quoting.path, service.workingDirectory),
    workingDirectoryArgument: service.workingDirectory === undefined ? "" : argument(service.workingDirectory),
    makesWorkingDirectory:
      service.workingDirectory !== undefined && service.directories.includes(service.workingDirectory),
    environmentFile: service.environmentFile === undefined ? "" : quote(quoting.path, service.environmentFile),
    environment: service.environment.map(({ name, value }) => quoting.assign(name, revealOutline(value))),
    directories: joinWords(service.directories.map(argument), quoting),
    logDirectories: joinWords((service.logDirectories ?? []).map(argument), quoting),
    guard: script === undefined ? "" : `/bin/sh ${argument(script)}`,
    firewallGuard: firewallGuardCommand(service.name),
    requiredMounts: [...new Set(service.stateDirectories?.flatMap(requiredMount))].join(" "),
    preparesAsRoot: script !== undefined,
    after: service.after,
    needs: service.needs ?? [],
    restarts: service.restart !== "no",
    restartsAlways: service.restart === "always",
    restartsOnFailure: service.restart === "on-failure",
    killsGroup: service.kill === "group",
    successStatus: service.successStatus.map(String),
    unitLines: linesIn("Unit"),
    serviceLines: linesIn("Service"),
    installLines: linesIn("Install"),
    onRedHat: platform.family === "redhat",
    // An upstart script must then define `$newline`.
    usesNewline: hasNewline(service),
    order,
    stopOrder,
  };
  const limits = Object.fromEntries(templateLimitNames.map((name) => [name, String(service[name])]));
  return Object.assign(own, limits, factsView(platform));
}

/**
 * A path for `RequiresMountsFor=`. Versions of systemd disagree about quotes and `%` there, so the path ends before the first name that
 * would need them; the guard checks all of it. For /tmp, systemd would start a disabled tmp.mount and hide the data.
 */
function requiredMount(directory: string): readonly string[] {
  const path = /^(?:\/(?!\.\.(?:\/|$))[\w.@+:,=-]+(?=\/|$))+/.exec(directory)?.[0];
  return path === undefined || `${path}/`.startsWith("/tmp/") ? [] : [path];
}

function hasNewline({ command, environment, directories, user, workingDirectory, environmentFile }: Service): boolean {
  const values = environment.map(({ value }) => value);
  return [...[...command, ...values].map(revealOutline), ...directories, user, workingDirectory, environmentFile].some(
    (text) => text?.includes("\n") === true,
  );
}

const factsView = memoize(({ facts }: Platform): Readonly<Record<string, View>> =>
  Object.fromEntries(
    Object.entries(facts).map(([name, fact]): [string, View] => [name, typeof fact === "number" ? String(fact) : fact]),
  ),
);

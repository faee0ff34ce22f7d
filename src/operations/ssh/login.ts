// Starts a shell on a host through the operator's own `ssh`, so that their keys, agent and jump hosts apply.
import type { Writable } from "node:stream";
import { setTimeout as sleep } from "node:timers/promises";
import pLimit, { type LimitFunction } from "p-limit";
import { escapeControls } from "../../compiler/diagnostics/escape-controls.ts";
import { memoize } from "../../support/memoize.ts";
import type { CliContext } from "../../compiler/cli-context.ts";
import { checkHost, loginFailure, type LoginFailure } from "./failure.ts";
import { passwordVariable, type SshSettings } from "./settings.ts";
import { SshProcess } from "./process.ts";
import { routeTo, type Route } from "./route.ts";
import { answerSudo, canAnswerSudo, hasReachedSudo, sudoCommand } from "./sudo.ts";

export interface RemoteHost {
  /** The name of the host in messages. */
  readonly name: string;
  /** The argument for `ssh`: an address, a host name or an alias, optionally with `user@`. */
  readonly destination: string;
}

interface Login extends RemoteHost {
  readonly interpreter: "sh" | "bash";
  /** Excludes the wait for other logins, and for the operator. */
  readonly seconds: number;
  /** Writes the shell's first input, which must print `startMarker` before it does anything else. */
  readonly begin: (input: Writable) => void;
}

/** Separates the output from anything that the user's login scripts print. */
export const startMarker = "mesosc: start of output";

/** The logins to one host, or through one proxy. */
interface Queue {
  readonly limit: LimitFunction;
  refusal?: LoginFailure;
}

const queuesOf = memoize((_: SshSettings) => new Map<string, Queue>());

function queueFor(key: string, settings: SshSettings): Queue {
  const queue = queuesOf(settings).get(key) ?? { limit: pLimit(1) };
  queuesOf(settings).set(key, queue);
  return queue;
}

/** By default, sshd drops connections while 10 others haven't logged in yet. */
const simultaneousLogins = 8;
/** In milliseconds. After this time, a silent host no longer delays the others behind its jump host. */
const patience = 5000;
/** In milliseconds. */
const retryDelays = [250, 500, 1000, 2000];

/** Resolves once the shell has printed `startMarker`. Calls with the same `settings` share refusals and the sudo password. */
export async function logIn(login: Login, settings: SshSettings, cli: CliContext): Promise<SshProcess | LoginFailure> {
  const route = await routeTo(login.destination, settings, withoutPassword(cli));
  const result = await logInThrough(route, login, settings, cli);
  if (route.withPrompts === undefined || !("reason" in result) || result.refusedBy !== "proxy") return result;
  // The jump host may require a one-time code, or a confirmation of its key.
  return logInThrough(route.withPrompts, login, settings, cli);
}

/** `SendEnv` and proxy commands must not get the sudo password. */
function withoutPassword(cli: CliContext): CliContext {
  return { ...cli, environment: { ...cli.environment, [passwordVariable]: undefined } };
}

async function logInThrough(
  route: Route,
  login: Login,
  settings: SshSettings,
  cli: CliContext,
): Promise<SshProcess | LoginFailure> {
  const { name, destination, interpreter, seconds, begin } = login;
  const answersSudo = canAnswerSudo(settings, cli);
  const command = answersSudo ? sudoCommand(interpreter) : `${settings.sudo ? "sudo -n " : ""}${interpreter} -s`;
  const host = queueFor(`host ${destination}`, settings);
  const proxy = route.proxy === undefined ? host : queueFor(`proxy ${route.proxy} ${route.mayPrompt}`, settings);
  const fail = (failure: LoginFailure): LoginFailure => {
    if (failure.refusedBy !== undefined) ({ host, proxy })[failure.refusedBy].refusal = failure;
    return failure;
  };

  const connect = async (): Promise<SshProcess | LoginFailure> => {
    const deadline = Date.now() + seconds * 1000;
    for (let attempt = 0; ; attempt++) {
      const refusal = host.refusal ?? proxy.refusal;
      if (refusal !== undefined) return refusal;
      const ssh = new SshProcess([...route.arguments, command], withoutPassword(cli), route.mayPrompt);
      ssh.setDeadline((deadline - Date.now()) / 1000);
      if (!answersSudo) begin(ssh.input);
      if (await ssh.until(() => (answersSudo ? hasReachedSudo(ssh) : ssh.hasPrinted(startMarker)))) return ssh;
      const failure = failureOf(ssh, route, seconds);
      const delay = retryDelays[attempt] ?? Infinity;
      if (!failure.wasDropped || Date.now() + 2 * delay > deadline) return fail(failure);
      await sleep(delay * (1 + Math.random()));
    }
  };
  const ssh = await (route.mayPrompt ? queueFor("terminal", settings).limit(connect) : inTurn(proxy, connect));
  if ("reason" in ssh || !answersSudo) return ssh;

  const failure = await answerSudo(ssh, name, settings, cli);
  if (failure !== undefined) {
    ssh.end();
    return fail(failure);
  }
  ssh.setDeadline(seconds);
  begin(ssh.input);
  return (await ssh.until(() => ssh.hasPrinted(startMarker))) ? ssh : failureOf(ssh, route, seconds);
}

/** The first login runs alone, so that a jump host that rejects the operator does so only once. */
async function inTurn<Result>({ limit }: Queue, connect: () => Promise<Result>): Promise<Result> {
  const { pending } = await limit(async () => {
    const connection = connect();
    await Promise.race([connection, sleep(patience, undefined, { ref: false })]);
    return { pending: connection };
  });
  const result = await pending;
  limit.concurrency = simultaneousLogins;
  return result;
}

function failureOf({ hasTimedOut, stderr }: SshProcess, route: Route, seconds: number): LoginFailure {
  if (!hasTimedOut) return loginFailure(stderr, route);
  const via = route.jump === undefined ? "" : ` (through jump host ${escapeControls(route.jump)})`;
  return { reason: `no SSH login within ${seconds} s${via}`, help: checkHost };
}

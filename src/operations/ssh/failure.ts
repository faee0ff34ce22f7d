// Finds the cause of a failure in the messages of `ssh` and sudo, and the remedy for it.
import type { ScriptFailure } from "../preflight/results.ts";
import { escapeControls } from "../../compiler/diagnostics/escape-controls.ts";
import { passwordVariable } from "./settings.ts";
import type { Route } from "./route.ts";

export type Failure = ScriptFailure;

export interface LoginFailure extends Failure {
  /** Who rejected the login, or presented an untrusted key. Trying again could get the operator blocked. */
  readonly refusedBy?: "host" | "proxy" | undefined;
  /** sshd closed the connection before the login, as it does beyond its `MaxStartups`. */
  readonly wasDropped?: boolean;
}

export const checkHost = "check the address, and that the host is up and accepts SSH connections";

const refusal = /Permission denied \(|Too many authentication failures|Host key verification failed/;
const unreachable = /connect to host|Could not resolve hostname|timed out/;
/** `ssh` also reports this whenever its proxy fails, for any reason. */
const noGreeting = /(?:kex|ssh)_exchange_identification|Exceeded MaxStartups|by UNKNOWN port 65535/;
/** Lines that accompany a cause without stating it. */
const incidental =
  /^(?:.*UNKNOWN port 65535(?: timed out)?\s*$|Warning: Permanently added|Disconnected from|Killed by signal|stdio forwarding failed).*/gm;

/** The second message is that of sudo-rs. */
export const sudoDenial = /sudoers|not allowed to|may not run sudo|afraid I can't do that/;

const remedies: readonly (readonly [message: RegExp, help: string])[] = [
  [/HOST IDENTIFICATION HAS CHANGED/, "find out why the host key has changed, then update your known_hosts file"],
  [/Host key verification failed/, "verify the host key, and add it to your known_hosts file"],
  [/Permission denied \(/, "load your key into ssh-agent, or correct the user in `ssh { user }` or --ssh-user"],
  [/Too many authentication failures/, "select your key with IdentityFile and IdentitiesOnly in ~/.ssh/config"],
  [/administratively prohibited/, "check AllowTcpForwarding and PermitOpen on the jump host"],
  [/open failed/, checkHost],
  [unreachable, checkHost],
  [/^command-line:? line 0/m, "correct --ssh-option; `man ssh_config` lists the options"],
  [/bash: (?:command )?not found/, "install bash on the host"],
  [/sudo: (?:command )?not found/, "install sudo on the host, or use --ssh-user root --no-sudo"],
  [/must have a tty/, "turn off `requiretty` for this user in the host's sudoers file"],
  [sudoDenial, "allow the user to run sh and bash through sudo, or use --ssh-user root"],
  [
    /sudo(?:-rs)?: (?!unable to resolve)/,
    `if sudo requires a password, run mesosc on a terminal, or set ${passwordVariable}`,
  ],
];

/** For an `ssh` that ended before the remote shell started. */
export function loginFailure(stderr: string, { jump, proxy }: Pick<Route, "jump" | "proxy">): LoginFailure {
  const help =
    remedies.find(([message]) => message.test(stderr))?.[1] ??
    "check that `ssh` can log in to the host without a prompt";
  const isRefused = refusal.test(stderr);
  const relevant = stderr.replaceAll(incidental, "");
  const cause = lastLine(relevant.replaceAll(/^\w+_exchange_identification.*/gm, ""));
  const reason =
    cause ?? (noGreeting.test(stderr) ? "the connection was closed before the login" : "the script didn't start");
  if (!noGreeting.test(stderr)) return { reason, help, refusedBy: isRefused ? "host" : undefined };
  if (proxy === undefined) return { reason, help, wasDropped: true };

  const via = jump === undefined ? "the proxy command" : `jump host ${escapeControls(jump)}`;
  const forwarding = /open failed: (?:connect failed: )?(.*)/.exec(stderr)?.[1];
  if (forwarding !== undefined) return { reason: `${via} can't reach the host: ${escapeControls(forwarding)}`, help };
  if (!isRefused && !unreachable.test(stderr)) return { reason: `${reason} (through ${via})`, help, wasDropped: true };
  const keyHelp = "load your key into ssh-agent, or name the jump host's user, as in admin@bastion";
  return {
    reason: `${via}: ${reason}`,
    help: stderr.includes("Permission denied (") ? keyHelp : help.replace("the host", "the jump host"),
    refusedBy: isRefused ? "proxy" : undefined,
  };
}

/** For an `ssh` that ended while a command was running. */
export function lostConnection(stderr: string): Failure {
  const cause = lastLine(stderr.replaceAll(incidental, ""));
  return { reason: `the connection was lost${cause === undefined ? "" : `: ${cause}`}`, help: checkHost };
}

export function lastLine(output: string): string | undefined {
  const line = output.split(/[\r\n]+/).findLast((each) => each.trim() !== "");
  return line === undefined ? undefined : escapeControls(line.trim().replace(/^ssh: |\.$/g, ""));
}

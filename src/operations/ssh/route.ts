// Determines the arguments of `ssh` for a host, from mesosc's settings and the operator's SSH configuration.
import { quoteShell } from "../../compiler/generate/quote/shell.ts";
import type { CliContext } from "../../compiler/cli-context.ts";
import type { SshSettings } from "./settings.ts";
import { SshProcess } from "./process.ts";

export interface Route {
  /** Everything before the remote command. */
  readonly arguments: readonly string[];
  /** The value of `ProxyJump`. */
  readonly jump: string | undefined;
  /** The same for all hosts behind one jump host or proxy command. Undefined for a direct connection. */
  readonly proxy: string | undefined;
  /** `ssh` needs the terminal, as with `--ssh-option BatchMode=no`. */
  readonly mayPrompt: boolean;
  /** The same route, on which the jump host may prompt. Only set if there is a way to answer. */
  readonly withPrompts?: Route | undefined;
}

type BatchMode = "yes" | "no";

const options = (...settings: readonly string[]): string[] => settings.flatMap((setting) => ["-o", setting]);

/** For `ssh`, the first value wins, so these override the configuration files, and `--ssh-option` overrides these. */
const defaults = options(
  // Prompts from parallel connections would interleave, and port forwardings would collide.
  "BatchMode=yes",
  "ClearAllForwardings=yes",
  // A new control master would outlive mesosc, and discard the errors of a jump host.
  "ControlMaster=no",
  "ControlPersist=no",
  "LogLevel=ERROR",
  "ServerAliveInterval=10",
  "ServerAliveCountMax=3",
);

/** Settings for interactive logins, which would break a script. Older versions of `ssh` reject their names. */
const forScripts = { RemoteCommand: "none", StdinNull: "no", ForkAfterAuthentication: "no" };

/** The additional time for a connection through a proxy. A dead jump host then times out first, and is named as the cause. */
const proxySeconds = 2;

export async function routeTo(destination: string, settings: SshSettings, cli: CliContext): Promise<Route> {
  const words = [...settings.arguments, "-T", ...defaults, "--", destination];
  const query = (...first: readonly string[]) => effectiveOptions([...options(...first), ...words], settings, cli);
  let effective = await query();
  if (effective.isOwnJumpHost) {
    words.unshift(...options("ProxyJump=none"));
    effective = await query();
  }
  for (const [name, value] of Object.entries(forScripts)) {
    if ((effective.get(name.toLowerCase()) ?? value) !== value) words.unshift(...options(`${name}=${value}`));
  }
  // If the name of a control socket doesn't depend on the user, its connection can be that of a different user.
  const socket = effective.get("controlpath");
  const choosesUser = settings.user !== undefined || destination.includes("@");
  if (choosesUser && socket !== undefined && !/%[rC]/.test(socket)) {
    if ((await query("User=mesosc")).get("controlpath") === socket) words.unshift(...options("ControlPath=none"));
  }
  const jump = effective.get("proxyjump");
  const mayPrompt = effective.get("batchmode") === "no";
  const proxy = jump ?? effective.get("proxycommand");
  // The operator's own `ConnectTimeout` applies instead. The limit includes the login to a proxy, so it would interrupt a prompt.
  const { connectSeconds } = settings;
  const isLimited = connectSeconds !== undefined && !mayPrompt && effective.get("connecttimeout") === undefined;
  const limit = isLimited ? options(`ConnectTimeout=${connectSeconds + (proxy === undefined ? 0 : proxySeconds)}`) : [];
  const route = { arguments: [...limit, ...words], jump, proxy, mayPrompt };
  if (jump === undefined || mayPrompt) return route;
  const canAnswer = cli.ask !== undefined || cli.environment["SSH_ASKPASS"] !== undefined;
  const through = (batchMode: BatchMode): Route => ({
    ...route,
    arguments: [
      ...options(proxyCommand(jump.split(","), settings, batchMode)),
      ...(batchMode === "yes" ? limit : []),
      ...words,
    ],
    mayPrompt: batchMode === "no",
  });
  return { ...through("yes"), withPrompts: canAnswer ? through("no") : undefined };
}

interface EffectiveOptions {
  readonly isOwnJumpHost: boolean;
  get(name: string): string | undefined;
}

/** `ssh -G` doesn't connect. If it fails, the login reports why. */
async function effectiveOptions(
  words: readonly string[],
  { deadline }: SshSettings,
  cli: CliContext,
): Promise<EffectiveOptions> {
  const ssh = new SshProcess(["-G", ...words], cli);
  let output = "";
  ssh.stream((bytes) => (output += bytes.toString()));
  ssh.input.end();
  ssh.setDeadline(deadline);
  await ssh.untilEnd();
  return {
    isOwnJumpHost: ssh.stderr.includes("jumphost loop"),
    get: (name) => new RegExp(`^${name} (?!none$)(.+)`, "m").exec(output)?.[1],
  };
}

/**
 * The command that OpenSSH derives from `ProxyJump` gets no `-o` options. It would prompt for host keys, or send empty
 * passwords. This is the same command with options.
 */
function proxyCommand(hops: readonly string[], settings: SshSettings, batchMode: BatchMode): string {
  const [, host = "", port] = /^(?:ssh:\/\/)?(.*?)(?::(\d+))?$/.exec(hops.at(-1) ?? "") ?? [];
  const seconds = settings.connectSeconds ?? Math.ceil(settings.deadline / 2);
  const literal = [
    ...(settings.config === undefined ? [] : ["-F", settings.config]),
    // Only this log level reports why the jump host can't reach a host.
    ...options(`BatchMode=${batchMode}`, "LogLevel=INFO", `ConnectTimeout=${seconds}`),
    ...(hops.length > 1 ? options(proxyCommand(hops.slice(0, -1), settings, batchMode)) : []),
    ...(port === undefined ? [] : ["-p", port]),
  ].map((word) => word.replaceAll("%", "%%"));
  const words = ["ssh", ...literal, "-W", "[%h]:%p", "--", host.replaceAll(/[[\]]/g, "")];
  return `ProxyCommand=${words.map(quoteShell).join(" ")}`;
}

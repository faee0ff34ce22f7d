// Reports a health check that addresses a port, an address or a four-letter word on which the server doesn't answer,
// or that lacks the shell for its script.
import { optionIn } from "../../../compiler/catalog/option.ts";
import type { Version } from "../../../compiler/catalog/version.ts";
import type { Diagnostic } from "../../../compiler/diagnostics/code.ts";
import { isLoopback } from "../../../compiler/model/network/loopback.ts";
import { endpointUnavailable } from "../codes.ts";
import { parsePort } from "../../../compiler/record/server-line.ts";
import { findShellSyntax, type HealthCheck } from "../../hosts/containers/container-spec.ts";
import { unknownMarker } from "../../hosts/syntax/shell-words.ts";
import { join, matchAll, type Traced } from "../../hosts/syntax/traced.ts";
import { isReachable } from "../../import/nodes/host-names.ts";
import type { VersionMatrix } from "../version-matrix.ts";
import { findFailingVersions } from "../failing-versions.ts";
import { finding } from "../finding.ts";
import { howToSet } from "../spelling.ts";
import { listJvmVariables, locateOrDaemon, readSetting, replaceWritten, type ContainerizedServer } from "./context.ts";
import { findListeners, findIntendedListener } from "./listeners.ts";

interface Request {
  /** Undefined if the engine connects to the container's own address. */
  readonly host?: Traced | undefined;
  readonly port: Traced;
  readonly isHttp: boolean;
}

export function* checkHealthChecks(server: ContainerizedServer, versionMatrix: VersionMatrix): Iterable<Diagnostic> {
  for (const check of server.spec.healthChecks ?? []) {
    const syntax = check.kind === "command" ? findShellSyntax(check.words) : undefined;
    if (syntax !== undefined) {
      yield reportMissingShell(syntax, server);
      continue;
    }
    for (const request of listRequests(check, server)) yield* checkRequest(request, server);
    if (check.kind === "command") yield* checkCommands(join(check.words, " "), server, versionMatrix);
  }
}

function reportMissingShell(syntax: Traced, server: ContainerizedServer): Diagnostic {
  const { name, engine } = server.spec;
  const form = engine === "kubernetes" ? '`command: [sh, -c, "…"]`' : '`test: [CMD-SHELL, "…"]`';
  return finding(endpointUnavailable, locateOrDaemon(server, syntax), {
    message: `the health check of ${name} is a list of arguments, not a shell script, so its result doesn't show the server's health`,
    label: "no shell interprets this",
    help: `write the whole command as one string in ${form}`,
  });
}

/** `localhost 2181`, `http://localhost:8080` or `/dev/tcp/localhost/2181`. */
const endpoint = /(?<![\w.-])(?:(\w+):\/\/)?([\w.-]+)(?=(?::|\/| +)(\d{2,5})(?![\w.]))/dg;

/** Lists only the requests to the container itself. */
function listRequests(check: HealthCheck, { spec }: ContainerizedServer): readonly Request[] {
  if (check.kind !== "command") return [{ port: check.port, isHttp: check.kind === "http" }];
  const script = join(check.words, " ");
  // A script that reads the exit status can expect the request to fail.
  const mayExpectFailure = script.text.includes("$?");
  return [...matchAll(script, /[^;&|\n]+/dg)].flatMap(([command]) => {
    const sendsHttp = /\b(?:curl|wget)\b/.test(command.text) && !mayExpectFailure;
    return [...matchAll(command, endpoint)].flatMap(([, scheme, host, port]) => {
      const name = host?.text.toLowerCase() ?? "";
      const isOwn = !isReachable(name) || spec.network?.names.includes(name) === true;
      return isOwn && port !== undefined ? [{ host, port, isHttp: sendsHttp && scheme?.text !== "telnet" }] : [];
    });
  });
}

function* checkRequest({ host, port: sourceText, isHttp }: Request, server: ContainerizedServer): Iterable<Diagnostic> {
  const { ports, clientPorts, clientAddress } = findListeners(server);
  const [port, clientPort] = [parsePort(sourceText.text), clientPorts[0]];
  if (ports === undefined || port === undefined || clientPort === undefined) return;
  const checkedDaemon = `the health check of ${server.spec.name}`;
  const useClientPort = `send \`srvr\` to the client port, as in \`echo srvr | nc localhost ${clientPort} | grep Mode\``;
  const alternative = host === undefined ? `open a TCP connection to the client port, ${clientPort}` : useClientPort;

  if (!ports.has(port)) {
    const meant = findIntendedListener(server, port);
    const replacement = meant === undefined && !isHttp ? String(clientPort) : meant?.port;
    yield finding(endpointUnavailable, locateOrDaemon(server, sourceText), {
      message: `${checkedDaemon} connects to port ${port}, but ${meant?.state ?? `the client port is ${clientPort}`}`,
      label: "nothing listens on this port",
      help: replacement === undefined ? (meant?.howToEnable ?? alternative) : `use port ${replacement}`,
      fix: replaceWritten(server, sourceText, replacement),
    });
  } else if (port === clientPort && isHttp) {
    yield finding(endpointUnavailable, locateOrDaemon(server, sourceText), {
      message: `${checkedDaemon} sends an HTTP request to the client port, ${port}, so it always fails`,
      label: "not an HTTP port",
      help: alternative,
    });
  } else if (port === clientPort && host !== undefined && clientAddress !== undefined) {
    if (isLoopback(clientAddress) === !isReachable(host.text)) return;
    yield finding(endpointUnavailable, locateOrDaemon(server, host), {
      message: `${checkedDaemon} connects to ${host.text}, but the server accepts clients only on ${clientAddress}`,
      label: "nothing listens on this address",
      help: `connect to ${clientAddress}`,
      fix: replaceWritten(server, host, clientAddress),
    });
  }
}

const whitelist = "4lw.commands.whitelist";

/** `echo ruok`, `printf 'ruok\n'` or `<<< ruok`. */
const sentWord = /(?:\b(?:echo|printf) (?: *-\w+ )?|<<<) *\\?["']?([a-z]{4})\b/dg;

function* checkCommands(
  script: Traced,
  server: ContainerizedServer,
  versionMatrix: VersionMatrix,
): Iterable<Diagnostic> {
  const option = server.daemon.target.options.get(whitelist);
  const given = readSetting(server, whitelist);
  if (option === undefined || given === unknownMarker) return;
  const inJvm = listJvmVariables(server);
  // A start script can pass on variables that the readers have no data on.
  if (inJvm.some((text) => text.includes(unknownMarker) || (given === undefined && text.includes(whitelist)))) return;
  const listEnabled = (version: Version): readonly string[] => {
    const inVersion = optionIn(option, version);
    const list = inVersion === undefined ? "*" : (given ?? String(inVersion.default ?? "*"));
    const isReadOnly = readSetting(server, "readonlymode.enabled") === "true";
    return ["srvr", ...(isReadOnly ? ["isro"] : []), ...splitList(list)];
  };

  for (const [, word] of matchAll(script, sentWord)) {
    if (word === undefined || option.suggestions?.some(({ name }) => name === word.text) !== true) continue;
    const isRefused = (version: Version): boolean =>
      !listEnabled(version).some((each) => ["*", word.text].includes(each));
    const failure = findFailingVersions(server.daemon, versionMatrix, (_, version) => isRefused(version));
    if (failure === undefined) continue;
    const enabled = splitList(given ?? "srvr");
    const reason =
      given === undefined
        ? `${failure.failingVersions} enables only \`srvr\` by default`
        : `the whitelist is \`${given}\``;
    yield finding(
      endpointUnavailable,
      locateOrDaemon(server, word),
      {
        message: `the health check of ${server.spec.name} sends \`${word.text}\`, but ${reason}`,
        label: "refused, even by a healthy server",
        help: howToSet(server, whitelist, [...enabled, word.text].join(",")),
      },
      failure.severityCap,
    );
  }
}

function splitList(list: string): readonly string[] {
  return list.split(",").flatMap((item) => item.trim() || []);
}

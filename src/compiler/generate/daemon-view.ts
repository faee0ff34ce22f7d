// Computes the values that a daemon's templates receive.
//
// A target's manifest requests each value by a path. With `view: { id: member.id }`, for example, `{{id}}` in the template
// is the server's ID. `viewShapes` in ../targets/available-values.ts lists the paths.
import { isIPv6 } from "../catalog/ip-address.ts";
import { settingOf, type Ensemble, type EnsembleServer, type Member, type Origin } from "../model/cluster.ts";
import { isOnCommandLine, isPassedInFile } from "../model/secret-settings.ts";
import { generatedEnvironmentOf } from "../model/java/java-environment.ts";
import { isLaunchName, launchOf, launchSetting } from "../model/launch.ts";
import { memoryOptionPattern } from "../model/java/java-options.ts";
import { jvmArguments, limitsOf } from "../model/service-settings.ts";
import { serviceUser } from "../model/service-user.ts";
import { isKnown, joinTexts, mask, matches, type Text } from "../../support/secret.ts";
import { serverLineOf, suffixOf } from "../record/server-address.ts";
import { secretFileNamed, settingNamed } from "../targets/available-values.ts";
import { limitKeys, type LimitName } from "../targets/service-limits.ts";
import type { View } from "../targets/render.ts";
import { argumentOf, argumentsOf } from "./arguments.ts";
import type { Installation } from "./installation.ts";
import { prefixOf } from "./placeholders.ts";
import type { Quoter } from "./quoter.ts";

/** The quoted value for a path, or undefined if the member has no such value. `settings` omits the options in `except`. */
export function viewValue(
  path: string,
  installation: Installation,
  quoter: Quoter,
  except: readonly string[] = [],
): View | undefined {
  const { cluster, member, layout } = installation;
  switch (path) {
    case "cluster.name":
      return quoter.quote({ text: cluster.name });
    case "node.name":
      return quoter.quote({ text: member.node.name });
    case "node.address":
      return quoter.quote({ text: member.node.address?.text ?? member.node.name });
    case "role.name":
      return quoter.quote({ text: member.role.name });
    case "prefix":
      return quoter.quote({ text: prefixOf(installation) });
    case "release":
      return quoter.quote({ text: member.release, origin: member.versionOrigin });
    case "service.name":
      return quoter.quote({ text: layout.service.name });
    case "service.user":
      return quoter.quote({ text: serviceUser(member, layout) });
    case "service.open_files":
      return quoteLimit("openFiles", member, quoter);
    // A container doesn't inherit the limits of its service, so its template needs those that the cluster file sets.
    case "given.open_files":
      return member.service.has(limitKeys.openFiles) ? quoteLimit("openFiles", member, quoter) : undefined;
    case "given.stop_timeout":
      return member.service.has(limitKeys.stopTimeoutSeconds)
        ? quoteLimit("stopTimeoutSeconds", member, quoter)
        : undefined;
    case "jvm.words":
      return quoteJvmWords(member, quoter);
    case "jvm.arguments":
    case "jvm.memory":
    case "jvm.options":
      return quoteJvmGroup(path, member, quoter);
    case "environment":
      return generatedEnvironmentOf(member).map((variable) => ({ name: variable.name, value: quoter.quote(variable) }));
    case "settings":
      return quoteSettings(installation, except, quoter);
    case "properties":
      return quoteSystemProperties(installation, quoter);
    case "servers":
      return listServers(member).map((server) => quoteServer(server, quoter));
    case "member.id":
      return quoteServerId(member, quoter);
    default:
      if (path.startsWith("launch.")) return quoteLaunchValue(path.slice("launch.".length), member, quoter);
      return quoteNamedSetting(path, installation, quoter);
  }
}

function quoteLimit(name: LimitName, member: Member, quoter: Quoter): string {
  const origin = member.service.get(limitKeys[name])?.origin;
  return quoter.quote({ text: String(limitsOf(member)[name]), origin });
}

function quoteJvmWords(member: Member, quoter: Quoter): View {
  return jvmArguments(member).map((word, index) => {
    const isHeapSize = index === 0 && member.jvm.has("heap");
    const setting = member.jvm.get(isHeapSize ? "heap" : "options");
    return { word: quoter.quote({ text: word, origin: setting?.origin }) };
  });
}

/** All arguments of the JVM, those such as `-Xmx1g`, and the rest. */
type JvmGroup = "jvm.arguments" | "jvm.memory" | "jvm.options";

/** Joins the arguments of the group, and quotes them as one value. */
function quoteJvmGroup(group: JvmGroup, member: Member, quoter: Quoter): string | undefined {
  const words = jvmArguments(member).filter((word) => isInJvmGroup(word, group));
  if (words.length === 0) return undefined;
  // The setting `heap` results in one word. Any other word comes from the setting `options`.
  const heap = group === "jvm.options" ? undefined : member.jvm.get("heap");
  const hasOnlyHeap = heap !== undefined && words.length === 1;
  const options = hasOnlyHeap ? undefined : member.jvm.get("options");
  const origin = (heap ?? options)?.origin;
  return quoter.quote({ text: joinTexts(words, " "), origin, moreOrigins: () => [options?.origin] });
}

function isInJvmGroup(word: Text, group: JvmGroup): boolean {
  if (group === "jvm.arguments") return true;
  if (isKnown(word)) return group === (matches(word, memoryOptionPattern) ? "jvm.memory" : "jvm.options");
  // The word has a missing secret. Unless it is a property (`-D…`), it could belong to either group, so it makes both unknown.
  return group === "jvm.options" || !mask(word).startsWith("-D");
}

/** The options for a configuration file, which excludes those on the service's command line, and system properties. */
function quoteSettings(installation: Installation, except: readonly string[], quoter: Quoter): View {
  const selected = argumentsOf(
    installation,
    (setting) => !except.includes(setting.option.name) && !isOnCommandLine(installation, setting),
  );
  return selected
    .filter(({ option }) => option.facts.systemProperty === undefined)
    .map((argument) => ({
      name: argument.name,
      value: quoter.quote(argument),
      bare: argument.text === undefined,
      environment: argument.environment ?? argument.name,
    }));
}

/** The options that the daemon reads only as Java system properties. */
function quoteSystemProperties(installation: Installation, quoter: Quoter): View {
  return argumentsOf(installation).flatMap((argument) => {
    const name = argument.option.facts.systemProperty;
    return name === undefined ? [] : [{ name, value: quoter.quote(argument) }];
  });
}

function listServers({ role }: Member): Ensemble["servers"] {
  return role.kind === "ensemble" ? role.servers : [];
}

function quoteServer(server: EnsembleServer, quoter: Quoter): Readonly<Record<string, View>> {
  const host = isIPv6(server.host) ? `[${server.host}]` : server.host;
  return {
    id: quoter.quote({ text: server.id?.toString(), origin: server.idOrigin }),
    host: quoter.quote({ text: host, moreOrigins: () => listServerOrigins(server) }),
    clientPort: quoter.quote({ text: String(server.clientPort) }),
    peerPort: quoter.quote({ text: String(server.peerPort) }),
    electionPort: quoter.quote({ text: String(server.electionPort) }),
    observer: server.observer,
    suffix: quoter.quote({ text: suffixOf(serverLineOf(server)) }),
  };
}

/** The declarations and settings that `why` shows for a server's line, apart from its ID. */
function listServerOrigins(server: EnsembleServer): readonly Origin[] {
  const { member, span, observer, portOrigins = [], advertised, otherAddresses } = server;
  const node = member?.node;
  const addressSpan = node?.address?.span ?? node?.span ?? span;
  const otherSpans = [observer ? span : undefined, advertised?.span, otherAddresses?.span];
  return [
    { kind: "derived", how: `the address of ${node?.name ?? "the server"}`, from: [addressSpan] },
    ...portOrigins,
    ...otherSpans.flatMap((each): Origin | [] => (each === undefined ? [] : { kind: "written", span: each })),
  ];
}

function quoteServerId(member: Member, quoter: Quoter): string | undefined {
  if (member.id === undefined) return undefined;
  const origin = listServers(member).find((server) => server.member === member)?.idOrigin;
  return quoter.quote({ text: String(member.id), origin });
}

function quoteLaunchValue(name: string, member: Member, quoter: Quoter): string | undefined {
  if (!isLaunchName(name)) return undefined;
  const text = launchOf(member)?.[name];
  return text ? quoter.quote({ text, origin: launchSetting(member, name)?.origin }) : undefined;
}

/** `setting:NAME` is the argument of an option. `secret-file:NAME` is the same, but only if the value is passed in a file. */
function quoteNamedSetting(path: string, installation: Installation, quoter: Quoter): string | undefined {
  const { member } = installation;
  const fileOption = secretFileNamed(path);
  const setting = settingOf(member, settingNamed(path) ?? fileOption ?? "");
  if (setting === undefined) return undefined;
  if (fileOption !== undefined && !isPassedInFile(member, setting)) return undefined;
  const argument = argumentOf(installation, setting);
  return argument && quoter.quote(argument);
}

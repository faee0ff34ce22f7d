// The variables with which targets/runtime/host/lib/load.sh runs a server's own Java and JAR files.
import { Secret } from "../../support/secret.ts";
import type { Member, Origin } from "../model/cluster.ts";
import { defaultSearchPath, generatedEnvironmentOf } from "../model/java/java-environment.ts";
import { ignoresJavaHome } from "../model/java/java-runtime.ts";
import { effectiveAssignments, jvmCommandLine } from "../model/java/jvm-command-line.ts";
import { launchOf } from "../model/launch.ts";
import { serviceUser } from "../model/service-user.ts";
import type { Installation } from "./installation.ts";
import { fillPath } from "./placeholders.ts";

const names = ["java", "path", "classes", "options", "image", "user", "version"] as const;

/** Lists have one item on each line. All variables are empty for other daemons. */
export function loadVariables(installation: Installation): Readonly<Record<string, string>> {
  const values = installation.member.role.kind === "ensemble" ? valuesOf(installation) : undefined;
  return Object.fromEntries(names.map((name) => [`load_${name}`, values?.[name] ?? ""]));
}

/** The settings that one of those variables depends on. */
export function loadOrigins(variable: string, member: Member): readonly Origin[] {
  const { jvm, settings, userOrigin, versionOrigin, packagingOrigin } = member;
  const origins: Readonly<Record<string, readonly (Origin | undefined)[]>> = {
    load_java: [jvm.get("home")?.origin],
    load_classes: [packagingOrigin, jvm.get("classpath")?.origin, jvm.get("jar")?.origin],
    load_options: [settings.get("jute.maxbuffer")?.origin, jvm.get("options")?.origin],
    load_user: [userOrigin],
    load_version: [versionOrigin],
  };
  return (origins[variable] ?? []).filter((origin) => origin !== undefined);
}

function valuesOf(installation: Installation): Readonly<Record<(typeof names)[number], string>> {
  const { member, layout } = installation;
  const launch = launchOf(member);
  const declared = (launch?.jar === "" ? launch.classpath : launch?.jar)?.split(":");
  const isImage = layout.isImage === true;
  return {
    java: javaCommand(installation),
    path: knownVariable(member, "PATH") ?? defaultSearchPath,
    classes: (declared ?? (layout.classpath ?? []).map((pattern) => fillPath(pattern, installation))).join("\n"),
    options: loadOptions(member).join("\n"),
    image: isImage ? `${member.role.target.name}:${member.release}` : "",
    user: (isImage ? layout.contentReadBy : undefined) ?? serviceUser(member, layout),
    version: member.release,
  };
}

/** An absolute path, or a name on the service's `PATH`. */
export function javaCommand({ member, layout }: Pick<Installation, "member" | "layout">): string {
  const home =
    member.jvm.get("home")?.text ?? (ignoresJavaHome(member) ? undefined : knownVariable(member, "JAVA_HOME"));
  return home === undefined ? (layout.installed?.java ?? "java") : `${home.replace(/\/+$/, "")}/bin/java`;
}

function knownVariable(member: Member, name: string): string | undefined {
  const text = generatedEnvironmentOf(member).find((each) => each.name === name)?.text;
  return typeof text === "string" && text !== "" ? text : undefined;
}

/** The properties that affect how data is read. Others could open ports or write files. */
const readingProperty =
  /^-D(?:(?:zookeeper\.)?jute\.maxbuffer|java\.library\.path$|org\.xerial\.snappy\.|zookeeper\.(?:snapshot\.trust\.empty|(?:digest|closeSessionTxn|serializeLastProcessedZxid)\.enabled|extendedTypesEnabled|emulate353TTLNodes)$)/;

function loadOptions(member: Member): readonly string[] {
  const options = jvmCommandLine(member);
  const known = [...effectiveAssignments(options).values()].filter(({ name }) => readingProperty.test(name));
  // A secret could raise the limit, and large znodes must not look like corruption.
  const generous = options.some(({ word }) => word instanceof Secret) ? [`-Djute.maxbuffer=${String(2 ** 28)}`] : [];
  return [...generous, ...known.map(({ word }) => word)];
}

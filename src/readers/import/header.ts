// Infers the `cluster` block of an imported cluster: its name, operating system, firewall and versions.
import type { Version } from "../../compiler/catalog/version.ts";
import { mustBeNamed } from "../../compiler/checks/versions/lifecycle.ts";
import { formatList } from "../../compiler/diagnostics/wording.ts";
import { joinNames } from "../../compiler/link/names/collapse-ranges.ts";
import type { SshSection } from "../../compiler/model/cluster.ts";
import { supportedJava } from "../../compiler/model/java/java-runtime.ts";
import type { Platform, Targets } from "../../compiler/targets/target.ts";
import { groupBy } from "../../support/group-by.ts";
import type { ImportedDaemon } from "./nodes/imported-node.ts";
import type { ImportedMember } from "./roles/imported-role.ts";
import type { ImportedCluster } from "./roles/infer-roles.ts";
import { likelyPlatforms, likelyVersion } from "./nodes/likely-version.ts";
import { nodeNames, type Question } from "./report/question.ts";
import { questionsAbout } from "./report/questions.ts";
import { unconfirmedNote } from "./report/evidence.ts";

/** The start of a cluster file. */
export interface Header {
  readonly name: string;
  /** The most common platform among the nodes. */
  readonly platform: string;
  /** `nftables` if any host has mesosc's firewall. Lint omits the setting. */
  readonly firewall?: "nftables" | "none";
  readonly versions: ReadonlyMap<string, Version>;
  /** By program, the Java version that is assumed because the platform's default can't run the assumed version. */
  readonly java?: ReadonlyMap<string, number> | undefined;
  readonly ssh?: SshSection | undefined;
  readonly questions: readonly Question[];
  /** Says which nodes have settings that no running process confirms. */
  readonly unconfirmed: string | undefined;
}

/**
 * Returns one header for each operating system or Java that the nodes may run, the most likely first. `name` is the fallback if neither
 * backups, a firewall nor masters name the cluster. The `earlier` questions come first.
 */
export function possibleHeaders(
  cluster: ImportedCluster,
  name: string,
  { platforms }: Targets,
  earlier: readonly Question[],
): readonly [Header, ...Header[]] {
  const members = cluster.roles.flatMap((role) => role.members);
  const services = members.map(({ daemon }) => daemon);
  const [likeliest, ...others] = possibleSystems(cluster, services, platforms);
  const inferred = versionsOf(members);
  const later = [...inferred.questions, ...questionsAbout(cluster, members)];
  const inFirewall = mostCommon(cluster.nodes.map(({ firewall }) => firewall));
  const headerFor = ({ platform, java, questions }: System): Header => ({
    name: clusterName(services, inFirewall, name),
    platform,
    firewall: inFirewall === undefined ? "none" : "nftables",
    versions: new Map([...packagesToName(members, platforms.get(platform)), ...inferred.versions]),
    java,
    questions: [...earlier, ...questions, ...later],
    unconfirmed: unconfirmedNote(cluster),
  });
  return [headerFor(likeliest), ...[...others, ...withOtherJava(likeliest, members, inferred.versions)].map(headerFor)];
}

/** The versions of system packages that a cluster file has to name, by program. `assumed` applies to nodes of an unknown system. */
function packagesToName(members: readonly ImportedMember[], assumed: Platform | undefined): Header["versions"] {
  return new Map(
    members.flatMap(({ node, daemon: { target, layout } }) => {
      const version = layout.ofPlatform === true ? (node.platform ?? assumed)?.packages?.[target.program] : undefined;
      return version !== undefined && mustBeNamed(target, version) ? [[target.program, version] as const] : [];
    }),
  );
}

/** The names of backups and of the firewall's table contain the cluster's name, so it has to stay the same. */
function clusterName(services: readonly ImportedDaemon[], inFirewall: string | undefined, otherwise: string): string {
  const masters = services.filter(({ target }) => target.role === "masters");
  const configured = mostCommon(masters.map(({ options }) => options.get("cluster")?.text?.trim())) ?? "";
  const inArchives = mostCommon(services.flatMap(({ backup }) => backup?.cluster ?? [])) ?? "";
  return [inArchives, inFirewall ?? "", configured, otherwise].map(nameFrom).find((each) => each !== "") ?? "imported";
}

/** Converts a string to a valid cluster name: `Our cluster` becomes `Our-cluster`. */
export function nameFrom(text: string): string {
  return text.replaceAll(/[^A-Za-z\d_]+/g, "-").replaceAll(/^[^A-Za-z]+|-+$/g, "");
}

type System = Pick<Header, "platform" | "java" | "questions">;

function possibleSystems(
  { nodes }: ImportedCluster,
  services: readonly ImportedDaemon[],
  platforms: Targets["platforms"],
): readonly [System, ...System[]] {
  const known = mostCommon(nodes.map(({ platform }) => platform?.name));
  if (known !== undefined) {
    const others = groupBy(nodes, ({ unknownSystem }) => unknownSystem);
    const questions = [...others].map(([system, nodesWithSystem]) => ({
      text: `Which supported operating system is closest to ${system} on ${joinNames(nodesWithSystem.map(({ name }) => name))}? Assumed ${known}.`,
      help: "If that is wrong, set `os` in the block of these nodes.",
    }));
    return [{ platform: known, questions }];
  }
  const system = mostCommon(nodes.map(({ unknownSystem }) => unknownSystem));
  const [first, ...others] = likelyPlatforms(services, platforms, system);
  const question =
    system === undefined
      ? "Which operating system do the nodes run?"
      : `Which supported operating system is closest to ${system}?`;
  const help = "If that is wrong, change `os` in the `cluster` block.";
  const assume = (platform: string): System => ({
    platform,
    questions: [{ text: `${question} Assumed ${platform}.`, help }],
  });
  return [assume(first), ...others.map(assume)];
}

const changeVersions = "If that is wrong, change `versions` in the `cluster` block.";

function versionsOf(members: readonly ImportedMember[]): Pick<Header, "versions" | "questions"> {
  const versions = new Map<string, Version>();
  const questions: Question[] = [];
  const assumedPrograms: string[] = [];
  // Frameworks come last, because the masters' version limits which framework versions can run.
  const masters = members.find(({ daemon }) => daemon.target.role === "masters");
  const isFramework = ({ daemon }: ImportedMember): boolean => daemon.target.role === "framework";
  const inOrder = [...members.filter((member) => !isFramework(member)), ...members.filter(isFramework)];
  for (const [name, running] of groupBy(inOrder, (member) => member.daemon.target.program)) {
    const services = running.map((member) => member.daemon);
    // The operating system determines the version of its own package.
    if (services.every(({ layout, hasPlatformVersion }) => layout.ofPlatform === true && hasPlatformVersion)) continue;
    const version = mostCommon(services.map((service) => service.version));
    if (version === undefined) {
      versions.set(name, likelyVersion(services, versions.get(masters?.daemon.target.program ?? "")));
      assumedPrograms.push(name);
    } else {
      versions.set(name, version);
      questions.push(...versionQuestions(name, version, running));
    }
  }
  if (assumedPrograms.length > 0) {
    const subject = assumedPrograms.length === 1 ? "version" : "versions";
    const text = `Which ${subject} of ${formatList(assumedPrograms)} does the cluster run? Assumed ${assumedPrograms.length === 1 ? "one that fits" : "ones that fit"} the configuration.`;
    questions.push({ text, help: changeVersions });
  }
  return { versions, questions };
}

/** The system with the closest Java that runs each assumed version. Empty if the default Java does, or if the files show theirs. */
function withOtherJava(
  system: System,
  members: readonly ImportedMember[],
  versions: Header["versions"],
): readonly System[] {
  const java = new Map<string, number>();
  for (const { node, daemon } of members) {
    const { target, version, container, hostJava, environment } = daemon;
    if ((version ?? container ?? hostJava ?? environment.get("JAVA_HOME")) !== undefined) continue;
    const { oldest = 0, newest = Infinity } = supportedJava(target, versions.get(target.program) ?? "") ?? {};
    const usual = Number(node.platform?.packages?.["java"]);
    if (usual < oldest || usual > newest) java.set(target.program, usual < oldest ? oldest : newest);
  }
  const questions = [...java].map(([program, version]) => ({
    text: `Which Java runs ${program}? The operating system's default can't run the assumed version. Assumed Java ${version}.`,
    help: "If that is wrong, change `jvm { version }` in its role, or set `jvm { home }`.",
  }));
  return java.size === 0 ? [] : [{ ...system, java, questions: [...system.questions, ...questions] }];
}

/** `version` is the most common version among the services. */
function* versionQuestions(name: string, version: Version, running: readonly ImportedMember[]): Iterable<Question> {
  const services = running.map((member) => member.daemon);
  const unknown = services.find((service) => service.version === version)?.unknownVersion;
  if (unknown !== undefined) {
    const question = version.startsWith(`${unknown}.`)
      ? `Which ${name} ${unknown}.x is installed?`
      : `Which supported version is closest to ${name} ${unknown}?`;
    yield { text: `${question} Assumed ${version}.`, help: changeVersions };
  }
  // Services with the same packaging probably have the same version.
  const withVersion = services.filter((service) => service.version !== undefined);
  const packagings = new Set(withVersion.map(({ packaging }) => packaging));
  const others = running.filter((member) => !packagings.has(member.daemon.packaging));
  if (others.length > 0) {
    yield {
      text: `Which version of ${name} runs on ${nodeNames(others)}? Assumed ${version}, as on the other nodes.`,
      help: "If that is wrong, set `version` for these nodes in their role.",
    };
  }
}

/** The first value wins a tie. */
function mostCommon(texts: readonly (string | undefined)[]): string | undefined {
  const groups = [...groupBy(texts, (text) => text).values()];
  const [largest] = groups.sort((left, right) => right.length - left.length);
  return largest?.[0];
}

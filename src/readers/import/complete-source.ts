// Adds settings to the cluster file in repeated passes, until it reproduces the configuration of every service.
import type { Cluster, Member } from "../../compiler/model/cluster.ts";
import type { NewValue } from "../../compiler/syntax/literal-value.ts";
import { findDeployment, settingsToWrite, type SettingsContext } from "./settings/find-settings.ts";
import type { Header } from "./header.ts";
import type { ImportedDaemon } from "./nodes/imported-node.ts";
import type { ImportedCluster } from "./roles/infer-roles.ts";
import type { NamedCluster } from "./nodes/running-names.ts";
import type { DaemonSettings } from "./settings/place-settings.ts";
import { askAboutRequiredOptions, requiredOptions, type LinkedMember } from "./settings/kept-defaults.ts";
import type { Question } from "./report/question.ts";
import type { Skipped } from "./report/skipped.ts";
import type { ExtractedFiles } from "./settings/extracted-files.ts";
import type { SettingEntry } from "./settings/setting-values.ts";
import { writeSource } from "./write-source.ts";

export interface CompleteSource {
  /** Not formatted yet. */
  readonly text: string;
  /** Options that the cluster file can't express. */
  readonly skipped: readonly Skipped[];
  /** Includes the questions of the header. */
  readonly questions: readonly Question[];
  readonly settings: DaemonSettings;
}

/** The cluster file so far. */
interface Draft {
  readonly text: string;
  /** Undefined if the source can't be linked. */
  readonly linked: Cluster | undefined;
}

type FindSettings = (daemon: ImportedDaemon, member: Member, context: SettingsContext) => Iterable<SettingEntry>;

const maxPasses = 5;

/** A setting can change the values that mesosc derives, which can make further settings necessary. */
export function completeSource(
  cluster: NamedCluster,
  header: Header,
  files: ExtractedFiles,
  linkText: (text: string) => Cluster | undefined,
): CompleteSource {
  const settings = new Map<ImportedDaemon, Map<string, NewValue>>();
  const write = (): Draft => {
    const text = writeSource(cluster, header, settings);
    return { text, linked: linkText(text) };
  };
  const hostName = (host: string): string => cluster.replacedHosts.get(host) ?? host;
  const known = { versions: header.versions, java: header.java, hostName, files };

  let draft = write();
  // The version and packaging determine which options exist and what mesosc derives.
  if (addSettings(settings, findDeployment, cluster, draft, known).hasAdded) draft = write();

  let skipped: readonly Skipped[] | undefined;
  for (let pass = 0; pass < maxPasses; pass++) {
    const newSettings = addSettings(settings, settingsToWrite, cluster, draft, known);
    skipped ??= newSettings.skipped;
    if (!newSettings.hasAdded) break;
    draft = write();
  }
  const assumed = askAboutRequiredOptions(requiredOptions(linkedMembers(cluster, draft)));
  const questions = [...header.questions, ...assumed];
  const text = assumed.length === 0 ? draft.text : writeSource(cluster, { ...header, questions }, settings);
  return { text, skipped: skipped ?? [], questions, settings };
}

/** Pairs each imported daemon with its member in the draft. */
function linkedMembers({ roles }: ImportedCluster, { linked }: Draft): readonly LinkedMember[] {
  const pairs: LinkedMember[] = [];
  for (const role of roles) {
    const linkedRole = linked?.roles.find(({ kind, name }) => kind === role.kind && name === role.name);
    const byNode = new Map(linkedRole?.members.map((member) => [member.node.name, member]));
    for (const { node, daemon } of role.members) {
      const member = byNode.get(node.name);
      if (member !== undefined) pairs.push({ node, daemon, member });
    }
  }
  return pairs;
}

/** Adds the settings that the draft lacks for each daemon. Existing entries in `settings` are kept. */
function addSettings(
  settings: Map<ImportedDaemon, Map<string, NewValue>>,
  find: FindSettings,
  cluster: ImportedCluster,
  draft: Draft,
  known: Pick<SettingsContext, "versions" | "java" | "hostName" | "files">,
): { readonly hasAdded: boolean; readonly skipped: readonly Skipped[] } {
  const ensembles = draft.linked?.ensembles ?? [];
  const skipped: Skipped[] = [];
  let hasAdded = false;
  for (const { node, daemon, member } of linkedMembers(cluster, draft)) {
    const reportSkipped = (path: string, reason: string, lines: readonly number[] = []): void => {
      skipped.push({ node: node.name, path, lines, reason });
    };
    const daemonSettings = settings.get(daemon) ?? new Map<string, NewValue>();
    settings.set(daemon, daemonSettings);
    // If two settings have the same name, the last one wins.
    for (const [name, value] of new Map(find(daemon, member, { reportSkipped, ensembles, ...known }))) {
      if (daemonSettings.has(name)) continue;
      daemonSettings.set(name, value);
      hasAdded = true;
    }
  }
  return { hasAdded, skipped };
}

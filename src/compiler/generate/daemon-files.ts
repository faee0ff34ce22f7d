// The configuration files of a daemon, as its manifest describes them.
//
// A value passes through `ValueSyntax → Datum → Value → Setting` during linking, then `Argument → View → Draft`. A view is the
// input of a template: strings that are already quoted, conditions and lists.
import { inVersionRange } from "../catalog/version.ts";
import { settingOf, type Member, type Setting } from "../model/cluster.ts";
import { isOnCommandLine, isPassedInFile, passedText } from "../model/secret-settings.ts";
import { serviceUser } from "../model/service-user.ts";
import { Secret, type Text } from "../../support/secret.ts";
import { render, type View } from "../targets/render.ts";
import type { FileFacts, Reader } from "../targets/target.ts";
import { generatedHeader } from "../text/generated-header.ts";
import { argumentOf, contentPath, ownFile } from "./arguments.ts";
import type { Installation } from "./installation.ts";
import { fillPath, fillPlaceholders, placeholdersKnown } from "./placeholders.ts";
import { viewValue } from "./daemon-view.ts";
import { Quoter, type Quotable } from "./quoter.ts";
import type { OptionFolder, TreeFile } from "./tree.ts";

/** A file with its path and owner, whose content is written on demand. */
export interface Draft extends Omit<TreeFile, "content" | "origins"> {
  /** Replaces `owner` if the content has a secret. */
  readonly secretOwner: string | undefined;
  /** Other services of the node may write the same file, with the same content. */
  readonly shared: boolean;
  /** The setting that the content depends on, if it depends on nothing else. */
  readonly setting: Setting | undefined;
  /** The member that needs the file, or the first of several. */
  readonly member: Member;
  /** Decides how values are quoted. */
  readonly reader: Reader;
  write(quoter: Quoter): string;
}

type Metadata = Omit<Draft, "write" | "setting">;

/** Lists the properties, because a spread is several times slower, and this runs for every file of every node. */
export function createDraft(metadata: Metadata, write: Draft["write"], setting?: Setting, path = metadata.path): Draft {
  const { kind, mode, owner, group, secretOwner, shared, member, services, bundle, reader } = metadata;
  return { path, kind, mode, owner, group, secretOwner, shared, member, services, bundle, reader, setting, write };
}

/** All files of a daemon, except those of the init system, and the `settingFiles` of the options in `except`. */
export function daemonFiles(installation: Installation, except?: ReadonlySet<string>): Draft[] {
  const settings = [...installation.member.settings].flatMap(([name, setting]) => (except?.has(name) ? [] : setting));
  const drafts = settingFiles(installation, settings);
  for (const { text, content, origin } of installation.member.environment)
    if (content !== undefined) drafts.push(contentFile(installation, String(text), { text: content, origin }));
  for (const facts of installation.layout.files)
    if (facts.layout !== "file-per-option" && isWanted(facts, installation))
      drafts.push(createDraft(baseDraft(facts, installation), contentOf(facts, installation)));
  return drafts;
}

/** The files that each contain one of these settings, and nothing else. */
export function settingFiles(installation: Installation, settings: readonly Setting[]): Draft[] {
  const drafts: Draft[] = [];
  for (const setting of settings) drafts.push(...settingFile(installation, setting));
  for (const facts of installation.layout.files) {
    if (facts.layout !== "file-per-option" || !isWanted(facts, installation)) continue;
    const base = baseDraft(facts, installation);
    for (const setting of settings) drafts.push(...optionFiles(facts, base, installation, setting));
  }
  return drafts;
}

export function optionFolders(installation: Installation): OptionFolder[] {
  const folders = installation.layout.files.filter(({ layout }) => layout === "file-per-option");
  return folders
    .filter((facts) => isWanted(facts, installation))
    .map(({ path, ignores = "^\\." }) => ({ path: fillPath(path, installation), ignores }));
}

function isWanted(facts: FileFacts, installation: Installation): boolean {
  const { member } = installation;
  return (
    inVersionRange(facts, member.version) &&
    placeholdersKnown(facts.path, installation) &&
    placeholdersKnown(facts.link ?? "", installation) &&
    // The data directory may be the link's target.
    (facts.link === undefined || fillPath(facts.path, installation) !== fillPath(facts.link, installation)) &&
    (facts.setting === undefined || settingOf(member, facts.setting) !== undefined) &&
    (facts.when === undefined || isPresent(viewValue(facts.when, installation, new Quoter("plain", "unmarked"))))
  );
}

function isPresent(view: View | undefined): boolean {
  return view !== undefined && view !== false && !(Array.isArray(view) && view.length === 0);
}

function baseDraft(facts: FileFacts, installation: Installation): Metadata {
  const { member, layout } = installation;
  return draftMetadata(facts, member, layout.service.name, (text) => fillPlaceholders(text, installation));
}

/** Everything but the content. `fill` replaces placeholders. */
export function draftMetadata(
  facts: FileFacts,
  member: Member,
  service: string,
  fill: (text: string) => string,
): Metadata {
  const owner = fill(facts.owner ?? "root");
  return {
    path: fill(facts.path).replace(/\/{2,}/g, "/"),
    kind: facts.link === undefined ? "file" : "link",
    mode: Number.parseInt(facts.mode ?? "0644", 8),
    owner,
    group: fill(facts.group ?? owner),
    secretOwner: facts.readBy === undefined ? undefined : fill(facts.readBy),
    shared: facts.shared === true,
    member,
    services: [service],
    reader: facts.reader ?? "plain",
  };
}

function contentOf(facts: FileFacts, installation: Installation): Draft["write"] {
  const { link, setting, template = "", view = {}, except } = facts;
  if (link !== undefined) return () => fillPlaceholders(link, installation);
  if (setting !== undefined) {
    return (quoter) => {
      const found = settingOf(installation.member, setting);
      return found === undefined ? "" : `${quoter.quote({ text: passedText(found), origin: found.origin })}\n`;
    };
  }
  const found = installation.member.role.target.templates.get(template);
  if (found === undefined) return () => "";
  return (quoter) => {
    const values = Object.entries(view).map(([name, path]): [string, View] => [
      name,
      // Templates test for missing values with `{{#if}}`.
      viewValue(path, installation, quoter, except) ?? false,
    ]);
    return render(found, Object.fromEntries(values));
  };
}

/** In a directory with one file per option, the file `quorum` contains a value, and `?checkpoint` is an empty file for a flag. */
function optionFiles({ except }: FileFacts, folder: Metadata, installation: Installation, setting: Setting): Draft[] {
  const { option, value, origin } = setting;
  const isElsewhere = except?.includes(option.name) === true || isOnCommandLine(installation, setting);
  const argument = isElsewhere ? undefined : argumentOf(installation, setting);
  if (argument === undefined) return [];
  const { name } = argument;
  if (value.kind === "pairs") {
    return value.pairs.map(({ name: part, text }) =>
      createDraft(folder, (quoter) => `${quoter.quote({ text, origin })}\n`, setting, `${folder.path}/${name}/${part}`),
    );
  }
  if (argument.text === undefined) {
    const path = `${folder.path}/?${name}`;
    return [createDraft({ ...folder, reader: "plain" }, (quoter) => quoter.quote(argument), setting, path)];
  }
  return [createDraft(folder, (quoter) => `${quoter.quote(argument)}\n`, setting, `${folder.path}/${name}`)];
}

function settingFile(installation: Installation, setting: Setting): Draft[] {
  if (!isPassedInFile(installation.member, setting) || ownFile(installation, setting.option.name) !== undefined)
    return [];
  const content = { text: passedText(setting), origin: setting.origin };
  const isGeneratedJaas = setting.value.kind === "content" && setting.value.users !== undefined;
  const header = isGeneratedJaas ? `// ${generatedHeader}\n` : "";
  return [contentFile(installation, contentPath(installation, setting), content, header)];
}

/** No newline is added: it would be part of a secret. */
function contentFile(
  installation: Installation,
  path: string,
  content: Quotable & { readonly text: Text },
  header = "",
): Draft {
  const { member, layout } = installation;
  const readBy = layout.contentReadBy ?? serviceUser(member, layout);
  const mode = content.text instanceof Secret ? "0600" : "0644";
  return createDraft(
    baseDraft({ path, readBy, mode }, installation),
    (quoter) => header + quoter.quote(content),
    undefined,
    path,
  );
}

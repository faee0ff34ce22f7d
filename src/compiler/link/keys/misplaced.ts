// Reports a known key that is written in the wrong block, such as `tickTime` in `masters`, with the block that it belongs in.
// A key's "homes" are the kinds of block that accept it. Its "destinations" are the blocks that it was probably meant for.
//
// For `masters on z* { tickTime = 3s }`, the linker reports an unknown option, which these files then explain:
//
//     written-keys.ts   finds the key at the error     `tickTime`, whose owner is the declaration of the masters
//     homes.ts          lists its homes                the block of an ensemble, where it is an option
//     destinations.ts   selects among the declared     ensemble main
//     move-advice.ts    writes the help and the fix    "remove it, or write `tickTime = …` in the block of ensemble main"
//
// The message becomes "`tickTime` belongs in ensemble main, not in masters". A node's block, and a section such as `attributes`,
// accept any key, so the linker reports nothing there. free-form-keys.ts detects the misplaced keys in those.
import { diagnose, reword, type Diagnostic } from "../../diagnostics/code.ts";
import { groupBy } from "../../../support/group-by.ts";
import { roleTitle } from "../../model/role-title.ts";
import type { ClientSyntax } from "../../syntax/syntax.ts";
import type { Targets } from "../../targets/target.ts";
import { isWithin } from "../../text/source.ts";
import { spanKey } from "../../model/spans.ts";
import { optionUnknown, settingMisplaced, unknownSetting, versionNewer } from "../codes.ts";
import type { Nodes } from "../nodes/nodes.ts";
import { destinationsOf, isAlreadyAt, isSameDeclaration, type Declared, type Destination } from "./destinations.ts";
import { clientProperty, nestedOptions } from "./foreign-keys.ts";
import { explainFreeFormKey, isFreeFormSection } from "./free-form-keys.ts";
import { blockTitle, eitherBlock, homesOf } from "./homes.ts";
import { adviseMove, moveIfUnambiguous } from "./move-advice.ts";
import { keysOf, nodeOwners, type Owner, type WrittenKey } from "./written-keys.ts";

export function withMisplacedKeys(
  diagnostics: readonly Diagnostic[],
  declared: Declared,
  nodes: Nodes,
  clients: readonly ClientSyntax[],
  targets: Targets,
): readonly Diagnostic[] {
  const roleKeys = declared.roles.flatMap((role) => keysOf({ syntax: role.syntax, role }));

  // A section such as `attributes` accepts any key, so the linker hasn't reported the misplaced ones.
  const { added, replaced } = checkFreeFormSections(roleKeys, diagnostics, declared);

  // Other blocks have reported them as unknown. Most files have none, and needn't list the keys of all their nodes.
  const keys = diagnostics.some(isUnexplainedKey) ? [...roleKeys, ...listOtherKeys(declared, clients, nodes)] : [];
  const keysBySpan = new Map(keys.map((written) => [spanKey(written.keySpan), written]));
  const explain = (diagnostic: Diagnostic): Diagnostic | undefined => {
    const written = isUnexplainedKey(diagnostic) ? keysBySpan.get(spanKey(diagnostic.span)) : undefined;
    if (written === undefined) return undefined;
    const misplaced = explainWrongBlock(diagnostic, written, declared, targets);
    // A version that is newer than the data may have the option, so there is no further guessing.
    if (diagnostic.code === versionNewer) return misplaced;
    return misplaced ?? nestedOptions(diagnostic, written) ?? clientProperty(diagnostic, written, clients, targets);
  };

  return [...diagnostics.map((each) => replaced.get(each) ?? explain(each) ?? each), ...added];
}

function checkFreeFormSections(
  roleKeys: readonly WrittenKey[],
  diagnostics: readonly Diagnostic[],
  declared: Declared,
): { readonly added: readonly Diagnostic[]; readonly replaced: ReadonlyMap<Diagnostic, Diagnostic> } {
  const added: Diagnostic[] = [];
  const replaced = new Map<Diagnostic, Diagnostic>();
  for (const written of roleKeys) {
    const { section, keySpan, item } = written;
    // Variables are left to the check `environment-unknown`.
    if (!isFreeFormSection(section) || section === "environment") continue;
    const misplaced = explainFreeFormKey(written, declared);
    if (misplaced === undefined) continue;
    // `resources { work_dir = "/data" }` already has an error about its value, although the key is the mistake.
    const existing = diagnostics.filter(({ span }) => isWithin(span, item?.span ?? keySpan));
    const error = existing.find(({ code, redact }) => code.severity === "error" && redact.length === 0);
    const isKeyReported = existing.some(({ span }) => span.start === keySpan.start);
    if (error !== undefined) replaced.set(error, { ...reword(error, misplaced, misplaced.fix), span: keySpan });
    else if (!isKeyReported) added.push(diagnose(settingMisplaced, keySpan, misplaced, { fix: misplaced.fix }));
  }
  return { added, replaced };
}

/** Compares codes by identity. `reword` copies the code, so a diagnostic that already has a remedy doesn't match. */
function isUnexplainedKey({ code, data }: Diagnostic): boolean {
  if (code === unknownSetting) return (data as { readonly advice?: string }).advice === undefined;
  return code === optionUnknown || code === versionNewer;
}

function listOtherKeys({ cluster }: Declared, clients: readonly ClientSyntax[], nodes: Nodes): readonly WrittenKey[] {
  const owners = [cluster ?? [], clients].flat().map((syntax): Owner => ({ syntax }));
  return [...owners, ...nodeOwners(nodes).values()].flatMap(keysOf);
}

/** Rewords the diagnostic about an unknown key, if another block accepts that key. */
function explainWrongBlock(
  diagnostic: Diagnostic,
  written: WrittenKey,
  declared: Declared,
  { daemons }: Targets,
): Diagnostic | undefined {
  const homes = homesOf(written.key, [...daemons.values()]);
  if (homes.length === 0 || homes.some((home) => isAlreadyAt(written, home))) return undefined;
  const destinations = destinationsOf(written, homes, declared);
  const isDeclared = destinations.some(({ owner, kind }) => owner !== undefined || kind === "node");
  const blocks = nameDestinations(written, destinations);
  const help = isDeclared ? adviseMove(written, destinations) : `remove it, or move it to ${blocks}`;

  // A version that is newer than the data may have added the option, so the message stays.
  if (diagnostic.code === versionNewer) return isDeclared ? reword(diagnostic, { help }) : undefined;

  // A misspelling of the role's own option is likelier than another program's setting, so the spelling fix stays.
  const resemblesOwnOption = diagnostic.fix !== undefined && written.owner.role !== undefined;
  if (resemblesOwnOption && destinations.every((each) => isOtherProgram(written, each))) {
    const otherMeaning = `if you don't mean this daemon's option, \`${written.key}\` belongs in ${blocks}`;
    return reword(diagnostic, { help: otherMeaning }, diagnostic.fix);
  }

  const lacksSection = written.section === undefined && destinations.every((each) => isSameDeclaration(written, each));
  const message = `\`${written.key}\` belongs in ${blocks}, not ${lacksSection ? "directly " : ""}in ${nameCurrentBlock(written)}`;
  return reword(diagnostic, { message, label: "misplaced", help }, moveIfUnambiguous(written, destinations));
}

/** Whether the destination configures another daemon, a client or SSH. */
function isOtherProgram(written: WrittenKey, destination: Destination): boolean {
  if (isSameDeclaration(written, destination)) return false;
  return destination.meaning === "option" || destination.kind === "client" || destination.section === "ssh";
}

function nameCurrentBlock({ owner: { syntax, role }, section }: WrittenKey): string {
  if (section !== undefined) return `\`${section}\``;
  return role === undefined ? blockTitle({ kind: syntax.kind }) : roleTitle(role);
}

/** Completes "belongs in …", for example with "masters or agents, or in `ssh` of the cluster block". */
function nameDestinations(written: WrittenKey, destinations: readonly Destination[]): string {
  const bySection = groupBy(destinations, ({ section }) => section ?? "");
  return Array.from(bySection, ([section, group]) => {
    if (section === "") return eitherBlock(group);
    return isSameDeclaration(written, group[0]) ? `\`${section}\`` : `\`${section}\` of ${eitherBlock(group)}`;
  }).join(", or in ");
}

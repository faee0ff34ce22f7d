// Writes the settings that mesosc requires into a test's cluster files, so that each test only has to show its own subject.
//
//     cluster c                  becomes   cluster c { os = debian12  firewall = none }
//     ensemble main on z[1..3]             ensemble main on z[1..3] { forceSnapshotSync = true }
//
// Each value is the one that the error offers for a deployed cluster. It goes to the end of a block, on the same line, so the
// positions that a test names stay valid. The result is analyzed like any other file, with every diagnostic on.
import { posix } from "node:path";
import type { AnalysisInput } from "../../src/compiler/analysis.ts";
import type { Check } from "../../src/compiler/checks/check.ts";
import osAssumed from "../../src/compiler/checks/hosts/os-assumed.ts";
import firewallMissing from "../../src/compiler/checks/network/firewall-missing.ts";
import defaultUnsafe from "../../src/compiler/checks/options/default-unsafe.ts";
import versionUnpinned from "../../src/compiler/checks/versions/version-unpinned.ts";
import authenticationIncomplete from "../../src/compiler/checks/zookeeper/authentication-incomplete.ts";
import syncUndecided from "../../src/compiler/checks/zookeeper/sync-undecided.ts";
import userRequired from "../../src/compiler/checks/zookeeper/user-required.ts";
import { dropRolesWithErrors } from "../../src/compiler/checks/drop-roles-with-errors.ts";
import type { Diagnostic, Edit } from "../../src/compiler/diagnostics/code.ts";
import { applyFix } from "../../src/compiler/diagnostics/fixes.ts";
import { parseFiles } from "../../src/compiler/link/includes.ts";
import { link } from "../../src/compiler/link/link.ts";
import type { Cluster, Member, Role } from "../../src/compiler/model/cluster.ts";
import { isError } from "../../src/compiler/reporting.ts";
import type { BlockOwner } from "../../src/compiler/syntax/edits.ts";
import { spanText, type Span } from "../../src/compiler/text/source.ts";
import { findOnDisk, readMain, readReference } from "../../src/compiler/workspace/cluster-files.ts";
import { linkedBuiltinTargets } from "../../src/compiler/workspace/workspace.ts";
import { groupBy } from "../../src/support/group-by.ts";
import { memoryDisk } from "../../src/surfaces/library/memory-disk.ts";
import { withSyntaxRemedies } from "../../src/compiler/link/remedies/syntax-errors.ts";
import { findAllows } from "../../src/compiler/syntax/allows.ts";
import { layoutOf } from "../../src/compiler/model/layout-of.ts";
import { productVersions } from "../../src/compiler/targets/facts/product-versions.ts";
import { compareVersions } from "../../src/compiler/catalog/version.ts";

export type Texts = Readonly<Record<string, string>>;

const checks: readonly Check[] = [
  osAssumed,
  firewallMissing,
  versionUnpinned,
  syncUndecided,
  userRequired,
  defaultUnsafe,
  authenticationIncomplete,
];

/** The codes of the errors that ask for these settings. */
export const statementCodes: readonly string[] = checks.map(({ code }) => code);

/** A cluster file with the required settings, except those that the codes in `except` ask for. */
export function stated(text: string, ...except: readonly string[]): string {
  return statedFiles({ "cluster.mesos": text }, except)["cluster.mesos"] ?? text;
}

/** Like `stated`, for all cluster files of a project. An amendment inherits the settings from its base. */
export function statedFiles<Content>(
  files: Readonly<Record<string, Content | string>>,
  except: readonly string[] = [],
): Readonly<Record<string, Content | string>> {
  const texts = new Map<string, string>();
  for (const [name, text] of Object.entries(files)) if (typeof text === "string") texts.set(pathOf(name), text);
  const disk = memoryDisk(texts);
  const mains = [...texts].filter(([path, text]) => path.endsWith(".mesos") && /^\s*cluster\s/m.test(text));
  for (const [path] of mains) {
    const main = readMain(disk, path, "/", () => "");
    const host: AnalysisInput["host"] = {
      secret: () => undefined,
      file: (name, from) => readReference(disk, name, from.name, main),
      definitions: new Map(),
    };
    const edits = statementsFor(
      { main, find: findOnDisk(disk, main, "/"), host, targets: linkedBuiltinTargets() },
      except,
    );
    for (const [{ uri }, text] of applyFix({ title: "", edits })) texts.set(pathOf(uri), text);
  }
  return Object.fromEntries(Object.entries(files).map(([name, text]) => [name, texts.get(pathOf(name)) ?? text]));
}

const pathOf = (name: string): string => posix.resolve("/", name);

/** The edits that write the missing settings. There are none for a file with an error that hides the need for them. */
export function statementsFor(
  { main, find, host, targets }: Pick<AnalysisInput, "main" | "find" | "host" | "targets">,
  except: readonly string[],
): readonly Edit[] {
  const { files, includes, diagnostics, areErrorsLocal } = parseFiles(main, find);
  if (!areErrorsLocal) return [];
  const linked = link({ files, includes, mainSource: main.source }, targets, host);
  const cluster = dropRolesWithErrors(linked, files, withSyntaxRemedies(diagnostics, files, targets).filter(isError));
  if (cluster === undefined) return [];
  const skipped = [...except, ...files.flatMap(findAllows).map(({ code }) => code)];
  const errors = checks
    .flatMap((check) => (skipped.includes(check.code) ? [] : check.run(cluster, undefined, undefined)))
    .filter(isError);
  const additions = errors.flatMap((error) => additionsFor(error, cluster));
  const settings = groupBy(additions, ({ owner }) => owner)
    .entries()
    .map(([owner, all]) => appendTo(owner, inSections(all)));
  return [...settings, ...errors.flatMap(commentFor)];
}

interface Addition {
  readonly owner: BlockOwner;
  readonly setting: string;
  /** Whether it needs a new section `versions`. */
  readonly isVersion?: boolean;
}

function additionsFor(error: Diagnostic, cluster: Cluster): readonly Addition[] {
  const { code, span } = error;
  const { syntax, roles } = cluster;
  const offered = offeredBy(error);
  const inRole = (setting: string): readonly Addition[] =>
    roles.filter((role) => role.span === span).map((role) => ({ owner: role.syntax, setting }));
  if (code.code === syncUndecided.code) return inRole("forceSnapshotSync = true");
  // The other options without a default, such as a password, are the test's own choice.
  if (code.code === userRequired.code || code.code === defaultUnsafe.code)
    return offered.endsWith(" = root") ? inRole(offered) : [];
  if (syntax === undefined) return [];
  if (code.code === osAssumed.code) return [{ owner: syntax, setting: offered }];
  if (code.code === firewallMissing.code) return [{ owner: syntax, setting: "firewall = none" }];
  return code.code === versionUnpinned.code ? versionsFor(error, roles, syntax) : [];
}

function offeredBy({ fix }: Diagnostic): string {
  return /`(.*)`/.exec(fix?.title ?? "")?.[1] ?? "";
}

function versionsFor(error: Diagnostic, roles: readonly Role[], cluster: BlockOwner): readonly Addition[] {
  const roleAt = (span: Span): Role | undefined => roles.find(({ syntax }) => contains(syntax.span, span));
  const inRole = (role: Role | undefined, setting: string): Addition[] =>
    role ? [{ owner: role.syntax, setting }] : [];

  // A product such as Kafka doesn't include the assumed version.
  const [member] = roleAt(error.span)?.members ?? [];
  const bundled = member && bundledVersion(member);
  if (bundled !== undefined) return inRole(member?.role, `version = ${bundled}`);

  // If the nodes have different packages, the fix gives each role, or some of its nodes, a version.
  const [, program, release] = /^versions \{ (.*) = (.*) \}$/.exec(offeredBy(error)) ?? [];
  if (program === undefined) {
    return (error.fix?.edits ?? []).flatMap(({ span, text }) =>
      inRole(roleAt(span), /on .* \{ version = \S+ \}/.exec(text)?.[0] ?? offeredBy(error)),
    );
  }

  const setting = `${program} = ${release}`;
  const existing = cluster.block?.items.find((item) => "key" in item && item.key?.text === "versions");
  if (existing === undefined) return [{ owner: cluster, setting, isVersion: true }];
  if (existing.kind === "section") return [{ owner: existing, setting }];
  // `versions = { … }` is a map.
  const isUnpinned = (each: Member): boolean => each.release === release && each.versionOrigin.kind === "default";
  return roles
    .filter(({ target, members }) => target.program === program && members.some(isUnpinned))
    .flatMap((role) => inRole(role, `version = ${release}`));
}

function contains(outer: Span, { source, start }: Span): boolean {
  return outer.source === source && outer.start <= start && start <= outer.end;
}

/** The oldest version that the member's product includes, from the assumed one on. */
function bundledVersion(member: Member): string | undefined {
  const layout = layoutOf(member);
  const releases = layout && productVersions(member.role.target, layout)?.map(({ release }) => release);
  return releases?.toSorted(compareVersions).find((release) => compareVersions(release, member.release) >= 0);
}

function inSections(additions: readonly Addition[]): string {
  const settings = (isVersion: boolean): readonly string[] => [
    ...new Set(additions.filter((each) => (each.isVersion === true) === isVersion).map(({ setting }) => setting)),
  ];
  const versions = settings(true).join("  ");
  return [...settings(false), ...(versions === "" ? [] : [`versions { ${versions} }`])].join("  ");
}

function appendTo({ span, block }: BlockOwner, settings: string): Edit {
  const hasBlock = block !== undefined && spanText(block.span).endsWith("}");
  const end = hasBlock ? block.span.end - 1 : span.end;
  return { span: { source: span.source, start: end, end }, text: hasBlock ? ` ${settings} ` : ` { ${settings} }` };
}

/** `peer_users` would change the generated files. */
function commentFor({ code, span: { source, start } }: Diagnostic): readonly Edit[] {
  if (code.code !== authenticationIncomplete.code) return [];
  const [line = ""] = source.text.slice(start).split(/\r?\n/, 1);
  const comment = `# mesosc: allow ${code.code} only clients authenticate`;
  const hasComment = /\s(?:#|\/\/)/.test(line);
  const end = hasComment ? start : start + line.length;
  return [{ span: { source, start: end, end }, text: hasComment ? `${comment}\n` : ` ${comment}` }];
}

// Finds the daemons and the setting that a span of the imported cluster file stands for.
import { splitZkUrl } from "../../compiler/catalog/zk-url.ts";
import { isSameList } from "../../support/group-by.ts";
import { isRole, type FileSyntax, type SettingSyntax } from "../../compiler/syntax/syntax.ts";
import { syntaxAt } from "../../compiler/syntax/walk.ts";
import type { Key } from "../../compiler/text/existing-files.ts";
import { spanText, type Span } from "../../compiler/text/source.ts";
import type { ImportedMember, ImportedRole } from "../import/roles/imported-role.ts";
import type { ImportedCluster } from "../import/roles/infer-roles.ts";
import type { DaemonSettings } from "../import/settings/place-settings.ts";
import type { VersionMatrix } from "./version-matrix.ts";
import type { CheckedDaemon } from "./locate.ts";
import { writeValue } from "../../formatter/write-value.ts";

/** A cluster that was imported in order to check it. */
export interface Imported {
  readonly cluster: ImportedCluster;
  readonly settings: DaemonSettings;
  /** Undefined for a server that only the lists of other servers show. */
  readonly checkedDaemonOf: (member: ImportedMember) => CheckedDaemon | undefined;
  readonly versionMatrix: VersionMatrix;
  readonly hasAllMasters: boolean;
}

export interface Origin {
  readonly role: ImportedRole;
  /** Undefined for a span outside any setting. */
  readonly key: Key | undefined;
  readonly setting: SettingSyntax | undefined;
  /** The daemons that have this setting, or else all of the role. */
  readonly members: readonly ImportedMember[];
}

/** `nodes` are those that a finding names. Undefined only if the cluster has no role. */
export function originOf(
  span: Span,
  file: FileSyntax,
  imported: Imported,
  nodes: readonly string[] = [],
): Origin | undefined {
  const { roles, external } = imported.cluster;
  const [, declaration, ...inner] = syntaxAt(file, span.start);
  const setting = inner.findLast((syntax) => syntax.kind === "setting");

  // The roles follow the external ensembles, in the order of their declarations.
  const position = file.declarations.filter(isRole).findIndex((each) => each === declaration);
  const role = roles[position - external.length];
  if (role === undefined) {
    const ofUrl = originOfServers(external[position]?.servers ?? [], roles);
    if (ofUrl !== undefined) return ofUrl;
    const program = declaration?.kind === "cluster" ? setting?.key.text : undefined;
    const versioned = roles.find(({ members }) => members[0]?.daemon.target.program === program);
    return versioned === undefined ? originOfAddress(span, roles, nodes) : wholeRole(versioned);
  }

  const named = onNodes(role.members, nodes);
  const members = named.length > 0 ? named : role.members;
  if (setting === undefined) return { ...wholeRole(role), members };
  const section = inner.findLast((syntax) => syntax.kind === "section");
  const key: Key = section === undefined ? setting.key.text : [section.key.text, setting.key.text];
  return { role, key, setting, members: membersWith(key, setting, members, role, imported.settings) };
}

function wholeRole(role: ImportedRole): Origin {
  return { role, key: undefined, setting: undefined, members: role.members };
}

function onNodes(members: readonly ImportedMember[], nodes: readonly string[]): readonly ImportedMember[] {
  const names = new Set(nodes);
  return members.filter(({ node }) => names.has(node.name));
}

/** Narrows the members to those that have the setting, and then to those with its value, as long as any are left. */
function membersWith(
  key: Key,
  setting: SettingSyntax,
  members: readonly ImportedMember[],
  role: ImportedRole,
  settings: DaemonSettings,
): readonly ImportedMember[] {
  const name = [key].flat().join(" ");
  const written = setting.value === undefined ? "" : spanText(setting.value.span);
  const hasKey = ({ daemon }: ImportedMember): boolean => settings.get(daemon)?.has(name) === true;
  const hasValue = ({ daemon }: ImportedMember): boolean => {
    const value = settings.get(daemon)?.get(name);
    return value !== undefined && writeValue(value) === written;
  };
  // The nodes that a finding names can be those that lack the setting.
  const withKey = (members.some(hasKey) ? members : role.members).filter(hasKey);
  return [withKey.filter(hasValue), withKey].find(({ length }) => length > 0) ?? members;
}

/** Finds the URL that an external ensemble was imported from. Other URLs can have some of the same servers. */
function originOfServers(servers: readonly string[], roles: readonly ImportedRole[]): Origin | undefined {
  if (servers.length === 0) return undefined;
  for (const role of roles) {
    for (const member of role.members) {
      const { options } = member.daemon;
      const key = ["zk", "master"].find((name) =>
        isSameList(splitZkUrl(options.get(name)?.text)?.servers ?? [], servers),
      );
      if (key !== undefined) return { role, key, setting: undefined, members: [member] };
    }
  }
  return undefined;
}

/** Import moves an address out of its option, to a node or to an external ensemble. This finds the option again. */
function originOfAddress(span: Span, roles: readonly ImportedRole[], nodes: readonly string[]): Origin | undefined {
  const written = spanText(span).replaceAll('"', "");
  for (const role of roles) {
    for (const member of nodes.length > 0 ? onNodes(role.members, nodes) : role.members) {
      // The declaration of several nodes has a range instead of their addresses.
      const address = nodes.length > 0 ? (member.node.address ?? written) : written;
      const options = [...member.daemon.options];
      const [key] =
        options.find(([, { text }]) => text === address) ??
        options.find(([, { text }]) => text?.includes(address)) ??
        [];
      if (key !== undefined) return { role, key, setting: undefined, members: [member] };
    }
  }
  return roles[0] && wholeRole(roles[0]);
}

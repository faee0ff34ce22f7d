// Replaces placeholders such as `{release}` and `{setting:work_dir}` in the paths and commands of manifests.
import { memoizeText } from "../../support/memoize.ts";
import { entryForVersion } from "../catalog/version.ts";
import { membersOn, settingOf, type Cluster, type Member } from "../model/cluster.ts";
import { launchOf } from "../model/launch.ts";
import { instanceSuffix, layoutOf } from "../model/layout-of.ts";
import { serviceUser } from "../model/service-user.ts";
import { installationOf, type Installation } from "./installation.ts";
import { ipv4Of } from "../model/network/loopback.ts";

const placeholders = new Map<string, (installation: Installation) => string | undefined>([
  ["instance", ({ member }) => instanceSuffix(member.role.instance)],
  ["service", ({ layout }) => layout.service.name],
  ["node", ({ member }) => member.node.name],
  ["libmesos", ({ cluster, member }) => libmesosOn(cluster, member)],
  ["ipv4", ({ member: { node } }) => ipv4Of(node)],
  ["release", ({ member }) => member.release],
  ["prefix", prefixOf],
  ["executable", ({ member }) => launchOf(member)?.executable],
  ["config_file", ({ member }) => launchOf(member)?.config_file],
  ["role", ({ member }) => member.role.name],
  ["user", ({ member, layout }) => serviceUser(member, layout)],
]);

export function placeholderText(name: string, installation: Installation): string | undefined {
  if (!name.startsWith("setting:")) return placeholders.get(name)?.(installation);
  const text = settingOf(installation.member, name.slice("setting:".length))?.text;
  return text === "" ? undefined : text;
}

/** Where a tarball is unpacked. */
export function prefixOf({ member, layout }: Installation): string | undefined {
  const { prefix, version, release } = member;
  return prefix ?? entryForVersion(layout.prefix ?? [], version)?.path.replaceAll("{release}", release);
}

/** The path of the Mesos library on the same node. Packages install it on the loader's search path instead. */
function libmesosOn(cluster: Cluster, { node }: Member): string | undefined {
  const mesos = membersOn(cluster, node).find((member) => layoutOf(member)?.libmesos !== undefined);
  return mesos && fillPlaceholders(layoutOf(mesos)?.libmesos ?? "", installationOf(cluster, mesos));
}

/** Like `fillPlaceholders`, but a trailing slash in a setting does not result in a double slash. */
export function fillPath(path: string, installation: Installation): string {
  return fillPlaceholders(path, installation).replace(/\/{2,}/g, "/");
}

/** Placeholders without a value become empty. */
export function fillPlaceholders(text: string, installation: Installation): string {
  let filled = "";
  for (const { literal, name } of partsOf(text))
    filled += name === undefined ? literal : literal + (placeholderText(name, installation) ?? "");
  return filled;
}

export function placeholdersKnown(text: string, installation: Installation): boolean {
  return partsOf(text).every(({ name }) => name === undefined || placeholderText(name, installation) !== undefined);
}

/** Each part is literal text, and the placeholder after it. Cached, because every node fills the same strings. */
const partsOf = memoizeText((text): readonly { readonly literal: string; readonly name: string | undefined }[] => {
  const pieces = text.split(/\{([\w:.-]+)\}/);
  return pieces.flatMap((literal, index) => (index % 2 === 0 ? [{ literal, name: pieces[index + 1] }] : []));
});

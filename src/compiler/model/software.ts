// Determines where `install = true` gets the software of a service.
import type { Text } from "../../support/secret.ts";
import { entryForVersion } from "../catalog/version.ts";
import type { Member } from "./cluster.ts";
import { layoutOf } from "./layout-of.ts";
import { daemonTitle } from "./role-title.ts";

export interface Tarball {
  /** `ZooKeeper 3.9.7` */
  readonly title: string;
  /** The directory in the tarball. The file is NAME.tar.gz. */
  readonly name: string;
  /** The URL of the file, or "" if `path` is set. */
  readonly url: string;
  /** Where to try first, or "". Apache throttles its archive, but its download site has only current versions. */
  readonly firstUrl: string;
  /** The file or its directory on the controller. */
  readonly path: string;
  /** "" if the checksum is in the .sha512 file next to the tarball. */
  readonly sha512: string;
  /** The directory on the host. */
  readonly prefix: string;
}

export interface DaemonSoftware {
  readonly packages: readonly string[];
  readonly command: Text;
  readonly tarball: Tarball | undefined;
}

/** A role's command replaces the target's packages and its tarball. A role's packages are added to them. */
export function daemonSoftware(member: Member): DaemonSoftware {
  const [packages, command] = [namedPackages(member), member.software?.command ?? ""];
  if (command !== "") return { packages, command, tarball: undefined };
  return { packages: [...(layoutOf(member)?.packages ?? []), ...packages], command, tarball: tarballOf(member) };
}

export function namedPackages(member: Member): readonly string[] {
  return textOf(member, "packages").split(",").filter(Boolean);
}

function tarballOf(member: Member): Tarball | undefined {
  const { download, prefix = [] } = layoutOf(member) ?? {};
  const fill = (text: string): string => text.replaceAll("{release}", member.release);
  const usual = entryForVersion(prefix, member.version)?.path;
  if (download === undefined || usual === undefined) return undefined;
  const suffix = download.suffixes?.[member.release] ?? "";
  const name = fill(usual).replace(/.*\//, "") + suffix;
  const [path, mirror] = [member.software?.tarball ?? "", textOf(member, "mirror")];
  const urlAt = (site: string | undefined): string =>
    site === undefined || path !== ""
      ? ""
      : `${site.replace(/\/+$/, "")}/${fill(download.directory)}${suffix}/${name}.tar.gz`;
  return {
    title: daemonTitle(member),
    name,
    url: urlAt(mirror || download.mirror),
    firstUrl: mirror === "" ? urlAt(download.current) : "",
    path,
    sha512: textOf(member, "sha512").toLowerCase(),
    prefix: (member.prefix ?? fill(usual)).replace(/\/+$/, ""),
  };
}

function textOf({ software }: Member, key: string): string {
  return software?.written.get(key)?.text ?? "";
}

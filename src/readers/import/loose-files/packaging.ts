// Removes the assumption that a package is installed from a server that was read at the package's paths.
import { layoutsOf } from "../../hosts/layouts/layouts.ts";
import type { ImportedDaemon } from "../nodes/imported-node.ts";

/** Only a start file proves how a server is installed. The tarball has every version and feature. */
export function withoutPackage(daemon: ImportedDaemon): ImportedDaemon {
  const { target, container, definedIn, layout, hasPlatformVersion } = daemon;
  const tarball = layoutsOf(target).find(({ packaging }) => packaging === "tarball");
  const isAssumed = container === undefined && definedIn === undefined && layout.ofPlatform === true;
  if (tarball === undefined || !isAssumed) return daemon;
  const version = hasPlatformVersion ? undefined : daemon.version;
  return { ...daemon, ...tarball, isPackagingKnown: false, version, hasPlatformVersion: false };
}

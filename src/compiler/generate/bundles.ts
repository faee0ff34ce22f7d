// Node-level files: named bundles of files that belong to the node, and not to the configuration of a daemon.
import { bundleId, type BundleRecord, type FileDigests } from "../record/record.ts";
import { backupBundles } from "./backup.ts";
import { fileDrafts, type BundleDraft } from "./bundle-draft.ts";
import type { Draft } from "./daemon-files.ts";
import { firewallBundles } from "./firewall.ts";
import type { Installation } from "./installation.ts";
import type { Bundle } from "./tree.ts";

/** Each source returns its bundles for the node that runs these services. */
const sources: readonly ((installed: readonly Installation[]) => readonly BundleDraft[])[] = [
  backupBundles,
  firewallBundles,
];

export function bundlesOn(installed: readonly Installation[]): readonly Bundle[] {
  return sources
    .flatMap((source) => source(installed))
    .map(({ name, service, settings, onChange, libraries }) => ({ name, service, settings, onChange, libraries }));
}

export function bundleDrafts(installed: readonly Installation[]): readonly Draft[] {
  return sources.flatMap((source) => source(installed)).flatMap(fileDrafts);
}

/** Without a digest in `digests`, the files of a record are unknown. */
export function bundleRecord({ name, service, settings }: Bundle, digests: FileDigests): BundleRecord {
  return { name, service, settings, files: digests.get(bundleId(name)) };
}

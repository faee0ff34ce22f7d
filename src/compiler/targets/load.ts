// Loads the built-in targets and those in the directories given with `--targets`.
import type { Disk } from "../../support/disk.ts";
import { trimTrailingSlashes } from "../../support/trailing-slashes.ts";
import { diagnose, type Diagnostic } from "../diagnostics/code.ts";
import { targetInvalid } from "./codes.ts";
import { linkTargets } from "./link.ts";
import type { Targets } from "./target.ts";
import type { RawTargets } from "./target-files.ts";

export interface LoadedTargets {
  /** Excludes targets with errors. */
  readonly targets: Targets;
  readonly diagnostics: readonly Diagnostic[];
}

/** Built-in targets are validated by a test, not here: loading ajv takes longer than a small compile. */
export async function loadTargets(disk: Disk, folders: readonly string[], builtin: RawTargets): Promise<LoadedTargets> {
  if (folders.length === 0) return { targets: linkTargets(builtin), diagnostics: [] };
  const [{ readTargetFolder }, { existingTargets, validateTargets }] = await Promise.all([
    import("./read-folder.ts"),
    import("./validate/validate-targets.ts"),
  ]);
  const diagnostics: Diagnostic[] = [];
  let all = builtin;
  let targets = linkTargets(builtin);
  for (const folder of folders) {
    const uri = trimTrailingSlashes(folder);
    const raw = readTargetFolder(disk, folder, uri);
    if ([raw.targets, raw.platforms, raw.variables, raw.shapes, raw.clients].every(({ length }) => length === 0)) {
      const source = { uri, name: uri, text: "" };
      const problem = `directory ${uri} contains no target: expected target.json, */target.json, platforms/*.json, clients/*.json or shapes/*.json`;
      diagnostics.push(diagnose(targetInvalid, { source, start: 0, end: 0 }, { problem }));
    }
    const { valid, diagnostics: errors } = validateTargets(raw, existingTargets(targets, all.shapes));
    diagnostics.push(...errors);
    all = {
      targets: [...all.targets, ...valid.targets],
      platforms: [...all.platforms, ...valid.platforms],
      variables: [...all.variables, ...valid.variables],
      shapes: [...all.shapes, ...valid.shapes],
      clients: [...all.clients, ...valid.clients],
      guard: builtin.guard,
      log: builtin.log,
      backup: builtin.backup,
      firewall: builtin.firewall,
    };
    targets = linkTargets(all);
  }
  return { targets, diagnostics };
}

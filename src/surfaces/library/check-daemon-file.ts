// The part of the library's `check` for a daemon's own file. It is loaded only if the input isn't a cluster file.
import { dirname, relative, resolve } from "node:path";
import { diagnosticsJson } from "../../compiler/diagnostics/formats/json.ts";
import { settingsOf, targetsOf, type AnalysisRequest } from "../../compiler/workspace/workspace.ts";
import { userFilesOn } from "../../readers/import/loose-files/disk-files.ts";
import { withOperands } from "../../readers/import/loose-files/user-files.ts";
import { showSkipped } from "../../readers/import/loose-files/skipped-input.ts";
import { lint, type LintInput } from "../../readers/lint/lint.ts";
import { keepVerifiedLintFixes } from "../../readers/lint/verify-fixes.ts";
import type { CheckResult } from "./check-result.ts";

export async function checkDaemonFile(request: AnalysisRequest, text: string): Promise<CheckResult> {
  const { disk, file, folder } = request;
  const [path, name] = file === "-" ? [resolve(folder, "stdin"), "<stdin>"] : [resolve(folder, file), file];
  const displayPath = (other: string): string => (other === path ? name : relative(folder, other));
  const { targets, diagnostics: inTargets } = await targetsOf(request);
  const settings = await settingsOf(disk, dirname(path), folder);
  const input: LintInput = {
    files: [path],
    folders: [],
    disk: withOperands({ ...userFilesOn(disk), displayPath }, new Map([[path, text]])),
    targets,
    stated: new Map(),
    settingsFor: () => settings,
  };
  const found = lint(input);
  const { diagnostics, suppressed, counts } = diagnosticsJson([
    ...inTargets,
    ...settings.diagnostics,
    ...keepVerifiedLintFixes(input, found),
  ]);
  const skipped = found.skipped.map((each) => showSkipped(each, displayPath));
  const ok = counts.errors === 0 && found.clusters.length > 0;
  return { diagnostics, suppressed, ...(skipped.length > 0 && { skipped }), ok };
}

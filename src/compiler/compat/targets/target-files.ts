// For custom targets that were written for mesosc 0.4 and earlier: applies target-format.ts to their files.
// Validation and linking each parse those files, and both accept only the current format.
import type { ParsedJson } from "../../targets/parse-json.ts";
import type { RawTarget } from "../../targets/target-files.ts";
import type { Source } from "../../text/source.ts";
import { upgradeManifest, upgradeOptions } from "./target-format.ts";

/** For validation. `legacyNames` lets errors in renamed keys point to the key in the source. */
export function upgradeParsedFile(json: ParsedJson, schema: string): ParsedJson {
  if (schema === "options") return { ...json, value: upgradeOptions(json.value) };
  if (schema !== "program") return json;
  const legacyNames = { transport: "delivery", propertyTransport: "propertyDelivery", alters: "loses" };
  return { ...json, value: upgradeManifest(json.value), legacyNames };
}

interface TargetFiles {
  readonly targets: readonly RawTarget[];
  readonly variables: readonly Source[];
}

/** For linking. The files must have passed validation. */
export function upgradeTargetFiles({ targets, variables }: TargetFiles): TargetFiles {
  return {
    targets: targets.map((target) => ({
      ...target,
      manifest: rewriteJson(target.manifest, upgradeManifest),
      options: target.options.map((file) => rewriteJson(file, upgradeOptions)),
    })),
    variables: variables.map((file) => rewriteJson(file, upgradeOptions)),
  };
}

function rewriteJson({ uri, name, text }: Source, convert: (json: unknown) => unknown): Source {
  return { uri, name, text: JSON.stringify(convert(JSON.parse(text))) };
}

// Turns a help that names one change into an edit of a `name=value` line, such as one in a zoo.cfg. Only editors offer it.
import { helpText, remediesOf, removedBy, type Change, type Help } from "../../compiler/diagnostics/advice.ts";
import { replaceText, type Fix } from "../../compiler/diagnostics/code.ts";
import type { ExistingFiles, Key } from "../../compiler/text/existing-files.ts";
import { spanText } from "../../compiler/text/source.ts";
import { addLine, removeLine } from "./line-fixes.ts";
import type { CheckedDaemon } from "./locate.ts";
import { placeOfSetting } from "./setting-places.ts";

/** `underlined` is the setting that the diagnostic is about. */
export function fixFromHelp(
  help: Help | undefined,
  underlined: Key | undefined,
  checkedDaemon: CheckedDaemon,
  files: ExistingFiles,
): Fix | undefined {
  if (helpText(help) === undefined) return undefined;
  if (removedBy(help) === "setting")
    return underlined === undefined ? undefined : removeSetting(underlined, checkedDaemon);
  const [change, other] = remediesOf(help).flat();
  const isOwnOption = change?.owner.kind === checkedDaemon.daemon.target.role && change.section === undefined;
  return isOwnOption && other === undefined ? changeOption(change, checkedDaemon, files) : undefined;
}

function removeSetting(key: Key, checkedDaemon: CheckedDaemon): Fix | undefined {
  const place = placeOfSetting(checkedDaemon, key);
  return place && removeLine(place, `Remove \`${spanText(place.name)}\``);
}

function changeOption({ key, value }: Change, checkedDaemon: CheckedDaemon, files: ExistingFiles): Fix | undefined {
  if (value === undefined) return removeSetting(key, checkedDaemon);
  // A secret or a placeholder becomes `…` (U+2026).
  const text = files.value(key, value);
  if (!/^[^\s\u2026]+$/.test(text) || files.name(key) === undefined) return undefined;
  const place = placeOfSetting(checkedDaemon, key);
  // A variable in another file can also be used by other settings.
  if (place !== undefined) return place.name.source === place.value.source ? replaceText(place.value, text) : undefined;
  // Only a zoo.cfg spells `dataDir` like this, and a server can't run without it.
  const anchor = placeOfSetting(checkedDaemon, "dataDir")?.name;
  return anchor !== undefined && spanText(anchor) === "dataDir" ? addLine(anchor, `${key}=${text}`) : undefined;
}

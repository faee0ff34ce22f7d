// Reports the variables that have no effect: misspelled ones, those of other tags or images, and those that a mounted file overrides.
//
// `ZOO_TICK_TIM: 3000` gives "the image zookeeper:3.9.3 ignores `ZOO_TICK_TIM`". `ImageFacts` is an entry of `images` in the
// daemon's target.yaml. Its `writes` has the files that the image generates from variables, starting with zoo.cfg.
import environmentUnknown from "../../../compiler/checks/options/environment-unknown.ts";
import { replaceText, type Diagnostic } from "../../../compiler/diagnostics/code.ts";
import { mistyped } from "../../../compiler/diagnostics/nearest.ts";
import { didYouMean } from "../../../compiler/diagnostics/wording.ts";
import { findOption } from "../../../compiler/link/roles/option-lookup.ts";
import type { DaemonTarget, ImageFacts } from "../../../compiler/targets/target.ts";
import { spanText } from "../../../compiler/text/source.ts";
import { memoize } from "../../../support/memoize.ts";
import { variablesOfImage } from "../../hosts/containers/containerized-service.ts";
import { factsOfTag, ignoresVariable, listLaterTags } from "../../hosts/containers/container-images.ts";
import { unknownMarker } from "../../hosts/syntax/shell-words.ts";
import { idFileOf, listVariableOf } from "../../import/loose-files/recognized-service.ts";
import type { ContainerSettings } from "../../import/loose-files/read-host.ts";
import { linesIn } from "../../import/loose-files/server-lines.ts";
import { finding } from "../finding.ts";
import { locateDaemon, locateNames, locateOption, type CheckedDaemon } from "../locate.ts";
import { optionNamed } from "../options.ts";
import { howToSet, spellVariable } from "../spelling.ts";
import { imageVariables } from "../variables.ts";
import { parseAnyList, translateList } from "./other-images.ts";
import { certaintyOf } from "../certainty.ts";
import { serverKey } from "../../../compiler/record/server-line.ts";

interface IgnoredVariable {
  readonly reason?: string;
  readonly intendedName?: string | undefined;
  /** Set if the variable only has to be renamed. That of another image can have a different syntax too. */
  readonly replacement?: string | undefined;
  readonly help: string | undefined;
  /** Whether the daemon would behave differently if the variable had its intended effect. */
  readonly matters: boolean;
  /** Set if the servers can't form their ensemble without it. */
  readonly isFatal?: true;
}

export function* checkIgnoredVariables(
  checkedDaemon: CheckedDaemon,
  image: ImageFacts,
  container: ContainerSettings,
): Iterable<Diagnostic> {
  const shown = checkedDaemon.daemon.container?.image.replaceAll(unknownMarker, "…") ?? "";
  const readByImage = variablesOfImage(image);
  for (const name of container.variables.keys()) {
    // The container's own start script may set or read this variable.
    const isForScript = checkedDaemon.host.uncertainties?.some(
      ({ settingsWritten, variablesRead }) => settingsWritten?.has(name) === true || variablesRead?.has(name) === true,
    );
    if (isForScript === true) continue;
    const ignored = ignoresVariable(image, name)
      ? explainOtherTag(checkedDaemon, name, image)
      : readByImage.has(name)
        ? explainMountedFile(checkedDaemon, name, image)
        : (explainOtherList(checkedDaemon, name, image) ?? explainUnknownVariable(checkedDaemon, name, image));
    if (ignored === undefined) continue;
    const span = locateNames(checkedDaemon, [name])?.name ?? locateDaemon(checkedDaemon);
    const { replacement } = ignored;
    yield finding(environmentUnknown, span, {
      fix: replacement !== undefined && spanText(span) === name ? replaceText(span, replacement) : undefined,
      message: `the image ${shown} ignores \`${name}\`${ignored.reason ?? ""}`,
      label: didYouMean(ignored.intendedName, "has no effect"),
      help: ignored.help,
      severity: ignored.isFatal === true ? "error" : ignored.matters ? "warning" : "information",
    });
  }
}

function explainOtherTag(checkedDaemon: CheckedDaemon, name: string, image: ImageFacts): IgnoredVariable {
  const { target, container } = checkedDaemon.daemon;
  const later = listLaterTags(container?.image ?? "", target);
  const reader = later.find((each) => readsVariable(factsOfTag(target, each), name));
  const upgrade = reader && `use a later tag that reads the variable, such as \`${reader}\``;
  const option = findIntendedOption(checkedDaemon, name, [image, ...target.images]);
  // A value that equals the image's default changes nothing, whether or not it is read.
  if (option === undefined)
    return { help: upgrade, matters: readVariable(checkedDaemon, name) !== image.environment?.[name] };
  const help = [instructionFor(checkedDaemon, name, option), upgrade]
    .filter((each) => each !== undefined)
    .join(", or ");
  return { help: help || undefined, matters: wouldChange(checkedDaemon, name, option) };
}

function readsVariable(image: ImageFacts | undefined, name: string): boolean {
  return !ignoresVariable(image, name) && (variablesOfImage(image).has(name) || hasOptionPrefix(image, name));
}

function hasOptionPrefix(image: ImageFacts | undefined, name: string): boolean {
  return image?.optionPrefix !== undefined && name.startsWith(image.optionPrefix);
}

/** The image writes its configuration only if there is none. */
function explainMountedFile(
  checkedDaemon: CheckedDaemon,
  name: string,
  image: ImageFacts,
): IgnoredVariable | undefined {
  const { host, daemon } = checkedDaemon;
  if (host.container?.mountsConfiguration !== true) return undefined;
  const [lines = [], ...others] = Object.values(image.writes ?? {});
  const isUsedBy = (texts: readonly string[]): boolean =>
    texts.some((text) => text.match(/\w+/g)?.includes(name) === true);
  // The mount replaces only zoo.cfg. A variable that also goes into another file, such as `myid`, still has an effect.
  if (!isUsedBy(lines) || isUsedBy(others.flat())) return undefined;
  // A switch is a yes-or-no variable that enables lines, so its value isn't that of an option.
  const option = image.switches?.includes(name) === true ? undefined : findIntendedOption(checkedDaemon, name, [image]);
  const lacksServers = name === listVariableOf(image) && linesIn(daemon.options).length === 0;
  const matters = option === undefined ? lacksServers : wouldChange(checkedDaemon, name, option);
  // The image also makes its user the owner of the directory that such a variable names.
  if (!matters && option !== undefined && optionNamed(daemon, option)?.type === "path") return undefined;
  return { reason: ", because its configuration file is mounted", help: "move the setting into that file", matters };
}

/** The list of servers under the name that another image reads, if the server has no other. */
function explainOtherList(checkedDaemon: CheckedDaemon, name: string, image: ImageFacts): IgnoredVariable | undefined {
  const { daemon, host } = checkedDaemon;
  const [own, text] = [listVariableOf(image), readVariable(checkedDaemon, name)];
  const isList = daemon.target.images.some((each) => listVariableOf(each) === name) && parseAnyList(text).length > 1;
  if (!isList || linesIn(daemon.options).length > 1 || host.container?.variables.has(own ?? "") === true)
    return undefined;
  if (certaintyOf(checkedDaemon, serverKey("N")) !== "known") return undefined;
  const translation = host.container?.mountsConfiguration === true ? undefined : translateList(text, image);
  return {
    reason: ", so the server runs standalone",
    intendedName: translation && own,
    help:
      own === undefined || translation === undefined
        ? "list the servers in a zoo.cfg that you mount, or use another image"
        : `set ${spellVariable(checkedDaemon, own, translation)} instead`,
    matters: true,
    isFatal: true,
  };
}

/** A variable of another image, a misspelled one, or one that is named after an option. */
function explainUnknownVariable(
  checkedDaemon: CheckedDaemon,
  name: string,
  image: ImageFacts,
): IgnoredVariable | undefined {
  const { daemon, host } = checkedDaemon;
  // Bitnami's images turn `ZOO_CFG_NAME` into an option. But `ZOO_CFG_EXTRA` is a variable of the official image.
  const isOption = hasOptionPrefix(image, name) && !name.endsWith("_EXTRA");
  const namesFile = image.fileSuffix !== undefined && name.endsWith(image.fileSuffix);
  // The image's start script validates the `variables` of each rule, if the rule's variable `if` is set. It therefore reads them.
  const isChecked = image.rules?.some((rule) => rule.if === name || rule.variables.includes(name)) === true;
  if (!/^ZOO/i.test(name) || isOption || namesFile || isChecked) return undefined;
  const owner = daemon.target.images.find((each) => variablesOfImage(each).has(name));
  const option = findIntendedOption(checkedDaemon, name, owner === undefined ? [] : [owner]);
  const readByImage = [...variablesOfImage(image)].filter((each) => !ignoresVariable(image, each));
  const intendedName = owner === undefined ? mistyped(name, readByImage) : equivalentOf(name, owner, image);
  const origin = owner?.names[0] === image.names[0] ? "another version" : `the image ${owner?.names[0] ?? ""}`;
  const belongs = owner && `the variable belongs to ${origin}`;
  if (intendedName !== undefined) {
    const isMissed = host.container?.variables.has(intendedName) === false;
    // A single server works without an ID.
    const isHarmless = intendedName === idFileOf(image)?.variable && linesIn(daemon.options).length < 2;
    const replacement = isMissed && owner === undefined ? intendedName : undefined;
    return {
      intendedName: isMissed ? intendedName : undefined,
      replacement,
      help: belongs,
      matters: isMissed && !isHarmless,
    };
  }
  // Only an image with `changes` is described tag by tag. Any other may read a variable that mesosc's data doesn't list.
  const matters = option !== undefined && image.changes !== undefined && wouldChange(checkedDaemon, name, option);
  if (matters) return { help: instructionFor(checkedDaemon, name, option) ?? belongs, matters };
  return owner && { help: belongs, matters };
}

function equivalentOf(name: string, owner: ImageFacts, image: ImageFacts): string | undefined {
  if (name === idFileOf(owner)?.variable) return idFileOf(image)?.variable;
  return name === listVariableOf(owner) ? listVariableOf(image) : undefined;
}

/** The option that one of the images sets from the variable, or else the one that the variable is named after. */
function findIntendedOption(
  { daemon: { target } }: CheckedDaemon,
  name: string,
  images: readonly ImageFacts[],
): string | undefined {
  for (const image of images) {
    const lines = Object.values(image.writes ?? {}).flat();
    const options = lines.filter((line) => line.includes(name)).map((line) => line.split("=")[0] ?? "");
    const option = options.find((each) => imageVariables(image, each).includes(name));
    if (option !== undefined && target.options.has(option)) return option;
  }
  return optionsByLetters(target).get(toLetters(name.replace(/^[^_]*_(?:CFG_)?/, "")));
}

/** Leaves out the settings that only mesosc or a start script has, such as `log_dir`. */
const optionsByLetters = memoize(
  ({ optionNames }: DaemonTarget): ReadonlyMap<string, string> =>
    new Map(optionNames.filter((name) => !name.includes("_")).map((name) => [toLetters(name), name])),
);

function toLetters(name: string): string {
  return name.toLowerCase().replaceAll(/[^a-z\d]/g, "");
}

function readVariable({ host }: CheckedDaemon, name: string): string {
  return host.container?.variables.get(name) ?? "";
}

/** False if the user sets the option in another way too, or if it has that value anyway. */
function wouldChange(checkedDaemon: CheckedDaemon, name: string, option: string): boolean {
  const { daemon, host } = checkedDaemon;
  const wanted = readVariable(checkedDaemon, name);
  const given = daemon.traced.properties.get(option)?.at(-1)?.text ?? daemon.options.get(option)?.text;
  const fallback = option === "dataLogDir" ? daemon.options.get("dataDir")?.text : optionNamed(daemon, option)?.default;
  const actual = given ?? fallback;
  const isSetOtherwise =
    host.container?.mountsConfiguration !== true && locateOption(checkedDaemon, option) !== undefined;
  return !isSetOtherwise && wanted !== "" && !wanted.includes(unknownMarker) && wanted !== String(actual);
}

/** Undefined if the daemon's version lacks the option. */
function instructionFor(checkedDaemon: CheckedDaemon, name: string, option: string): string | undefined {
  const { target, version = target.defaultRelease } = checkedDaemon.daemon;
  const facts = findOption(target, version, option)?.facts;
  const value = readVariable(checkedDaemon, name);
  const isShown = facts?.sensitive !== true && !value.includes(unknownMarker);
  return facts && howToSet(checkedDaemon, option, isShown ? value.replaceAll(/,\s+/g, ",") : "…");
}

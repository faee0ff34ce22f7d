// Reports the variables with which an image's scripts exit, or write a configuration that the daemon rejects.
import optionRequired from "../../../compiler/checks/options/option-required.ts";
import optionsDisagree from "../../../compiler/checks/options/options-disagree.ts";
import type { Code, Diagnostic } from "../../../compiler/diagnostics/code.ts";
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import { wrongType } from "../../../compiler/catalog/codes.ts";
import type { ImageFacts, StartRule, ValueForm } from "../../../compiler/targets/target.ts";
import { firstOfEach } from "../../../support/group-by.ts";
import { effectiveVariables, isSwitchOn } from "../../hosts/containers/containerized-service.ts";
import { ignoresVariable } from "../../hosts/containers/container-images.ts";
import { hasForm, splitList } from "../../hosts/containers/image-lists.ts";
import { listVariableOf } from "../../import/loose-files/recognized-service.ts";
import type { ContainerSettings } from "../../import/loose-files/read-host.ts";
import { linesIn } from "../../import/loose-files/server-lines.ts";
import type { VersionMatrix } from "../version-matrix.ts";
import { findFailingTags } from "../failing-versions.ts";
import { finding } from "../finding.ts";
import { locateDaemon, locateNames, type CheckedDaemon } from "../locate.ts";
import { isParsedKey, optionNamed } from "../options.ts";
import { spellVariable } from "../spelling.ts";
import { variablesFor } from "../variables.ts";
import { certaintyOfVariable } from "../certainty.ts";

interface Fault {
  readonly code: Code;
  /** The first one identifies the fault. The finding is at the first one that the files set. */
  readonly variables: readonly string[];
  readonly message: string;
  readonly help: string;
}

/** A container's environment with one tag of its image. */
interface Environment {
  readonly checkedDaemon: CheckedDaemon;
  readonly image: ImageFacts;
  /** Includes the image's defaults. */
  readonly values: ReadonlyMap<string, string>;
}

const containerExits = "the container exits at once";
/** A line of the image's template, such as `tickTime=$ZOO_TICK_TIME`. */
const optionFromVariable = /^([^=]+)=\$(\w+)$/;

export function* checkStartRules(
  checkedDaemon: CheckedDaemon,
  image: ImageFacts,
  container: ContainerSettings,
  versionMatrix: VersionMatrix,
): Iterable<Diagnostic> {
  for (const fault of firstOfEach(findFaults(checkedDaemon, image, container), identifyFault)) {
    const hasSameFault = (otherTag: ImageFacts): boolean =>
      Array.from(findFaults(checkedDaemon, otherTag, container), identifyFault).includes(identifyFault(fault));
    const { severity, affected } = findFailingTags(checkedDaemon.daemon, versionMatrix, hasSameFault);
    const span = locateNames(checkedDaemon, fault.variables)?.value ?? locateDaemon(checkedDaemon);
    yield finding(fault.code, span, { message: fault.message + affected, help: fault.help, severity });
  }
}

function identifyFault({ variables }: Fault): string | undefined {
  return variables[0];
}

function* findFaults(checkedDaemon: CheckedDaemon, image: ImageFacts, container: ContainerSettings): Iterable<Fault> {
  const environment = { checkedDaemon, image, values: effectiveVariables(image, container.variables) };
  const writesConfiguration = container.mountsConfiguration !== true;
  yield* checkRequiredSwitches(environment);
  for (const rule of image.rules ?? []) {
    // The scripts check some features only while they write the configuration.
    const applies = rule.if === undefined || (writesConfiguration && isSet(rule.if, environment));
    if (applies && isCheckable(rule, environment)) yield* checkRule(rule, environment);
  }
  // These come last, because only a variable's first fault is reported, and the scripts exit before the daemon starts.
  if (writesConfiguration && image.emptyVariables === "written") yield* checkEmptyValues(environment);
}

function* checkRequiredSwitches(environment: Environment): Iterable<Fault> {
  const switches = environment.image.requiresOneOf ?? [];
  const mayBeOn = (name: string): boolean =>
    isSwitchOn(readVariable(name, environment)) || isUnknown(name, environment);
  if (switches.length === 0 || switches.some(mayBeOn)) return;
  const message = `${containerExits} unless ${switches.map(quote).join(" or ")} is \`yes\``;
  yield { code: optionRequired, variables: switches, message, help: "set one of these variables" };
}

function isCheckable({ variables, must }: StartRule, environment: Environment): boolean {
  const { daemon, host } = environment.checkedDaemon;
  // In an ensemble, the checks of the IDs report a missing one with its number, unless a mount may have the file `myid`.
  const requiresId = must === "all-set" && variables.includes(variablesFor(daemon, "myid")[0] ?? "");
  if (requiresId && linesIn(daemon.options).length > 1 && host.container?.mountsIdFile !== true) return false;
  return !variables.some((name) => isUnknown(name, environment) || ignoresVariable(environment.image, name));
}

function checkRule(rule: StartRule, environment: Environment): Iterable<Fault> {
  if (typeof rule.must === "object") return requireForm(rule, rule.must, environment);
  return requirements[rule.must](rule, environment);
}

const requirements = {
  "any-set": requireAnySet,
  "all-set": requireAllSet,
  off: requireOff,
  differ: requireDifferent,
  "same-length": requireSameLength,
};

function* requireAnySet({ variables, example }: StartRule, environment: Environment): Iterable<Fault> {
  if (variables.some((name) => readVariable(name, environment) !== "")) return;
  const [first = ""] = variables;
  const message = `${containerExits} unless ${variables.map(quote).join(" or ")} is set`;
  const help = `set ${spellVariable(environment.checkedDaemon, first, example ?? "…")}`;
  yield { code: optionRequired, variables, message, help };
}

function* requireAllSet(rule: StartRule, environment: Environment): Iterable<Fault> {
  const unset = rule.variables.filter((name) => readVariable(name, environment) === "");
  if (unset.length === 0) return;
  const requiredBy = rule.if ?? rule.variables[0] ?? "";
  const missing = quoteAll(unset);
  const message = `${containerExits}, because ${quote(requiredBy)} requires ${missing}`;
  yield { code: optionRequired, variables: [...unset, requiredBy], message, help: `set ${missing}` };
}

function* requireOff(rule: StartRule, environment: Environment): Iterable<Fault> {
  const [first = ""] = rule.variables;
  if (!isSwitchOn(readVariable(first, environment))) return;
  const requiredBy = rule.if ?? first;
  const message = `${containerExits}, because ${quote(requiredBy)} requires that ${quoteAll(rule.variables)} is off`;
  const help = `set ${spellVariable(environment.checkedDaemon, first, "no")}`;
  yield { code: optionRequired, variables: [first, requiredBy], message, help };
}

function* requireDifferent({ variables }: StartRule, environment: Environment): Iterable<Fault> {
  const values = variables.map((name) => readVariable(name, environment));
  if (new Set(values).size === values.length) return;
  const message = `${containerExits}, because ${quoteAll(variables)} are both ${values[0]}`;
  yield { code: optionsDisagree, variables, message, help: "change one of these variables" };
}

function* requireSameLength({ variables }: StartRule, environment: Environment): Iterable<Fault> {
  const { image } = environment;
  const serverListSyntax = image.lists?.[listVariableOf(image) ?? ""] ?? { separators: "," };
  const lengths = variables.map(
    (name) => splitList({ text: readVariable(name, environment) }, serverListSyntax).length,
  );
  if (new Set(lengths).size <= 1) return;
  const numbers = formatList(lengths.map(String));
  const message = `${containerExits}, because ${quoteAll(variables)} have different numbers of entries, ${numbers}`;
  yield { code: optionsDisagree, variables, message, help: "give the lists the same length" };
}

function* requireForm({ variables }: StartRule, form: ValueForm, environment: Environment): Iterable<Fault> {
  for (const name of variables) {
    const value = readVariable(name, environment);
    if (value === "" || hasForm(value, form)) continue;
    const message = `${containerExits}, because ${quote(value)} is not valid for ${quote(name)}`;
    yield { code: wrongType, variables: [name], message, help: `use ${form.means}` };
  }
}

function* checkEmptyValues({ checkedDaemon, image, values }: Environment): Iterable<Fault> {
  const { title } = checkedDaemon.daemon.target;
  for (const line of Object.values(image.writes ?? {}).flat()) {
    const [, option = "", name = ""] = optionFromVariable.exec(line) ?? [];
    if (values.get(name) !== "" || !rejectsEmptyValue(checkedDaemon, option)) continue;
    const message = `${quote(name)} is empty, so the image writes \`${option}=\`, and ${title} doesn't start`;
    yield { code: wrongType, variables: [name], message, help: "set a value, or remove the variable" };
  }
}

function rejectsEmptyValue({ daemon }: CheckedDaemon, option: string): boolean {
  if (!isParsedKey(daemon.target, option)) return false;
  const isNumber = ["integer", "duration", "port"].includes(optionNamed(daemon, option)?.type ?? "");
  // Only some versions reject an empty value for the other booleans.
  return isNumber || option === "standaloneEnabled";
}

function readVariable(name: string, { values }: Environment): string {
  return values.get(name) ?? "";
}

function isSet(name: string, environment: Environment): boolean {
  const value = readVariable(name, environment);
  const isSwitch = environment.image.switches?.includes(name) === true;
  return isSwitch ? isSwitchOn(value) : value !== "";
}

function isUnknown(name: string, environment: Environment): boolean {
  // The shell that runs Compose can supply a value that the files lack.
  const mayBeInherited = environment.checkedDaemon.host.compose?.unsetVariables.has(name) === true;
  return mayBeInherited || certaintyOfVariable(environment.checkedDaemon.host, name) === "unknown";
}

function quote(text: string): string {
  return `\`${text}\``;
}

function quoteAll(names: readonly string[]): string {
  return formatList(names.map(quote));
}

// Reports the variables with which an image's scripts exit, or write a configuration that the daemon rejects.
import optionRequired from "../../../compiler/checks/options/option-required.ts";
import optionsDisagree from "../../../compiler/checks/options/options-disagree.ts";
import type { Code, Diagnostic } from "../../../compiler/diagnostics/code.ts";
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import { wrongType } from "../../../compiler/catalog/codes.ts";
import type { ImageFacts, StartRule } from "../../../compiler/targets/target.ts";
import { firstOfEach } from "../../../support/group-by.ts";
import { effectiveVariables, isSwitchOn } from "../../hosts/containers/contained-service.ts";
import { ignoresVariable } from "../../hosts/containers/container-images.ts";
import { hasForm, splitList } from "../../hosts/containers/image-lists.ts";
import { unknownText } from "../../hosts/syntax/shell-words.ts";
import { listVariableOf } from "../../import/plain/known-service.ts";
import type { PlainContainer } from "../../import/plain/read-host.ts";
import type { Assumptions } from "../assumptions.ts";
import { judgeTags } from "../failing-versions.ts";
import { finding } from "../finding.ts";
import { locateDaemon, locateNames, type Subject } from "../locate.ts";
import { isParsedKey, optionNamed } from "../options.ts";
import { spellVariable } from "../spelling.ts";

interface Fault {
  readonly code: Code;
  /** The first one identifies the fault. The finding is at the first one that the files set. */
  readonly variables: readonly string[];
  readonly message: string;
  readonly help: string;
}

export function* brokenStartRules(
  subject: Subject,
  image: ImageFacts,
  container: PlainContainer,
  assumptions: Assumptions,
): Iterable<Diagnostic> {
  const faultsWith = (facts: ImageFacts): readonly Fault[] => [...findFaults(subject, facts, container)];
  for (const { code, variables, message, help } of firstOfEach(faultsWith(image), (each) => each.variables[0])) {
    const { severity, affected } = judgeTags(subject.daemon, assumptions, (facts) =>
      faultsWith(facts).some((other) => other.variables[0] === variables[0]),
    );
    const span = locateNames(subject, variables)?.value ?? locateDaemon(subject);
    yield finding(code, span, { message: message + affected, help, severity });
  }
}

function* findFaults(subject: Subject, image: ImageFacts, container: PlainContainer): Iterable<Fault> {
  const values = effectiveVariables(image, container.variables);
  // The environment in which Compose runs can have such a variable.
  const isUnknown = (name: string): boolean =>
    values.get(name)?.includes(unknownText) === true || subject.host.compose?.unsetVariables.has(name) === true;
  const isOn = (name: string): boolean => isSwitchOn(values.get(name) ?? "");
  const isSet = (name: string): boolean =>
    image.switches?.includes(name) === true ? isOn(name) : (values.get(name) ?? "") !== "";
  const { requiresOneOf: switches = [], rules = [] } = image;
  if (switches.length > 0 && !switches.some((name) => isOn(name) || isUnknown(name))) {
    const message = `the container exits at once unless ${switches.map(quote).join(" or ")} is \`yes\``;
    yield { code: optionRequired, variables: switches, message, help: "set one of these variables" };
  }
  for (const rule of rules) {
    // The scripts check some features only while they write the configuration.
    const applies = rule.if === undefined || (isSet(rule.if) && container.mountsConfiguration !== true);
    if (applies && !rule.variables.some((name) => isUnknown(name) || ignoresVariable(image, name)))
      yield* checkRule(rule, values, subject, image);
  }
  if (image.emptyVariables === "written" && container.mountsConfiguration !== true)
    yield* emptyValues(values, subject, image);
}

function* checkRule(
  rule: StartRule,
  values: ReadonlyMap<string, string>,
  subject: Subject,
  image: ImageFacts,
): Iterable<Fault> {
  const { variables, must } = rule;
  const readVariable = (name: string): string => values.get(name) ?? "";
  const unset = variables.filter((name) => readVariable(name) === "");
  const [first = ""] = variables;
  const all = formatList(variables.map(quote));
  const exits = "the container exits at once";
  if (must === "any-set" && unset.length === variables.length) {
    const message = `${exits} unless ${variables.map(quote).join(" or ")} is set`;
    yield {
      code: optionRequired,
      variables,
      message,
      help: `set ${spellVariable(subject, first, rule.example ?? "…")}`,
    };
  } else if (must === "all-set" && unset.length > 0) {
    const missing = formatList(unset.map(quote));
    const message = `${exits}, because ${quote(rule.if ?? first)} requires ${missing}`;
    yield { code: optionRequired, variables: [...unset, rule.if ?? first], message, help: `set ${missing}` };
  } else if (must === "off" && isSwitchOn(readVariable(first))) {
    const message = `${exits}, because ${quote(rule.if ?? first)} requires that ${all} is off`;
    const help = `set ${spellVariable(subject, first, "no")}`;
    yield { code: optionRequired, variables: [first, rule.if ?? first], message, help };
  } else if (must === "differ" && new Set(variables.map(readVariable)).size < variables.length) {
    const message = `${exits}, because ${all} are both ${readVariable(first)}`;
    yield { code: optionsDisagree, variables, message, help: "change one of these variables" };
  } else if (must === "same-length") {
    const syntax = image.lists?.[listVariableOf(image) ?? ""] ?? { separators: "," };
    const lengths = variables.map((name) => String(splitList({ text: readVariable(name) }, syntax).length));
    const message = `${exits}, because ${all} have different numbers of entries, ${formatList(lengths)}`;
    if (new Set(lengths).size > 1)
      yield { code: optionsDisagree, variables, message, help: "give the lists the same length" };
  } else if (typeof must === "object") {
    for (const name of variables.filter((each) => readVariable(each) !== "" && !hasForm(readVariable(each), must))) {
      const message = `${exits}, because \`${readVariable(name)}\` is not valid for ${quote(name)}`;
      yield { code: wrongType, variables: [name], message, help: `use ${must.means}` };
    }
  }
}

function* emptyValues(values: ReadonlyMap<string, string>, { daemon }: Subject, image: ImageFacts): Iterable<Fault> {
  for (const line of Object.values(image.writes ?? {}).flat()) {
    const [, option = "", name = ""] = /^([^=]+)=\$(\w+)$/.exec(line) ?? [];
    if (values.get(name) !== "" || !isParsedKey(daemon.target, option)) continue;
    const isNumber = ["integer", "duration", "port"].includes(optionNamed(daemon, option)?.type ?? "");
    // Only some versions reject an empty value for the other booleans.
    if (!isNumber && option !== "standaloneEnabled") continue;
    const message = `${quote(name)} is empty, so the image writes \`${option}=\`, and ${daemon.target.title} doesn't start`;
    yield { code: wrongType, variables: [name], message, help: "set a value, or remove the variable" };
  }
}

function quote(name: string): string {
  return `\`${name}\``;
}

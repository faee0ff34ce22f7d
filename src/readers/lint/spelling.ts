// Writes a setting in the syntax of a user's files: a property, a variable, a flag, or a file named after the option.
import type { Option } from "../../compiler/catalog/option.ts";
import { printValue, readText } from "../../compiler/catalog/types.ts";
import { memoize } from "../../support/memoize.ts";
import { mask } from "../../support/secret.ts";
import { ignoresVariable } from "../hosts/containers/container-images.ts";
import { nameOf } from "../hosts/files/node-files.ts";
import type { ImportedDaemon } from "../import/nodes/imported-node.ts";
import {
  findOptionSetting,
  locateNames,
  locateOption,
  locatePortInServerLine,
  type CheckedDaemon,
  type UserSetting,
} from "./locate.ts";
import { isSystemProperty, optionNamed } from "./options.ts";
import { usesJavaProperties } from "./values.ts";
import { imageOf, variablesFor } from "./variables.ts";

/** `value` is in the daemon's notation. The result is a noun, such as `` `tickTime=2000` ``. */
export function spellSetting(checkedDaemon: CheckedDaemon, option: string, value: string): string {
  // An option that differs from the port after `;` would stop the server.
  if (locatePortInServerLine(checkedDaemon, option) !== undefined) return `\`${value}\` in the server lines`;
  const form = formOf(checkedDaemon, option, value);
  switch (form.kind) {
    case "file":
      return value === "…" ? `the file \`${form.name}\`` : `\`${value}\` in the file \`${form.name}\``;
    case "variable":
      return spellVariable(checkedDaemon, form.name, value);
    case "line":
      return `\`${form.prefix ?? ""}${form.name}=${value}\`${form.within === undefined ? "" : ` in ${form.within}`}`;
  }
}

/** An instruction, such as ``set `tickTime=2000` `` or ``write 2 into `quorum` ``. */
export function howToSet(checkedDaemon: CheckedDaemon, option: string, value: string): string {
  const ownFile = findOwnFile(checkedDaemon.daemon, option);
  if (ownFile !== undefined) return `write \`${value}\` into a new file, \`${ownFile}\``;
  const { kind, name } = formOf(checkedDaemon, option, value);
  if (kind !== "file")
    return `set ${spellSetting(checkedDaemon, option, value)}${remindOfKeptConfiguration(checkedDaemon)}`;
  const isNew = locateOption(checkedDaemon, option) === undefined;
  return `write ${/^\d+$/.test(value) ? value : `\`${value}\``} into ${isNew ? "a file named " : ""}\`${name}\``;
}

/** Chronos derives `zk_hosts` from /etc/mesos/zk. Mesos needs its URL in that file, so a new value needs a file of its own. */
function findOwnFile({ layout, options, realPathOf }: ImportedDaemon, option: string): string | undefined {
  const { file = "" } = options.get(option) ?? {};
  const isDerived = layout.implied?.some(
    (each) => each.option === option && each.as !== undefined && realPathOf?.(each.path) === file,
  );
  const directory = layout.files.find((each) => each.layout === "file-per-option");
  return isDerived === true && directory !== undefined ? `${directory.path}/${option}` : undefined;
}

/** Continues an instruction to change a variable, which has no effect on a file that a volume has kept. */
export function remindOfKeptConfiguration({ host }: CheckedDaemon): string {
  const path = host.container?.keptConfiguration;
  return path === undefined
    ? ""
    : `, and delete \`${path}\` from its volume, because the image doesn't rewrite that file`;
}

/** Whether the image has no variable through which the option can be set. */
export function needsMount(checkedDaemon: CheckedDaemon, option: string): boolean {
  return formOf(checkedDaemon, option, "…").within === mountedFile;
}

const mountedFile = "a mounted configuration file";

/** Follows the style of a Compose service's `environment`, which is a list or a map. */
export function spellVariable(checkedDaemon: CheckedDaemon, name: string, value: string): string {
  const { fileKind } = checkedDaemon.host;
  if (fileKind === "script") return `\`-e ${name}=${/^[\w.,:/@%+=\u2026-]*$/.test(value) ? value : `'${value}'`}\``;
  if (fileKind === "manifest") {
    // A variable that `envFrom` takes from a ConfigMap is a key.
    const key = locateNames(checkedDaemon, [name])?.name;
    const isKey = key !== undefined && /^["']?:/.test(key.source.text.slice(key.end, key.end + 2));
    return isKey ? `\`${name}: "${value}"\`` : `\`- name: ${name}\` with \`value: "${value}"\``;
  }
  if (checkedDaemon.host.compose?.listsVariables !== false) return `\`${name}=${value}\``;
  // Compose rejects YAML's booleans.
  const needsQuotes = /^(?:true|false|yes|no)$|^[*[{]/.test(value);
  return `\`${name}: ${needsQuotes ? `"${value}"` : value}\``;
}

/** The name under which the user sets the option, such as `ZOO_TICK_TIME`. */
export function spellName(checkedDaemon: CheckedDaemon, option: string): string {
  // A Boolean value fits every kind of variable, so `imageForm` excludes none.
  return formOf(checkedDaemon, option, "true").name;
}

interface Form {
  readonly kind: "file" | "variable" | "line";
  readonly name: string;
  /** What precedes the name, such as `-Dzookeeper.`. */
  readonly prefix?: string;
  /** Where a line belongs, if the user's files have no obvious place for it. */
  readonly within?: string;
}

/** How the user has written the option, or else how to add it in the style of the other options. */
function formOf(checkedDaemon: CheckedDaemon, option: string, value: string): Form {
  const { daemon, host } = checkedDaemon;
  const userSetting = findOptionSetting(daemon, option);
  if (userSetting !== undefined) return writtenForm(userSetting, daemon);
  const { systemProperty } = daemon.target.options.get(option) ?? {};
  // ZooKeeper adds `zookeeper.` to each key of its file, so a line can't set a property without that prefix, like
  // `jute.maxbuffer`.
  if (systemProperty === option) {
    const variable = imageOf(daemon)?.jvmVariable;
    return { kind: "line", prefix: "-D", name: option, within: variable ? `\`${variable}\`` : "the JVM options" };
  }
  const { model, hasPropertiesFile } = findStyle(daemon);
  // Unless a container mounts a zoo.cfg, it is configured with variables.
  const usesVariables = host.containerName !== undefined && !hasPropertiesFile;
  if (usesJavaProperties(daemon.target))
    return usesVariables ? imageForm(checkedDaemon, option, value) : { kind: "line", name: option };
  const [variable] = variablesFor(daemon, option);
  if (variable !== undefined && (model?.kind === "variable" || (model === undefined && usesVariables)))
    return { kind: "variable", name: variable };
  if (model?.kind === "file") return { kind: "file", name: option };
  const usesFlags = model === undefined || model.name.startsWith("--");
  return { kind: "line", name: usesFlags ? `--${option}` : option };
}

interface Style {
  /** The form of another option, for a new one to follow. */
  readonly model: Form | undefined;
  readonly hasPropertiesFile: boolean;
}

const findStyle = memoize((daemon: ImportedDaemon): Style => {
  const written = [...daemon.options.keys()].flatMap((option) => {
    const setting = findOptionSetting(daemon, option);
    return setting === undefined ? [] : [{ option, setting }];
  });
  // A ZooKeeper URL has a file of its own, whichever way the other options are set.
  const model = written.findLast(({ option }) => option !== "zk" && option !== "master") ?? written[0];
  return {
    model: model && writtenForm(model.setting, daemon),
    hasPropertiesFile: written.some(({ setting }) => setting.position.settings.at(-1)?.form === "property"),
  };
});

function writtenForm({ origin: { form, prefix, name }, position }: UserSetting, { realPathOf }: ImportedDaemon): Form {
  if (form === "variable") return { kind: "variable", name: name.text };
  if (form !== "file") return { kind: "line", name: prefix + name.text };
  // The advice names the user's copy of the option's file, which can be a template such as `quorum.j2`.
  const path = nameOf(position.path) === name.text ? realPathOf?.(position.path) : undefined;
  return { kind: "file", name: nameOf(path ?? name.text) };
}

/** An image has variables for some options, and may have one that takes any line, and one for JVM options. */
function imageForm({ daemon }: CheckedDaemon, option: string, value: string): Form {
  const image = imageOf(daemon);
  const { lists = {}, switches, jvmVariable, template } = image ?? {};
  // A switch is a variable that only takes true or false, so it can't set any other value.
  const isBoolean = value === "true" || value === "false";
  const variable = variablesFor(daemon, option).find((name) => isBoolean || switches?.includes(name) !== true);
  if (variable !== undefined) return { kind: "variable", name: variable };
  // A list such as `ZOO_CFG_EXTRA` adds its items to zoo.cfg. Some tags of an image ignore it.
  const extra = Object.keys(lists).find((name) => name.endsWith("_EXTRA") && !ignoresVariable(image, name));
  if (extra !== undefined) return { kind: "line", name: option, within: `\`${extra}\`` };
  const { target } = daemon;
  if (jvmVariable !== undefined && isSystemProperty(target, option)) {
    const [property] = Object.entries(target.otherProperties).find(([, name]) => name === option) ?? [];
    const name = property ?? `${target.propertyPrefix ?? ""}${option}`;
    return { kind: "line", prefix: "-D", name, within: `\`${jvmVariable}\`` };
  }
  return {
    kind: "line",
    name: option,
    // An image with a template rewrites zoo.cfg at every start, so the line has to go into that template.
    within: template === undefined ? mountedFile : `a mounted copy of \`${template}\``,
  };
}

/** Converts a value of the language, such as `2s` or `[a, b]`. A secret or a placeholder becomes `…`. */
export function inDaemonNotation(checkedDaemon: CheckedDaemon, name: string, written: string): string {
  if (/secret\(|file\(|\$\{|^\[?\s*\{/.test(written)) return "…";
  const option = optionNamed(checkedDaemon.daemon, name);
  const items = /^\[(.*)\]$/.exec(written)?.[1]?.split(/,\s*/) ?? [written];
  const text = items.map((item) => item.replace(/^"(.*)"$/, "$1")).join(option?.separator ?? ",");
  const tick = Number(checkedDaemon.daemon.options.get("tickTime")?.text) || defaultTick;
  return (option && convertAmount(option, text, tick)) ?? text;
}

const defaultTick = 2000;

/** Undefined unless the text is a valid duration or size. `tick` is in milliseconds. */
export function convertAmount(option: Option, text: string, tick = defaultTick): string | undefined {
  const value = option.type === "duration" || option.type === "size" ? readText(text, option) : undefined;
  return value && mask(printValue(value, option, tick));
}

// Finds the containers that the `docker run` lines of a shell script start.
//
// `docker run -d --name zk1 -e ZOO_MY_ID=1 zookeeper:3.9` becomes a project with the service `zk1`. A value that only running the
// script would show is `unknownMarker`, the character U+FDD0, which regular expressions here spell as `\uFDD0`.
import type { ServiceDefinition } from "../init/service-definition.ts";
import { listLiteralCommands } from "../syntax/literal-commands.ts";
import { unknownMarker } from "../syntax/shell-words.ts";
import { expanded, join, matchAll, parseAssignment, setting, slice, toText, type Traced } from "../syntax/traced.ts";
import { resolvePath } from "./compose/project.ts";
import { parsePublishedPort, parseVolume, runInShell, type ContainerSpec, type Mount } from "./container-spec.ts";
import { projectDirectoryMarker, splitOptions, wordsAfterRun } from "./docker-run.ts";
import { toService } from "./declared-container.ts";
import type { Uncertainty } from "./uncertainty.ts";

interface Option {
  readonly name: string;
  readonly value: Traced;
}

interface Run {
  readonly options: readonly Option[];
  readonly image: Traced;
  readonly words: readonly Traced[];
  /** Whether a variable with an unknown value can add any option. */
  readonly hasUnknownOptions: boolean;
}

/** Containers that run together. */
export interface ScriptProject {
  readonly services: Map<string, ServiceDefinition>;
  /** The names of those that a loop or a function can start several times. */
  readonly repeated: Set<string>;
}

/**
 * Containers that may never run together get separate projects. A new one starts in a function, in a later branch of the script's
 * `if` or `case`, and where a container's name is used again.
 */
export function readRunScript(file: string, script: Traced): readonly ScriptProject[] {
  const projects: ScriptProject[] = [];
  const byBranch = new Map<number, ScriptProject>();
  let count = 0;
  for (const { words, branch, isRepeated } of listLiteralCommands(script)) {
    const run = parseRun(words);
    if (run === undefined || isTool(run)) continue;
    count++;
    const known = (name: string): string | undefined => listValues(run, name).map(toText).findLast(isKnown);
    const name = known("name") ?? known("hostname") ?? `unnamed-${count}`;
    let project = byBranch.get(branch);
    if (project === undefined || project.services.has(name)) {
      project = { services: new Map(), repeated: new Set() };
      projects.push(project);
      byBranch.set(branch, project);
    }
    project.services.set(name, convertRun(run, name, file));
    if (isRepeated) project.repeated.add(name);
  }
  return projects;
}

/** `docker run --rm zookeeper bash -c …` only uses the programs in the image. */
function isTool(run: Run): boolean {
  const hasCommand = run.words[0]?.text.startsWith("-") === false;
  return hasCommand && listValues(run, "detach", "env", "env-file", "publish", "volume").length === 0;
}

function isKnown(text: string): boolean {
  return !text.includes(unknownMarker);
}

const printsCommand = /^(?:echo|printf|:)$/;

function parseRun(command: readonly Traced[]): Run | undefined {
  const afterRun = wordsAfterRun(command.map(toText));
  if (afterRun === undefined || printsCommand.test(command[0]?.text ?? "")) return undefined;
  const written = command.slice(command.length - afterRun.length);
  const options: Option[] = [];
  let hasUnknownOptions = false;
  for (let start = 0, attempts = 0; attempts < maxUnknownOptions; attempts++) {
    const split = splitOptions(afterRun.slice(start));
    for (const { name, value, index } of split.options) {
      const word = written[start + index] ?? { text: "" };
      options.push({
        name,
        // A value is the end of its word, which has its position. The implicit `true` of a flag such as `-d` has none.
        value: word.text.endsWith(value) ? slice(word, word.text.length - value.length) : { text: value },
      });
    }
    start = written.length - split.rest.length;
    const [image, ...words] = written.slice(start);
    if (image === undefined) return undefined;
    // In `docker run $OPTIONS zookeeper`, the variable isn't the image.
    const isOption = image.text === unknownMarker && /^-|^\uFDD0$|zookeeper|mesos/.test(words[0]?.text ?? "");
    if (!isOption) return { options, image, words, hasUnknownOptions };
    hasUnknownOptions = true;
    start++;
  }
  return undefined;
}

const maxUnknownOptions = 20;

function listValues({ options }: Run, ...names: readonly string[]): readonly Traced[] {
  return options.flatMap(({ name, value }) => (names.includes(name) ? value : []));
}

function convertRun(run: Run, name: string, file: string): ServiceDefinition {
  const { image, words } = run;
  const options = run.options.map((option) => join([`--${option.name}=`, resolveValue(option)]));
  // With the host's network, another container's (`container:x`) or an unknown one, `localhost` may reach the other servers.
  // The key `network_mode` turns off the checks of container names for these.
  const network = listValues(run, "network").filter(({ text }) => /^host$|:/.test(text) || !isKnown(text));
  const keys = [
    setting("key", "image", image),
    ...listValues(run, "memory").map((value) => setting("key", "memory", value)),
    ...network.map((value) => setting("key", "network_mode", value)),
  ];
  const hasUnknownName = listValues(run, "env").some(({ text }) => !isKnown(text.replace(/=[^]*/, "")));
  const uncertainties: Uncertainty[] = [];
  if (run.hasUnknownOptions || hasUnknownName)
    uncertainties.push({ cause: "unread-options", reason: "a variable of the script has some of its options" });
  if (listValues(run, "volumes-from").length > 0)
    uncertainties.push({ cause: "unread-options", reason: "it uses `--volumes-from`" });
  const spec = buildRunSpec(run, name);
  const hosts = [...(spec.network?.names ?? []), ...(spec.network?.addresses ?? [])];
  return toService({ name, file, options, image, words, keys, uncertainties, hosts, spec });
}

/** Makes paths independent of the working directory. `-e NAME` gets an unknown value, because the script's caller sets it. */
function resolveValue({ name, value }: Option): Traced {
  switch (name) {
    case "env": {
      // An unknown value gets no position, so that no finding is about its text.
      const [[start] = []] = matchAll(value, /^[^=]+(?==\uFDD0$|$)/g);
      return start === undefined ? value : join([start, "=", unknownMarker]);
    }
    case "env-file":
      return expanded(value, resolvePath(value.text, "/"));
    case "volume":
      return expanded(value, value.text.replace(/^[^:]+(?=:)/, resolveSource));
    case "mount":
      return expanded(value, value.text.replace(/(?<=(?:^|,)(?:source|src)=)[^,]+/, resolveSource));
    default:
      return value;
  }
}

/**
 * `$DIR` and `~/data` get a leading slash, because a source without one counts as a named volume, whereas these can be
 * directories with any files. `./conf` gets `projectDirectoryMarker`: its files are beside the script, but its path on the
 * host is unknown.
 */
function resolveSource(source: string): string {
  if (!isKnown(source) || source.startsWith("~")) return `/${source}`;
  return source.startsWith(".") ? projectDirectoryMarker + resolvePath(source, "/") : source;
}

function buildRunSpec(run: Run, name: string): ContainerSpec {
  const listTexts = (...names: readonly string[]): readonly string[] =>
    listValues(run, ...names).map(({ text }) => text.toLowerCase());
  const networks = listTexts("network");
  const [mode = "default"] = networks;
  const hasOtherMounts = run.hasUnknownOptions || listValues(run, "volumes-from").length > 0;
  const mounts = [
    ...listValues(run, "volume").map(parseVolume),
    ...listValues(run, "mount").flatMap(parseMount),
    ...listValues(run, "tmpfs").map((value): Mount => ({
      target: slice(value, 0, value.text.search(/:|$/)),
      kind: "temporary",
    })),
  ];
  const links = listTexts("link").map((link) => link.split(":"));
  const hosts = listTexts("add-host").map((line) => line.split(/[:=](.*)/));
  return {
    name,
    engine: "docker",
    image: run.image.text,
    variables: listValues(run, "env").flatMap((value) => parseAssignment(value) ?? []),
    command: [...listValues(run, "entrypoint"), ...run.words],
    mounts: hasOtherMounts ? undefined : mounts,
    ports: listValues(run, "publish").flatMap(parsePublishedPort),
    healthChecks: listValues(run, "health-cmd").map((script) => runInShell([script])),
    network: {
      // Unknown options can include `--network container:x`. Checks that rely on a container's own network skip "shared".
      mode: mode === "host" ? "host" : mode.includes(":") || !isKnown(mode) || run.hasUnknownOptions ? "shared" : "own",
      names: listTexts("name", "hostname", "network-alias", "net-alias").filter(isKnown),
      addresses: listTexts("ip", "ip6"),
      extraHosts: new Map([
        ...links.map(([container = "", alias = container]) => [alias, container] as const),
        ...hosts.map(([host = "", address = ""]) => [host, address] as const),
      ]),
      networks: networks.length === 0 ? [mode] : networks,
      // Other scripts can start any container.
      resolvesExternalNames: true,
    },
  };
}

/** `type=bind,source=./data,target=/data` */
function parseMount(mount: Traced): readonly Mount[] {
  const findField = (keys: string): Traced | undefined =>
    [...matchAll(mount, new RegExp(`(?<=(?:^|,)(?:${keys})=)[^,]+`, "g"))][0]?.[0];
  const [type, source, target] = ["type", "source|src", "target|destination|dst"].map(findField);
  if (target === undefined) return [];
  if (source === undefined) return [{ target, kind: "temporary" }];
  const subPath = findField("volume-subpath")?.text;
  return [{ target, kind: type?.text === "bind" ? "host-path" : "volume", source: source.text, subPath }];
}

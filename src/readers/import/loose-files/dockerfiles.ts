// Finds the changes that an image's build or its start script makes to a zoo.cfg. Nothing is evaluated.
//
//     COPY zoo.cfg /conf/
//     RUN echo "dataDir=/data" >> /conf/zoo.cfg
//
// Beside this Dockerfile, the `dataDir` of zoo.cfg is unknown. Its other settings are checked as usual.
import { serverKey } from "../../../compiler/record/server-line.ts";
import { memoizeText } from "../../../support/memoize.ts";
import { tryTo } from "../../../support/try-to.ts";
import { configurationFile, listMentions, withoutComments } from "../../hosts/containers/start-script.ts";
import type { Uncertainty } from "../../hosts/containers/uncertainty.ts";
import { nameOf } from "../../hosts/files/node-files.ts";
import { withUnknownOptions } from "./container-hosts.ts";
import { folderOf, joinPath } from "./paths.ts";
import type { HostReader, InferredHost } from "./read-host.ts";
import type { UserFiles } from "./user-files.ts";

interface Build {
  /** The paths that `COPY` and `ADD` read, relative to the build context. Empty for the whole context. */
  readonly sources: readonly string[];
  readonly uncertainties: readonly Uncertainty[];
}

export function withDockerfileChanges(hosts: readonly InferredHost[], { files, inputs }: HostReader): InferredHost[] {
  const buildsIn = memoizeText((context) => readBuilds(context, files));
  const findChanges = (path: string): readonly Uncertainty[] => {
    const folder = folderOf(path);
    return [...new Set([folder, folderOf(folder), folderOf(folderOf(folder))])].flatMap((context) =>
      buildsIn(context)
        .filter(({ sources }) => sources.some((source) => covers(joinPath(context, source), path)))
        .flatMap(({ uncertainties }) => uncertainties),
    );
  };
  return hosts.map((host) => {
    const uncertainties = host.paths.filter((path) => inputs.get(path)?.kind === "zoo-cfg").flatMap(findChanges);
    if (uncertainties.length === 0) return host;
    const daemons = host.node.daemons.map((daemon) => withUnknownOptions(daemon, uncertainties));
    return { ...host, node: { ...host.node, daemons }, uncertainties };
  });
}

/** A pattern such as `conf/*.cfg` counts for all paths that start like it. */
function covers(source: string, path: string): boolean {
  const [prefix = "", pattern] = source.split(/[*?$]/);
  return `${path}/`.startsWith(pattern === undefined ? prefix.replace(/\/?$/, "/") : prefix);
}

function readBuilds(context: string, files: UserFiles): readonly Build[] {
  const listFiles = (folder: string): readonly string[] =>
    [...(tryTo(() => files.store.entries(folder)) ?? [])].flatMap(([name, kind]) =>
      kind === "file" ? joinPath(folder, name) : [],
    );
  const read = (path: string): string => withoutComments(files.tryRead(path)?.replaceAll("\r", "") ?? "");
  const dockerfiles = [context, joinPath(context, "docker")]
    .flatMap(listFiles)
    .filter((path) => /dockerfile|containerfile/i.test(nameOf(path)));
  return dockerfiles.map((path) => {
    const text = read(path);
    const sources = (text.match(/(?<=^[ \t]{0,99}(?:COPY|ADD)[ \t]).*/gim) ?? [])
      .filter((line) => !line.includes("--from="))
      .flatMap((line) => line.match(/[^\s"',[\]]+/g)?.slice(0, -1) ?? [])
      .map((source) => source.replace(/^\.?(?:\/|$)/, ""));
    // The scripts that the Dockerfile names, in a directory that it copies from.
    const folders = new Set(sources.flatMap((each) => [each, folderOf(`/${each}`).slice(1)]));
    const words = new Set(text.match(/[\w.-]+/g));
    const scripts = [...folders]
      .filter((folder) => !folder.includes(".."))
      .flatMap((folder) => listFiles(joinPath(context, folder).replace(/(?<=.)\/$/, "")))
      .filter((each) => /^[\w-]+(?:\.(?:ba)?sh)?$/.test(nameOf(each)) && words.has(nameOf(each)));
    return { sources, uncertainties: [text, ...scripts.map(read)].flatMap(findUncertainties) };
  });
}

function findUncertainties(script: string): readonly Uncertainty[] {
  const writes = script
    .split(/\n|&&|; /)
    .filter((command) => configurationFile.test(command) && />(?!&| ?\/dev\/)|\btee\b|\bsed +-\w*i/.test(command));
  if (writes.length === 0) return [];
  const settingsWritten = new Set(listMentions({ text: script }));
  if (settingsWritten.has("dynamicConfigFile")) settingsWritten.add(serverKey("N"));
  const reason = "a Dockerfile or its script changes the file";
  // Only these commands have all the new lines in the script's own text.
  const onlyAppends = writes.every((each) => />>|\btee -a/.test(each) && /\b(?:echo|printf)\b|<<|^\s*\}/.test(each));
  return [{ cause: onlyAppends ? "script" : "edited-configuration", reason, settingsWritten }];
}

// Reads the Dockerfiles in a directory, with their scripts, for what they add to the files beside them. Nothing is evaluated.
import { serverKey } from "../../../compiler/record/server-line.ts";
import { tryTo } from "../../../support/try-to.ts";
import { configurationFile, listMentions, withoutComments } from "../../hosts/containers/start-script.ts";
import type { Uncertainty } from "../../hosts/containers/uncertainty.ts";
import { nameOf } from "../../hosts/files/node-files.ts";
import { folderOf, joinPath } from "./paths.ts";
import type { UserFiles } from "./user-files.ts";
import { parseImage } from "../../hosts/containers/container-images.ts";

interface Build {
  /** The paths that `COPY` and `ADD` read, relative to the build context. Empty for the whole context. */
  readonly sources: readonly string[];
  readonly uncertainties: readonly Uncertainty[];
  /** The images after `FROM`. */
  readonly bases: readonly string[];
  readonly startsServer: boolean;
}

/** A Dockerfile in `folder` that starts ZooKeeper, but isn't based on `image`, may be built under that name. */
export function findOwnBuild(image: string, folder: string, files: UserFiles): readonly Uncertainty[] {
  const { name, registry } = parseImage(image);
  const isOwn = ({ bases, startsServer }: Build): boolean =>
    startsServer && !bases.some((each) => parseImage(each).name === name);
  if (registry !== undefined || name.includes("/") || !readBuilds(folder, files).some(isOwn)) return [];
  return [{ cause: "assumed-image", reason: "a Dockerfile beside it may build its image" }];
}

export function readBuilds(context: string, files: UserFiles): readonly Build[] {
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
    const texts = [text, ...scripts.map(read)];
    return {
      sources,
      uncertainties: texts.flatMap(findUncertainties),
      bases: text.match(/(?<=^FROM {1,9})\S+/gim) ?? [],
      startsServer: texts.some((each) => /zkServer\.sh\W+start/.test(each)),
    };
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

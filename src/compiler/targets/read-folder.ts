// Reads folders of targets from disk.
import { join } from "node:path";
import type { Disk } from "../../support/disk.ts";
import { withUnixLines } from "../text/decode.ts";
import { tryTo } from "../../support/try-to.ts";
import type { Source } from "../text/source.ts";
import type { RawTarget, RawTargets } from "./target-files.ts";
import type { Template } from "./target.ts";

/**
 * Reads the files of all targets in a folder. The folder can also be a single target, with its own `target.json`.
 * A missing folder is empty. Messages refer to the folder as `uri`.
 */
export function readTargetFolder(disk: Disk, folder: string, uri: string): RawTargets {
  // Skips hidden files, such as the `._target.json` of macOS archives.
  const namesIn = (parent: string): readonly string[] =>
    disk.entries(join(folder, parent)).flatMap(({ name }) => (name.startsWith(".") ? [] : [name]));

  const texts = new Map<string, string>();
  /** Read when it is first asked for: a command needs few of the files. */
  function cachedText(path: string): string {
    // An unreadable file counts as empty. That is invalid JSON, so it is reported.
    const text = texts.get(path) ?? tryTo(() => disk.text(join(folder, path))) ?? "";
    texts.set(path, text);
    return text;
  }

  const source = (path: string): Source => ({
    uri: `${uri}/${path}`,
    name: `${uri}/${path}`,
    get text() {
      return cachedText(path);
    },
  });
  const template = (parent: string, name: string): Template => ({
    name,
    get text() {
      return withUnixLines(cachedText(parent + name));
    },
  });
  const sources = (parent: string): readonly Source[] =>
    namesIn(parent).flatMap((name) => (name.endsWith(".json") ? [source(parent + name)] : []));
  const targetIn = (parent: string): readonly RawTarget[] => {
    const names = namesIn(parent);
    if (!names.includes("target.json")) return [];
    return [
      {
        manifest: source(`${parent}target.json`),
        options: sources(`${parent}options/`),
        templates: names.flatMap((name) => (name.endsWith(".hbs") ? [template(parent, name)] : [])),
        messages: names.includes("messages.json") ? [source(`${parent}messages.json`)] : [],
      },
    ];
  };
  return {
    targets: ["", ...namesIn("").map((name) => `${name}/`)].flatMap(targetIn),
    platforms: sources("platforms/"),
    variables: sources("variables/"),
    shapes: sources("shapes/"),
    clients: sources("clients/"),
    guard: {
      values: template("guard/", "service.hbs"),
      get code() {
        return ["mounts.sh", "guard.sh"].map((name) => template("guard/", name).text).join("\n");
      },
    },
  };
}

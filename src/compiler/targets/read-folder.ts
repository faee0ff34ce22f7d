// Reads target directories from disk.
import { join } from "node:path";
import type { Disk } from "../../support/disk.ts";
import { withUnixLines } from "../text/decode.ts";
import { tryTo } from "../../support/try-to.ts";
import type { Source } from "../text/source.ts";
import { assembleBackupLibrary, assembleGuardLibrary, assembleScript } from "./host-scripts.ts";
import type { RawTarget, RawTargets } from "./target-files.ts";
import type { Template } from "./target.ts";

/** How data files are stored. Templates are not affected. */
export interface DataFormat {
  readonly extension: string;
  toJson(text: string, file: string): string;
}

export const jsonFormat: DataFormat = { extension: ".json", toJson: (text) => text };

/**
 * Reads the files of all targets in a directory, which can also be a single target with its own manifest.
 * A missing directory is treated as empty. Messages refer to the directory as `uri`.
 */
export function readTargetFolder(
  disk: Pick<Disk, "entries" | "text">,
  folder: string,
  uri: string,
  format = jsonFormat,
): RawTargets {
  const { extension } = format;
  // Skips hidden files, such as the `._target.json` of macOS archives.
  const namesIn = (parent: string): readonly string[] =>
    disk.entries(join(folder, parent)).flatMap(({ name }) => (name.startsWith(".") ? [] : [name]));

  const texts = new Map<string, string>();
  /** Reads a file on first use: a command needs only a few of the files. */
  function cachedText(path: string): string {
    const cached = texts.get(path);
    if (cached !== undefined) return cached;
    // An unreadable file is treated as empty. That is invalid JSON, so it is reported.
    const stored = tryTo(() => disk.text(join(folder, path))) ?? "";
    const text = path.endsWith(extension) ? format.toJson(stored, `${uri}/${path}`) : stored;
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
  const hostPart = (part: string): string => template("runtime/host/", part).text;
  const sources = (parent: string): readonly Source[] =>
    namesIn(parent).flatMap((name) => (name.endsWith(extension) ? [source(parent + name)] : []));
  const targetIn = (parent: string): readonly RawTarget[] => {
    const names = namesIn(parent);
    if (!names.includes(`target${extension}`)) return [];
    return [
      {
        manifest: source(`${parent}target${extension}`),
        options: sources(`${parent}options/`),
        templates: names.flatMap((name) => (name.endsWith(".hbs") ? [template(parent, name)] : [])),
        messages: names.includes(`messages${extension}`) ? [source(`${parent}messages${extension}`)] : [],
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
      values: template("runtime/host/guard/", "service.hbs"),
      get code() {
        return assembleGuardLibrary(hostPart);
      },
      get exitOnLogError() {
        return assembleScript("exitOnLogError", hostPart);
      },
    },
    log: {
      get code() {
        return assembleScript("log", hostPart);
      },
    },
    firewall: {
      table: template("runtime/host/firewall/", "table.hbs"),
      script: template("runtime/host/firewall/", "script.hbs"),
      unit: template("runtime/host/firewall/", "unit.hbs"),
      dropIn: template("runtime/host/firewall/", "drop-in.hbs"),
      guard: template("runtime/host/firewall/", "guard.hbs"),
      serviceDropIn: template("runtime/host/firewall/", "service-drop-in.hbs"),
      initScript: template("runtime/host/firewall/", "init-script.hbs"),
      job: template("runtime/host/firewall/", "job.hbs"),
    },
    backup: {
      values: template("runtime/host/backup/", "values.hbs"),
      service: template("runtime/host/backup/", "service.hbs"),
      timer: template("runtime/host/backup/", "timer.hbs"),
      cron: template("runtime/host/backup/", "cron.hbs"),
      get code() {
        return assembleBackupLibrary(hostPart);
      },
    },
  };
}

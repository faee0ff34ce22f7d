// Finds a daemon's own logging configuration, which the generated one would otherwise replace.
import { inVersionRange, type Version } from "../../../compiler/catalog/version.ts";
import type { DaemonArguments, GivenOption } from "../../hosts/daemon-arguments.ts";
import { nameOf, type NodeFiles } from "../../hosts/files/node-files.ts";
import { parseProperties } from "../../hosts/syntax/properties.ts";

/** Returns the option that makes the daemon read the same configuration, if it does more than log to standard output. */
export function customLogging(
  daemon: DaemonArguments & { readonly version: Version | undefined },
  files: NodeFiles,
): readonly (readonly [option: string, value: GivenOption])[] {
  const { target, layout, options, version = target.defaultRelease } = daemon;
  // These options already reproduce the file's level and destination.
  if (options.has("log_dir") || options.has("logging_level")) return [];
  const folder = options.get("dataDir")?.file.replace(/[^/]*$/, "");
  for (const facts of layout.files) {
    if (facts.replacedBy === undefined || folder === undefined || !inVersionRange(facts, version)) continue;
    const file = folder + nameOf(facts.path);
    const content = files.untracked().read(file);
    if (content === undefined || !isCustom(file, content)) continue;
    files.read(file);
    return [[facts.replacedBy, { text: `file://${file}`, content, file }]];
  }
  return [];
}

/** Stock files leave the choice of level and destination to the start script, or log at `INFO` to the console. */
function isCustom(file: string, content: string): boolean {
  if (file.endsWith(".xml")) {
    const active = content.replaceAll(/<!--[^]*?-->/g, "");
    const [, level = "INFO", appenders = ""] = /<root\s+level="([^"]*)"\s*>([^]*?)<\/root>/.exec(active) ?? [];
    return !/^(?:INFO$|\$\{)/i.test(level) || /ref="(?!CONSOLE")/.test(appenders);
  }
  const root = parseProperties(content).get("log4j.rootLogger") ?? "";
  return !/^(?:|INFO\s*,\s*CONSOLE|.*\$\{.*)$/i.test(root.trim());
}

// Finds the environment variables that set a daemon's option, through its image, its start script or the daemon itself.
import { factsOfTag, ignoresVariable } from "../hosts/containers/container-images.ts";
import type { ImageFacts } from "../../compiler/targets/target.ts";
import type { ImportedDaemon } from "../import/nodes/imported-node.ts";

/**
 * The most specific variable comes first. The option `myid` stands for the server's ID. The sources are:
 *
 *   the image's own variable        ZOO_TICK_TIME for `tickTime`
 *   the image's `optionPrefix`      ZOO_CFG_tickTime, in Bitnami's image
 *   the daemon's own prefix         MESOS_QUORUM for `quorum`
 *   the start script's prefix       MARATHON_CMD_MASTER for `master`
 *   a variable of that script       ZK for an agent's `master`
 */
export function variablesFor(daemon: ImportedDaemon, option: string): readonly string[] {
  const { target, layout } = daemon;
  const prefixed = [target.environmentPrefix, layout.startPrefix].flatMap((prefix) =>
    prefix === undefined ? [] : prefix + option.toUpperCase(),
  );
  // `instead` is the setting that replaces the variable in a cluster file, such as `master` or `log_dir = …`.
  const ofScript = (layout.reservedVariables ?? []).filter(({ instead = "" }) => instead.split(" ")[0] === option);
  const optionVariables = target.options.get(option)?.environment ?? [];
  const optionPrefix = imageOf(daemon)?.optionPrefix;
  const generic = optionPrefix === undefined ? [] : [optionPrefix + option.replaceAll(".", "_")];
  const ofImage = [...imageVariables(imageOf(daemon), option), ...generic];
  return [
    ...ofImage.filter((name) => !ignoresVariable(imageOf(daemon), name)),
    ...[optionVariables].flat(),
    ...prefixed,
    ...ofScript.map(({ name }) => name),
  ];
}

export function imageOf({ container, target }: ImportedDaemon): ImageFacts | undefined {
  return container && factsOfTag(target, container.image);
}

/** Whether the image's scripts refuse to start the daemon without the option's variable. */
export function requiresVariableFor(daemon: ImportedDaemon, option: string): boolean {
  // The image's own variable comes first. A rule "any-set" requires one of its variables, and "all-set" each of them.
  const [name = ""] = variablesFor(daemon, option);
  const { rules = [] } = imageOf(daemon) ?? {};
  return rules.some(({ must, variables }) => (must === "any-set" || must === "all-set") && variables.includes(name));
}

/**
 * The variables from which an image writes an option, including those that only other tags read. `writes` has the lines of each
 * file, such as `tickTime=$ZOO_TICK_TIME`, which yields `ZOO_TICK_TIME`. `lists` has the variables with several items, such as
 * `ZOO_SERVERS` for `server.1`.
 */
export function imageVariables(image: ImageFacts | undefined, option: string): readonly string[] {
  const { writes = {}, lists = {} } = image ?? {};
  const [family = ""] = option.split(".");
  if (/^(?:server|group|weight)\.\d+$/.test(option))
    return Object.keys(lists).filter((name) => name.includes(family.toUpperCase()));
  // `myid` is a whole file.
  const lines = Object.entries(writes).flatMap(([path, fileLines]) =>
    path.endsWith(`/${option}`) ? fileLines : fileLines.filter((line) => line.startsWith(`${option}=`)),
  );
  return lines.flatMap((line) => findValueVariable(line) ?? []);
}

/** `A` for `${A:-$DEFAULT}`, and `B` for `${ENABLED:+$B}`. */
function findValueVariable(line: string): string | undefined {
  const names = line.match(/(?<=\$\{?)\w+/g);
  return line.includes(":-") ? names?.[0] : names?.at(-1);
}

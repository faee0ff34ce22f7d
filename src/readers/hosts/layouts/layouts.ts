// Queries on the installation layouts of daemons: their paths and start commands.
//
// A daemon's target (targets/zookeeper) lists packagings, such as `debian` and `tarball`. A layout is a packaging's files and
// start commands in a range of versions. This folder identifies the layout of an existing service. For the command
// `/opt/zk/bin/zkServer.sh start-foreground /srv/zoo.cfg`:
//
//     this file          lists the daemons that it could start   ZooKeeper
//     match-command.ts   compares it with a layout's commands    tarball has `{prefix}/bin/zkServer.sh`, so the prefix is /opt/zk
//     match-layout.ts    locates each match's files              debian, tarball and bigtop, each with zoo.cfg in /srv
//     best-layouts.ts    ranks the matches                       tarball, which alone explains the executable's path
//
// A command such as `java -cp … QuorumPeerMain zoo.cfg` can also match a generic layout (match-generic.ts), which keeps the
// host's own command. exact-fit.ts decides between that and the others.
import { inVersionRange, type Version } from "../../../compiler/catalog/version.ts";
import { instanceSuffix, layoutFor } from "../../../compiler/model/layout-of.ts";
import type { LayoutFacts, DaemonTarget, Targets } from "../../../compiler/targets/target.ts";
import { memoize, memoizeByText } from "../../../support/memoize.ts";
import { nameOf, type NodeFiles } from "../files/node-files.ts";
import type { InstalledDaemon } from "../daemon-arguments.ts";
import type { StartCommand } from "../init/start-commands.ts";
import { dataVersion } from "../../../compiler/catalog/newer-version.ts";

/** A daemon's layout, independent of its location on a host. */
export type DaemonLayout = Omit<InstalledDaemon, "prefix">;

/** The layouts of one version, or of all versions by default. */
export function layoutsOf(target: DaemonTarget, version: Version = ""): readonly DaemonLayout[] {
  return layoutsIn(target, version);
}

const layoutsIn = memoizeByText((target: DaemonTarget, version): readonly DaemonLayout[] =>
  Object.entries(target.packagings).flatMap(([packaging, layouts]) =>
    layouts
      .filter((layout) => version === "" || inVersionRange(layout, dataVersion(target, version)))
      .map((layout) => ({ target, packaging, layout, instance: undefined })),
  ),
);

/** The commands that start the installed daemon, beginning with the one that mesosc generates. */
export function startCommandsOf({ service }: Pick<LayoutFacts, "service">): readonly (readonly string[])[] {
  return [service.command, ...(service.otherCommands ?? [])];
}

/** Keeps only the daemons that one of the commands could start, which are usually few. Keeps all if there are no commands. */
export function daemonsIn(commands: readonly StartCommand[], { daemons }: Targets): readonly DaemonTarget[] {
  const names = new Set(commands.flatMap(({ words }) => words.map(nameOf)));
  const jars = [...names].filter((name) => name.endsWith(".jar"));
  return [...daemons.values()].filter(
    (target) =>
      commands.length === 0 ||
      commandNames(target).some((name) => names.has(name)) ||
      jars.some((jar) => isJarOf(jar, target)),
  );
}

/** `marathon.jar` and `marathon-assembly-1.4.13.jar`, but not `marathon-exporter.jar`. */
export function isJarOf(path: string, { program }: DaemonTarget): boolean {
  const name = nameOf(path);
  return name.startsWith(program) && /^(?:-assembly)?(?:-\d.*)?\.jar$/.test(name.slice(program.length));
}

/** Only a generic layout has `launch`, which lists the main classes or executables by which any installation is recognized. */
export function genericLayoutsOf(target: DaemonTarget): readonly DaemonLayout[] {
  return layoutsOf(target).filter(({ layout }) => layout.launch !== undefined);
}

/** The names of all executables and classes that start the daemon. */
export const commandNames = memoize(({ packagings }: DaemonTarget): readonly string[] => {
  const layouts = Object.values(packagings).flat();
  const names = new Set<string>();
  // `further` is the variant of a layout for an additional instance, and can have its own commands.
  for (const layout of [...layouts, ...layouts.flatMap(({ further }) => further ?? [])]) {
    for (const [path = ""] of startCommandsOf(layout)) names.add(nameOf(path));
  }
  for (const { launch } of layouts)
    for (const name of launch?.mainClasses ?? launch?.executables ?? []) names.add(name);
  return [...names];
});

/** Treats a service such as `marathon-batch` as an additional instance if it has its own files, and otherwise as merely renamed. */
export function instanceLayout(layout: DaemonLayout, service: string, files: NodeFiles): DaemonLayout {
  const { name } = layout.layout.service;
  if (!service.startsWith(`${name}-`)) return layout;
  const instance = service.slice(name.length + 1);
  const further = { ...layout, instance, layout: layoutFor(layout.layout, instance) };
  const instanceFiles = further.layout.files
    .map(({ path }) => fillNames(path, further))
    .filter((path) => !isGeneratedFile(path, layout));
  return instanceFiles.some((path) => files.resolve(path) !== undefined) ? further : layout;
}

/** Whether mesosc writes the file for this layout. */
export function isGeneratedFile(path: string, layout: DaemonLayout): boolean {
  return path.startsWith("/") && layout.layout.files.some((file) => fillNames(file.path, layout) === path);
}

/**
 * Expands `{service}` and `{instance}` in a layout's path. `{instance}` is `-batch` for `marathon-batch`, and empty for
 * `marathon`.
 */
export function fillNames(path: string, { layout, instance }: DaemonLayout): string {
  if (!path.includes("{")) return path;
  return path.replaceAll("{service}", layout.service.name).replaceAll("{instance}", instanceSuffix(instance));
}

/** Like `fillNames`, but also expands `{prefix}`. */
export function fillPath(path: string, daemon: InstalledDaemon): string {
  return fillNames(path, daemon).replaceAll("{prefix}", daemon.prefix ?? "");
}

/** `ZOOCFGDIR` in `{ZOOCFGDIR}/zoo.cfg`. */
export function variableIn(path: string): string | undefined {
  return /^\{([A-Z_]+)\}/.exec(path)?.[1];
}

/**
 * A reserved variable is one that the start script reads, and `instead` is the code that replaces it in a cluster file. True for
 * `jvm { options = […] }` and `jvm { heap = … }`. `jvm { home = … }` and `jvm { classpath = […] }` hold paths, and no arguments.
 */
export function meansJvmArguments(instead = ""): boolean {
  return instead.startsWith("jvm") && !/home|classpath/.test(instead);
}

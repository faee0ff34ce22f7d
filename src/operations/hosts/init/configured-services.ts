// Infers services from their configuration files when no start file defines them.
import type { LayoutFacts, DaemonTarget } from "../../../compiler/targets/target.ts";
import { memoize } from "../../../support/memoize.ts";
import { serviceWith, type ServiceDefinition } from "./service-definition.ts";
import { layoutsOf, startCommandsOf } from "../layouts/layouts.ts";
import { memoizeFiles } from "../files/memoize-files.ts";
import type { NodeFiles } from "../files/node-files.ts";
import { isDisabled } from "./services.ts";

/** Finds the packaged services whose configuration on the host differs from the package's defaults. */
export function configuredServices(files: NodeFiles, daemons: Iterable<DaemonTarget>): readonly ServiceDefinition[] {
  return [...daemons].flatMap((target) => finderFor(target)(files));
}

const finderFor = memoize((target: DaemonTarget) => memoizeFiles((files) => findServices(target, files)));

function findServices(target: DaemonTarget, files: NodeFiles): readonly ServiceDefinition[] {
  const layouts = layoutsOf(target).map(({ layout }) => layout);
  const installed = layouts.filter((layout) =>
    startCommandsOf(layout).some(([path = ""]) => files.resolve(path) !== undefined),
  );
  // Several packages use the same files in /etc. Prefer the installed package, or else take the first.
  const names = new Map<string, string>();
  for (const layout of [...installed, ...layouts]) {
    const path = customizedFileOf(layout, files);
    if (path !== undefined && !names.has(path)) names.set(path, layout.service.name);
  }
  return [...new Set(names.values())].filter((name) => !isDisabled(files, name)).map((name) => serviceWith({ name }));
}

/** The layout's first file that exists on the host and differs from the packaged default. */
function customizedFileOf(layout: LayoutFacts, files: NodeFiles): string | undefined {
  for (const facts of layout.files) {
    const place = facts.path.replace("{instance}", "");
    if (facts.shared === true || facts.link !== undefined || place.includes("{")) continue;
    const paths = facts.layout === undefined ? [place] : files.list(place).map((name) => `${place}/${name}`);
    const customized = paths.find(
      (path) => files.resolve(path) !== undefined && files.read(path) !== layout.packaged?.[path],
    );
    if (customized !== undefined) return customized;
  }
  return undefined;
}

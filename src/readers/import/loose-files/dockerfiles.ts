// Finds the changes that an image's build or its start script makes to a zoo.cfg. Nothing is evaluated.
//
//     COPY zoo.cfg /conf/
//     RUN echo "dataDir=/data" >> /conf/zoo.cfg
//
// Beside this Dockerfile, the `dataDir` of zoo.cfg is unknown. Its other settings are checked as usual.
import { memoizeText } from "../../../support/memoize.ts";
import type { Uncertainty } from "../../hosts/containers/uncertainty.ts";
import { withUnknownOptions } from "./container-hosts.ts";
import { folderOf, joinPath } from "./paths.ts";
import type { HostReader, InferredHost } from "./read-host.ts";
import { readBuilds } from "./builds.ts";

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

// Selects the layouts that best match how a service was installed.
//
// `/opt/zk/bin/zkServer.sh start-foreground /srv/zoo.cfg` matches the layouts debian, tarball and bigtop. The result is
// `[[tarball]]`, because only that layout allows the executable in /opt/zk.
import { locateFile, type LayoutMatch } from "./match-layout.ts";
import { nameOf, type NodeFiles } from "../files/node-files.ts";

/** Layouts that fit one daemon equally well. */
export type BestLayouts = readonly [LayoutMatch, ...LayoutMatch[]];

/** Returns the best layouts for each daemon, because one script can start several. */
export function layoutsByDaemon(matches: readonly LayoutMatch[], files: NodeFiles): readonly BestLayouts[] {
  const [first, ...others] = bestOf(matches, files);
  if (first === undefined) return [];
  const best: BestLayouts = [first, ...others.filter(({ command }) => command === first.command)];
  // A command starts one daemon, and a service starts each daemon once, even if several of its commands match that daemon.
  const remaining = matches.filter(
    ({ target, command }) => command !== first.command && !best.some((each) => each.target === target),
  );
  return [best, ...layoutsByDaemon(remaining, files)];
}

function bestOf(matches: readonly LayoutMatch[], files: NodeFiles): readonly LayoutMatch[] {
  if (matches.length < 2) return matches;
  const fits = matches.map((match) => fitOf(match, files));
  const best = fits.reduce((left, right) => (compareFits(left, right) >= 0 ? left : right));
  return fits.filter((fit) => compareFits(fit, best) === 0).map(({ match }) => match);
}

interface Fit {
  readonly match: LayoutMatch;
  /** Counts the layout's files on the host, and the paths in the command that agree with it. */
  readonly matchingPathCount: number;
  /** The fraction of the layout's files that exist on the host. */
  readonly completeness: number;
}

/** Prefers the layout that explains the most, then one with a matching service name, then the most complete one. */
function compareFits(left: Fit, right: Fit): number {
  return (
    left.matchingPathCount - right.matchingPathCount ||
    Number(left.match.hasPackageServiceName) - Number(right.match.hasPackageServiceName) ||
    left.completeness - right.completeness
  );
}

function fitOf(match: LayoutMatch, files: NodeFiles): Fit {
  const present: boolean[] = [];
  for (const facts of match.layout.files) {
    const path = locateFile(facts, match, files);
    // A placeholder such as `{prefix}` has no value on this host, so the file can't be looked up.
    if (path.includes("{")) continue;
    // An empty directory isn't evidence, because it may have been created manually.
    present.push(facts.layout === "file-per-option" ? files.list(path).length > 0 : files.resolve(path) !== undefined);
  }
  // /srv/zoo.cfg at least has the name of /etc/zookeeper/conf/zoo.cfg.
  const namedAlike = [...match.actualPaths].map(([expected, real]) => nameOf(expected) === nameOf(real));
  const clues = [...present, ...namedAlike, match.isAtLayoutPath];
  return {
    match,
    matchingPathCount: clues.filter(Boolean).length,
    completeness: present.filter(Boolean).length / Math.max(present.length, 1),
  };
}

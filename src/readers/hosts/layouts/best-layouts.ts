// Selects the layouts that best match how a service was installed.
//
// A layout describes one way to install a daemon (its `target`). A candidate is a layout that matches one of the service's
// commands. `/opt/zk/bin/zkServer.sh start-foreground /srv/zoo.cfg` has the candidates debian, tarball and bigtop. The result is
// `[[tarball]]`, because only that layout allows the executable in /opt/zk.
import { locateFile, type Candidate } from "./match-layout.ts";
import { nameOf, type NodeFiles } from "../files/node-files.ts";

/** Layouts that fit one daemon equally well. */
export type BestLayouts = readonly [Candidate, ...Candidate[]];

/** Returns the best layouts for each daemon, because one script can start several. */
export function layoutsByDaemon(candidates: readonly Candidate[], files: NodeFiles): readonly BestLayouts[] {
  const [first, ...others] = bestOf(candidates, files);
  if (first === undefined) return [];
  const best: BestLayouts = [first, ...others.filter(({ command }) => command === first.command)];
  // A command starts one daemon, and a service starts each daemon once, even if several of its commands match that daemon.
  const remaining = candidates.filter(
    ({ target, command }) => command !== first.command && !best.some((each) => each.target === target),
  );
  return [best, ...layoutsByDaemon(remaining, files)];
}

function bestOf(candidates: readonly Candidate[], files: NodeFiles): readonly Candidate[] {
  if (candidates.length < 2) return candidates;
  const fits = candidates.map((candidate) => fitOf(candidate, files));
  const best = fits.reduce((left, right) => (compareFits(left, right) >= 0 ? left : right));
  return fits.filter((fit) => compareFits(fit, best) === 0).map(({ candidate }) => candidate);
}

interface Fit {
  readonly candidate: Candidate;
  /** The number of clues for the layout: its files on the host, and the paths in the command that agree with it. */
  readonly explained: number;
  /** The fraction of the layout's files that exist on the host. */
  readonly completeness: number;
}

/** Prefers the layout that explains the most, then one with a matching service name, then the most complete one. */
function compareFits(left: Fit, right: Fit): number {
  return (
    left.explained - right.explained ||
    Number(left.candidate.isNamed) - Number(right.candidate.isNamed) ||
    left.completeness - right.completeness
  );
}

function fitOf(candidate: Candidate, files: NodeFiles): Fit {
  const present: boolean[] = [];
  for (const facts of candidate.layout.files) {
    const path = locateFile(facts, candidate, files);
    // A placeholder such as `{prefix}` has no value on this host, so the file can't be looked up.
    if (path.includes("{")) continue;
    // An empty directory isn't evidence, because it may have been created manually.
    present.push(facts.layout === "file-per-option" ? files.list(path).length > 0 : files.resolve(path) !== undefined);
  }
  // `moved` maps the layout's paths to those in the command: /srv/zoo.cfg at least has the name of /etc/zookeeper/conf/zoo.cfg.
  // `exact` means that the executable is where the layout has it.
  const namedAlike = [...candidate.moved].map(([expected, real]) => nameOf(expected) === nameOf(real));
  const clues = [...present, ...namedAlike, candidate.exact];
  return {
    candidate,
    explained: clues.filter(Boolean).length,
    completeness: present.filter(Boolean).length / Math.max(present.length, 1),
  };
}

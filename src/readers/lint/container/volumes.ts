// Reports the data of a server that doesn't outlive its container, and data directories that are the same one.
//
// For example, `volumes: ["zk:/data"]` in the official image keeps the snapshots, but not the transaction log in /datalog.
// `lines` are the `server.N` lines of a server, or those that most servers of an ensemble have.
import pathClash from "../../../compiler/checks/hosts/path-clash.ts";
import type { Diagnostic } from "../../../compiler/diagnostics/code.ts";
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import { dataNotPersisted } from "../codes.ts";
import { groupsOfSeveral } from "../../../support/group-by.ts";
import { memoize } from "../../../support/memoize.ts";
import type { Mount } from "../../hosts/containers/container-facts.ts";
import { findMentionedValue } from "../../hosts/containers/kubernetes/mentions.ts";
import { unknownText } from "../../hosts/syntax/shell-words.ts";
import type { PlainEnsemble } from "../../import/plain/ensembles.ts";
import type { Assumptions } from "../assumptions.ts";
import { judgeVersions } from "../failing-versions.ts";
import { finding } from "../finding.ts";
import { locateDaemon } from "../locate.ts";
import { imageOf } from "../variables.ts";
import { isOwnHost, locateOrDaemon, type ContainedServer } from "./context.ts";
import { certaintyOf } from "../certainty.ts";

interface DataDirectory {
  readonly path: string;
  readonly content: "snapshots" | "transaction log" | "data";
  /** The user's innermost mount around the data. */
  readonly mount: Mount | undefined;
  /** Whether a `VOLUME` of the image lies between that mount and the data. */
  readonly isCovered: boolean;
}

export function* checkVolumes(server: ContainedServer, assumptions: Assumptions): Iterable<Diagnostic> {
  const { mounts } = server.facts;
  if (mounts === undefined || mounts.some(({ target }) => !isKnownPath(target.text))) return;
  const directories = findDataDirectories(server, mounts);
  yield* checkSharedDirectory(server, directories, assumptions);
  yield* checkPersistence(server, directories, mounts);
}

/**
 * Reports one volume that is mounted at both `dataDir` and `dataLogDir`. The two paths differ, so ZooKeeper requires that the log
 * directory has no snapshots. Its first run writes one there, and its second start fails.
 */
function* checkSharedDirectory(
  server: ContainedServer,
  [snapshots, log]: readonly DataDirectory[],
  assumptions: Assumptions,
): Iterable<Diagnostic> {
  if (snapshots === undefined || log?.mount === undefined) return;
  const outside = pathInVolume(log);
  if (outside === undefined || outside !== pathInVolume(snapshots)) return;
  const failure = judgeVersions(server.daemon, assumptions, (has) => has("rejects-misplaced-data"));
  if (failure === undefined) return;
  const isKnown =
    server.host.container !== undefined &&
    ["dataDir", "dataLogDir"].every((option) => certaintyOf(server, option) === "known");
  yield finding(pathClash, locateOrDaemon(server, log.mount.target), {
    message: `${snapshots.path} and ${log.path} of ${server.facts.name} are the same directory, so ${failure.who} exits at its second start`,
    label: `mounts ${log.mount.source ?? ""} a second time`,
    help: `set \`dataLogDir\` to ${snapshots.path} too, or give the transaction log its own volume and move the files \`version-2/log.*\` there`,
    severity: isKnown ? failure.severity : "warning",
  });
}

/** Reports the servers of a Compose project that keep their data in the same volume or directory of the host. */
export function* checkSharedVolumes(servers: readonly ContainedServer[]): Iterable<Diagnostic> {
  const uses = servers.flatMap((server) => {
    const { compose, spelling } = server.host;
    // `spelling` is set for a container of a manifest or of a `docker run` script, which isn't part of a Compose project.
    if (compose === undefined || spelling !== undefined) return [];
    // Swarm can place each service on a different host, which has its own volumes.
    if (compose.keys.some(({ name }) => name === "deploy")) return [];
    return findDataDirectories(server, server.facts.mounts ?? []).flatMap((directory) => {
      const outside = pathInVolume(directory);
      return outside === undefined || directory.mount === undefined ? [] : { server, outside, mount: directory.mount };
    });
  });
  const reported = new Set<ContainedServer>();
  for (const group of groupsOfSeveral(uses, ({ server, outside }) => `${server.host.path}\0${outside}`).values()) {
    const [first] = group;
    const second = group.find(({ server }) => server !== first.server);
    if (second === undefined || reported.has(second.server)) continue;
    reported.add(second.server);
    const sharing = [...new Set(group.map(({ server }) => server))];
    yield finding(pathClash, locateOrDaemon(second.server, second.mount.target), {
      message: `${formatList(sharing.map(({ facts }) => facts.name))} keep their data in the same directory, ${first.outside}`,
      label: "the servers overwrite each other's files",
      help: "give each server its own volume or directory",
      related: [
        { span: locateOrDaemon(first.server, first.mount.target), message: `used by ${first.server.facts.name}` },
      ],
      severity: sharing.every(hasKnownLocation) ? "error" : "warning",
    });
  }
}

/** A server that isn't listed under its container's name can be started alone, on a host of its own. */
function hasKnownLocation(server: ContainedServer): boolean {
  const { network } = server.facts;
  const isListed = network?.mode === "own" && server.ensemble.lines.some(({ host }) => isOwnHost(network, host));
  return isListed && ["dataDir", "dataLogDir"].every((option) => certaintyOf(server, option) === "known");
}

/** `zk/main/log` for the directory /data/log, if /data mounts the directory `main` of the volume `zk`. */
function pathInVolume({ path, mount, isCovered }: DataDirectory): string | undefined {
  if (mount?.source === undefined || isCovered) return undefined;
  const rest = path.slice(normalize(mount.target.text).length);
  const whole = normalize(`${mount.source}/${mount.subPath ?? ""}/${rest}`);
  return whole.includes(unknownText) ? undefined : whole;
}

function* checkPersistence(
  server: ContainedServer,
  directories: readonly DataDirectory[],
  mounts: readonly Mount[],
): Iterable<Diagnostic> {
  const { name } = server.facts;
  const kept = directories.find(isKept);
  const lost = directories.filter((each) => !isKept(each));
  const [firstLost] = lost;
  if (firstLost === undefined) return;

  const paths = formatList(lost.map(({ path }) => path));
  const volumes = `${lost.length > 1 ? "one volume each" : kept === undefined ? "a volume" : "another volume"} at ${paths}`;
  const help = `mount ${volumes}; if the server has already run, stop it and copy the container's files there first`;
  const covered = lost.find(({ mount }) => isPersistent(mount))?.mount;
  const misplaced = mounts.find((mount) => isPersistent(mount) && seemsMeantForData(mount));
  if (kept?.mount !== undefined) {
    yield finding(dataNotPersisted, locateOrDaemon(server, kept.mount.target), {
      message: `${name} keeps its ${kept.content} in a volume, but not its ${firstLost.content} in ${paths}`,
      label: `a new container ${kept.content === "snapshots" ? "loses all writes since the last snapshot" : "has a log without its snapshot"}`,
      help,
    });
  } else if (covered !== undefined) {
    yield finding(dataNotPersisted, locateOrDaemon(server, covered.target), {
      message: `the volume at ${covered.target.text} misses the data of ${name}, because the image mounts its own anonymous volume at ${paths}`,
      label: "a new container starts empty",
      help,
    });
  } else if (misplaced !== undefined) {
    yield finding(dataNotPersisted, locateOrDaemon(server, misplaced.target), {
      message: `the volume at ${misplaced.target.text} misses the data of ${name}, which is in ${paths}`,
      label: "a new container starts empty",
      help,
    });
  } else if (server.lines.length > 1 || (server.host.replicas?.count ?? 1) > 1) {
    yield finding(dataNotPersisted, locateDaemon(server), {
      message: `a server of an ensemble has no persistent volume for ${paths}`,
      label: "a new container starts empty",
      help,
      severity:
        server.facts.engine === "docker" && findTraits(server.ensemble).isDisposable ? "information" : "warning",
    });
  }
}

/** An ensemble is a disposable development setup if one file declares all its servers, and none of them has a data volume. */
const findTraits = memoize(({ servers, lines }: PlainEnsemble) => ({
  isDisposable:
    servers.length >= lines.length &&
    servers.every(
      ({ host }) =>
        host.path === servers[0].host.path &&
        host.container?.facts?.mounts?.some((mount) => isPersistent(mount) && seemsMeantForData(mount)) !== true,
    ),
}));

/** Undefined if the option isn't set, or if the files don't show the path. */
function readDirectory(server: ContainedServer, option: "dataDir" | "dataLogDir"): string | undefined {
  // `container` is only set if mesosc has data on the image. `podContainer` is set for any container of a Kubernetes manifest.
  const { container, podContainer } = server.host;
  const isImageKnown = container !== undefined;
  // The daemon's options have the paths on the host, so this comes from its configuration file.
  if (isImageKnown && certaintyOf(server, option) !== "unknown")
    return server.daemon.written.properties.get(option)?.at(-1)?.text;
  // Otherwise, the path is taken from the pod's scripts, and for an unknown image also from its variables.
  return podContainer && findMentionedValue(podContainer, option, isImageKnown)?.text;
}

function findDataDirectories(server: ContainedServer, mounts: readonly Mount[]): readonly DataDirectory[] {
  const [snapshots, log] = [readDirectory(server, "dataDir"), readDirectory(server, "dataLogDir")].map(
    (path) => path && normalize(path),
  );
  if (snapshots === undefined || !isKnownPath(snapshots)) return [];
  // Docker and containerd both mount an anonymous volume at each `VOLUME` of an image.
  const ofImage = imageOf(server.daemon)?.volumes ?? [];
  const describe = (path: string, content: DataDirectory["content"]): DataDirectory => {
    const measureDepth = (directory: string): number =>
      `${path}/version-2/`.startsWith(`${normalize(directory)}/`) ? normalize(directory).length : -1;
    const around = mounts.filter(({ target }) => measureDepth(target.text) >= 0);
    const mount = around
      .toSorted((left, right) => measureDepth(left.target.text) - measureDepth(right.target.text))
      .at(-1);
    const isCovered =
      mount !== undefined && ofImage.some((each) => measureDepth(each) > measureDepth(mount.target.text));
    return { path, content, mount, isCovered };
  };
  return log === undefined || log === snapshots || !isKnownPath(log)
    ? [describe(snapshots, "data")]
    : [describe(snapshots, "snapshots"), describe(log, "transaction log")];
}

function normalize(path: string): string {
  return path.replaceAll(/\/+/g, "/").replace(/\/$/, "");
}

function isKnownPath(path: string): boolean {
  return path.startsWith("/") && !path.includes(unknownText);
}

function isKept({ mount, isCovered }: DataDirectory): boolean {
  return isPersistent(mount) && !isCovered;
}

function isPersistent(mount: Mount | undefined): boolean {
  return mount?.kind === "volume" || mount?.kind === "host-path";
}

/** Other mounts have configuration files, secrets or the text log. */
function seemsMeantForData({ target, source = "" }: Mount): boolean {
  const path = normalize(target.text);
  const isOther = /^\/etc\/|conf|secret|cert|ssl|tls|\/myid$|\/logs?$|^\/var\/log\/|\.[a-z]+$/i.test(path);
  return !isOther && /data|txn|snap|\/(?:zookeeper|zk)$/i.test(`${source.split("/").at(-1)} ${path}`);
}

// Reports the data of a server that doesn't outlive its container, and data directories that are the same one.
//
// For example, `volumes: ["zk:/data"]` in the official image keeps the snapshots, but not the transaction log in /datalog.
import pathClash from "../../../compiler/checks/hosts/path-clash.ts";
import type { Diagnostic } from "../../../compiler/diagnostics/code.ts";
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import { dataNotPersisted } from "../codes.ts";
import type { Targets } from "../../../compiler/targets/target.ts";
import { groupsOfSeveral } from "../../../support/group-by.ts";
import { memoize } from "../../../support/memoize.ts";
import type { Mount } from "../../hosts/containers/container-spec.ts";
import { findMentionedValue } from "../../hosts/containers/kubernetes/mentions.ts";
import { listClaimTemplates } from "../../hosts/containers/kubernetes/volumes.ts";
import { unknownMarker } from "../../hosts/syntax/shell-words.ts";
import type { InferredEnsemble } from "../../import/loose-files/ensembles.ts";
import type { VersionMatrix } from "../version-matrix.ts";
import { findFailingVersions } from "../failing-versions.ts";
import { finding } from "../finding.ts";
import { locateDaemon } from "../locate.ts";
import { imageOf } from "../variables.ts";
import { isOwnHost, locateOrDaemon, type ContainerizedServer } from "./context.ts";
import type { ContainerProject } from "./project.ts";
import { certaintyOf } from "../certainty.ts";
import { adviseOnOtherLayout } from "../image/other-images.ts";

interface DataDirectory {
  readonly path: string;
  readonly content: "snapshots" | "transaction log" | "data";
  /** The user's innermost mount around the data. */
  readonly mount: Mount | undefined;
  /** Whether a `VOLUME` of the image lies between that mount and the data. */
  readonly isCovered: boolean;
}

export function* checkVolumes(server: ContainerizedServer, versionMatrix: VersionMatrix): Iterable<Diagnostic> {
  const { mounts } = server.spec;
  if (mounts === undefined || mounts.some(({ target }) => !isKnownPath(target.text))) return;
  const directories = findDataDirectories(server, mounts);
  yield* checkSharedDirectory(server, directories, versionMatrix);
  yield* checkPersistence(server, directories, mounts);
}

/**
 * Reports one volume that is mounted at both `dataDir` and `dataLogDir`. The two paths differ, so ZooKeeper requires that the log
 * directory has no snapshots. Its first run writes one there, and its second start fails.
 */
function* checkSharedDirectory(
  server: ContainerizedServer,
  [snapshots, log]: readonly DataDirectory[],
  versionMatrix: VersionMatrix,
): Iterable<Diagnostic> {
  if (snapshots === undefined || log?.mount === undefined) return;
  const outside = pathInVolume(log);
  if (outside === undefined || outside !== pathInVolume(snapshots)) return;
  const failure = findFailingVersions(server.daemon, versionMatrix, (has) => has("rejects-misplaced-data"));
  if (failure === undefined) return;
  const isKnown =
    server.host.container !== undefined &&
    ["dataDir", "dataLogDir"].every((option) => certaintyOf(server, option) === "known");
  yield finding(
    pathClash,
    locateOrDaemon(server, log.mount.target),
    {
      message: `${snapshots.path} and ${log.path} of ${server.spec.name} are the same directory, so ${failure.failingVersions} exits at its second start`,
      label: `mounts ${log.mount.source ?? ""} a second time`,
      help: `set \`dataLogDir\` to ${snapshots.path} too, or give the transaction log its own volume and move the files \`version-2/log.*\` there`,
      severity: failure.severity,
    },
    isKnown ? undefined : "unknown-image",
  );
}

/** Reports the servers that keep their data in the same claim, or in the same volume or directory of a Compose project's host. */
export function* checkSharedVolumes(servers: readonly ContainerizedServer[]): Iterable<Diagnostic> {
  const uses = servers.flatMap((server) => {
    // Pods, services that Swarm places and the containers of a script can each have a host of their own.
    const mayShareHost = server.spec.scheduling?.hasPlacement === false;
    return findDataDirectories(server, server.spec.mounts ?? []).flatMap((directory) => {
      const [{ mount }, outside] = [directory, pathInVolume(directory)];
      if (outside === undefined || mount === undefined) return [];
      return mayShareHost || mount.claim !== undefined ? { server, outside, mount } : [];
    });
  });
  const reported = new Set<ContainerizedServer>();
  for (const group of groupsOfSeveral(uses, ({ server, outside }) => `${server.host.path}\0${outside}`).values()) {
    const [first] = group;
    const second = group.find(({ server }) => server !== first.server);
    if (second === undefined || reported.has(second.server)) continue;
    reported.add(second.server);
    const sharing = [...new Set(group.map(({ server }) => server))];
    const areReplicas = first.mount === second.mount;
    const names = sharing.map(({ host, spec }) => (host.replicas === undefined ? spec.name : host.node.name));
    yield finding(pathClash, locateOrDaemon(second.server, second.mount.target), {
      message: `${formatList(names)} keep their data in the same directory, ${first.outside}`,
      label: "the servers overwrite each other's files",
      help: areReplicas
        ? "give each pod its own claim, with the `volumeClaimTemplates` of a StatefulSet"
        : "give each server its own volume or directory",
      related: areReplicas
        ? []
        : [{ span: locateOrDaemon(first.server, first.mount.target), message: `used by ${first.server.spec.name}` }],
      severity: sharing.every(hasKnownLocation) ? "error" : "warning",
    });
  }
}

/** A server that isn't listed under its container's name can be started alone, on a host of its own. Swarm may choose one too. */
function hasKnownLocation(server: ContainerizedServer): boolean {
  const { network, scheduling } = server.spec;
  if (scheduling?.mayUseSwarm === true) return false;
  const isListed =
    network?.mode === "own" && server.ensemble.majorityLines.some(({ host }) => isOwnHost(network, host));
  return isListed && ["dataDir", "dataLogDir"].every((option) => certaintyOf(server, option) === "known");
}

/** `zk/main/log` for the directory /data/log, if /data mounts the directory `main` of the volume `zk`. */
function pathInVolume({ path, mount, isCovered }: DataDirectory): string | undefined {
  if (mount?.source === undefined || isCovered) return undefined;
  const rest = path.slice(normalize(mount.target.text).length);
  const whole = normalize(`${mount.claim ?? mount.resolvedSource ?? mount.source}/${mount.subPath ?? ""}/${rest}`);
  // A `subPathExpr` such as `$(POD_NAME)` can differ between the pods, and a script can replace `$NAME` in a claim's name.
  return whole.includes(unknownMarker) || (mount.claim !== undefined && whole.includes("$")) ? undefined : whole;
}

function* checkPersistence(
  server: ContainerizedServer,
  directories: readonly DataDirectory[],
  mounts: readonly Mount[],
): Iterable<Diagnostic> {
  const { name } = server.spec;
  const kept = directories.find(isKept);
  const lost = directories.filter((each) => !isKept(each));
  const [firstLost] = lost;
  // Without any volume, the data is lost even if its directory is unknown.
  const lacksVolumes = server.host.container !== undefined && !mounts.some(isPersistent);
  if (firstLost === undefined && !lacksVolumes) return;

  const paths = formatList(lost.map(({ path }) => path)) || "its data directory";
  const volumes = `${lost.length > 1 ? "one volume each" : kept === undefined ? "a volume" : "another volume"} at ${paths}`;
  const isDataKept = directories[0] !== undefined && isKept(directories[0]);
  const ofOtherImage = isDataKept ? undefined : adviseOnOtherLayout(server, mounts.filter(isPersistent));
  const help =
    ofOtherImage === undefined ? suggestVolumes(volumes) : `${ofOtherImage}\notherwise, ${suggestVolumes(volumes)}`;
  const covered = lost.find(({ mount }) => isPersistent(mount))?.mount;
  const misplaced = mounts.find((mount) => isPersistent(mount) && seemsMeantForData(mount));
  if (kept?.mount !== undefined && firstLost !== undefined) {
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
  } else if (lacksVolumes && hasClaimTemplate(server)) {
    yield finding(dataNotPersisted, locateDaemon(server), {
      message: `${name} has \`volumeClaimTemplates\`, but mounts no claim at ${paths}`,
      label: "a new container starts empty",
      help,
    });
  } else if (server.serverLines.length > 1 || (server.host.replicas?.count ?? 1) > 1) {
    yield finding(dataNotPersisted, locateDaemon(server), {
      message: `a server of an ensemble has no persistent volume for ${paths}`,
      label: "a new container starts empty",
      help,
      severity: server.spec.engine === "docker" && findTraits(server.ensemble).isDisposable ? "information" : "warning",
    });
  }
}

function hasClaimTemplate({ host: { podContainer } }: ContainerizedServer): boolean {
  return podContainer !== undefined && listClaimTemplates(podContainer.workload).length > 0;
}

/** Reports a server that would pass as disposable, if a client such as Kafka keeps data that is useless without the server's. */
export function* checkClientData(
  { connectionStrings, resolve }: ContainerProject,
  targets: Targets,
): Iterable<Diagnostic> {
  const directories = new Set(targets.clients.values().flatMap(({ dataDirectories = [] }) => dataDirectories));
  const reported = new Set<InferredEnsemble>();
  for (const { client, addresses } of connectionStrings) {
    const kept = client.mounts?.find((mount) => isPersistent(mount) && directories.has(normalize(mount.target.text)));
    const [server] = addresses.flatMap(({ host }) => resolve(host.text.toLowerCase(), client) ?? []);
    if (kept === undefined || server === undefined || reported.has(server.ensemble)) continue;
    // `KAFKA_LOG_DIRS` can move the data out of the volume.
    const moved = client.variables.findLast(({ origin }) => origin.name.text.endsWith("_LOG_DIRS"));
    if (moved?.text.includes(normalize(kept.target.text)) === false) continue;
    const { name, mounts } = server.spec;
    // `checkPersistence` has the warning for any other server.
    if (mounts === undefined || !findTraits(server.ensemble).isDisposable || hasClaimTemplate(server)) continue;
    if (server.spec.engine !== "docker" && server.ensemble.servers.length > 1) continue;
    const lost = mounts.every(({ target }) => isKnownPath(target.text)) ? findDataDirectories(server, mounts) : [];
    if (lost.length === 0 || lost.some(({ mount }) => isPersistent(mount))) continue;
    reported.add(server.ensemble);
    const paths = formatList(lost.map(({ path }) => path));
    yield finding(dataNotPersisted, locateDaemon(server), {
      message: `${client.name} keeps its data in a volume, but ${name} has no persistent volume for ${paths}`,
      label: `a new container lacks the metadata that ${client.name} needs to use its data`,
      help: suggestVolumes(`${lost.length > 1 ? "one volume each" : "a volume"} at ${paths}`),
      related: [{ span: locateOrDaemon(server, kept.target), message: `the data of ${client.name}` }],
    });
  }
}

function suggestVolumes(volumes: string): string {
  return `mount ${volumes}; if the server has already run, stop it and copy the container's files there first`;
}

/** An ensemble is a disposable development setup if one file declares all its servers, and none of them has a data volume. */
const findTraits = memoize(({ servers, majorityLines }: InferredEnsemble) => ({
  isDisposable:
    servers.length >= majorityLines.length &&
    servers.every(
      ({ host }) =>
        host.path === servers[0].host.path &&
        host.container?.spec?.mounts?.some((mount) => isPersistent(mount) && seemsMeantForData(mount)) !== true,
    ),
}));

/** Undefined if the option isn't set, or if the files don't show the path. */
function readDirectory(server: ContainerizedServer, option: "dataDir" | "dataLogDir"): string | undefined {
  // `container` is only set if mesosc has data on the image. `podContainer` is set for any container of a Kubernetes manifest.
  const { container, podContainer } = server.host;
  const isImageKnown = container !== undefined;
  // The daemon's options have the paths on the host, so this comes from its configuration file.
  if (isImageKnown && certaintyOf(server, option) !== "unknown")
    return server.daemon.traced.properties.get(option)?.at(-1)?.text;
  // Otherwise, the path is taken from the pod's scripts, and for an unknown image also from its variables.
  return podContainer && findMentionedValue(podContainer, option, isImageKnown)?.text;
}

function findDataDirectories(server: ContainerizedServer, mounts: readonly Mount[]): readonly DataDirectory[] {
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
  return path.startsWith("/") && !path.includes(unknownMarker);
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

// Reports the data of a server that doesn't outlive its container.
import type { Diagnostic } from "../../../compiler/diagnostics/code.ts";
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import { dataNotPersisted } from "../codes.ts";
import { memoize } from "../../../support/memoize.ts";
import type { Mount } from "../../hosts/containers/container-facts.ts";
import { unknownText } from "../../hosts/syntax/shell-words.ts";
import type { PlainEnsemble } from "../../import/plain/ensembles.ts";
import { finding } from "../finding.ts";
import { locateDaemon } from "../locate.ts";
import { imageOf } from "../variables.ts";
import { locateOrDaemon, type ContainedServer } from "./context.ts";
import { certaintyOf } from "../certainty.ts";

interface DataDirectory {
  readonly path: string;
  readonly content: "snapshots" | "transaction log" | "data";
  /** The user's innermost mount around the data. */
  readonly mount: Mount | undefined;
  /** Whether a `VOLUME` of the image lies between that mount and the data. */
  readonly isCovered: boolean;
}

export function* checkVolumes(server: ContainedServer): Iterable<Diagnostic> {
  const { name, mounts } = server.facts;
  if (["dataDir", "dataLogDir"].some((option) => certaintyOf(server, option) === "unknown")) return;
  if (mounts === undefined || mounts.some(({ target }) => !isKnownPath(target.text))) return;
  const directories = findDataDirectories(server, mounts);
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
  } else if (server.lines.length > 1) {
    yield finding(dataNotPersisted, locateDaemon(server), {
      message: `a server of an ensemble has no persistent volume for ${paths}`,
      label: "a new container starts empty",
      help,
      severity:
        server.facts.engine === "docker" && findTraits(server.ensemble).isDisposable ? "information" : "warning",
    });
  }
}

/** An ensemble without volumes on a single host is a development set-up too. */
const findTraits = memoize(({ servers, lines }: PlainEnsemble) => ({
  isDisposable:
    servers.length >= lines.length &&
    servers.every(
      ({ host }) =>
        host.path === servers[0].host.path &&
        host.container?.facts?.mounts?.some((mount) => isPersistent(mount) && seemsMeantForData(mount)) !== true,
    ),
}));

/** The daemon's options have the paths on the host, so these come from its configuration file. */
function findDataDirectories({ daemon, facts }: ContainedServer, mounts: readonly Mount[]): readonly DataDirectory[] {
  const [snapshots, log = snapshots] = ["dataDir", "dataLogDir"].map((option) => {
    const path = daemon.written.properties.get(option)?.at(-1)?.text;
    return path === undefined || path === "" ? undefined : normalize(path);
  });
  if (snapshots === undefined || log === undefined || !isKnownPath(snapshots) || !isKnownPath(log)) return [];
  const ofImage = facts.engine === "docker" ? (imageOf(daemon)?.volumes ?? []) : [];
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
  return snapshots === log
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

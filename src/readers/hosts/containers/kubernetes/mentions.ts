// Finds the literal server names, IDs and data directories in a container's variables, scripts and mounted files.
// No script is evaluated, so such a mention is evidence for a warning, and never the value of a setting.
import { parseServerValue } from "../../../../compiler/record/server-line.ts";
import { firstOfEach } from "../../../../support/group-by.ts";
import { memoize } from "../../../../support/memoize.ts";
import { join, matchAll, slice, type Traced } from "../../syntax/traced.ts";
import { findCommentStart } from "../start-script.ts";
import { traceList, type PodContainer } from "./containers.ts";
import { listAt } from "./resources.ts";

export interface MentionedServer {
  /** It can contain a reference, as in `zk-0.$DOMAIN`. */
  readonly host: Traced;
  readonly isObserver: boolean;
  /** False in a list without ports, which a script completes, possibly with a domain. */
  readonly isFullName: boolean;
}

/** Whether the replicas have the ports of an ensemble, or a server list that refers to them. */
export function seemsToRunEnsemble(container: PodContainer): boolean {
  const { replicas, pods, subdomain } = container.workload;
  if ((replicas.count ?? 0) === 0) return false;
  const ports = new Set(container.specByPod[0]?.ports?.map(({ target }) => target.text));
  if (ports.has("2888") && ports.has("3888")) return true;
  const names = new Set([subdomain, ...pods.flatMap(({ ownNames }) => ownNames)].filter((name) => name !== ""));
  return findMentionedServers(container).some(
    ({ host, isFullName }) => isFullName && host.text.split(".").some((label) => names.has(label)),
  );
}

/** Whether the StatefulSet `west` or one of its init containers has a line for `east-0`, so that its pods aren't all the servers. */
export function mentionsOtherPods(container: PodContainer): boolean {
  return [...listStatements(container), ...container.initFiles].some((text) =>
    [...matchAll(text, serverAddress)].some(([, host]) => {
      const [, workload] = /^([\w-]+)-\d+(?:\.|$)/.exec(host?.text ?? "") ?? [];
      return workload !== undefined && workload !== container.workload.replicas.name;
    }),
  );
}

const serverAddress = /(?<![^\s"'=,;:])([^\s"'=,;:]+):2888:3888(?::\w+)?/dg;
const listVariable = /^(?:ZOO|ZOOKEEPER|ZK)_SERVERS$/;

/** Each `HOST:2888:3888`, or else the names in a variable such as `ZOOKEEPER_SERVERS=zk-0,zk-1,zk-2`. */
export const findMentionedServers = memoize((container: PodContainer): readonly MentionedServer[] => {
  const variables = container.specByPod[0]?.variables ?? [];
  const servers: MentionedServer[] = [];
  for (const text of [...variables.map(({ origin }) => origin.value), ...listStatements(container)]) {
    for (const [address, host] of matchAll(text, serverAddress))
      if (host !== undefined)
        servers.push({ host, isObserver: parseServerValue(address.text).role === "observer", isFullName: true });
  }
  if (servers.length > 0) return firstOfEach(servers, ({ host }) => host.text);
  const list = variables.find(({ origin, text }) => listVariable.test(origin.name.text) && !text.includes(":"));
  if (list === undefined) return [];
  return Array.from(matchAll(list.origin.value, /[^\s,;]+/g), ([host]) => ({
    host,
    isObserver: false,
    isFullName: false,
  }));
});

/** How a script sets a value. */
interface Assignment {
  readonly sets: RegExp;
  /** A statement that only passes on a value that is set elsewhere, as `echo $MY_ID > /data/myid` does. */
  readonly copies: RegExp;
  /** Its group is the value. */
  readonly literal: RegExp;
}

const idVariable = "(?:ZOO_|ZOOKEEPER_|ZK_)?(?:MY_?ID|SERVER_ID)";

function describeDirectory(names: string): Assignment {
  return {
    sets: new RegExp(String.raw`\b(?:${names})=`),
    copies: new RegExp(String.raw`=["']?\$\{?(?:${names})\}?["']?(?!\S)`),
    literal: new RegExp(String.raw`\b(?:${names})=["']?(/[\w./-]*)["']?(?!\S)`, "dg"),
  };
}

const assignments = {
  myid: {
    sets: new RegExp(String.raw`\b${idVariable}=|(?:>|\btee ) ?\S{0,200}myid\b`),
    copies: new RegExp(String.raw`\(cat \S{0,200}myid\b|(?:\becho |=)["']?\$\{?${idVariable}\}?["']?(?![^\s>])`),
    literal: new RegExp(String.raw`(?:\b${idVariable}=|\becho )["']?(\d+)["']?(?![^\s>])`, "dg"),
  },
  dataDir: describeDirectory("dataDir|(?:ZOO|ZOOKEEPER|ZK)_DATA_DIR"),
  dataLogDir: describeDirectory("dataLogDir|(?:ZOO|ZOOKEEPER|ZK)_DATA_LOG_DIR"),
} satisfies Record<string, Assignment>;

/**
 * For `myid`, the `1` of `export ZOO_MY_ID=1` or `echo 1 > /data/myid`. Undefined if any statement computes the value, or sets a
 * different one. If the image is unknown, the container's variables count as such statements too.
 */
export function findMentionedValue(
  container: PodContainer,
  setting: keyof typeof assignments,
  isImageKnown: boolean,
): Traced | undefined {
  const { sets, copies, literal } = assignments[setting];
  const variables = isImageKnown ? [] : (container.specByPod[0]?.variables ?? []);
  const values = [
    ...variables.map(({ origin }) => join([origin.name, "=", origin.value])),
    ...listStatements(container),
  ]
    .filter(({ text }) => sets.test(text) && !copies.test(text))
    .map((statement) => [...matchAll(statement, literal)][0]?.[1]);
  return values.every((value) => value?.text === values[0]?.text) ? values[0] : undefined;
}

/** The lines of the commands, including those of init containers, and of the mounted files. A line is split at `;` and `&&`. */
const listStatements = memoize(({ workload, specByPod, files }: PodContainer): readonly Traced[] => {
  const ofInitContainers = listAt(workload.pod, "initContainers").flatMap((each) =>
    ["command", "args"].flatMap((key) => traceList(each, key)),
  );
  return [...ofInitContainers, ...(specByPod[0]?.command ?? []), ...files.values()]
    .flatMap((text) => Array.from(matchAll(text, /.+/g), ([line]) => line))
    .map((line) => slice(line, 0, findCommentStart(line.text)))
    .flatMap((line) => Array.from(matchAll(line, /[^;&]+/g), ([statement]) => statement));
});

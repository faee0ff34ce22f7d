// Recognizes the ZooKeeper configurations that ZooKeeper, Kafka, Confluent, Solr and NiFi ship, while nobody has edited or used them.
import { tryTo } from "../../../support/try-to.ts";
import { nameOf } from "../../hosts/files/node-files.ts";
import { parseProperties } from "../../hosts/syntax/properties.ts";
import { unknownValue } from "../../hosts/unknown-values.ts";
import type { ImportedDaemon } from "../nodes/imported-node.ts";
import type { InferredHost } from "./read-host.ts";
import { type RecognizedInput } from "./recognize.ts";
import { withoutTemplateSuffix } from "../../hosts/syntax/placeholders.ts";
import { folderOf, joinPath } from "./paths.ts";
import type { UserFiles } from "./user-files.ts";

interface Sample {
  readonly name: string;
  /** The settings that every release has. */
  readonly always: readonly string[];
  /** The settings that only some releases have. */
  readonly sometimes: readonly string[];
}

const limits = ["tickTime=2000", "initLimit=10", "syncLimit=5"];
const temporaryServer = ["dataDir=/tmp/zookeeper", "clientPort=2181"];

const zookeeperSample: Sample = { name: "zoo_sample.cfg", always: [...limits, ...temporaryServer], sometimes: [] };
/** Confluent's archives have the same file. */
const kafkaSample: Sample = {
  name: "zookeeper.properties",
  always: temporaryServer,
  sometimes: ["maxClientCnxns=0", "admin.enableServer=false"],
};
const solrSample: Sample = {
  name: "zoo.cfg",
  always: limits,
  sometimes: ["admin.enableServer=false", "clientPortAddress=127.0.0.1"],
};
const nifiSample: Sample = {
  name: "zookeeper.properties",
  always: [...limits, "dataDir=./state/zookeeper", "server.1="],
  sometimes: ["clientPort=2181", "autopurge.purgeInterval=24", "autopurge.snapRetainCount=30"],
};

/** `serviceFiles` are the paths of units, Dockerfiles and Compose files, which can put a sample to use. */
export function findUneditedSamples(
  inputs: readonly RecognizedInput[],
  serviceFiles: readonly string[],
  files: UserFiles,
): ReadonlySet<string> {
  const isUsed = (path: string): boolean =>
    serviceFiles.some((serviceFile) => files.tryRead(serviceFile)?.includes(nameOf(path)));
  const isUnedited = (path: string): boolean => {
    // Solr uses its file as it is.
    if (isUntouched(path, solrSample, files)) return belongsToSolr(path, files);
    if (isUnusedByNifi(path, files)) return true;
    return [zookeeperSample, kafkaSample].some((sample) => isUntouched(path, sample, files)) && !isUsed(path);
  };
  return new Set(inputs.flatMap(({ kind, path }) => (kind === "zoo-cfg" && isUnedited(path) ? path : [])));
}

function isUntouched(path: string, { name, always, sometimes }: Sample, { tryRead }: UserFiles): boolean {
  if (nameOf(path) !== name) return false;
  const settings = Array.from(parseProperties(tryRead(path) ?? ""), ([key, value]) => `${key}=${value}`);
  const isShipped = (setting: string): boolean => always.includes(setting) || sometimes.includes(setting);
  return settings.every(isShipped) && always.every((setting) => settings.includes(setting));
}

/** NiFi reads its file, edited or not, only if `nifi.properties` starts the embedded server. By default, it doesn't. */
function isUnusedByNifi(path: string, files: UserFiles): boolean {
  if (withoutTemplateSuffix(nameOf(path)) !== nifiSample.name) return false;
  const settings = findNeighbor(path, "nifi.properties", files);
  const text = settings && files.tryRead(settings);
  const starts = text && (parseProperties(text).get("nifi.state.management.embedded.zookeeper.start") ?? "false");
  const value = starts?.trim().toLowerCase();
  if (value === "true" || value === "false") return value === "false";
  // The setting is a placeholder, or its file is elsewhere.
  return isUntouched(path, nifiSample, files);
}

/** The path of the file with that name in the same directory, or of its template. */
function findNeighbor(path: string, name: string, { store }: UserFiles): string | undefined {
  const names = [...(tryTo(() => store.entries(folderOf(path)))?.keys() ?? [])];
  const neighbor = names.sort().find((each) => withoutTemplateSuffix(each) === name);
  return neighbor && joinPath(folderOf(path), neighbor);
}

/** The file is in Solr's home directory, or still has Solr's note about the data directory. */
function belongsToSolr(path: string, files: UserFiles): boolean {
  return (
    findNeighbor(path, "solr.xml", files) !== undefined ||
    path.endsWith("/server/solr/zoo.cfg") ||
    files.tryRead(path)?.includes("<solrHome>") === true
  );
}

/** Solr gives the server that it embeds a data directory and a client port, even if somebody has edited the file. */
export function withSolrSettings(host: InferredHost, files: UserFiles): InferredHost {
  const complete = (daemon: ImportedDaemon): ImportedDaemon => {
    const { target, options, importIssues, definedIn } = daemon;
    if (target.role !== "ensemble" || definedIn !== undefined) return daemon;
    const missing = ["dataDir", "clientPort"].filter((name) => !options.has(name));
    const isConfiguration = (path: string): boolean => withoutTemplateSuffix(nameOf(path)) === solrSample.name;
    const path = missing.length === 0 ? undefined : host.paths.find(isConfiguration);
    if (path === undefined || !belongsToSolr(path, files)) return daemon;
    const supplied = missing.map((name) => unknownValue(target, name, files.displayPath(path), "is left to Solr"));
    return { ...daemon, importIssues: [...importIssues, ...supplied] };
  };
  return { ...host, node: { ...host.node, daemons: host.node.daemons.map(complete) } };
}

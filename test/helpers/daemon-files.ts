// Writes the files that users already have, such as a zoo.cfg, and runs `mesosc check` on them.
import type { DiagnosticsJson } from "../../src/compiler/diagnostics/formats/json.ts";
import { mesosc } from "./cli.ts";
import { temporaryFolder } from "./folder.ts";

export type Files = Readonly<Record<string, string>>;

export const basicSettings =
  "tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=/var/lib/zookeeper\nclientPort=2181\nautopurge.purgeInterval=24\n";

/** The line with which an ensemble of a current version avoids the notice `sync-unsafe`. */
export const safeSync = "snapshotSizeFactor=-1\n";

/** Without a version, every ensemble gets that notice. */
export const withoutSyncNotice: Files = { "mesosc.json": '{ "severities": { "sync-unsafe": "off" } }' };

/** The server lines start on line 7. A host without ports gets the usual ones. */
export function zooCfg(hosts: readonly string[] = ["z1", "z2", "z3"], settings = basicSettings): string {
  const lines = hosts.map((host, index) => `server.${index + 1}=${host.includes(":") ? host : `${host}:2888:3888`}\n`);
  return settings + lines.join("");
}

/** One service for each entry, whose environment starts two lines below its name. */
export function composeFile(image: string, services: Readonly<Record<string, Files>>): string {
  const blocks = Object.entries(services).map(([name, variables]) => {
    const lines = Object.entries(variables).map(([key, value]) => `      ${key}: ${value}\n`);
    return `  ${name}:\n    image: ${image}\n    environment:\n${lines.join("")}`;
  });
  return `services:\n${blocks.join("")}`;
}

export const mastersUrl = "zk://192.168.5.51:2181,192.168.5.52:2181,192.168.5.53:2181/mesos\n";

/** The walkthrough's cluster, as its reader would write it by hand. */
export function walkthroughByHand(): Files {
  const files: Record<string, string> = {};
  for (const number of [1, 2, 3]) {
    const [master, agent] = [`master${number}`, `slave${number}`];
    files[`${master}/opt/zookeeper-3.4.6/conf/zoo.cfg`] = zooCfg(["192.168.5.51", "192.168.5.52", "192.168.5.53"]);
    files[`${master}/var/lib/zookeeper/myid`] = `${number}\n`;
    files[`${master}/etc/mesos/zk`] = mastersUrl;
    files[`${master}/etc/mesos-master/quorum`] = "2\n";
    files[`${master}/etc/mesos-master/ip`] = `192.168.5.5${number}\n`;
    files[`${master}/etc/mesos-master/work_dir`] = "/var/lib/mesos\n";
    files[`${agent}/etc/mesos/zk`] = mastersUrl;
    files[`${agent}/etc/mesos-slave/hostname`] = `${agent}\n`;
  }
  for (const master of ["master1", "master2"]) files[`${master}/etc/marathon/conf/hostname`] = `${master}\n`;
  return { ...files, "master1/etc/chronos/conf/http_port": "4400\n" };
}

export async function checkFiles(files: Files, words: readonly string[] = ["."]): Promise<DiagnosticsJson> {
  const { results, messages } = await mesosc(["check", "--format", "json", ...words], {
    folder: temporaryFolder(files),
  });
  if (results === "") throw new Error(messages);
  return JSON.parse(results) as DiagnosticsJson;
}

/** False for the notices that correct files get too. */
export function isMistake({ code }: { readonly code: string }): boolean {
  return !/^(?:version-.*|default-recommended|sync-unsafe|(?:ensemble|masters)-single|tasks-unrestricted)$/.test(code);
}

/** Like `problemsIn`, but with the mistakes that are only notices. */
export async function mistakesIn(files: Files, words?: readonly string[]): Promise<readonly string[]> {
  const { diagnostics } = await checkFiles(files, words);
  return diagnostics
    .filter(isMistake)
    .map(({ severity, code, file, range }) => `${severity} ${code} ${file}:${range.start.line}`);
}

/** The errors and warnings, each as `error ensemble-even zoo.cfg:10`. */
export async function problemsIn(files: Files, words?: readonly string[]): Promise<readonly string[]> {
  const { diagnostics } = await checkFiles(files, words);
  return diagnostics
    .filter(({ severity }) => severity !== "information")
    .map(({ severity, code, file, range }) => `${severity} ${code} ${file}:${range.start.line}`);
}

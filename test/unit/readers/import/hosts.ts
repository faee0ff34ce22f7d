// Builds the files of hand-configured hosts, and imports them.
import { mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { storeOf } from "../../../../src/readers/hosts/files/node-files.ts";
import { importCluster, type ImportResult } from "../../../../src/readers/import/import-cluster.ts";
import type { Part } from "../../../helpers/golden-case.ts";
import { targets } from "../../../helpers/init.ts";

export type Files = Readonly<Record<string, string>>;

export function importHosts(hosts: Readonly<Record<string, Files>>): Promise<ImportResult> {
  const sources = Object.entries(hosts).map(([name, files]) => {
    const all = Object.entries({ "/etc/os-release": 'ID=debian\nVERSION_ID="12"\n', ...files });
    return { name, files: storeOf(all.map(([path, content]) => ({ kind: "file", path, content }))) };
  });
  return importCluster(sources, { name: "c", targets });
}

/** An enabled systemd unit. */
export function unit(name: string, command: string): Files {
  return {
    [`/etc/systemd/system/multi-user.target.wants/${name}.service`]: "",
    [`/etc/systemd/system/${name}.service`]: `[Service]\nExecStart=${command}\n`,
  };
}

/** A ZooKeeper from a tarball, with these lines in zoo.cfg. */
export function zooKeeperHost(lines: string, { id = 1, version = "3.8.4" } = {}): Files {
  const script = `/opt/apache-zookeeper-${version}-bin/bin/zkServer.sh`;
  return {
    ...unit("zookeeper", `${script} start-foreground /etc/zookeeper/conf/zoo.cfg`),
    "/etc/zookeeper/conf/zoo.cfg": `dataDir=/var/lib/zookeeper\nclientPort=2181\n${lines}\n`,
    "/var/lib/zookeeper/myid": `${id}\n`,
  };
}

/** The title of a host's file in fixtures/imports: `m1 m2 /etc/mesos/zk`. */
export const inputTitle = /^([\w. -]+?) (\/[^>]*?)(?: -> (.+))?$/;

export function writeInput(folder: string, { title, text }: Part): void {
  const [, names = "", path = "", target] = inputTitle.exec(title) ?? [];
  for (const name of names.split(" ").filter((each) => each !== "")) {
    const file = join(folder, name, path);
    mkdirSync(dirname(file), { recursive: true });
    if (path.endsWith("/")) mkdirSync(file);
    else if (target === undefined)
      writeFileSync(file, text.replaceAll("{node}", name).replaceAll("␍", "\r").replaceAll("␀", "\0"));
    else symlinkSync(target, file);
  }
}

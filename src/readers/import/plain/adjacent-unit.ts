// Adds the systemd unit that is kept beside a zoo.cfg to the files of its server.
//
// A user's loose files are read as if they were on a host. `FileMounts` maps each assumed path, the mount path, to the real file.
// If /repo/zk.service runs `zkServer.sh start-foreground /opt/zk/conf/zoo.cfg`, and that file has `dataDir=/var/lib/zk`:
//
//     real file          mount path before             mount path after
//     /repo/zoo.cfg      /etc/zookeeper/conf/zoo.cfg   /opt/zk/conf/zoo.cfg
//     /repo/myid         /etc/zookeeper/conf/myid      /var/lib/zk/myid
//     /repo/zk.service   none                          /etc/systemd/system/zk.service
import { tryTo } from "../../../support/try-to.ts";
import { parseProperties } from "../../hosts/syntax/properties.ts";
import { unknownText } from "../../hosts/syntax/shell-words.ts";
import { mount, type FileMounts } from "./mounts.ts";
import { readHost, type HostReader } from "./read-host.ts";
import { myidMountPath, zooCfgMountPath } from "./recognize.ts";
import { withoutTemplateSuffix } from "../../hosts/syntax/placeholders.ts";
import { joinPath, folderOf } from "./paths.ts";
import type { PlainFiles } from "./plain-files.ts";

/** Moves the server's files to the mount paths at which the unit's command reads them. `folder` is the host's directory. */
export function addAdjacentUnit(mounts: FileMounts, folder: string, reader: HostReader): FileMounts {
  const { files, inputs } = reader;
  const configuration = mounts.get(zooCfgMountPath);
  if (configuration === undefined) return mounts;
  const units = [...new Set([folderOf(configuration), folder])].flatMap((each) => unitsIn(each, files));
  const [unit] = units;
  if (unit === undefined || units.length > 1) return mounts;
  // If the unit is read without any other file, its daemon reports the path of its zoo.cfg as missing.
  const alone = readHost(folder, mount(files.store, { files: new Map([unit]) }, inputs), reader);
  const wanted = alone.node.daemons[0]?.missing[0] ?? "";
  // Nothing can be mounted at a relative path, or at one with an unknown variable or the rest of a placeholder.
  if (!wanted.startsWith("/") || wanted.includes(unknownText) || wanted.includes("{")) return mounts;

  const dataDir =
    parseProperties(files.peek(configuration) ?? "")
      .get("dataDir")
      ?.trim() ?? "";
  const isLiteralPath = /^(?:\/[\w.-]+)+\/?$/.test(dataDir);
  const moved = (mountPath: string): string => {
    if (mountPath === zooCfgMountPath) return wanted;
    if (mountPath === myidMountPath && isLiteralPath) return `${dataDir.replace(/\/$/, "")}/myid`;
    return mountPath.replace(folderOf(zooCfgMountPath), () => folderOf(wanted));
  };
  return new Map([unit, ...[...mounts].map(([mountPath, path]) => [moved(mountPath), path] as const)]);
}

const startsServer = /^ExecStart=.*(?:zkServer\.sh|zookeeper-server-start|QuorumPeerMain)/m;

/** Returns the mount path and the path of each unit that starts ZooKeeper. */
function unitsIn(folder: string, { store, peek }: PlainFiles): readonly (readonly [string, string])[] {
  const names = [...(tryTo(() => store.entries(folder))?.keys() ?? [])];
  return names
    .filter((name) => name.includes(".service") && withoutTemplateSuffix(name).endsWith(".service"))
    .filter((name) => startsServer.test(peek(joinPath(folder, name)) ?? ""))
    .map((name) => [`/etc/systemd/system/${withoutTemplateSuffix(name)}`, joinPath(folder, name)]);
}

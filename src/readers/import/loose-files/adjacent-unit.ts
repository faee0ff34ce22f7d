// Adds the systemd unit that is kept beside a zoo.cfg to the files of its server.
//
// A user's loose files are read as if they were on a host. If /repo/zk.service runs
// `zkServer.sh start-foreground /opt/zk/conf/zoo.cfg`, and that file has `dataDir=/var/lib/zk`:
//
//     real file          virtual path before           virtual path after
//     /repo/zoo.cfg      /etc/zookeeper/conf/zoo.cfg   /opt/zk/conf/zoo.cfg
//     /repo/myid         /etc/zookeeper/conf/myid      /var/lib/zk/myid
//     /repo/zk.service   none                          /etc/systemd/system/zk.service
import { tryTo } from "../../../support/try-to.ts";
import { parseProperties } from "../../hosts/syntax/properties.ts";
import { unknownMarker } from "../../hosts/syntax/shell-words.ts";
import { createVirtualStore, type VirtualPaths } from "./virtual-store.ts";
import { readHost, type HostReader } from "./read-host.ts";
import { myidVirtualPath, zooCfgVirtualPath } from "./recognize.ts";
import { withoutTemplateSuffix } from "../../hosts/syntax/placeholders.ts";
import { joinPath, folderOf } from "./paths.ts";
import type { UserFiles } from "./user-files.ts";

/** Moves the server's files to the virtual paths at which the unit's command reads them. `folder` is the host's directory. */
export function addAdjacentUnit(mounts: VirtualPaths, folder: string, reader: HostReader): VirtualPaths {
  const { files, inputs } = reader;
  const configuration = mounts.get(zooCfgVirtualPath);
  if (configuration === undefined) return mounts;
  const units = [...new Set([folderOf(configuration), folder])].flatMap((each) => unitsIn(each, files));
  const [unit] = units;
  if (unit === undefined || units.length > 1) return mounts;
  // If the unit is read without any other file, its daemon reports the path of its zoo.cfg as missing.
  const alone = readHost(folder, createVirtualStore(files.store, { files: new Map([unit]) }, inputs), reader);
  const wanted = alone.node.daemons[0]?.missing[0] ?? "";
  // Nothing can be mounted at a relative path, or at one with an unknown variable or the rest of a placeholder.
  if (!wanted.startsWith("/") || wanted.includes(unknownMarker) || wanted.includes("{")) return mounts;

  const dataDir =
    parseProperties(files.tryRead(configuration) ?? "")
      .get("dataDir")
      ?.trim() ?? "";
  const isLiteralPath = /^(?:\/[\w.-]+)+\/?$/.test(dataDir);
  const moved = (virtualPath: string): string => {
    if (virtualPath === zooCfgVirtualPath) return wanted;
    if (virtualPath === myidVirtualPath && isLiteralPath) return `${dataDir.replace(/\/$/, "")}/myid`;
    return virtualPath.replace(folderOf(zooCfgVirtualPath), () => folderOf(wanted));
  };
  return new Map([unit, ...[...mounts].map(([virtualPath, path]) => [moved(virtualPath), path] as const)]);
}

const startsServer = /^ExecStart=.*(?:zkServer\.sh|zookeeper-server-start|QuorumPeerMain)/m;

/** Returns the virtual path and the path of each unit that starts ZooKeeper. */
function unitsIn(folder: string, { store, tryRead }: UserFiles): readonly (readonly [string, string])[] {
  const names = [...(tryTo(() => store.entries(folder))?.keys() ?? [])];
  return names
    .filter((name) => name.includes(".service") && withoutTemplateSuffix(name).endsWith(".service"))
    .filter((name) => startsServer.test(tryRead(joinPath(folder, name)) ?? ""))
    .map((name) => [`/etc/systemd/system/${withoutTemplateSuffix(name)}`, joinPath(folder, name)]);
}

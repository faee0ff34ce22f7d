// Reads the free space and the heap of a server on its host, through src/runtime/host/resources.sh.
import { quoteShell } from "../../../compiler/generate/quote/shell.ts";
import { groupBy } from "../../../support/group-by.ts";
import type { Relay } from "../probe/host-connection.ts";
import type { ServiceStatus } from "../status.ts";
import { readHeap } from "../probe/perf-data.ts";
import type { Disk, HostResources } from "../probe/counter-sample.ts";

/** Undefined if the host doesn't respond. The `pid` of an earlier sample saves the search for the process. */
export async function readResources(status: ServiceStatus, relay: Relay, pid = 0): Promise<HostResources | undefined> {
  const { service, probe, record } = status;
  const options = Object.keys(service.member.role.target.rollout.data ?? {});
  const directories = [...new Set(options.map((name) => record.options[name]))].filter(
    (each) => typeof each === "string",
  );
  const endpoint = probe.hasOtherTls ? service.otherEndpoint : service.endpoint;
  const output = await relay(
    resourcesCall(pid, endpoint?.port ?? 0, probe.reached ?? endpoint?.host ?? "", directories),
    15,
  );
  return "reason" in output ? undefined : parseResources(output.stdout.toString(), directories);
}

export function resourcesCall(pid: number, port: number, address: string, directories: readonly string[]): string {
  return `report_resources ${pid} ${port} ${[address, ...directories].map((each) => quoteShell(each) || "''").join(" ")}\n`;
}

function parseResources(output: string, directories: readonly string[]): HostResources {
  const after = (keyword: string): string | undefined => new RegExp(`^${keyword} (.+)$`, "m").exec(output)?.[1];
  const byFileSystem = groupBy(output.matchAll(/^disk (\S+) ((?:\d+ ){6})(.+)$/gm), ([, id]) => id);
  const disks = [...byFileSystem.values()].flatMap((lines): readonly Disk[] => {
    const sizes = lines[0][2]?.split(" ").map(Number) ?? [];
    const [blockSize = 0, blocks = 0, free = 0, available = 0, inodes = 0, freeInodes = 0] = sizes;
    const disk = {
      directories: lines.map(([, , , directory = ""]) => directory),
      usedPercent: Math.ceil((100 * (blocks - free)) / (blocks - free + available)),
      freeBytes: available * blockSize,
      usedInodesPercent: inodes === 0 ? 0 : Math.ceil((100 * (inodes - freeInodes)) / inodes),
    };
    return Number.isNaN(disk.usedPercent) ? [] : [disk];
  });
  return {
    disks,
    unreadDirectories: directories.filter((each) => !disks.some((disk) => disk.directories.includes(each))),
    pid: Number(after("process") ?? 0),
    heap: readHeap(Buffer.from(after("jvm") ?? "", "base64")),
    seconds: Number(after("clock")),
  };
}

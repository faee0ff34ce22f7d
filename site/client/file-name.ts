// The names of the playground's files. The first is named after its content, so that a zoo.cfg can be pasted over an example.
import { isClusterSource } from "../../src/compiler/workspace/cluster-source.ts";

export function isDaemonFile(name: string): boolean {
  return /\.(?:cfg|properties|ya?ml)$/.test(name);
}

/** A text that is neither a cluster file nor a daemon's file, such as an empty one, keeps its name. */
export function nameFor(text: string, current: string): string {
  if (isClusterSource(text, !isDaemonFile(current))) return isDaemonFile(current) ? "cluster.mesos" : current;
  if (isClusterSource(text, true)) return current;
  if (/^services:|^[ \t]+image:/m.test(text)) return /\.ya?ml$/.test(current) ? current : "compose.yaml";
  return /\.(?:cfg|properties)$/.test(current) ? current : "zoo.cfg";
}

/** Why a file with this path can't be added. The extension is required, because a key such as `1` would become the first file. */
export function problemWithName(name: string, existing: readonly string[]): string | undefined {
  if (existing.includes(name)) return `${name} already exists.`;
  if (/^(?:[\w-][\w.-]*\/)*[\w-][\w.-]*\.\w+$/.test(name)) return undefined;
  return `${name} isn't a valid name. Use a relative path with an extension, such as hosts.json or prod/nodes.mesos.`;
}

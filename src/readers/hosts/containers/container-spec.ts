// Describes what surrounds the process in a container, whether a Compose file, a manifest or `docker run` spells it.
// A fact that the files don't show is undefined, or contains `unknownMarker`, and causes no finding.
import { matchAll, type TracedSetting, type Traced } from "../syntax/traced.ts";

export interface ContainerSpec {
  /** The service, workload or container, as messages name it. */
  readonly name: string;
  readonly engine: "docker" | "kubernetes";
  readonly image: string;
  /** The last one of a name counts. */
  readonly variables: readonly TracedSetting[];
  /** The variables that can come from the caller's environment. Undefined if a file, a Secret or a Dockerfile can add any. */
  readonly inheritedVariables?: ReadonlySet<string> | undefined;
  /** The entry point and the arguments, if they replace those of the image. */
  readonly command: readonly Traced[];
  /** Undefined unless all are known. */
  readonly mounts?: readonly Mount[] | undefined;
  readonly ports?: readonly ContainerPort[] | undefined;
  readonly healthChecks?: readonly HealthCheck[] | undefined;
  readonly network?: ContainerNetwork | undefined;
  /** Set only for a Compose service. */
  readonly scheduling?: Scheduling;
}

/** How often, where and when a Compose service starts. */
export interface Scheduling {
  /** The value of `scale` or `deploy.replicas`. */
  readonly replicas: Traced | undefined;
  /** Whether Swarm may run it on any host, which has its own volumes. */
  readonly mayUseSwarm: boolean;
  /** Whether `deploy.placement` selects its hosts. */
  readonly hasPlacement: boolean;
  /** The condition for each service that it can't start without, such as `service_healthy`. */
  readonly dependencies: ReadonlyMap<string, string>;
}

export interface Mount {
  /** The path in the container. */
  readonly target: Traced;
  /** `volume` is a named volume or a claim. `temporary` is lost with the container: tmpfs, `emptyDir`, an anonymous volume. */
  readonly kind: "volume" | "host-path" | "temporary" | "configuration";
  /** The name of the volume, or the path on the host, as it is written. */
  readonly source?: string | undefined;
  /** Equal for the Compose mounts of one directory or volume, however they spell it: `./zk1/data` for `./data` in zk1/zk.yaml. */
  readonly resolvedSource?: string | undefined;
  /** The claim that a pod names itself. Unlike one from `volumeClaimTemplates`, it is the same for all replicas. */
  readonly claim?: string | undefined;
  /** The directory of the volume that is mounted instead of its root. */
  readonly subPath?: string | undefined;
}

export interface ContainerPort {
  /** The TCP port in the container, or a range such as `2181-2183`. */
  readonly target: Traced;
  /** False for `expose` and `containerPort`, which forward nothing. */
  readonly isPublished: boolean;
  /** The port of the host or of the Service. Undefined if the engine chooses it. */
  readonly published?: string | undefined;
  /** The address of the host on which the port is published. Empty or undefined for all addresses. */
  readonly address?: string | undefined;
}

export type HealthCheck =
  /** The program and its arguments. A script is `sh`, `-c` and its text. */
  | { readonly kind: "command"; readonly words: readonly Traced[] }
  | { readonly kind: "tcp" | "http"; readonly port: Traced };

export interface ContainerNetwork {
  /** `shared` is the network of another container. */
  readonly mode: "own" | "host" | "shared";
  /** The names that resolve to the container, in lowercase: its service, its name, its host name and its aliases. */
  readonly names: readonly string[];
  /** Its fixed addresses. Empty if the engine chooses them. */
  readonly addresses: readonly string[];
  /** The names that only this container resolves, in lowercase, with the address or the service of each. */
  readonly extraHosts: ReadonlyMap<string, string>;
  /** The networks that it is attached to. Only containers with a common network resolve each other's names. */
  readonly networks?: readonly string[] | undefined;
  /** Whether a name that no container of the project has can resolve, as on an external network. */
  readonly resolvesExternalNames: boolean;
  /** The Kubernetes Services that select the pod. */
  readonly services?: readonly string[];
}

export function runInShell(words: readonly Traced[]): HealthCheck {
  return { kind: "command", words: [{ text: "sh" }, { text: "-c" }, ...words] };
}

/** The word that only a shell would split or interpret, such as `|` in `[echo, ruok, "|", nc, localhost, "2181"]`. */
export function findShellSyntax(words: readonly Traced[]): Traced | undefined {
  const [program] = words;
  if (program === undefined || /\S\s+\S/.test(program.text)) return program;
  // A script can evaluate its arguments.
  if (words.some(({ text }) => /\beval\b|\$[@*]/.test(text))) return undefined;
  const operator = program.text === "echo" ? /\|/ : /^(?:\|\|?|&&|\d?>>?|2>&1|<<<)(?: |$)/;
  return words.find(({ text }) => operator.test(text));
}

/** `data:/data:rw`, `./data:/data`, or `/data` for an anonymous volume. */
export function parseVolume(volume: Traced): Mount {
  const [[, source, target] = []] = matchAll(volume, /^((?:[A-Za-z]:(?=[\\/].*:\/))?[^:]+):([^:]+)/dg);
  if (source === undefined || target === undefined) return { target: volume, kind: "temporary" };
  return { target, kind: /^[\w-][\w.-]*$/.test(source.text) ? "volume" : "host-path", source: source.text };
}

/** `2181`, `2182:2181` or `127.0.0.1:2182:2181/tcp`. The result is empty for UDP. */
export function parsePublishedPort(mapping: Traced): readonly ContainerPort[] {
  const [[, published, target] = []] = matchAll(mapping, /(?:^|(?<=^|:)([^:]*):)([^:/]+)(?:\/tcp)?$/dg);
  if (target === undefined) return [];
  const address = mapping.text.split(":").slice(0, -2).join(":");
  return [{ target, isPublished: true, published: published?.text === "" ? undefined : published?.text, address }];
}

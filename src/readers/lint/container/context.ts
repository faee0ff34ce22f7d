// What the checks of a whole container share: a ZooKeeper server, its container, and its effective settings.
import { replaceText, type Fix } from "../../../compiler/diagnostics/code.ts";
import { spanText, type Span } from "../../../compiler/text/source.ts";
import { firstOfEach } from "../../../support/group-by.ts";
import type { ContainerSpec, ContainerNetwork } from "../../hosts/containers/container-spec.ts";
import { seemsToRunEnsemble } from "../../hosts/containers/kubernetes/mentions.ts";
import { unknownMarker } from "../../hosts/syntax/shell-words.ts";
import type { Traced } from "../../hosts/syntax/traced.ts";
import { isAddress, shortName } from "../../import/nodes/host-names.ts";
import type { InferredEnsemble } from "../../import/loose-files/ensembles.ts";
import type { Server } from "../../import/loose-files/server-lines.ts";
import { locateDaemon, locateText, type CheckedDaemon } from "../locate.ts";
import { certaintyOf, certaintyOfVariable } from "../certainty.ts";
import { imageOf } from "../variables.ts";

export interface ContainerizedServer extends Server, CheckedDaemon {
  readonly spec: ContainerSpec;
  readonly ensemble: InferredEnsemble;
}

export function listContainerizedServers(
  ensembles: readonly InferredEnsemble[],
  sourceOf: CheckedDaemon["sourceOf"],
): readonly ContainerizedServer[] {
  return ensembles.flatMap((ensemble) =>
    ensemble.servers.flatMap((server) => {
      const { spec } = server.host.container ?? {};
      return spec === undefined ? [] : [{ ...server, sourceOf, spec, ensemble }];
    }),
  );
}

/** One server for each workload whose image mesosc has no data on, but whose pods seem to form an ensemble. */
export function listUnknownImages(
  ensembles: readonly InferredEnsemble[],
  sourceOf: CheckedDaemon["sourceOf"],
): readonly ContainerizedServer[] {
  return ensembles.flatMap((ensemble) =>
    firstOfEach(ensemble.servers, ({ host }) => host.replicas).flatMap((server) => {
      const { container, podContainer } = server.host;
      const isUnknown = container === undefined && podContainer !== undefined && seemsToRunEnsemble(podContainer);
      const spec = isUnknown ? podContainer.specByPod[0] : undefined;
      return spec === undefined ? [] : [{ ...server, sourceOf, spec, ensemble }];
    }),
  );
}

/** Undefined if the option isn't set, and `unknownMarker` if the files don't show its value. */
export function readSetting(server: Server, option: string): string | undefined {
  const text = server.daemon.options.get(option)?.text ?? server.daemon.environment.get(option);
  return certaintyOf(server, option) === "unknown" || text?.includes(unknownMarker) === true ? unknownMarker : text;
}

/** The values of the variables that can pass options to the JVM, such as those of an agent or of JMX. */
export function listJvmVariables({ host, daemon }: ContainerizedServer): readonly string[] {
  const variables = host.container?.variables ?? new Map<string, string>();
  const names = [...variables.keys(), imageOf(daemon)?.jvmVariable ?? "JVMFLAGS"];
  return names
    .filter((name) => /JMX|JOLOKIA|OPTS|OPTIONS|FLAGS|ARGS/.test(name))
    .map((name) => (certaintyOfVariable(host, name) === "unknown" ? unknownMarker : (variables.get(name) ?? "")));
}

/** The names under which a container can be declared, from the most to the least specific. */
export function listDeclaredNames(host: string): readonly string[] {
  if (isAddress(host)) return [host];
  // A domain can be that of a network. Compose also names containers `PROJECT-SERVICE-1`, and Swarm `STACK_SERVICE`.
  const name = shortName(host).slice(0, maxLabelLength);
  const stem = name.replace(/[-_]\d+$/, "");
  const prefixed = stem === name ? name.matchAll(/_/g) : stem.matchAll(/[-_]/g);
  return [host, name, ...Array.from(prefixed, ({ index }) => stem.slice(index + 1))];
}

const maxLabelLength = 63;

export function isOwnHost({ names, addresses }: ContainerNetwork, host: string): boolean {
  return addresses.includes(host) || listDeclaredNames(host).some((name) => names.includes(name));
}

/** Whether a container can't resolve the name of another one, because the two have no network in common. */
export function isCutOff(
  { network: ownNetwork }: ContainerSpec,
  { network: other }: ContainerSpec,
  name: string,
): boolean {
  // On an open network, such as an external one, the name may also resolve to something outside the project.
  if (ownNetwork?.networks === undefined || ownNetwork.resolvesExternalNames || ownNetwork.extraHosts.has(name))
    return false;
  return other?.mode === "own" && other.networks?.some((each) => ownNetwork.networks?.includes(each)) === false;
}

export function locateOrDaemon(checkedDaemon: CheckedDaemon, text: Traced): Span {
  return locateText(checkedDaemon, text) ?? locateDaemon(checkedDaemon);
}

/** Undefined unless the file spells the text out. */
export function replaceWritten(
  checkedDaemon: CheckedDaemon,
  sourceText: Traced,
  text: string | undefined,
): Fix | undefined {
  const span = locateText(checkedDaemon, sourceText);
  return span === undefined || text === undefined || spanText(span) !== sourceText.text
    ? undefined
    : replaceText(span, text);
}

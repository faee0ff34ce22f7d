// Converts a container of a manifest or a script to the `docker run` command that a Compose service becomes.
import { serviceWith, type ServiceDefinition } from "../init/service-definition.ts";
import { toText, toTraced, type TracedSetting, type Traceable } from "../syntax/traced.ts";
import type { ContainerSpec } from "./container-spec.ts";
import type { Uncertainty } from "./uncertainty.ts";

export interface DeclaredContainer {
  readonly name: string;
  readonly file: string;
  /** Each has the form `--name=value`. */
  readonly options: readonly Traceable[];
  readonly image: Traceable;
  /** The words after the image. */
  readonly words: readonly Traceable[];
  /** The places of `image`, `memory` and the other keys at which a finding about a Compose service can point. */
  readonly keys: readonly TracedSetting[];
  /** Why the container can have settings that the files don't show. */
  readonly uncertainties: readonly Uncertainty[];
  /** The names and addresses by which a server list can refer to it. */
  readonly hosts: readonly string[];
  readonly spec: ContainerSpec;
}

export function toService(container: DeclaredContainer): ServiceDefinition {
  const { name, file, options, image, words, keys, uncertainties, hosts, spec } = container;
  const command = ["docker", "run", ...options, image, ...words].map(toTraced);
  return serviceWith({
    name,
    init: "other",
    file,
    commands: [command.map(toText)],
    traced: { commands: [command], variables: [], keys },
    uncertainties,
    compose: {
      name,
      hosts,
      spec,
      files: [file],
      keys: [],
      listsVariables: true,
      unsetVariables: new Set(),
      // Other files and other commands can add any name.
      network: { names: new Set(), resolvesExternalNames: true },
    },
  });
}

// Converts a container of a manifest or a script to the `docker run` command that a Compose service becomes.
import { serviceWith, type ServiceDefinition } from "../init/service-definition.ts";
import { toText, toTraced, type Setting, type Traceable } from "../syntax/traced.ts";
import type { ContainerFacts } from "./container-facts.ts";
import type { Doubt } from "./doubt.ts";

export interface WrittenContainer {
  readonly name: string;
  readonly file: string;
  /** Each has the form `--name=value`. */
  readonly options: readonly Traceable[];
  readonly image: Traceable;
  /** The words after the image. */
  readonly words: readonly Traceable[];
  /** The places of `image`, `memory` and the other keys at which a finding about a Compose service can point. */
  readonly keys: readonly Setting[];
  /** Why the container can have settings that the files don't show. */
  readonly doubts: readonly Doubt[];
  /** The names and addresses by which a server list can refer to it. */
  readonly hosts: readonly string[];
  readonly facts: ContainerFacts;
}

export function toService(container: WrittenContainer): ServiceDefinition {
  const { name, file, options, image, words, keys, doubts, hosts, facts } = container;
  const command = ["docker", "run", ...options, image, ...words].map(toTraced);
  return serviceWith({
    name,
    init: "other",
    file,
    commands: [command.map(toText)],
    written: { commands: [command], variables: [], keys },
    doubts,
    compose: {
      name,
      hosts,
      facts,
      files: [file],
      keys: [],
      listsVariables: true,
      unsetVariables: new Set(),
      // Other files and other commands can add any name.
      network: { names: new Set(), isOpen: true },
    },
  });
}

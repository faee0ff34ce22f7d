// Collects the names that the containers of a Compose project can resolve.
import { memoize } from "../../../../support/memoize.ts";
import type { ComposeNetwork } from "../../init/service-definition.ts";
import { unknownMarker } from "../../syntax/shell-words.ts";
import type { ServiceLayer, Project } from "./project.ts";
import { interpolate } from "./variables.ts";
import { fieldsOf, textsOf } from "./yaml.ts";

export const readNetwork = memoize(({ services, networks, problems }: Project): ComposeNetwork => {
  const layers = [...services.values()].flat();
  const names = [...services.keys(), ...layers.flatMap(listNames)];
  const hasResolver = layers.some(({ fields }) => "dns" in fields || "dns_search" in fields);
  const isExternal = networks.values().some(({ external = false }) => external !== false);
  // A file that can't be read can define any service.
  const hasUnknownNames = problems.length > 0 || names.some((name) => name.includes(unknownMarker));
  return {
    names: new Set(names.map((name) => name.toLowerCase())),
    resolvesExternalNames: hasResolver || isExternal || hasUnknownNames,
  };
});

const namingKeys = ["container_name", "hostname", "links", "external_links", "extra_hosts"];

/** Both sides of `service:alias` are names. */
function listNames({ fields, variables }: ServiceLayer): readonly string[] {
  const aliases = Object.values(fieldsOf(fields["networks"])).map((network) => fieldsOf(network)["aliases"]);
  return [...namingKeys.map((key) => fields[key]), ...aliases]
    .flatMap((value) => textsOf(value))
    .flatMap((text) => interpolate(text, variables).text.split(/[:= ]/));
}

// Reports a client that is configured with a ZooKeeper server, although its image no longer supports ZooKeeper.
import { compareVersions } from "../../../compiler/catalog/version.ts";
import clientIncompatible from "../../../compiler/checks/clients/client-incompatible.ts";
import type { Diagnostic } from "../../../compiler/diagnostics/code.ts";
import type { ImagesWithoutZooKeeper, Targets } from "../../../compiler/targets/target.ts";
import { firstOfEach } from "../../../support/group-by.ts";
import type { ContainerSpec } from "../../hosts/containers/container-spec.ts";
import { imageName, isLatest, numberOfTag } from "../../hosts/containers/container-images.ts";
import { finding } from "../finding.ts";
import { locateOrDaemon } from "./context.ts";
import type { ContainerProject } from "./project.ts";

/** Reports `KAFKA_ZOOKEEPER_CONNECT: zk:2181` in a container of `confluentinc/cp-kafka:8.0.0`. */
export function* checkClientImages(project: ContainerProject, { clients }: Targets): Iterable<Diagnostic> {
  const images = [...clients.values()].flatMap(({ imagesWithoutZooKeeper = [] }) => imagesWithoutZooKeeper);
  // A mere list of addresses may not be for ZooKeeper. A container that only runs the image's tools often has a dummy string,
  // such as `ignored`.
  const toServers = project.connectionStrings.filter(
    ({ client, addresses, isKnownToBeZooKeeper }) =>
      isKnownToBeZooKeeper &&
      addresses.some(({ host }) => project.resolve(host.text.toLowerCase(), client)?.[0] !== undefined),
  );
  // An overlay can still change such a manifest, including the client's image and variables.
  const isKustomizeBase = project.servers.some(({ host }) => host.uncertainties?.some(({ cause }) => cause === "base"));
  for (const { client, list } of firstOfEach(toServers, (string) => string.client)) {
    const image = images.find((each) => includesImage(each, client.image));
    if (image === undefined || isGiven(image.requires, client)) continue;
    const mayBeConfigured = !startsFromVariables(client) || isKustomizeBase ? "unread-file" : undefined;
    const severityCap = isLatest(client.image) ? "moving-tag" : mayBeConfigured;
    const checkedDaemon = isLatest(client.image) ? `the newest ${imageName(client.image)}` : client.image;
    yield finding(
      clientIncompatible,
      locateOrDaemon(project.servers[0], list),
      {
        // Without the service's name, all services of one image share a finding.
        message: `${checkedDaemon} doesn't support ZooKeeper, so it ${severityCap === undefined ? "doesn't start" : "can't use this server"}`,
        label: `no ZooKeeper support since ${image.since}`,
        help: `use a tag of the ${image.last} series, or migrate the data out of ZooKeeper and set \`${image.requires}\``,
      },
      severityCap,
    );
  }
}

function includesImage({ names, since }: ImagesWithoutZooKeeper, image: string): boolean {
  // A mirror puts its own path before the name.
  if (!names.some((name) => `/${imageName(image)}`.endsWith(`/${name}`))) return false;
  const tag = numberOfTag(image);
  return tag === undefined ? isLatest(image) : compareVersions(tag, since) >= 0;
}

function isGiven(name: string, { variables, inheritedVariables }: ContainerSpec): boolean {
  return variables.some(({ origin }) => origin.name.text === name) || inheritedVariables?.has(name) === true;
}

/** Whether the image's own command runs, with no other configuration than the variables that the files show. */
function startsFromVariables({ inheritedVariables, command, mounts }: ContainerSpec): boolean {
  const mayMountConfiguration = mounts?.some(({ target }) => /conf|\.properties$/.test(target.text)) ?? true;
  return inheritedVariables !== undefined && command.length === 0 && !mayMountConfiguration;
}

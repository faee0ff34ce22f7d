// Divides the services of a Compose project into the sets that start together.
import { without } from "../../../support/group-by.ts";
import { listDefaultProfiles } from "../../hosts/containers/compose/compose.ts";
import { listValues } from "../../hosts/containers/compose/merge.ts";
import type { Project } from "../../hosts/containers/compose/project.ts";
import type { InferredHost } from "./read-host.ts";

export interface Selection {
  readonly profiles: readonly string[];
  /** Includes the services of profiles that have no daemon, because they can be added to any selection. */
  readonly services: ReadonlySet<string>;
}

/** The profiles in `COMPOSE_PROFILES` start together, and each other profile that has a daemon is a variant. */
export function* selectProfiles(project: Project, hosts: readonly InferredHost[]): Iterable<Selection> {
  const profilesOf = new Map([...project.services].map(([name, layers]) => [name, listValues(layers, "profiles")]));
  const ofDaemons = new Set(hosts.flatMap(({ containerName = "" }) => profilesOf.get(containerName) ?? []));
  const defaults = listDefaultProfiles(project);
  const together = [...ofDaemons].filter((profile) => defaults.includes(profile) || defaults.includes("*"));
  const others = without([...ofDaemons], together).map((profile) => [profile]);
  for (const profiles of together.length > 0 || others.length === 0 ? [together, ...others] : others) {
    const active = new Set(profiles);
    const isActive = (serviceProfiles: readonly string[]): boolean =>
      serviceProfiles.some((each) => active.has(each)) || !serviceProfiles.some((each) => ofDaemons.has(each));
    yield {
      profiles,
      services: new Set([...profilesOf].flatMap(([name, serviceProfiles]) => (isActive(serviceProfiles) ? name : []))),
    };
  }
}

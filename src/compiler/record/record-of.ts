// Builds the record of a cluster file: the configuration of each service.
//
// The record of a ZooKeeper server has `{ name: "zookeeper", id: 1, options: { tickTime: "2000", … }, … }`. A member is one role
// on one node, and its layout is the data on its packaging.
import { aliasedServers, ensemblesAt, originalName, serverAddress } from "../model/clients/zk-state.ts";
import { zkUses } from "../model/clients/zk-uses.ts";
import { featureOf, membersOn, type Cluster, type Member, type Node, membersOf } from "../model/cluster.ts";
import { environmentOf } from "../model/java/java-environment.ts";
import { launchOf } from "../model/launch.ts";
import { unitSettingsOf } from "../model/unit-directives.ts";
import { layoutOf } from "../model/layout-of.ts";
import { isPassed } from "../model/secret-settings.ts";
import { jvmArguments, limitsOf } from "../model/service-settings.ts";
import { serviceUser } from "../model/service-user.ts";
import { withClients } from "./client-records.ts";
import { peerCredentialsIn } from "./peer-credentials.ts";
import type { ClusterRecord, NodeRecord, RecordValue, ServiceRecord } from "./record.ts";
import { serverLineOf } from "./server-address.ts";
import { serverKey } from "./server-line.ts";
import { contentValue, settingValue, isSecret, isServerList } from "./value.ts";
import { limitKeys, limitNames } from "../targets/service-limits.ts";
import type { LayoutFacts } from "../targets/target.ts";
import { memoize } from "../../support/memoize.ts";
import { trustedCas, storeFiles } from "./tls-stores.ts";
import { defaultVariable } from "../model/default-variables.ts";
import { referencesIn } from "./references.ts";
import { roleTitle } from "../model/role-title.ts";

/** Accepts a cluster with errors, and omits the invalid parts. */
export function recordOf(cluster: Cluster): ClusterRecord {
  return { cluster: cluster.name, nodes: cluster.nodes.map((node) => nodeRecord(cluster, node)) };
}

export function nodeRecord(cluster: Cluster, node: Node): NodeRecord {
  const members = membersOn(cluster, node);
  const running = members.map((member) => layoutOf(member)?.service.name);
  const services = members
    .map((member) => {
      // A package can install several services, such as mesos-master and mesos-slave. Those that this node doesn't run are
      // disabled. The record has them as one string, so that a change is compared and shown like any other setting.
      const off = layoutOf(member)?.switchedOff?.filter((name) => !running.includes(name));
      const service = serviceRecord(member, off?.join(" "));
      if (service === undefined) return undefined;
      const { consents } = cluster;
      const references = referencesOf(member, service, cluster);
      const own = {
        ...withEnsembles(service, member, cluster),
        ...(consents && { consents }),
        ...(references && { references }),
      };
      return withClients(own, member.role, cluster);
    })
    .filter((service) => service !== undefined);
  return {
    name: node.name,
    address: node.address?.text,
    os: node.platform.name,
    services,
  };
}

/** The keys of `tls = true` are left out, because they are renewed under the same names. */
function referencesOf(member: Member, service: ServiceRecord, cluster: Cluster): ServiceRecord["references"] {
  if (cluster.withoutSecrets === undefined) return undefined;
  const issued = featureOf(member, "tls") === undefined ? new Set() : storeFiles(member.role.target);
  const settings = Object.entries({ ...service.options, ...service.environment });
  if (!settings.some(([name, value]) => !issued.has(name) && hasSecret(value))) return undefined;

  const withheld = cluster.withoutSecrets();
  const namesake = withheld && membersByName(withheld).get(`${member.node.name} ${roleTitle(member.role)}`);
  const record = namesake && serviceRecord(namesake);
  const references = Object.entries((record && referencesIn(record)) ?? {}).filter(([name]) => !issued.has(name));
  return references.length === 0 ? undefined : Object.fromEntries(references);
}

function hasSecret(value: RecordValue): boolean {
  return isSecret(isServerList(value) ? value.login : value);
}

const membersByName = memoize(
  ({ roles }: Cluster) => new Map(membersOf(roles).map((each) => [`${each.node.name} ${roleTitle(each.role)}`, each])),
);

function withEnsembles(service: ServiceRecord, member: Member, cluster: Cluster): ServiceRecord {
  const uses = zkUses(member.role).flatMap(({ key, purpose, servers = [], members }) => {
    if (purpose !== "state" || !members.includes(member)) return [];
    const declared = servers.flatMap(({ host, port }) => ensemblesAt(cluster, serverAddress(cluster, host, port)));
    if (servers.length === 0 || declared.some(({ external }) => !external)) return [];
    return [{ key, ensemble: declared[0] }];
  });
  if (uses.length === 0) return service;
  const ensembles = Object.fromEntries(uses.map(({ key, ensemble }) => [key, ensemble ? originalName(ensemble) : ""]));
  // The servers of a managed ensemble have their own records.
  const alias = uses
    .flatMap(({ ensemble }) => ensemble ?? [])
    .find(({ aliasOf }) => cluster.ensembles.some(({ name, external }) => external && name === aliasOf));
  return { ...service, ensembles, ...(alias && { aliasedServers: aliasedServers(alias, cluster) }) };
}

/** Undefined if the packaging has no layout for the version, which is reported as an error. */
export function serviceRecord(member: Member, switchedOff?: string): ServiceRecord | undefined {
  const { role, release, version, packaging, id } = member;
  const layout = layoutOf(member);
  if (layout === undefined) return undefined;
  const own = environmentOf(member).map(
    ({ name, text, content }) => [name, content === undefined ? text : contentValue(content)] as const,
  );
  const options = Object.fromEntries([...passedOptions(member), ...ensembleServers(member)]);
  const record: ServiceRecord = {
    name: layout.service.name,
    program: role.target.name,
    role: role.name,
    instance: role.instance,
    release,
    packaging,
    init: member.init.name,
    user: serviceUser(member, layout),
    id,
    limits: limitsIn(member),
    options,
    environment: Object.fromEntries([
      ...fixedVariables(layout).filter(([name]) => defaultVariable(member, name) !== undefined),
      ...own,
    ]),
    launch: launchOf(member),
    jvm: jvmArguments(member),
    peerCredentials: peerCredentialsIn(options, role.target, version),
    switchedOff,
  };
  return featureOf(member, "tls") === undefined ? record : { ...record, ca: trustedCas(record, role.target) };
}

/** The variables that have the same value in every service of the layout. The others depend on the host. */
const fixedVariables = memoize(({ service: { environment = {} } }: LayoutFacts) =>
  Object.entries(environment).filter(([, value]) => !value.includes("{")),
);

/** Keyed by their names in the `service` section. Durations are in seconds. */
export function limitsIn(member: Member): Readonly<Record<string, string>> {
  const limits = limitsOf(member);
  const entries = limitNames.map((name) => [limitKeys[name], String(limits[name])] as const);
  return Object.fromEntries([...entries, ...unitSettingsOf(member)]);
}

function passedOptions({ settings, role }: Member): readonly (readonly [string, RecordValue])[] {
  const passed: [string, RecordValue][] = [];
  for (const setting of settings.values()) {
    const { name, facts } = setting.option;
    // The option that `follows` another value is `peerType`. ZooKeeper ignores it, and takes a server's role from the server
    // list.
    if (!isPassed(setting) || facts.managed?.follows !== undefined) continue;
    // `users` is passed as a generated JAAS file, in the system property `java.security.auth.login.config`. That property is an
    // option too, so the record uses its name, and is the same whichever of the two the cluster file sets.
    const { systemProperty = name } = facts;
    passed.push([role.target.options.has(systemProperty) ? systemProperty : name, settingValue(setting)]);
  }
  return passed;
}

function ensembleServers({ role }: Member): readonly (readonly [string, RecordValue])[] {
  if (role.kind !== "ensemble") return [];
  return role.servers.map((server) => [serverKey(server.id), serverLineOf(server)]);
}

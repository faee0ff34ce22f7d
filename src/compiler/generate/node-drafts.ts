// The files of one node, before their content is generated.
//
// A draft has a path and an owner, and renders its content on demand. A ZooKeeper server has drafts for its configuration
// (zoo.cfg, myid), for its guard, which is the script that prevents a start without data, and for its unit. A bundle adds files
// that belong to the node instead of a daemon, such as the backup script and its timer.
import type { Cluster, Node } from "../model/cluster.ts";
import { bundleDrafts } from "./bundles.ts";
import { guardFiles } from "./guard.ts";
import { initFiles } from "./init-files.ts";
import { installationsOn, type InstalledService } from "./installation.ts";
import { createDraft, daemonFiles, draftMetadata, type Draft } from "./daemon-files.ts";
import { serviceOf } from "./service.ts";
import { convertedKeystoreOf, keystoreScriptPath } from "../model/tls/converted-keystore.ts";
import { passedText } from "../model/secret-settings.ts";
import { render } from "../targets/render.ts";
import { libraryDraft } from "./library.ts";
import type { Quoter } from "./quoter.ts";

export type { InstalledService };

/** The daemons of a node with their services, in start order. */
export function servicesOn(cluster: Cluster, node: Node): InstalledService[] {
  const installations = installationsOn(cluster, node);
  return installations.map((installation, position) => {
    // Services of the same kind, such as two frameworks, don't depend on each other.
    const needed = installations
      .slice(0, position)
      .filter(({ member }) => member.role.kind !== installation.member.role.kind);
    const names = needed.map(({ layout }) => layout.service.name);
    return { service: serviceOf(installation, names, installations), ...installation };
  });
}

/** The files of all daemons and bundles. Several daemons can need the same file. */
export function allDrafts(installed: readonly InstalledService[], daemons = daemonDrafts(installed)): Draft[] {
  return [...daemons, ...bundleDrafts(installed)];
}

/**
 * `except` names the options whose own files, such as /etc/mesos-slave/ip, are left out. common-drafts.ts generates those for
 * each node, and shares the rest.
 */
export function daemonDrafts(installed: readonly InstalledService[], except?: ReadonlySet<string>): readonly Draft[] {
  // Several daemons can come from one package, whose unused services must be disabled only once.
  const services = new Set(installed.map(({ service }) => service.name));
  const drafts: Draft[] = [];
  for (const daemon of installed) {
    const { layout, service } = daemon;
    const own = daemonFiles(daemon, except);
    drafts.push(
      ...own,
      ...guardFiles(daemon, service, own),
      ...keystoreFiles(daemon),
      ...initFiles(daemon, service, "files"),
    );
    // A package can install further services, such as mesos-master on an agent. The part "switchedOff" has the files that keep
    // one from running. Unlike the part "files", which defines a service, it contains none of this service's secrets.
    for (const name of layout.switchedOff ?? []) {
      if (services.has(name)) continue;
      services.add(name);
      drafts.push(...initFiles(daemon, { ...service, name, secret: false }, "switchedOff"));
    }
  }
  return drafts;
}

/** The files of a node without duplicates, sorted by path. `fileClashes` has checked that duplicates have the same content. */
export function collectDrafts(installed: readonly InstalledService[], daemons?: readonly Draft[]): Draft[] {
  const byPath = new Map<string, Draft>();
  for (const draft of allDrafts(installed, daemons)) {
    const other = byPath.get(draft.path);
    const services = other === undefined ? draft.services : [...other.services, ...draft.services];
    byPath.set(draft.path, other === undefined ? draft : { ...other, services });
  }
  return [...byPath.values()].sort((left, right) => (left.path < right.path ? -1 : 1));
}

/** The script that builds a service's Java keystore, and its library. The guard runs it before each start, or else the init system. */
function keystoreFiles({ member, service }: InstalledService): Draft[] {
  const keystore = convertedKeystoreOf(member);
  const { name, templates } = member.role.target;
  const template = keystore && templates.get(keystore.facts.template);
  if (keystore === undefined || template === undefined) return [];
  const { facts, path, key, certificate, authorities } = keystore;
  const password = member.settings.get(facts.password);
  const home = member.jvm.get("home") ?? member.environment.find((each) => each.name === "JAVA_HOME");
  const code = templates.get(facts.library ?? "");
  const library = code && libraryDraft(`${name}-keystore.sh`, code.text, member, service.name);
  const write = (quoter: Quoter): string =>
    render(template, {
      library: library?.path ?? "",
      store: quoter.quote({ text: path, origin: member.settings.get(facts.option)?.origin }),
      user: quoter.quote({ text: service.user }),
      key: quoter.quote(key),
      certificate: quoter.quote(certificate),
      authorities: quoter.quote(authorities ?? { text: "/dev/null" }),
      javaHome: quoter.quote(home ?? { text: "" }),
      password: quoter.quote({ text: password === undefined ? "" : passedText(password), origin: password?.origin }),
    });
  const file = { path: keystoreScriptPath(service.name), reader: "shell" } as const;
  // The last argument fills placeholders, and this path has none.
  const metadata = draftMetadata(file, member, service.name, (text) => text);
  const script = createDraft(metadata, write);
  return library === undefined ? [script] : [script, library];
}

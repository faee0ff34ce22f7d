// Default ZooKeeper URLs for roles. A missing ensemble or missing masters are reported only for the first role.
import type { HostPort } from "../../catalog/value.ts";
import { diagnose } from "../../diagnostics/code.ts";
import { ensembleMissing, mastersMissing } from "../codes.ts";
import type { Masters } from "../../model/cluster.ts";
import { roleWithVerb } from "../../model/role-title.ts";
import type { LinkContext } from "../context.ts";
import type { Declarations } from "../names/declarations.ts";
import { zkOf, type KnownEnsemble } from "../values/zk.ts";
import type { ZkOrigin } from "./context.ts";
import { isAlias } from "./ensembles.ts";
import type { RoleDraft } from "./roles.ts";

export function createZkDefaults(
  declarations: Declarations,
  ensembles: ReadonlyMap<string, KnownEnsemble>,
  { report }: LinkContext,
) {
  let isEnsembleReported = declarations.ensembles.length > 0;
  const aliases = new Set(declarations.ensembles.filter(isAlias).map(({ name }) => name?.text));
  const candidates = [...ensembles.values()].filter(({ name }) => !aliases.has(name));
  let areMastersReported = declarations.masters !== undefined;

  function reportMissingEnsemble(role: RoleDraft): void {
    const { span } = role;
    const message = `${withVerb(role, "need")} ZooKeeper, but no ensemble is declared`;
    const help =
      'declare one with `ensemble main on NODES`, or use an external one: `ensemble main { servers = ["host:2181", …] }`';
    if (!isEnsembleReported) report(diagnose(ensembleMissing, span, { message, label: "no ensemble", help }));
    isEnsembleReported = true;
  }

  return {
    /** The ZooKeeper URL with `path` in the only ensemble, or in the ensemble that the masters use. */
    ofEnsemble(role: RoleDraft, path: string, masters?: ZkOrigin): ZkOrigin | undefined {
      const url = masters?.value;
      // The masters' URL is in a missing secret, so their ensemble is unknown.
      if (url?.kind === "text" && candidates.length > 1) return masters;
      const ofMasters = candidates.find(({ servers }) => url?.kind === "zk" && isSame(servers, url.servers));
      const [only, ...others] = ofMasters === undefined ? candidates : [ofMasters];
      if (only === undefined) reportMissingEnsemble(role);
      else if (others.length > 0) {
        const names = candidates.map(({ name }) => name);
        const message = `${withVerb(role, "do not specify")} which of the ${names.length} ensembles to use: ${names.join(", ")}`;
        const help = `select one, for example \`zk = ${only.name}/PATH\``;
        report(diagnose(ensembleMissing, role.span, { message, label: "ambiguous ensemble", help }));
      } else {
        const zk = zkOf(only, path);
        const how = `the servers of ensemble ${only.name}, and the path ${path}`;
        return zk && { ...zk, origin: { kind: "derived", how, from: [only.span] } };
      }
      return undefined;
    },
    /** Returns `zk`, the masters' ZooKeeper URL, or reports that there are no masters. */
    ofMasters(role: RoleDraft, zk: ZkOrigin | undefined, masters: Masters | undefined): ZkOrigin | undefined {
      if (zk === undefined && masters?.members.some(({ unsetOptions }) => unsetOptions.has("zk")) === true) {
        const message = `${withVerb(role, "need")} the master's address, because the master doesn't use ZooKeeper`;
        const help = "set `master` to the host and port of a master";
        report(diagnose(mastersMissing, role.span, { message, label: "requires `master`", help }));
      }
      if (declarations.masters !== undefined) return zk;
      const message = `${withVerb(role, "need")} masters, but none are declared`;
      const help = "declare them with `masters on NODES`, or set `master = zk://…/mesos` to use an existing cluster";
      if (!areMastersReported) report(diagnose(mastersMissing, role.span, { message, label: "no masters", help }));
      areMastersReported = true;
      // Masters would need an ensemble too, so both are reported at once.
      reportMissingEnsemble(role);
      return undefined;
    },
  };
}

function isSame(servers: KnownEnsemble["servers"], others: readonly HostPort[]): boolean {
  const format = (list: readonly HostPort[]) => list.map(({ host, port }) => `${host}:${port}`).join();
  return servers !== undefined && format(servers) === format(others);
}

/** Without its span, the role is named as it is declared, like its `title`. */
function withVerb({ kind, name }: RoleDraft, verb: string): string {
  return roleWithVerb({ kind, name }, verb);
}

// Finds an external ensemble whose servers are all replaced, for the check `state-moved`.
//
// The new servers may be the same ensemble at other addresses, or an empty one. Only the operator can say which, so there is one
// finding for all users of the ensemble, which one comment accepts.
import { groupBy } from "../../../support/group-by.ts";
import { formatList } from "../../diagnostics/wording.ts";
import { ensembleNameOf } from "../../model/clients/zk-state.ts";
import { zkUses } from "../../model/clients/zk-uses.ts";
import type { Cluster, Ensemble, Role } from "../../model/cluster.ts";
import { blockSetting } from "../../model/member-settings.ts";
import { roleTitle } from "../../model/role-title.ts";
import { settingSpan, spanKey } from "../../model/spans.ts";
import type { ClusterRecord } from "../../record/record.ts";
import { isServerList, optionValue } from "../../record/value.ts";
import type { Span } from "../../text/source.ts";
import type { Finding } from "../check.ts";
import type { ClientSuccession } from "./client-state.ts";
import { keepsEnsemble } from "./ensemble-moves.ts";
import { previousServicesOf } from "./framework-state.ts";

/** A role or a client whose servers are replaced. */
interface User {
  readonly title: string;
  /** Undefined for a URL whose servers aren't declared. */
  readonly ensemble: Ensemble | undefined;
  /** The user's own setting. */
  readonly span: Span;
  readonly oldServers: readonly string[];
}

export function* findReplacedServers(
  cluster: Cluster,
  previous: ClusterRecord,
  clients: readonly ClientSuccession[],
): Iterable<Finding> {
  const users: User[] = cluster.roles.flatMap((role) => listUses(role, cluster, previous));
  for (const { session, before, isSameEnsemble } of clients) {
    if (isSameEnsemble !== undefined) continue;
    const { client, access, zk } = session;
    users.push({
      title: `client ${client.name}`,
      ensemble: access.ensemble,
      span: zk.span,
      oldServers: before.servers,
    });
  }

  for (const group of groupBy(users, ({ ensemble, span }) => ensemble ?? spanKey(span)).values()) {
    const [{ ensemble, span, oldServers }] = group;
    const servers = ensemble === undefined ? "ZooKeeper servers" : `servers of ensemble ${ensemble.name}`;
    const titles = formatList([...new Set(group.map(({ title }) => title))]);
    yield {
      span: ensemble === undefined ? span : (blockSetting(ensemble, "servers")?.value?.span ?? ensemble.span),
      message: `all ${servers} are replaced, which can leave the state of ${titles} behind`,
      label: `was ${formatList(oldServers)}`,
      help: "keep one of the old servers for one more rollout; if the new servers are the same ensemble, or you move the state yourself, allow the change",
    };
  }
}

function listUses(role: Role, cluster: Cluster, previous: ClusterRecord): readonly User[] {
  return zkUses(role).flatMap(({ purpose, key, setting, servers, members: [member] }) => {
    if (purpose !== "state" || servers === undefined || member === undefined) return [];
    const after = member.invalidOptions.has(key) ? undefined : optionValue(member, key);
    if (!isServerList(after)) return [];
    const to = { servers: after.servers, host: member.node.name };
    return previousServicesOf(role, previous).flatMap(({ service, host }) => {
      const before = service.options[key];
      if (!isServerList(before)) return [];
      if (keepsEnsemble({ servers: before.servers, host }, to, cluster, previous) !== undefined) return [];
      const ensembleName = ensembleNameOf(cluster, servers);
      return {
        title: role.kind === "masters" ? "the masters" : roleTitle(role),
        ensemble: cluster.ensembles.find(({ name }) => name === ensembleName),
        span: settingSpan(setting, role),
        oldServers: before.servers,
      };
    });
  });
}

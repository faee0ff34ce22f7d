// Finds frameworks whose `jute.maxbuffer` is smaller than their ensemble's.
import { sectionsOf } from "../../link/values/language-settings.ts";
import { settingOf, type Cluster } from "../../model/cluster.ts";
import { numericValue } from "../../model/member-settings.ts";
import { roleTitle } from "../../model/role-title.ts";
import { bufferProperty } from "../../model/service-settings.ts";
import { settingSpan } from "../../model/spans.ts";
import { usesEnsemble } from "../../model/clients/zk-uses.ts";
import type { Finding } from "../check.ts";

const property = "jute.maxbuffer";
/** The largest default of any ZooKeeper Java client: `CLIENT_MAX_PACKET_LENGTH_DEFAULT` in ZKClientConfig.java. */
const largestDefault = 4 * 2 ** 20;

export function* smallerBuffers(cluster: Cluster): Iterable<Finding> {
  const onJava = cluster.roles.filter(({ kind, target }) => kind === "framework" && sectionsOf(target).includes("jvm"));
  for (const ensemble of cluster.ensembles) {
    const [setting] = ensemble.members.flatMap((member) => settingOf(member, property) ?? []);
    const bytes = numericValue(setting?.value);
    if (bytes === undefined) continue;
    for (const role of onJava) {
      if (
        !usesEnsemble(role, ensemble, cluster) ||
        role.members.every((member) => (bufferProperty(member) ?? largestDefault) >= bytes)
      )
        continue;
      yield {
        span: role.span,
        message: `${roleTitle(role)} can't read znodes as large as ${property} of ${roleTitle(ensemble)} allows (${bytes} bytes)`,
        label: `requires the same ${property}`,
        help: `add \`jvm { options = ["-D${property}=${bytes}"] }\``,
        related: [{ span: settingSpan(setting, ensemble), message: property }],
      };
    }
  }
}

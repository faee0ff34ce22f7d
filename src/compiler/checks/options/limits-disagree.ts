// limits-disagree: timeouts or sizes that contradict each other, usually of two roles.
import { advise, assignment } from "../../diagnostics/advice.ts";
import { roleTitle } from "../../model/role-title.ts";
import { declareCheck, type Finding } from "../check.ts";
import { findViolations } from "./comparisons.ts";
import { settingSpan } from "../../model/spans.ts";
import { sectionsOf } from "../../link/values/language-settings.ts";
import { settingOf, type Cluster } from "../../model/cluster.ts";
import { mayHideProperty } from "../../model/option-values.ts";
import { maxBufferOf } from "../../model/java/jvm-limits.ts";
import { usesEnsemble } from "../../model/clients/zk-uses.ts";
import { spellName } from "../../diagnostics/spell.ts";

export default declareCheck({
  code: "limits-disagree",
  severity: "warning",
  existingFiles: {},
  title: "contradictory timeouts or sizes",
  why: `Each daemon has its own timeouts and limits, and the strictest one wins. If agents give an executor ten minutes to pull a large image, but Marathon kills tasks that have not started after five, such a task never runs. Agents log "Asked to kill task" and start over.

Marathon up to 1.3 stores its state in znodes of up to \`zk_max_node_size\`. If an ensemble has a lower \`jute.maxbuffer\`, it closes the connection with "Len error".

If you raise \`jute.maxbuffer\` for an ensemble, also raise it in the JVM of each Java framework. Otherwise the framework can write a large znode, but loses its connection with "Packet len … is out of range!" whenever it reads that znode.`,
  bad: `
agents on a[1..2] { executor_registration_timeout = 10min }
                                                    ^^^^^ greater than task_launch_timeout (5 min)
framework marathon on m[1..2] {
  mesos_user = nobody

  task_launch_confirm_timeout = 15min
}`,
  good: ["15min", "15min  task_launch_timeout = 15min"],
  *run(cluster) {
    yield* smallerBuffers(cluster);
    for (const found of findViolations(cluster, ({ must }) => must === "exceed" || must === "not-exceed")) {
      const { key, text, comparison, otherText, role, otherRole, setting, otherSetting } = found;
      const isGreater = comparison.must !== "exceed";
      const of = role === otherRole ? "" : ` of ${roleTitle(otherRole)}`;
      const [name, otherName] = [spellName(role, key), spellName(otherRole, comparison.option)];
      const related = otherSetting && [{ span: settingSpan(otherSetting, otherRole), message: otherName }];
      yield {
        span: setting === undefined ? settingSpan(otherSetting, otherRole) : settingSpan(setting, role),
        message: `${name} of ${roleTitle(role)} (${text}) must ${isGreater ? "not " : ""}be greater than ${otherName}${of} (${otherText})`,
        label:
          setting === undefined
            ? `too ${isGreater ? "small" : "large"} for ${name} (${text})`
            : `${isGreater ? "" : "not "}greater than ${otherName} (${otherText})`,
        help: `otherwise ${comparison.otherwise ?? ""}`,
        related: setting && related,
        severity: comparison.severity,
      };
    }
  },
});

const property = "jute.maxbuffer";
/** The largest default of any ZooKeeper Java client: `CLIENT_MAX_PACKET_LENGTH_DEFAULT` in ZKClientConfig.java. */
const largestDefault = 4 * 2 ** 20;

/** Finds frameworks whose `jute.maxbuffer` is smaller than their ensemble's. */
function* smallerBuffers(cluster: Cluster): Iterable<Finding> {
  const onJava = cluster.roles.filter(({ kind, target }) => kind === "framework" && sectionsOf(target).includes("jvm"));
  for (const ensemble of cluster.ensembles) {
    const limits = ensemble.members.flatMap((member) => {
      const setting = settingOf(member, property);
      const bytes = maxBufferOf(member);
      return bytes === undefined ? [] : { setting, bytes };
    });
    const [largest] = limits.sort((left, right) => right.bytes - left.bytes);
    if (largest === undefined) continue;
    const { setting, bytes } = largest;
    for (const role of onJava) {
      if (
        !usesEnsemble(role, ensemble, cluster) ||
        role.members.every(
          (member) => mayHideProperty(member, property) || (maxBufferOf(member) ?? largestDefault) >= bytes,
        )
      )
        continue;
      yield {
        span: role.span,
        message: `${roleTitle(role)} can't read znodes as large as ${property} of ${roleTitle(ensemble)} allows (${bytes} bytes)`,
        label: `requires the same ${property}`,
        help: advise`add ${assignment(role, ["jvm", "options"], `["-D${property}=${bytes}"]`)}`,
        related: [{ span: settingSpan(setting, ensemble), message: property }],
        severity: setting === undefined ? "information" : "warning",
      };
    }
  }
}

// Reports a heap size that has no effect, in an image that has both a variable for the heap and one for JVM options.
import settingIneffective from "../../../compiler/checks/options/setting-ineffective.ts";
import type { Diagnostic } from "../../../compiler/diagnostics/code.ts";
import { bytesIn } from "../../../compiler/model/java/java-options.ts";
import type { ImageFacts } from "../../../compiler/targets/target.ts";
import { appliesHeapVariable, effectiveVariables } from "../../hosts/containers/containerized-service.ts";
import type { ContainerSettings } from "../../import/loose-files/read-host.ts";
import { certaintyOfVariable } from "../certainty.ts";
import { finding } from "../finding.ts";
import { locateDaemon, locateNames, type CheckedDaemon } from "../locate.ts";
import { spellVariable } from "../spelling.ts";

/** With `JVMFLAGS=-Xmx4g`, Bitnami's image runs `java -Xmx4g -Xmx1024m -Xms1024m`, and the last flag counts. */
export function* checkOverriddenHeap(
  checkedDaemon: CheckedDaemon,
  image: ImageFacts,
  container: ContainerSettings,
): Iterable<Diagnostic> {
  const { heapVariable, jvmVariable } = image;
  if (heapVariable === undefined || jvmVariable === undefined) return;
  if ([heapVariable, jvmVariable].some((name) => certaintyOfVariable(checkedDaemon.host, name) === "unknown")) return;
  const variables = effectiveVariables(image, container.variables);
  const [heap = "", flags = ""] = [variables.get(heapVariable), variables.get(jvmVariable)];
  if (!/^\d+$/.test(heap)) return;
  const [flag, size] = [...flags.matchAll(/-Xmx(\S+)/g)].at(-1) ?? [];
  const megabytes = Math.ceil((bytesIn(size ?? "") ?? 0) / 2 ** 20);
  if (megabytes === Number(heap)) return;

  const isMounted = container.mountsConfiguration === true;
  if (appliesHeapVariable(image, variables, isMounted)) {
    if (megabytes === 0) return;
    yield finding(settingIneffective, locateNames(checkedDaemon, [jvmVariable])?.value ?? locateDaemon(checkedDaemon), {
      message: `\`${flag}\` has no effect, because the image appends \`-Xmx${heap}m -Xms${heap}m\` to \`${jvmVariable}\``,
      label: `the heap is ${heap} MB`,
      help: `set ${spellVariable(checkedDaemon, heapVariable, String(megabytes))} instead, or add \`-Xms\` to \`${jvmVariable}\``,
      severity: "warning",
    });
  } else if (heap !== image.environment?.[heapVariable]) {
    const reason = isMounted ? "its configuration file is mounted" : `\`${jvmVariable}\` has its own heap flags`;
    yield finding(settingIneffective, locateNames(checkedDaemon, [heapVariable])?.name ?? locateDaemon(checkedDaemon), {
      message: `the image ignores \`${heapVariable}\`, because ${reason}`,
      label: "has no effect",
      help: `remove the variable, and set the heap with \`-Xmx\` in \`${jvmVariable}\``,
      severity: flag === undefined ? "warning" : "information",
    });
  }
}

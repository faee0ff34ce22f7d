// Determines whether a rollout can install a daemon and its Java runtime from packages.
import type { Member } from "../../compiler/model/cluster.ts";
import {
  inferredJavaRuntime,
  isInJavaRange,
  javaRuntimeOf,
  supportedJava,
} from "../../compiler/model/java/java-runtime.ts";
import { daemonSoftware } from "../../compiler/model/software.ts";
import { withoutSuffix } from "../../readers/records/version-suffix.ts";

/** Whether packages or a command provide the daemon. An unpinned package would be upgraded to the newest version, not the planned one. */
export function hasPackageSource(member: Member, isUpgrade: boolean): boolean {
  const { packages, command } = daemonSoftware(member);
  return command !== "" || packages.some((name) => !isUpgrade || name.includes(withoutSuffix(member.release)));
}

/** Undefined unless the service runs on the default Java of its operating system. */
export function javaPackageOf(member: Member): string | undefined {
  const [supported, runtime] = [supportedJava(member.role.target, member.version), inferredJavaRuntime(member)];
  if (supported === undefined || runtime?.source !== "platform") return undefined;
  const fits = isInJavaRange(supported, runtime.version) && javaRuntimeOf(member)?.version === runtime.version;
  return fits ? member.node.platform.javaPackage : undefined;
}

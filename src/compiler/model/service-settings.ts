// The user, limits and JVM arguments of a service, independent of the init system.
import language from "../targets/language.generated.json" with { type: "json" };
import { parseDuration } from "../catalog/types/amount.ts";
import type { Text } from "../../support/secret.ts";
import { limitKeys, type ServiceLimits } from "../targets/service-limits.ts";
import type { LayoutFacts } from "../targets/target.ts";
import type { Member } from "./cluster.ts";
import { memoizeText } from "../../support/memoize.ts";

export function limitsOf(member: Member): Required<ServiceLimits> {
  const restart = member.service.get(limitKeys.restart)?.text;
  return {
    openFiles: numberOf(member, limitKeys.openFiles),
    restart: restart === "no" || restart === "on-failure" ? restart : "always",
    restartDelaySeconds: numberOf(member, limitKeys.restartDelaySeconds, member.role.target.rollout.restartDelay),
    stopTimeoutSeconds: numberOf(member, limitKeys.stopTimeoutSeconds),
  };
}

/** A number, or a duration in seconds, of the `service` section. */
function numberOf(member: Member, key: string, fallback = defaultOf(key)): number {
  const value = member.service.get(key)?.value;
  if (value?.kind === "number") return value.value;
  return value?.kind === "duration" ? Math.ceil(value.milliseconds / 1000) : fallback;
}

const defaultOf = memoizeText((key): number => {
  const value = language.service.find(({ name }) => name === key)?.default?.[0]?.value;
  return typeof value === "number" ? value : (parseDuration(String(value)) ?? 0) / 1000;
});

/** The user in the cluster file, or else that of the packaging. `serviceUser` also handles the services that have no default. */
export function statedUser({ user }: Member, { service }: LayoutFacts): string {
  return user ?? service.user ?? "root";
}

/** `-Xmx512m -XX:+UseG1GC`: the heap size first, so that an option can override it. */
export function jvmArguments({ jvm }: Member): readonly Text[] {
  const heap = jvm.get("heap")?.value;
  const options = jvm.get("options")?.value;
  return [
    ...(heap?.kind === "size" ? [`-Xmx${String(Math.ceil(heap.bytes / 2 ** 20))}m`] : []),
    ...(options?.kind === "list" ? options.items : []),
  ];
}

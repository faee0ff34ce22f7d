// Determines whether a daemon's JVM starts JMX.
import type { Member } from "../cluster.ts";
import { defaultVariable, hasJmxProperty, jmxOptionStart } from "../default-variables.ts";
import { effectiveAssignments, jvmCommandLine } from "../java/jvm-command-line.ts";
import { mayHide } from "../java/jvm-words.ts";
import { layoutOf } from "../layout-of.ts";
import { jvmWords, mayHideProperty } from "../option-values.ts";
import { portsOf, rmiPortProperty } from "./ports.ts";

export const registryPortProperty = "com.sun.management.jmxremote.port";

/**
 * Whether the JVM starts remote JMX or the local connector; also true if a secret among its options could start one. Remote JMX
 * always starts the local connector too, which listens on a random port of every address, whichever ports and host are set.
 */
export function opensRandomJmxPort(member: Member): boolean {
  if (member.role.target.java.length === 0 && member.jvm.size === 0) return false;
  return (
    hasJmxProperty(member) ||
    hasJmxPort(member) ||
    isEnabledByScript(member) ||
    jvmWords(member).some((word) => mayHide(word, jmxOptionStart))
  );
}

/** Whether remote clients, after asking the registry, may have to connect to a random port. A secret can hide either port. */
export function hasRandomRmiPort(member: Member): boolean {
  if (!hasJmxPort(member) && !mayHideProperty(member, registryPortProperty)) return false;
  return !(Number(effectiveAssignments(jvmCommandLine(member)).get(`-D${rmiPortProperty}`)?.value) > 0);
}

function hasJmxPort(member: Member): boolean {
  return portsOf(member).some(({ purpose }) => purpose === "JMX");
}

function isEnabledByScript(member: Member): boolean {
  const name = layoutOf(member)?.service.disablesJmx?.variable;
  if (name === undefined) return false;
  const value = member.environment.find((variable) => variable.name === name)?.text ?? defaultVariable(member, name);
  return typeof value !== "string" || value === "" || value === "false";
}

// Binds the listeners of a node at a loopback address to that address.
//
// For `node dev at 127.0.0.1`, ZooKeeper gets `clientPortAddress = 127.0.0.1`, and Marathon `http_address = 127.0.0.1`. The
// options come from the target's `ports`. Mesos' `ip` and `LIBPROCESS_IP` have the node's address on every node.
import { readText } from "../../catalog/types.ts";
import type { EnvironmentVariable, Member, Origin } from "../../model/cluster.ts";
import { statesVariable } from "../../model/default-variables.ts";
import { effectiveAssignments, jvmCommandLine } from "../../model/java/jvm-command-line.ts";
import { addressOptionOf, mayListen } from "../../model/network/bindings.ts";
import { loopbackAddressOf } from "../../model/network/loopback.ts";
import { isNameSet, withoutUnknownOptions } from "../../model/option-values.ts";
import { makeSetting } from "../values/read-setting.ts";
import { valueFor } from "./derive.ts";
import { isExplicit } from "./features.ts";
import { findOption } from "./option-lookup.ts";
import { jmxBindingVariable } from "../../model/java/java-environment.ts";

/** Call this after the features are expanded, because they open ports. */
export function withLoopbackBindings(member: Member): Member {
  const {
    node,
    version,
    role: { target },
  } = member;
  const address = loopbackAddressOf(node);
  if (address === undefined) return member;
  const how = "the node's loopback address, so that other hosts can't connect";
  const origin: Origin = { kind: "derived", how, from: [node.address?.span ?? node.span] };
  const known = withoutUnknownOptions(member);
  const settings = new Map(member.settings);
  for (const facts of target.ports) {
    const name = addressOptionOf(facts, target);
    // `derived` has its own conditions: `ip_discovery_command` replaces `ip`.
    if (name === undefined || Object.hasOwn(target.derived, name) || settings.has(name)) continue;
    const option = findOption(target, version, name);
    if (option === undefined || isExplicit(known, name) || !mayListen(known, facts)) continue;
    // Some options accept no name, such as `localhost`.
    settings.set(name, makeSetting(option, readText(address, option) ?? valueFor(option, "127.0.0.1"), origin));
  }
  return { ...member, settings, environment: [...member.environment, ...jmxBinding(known, address, origin)] };
}

/** Remote JMX listens on the first address, and sends its clients to the second. */
const jmxAddressOptions = ["-Dcom.sun.management.jmxremote.host", "-Djava.rmi.server.hostname"];

function jmxBinding(member: Member, address: string, origin: Origin): readonly EnvironmentVariable[] {
  const options = effectiveAssignments(jvmCommandLine(member));
  const hasPort = member.role.target.ports.some(
    (facts) => facts.purpose === "JMX" && (mayListen(member, facts) || options.has(`-D${facts.setting}`)),
  );
  const hasAddress = jmxAddressOptions.some((name) => options.has(name)) || isNameSet(member, "JMXHOSTNAME") === true;
  if (!hasPort || hasAddress || statesVariable(member, jmxBindingVariable)) return [];
  const text = jmxAddressOptions.map((name) => `${name}=${address}`).join(" ");
  return [{ name: jmxBindingVariable, text, origin, keySpan: member.role.span }];
}

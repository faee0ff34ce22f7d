// Decides how severe it is if ZooKeeper loses a setting, or reads a different value from the one that the user sees.
import { isServerKey } from "../../../compiler/record/server-line.ts";
import { isMembershipKey } from "../../hosts/cleaned-text.ts";
import type { VersionFailure } from "../failing-versions.ts";
import { rejectsInvalid } from "../invalid-values.ts";
import type { Configuration } from "./configuration.ts";
import { isRequired } from "./missing-options.ts";

export interface Consequence {
  readonly severity: VersionFailure["severity"];
  /** Follows "so". */
  readonly effect: string;
}

export function toConsequence(failure: VersionFailure | undefined): Consequence | undefined {
  return failure && { severity: failure.severity, effect: `${failure.failingVersions} does not start` };
}

export function ifKeyIsLost({ findFailure, serverLines, lacks }: Configuration, key: string): Consequence {
  if (isMembershipKey(key) || key === "dynamicConfigFile")
    return { severity: "error", effect: "ZooKeeper doesn't read the ensemble as it is listed" };
  const rejection = toConsequence(findFailure((behavior) => isRequired(key, behavior)));
  const isOnlyPort = key === "clientPort" && lacks("secureClientPort") && serverLines.every(({ client }) => !client);
  if (isOnlyPort && rejection?.severity !== "error")
    return { severity: "error", effect: "the server has no port for clients" };
  return atLeastWarning(rejection, "ZooKeeper ignores the setting");
}

export function ifValueIsWrong({ findFailure, daemon }: Configuration, key: string): Consequence {
  if (isServerKey(key)) return { severity: "error", effect: "ZooKeeper can't use this address" };
  const rejection = toConsequence(findFailure(({ version }) => rejectsInvalid(daemon, key, version)));
  const isDirectory = daemon.target.stateDirectories.includes(key);
  const effect = isDirectory ? "the data lands in a different directory" : "ZooKeeper reads a different value";
  return atLeastWarning(rejection, effect);
}

/** The versions that start still misread the file, so the mistake doesn't rest on a version. */
function atLeastWarning(rejection: Consequence | undefined, effect: string): Consequence {
  return rejection?.severity === "error" ? rejection : { severity: "warning", effect: rejection?.effect ?? effect };
}

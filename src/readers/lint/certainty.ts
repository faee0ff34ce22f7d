// Decides whether a value of a daemon is known, assumed or unknown. A check runs unless a value that it reads is unknown, and
// needn't lower its severity for an assumed image or a Kustomize base, because `uncertain-findings.ts` does.
//
//   image: zookeeper:3.9
//   command: [sh, -c, "export ZOO_MY_ID=$(hostname | tr -dc 0-9); exec /docker-entrypoint.sh zkServer.sh start-foreground"]
//   env: [{ name: ZOO_TICK_TIME, value: "3000" }]
//   envFrom: [{ secretRef: { name: zk } }]
//
//   certaintyOf(server, "myid")       unknown, because the script mentions its variable
//   certaintyOf(server, "tickTime")   known, because the Secret can't override `env`; assumed with `image: acme/zookeeper`
//   certaintyOf(server, "initLimit")  unknown, because the Secret can set it; known without `envFrom`
//
// `certaintyByCause` has the certainty that each of the host's uncertainties leaves.
import { isServerKey, serverKey } from "../../compiler/record/server-line.ts";
import {
  certaintyByCause,
  makesDefaultsUnknown,
  type Certainty,
  type Uncertainty,
} from "../hosts/containers/uncertainty.ts";
import { unknownMarker } from "../hosts/syntax/shell-words.ts";
import type { InferredHost } from "../import/loose-files/read-host.ts";
import type { Server } from "../import/loose-files/server-lines.ts";
import { variablesFor } from "./variables.ts";

/** `setting` is an option such as `dataDir`, or `myid` for the ID, or `server.N` for the server list. */
export function certaintyOf({ host, daemon }: Pick<Server, "host" | "daemon">, setting: string): Certainty {
  const isUnknown = daemon.importIssues.some(({ names, cause }) => cause === "unknown" && names.includes(setting));
  // The configuration file takes precedence, because the importer also calls a directory unknown if only its host path is.
  const inFile = daemon.traced.properties.get(setting)?.at(-1)?.text;
  if (inFile === undefined ? isUnknown : inFile.includes(unknownMarker)) return "unknown";
  const { uncertainties = [], container } = host;
  if (uncertainties.some(({ settingsWritten }) => settingsWritten?.has(setting) === true)) return "unknown";

  const isId = setting === "myid";
  // The image reads no variable for a configuration file that is mounted.
  if (!isId && container?.mountsConfiguration === true) return certaintyUnder(uncertainties, "explicit");
  const variables = variablesFor(daemon, isServerKey(setting) ? serverKey(1) : setting);
  const variable = variables.find((name) => container?.variables.has(name) === true) ?? variables[0];
  // No variable sets this option, so it doesn't matter that some variables are unknown.
  if (variable === undefined)
    return certaintyUnder(
      uncertainties.filter(({ cause }) => cause !== "unread-variables"),
      "unset",
    );
  const certainty = certaintyOfVariable(host, variable);
  if (!isId || container?.mountsIdFile !== true) return certainty;
  // An image keeps the `myid` that it finds in a directory of the host, or that an init container has written.
  return container.variables.has(variable) ? leastCertain([certainty, "assumed"]) : "unknown";
}

/** The certainty of a container's variable, or of its absence. */
export function certaintyOfVariable({ uncertainties = [], container }: InferredHost, name: string): Certainty {
  const value = container?.variables.get(name);
  if (value?.includes(unknownMarker) === true) return "unknown";
  return certaintyUnder(uncertainties, value === undefined ? "unset" : "explicit");
}

/**
 * Whether the container starts as the target's data on its image describes. Unknown if a script may not even run the image's
 * entry point. A Kustomize base and an edited zoo.cfg don't count, because they concern the settings.
 */
export function certaintyOfImage({ uncertainties = [], container }: InferredHost): Certainty {
  if (container === undefined) return "unknown";
  return certaintyUnder(
    uncertainties.filter(({ cause }) => cause !== "base" && cause !== "edited-configuration"),
    "explicit",
  );
}

/** The uncertainties that affect even the values that the user's files set, so that no finding about the host is certain. */
export function listHostWideUncertainties({ uncertainties = [] }: InferredHost): readonly Uncertainty[] {
  return uncertainties.filter(({ cause }) => certaintyByCause[cause].explicit !== "known");
}

/** The uncertainty because of which the most checks were skipped. Undefined if none was. */
export function findMainUncertainty({ uncertainties = [] }: InferredHost): Uncertainty | undefined {
  return (
    uncertainties.find(({ cause }) => certaintyByCause[cause].explicit === "unknown") ??
    uncertainties.find(makesDefaultsUnknown) ??
    uncertainties.find(({ settingsWritten }) => settingsWritten !== undefined && settingsWritten.size > 0)
  );
}

function certaintyUnder(uncertainties: readonly Uncertainty[], state: "explicit" | "unset"): Certainty {
  return leastCertain(uncertainties.map(({ cause }) => certaintyByCause[cause][state]));
}

function leastCertain(all: readonly Certainty[]): Certainty {
  if (all.includes("unknown")) return "unknown";
  return all.includes("assumed") ? "assumed" : "known";
}

// Decides whether a value of a daemon is known, guessed or unknown. A check runs unless a value that it reads is unknown, and
// needn't lower its severity for a guessed image or base, because `guesses.ts` does.
//
//   image: zookeeper:3.9
//   command: [sh, -c, "export ZOO_MY_ID=$(hostname | tr -dc 0-9); exec /docker-entrypoint.sh zkServer.sh start-foreground"]
//   env: [{ name: ZOO_TICK_TIME, value: "3000" }]
//   envFrom: [{ secretRef: { name: zk } }]
//
//   certaintyOf(server, "myid")       unknown, because the script mentions its variable
//   certaintyOf(server, "tickTime")   known, because the Secret can't override `env`; guessed with `image: acme/zookeeper`
//   certaintyOf(server, "initLimit")  unknown, because the Secret can set it; known without `envFrom`
//
// The answer depends on the host's doubts: the reasons why a container's settings can differ from its files. For the cause of
// each, `effects` gives the certainty of a value that the files set (`written`), and of one that they don't (`unset`). For
// example:
//
//   cause                  example                                            written   unset
//   unread-variables       `envFrom` with a Secret                            known     unknown
//   base                   a manifest that Kustomize can still change         guessed   guessed
//   edited-configuration   a start script that runs `sed` on zoo.cfg          guessed   guessed
//   guessed-image          an image that only resembles a known one           guessed   unknown
//   unread-script          a start script whose text isn't available          unknown   unknown
import { isServerKey, serverKey } from "../../compiler/record/server-line.ts";
import { effects, hidesDefaults, type Certainty, type Doubt } from "../hosts/containers/doubt.ts";
import { unknownText } from "../hosts/syntax/shell-words.ts";
import type { PlainHost } from "../import/plain/read-host.ts";
import type { Server } from "../import/plain/server-lines.ts";
import { variablesFor } from "./variables.ts";

/** `setting` is an option such as `dataDir`, or `myid` for the ID, or `server.N` for the server list. */
export function certaintyOf({ host, daemon }: Pick<Server, "host" | "daemon">, setting: string): Certainty {
  const isUnknown = daemon.unused.some(({ names, because }) => because === "unknown" && names.includes(setting));
  // The configuration file takes precedence, because the importer also calls a directory unknown if only its host path is.
  const inFile = daemon.written.properties.get(setting)?.at(-1)?.text;
  if (inFile === undefined ? isUnknown : inFile.includes(unknownText)) return "unknown";
  const { doubts = [], container } = host;
  if (doubts.some(({ names }) => names?.has(setting) === true)) return "unknown";

  const isId = setting === "myid";
  // The image reads no variable for a configuration file that is mounted.
  if (!isId && container?.mountsConfiguration === true) return applyDoubts(doubts, "written");
  const variables = variablesFor(daemon, isServerKey(setting) ? serverKey(1) : setting);
  const variable = variables.find((name) => container?.variables.has(name) === true) ?? variables[0];
  // No variable sets this option, so it doesn't matter that some variables are unknown.
  if (variable === undefined)
    return applyDoubts(
      doubts.filter(({ cause }) => cause !== "unread-variables"),
      "unset",
    );
  const certainty = certaintyOfVariable(host, variable);
  if (!isId || container?.mountsIdFile !== true) return certainty;
  // An image keeps the `myid` that it finds in a directory of the host, or that an init container has written.
  return container.variables.has(variable) ? leastOf([certainty, "guessed"]) : "unknown";
}

/** The certainty of a container's variable, or of its absence. */
export function certaintyOfVariable({ doubts = [], container }: PlainHost, name: string): Certainty {
  const value = container?.variables.get(name);
  if (value?.includes(unknownText) === true) return "unknown";
  return applyDoubts(doubts, value === undefined ? "unset" : "written");
}

/**
 * Whether the container starts as the target's data on its image describes. Unknown if a script may not even run the image's
 * entry point. A Kustomize base and an edited zoo.cfg don't count, because they concern the settings.
 */
export function certaintyOfImage({ doubts = [], container }: PlainHost): Certainty {
  if (container === undefined) return "unknown";
  return applyDoubts(
    doubts.filter(({ cause }) => cause !== "base" && cause !== "edited-configuration"),
    "written",
  );
}

/**
 * The doubts that affect even the values that the user's files set, so that no finding about the host is certain. In the table
 * above, those are all but the first.
 */
export function listGuesses({ doubts = [] }: PlainHost): readonly Doubt[] {
  return doubts.filter(({ cause }) => effects[cause].written !== "known");
}

/** The doubt because of which the most checks were skipped. Undefined if none was. */
export function findMainDoubt({ doubts = [] }: PlainHost): Doubt | undefined {
  return (
    doubts.find(({ cause }) => effects[cause].written === "unknown") ??
    doubts.find(hidesDefaults) ??
    doubts.find(({ names }) => names !== undefined && names.size > 0)
  );
}

function applyDoubts(doubts: readonly Doubt[], state: "written" | "unset"): Certainty {
  return leastOf(doubts.map(({ cause }) => effects[cause][state]));
}

function leastOf(all: readonly Certainty[]): Certainty {
  if (all.includes("unknown")) return "unknown";
  return all.includes("guessed") ? "guessed" : "known";
}

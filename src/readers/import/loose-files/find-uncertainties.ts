// Finds the reasons for which the settings of a container with a known image can differ from what its files show.
//
// For `command: sh /setup.sh` without that file, there are two uncertainties: "it has its own command", and "the text of its
// start script isn't available". An uncertainty's `cause` decides which values the checks treat as assumed or unknown.
//
// `imageScript` matches the script with which an image writes its configuration, such as /docker-entrypoint.sh. `serverScript`
// matches one that only starts the server, such as zkServer.sh.
import type { ImageFacts } from "../../../compiler/targets/target.ts";
import { collectedPathOf } from "../../hosts/containers/containerized-service.ts";
import type { Container } from "../../hosts/containers/docker-run.ts";
import type { Uncertainty } from "../../hosts/containers/uncertainty.ts";
import {
  findConfigurationChange,
  imageScript,
  listMentions,
  readStartScript,
  serverScript,
} from "../../hosts/containers/start-script.ts";
import type { NodeFiles } from "../../hosts/files/node-files.ts";
import type { ServiceDefinition } from "../../hosts/init/service-definition.ts";

export function* findServiceUncertainties(
  { compose, uncertainties = [] }: ServiceDefinition,
  container: Container,
  files: NodeFiles,
): Iterable<Uncertainty> {
  if (container.environmentFiles.some((path) => files.resolve(path) === undefined))
    yield { cause: "unread-variables", reason: "an `env_file` is missing" };
  // Confluent's image keeps the template of its configuration among its scripts. recognized-service.ts reports a mount of that.
  if (container.mounts.keys().some((path) => imageScript.test(path) && !path.endsWith(".template")))
    yield { cause: "unread-script", reason: "a mount replaces a script of its image" };
  for (const { name } of compose?.keys ?? []) {
    const reason = `it uses \`${name}\``;
    if (name === "build") yield { cause: "assumed-image", reason };
    // These keys can mount files that aren't read here.
    if (name === "configs" || name === "volumes_from") yield { cause: "unread-options", reason };
  }
  yield* uncertainties;
}

const usualCommand = /^(?:\S*entrypoint\.sh )?\S*(?:zkServer\.sh start-foreground|docker\/run|zookeeper\/run\.sh)$/;

/** For a container whose command replaces that of the image. `mountsConfiguration` is set if the host provides zoo.cfg. */
export function* findScriptUncertainties(
  container: Container,
  image: ImageFacts,
  files: NodeFiles,
  mountsConfiguration: boolean,
): Iterable<Uncertainty> {
  const { entryPoint = "", words, environment } = container;
  const script = readStartScript([entryPoint, ...words], environment, (inside) => {
    const path = collectedPathOf(inside, container);
    return path === undefined ? undefined : files.read(path);
  });
  if (usualCommand.test(script.text.trim())) return;
  yield {
    cause: "script",
    reason: "it has its own command",
    settingsWritten: listMentions(script),
    variablesRead: script.reads,
  };

  const runsImageScript = imageScript.test(script.text);
  if (!script.isComplete || !(runsImageScript || serverScript.test(script.text))) {
    const reason = script.isComplete
      ? "its command runs no known script that starts the server"
      : "the text of its start script isn't available";
    yield { cause: "unread-script", reason };
    return;
  }
  // Whether the configuration exists before the custom command runs. The images with `rules`, which are conditions that they
  // check at startup, write it in their own command. The others write it in their entry point, unless zoo.cfg is mounted.
  const isConfiguredBefore = (image.rules ?? []).length === 0 && (entryPoint === "" || mountsConfiguration);
  const change = findConfigurationChange(script);
  // A file that exists when the image's script starts keeps that script from writing its own. `>>` creates such a file if
  // there is none yet.
  const hasOwnFile = change === "replaces" || (change === "appends" && !isConfiguredBefore && !mountsConfiguration);
  if (hasOwnFile) yield { cause: "unread-configuration", reason: "its start script provides the configuration" };
  else if (!runsImageScript && !isConfiguredBefore)
    yield {
      cause: "unread-configuration",
      reason: "its command bypasses the image's script, which writes the configuration",
    };
  else if (change === "edits")
    yield { cause: "edited-configuration", reason: "its start script edits the configuration" };
}

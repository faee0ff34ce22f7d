// Reports the options that ZooKeeper requires, and that import would fill in silently.
//
// A zoo.cfg without `dataDir` gives "ZooKeeper requires `dataDir`, which isn't set".
import optionRequired from "../../../compiler/checks/options/option-required.ts";
import type { Diagnostic, Fix } from "../../../compiler/diagnostics/code.ts";
import type { ImageFacts } from "../../../compiler/targets/target.ts";
import { finding } from "../finding.ts";
import { addLine } from "../line-fixes.ts";
import { locateDaemon, locateOption, locateText } from "../locate.ts";
import { howToSet, needsMount, spellName } from "../spelling.ts";
import { imageVariables, requiresVariableFor } from "../variables.ts";
import type { Configuration, VersionBehavior } from "./configuration.ts";
import { certaintyOfImage } from "../certainty.ts";

/** The values are those of ZooKeeper's sample file, except for the directory. */
const suggestions = new Map([
  ["dataDir", "/var/lib/zookeeper"],
  ["initLimit", "10"],
  ["syncLimit", "5"],
]);

/** Whether the version exits without this option. */
export function isRequired(option: string, { has, isDistributed }: VersionBehavior): boolean {
  if (option === "clientPort") return has("has-no-client-port-in-server-lines");
  return option === "dataDir" || (suggestions.has(option) && isDistributed);
}

export function* checkMissingOptions(configuration: Configuration): Iterable<Diagnostic> {
  const { lacks, findFailure, host, serverLines } = configuration;
  // A file without any of these is the dynamic part of a configuration, or a set of overrides.
  if (["tickTime", ...suggestions.keys()].every(lacks)) return;
  // A program that embeds a server, such as Solr, supplies `dataDir` and `clientPort`. It may supply any other option too, so all
  // findings become notices.
  const mayBeEmbedded =
    host.containerName === undefined && serverLines.length === 0 && lacks("dataDir") && lacks("clientPort");
  const isMissing = (option: string): boolean => lacks(option) && !isSwallowed(configuration, option);
  for (const [option, value] of suggestions) {
    const failure = isMissing(option) ? findFailure((behavior) => isRequired(option, behavior)) : undefined;
    if (failure === undefined) continue;
    yield finding(
      optionRequired,
      locateDaemon(configuration),
      {
        message: `${failure.failingVersions} requires \`${spellName(configuration, option)}\`, which isn't set`,
        help: howToSet(configuration, option, value),
        fix: addProperty(configuration, option, value),
        severity: failure.severity,
      },
      mayBeEmbedded ? "completed-file" : undefined,
    );
  }
  // Port 0 disables the port or selects a random one, depending on the version.
  if (isMissing("clientPort") || configuration.readOption("clientPort") === "0")
    yield* missingClientPort(configuration, mayBeEmbedded);
}

/** Only for a file of the user's own, because an image takes its settings from variables. */
function addProperty(configuration: Configuration, option: string, value: string): Fix | undefined {
  const [neighbor] = configuration.daemon.traced.propertyFiles[0]?.settings ?? [];
  const name =
    configuration.daemon.container === undefined && neighbor && locateText(configuration, neighbor.origin.name);
  return name ? addLine(name, `${option}=${value}`) : undefined;
}

/** A backslash joins the option's line to the previous one, which `text-misread` reports. */
function isSwallowed({ daemon }: Configuration, option: string): boolean {
  const joined = new RegExp(String.raw`(?<!\\)\\\n[ \t]*${option}[ \t]*=`);
  return daemon.traced.propertyFiles.some(
    ({ content }) => content.origin?.kind === "file" && joined.test(content.text),
  );
}

function* missingClientPort(configuration: Configuration, mayBeEmbedded: boolean): Iterable<Diagnostic> {
  const { lacks, findFailure, daemon, host, serverLines } = configuration;
  // The image exits before ZooKeeper reads the file, which `start-rules.ts` reports.
  if (certaintyOfImage(host) === "known" && requiresVariableFor(daemon, "clientPort")) return;
  const ownLines = serverLines.filter(({ id }) => id === daemon.id);
  // The checks of the server list report an invalid line, and a client port that the version doesn't support there.
  if (
    (ownLines.length > 0 ? ownLines : serverLines).some(
      ({ client, faults }) => client !== undefined || faults.length > 0,
    )
  )
    return;
  const rejection = findFailure((behavior) => isRequired("clientPort", behavior));
  if (!lacks("secureClientPort") && rejection === undefined) return;
  // The port is 0. The versions that require `clientPort` also reject that value, so the check of its range reports it.
  if (!lacks("clientPort") && rejection?.severity === "error") return;
  // A script may append the port, or a server line with it, to the zoo.cfg of a standalone server outside a container. That case
  // is only a notice, unless every possible version requires `clientPort`.
  const isCertain = rejection?.severity === "error" || host.containerName !== undefined || serverLines.length > 0;
  // Some tags of an image write a default port, unless zoo.cfg is mounted. If such a tag is possible, the finding is a notice,
  // and `affected` names the others.
  const { severity, affected } = configuration.findFailingTags(
    (image) => host.container?.mountsConfiguration === true || !writesClientPort(image),
  );
  const [line] = ownLines.length > 0 ? ownLines : serverLines;
  const place = locateOption(configuration, "clientPort") ?? locateOption(configuration, line?.key ?? "");
  const inLine = line === undefined ? "" : "; from 3.5 on, the server's own line can end with `;2181` instead";
  yield finding(
    optionRequired,
    place?.value ?? locateDaemon(configuration),
    {
      message: `the server has no port for clients${affected}`,
      // If the image has no variable for `clientPort`, changing the server line is easier than mounting a file.
      help:
        needsMount(configuration, "clientPort") && line !== undefined
          ? "end the server's own line with `;2181`"
          : howToSet(configuration, "clientPort", "2181") + inLine,
      fix: lacks("clientPort") ? addProperty(configuration, "clientPort", "2181") : undefined,
      severity,
    },
    isCertain && !mayBeEmbedded ? undefined : "completed-file",
  );
}

function writesClientPort(image: ImageFacts): boolean {
  return imageVariables(image, "clientPort").some((name) => image.environment?.[name] !== undefined);
}

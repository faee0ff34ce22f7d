// Reports the mistakes in the way that a daemon is started: in its unit, or in the variables of its image.
import directiveBreaksService from "../../compiler/checks/hosts/directive-breaks-service.ts";
import versionEndOfLife from "../../compiler/checks/versions/version-end-of-life.ts";
import type { Diagnostic } from "../../compiler/diagnostics/code.ts";
import { fileUnrecognized } from "./codes.ts";
import { parseImage } from "../hosts/containers/container-images.ts";
import type { VersionMatrix } from "./version-matrix.ts";
import { finding } from "./finding.ts";
import { checkIgnoredVariables } from "./image/ignored-variables.ts";
import { checkOverriddenHeap } from "./image/overridden-heap.ts";
import { checkStartRules } from "./image/start-rules.ts";
import { locateDaemon, locateImage, locateNames, type CheckedDaemon } from "./locate.ts";
import { checkRepeatedFlags } from "./repeated-flags.ts";
import { checkRequiredOptions } from "./required-options.ts";
import { imageOf } from "./variables.ts";
import { certaintyOfImage } from "./certainty.ts";

export function* checkStartup(checkedDaemon: CheckedDaemon, versionMatrix: VersionMatrix): Iterable<Diagnostic> {
  yield* checkUnit(checkedDaemon);
  yield* checkRepeatedFlags(checkedDaemon, versionMatrix);
  yield* unreadServices(checkedDaemon);
  yield* checkMovedImage(checkedDaemon);
  yield* checkRequiredOptions(checkedDaemon, versionMatrix);
  const { container } = checkedDaemon.host;
  const image = certaintyOfImage(checkedDaemon.host) === "known" ? imageOf(checkedDaemon.daemon) : undefined;
  if (container === undefined || image?.writes === undefined) return;
  yield* checkIgnoredVariables(checkedDaemon, image, container);
  yield* checkOverriddenHeap(checkedDaemon, image, container);
  yield* checkStartRules(checkedDaemon, image, container, versionMatrix);
}

function* checkUnit(checkedDaemon: CheckedDaemon): Iterable<Diagnostic> {
  for (const { names, reason, mistake } of checkedDaemon.daemon.importIssues) {
    if (mistake === undefined) continue;
    yield finding(directiveBreaksService, locateNames(checkedDaemon, names)?.value ?? locateDaemon(checkedDaemon), {
      message: reason,
      help: mistake.help,
      severity: mistake.isFatal ? "error" : "information",
    });
  }
}

function* unreadServices(checkedDaemon: CheckedDaemon): Iterable<Diagnostic> {
  for (const { name: service, keys } of checkedDaemon.host.unreadServices ?? []) {
    yield finding(fileUnrecognized, locateImage(checkedDaemon, keys) ?? locateDaemon(checkedDaemon), {
      message: `the service ${service} wasn't checked, because mesosc has no data on its image or its command`,
      help: "if the service mounts a configuration file, check that file",
      severity: "information",
    });
  }
}

/** Not an error, because a host that has the image already, or a mirror, still starts it. */
function* checkMovedImage(checkedDaemon: CheckedDaemon): Iterable<Diagnostic> {
  const { target } = checkedDaemon.daemon;
  const { names = [], moved } = imageOf(checkedDaemon.daemon) ?? {};
  const { registry, name, tag } = parseImage(checkedDaemon.host.container?.spec?.image ?? "");
  if (moved === undefined || registry !== undefined || name !== names[0]) return;
  yield finding(versionEndOfLife, locateDaemon(checkedDaemon), {
    message: `Docker Hub no longer has the tags of \`${name}\`, so a new host can't pull this image`,
    label: "moved",
    help: `use the official image \`zookeeper:${target.lifecycle?.recommendedSeries ?? "latest"}\`, and check again, because its variables and directories differ; or use \`${moved.to}${tag === undefined ? "" : `:${tag}`}\`, which gets no updates`,
    severity: "warning",
  });
}

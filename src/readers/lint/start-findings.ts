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
import { checkRequiredOptions } from "./required-options.ts";
import { imageOf } from "./variables.ts";
import { certaintyOfImage } from "./certainty.ts";

export function* checkStartup(subject: CheckedDaemon, versionMatrix: VersionMatrix): Iterable<Diagnostic> {
  yield* checkUnit(subject);
  yield* unreadServices(subject);
  yield* checkMovedImage(subject);
  yield* checkRequiredOptions(subject, versionMatrix);
  const { container } = subject.host;
  const image = certaintyOfImage(subject.host) === "known" ? imageOf(subject.daemon) : undefined;
  if (container === undefined || image?.writes === undefined) return;
  yield* checkIgnoredVariables(subject, image, container);
  yield* checkOverriddenHeap(subject, image, container);
  yield* checkStartRules(subject, image, container, versionMatrix);
}

function* checkUnit(subject: CheckedDaemon): Iterable<Diagnostic> {
  for (const { names, reason, mistake } of subject.daemon.importIssues) {
    if (mistake === undefined) continue;
    yield finding(directiveBreaksService, locateNames(subject, names)?.value ?? locateDaemon(subject), {
      message: reason,
      help: mistake.help,
      severity: mistake.isFatal ? "error" : "information",
    });
  }
}

function* unreadServices(subject: CheckedDaemon): Iterable<Diagnostic> {
  for (const { name: service, keys } of subject.host.unreadServices ?? []) {
    yield finding(fileUnrecognized, locateImage(subject, keys) ?? locateDaemon(subject), {
      message: `the service ${service} wasn't checked, because mesosc has no data on its image or its command`,
      help: "if the service mounts a configuration file, check that file",
      severity: "information",
    });
  }
}

/** Only a notice, because a host that has the image already, or a mirror, still starts it. */
function* checkMovedImage(subject: CheckedDaemon): Iterable<Diagnostic> {
  const { names = [], moved } = imageOf(subject.daemon) ?? {};
  const { registry, name, tag } = parseImage(subject.host.container?.spec?.image ?? "");
  if (moved === undefined || registry !== undefined || name !== names[0]) return;
  yield finding(versionEndOfLife, locateDaemon(subject), {
    message: `Docker Hub no longer has the tags of \`${name}\`, so a new host can't pull this image`,
    label: "moved",
    help: `use \`${moved.to}${tag === undefined ? "" : `:${tag}`}\`, which gets no updates, or switch to another image`,
    severity: "information",
  });
}

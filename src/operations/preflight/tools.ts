// Requires the commands that mesosc's own scripts run on a host.
import { endpointOf } from "../../compiler/generate/endpoint.ts";
import { softwareMissing } from "./codes.ts";
import type { Cluster, Node } from "../../compiler/model/cluster.ts";
import { daemonSoftware } from "../../compiler/model/software.ts";
import packages from "../../compiler/targets/tools.generated.json" with { type: "json" };
import type { Span } from "../../compiler/text/source.ts";
import {
  errorIf,
  softwareFailure,
  type Requirement,
  type ServiceContext,
  type ServiceRequirement,
} from "./requirement.ts";
import { daemonPackages } from "./software.ts";

export function nodeToolRequirements({ install }: Cluster, { span }: Node): readonly Requirement[] {
  const tools = [toolRequirement("tar", "a rollout", span), toolRequirement("flock", "a rollout", span)];
  if (install === true) {
    // A service starts without these tools, so they are only warnings, and are only tested if the rollout can install them.
    tools.push(toolRequirement("cmp", "a rollout", span, false), toolRequirement("find", "a rollout", span, false));
    tools.push(finishedInstallation(span));
  }
  return tools.map((each) => ({ ...each, service: undefined }));
}

export function serviceToolRequirements(context: ServiceContext): readonly ServiceRequirement[] {
  const { cluster, member } = context;
  const { tls, secure } = endpointOf(context) ?? {};
  const tools: ServiceRequirement[] = [];
  // With `tls`, every health check needs TLS. With `secure`, the service also accepts plaintext, and only requests with
  // credentials use TLS.
  if (tls !== undefined || secure !== undefined)
    tools.push(toolRequirement("openssl", "the health check", member.role.span, tls !== undefined));
  if (cluster.install === true && daemonSoftware(member).tarball !== undefined)
    tools.push(toolRequirement("gzip", "the installation", member.role.span));
  if (cluster.install === true) tools.push(finishedDaemonInstallation(context));
  return tools;
}

/** A missing tool is an error if `isCertain`, and otherwise a warning: "a rollout needs tar, which is not installed". */
export function toolRequirement(
  tool: keyof typeof packages,
  subject: string,
  span: Span,
  isCertain = true,
): ServiceRequirement {
  const message = `${subject} needs ${tool}, which is not installed`;
  const missing = {
    ...softwareFailure(softwareMissing, errorIf(isCertain), message, `install the package ${packages[tool]}`),
    installs: { package: packages[tool] },
  };
  return { test: "tool", arguments: [tool], claim: `${tool} is installed`, failures: { missing }, span };
}

function finishedInstallation(span: Span): ServiceRequirement {
  const failure = softwareFailure(softwareMissing, "error", "an installation was interrupted", "run `mesosc apply`");
  const failures = { interrupted: { ...failure, installs: { resumes: true } } };
  return { test: "installation", arguments: [], claim: "the last installation has finished", failures, span };
}

/** The daemon's files can exist although its command or its packages haven't finished. */
function finishedDaemonInstallation(context: ServiceContext): ServiceRequirement {
  const { name } = context.service;
  const remedy = `\`mesosc apply\` finishes it when it next starts the service; to do that now, add \`--set restart=${name}\``;
  const failure = softwareFailure(softwareMissing, "error", `the installation of ${name} was interrupted`, remedy);
  return {
    test: "installation",
    arguments: [name],
    claim: `the last installation of ${name} has finished`,
    failures: { interrupted: { ...failure, installs: { resumes: true, daemon: daemonPackages(context) } } },
    span: context.member.role.span,
  };
}

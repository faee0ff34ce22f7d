// Selects the requirements that a running service needs at its next restart or election, for `status --ssh`.
//
// Only errors remain, and of those only the ones that don't depend on a rollout: a missing Java counts, but a missing `flock` doesn't.
import { quoteShell } from "../../compiler/generate/quote/shell.ts";
import type { Cluster, Node } from "../../compiler/model/cluster.ts";
import { settingSpan } from "../../compiler/model/spans.ts";
import { stateDirectoriesOf } from "../../compiler/model/state-directories.ts";
import type { ClusterRecord } from "../../compiler/record/record.ts";
import type { Change } from "../../readers/records/compare-settings.ts";
import { firstOfEach } from "../../support/group-by.ts";
import { addressRequirements } from "./addresses.ts";
import { withAllows, type Policy } from "./allows.ts";
import { pathInaccessible, storageVolatile, taskUserMissing, versionMismatch } from "./codes.ts";
import { javaRequirements } from "./java.ts";
import { keystoreRequirements } from "./keystores.ts";
import { deployedDirectory, directoryRequirements, fileRequirements, userRequirements } from "./paths.ts";
import { failure, type Requirement, type ServiceContext, type ServiceRequirement } from "./requirement.ts";
import { portRequirements, serviceContextsOf, withUnknown } from "./requirements.ts";
import { softwareRequirements } from "./software.ts";

export interface RestartContext {
  /** The services as they run now. */
  readonly running: ClusterRecord;
  /** The services to check, by name, with the differences between their files on the host and the cluster file. */
  readonly changes: ReadonlyMap<string, readonly Change[]>;
  readonly policy: Policy;
}

/** A service starts despite these errors, which only stop a rollout. */
const rolloutCodes = [storageVolatile, taskUserMissing, versionMismatch].map(({ code }) => code);

/**
 * Requirements follow from the cluster file, but a restart uses the files on the host. If a difference between them could explain a
 * failure, as with a `jvm { home }` that isn't deployed yet, that failure is only a warning.
 */
export function restartRequirementsOf(
  cluster: Cluster,
  node: Node,
  { running, changes, policy }: RestartContext,
): readonly Requirement[] {
  const contexts = serviceContextsOf(cluster, node, running).filter(({ service }) => changes.has(service.name));
  return contexts.flatMap((context) => {
    const { name } = context.service;
    const differences = changes.get(name) ?? [];
    const select = (requirements: readonly ServiceRequirement[], isInSync: boolean): readonly Requirement[] => {
      const errors = firstOfEach(requirements, ({ claim }) => claim).flatMap((each) => errorsOf(each, name));
      const judged = withAllows(errors, cluster, node, policy);
      return isInSync ? judged : judged.map(asWarnings);
    };
    const ofJava = javaRequirements(context);
    const others = [
      // The daemon's files show whether it can start, whichever package has installed them.
      ...softwareRequirements(context).filter(({ test }) => test !== "package"),
      ...userRequirements(context),
      ...fileRequirements(context),
      ...keystoreRequirements(context),
      ...directoryRequirements(context),
      ...portRequirements(context),
      ...addressRequirements(cluster, node, [context]),
    ];
    const differsOnlyInOptions = differences.every(({ kind }) => kind === "option");
    return [
      ...select(dataRequirements(context), true),
      ...select(ofJava, differsOnlyInOptions),
      ...select(others, differences.length === 0),
    ];
  });
}

/**
 * The start guard corrects the owner of the data, so a rollout accepts any. But no guard runs before an election, in which a server
 * writes a new file. Verified with ZooKeeper 3.8.0, which serves until then although root owns `version-2`.
 */
function dataRequirements({ member, layout, service, deployed }: ServiceContext): readonly ServiceRequirement[] {
  // A container has its own paths and users.
  if (layout.isImage === true || deployed === undefined) return [];
  const user = deployed.user ?? service.user;
  return stateDirectoriesOf(member).flatMap((directory) => {
    const base = deployedDirectory(directory, deployed);
    if (base?.startsWith("/") !== true || directory.files.length === 0) return [];
    const path = base + directory.below;
    const remedy = `run \`chown -R ${user}: ${quoteShell(path)}\`, and check its mode`;
    return {
      test: "directory",
      arguments: [path, user, "user"],
      claim: `${user} can write to ${path}`,
      failures: {
        closed: failure(pathInaccessible, "error", `the user ${user} can't enter {detail}`, "correct its permissions"),
        unwritable: failure(pathInaccessible, "error", `the user ${user} can't write to {detail}`, remedy),
      },
      span: settingSpan(directory.setting, member.role),
    };
  });
}

/** Empty if no outcome of the requirement prevents a start. */
function errorsOf(requirement: ServiceRequirement, service: string): readonly Requirement[] {
  const errors = Object.entries(requirement.failures).filter(
    ([, { severity, code }]) => severity === "error" && !rolloutCodes.includes(code),
  );
  return errors.length === 0 ? [] : [withUnknown({ ...requirement, service, failures: Object.fromEntries(errors) })];
}

function asWarnings(requirement: Requirement): Requirement {
  const entries = Object.entries(requirement.failures).map(
    ([outcome, each]) => [outcome, { ...each, severity: "warning" }] as const,
  );
  return { ...requirement, failures: Object.fromEntries(entries) };
}

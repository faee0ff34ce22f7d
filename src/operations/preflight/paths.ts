// Requires the service's user, the files that it reads, and the directories and disks that it writes to.
//
// The keys of `failures` are outcomes of the host's test.
import { fillPath } from "../../compiler/generate/placeholders.ts";
import { quoteShell } from "../../compiler/generate/quote/shell.ts";
import {
  dataMisplaced,
  diskFull,
  mountMissing,
  pathInaccessible,
  storageVolatile,
  taskUserMissing,
  userMissing,
  userShared,
} from "./codes.ts";
import { hasTrait } from "../../compiler/model/abilities.ts";
import { settingOf, settingsOf, type Member, type Setting } from "../../compiler/model/cluster.ts";
import { convertedKeystoreOf } from "../../compiler/model/tls/converted-keystore.ts";
import { kerberosSpan, keytabsOf } from "../../compiler/model/java/jaas.ts";
import { layoutOf } from "../../compiler/model/layout-of.ts";
import { findEnabled, tlsVariablesOf } from "../../compiler/model/tls/libprocess-tls.ts";
import { isIneffective } from "../../compiler/model/option-relations.ts";
import { roleTitle } from "../../compiler/model/role-title.ts";
import { isWritten, settingSpan } from "../../compiler/model/spans.ts";
import { normalizePath, stateDirectoriesOf, type StateDirectory } from "../../compiler/model/state-directories.ts";
import { requiredTaskUsers } from "../../compiler/model/task-users.ts";
import type { ClusterRecord, ServiceRecord } from "../../compiler/record/record.ts";
import { groupBy } from "../../support/group-by.ts";
import { memoize } from "../../support/memoize.ts";
import type { Span } from "../../compiler/text/source.ts";
import {
  errorIf,
  failure,
  softwareFailure,
  type Failure,
  type ServiceContext,
  type ServiceRequirement,
} from "./requirement.ts";
import { writtenSpan } from "./software.ts";

export function userRequirements(context: ServiceContext): ServiceRequirement[] {
  const { cluster, member, deployed, deployedCluster } = context;
  const { user, createsUser } = context.service;
  const exists = (name: string) => ({ test: "user", arguments: [name], claim: `the user ${name} exists` });
  const remedy = `install the package that creates it, or run \`useradd --system ${user}\``;
  const missing = softwareFailure(userMissing, "error", `the user ${user} doesn't exist`, remedy);
  const span = writtenSpan(member.userOrigin, member);
  const problem = `the user ${user} doesn't exist, and the service can't create it without \`useradd\``;
  const userRequirement: ServiceRequirement = createsUser
    ? {
        test: "user",
        arguments: [user, "created"],
        claim: `the user ${user} exists or can be created`,
        failures: { missing: softwareFailure(userMissing, "error", problem, "create the user, or install `useradd`") },
        span,
      }
    : { ...exists(user), failures: { missing: { ...missing, installs: { user } } }, span };
  const ofTasks = requiredTaskUsers(member, cluster).map(({ name, member: framework, option }) => {
    const message = `${roleTitle(framework.role)} runs tasks as ${name}, a user that doesn't exist`;
    // A cluster can run like this, because each task can choose its own user.
    const isUnchanged = deployed !== undefined && deployedTaskUser(deployedCluster, framework, option) === name;
    return {
      ...exists(name),
      failures: {
        missing: softwareFailure(
          taskUserMissing,
          errorIf(!isUnchanged),
          message,
          `create the user, or change \`${option}\``,
        ),
      },
      framework: layoutOf(framework)?.service.name,
      span: settingSpan(settingOf(framework, option), framework.role),
    };
  });
  return [...(user === "root" ? [] : [userRequirement]), ...ofTasks, ...imageUserRequirements(context)];
}

/** The files of a container belong to the user ID of its image, whoever has that ID on the host. */
function imageUserRequirements({
  layout: { isImage, contentReadBy: id },
  member,
}: ServiceContext): ServiceRequirement[] {
  if (isImage !== true || id === undefined) return [];
  const message = `the data and any keys belong to the image's user ${id}, which is the login user {detail} on the host`;
  const taken = failure(userShared, "warning", message, `give {detail} a different ID, or use \`packaging = tarball\``);
  return [
    { test: "login", arguments: [id], claim: `user ${id} can't log in`, failures: { taken }, span: member.role.span },
  ];
}

function deployedTaskUser(state: ClusterRecord | undefined, framework: Member, option: string): unknown {
  const record = state && servicesByDaemon(state).get(framework.role.target.program)?.[0];
  return record?.options[option] ?? record?.user;
}

const servicesByDaemon = memoize(({ nodes }: ClusterRecord) =>
  groupBy(
    nodes.flatMap(({ services }) => services),
    ({ program }) => program,
  ),
);

/** A file or directory that the daemon reads. */
interface Input {
  readonly path: string;
  readonly span: Span;
  /** Whether the daemon is known to fail without it. */
  readonly isCertain: boolean;
}

export function fileRequirements(context: ServiceContext): readonly ServiceRequirement[] {
  const { member, service } = context;
  const { workingDirectory: path, directories } = service;
  const working = path === undefined || directories.includes(path) ? [] : [{ path, span: member.role.span }];
  const inputs = [
    ...working.map((each) => ({ ...each, isCertain: false })),
    ...settingsOf(member).flatMap((setting) => inputOfSetting(setting, member)),
    ...inputsOfVariables(member),
    ...keytabsOf(member).map((keytab) => ({ path: keytab, span: kerberosSpan(member, "keytab"), isCertain: true })),
  ];
  const certainFirst = inputs.toSorted((left, right) => Number(right.isCertain) - Number(left.isCertain));
  return certainFirst.flatMap((input) => accessRequirement(input, context));
}

function inputOfSetting(setting: Setting, member: Member): readonly Input[] {
  const { option, value, text } = setting;
  const { file, input, takesFileUrl } = option.facts;
  if (!isWritten(setting) || value.kind !== "text" || isIneffective(setting, member)) return [];
  const span = settingSpan(setting, member.role);
  // `file` marks an option that names a file, and `input` any other path that the daemon reads, such as a directory.
  if (file === true || input === true)
    return [{ path: text.replace(/^file:(?:\/\/)?/, ""), span, isCertain: isEssential(setting, member) }];
  // The daemon reads the value of the option from this file, and exits if it can't.
  if (takesFileUrl === true && text.startsWith("file:///")) return [{ path: text.slice(7), span, isCertain: true }];
  // A JSON option whose value is plain text instead of JSON has the path of a file on the host.
  return option.type === "json" ? [{ path: text, span, isCertain: false }] : [];
}

/** A JAAS file, or a keystore that is in use, with its password and its CAs. */
function isEssential({ option }: Setting, member: Member): boolean {
  if (option.facts.logins !== undefined) return true;
  return settingsOf(member).some((store) => {
    const { keys, passwords = [], authorities } = store.option.facts.certificates ?? {};
    const storeOptions = [store.option.name, authorities, ...passwords];
    return keys !== undefined && storeOptions.includes(option.name) && !isIneffective(store, member);
  });
}

function inputsOfVariables(member: Member): readonly Input[] {
  const { environment, role } = member;
  const tls = tlsVariablesOf(member).filter((facts) => findEnabled(environment, [facts]) !== undefined);
  return environment.flatMap(({ name, text, content, origin }) => {
    const facts = role.target.variables.map(({ known }) => known.get(name)).find((each) => each !== undefined);
    if (typeof text !== "string" || content !== undefined || (facts?.file ?? facts?.input) !== true) return [];
    const isCertain = tls.some(({ key, certificate }) => name === key || name === certificate);
    return { path: text, span: writtenSpan(origin, member), isCertain };
  });
}

export type Access = "read" | "enter";

export function accessRequirement(
  { path, span, isCertain }: Input,
  context: ServiceContext,
  access: Access = "read",
): readonly ServiceRequirement[] {
  if (!isHostPath(path, context)) return [];
  const user = context.layout.contentReadBy ?? context.service.user;
  const mayGetOwner = isInOwnDirectory(path, context) && context.deployed?.user !== user;
  const denied = "correct the owner and permissions of the file and of the directories above it";
  const failures = {
    missing: softwareFailure(
      pathInaccessible,
      errorIf(isCertain),
      `${path} doesn't exist`,
      "create it, or correct the path",
    ),
    denied: softwareFailure(
      pathInaccessible,
      errorIf(isCertain && !mayGetOwner),
      `the user ${user} can't ${access} ${path}`,
      denied,
    ),
  };
  return [{ test: "access", arguments: [path, user, access], claim: `${user} can ${access} ${path}`, failures, span }];
}

/** Each start gives the service's directories to its user, which can open the way to the paths in them. */
function isInOwnDirectory(path: string, { service }: ServiceContext): boolean {
  return service.directories.some((each) => path.startsWith(each.replace(/\/*$/, "/")));
}

/**
 * Whether the operator has to provide the path on the host, because mesosc doesn't create it.
 *
 * For a container, only a path in the directory of its first generated file, which has its configuration, is known to be the
 * host's.
 */
export function isHostPath(path: string, context: ServiceContext): boolean {
  const { generated, layout, service } = context;
  const isCreated = [...generated.keys(), ...service.directories].some((each) => `${each}/`.startsWith(`${path}/`));
  if (!path.startsWith("/") || isCreated || path === convertedKeystoreOf(context.member)?.path) return false;
  const [first] = layout.files;
  if (layout.isImage !== true) return true;
  return first !== undefined && path.startsWith(fillPath(first.path, context).replace(/[^/]*$/, ""));
}

export function directoryRequirements(context: ServiceContext): readonly ServiceRequirement[] {
  const { member, service } = context;
  const spanOf = (path: string): Span =>
    settingSpan(
      settingsOf(member).find(({ text }) => text === path),
      member.role,
    );
  const runtime = member.role.target.runtimeDirectories
    .map((option) => settingOf(member, option))
    .filter((setting) => setting !== undefined)
    .filter((setting) => setting.text.startsWith("/") && !isIneffective(setting, member))
    .map(({ text }) => text);
  return [
    ...stateDirectoriesOf(member).flatMap((directory) => stateRequirements(directory, context)),
    ...storageRequirements(context),
    ...placementRequirements(context),
    ...service.directories.map((path) => writable({ path, span: spanOf(path), isCertain: true }, "root", context)),
    ...runtime.map((path) => writable({ path, span: spanOf(path), isCertain: false }, "user", context)),
  ];
}

/**
 * `creator` says who creates the directory: "root", which also makes the service's user its owner; "root-if-empty", which
 * does that only if the directory has no files; or the "user" itself. `isCertain` applies if the directory belongs to another
 * user.
 */
function writable(
  { path, span, isCertain }: Input,
  creator: "root" | "root-if-empty" | "user",
  context: ServiceContext,
): ServiceRequirement {
  const { user } = context.service;
  const isCreated = creator !== "user";
  const isNested = isInOwnDirectory(path, context);
  const closed = softwareFailure(
    pathInaccessible,
    errorIf(isCreated && !isNested),
    `the user ${user} can't enter {detail}`,
    "correct the permissions of that directory and of those above it",
  );
  return {
    test: "directory",
    arguments: [path, user, creator],
    claim: `${user} can write to ${path}`,
    failures: {
      "not-directory": failure(
        pathInaccessible,
        errorIf(isCreated),
        "{detail} is not a directory",
        "move it, or change the path",
      ),
      "read-only": failure(
        pathInaccessible,
        errorIf(isCreated),
        `${path} is on a read-only file system`,
        "check the disk, and remount it",
      ),
      // `closed` means that the user can't enter the parent. That is no problem if root gives both directories to the user.
      ...(!(isNested && creator === "root") && { closed }),
      unwritable: softwareFailure(
        pathInaccessible,
        errorIf(isCertain),
        `the user ${user} can't write to {detail}`,
        isCreated ? `run \`chown -R ${user}: ${quoteShell(path)}\`` : `create ${path}, and make ${user} its owner`,
      ),
    },
    span,
  };
}

/** Space is low below both of these limits. */
export const lowSpace = { percent: 5, megabytes: 5000 };

/** For ZooKeeper, `base` is the value of `dataDir`, such as /var/lib/zookeeper, and `below` is /version-2. */
function stateRequirements(directory: StateDirectory, context: ServiceContext): ServiceRequirement[] {
  const { base, below, setting, files } = directory;
  const { member, service, deployed } = context;
  const path = base + below;
  const span = settingSpan(setting, member.role);
  const mount = failure(
    mountMissing,
    "error",
    "{detail} is in fstab or has a mount unit, but is not mounted",
    "mount it; if the disk is gone for good, remove its entry",
  );
  const enlarge = "enlarge the file system, or delete files other than the service's data";
  const space = {
    full: failure(diskFull, "error", `the file system of ${base} is full`, enlarge),
    "no-inodes": failure(diskFull, "error", `the file system of ${base} has no free inodes`, enlarge),
    low: failure(diskFull, "warning", `the file system of ${base} has only {detail} free`, enlarge),
  };
  const limits = [String(lowSpace.percent), String(lowSpace.megabytes)];
  // The start guard gives the data files to the service's user.
  const creator = files.length > 0 || service.directories.includes(path) ? "root" : "root-if-empty";
  return [
    { test: "mount", arguments: [path], claim: `the disk of ${base} is mounted`, failures: { missing: mount }, span },
    { test: "space", arguments: [path, service.user, ...limits], claim: `${base} has space`, failures: space, span },
    writable({ path, span, isCertain: deployed?.user === service.user }, creator, context),
  ];
}

/** Requires that the data survives a reboot. A rollout that leaves the data on volatile storage makes nothing worse. */
function storageRequirements({ member, service, deployed }: ServiceContext): ServiceRequirement[] {
  return stateDirectoriesOf(member).map((directory, index, all) => {
    const { option, fallback = option, setting, base, below } = directory;
    // These arguments let the host find the current data: in line `index + 1` of the directories that it has stored for the
    // service, or else in the directory from the state file. `fallback` applies if `option` isn't set: `dataDir` for
    // `dataLogDir`.
    const former = [service.name, String(index + 1), deployedDirectory(directory, deployed) ?? "", below];
    const remedy = `set \`${setting ? option : fallback}\` to a directory on a disk`;
    return {
      test: "storage",
      // A rollout doesn't move the directory of an agent.
      arguments: [base + below, ...(member.role.target.rollout.drained === true ? [] : former)],
      claim: `the data of \`${option}\` survives a reboot`,
      failures: {
        ...(all.find((each) => each.base === base) === directory && storageWarnings(`the data in ${base}`, remedy)),
        moves: failure(
          storageVolatile,
          "error",
          `the data would move to ${base}, which a reboot erases: {detail}`,
          remedy,
        ),
      },
      span: settingSpan(setting ?? settingOf(member, fallback), member.role),
    };
  });
}

/** For the outcomes of the test `storage` in which no data moves. */
export function storageWarnings(files: string, remedy: string): Readonly<Record<string, Failure>> {
  const doubt = `it is unknown whether a reboot erases ${files}: {detail}`;
  return {
    volatile: failure(storageVolatile, "warning", `a reboot erases ${files}: {detail}`, remedy),
    unidentified: failure(storageVolatile, "warning", doubt, `if it does, ${remedy}`),
  };
}

export function deployedDirectory(
  { option, fallback = option }: StateDirectory,
  deployed?: ServiceRecord,
): string | undefined {
  const text = deployed?.options[option] ?? deployed?.options[fallback];
  return typeof text === "string" ? normalizePath(text) : undefined;
}

/** Requires that no data directory has the files of another. */
function placementRequirements({ member, service, deployed, deployedCluster }: ServiceContext): ServiceRequirement[] {
  if (!hasTrait(member, "rejects-misplaced-data")) return [];
  const directories = stateDirectoriesOf(member);
  const paths = directories.map(({ base, below }) => base + below);
  // A member that joins a deployed group moves its earlier data aside.
  const mayJoin =
    deployed === undefined &&
    deployedCluster !== undefined &&
    servicesByDaemon(deployedCluster).has(member.role.target.program);
  return directories.flatMap((directory) => {
    const { option, setting, base, below } = directory;
    const [pattern = ""] = directory.files;
    // The rollout moves the files out of this directory.
    const former = deployedDirectory(directory, deployed)?.concat(below);
    const remedy = `stop the server, and move them to ${base}${below}; if they are left from an earlier installation, move them away`;
    return paths
      .filter((path) => path !== base + below && path !== former)
      .map((path) => ({
        test: "misplaced",
        arguments: [path, pattern, service.name, ...paths],
        claim: `${path} has no ${pattern} files`,
        failures: {
          found: failure(
            dataMisplaced,
            errorIf(!mayJoin),
            `${path} has ${pattern} files, which belong in \`${option}\``,
            remedy,
          ),
        },
        span: settingSpan(setting, member.role),
      }));
  });
}

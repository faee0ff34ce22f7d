// The directories in which a member stores its state, and the guard scripts that protect them.
import { memoize } from "../../support/memoize.ts";
import { settingOf, type Member, type Setting } from "./cluster.ts";
import { applies } from "./conditions.ts";
import { effectiveText } from "./member-settings.ts";
import { layoutOf } from "./layout-of.ts";
import { directivesOf, hasUnit } from "./unit-directives.ts";

export interface StateDirectory {
  readonly option: string;
  /** The option that applies if this one isn't set. */
  readonly fallback: string | undefined;
  /** Undefined if the option isn't set. */
  readonly setting: Setting | undefined;
  /** The option's directory. An absolute path keeps its spelling, which the hosts' records have too. */
  readonly path: string;
  /** The same without repeated or trailing slashes. */
  readonly base: string;
  /** The rest of the path to the data, such as `/version-2`. Can be empty. */
  readonly below: string;
  /** Shell globs for the data that the member must not start without. Empty if the target declares none. */
  readonly files: readonly string[];
}

/** One for each option whose directory is in use. Two options can have the same path. */
export const stateDirectoriesOf = memoize((member: Member): readonly StateDirectory[] => {
  const { rollout, stateDirectories } = member.role.target;
  return stateDirectories.flatMap((option): StateDirectory[] => {
    const data = rollout.data?.[option];
    if (data !== undefined && !applies(data, member)) return [];
    const { unset: fallback, directory = "", files = [] } = data ?? {};
    const text = effectiveText(member, option) ?? effectiveText(member, fallback ?? option);
    if (text === undefined) return [];
    const path = text.startsWith("/") ? text : `${layoutOf(member)?.service.workingDirectory ?? ""}/${text}`;
    const base = normalizePath(path);
    return [{ option, fallback, setting: settingOf(member, option), path, base, below: normalize(directory), files }];
  });
});

/** The command of the unit that deletes the file with which the service recovers its identity, and so its tasks. */
export function identityDeletedBy(member: Member): Setting | undefined {
  const { identity } = member.role.target.rollout;
  if (identity === undefined || member.service.size === 0 || !hasUnit(member)) return undefined;
  const file = normalizePath(`${effectiveText(member, identity.in) ?? ""}/${identity.file}`);
  // `/*` deletes as much as its directory.
  const contains = (path: string): boolean => `${file}/`.startsWith(`${normalizePath(path.replace(/\*$/, ""))}/`);
  const deletes = (command: string): boolean =>
    /(?:^|[\s/"'])(?:rm|unlink|mv|-delete)(?:[\s"']|$)/.test(command) &&
    (command.match(/\/[^\s"']+/g) ?? []).some(contains);
  return directivesOf(member).find(
    ({ option, text }) => option.name.startsWith("Exec") && text.split(/[\n;&|]/).some(deletes),
  );
}

/** Maps `/data`, `/data/` and `//data/.` to the same string. */
export function normalizePath(path: string): string {
  return normalize(path) || "/";
}

/** Matches most paths that need no change, which is much faster than splitting them. */
const isNormal = /^(?!.*\/[/.])\/.*[^/]$/s;

/** Puts one slash before each name. `..` stays, because the name before it can be a symbolic link. */
function normalize(path: string): string {
  if (isNormal.test(path)) return path;
  const names = path.split("/").filter((name) => name !== "" && name !== ".");
  return names.map((name) => `/${name}`).join("");
}

/** The location of the script that prevents a service from starting without its data. */
export function guardPath(service: string): string {
  return `/etc/mesosc/${service}-guard.sh`;
}

/** Whether the command runs one of mesosc's scripts that precede a start, or tests whether the firewall's guard exists. */
export function runsGuard(words: readonly string[]): boolean {
  const command = words.join(" ");
  return (
    /^\/bin\/sh \/etc\/mesosc\/[^\s/]+-(?:guard|keystore)\.sh(?: user)?$/.test(command) ||
    /^(?:\/bin\/sh -c )?\[ ! -e (\/etc\/mesosc\/[^\s/]+-guard\.sh) \](?: \|\| \/bin\/sh \1)?$/.test(command)
  );
}

const systemDirectories = new Set(
  (
    "/ /bin /boot /dev /etc /home /lib /lib64 /opt /proc /root /run /sbin /srv /sys /tmp /usr /usr/bin /usr/lib " +
    "/usr/local /usr/sbin /var /var/lib /var/log /var/run /var/tmp"
  ).split(" "),
);

/** Takes a normalized path. */
export function isSystemDirectory(path: string): boolean {
  return systemDirectories.has(path);
}

/** Whether `path` is the directory itself or anything in it. Both are normalized. */
export function isWithin(path: string, directory: string): boolean {
  return path === directory || path.startsWith(directory === "/" ? "/" : `${directory}/`);
}

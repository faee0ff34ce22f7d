// The directories of services and of the operating system, and how to compare their paths.
import { settingOf, type Member, type Setting } from "../../model/cluster.ts";
import { effectiveText } from "../../model/member-settings.ts";
import { isWithin, normalizePath } from "../../model/state-directories.ts";

export interface ServiceDirectory {
  readonly member: Member;
  readonly key: string;
  /** Undefined for the daemon's default. */
  readonly setting: Setting | undefined;
  readonly text: string;
  /** Normalized. */
  readonly path: string;
}

export function serviceDirectoriesOf(member: Member): ServiceDirectory[] {
  const { stateDirectories, runtimeDirectories } = member.role.target;
  return [...stateDirectories, ...runtimeDirectories].flatMap((key): ServiceDirectory[] => {
    const text = effectiveText(member, key) ?? "";
    // The name of a control group is relative.
    const path = text.startsWith("/") ? normalizePath(text) : text;
    return text === "" ? [] : [{ member, key, setting: settingOf(member, key), text, path }];
  });
}

/** Directories whose contents don't last, with the reason. */
const volatileDirectories: Readonly<Record<string, string>> = {
  "/tmp": "the system cleans at boot or after a few days",
  "/var/tmp": "many systems clean after 30 days",
  "/var/cache": "may be cleaned to free space",
  "/var/lib/docker": "Docker cleans when it prunes containers and volumes",
  "/run": "is in memory, and is lost at a reboot",
  "/var/run": "is in memory, and is lost at a reboot",
  "/var/lock": "is in memory, and is lost at a reboot",
  "/dev": "is in memory, and is lost at a reboot",
  "/proc": "can't store files",
  "/sys": "can't store files",
};

/** The directory above a normalized path whose contents don't last. `reason` completes "/tmp, which …". */
export function volatileDirectoryOf(path: string): { readonly directory: string; readonly reason: string } | undefined {
  const found = Object.entries(volatileDirectories).find(([directory]) => isWithin(path, directory));
  return found && { directory: found[0], reason: found[1] };
}

// Finds a private directory for the code cache, because write access to a cache allows code execution as the current user.
import fs from "node:fs";
import { basename, dirname, isAbsolute, join } from "node:path";

/** Undefined on Windows, where a file's owner and mode don't show who can write to it. */
const currentUser = process.geteuid?.();

/** Returns the first usable directory, which it creates if necessary, or undefined if there is none. */
export function openCacheDirectory(): string | undefined {
  // A relative path would lead into the project that is being checked, which may be someone else's.
  for (const candidate of listCandidates().filter(isAbsolute)) {
    try {
      const directory = openPrivateDirectory(candidate);
      fs.accessSync(directory, fs.constants.W_OK);
      return directory;
    } catch {
      // The next candidate may be usable.
    }
  }
  return undefined;
}

export function isPrivate({ uid, mode }: fs.Stats): boolean {
  return currentUser === undefined || (uid === currentUser && (mode & 0o077) === 0);
}

function listCandidates(): readonly string[] {
  const { XDG_CACHE_HOME, HOME = "", TMPDIR, LOCALAPPDATA = "" } = process.env;
  // Windows restricts this directory to its user.
  if (currentUser === undefined) return [join(LOCALAPPDATA, "mesosc/code")];
  return [
    join(XDG_CACHE_HOME || join(HOME, ".cache"), "mesosc/code"),
    // In many containers, the user has no writable home directory.
    join(TMPDIR || "/tmp", `mesosc-code-${currentUser}`),
  ];
}

/** Returns the directory's real path, so that a changed link can't redirect later reads. Throws if the directory isn't private. */
function openPrivateDirectory(path: string): string {
  if (currentUser === undefined) {
    fs.mkdirSync(path, { recursive: true });
    return path;
  }
  if (!fs.existsSync(path)) {
    // This check comes first, so that a run with `sudo` doesn't leave root's directories in another user's home.
    resolveTrustedPath(findExistingParent(path));
    fs.mkdirSync(path, { recursive: true, mode: 0o700 });
  }
  // The last part must not be a link: in /tmp, anyone can create one that points to a private directory with other files.
  const directory = join(resolveTrustedPath(dirname(path)), basename(path));
  const status = fs.lstatSync(directory);
  if (!status.isDirectory() || !isPrivate(status)) throw new Error(`${path} isn't private`);
  return directory;
}

function findExistingParent(path: string): string {
  const parent = dirname(path);
  return fs.existsSync(parent) ? parent : findExistingParent(parent);
}

/** Returns the real path. Throws if a user other than root could replace an entry of this directory or of one above it. */
function resolveTrustedPath(path: string): string {
  const realPath = fs.realpathSync.native(path);
  for (let directory = realPath; ; directory = dirname(directory)) {
    const { uid, mode } = fs.lstatSync(directory);
    const hasTrustedOwner = uid === currentUser || uid === 0;
    const hasOtherWriters = (mode & 0o022) !== 0;
    // In a sticky directory such as /tmp, other users can add entries, but can't replace ours.
    const isSticky = (mode & 0o1000) !== 0;
    if (!hasTrustedOwner || (hasOtherWriters && !isSticky)) throw new Error(`another user can change ${directory}`);
    if (directory === "/") return realPath;
  }
}

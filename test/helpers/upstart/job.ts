// Parses a job like upstart, but strictly: anything that upstart would ignore or override is an error here.
import { expectStanza, type UpstartVersion } from "./stanzas.ts";
import { JobError, readStanzas, type Stanza } from "./words.ts";

export interface Job {
  readonly stanzas: readonly Stanza[];
  /** The arguments of the only stanza with this name (`kill timeout`, `limit nofile`); undefined if there is none. */
  words(name: string): readonly string[] | undefined;
  /** The shell code of `script`, or of `post-stop script` and similar stanzas. */
  script(process?: string): string | undefined;
}

/** Parses a complete job, `/etc/init/NAME.conf`. Throws `JobError`. */
export function readJob(version: UpstartVersion, text: string): Job {
  const job = readPart(version, text);
  const main = job.stanzas.filter(({ words: [name] }) => name === "exec" || name === "script");
  if (main.length > 1) throw new JobError(main[1]?.line ?? 0, "a second main process");
  if (job.words("respawn") !== undefined && main.length === 0) throw new JobError(1, "respawn without a process");
  if (job.words("respawn limit") !== undefined && job.words("respawn") === undefined) {
    throw new JobError(1, "respawn limit without respawn");
  }
  if (job.words("respawn") !== undefined && job.words("task") !== undefined)
    throw new JobError(1, "a task that respawns");
  return job;
}

/** Parses an override, which holds some stanzas of a job. Upstart 0.6.5 doesn't read overrides. Throws `JobError`. */
export function readOverride(version: UpstartVersion, text: string): Job {
  if (version === "0.6.5") throw new JobError(1, "0.6.5 does not read overrides");
  return readPart(version, text);
}

function readPart(version: UpstartVersion, text: string): Job {
  const stanzas = readStanzas(text);
  const seen = new Set<string>();
  for (const { line, words } of stanzas) {
    const form = expectStanza(version, line, words);
    const name = form.repeated === true ? words.slice(0, 2).join(" ") : (words[0] ?? "");
    if (seen.has(name)) throw new JobError(line, `${name} for the second time`);
    seen.add(name);
  }
  const find = (name: string): Stanza | undefined => {
    const wanted = name.split(" ");
    const isIt = ({ words }: Stanza): boolean =>
      wanted.every((word, index) => words[index] === word) && (name !== "respawn" || words.length === 1);
    return stanzas.find(isIt);
  };
  return {
    stanzas,
    words: (name) => find(name)?.words.slice(name.split(" ").length),
    script: (process) => find(process === undefined ? "script" : `${process} script`)?.script,
  };
}

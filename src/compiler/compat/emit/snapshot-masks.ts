// For snapshots of mesosc 0.6 and 0.7, which mask passwords by other rules.
// Without this, `compile --check` would report such a snapshot as out of date after an upgrade of mesosc.
import type { MaskFile } from "../../emit/snapshot.ts";

/** Don't improve these patterns: they must reproduce the snapshots of those releases exactly. */
export const maskAsVersion07: MaskFile = (content, file) => {
  if (file.endsWith("-backup.after")) return "(secret)\n";
  const name = String.raw`(?:passw(?:or)?d|passphrase|[._-](?:pass|pwd)|secret|token|credentials?|superdigest|(?:api|access|secret)[._-]?key)`;
  const argument = String.raw`(?<=\s)--[\w-]{0,40}${name} (?!-)|(?<=\s)(?:-u|--user) ["']?[\w.@-]{1,64}:(?!\d+\b)|Authorization: (?:Bearer|Basic) `;
  const value = String.raw`\(secret[^)]*\)(?![^\s"';])|"(?:[^"\\\n]|\\.)*"|'[^'\n]*'|[^\s"']+`;
  const assignment = String.raw`(${name}(?:=| = |": ?(?="))|(?<![\w.-])user_[\w.@-]+ ?= ?(?=")|${argument})(${value})`;
  const harmless = /^(?:|true|false|(?:file:\/\/)?(?:\/[\w.-]+){2,}|\$[({].*|\$[\d_a-z]+|\(secret[^)]*\))$/s;
  return content
    .replaceAll(/(?<=:\/\/)[^\s/:"',]*:[^\s/"]*(?=@)/g, "(secret)")
    .replaceAll(new RegExp(assignment, "gi"), (whole, start: string, quoted: string) => {
      const quote = /^["']/.exec(quoted)?.[0] ?? "";
      return harmless.test(quote === "" ? quoted : quoted.slice(1, -1)) ? whole : `${start}${quote}(secret)${quote}`;
    });
};

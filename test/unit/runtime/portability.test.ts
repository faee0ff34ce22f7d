// Ubuntu 26.04 has uutils instead of GNU's coreutils. These differences were observed with uutils 0.0.30 or 0.12.0.
import { expect, test } from "vitest";
import { hostScript, hostScriptParts, type HostScriptName } from "../../../src/operations/runtime-files.ts";

const differences = {
  "`date +%3N` drops leading zeros": /%\dN/,
  "`chown USER:` keeps the group": /\bchown [^;&|]*:"? /,
  "the program `test` ignores supplementary groups":
    /\b(?:as_user|limited|chroot|env|timeout) [^'|;&]*\btest (?!-[efd] )/,
  "`readlink` stops at its first failure": /\breadlink [^ ;|){]*\*/,
  "`readlink -f` resolves an empty path": /\breadlink -f (?:-- )?"\$\(/,
  "`tr` has no space in [:print:]": /\btr [^|]*\[:print:]/,
};

const names = Object.keys(hostScriptParts) as HostScriptName[];
const lines = names.flatMap((name) => hostScript(name).split("\n")).filter((line) => !/^\s*#/.test(line));

test.each(Object.entries(differences))("no host script is affected if %s", (_, pattern) => {
  expect(lines.filter((line) => pattern.test(line))).toEqual([]);
});

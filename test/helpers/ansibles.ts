// The oldest and the newest version of Ansible that tests run the playbook with.
import { delimiter, join } from "node:path";
import { installed } from "../integration/compiler/clients/products.ts";
import { lacks } from "./needs.ts";

export interface Ansible {
  readonly name: string;
  readonly isPresent: boolean;
  /** The environment variables with which `ansible-playbook` runs this version. */
  readonly environment: Readonly<Record<string, string>>;
}

/** Debian 12 has ansible-core 2.14. */
export const oldestAnsible: Ansible = { name: "the installed Ansible", isPresent: !lacks("ansible"), environment: {} };
export const newestAnsible = downloadedAnsible("2.22.1");

/** For `describe.each(ansibles)("$name", …)`, with `it.skipIf(!isPresent)`. */
export const ansibles: readonly Ansible[] = [oldestAnsible, newestAnsible];

/** It needs a newer Python than Debian's, which stays off the PATH. */
function downloadedAnsible(version: string): Ansible {
  const commands = [
    'micromamba create --yes --quiet --prefix "$1" -c conda-forge python=3.13 pip',
    `"$1/bin/pip" install --quiet ansible-core==${version}`,
    'mkdir "$1/path"',
    'ln -s "$1"/bin/ansible* "$1/path"',
  ];
  const home = installed("ansible", commands.join(" && "));
  const environment = home === undefined ? {} : { PATH: [join(home, "path"), process.env["PATH"]].join(delimiter) };
  return { name: `ansible-core ${version}`, isPresent: home !== undefined, environment };
}

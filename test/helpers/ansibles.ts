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

/** It runs with the Python of the tests, whereas Debian's Ansible runs with Debian's. */
function downloadedAnsible(version: string): Ansible {
  const commands = ['python3 -m venv "$1"', `"$1/bin/pip" install --quiet ansible-core==${version}`];
  const home = installed("ansible", commands.join(" && "));
  const environment = home === undefined ? {} : { PATH: [join(home, "bin"), process.env["PATH"]].join(delimiter) };
  return { name: `ansible-core ${version}`, isPresent: home !== undefined, environment };
}

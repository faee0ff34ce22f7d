// The Ansible versions that tests run the playbook with.
import { delimiter, join } from "node:path";
import { unpackedDebianPackage } from "./debian-packages.ts";
import { run } from "./installed.ts";
import { lacks } from "./needs.ts";

export interface Ansible {
  readonly name: string;
  readonly isPresent: boolean;
  /** The environment variables with which `ansible-playbook` runs this version. */
  readonly environment: Readonly<Record<string, string>>;
}

/** For `describe.each(ansibles)("$name", …)`, with `it.skipIf(!isPresent)`. */
export const ansibles: readonly Ansible[] = [
  { name: "the installed Ansible", isPresent: !lacks("ansible"), environment: {} },
  unpackedAnsible("ansible-core 2.19"),
];

/** The version in Debian 13. It runs with Python 3.11 and the libraries of Debian 12. */
function unpackedAnsible(name: string): Ansible {
  if (lacks("debian-ansible")) return { name, isPresent: false, environment: {} };
  const folder = unpackedDebianPackage({
    suite: "trixie",
    name: "ansible-core",
    version: "2.19.11-0+deb13u1",
    sha256: "e6008ff6bb4de9601b167753dc8557e0c53c50e5e3f78c39c6b7f89fafa594bb",
  });
  if (folder === undefined) return { name, isPresent: false, environment: {} };
  const modules = join(folder, "usr/lib/python3/dist-packages");
  // An installation would compile the modules. Otherwise, with PYTHONDONTWRITEBYTECODE, every process does.
  // Under the lock, a parallel test file finds them compiled.
  run("flock", [modules, "/usr/bin/python3", "-m", "compileall", "-qq", modules]);
  const environment = {
    PATH: [join(folder, "usr/bin"), process.env["PATH"]].join(delimiter),
    PYTHONPATH: modules,
  };
  return { name, isPresent: true, environment };
}

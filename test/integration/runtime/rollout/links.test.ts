// A rollout changes no owner and no file behind a link that the service's user has made.
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { joinParts } from "../../../../src/compiler/targets/host-scripts.ts";
import { hostPartPath } from "../../../../src/operations/runtime-files.ts";
import { lacks } from "../../../helpers/needs.ts";
import { printedBy } from "./host-scripts.ts";

const functions = joinParts(["lib/links.sh", "rollout/data.sh"], (part) => readFileSync(hostPartPath(part), "utf8"));

const prelude = `. /node.sh; user=zookeeper
mkdir -p /srv/data/version-2 /srv/root/version-2 /srv/own/version-2; echo intact | tee /srv/{root,own}/version-2/log.1 >/dev/null
ln -s /srv/root /srv/data/root; ln -s /srv/own /srv/data/own; chown -hR zookeeper /srv/data; chown zookeeper /srv/own
try() { "$@" 2>/dev/null || echo refused; }
`;

test.skipIf(lacks("namespaces")).each([
  ["try chown_data_dir '' /srv/data/root/version-2; stat -c %U /srv/root/version-2/log.1", "refused root"],
  ["try chown_data_dir '' /srv/data/own/version-2; stat -c %U /srv/own/version-2/log.1", "zookeeper"],
  ["try mkdir_like /srv/data/version-2 /srv/data/root/new; stat -c %U /srv/root/new", "refused root"],
  ["try mkdir_like /srv/data/version-2 /srv/data/own/new; stat -c %U /srv/own/new", "zookeeper"],
  [
    "ln -s /srv/root /srv/disk; try mkdir_like /srv/data/version-2 /srv/disk/new; stat -c %U /srv/root/new",
    "zookeeper",
  ],
  [
    `cd /srv/data; for name in id .mesosc.part; do ln -s /srv/root/version-2/log.1 $name; done
try replace_data_file $PWD/id echo new; cat id /srv/root/version-2/log.1`,
    "new intact",
  ],
])("%s", async (steps, output) => {
  expect((await printedBy(prelude + steps, "", functions)).replaceAll("\n", " ")).toBe(output);
});

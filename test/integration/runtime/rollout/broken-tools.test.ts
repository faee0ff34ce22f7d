// Drift isn't overlooked if a program on the host is missing or fails.
import { expect, test } from "vitest";
import { lacks } from "../../../helpers/needs.ts";
import { printedBy } from "./host-scripts.ts";

test.skipIf(lacks("namespaces", "iproute2"))("files that can't be compared are not in sync", async () => {
  const output = await printedBy(String.raw`roll a x; touch -d yesterday /etc/t/x; gather a; echo edited >/etc/t/x
with() { printf '#!/bin/sh\n%s\n' "$2" >/usr/local/sbin/$1; chmod +x /usr/local/sbin/$1; gather a; rm /usr/local/sbin/$1; }
with grep 'exit 2'
with tar '[ $1 != --compare ] && echo works'
with tar '[ $1 != --compare ] && echo works || { echo out of memory; exit 2; }'
rm /var/lib/mesosc/a.files; gather a
rm "$(command -v tar)"; gather a`);
  expect(output.split("\n").map((line) => line.trim())).toEqual([
    "same a",
    "problem its files can't be compared: grep fails; repair it.",
    "problem the files of a can't be compared: tar failed with exit status 1.",
    "problem the files of a can't be compared: tar failed with exit status 2. out of memory",
    "changed a",
    "problem its files can't be compared: tar is missing; install it.",
  ]);
});

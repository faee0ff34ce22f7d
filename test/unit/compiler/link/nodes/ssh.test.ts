// The cluster's `ssh` section, from the source to the arguments of `ssh` and the inventory.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { load } from "js-yaml";
import { sshSettings } from "../../../../../src/surfaces/cli/ssh-flags.ts";
import type { CliContext } from "../../../../../src/compiler/cli-context.ts";
import { mesosc } from "../../../../helpers/cli.ts";
import { temporaryFolder } from "../../../../helpers/folder.ts";
import { labelsAt } from "../../../surfaces/lsp/accept.ts";
import { clusterOf, linkText } from "../linking.ts";

const source = (settings: string): string => `cluster c { os = debian12  ssh { ${settings} } }
node z[1..3] at 10.0.0.[1..3]
ensemble main on z*
`;
const complete = source("user = admin  sudo = true  jump = bastion  port = 2222");

test.for(["10.0.0.9", "ops@corp@bastion.example.com:22", "[2001:db8::1]:22,inner", "none"])(
  "accepts jump = %s",
  (jump) => {
    expect(clusterOf(source(`jump = "${jump}"`)).ssh?.jump).toBe(jump);
  },
);

const unsafe = ["", "-v", "a b", "a;b", "a`b`", "$(a)", "{{a}}", "%h", "a'b", "a\\n", "a,-v", "a@-v:1", "a:65536"];
const invalid = [...unsafe.map((text) => `"${text}"`), "[a]", 'secret("env:A")', '"${node.name}"'];

test.for(["user", "jump", "port", "sudo"])("reports an invalid %s at its value", (key) => {
  for (const value of [...invalid, ...(key === "port" ? ["0", "65536"] : [])]) {
    const text = source(`${key} = ${value}`);
    const offset = (linkText(text).errors[0]?.span.start ?? 0) - text.indexOf(value);
    expect(offset >= 0 && offset < value.length, value).toBe(true);
  }
});

test("rejects other SSH options", () => {
  expect(linkText(source("ProxyCommand = a")).errors.map(({ code }) => code.code)).toEqual(["unknown-setting"]);
});

test("flags override the section", () => {
  const resolve = (flags: Parameters<typeof sshSettings>[0]) =>
    sshSettings(flags, { folder: "/" } as CliContext, clusterOf(complete));
  expect(resolve({})).toMatchObject({ user: "admin", sudo: true, jump: "bastion", port: "2222" });
  const overridden = resolve({ sshUser: "a b", sudo: false, sshOption: ["port 22", "ProxyJump=none"] });
  expect(overridden).toMatchObject({ user: "a b", sudo: false, jump: "none", port: "22" });
});

test("an amendment changes the inventory", async () => {
  const amended =
    'include "a.mesos"\namend node z[1..3] at 10.0.1.[1..3]\namend cluster d { ssh { jump = "ops@10.0.1.1"  drop port } }\n';
  const folder = temporaryFolder({ "a.mesos": complete, "b.mesos": amended });
  const { exitCode, messages } = await mesosc(["compile", "b.mesos", "--format", "ansible", "-o", "out"], { folder });
  expect(exitCode, messages).toBe(0);
  type Entries = Record<string, Record<string, unknown>>;
  const { all } = load(readFileSync(join(folder, "out/inventory.yml"), "utf8")) as {
    all: { hosts: Entries; children: Entries };
  };
  const variables = {
    ansible_user: "admin",
    ansible_become: true,
    ansible_ssh_common_args: "-o ProxyJump=ops@10.0.1.1",
  };
  expect(Object.values(all.children).flatMap((group) => group["vars"] ?? [])).toEqual([variables]);
  expect(Object.values(all.hosts).map((host) => host["ansible_ssh_common_args"])).toEqual([
    "-o ProxyJump=none",
    undefined,
    undefined,
  ]);
});

test("a change of the section restarts nothing", async () => {
  const folder = temporaryFolder({ "a.mesos": source(""), "b.mesos": complete });
  await mesosc(["compile", "a.mesos", "-o", "out"], { folder });
  expect((await mesosc(["plan", "b.mesos", "--from", "out"], { folder })).results).toMatch(/no changes/i);
});

test("completion and `explain` cover the section", async () => {
  expect([...(await labelsAt(source("|")))].sort()).toEqual(["jump", "port", "sudo", "user"]);
  expect((await mesosc(["explain", "ssh.jump"])).results).toContain("The jump host");
});

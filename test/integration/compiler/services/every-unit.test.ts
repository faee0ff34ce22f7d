// systemd accepts the units of every daemon on every operating system.
import { chmodSync, cpSync, mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { describe, expect, test } from "vitest";
import { generate } from "../../../../src/compiler/generate/generate.ts";
import { directives, knownNames } from "../../../../src/compiler/targets/directives.ts";
import { reveal } from "../../../../src/support/secret.ts";
import { analysisOf } from "../../../helpers/analyze.ts";
import { everyDirective } from "../../../helpers/directives.ts";
import { definitionsUnder, type Definition } from "../../../helpers/every-service.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { run } from "../../../helpers/installed.ts";
import { lacks } from "../../../helpers/needs.ts";

const library = "/usr/lib/systemd/system";

/** Creates a root directory with systemd's targets, the units under new names, and the executables that they start. */
function rootWith(units: readonly Definition[]): { readonly root: string; readonly names: readonly string[] } {
  const root = temporaryFolder();
  const put = (path: string, text: string): void => {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  };
  for (const name of readdirSync(library).filter((each) => /\.(?:target|slice)$/.test(each))) {
    cpSync(join(library, name), join(root, library, name), { verbatimSymlinks: true });
  }
  const programs = units.flatMap(({ service }) =>
    service === undefined ? [] : [String(service.command[0] ?? ""), `/etc/init.d/${service.name}`],
  );
  for (const program of new Set(["/bin/sh", "/bin/bash", ...programs])) {
    put(program, "#!/bin/sh\n");
    chmodSync(join(root, program), 0o755);
  }
  const names = units.map(({ text }, index) => {
    put(`/etc/systemd/system/unit${String(index)}.service`, text);
    return `unit${String(index)}.service`;
  });
  return { root, names };
}

describe.skipIf(lacks("systemd"))("systemd-analyze verify", () => {
  test("prints nothing for valid units", async () => {
    const units = [...(await definitionsUnder("systemd", 8)), ...(await definitionsUnder("sysv", 2, "systemd"))];
    expect(units.length).toBeGreaterThan(50);
    const { root, names } = rootWith(units);
    const { status, stdout, stderr } = run("systemd-analyze", [
      "verify", "--man=no", "--recursive-errors=yes", `--root=${root}`, ...names,
    ]); // prettier-ignore
    const output = `${stdout}${stderr}`.replaceAll(
      /unit(\d+)\.service/g,
      (_, index: string) => units[Number(index)]?.from ?? "",
    );
    expect([output, status]).toEqual(["", 0]);
  });

  test("accepts every directive, and the hardening of each version of systemd", () => {
    const services = [
      ["debian12", everyDirective],
      ...["centos7", "rhel8", "debian13"].map((os) => [os, "hardening = true"]),
    ];
    const units = services.map(([os = "", service = ""]): Definition => {
      const source = `cluster c { os = ${os} }\nnode z at 10.0.0.1\n# mesosc: allow ensemble-single test
ensemble main on z { user = zk  service { ${service} } }`;
      const { checked } = analysisOf(source);
      const [tree] = checked === undefined ? [] : generate(checked).nodes();
      const file = tree?.files.find(({ path }) => path === "/etc/systemd/system/zookeeper.service");
      const text = file?.kind === "file" ? reveal(file.content) : "";
      expect(text).toContain("NoNewPrivileges");
      return { from: os, flavour: "unit", path: "", text, service: tree?.services[0] };
    });
    const { root, names } = rootWith(units);
    const { stderr } = run("systemd-analyze", ["verify", "--man=no", `--root=${root}`, ...names]);
    // The table has deprecated directives for older systems, and the sample's dependencies don't exist.
    const expected = /^$|MemoryLimit|CPUShares|BlockIO|\.target not found/;
    expect(stderr.split("\n").filter((line) => !expected.test(line))).toEqual([]);
  });

  test("accepts every name that mesosc accepts in a directive", () => {
    const lines = [...directives.values()].flatMap(({ name, names }) =>
      (names === undefined ? [] : knownNames(names)).map((word) => `${name}=${word}`),
    );
    const text = ["[Service]", "ExecStart=/bin/sh", ...lines, ""].join("\n");
    const { root, names } = rootWith([{ from: "names", flavour: "unit", path: "", text, service: undefined }]);
    const { stderr } = run("systemd-analyze", ["verify", "--man=no", `--root=${root}`, ...names]);
    // The installed libseccomp determines which single system calls systemd resolves.
    const expected = /^$|@sandbox|system call, ignoring: \w/;
    expect(stderr.split("\n").filter((line) => !expected.test(line))).toEqual([]);
  });

  test("reports every invalid unit", () => {
    const unit = (line: string): Definition => {
      const text = `[Service]\nExecStart=/bin/true\n${line}\n`;
      return { from: line, flavour: "unit", path: "", text, service: undefined };
    };
    const { root, names } = rootWith([unit("Restart=sometimes"), unit("ExecStopPost=/nowhere/program")]);
    const { status, stderr } = run("systemd-analyze", ["verify", "--man=no", `--root=${root}`, ...names]);
    expect(status).not.toBe(0);
    expect(stderr).toContain("sometimes");
    expect(stderr).toContain("/nowhere/program");
  });
});

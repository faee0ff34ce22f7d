// systemd, shellcheck and the shells accept service definitions with any values.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as fc from "fast-check";
import { afterAll, describe, expect, it } from "vitest";
import { canQuote } from "../../../../src/compiler/generate/quote.ts";
import type { Service } from "../../../../src/compiler/generate/tree.ts";
import { hostileText } from "../../../helpers/hostile-text.ts";
import {
  aService,
  definition,
  initNamed,
  logLibrary,
  platformsWith,
  rendered,
  sysvLibrary,
} from "../../../helpers/init.ts";
import { run } from "../../../helpers/installed.ts";
import { runs } from "../../../helpers/fuzz.ts";
import { lacks } from "../../../helpers/needs.ts";

const folder = mkdtempSync(join(tmpdir(), "mesosc-init-"));
afterAll(() => rmSync(folder, { recursive: true }));

function written(name: string, text: string): string {
  const path = join(folder, name);
  writeFileSync(path, text);
  return path;
}

/** Services with unusual settings. */
const plain = aService({ command: ["/bin/true"] });
const demanding = aService({
  description: 'a "b" \\ %h $x \n[Service]',
  command: ["/bin/true", "", ";", "50% of $HOME", "it's\nend script\nExecStart=/bin/false", "\\", "日本 é"],
  environment: [{ name: "A", value: "\"b c\"\\ %h $x 'd'\nB=e" }],
  environmentFile: "/etc/default/a 50%",
  user: "daemon",
  workingDirectory: "/var/lib/a b",
  directories: ["/var/lib/a b", "/var/log/$c"],
  after: ["other"],
  restart: "on-failure",
  kill: "process",
  successStatus: [1, 143],
  switchedOff: [],
});
const once = aService({ command: ["/bin/true"], restart: "no", user: "daemon", workingDirectory: "/" });
const services: readonly (readonly [string, Service])[] = [
  ["plain", plain],
  ["demanding", demanding],
  ["once", once],
];

/** A service made of hostile strings, except those that `reader` cannot represent, which checks reject earlier. */
const hostileService = fc
  .record({
    arguments: fc.array(
      hostileText((text) => canQuote("systemd", text)),
      { maxLength: 5 },
    ),
    value: hostileText((text) => canQuote("systemd-assignment", text)),
    description: hostileText(() => true),
  })
  .map(({ arguments: words, value, description }) =>
    aService({ command: ["/bin/true", ...words], environment: [{ name: "A", value }], description }),
  );

describe.skipIf(lacks("systemd"))("systemd", () => {
  function verify(service: Service, platform: string, name: string): string {
    // Units in `After=` must exist.
    written("other.service", "[Service]\nExecStart=/bin/true\n");
    const { status, stdout, stderr } = run("systemd-analyze", [
      "verify",
      written(name, definition("systemd", platform, service)),
    ]);
    return `${stdout}${stderr}${status === 0 ? "" : `status ${status}`}`;
  }

  it.each(
    platformsWith("systemd").flatMap((platform) =>
      services.map(([name, service]) => [platform, name, service] as const),
    ),
  )("accepts a service on %s: %s", (platform, name, service) => {
    expect(verify(service, platform, `${name}.service`)).toBe("");
  });

  it("accepts hostile values", async () => {
    await fc.assert(
      fc.property(hostileService, (service) => {
        expect(verify(service, "debian12", "hostile.service")).toBe("");
      }),
      runs(40),
    );
  });

  it("reports an invalid unit", () => {
    const unit = definition("systemd", "debian12", plain).replace("RestartSec=", "RestartSecs=");
    expect(run("systemd-analyze", ["verify", written("wrong.service", unit)]).stderr).toContain("RestartSecs");
  });
});

const scripts = ["debian7", "centos6"].flatMap((platform) => [
  ...services.map(([name, service]) => [`${platform} ${name}`, definition("sysv", platform, service)] as const),
]);
scripts.push(["shared library", sysvLibrary]);
const [disabled] = initNamed("sysv").flavours["debian"]?.switchedOff ?? [];
if (disabled !== undefined) scripts.push(["switched off", rendered("sysv", "debian7", disabled, plain)]);

/** The scripts of a job, found as Upstart finds them: each one ends at the first `end script`. */
function scriptsOf(job: string): readonly (readonly [string, string])[] {
  return [...job.matchAll(/^(script|post-stop script)\n([^]*?)^\s*end\s+script/gm)].map(
    ([, stanza = "", body = ""]) => [stanza, body] as const,
  );
}

describe.skipIf(lacks("shellcheck"))("shellcheck", () => {
  it.each(scripts)("accepts a SysV script: %s", (name, text) => {
    expect(run("shellcheck", ["-s", "sh", written(`${name}.sh`, text)]).stdout).toBe("");
  });

  it.each(services)("accepts the scripts of an Upstart job: %s", (name, service) => {
    for (const platform of ["centos6", "ubuntu14.04"]) {
      for (const [stanza, body] of scriptsOf(definition("upstart", platform, service))) {
        const path = written(`${name} ${stanza}.sh`, body);
        // SC1091: the environment file is on the node. SC1003, SC2016: values may contain \ and $.
        expect(run("shellcheck", ["-s", "sh", "-e", "SC1003,SC1091,SC2016", path]).stdout).toBe("");
      }
    }
  });
});

describe.skipIf(lacks("dash"))("an upstart job", () => {
  const program = written("program.sh", `printf '%s\\0' "$$" "$A" "$(id -un)" "$(id -Gn)" "$(pwd)" "$@"\n`);
  const library = written("log.sh", logLibrary);

  function mainScript(service: Service): string {
    const job = definition("upstart", "ubuntu14.04", service);
    const [first] = scriptsOf(job);
    expect(first?.[0]).toBe("script");
    return (first?.[1] ?? "").replace("/etc/mesosc/lib/log.sh /var/log/upstart", `${library} ${folder}`);
  }

  it.each(["dash", "bash"])(
    "passes exactly its values, in the same process that upstart started (%s)",
    async (shell) => {
      await fc.assert(
        fc.property(hostileService, (service) => {
          const body = mainScript({ ...service, command: ["/bin/sh", program, ...service.command], openFiles: 512 });
          const { stdout } = run(shell, ["-c", `printf '%s\\0' $$; exec ${shell} -e "$0"`, written("main.sh", body)]);
          const [started, running, value, , , , ...words] = stdout.split("\0").slice(0, -1);
          expect(running).toBe(started);
          expect(value).toBe(service.environment[0]?.value);
          expect(words).toEqual(service.command);
        }),
        runs(40),
      );
    },
  );

  it.skipIf(lacks("root"))("switches to another user and that user's groups, without forking", () => {
    const directory = join(folder, "run dir");
    const body = mainScript(
      aService({
        command: ["/bin/sh", program, "x"],
        user: "daemon",
        workingDirectory: directory,
      }),
    );
    mkdirSync(directory);
    run("chmod", ["755", folder]);
    const { stdout, stderr } = run("dash", ["-c", `printf '%s\\0' $$; exec dash -e "$0"`, written("user.sh", body)]);
    expect(stderr).toBe("");
    const [started, ...received] = stdout.split("\0").slice(0, -1);
    expect(received).toEqual([started, "", "daemon", "daemon", directory, "x"]);
  });

  it.each(["start/post-stop", "stop/post-stop"])("waits before a respawn, but not before a stop: %s", (state) => {
    const [, second] = scriptsOf(definition("upstart", "centos6", plain));
    const tools = join(folder, "tools");
    mkdirSync(tools, { recursive: true });
    writeFileSync(join(tools, "initctl"), `#!/bin/sh\necho "$2 ${state}, process 7"\n`, { mode: 0o755 });
    writeFileSync(join(tools, "sleep"), '#!/bin/sh\necho "slept $1"\n', { mode: 0o755 });
    const script = `PATH=${tools}:$PATH UPSTART_JOB=probe\n${second?.[1] ?? ""}`;
    const { status, stdout } = run("dash", ["-e", written("post-stop.sh", script)]);
    expect([status, stdout]).toEqual([0, state.startsWith("start") ? "slept 20\n" : ""]);
  });
});

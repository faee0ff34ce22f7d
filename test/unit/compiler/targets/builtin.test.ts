// The built-in targets are valid, and correct for a sample of versions.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { optionIn, type Option } from "../../../../src/compiler/catalog/option.ts";
import { describe as words } from "../../../../src/compiler/diagnostics/describe.ts";
import { builtinTargets } from "../../../../src/compiler/workspace/builtin-targets.ts";
import { validateTargets } from "../../../../src/compiler/targets/validate/validate-targets.ts";
import { linkTargets } from "../../../../src/compiler/targets/link.ts";
import type { JsonPath } from "../../../../src/compiler/targets/parse-json.ts";
import { yamlLineAt } from "../../../helpers/yaml-lines.ts";
import { readTargetFolder } from "../../../../src/compiler/targets/read-folder.ts";
import type { RawTargets } from "../../../../src/compiler/targets/target-files.ts";
import { builtinFormat } from "../../../../src/compiler/workspace/builtin-format.ts";
import { realDisk } from "../../../../src/compiler/workspace/real-disk.ts";
import { locateJson, type JsonNode } from "../../../../src/support/locate-json.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";

const builtin = builtinTargets();
const targets = linkTargets(builtin);

function optionOf(program: string, name: string, release: string): Option | undefined {
  const facts = targets.daemons.get(program)?.options.get(name);
  return facts === undefined ? undefined : optionIn(facts, release);
}

/** The path of the innermost JSON value or key at an offset. */
function pathAt(node: JsonNode, offset: number): JsonPath {
  if (node.kind === "scalar") return [];
  const children =
    node.kind === "list" ? node.items.map((value, key) => ({ key, start: value.start, value })) : node.entries;
  const child = children.filter(({ start }) => start <= offset).at(-1);
  return child === undefined ? [] : [child.key, ...pathAt(child.value, offset)];
}

/** Validation reports offsets in the compiled JSON, so each is translated to a line of the YAML file below `folder`. */
function errorsIn(raw: RawTargets, folder: string): readonly string[] {
  const none = {
    daemons: new Set<string>(),
    inits: new Map(),
    shapes: new Set<string>(),
    variables: new Set<string>(),
  };
  return validateTargets(raw, none).diagnostics.map((diagnostic) => {
    const { source, start } = diagnostic.span;
    const line = source.uri.endsWith(".yaml")
      ? yamlLineAt(readFileSync(join(folder, source.uri), "utf8"), pathAt(locateJson(source.text, 100), start))
      : source.text.slice(0, start).split("\n").length;
    return `${source.uri}:${line}: ${words(diagnostic).message}`;
  });
}

test("the built-in data is valid", () => {
  expect(errorsIn(builtin, join(import.meta.dirname, "../../../.."))).toEqual([]);
});

describe("an error in YAML has its file and line", () => {
  const valid = `# yaml-language-server: $schema=../schemas/yaml/options.json
definitions:
  - &needs-tls
    unless: { option: TLS }
    why: >-
      it requires
      TLS

options:
  - name: TLS
    type: boolean

  - name: KEY
    type: path
    ineffective:
      - <<: *needs-tls
        since: 1.0.0
`;
  function errorsWith(written: string, mistake: string): readonly string[] {
    const folder = temporaryFolder({ "targets/variables/lib.yaml": valid.replace(written, mistake) });
    return errorsIn(readTargetFolder(realDisk, join(folder, "targets"), "targets", builtinFormat), folder);
  }

  test.each([
    ["a value", "type: path", "type: paht", /^targets.variables.lib.yaml:14: expected one of/],
    ["a key", "type: boolean", "type: boolean\n    sumary: x", /:12: unknown key "sumary"/],
    ["a missing key", "    type: path\n", "", /:13: .* is missing "type"/],
    ["a version that YAML reads as a number", "1.0.0", "1.10", /:17: expected/],
    ["a merged definition", "{ option: TLS }", "{ option: TLS, iss: x }", /:4: unknown key "iss"/],
  ])("%s", (_, written, mistake, error) => {
    expect(errorsWith(written, mistake)).toEqual([expect.stringMatching(error)]);
  });

  test.each([
    ["an unknown alias", "*needs-tls", "*needs-ssl", 'targets/variables/lib.yaml:16: unidentified alias "needs-ssl"'],
    ["a duplicate key", "type: path", "name: KEY", ":14: duplicated mapping key"],
    ["indentation", "    type: path", "   type: path", ":14: bad indentation"],
    ["a misspelled top-level key", "options:", "option:", ':1: expected only the keys "definitions" and "options"'],
  ])("%s", (_, written, mistake, error) => {
    expect(() => errorsWith(written, mistake)).toThrow(error);
  });
});

test("there are eight daemons", () => {
  expect([...targets.daemons.keys()]).toEqual([
    "chronos",
    "m3s",
    "marathon",
    "mesos-agent",
    "mesos-compose",
    "mesos-dns",
    "mesos-master",
    "zookeeper",
  ]);
});

test("every packaging has one layout for each of its versions", () => {
  for (const program of targets.daemons.values()) {
    for (const layouts of Object.values(program.packagings)) {
      for (const [index, layout] of layouts.entries()) {
        const former = layouts[index - 1];
        if (former === undefined) continue;
        const end = program.releases.indexOf(former.until ?? "");
        expect(program.releases[end + 1]).toBe(layout.since);
      }
    }
  }
});

describe("options depend on the version", () => {
  test.each([
    ["mesos-master", "role_sorter", "1.4.2", true],
    ["mesos-master", "role_sorter", "1.5.0", false],
    ["mesos-master", "role_sorter", "1.6.1", true],
    ["mesos-master", "advertise_ip", "0.23.0", false],
    ["mesos-master", "advertise_ip", "0.24.0", true],
    ["mesos-agent", "network_cni_root_dir_persist", "1.7.0", false],
    ["mesos-agent", "network_cni_root_dir_persist", "1.7.1", true],
    ["marathon", "suppress_offers", "1.5.15", true],
    ["marathon", "suppress_offers", "1.6.496", false],
    ["marathon", "suppress_offers", "1.6.535", true],
    ["marathon", "event_subscriber", "1.5.0", false],
    ["chronos", "zk_auth", "2.5.1", false],
    ["chronos", "zk_auth", "3.0.0", true],
    ["zookeeper", "4lw.commands.whitelist", "3.4.10", true],
    ["zookeeper", "4lw.commands.whitelist", "3.5.2", false],
    ["zookeeper", "admin.serverPort", "3.4.14", false],
  ])("%s %s in %s: %s", (program, name, release, present) => {
    expect(optionOf(program, name, release) !== undefined).toBe(present);
  });
});

test("work_dir of the agent is required from 1.0.0, and has a default before", () => {
  expect(optionOf("mesos-agent", "work_dir", "0.28.3")).toMatchObject({ required: false, default: "/tmp/mesos" });
  expect(optionOf("mesos-agent", "work_dir", "1.0.0")).toMatchObject({ required: true, default: undefined });
});

test("checkpoint of Marathon can be disabled from 0.13.0", () => {
  expect(optionOf("marathon", "checkpoint", "0.11.1")).toMatchObject({ form: "flag", off: undefined });
  expect(optionOf("marathon", "checkpoint", "0.13.0")).toMatchObject({ form: "toggle", off: "disable_checkpoint" });
});

test("credentials are plain text in versions that decode JSON secrets as base64", () => {
  const formats = ["0.19.1", "0.20.0", "0.24.1", "0.24.2", "0.25.0", "0.25.1", "1.11.0"];
  expect(formats.map((release) => optionOf("mesos-master", "credentials", release)?.format)).toEqual([
    "text",
    "json",
    "text",
    "json",
    "text",
    "json",
    "json",
  ]);
});

test("only Mesos reads a path from the file that a URL names", () => {
  const takes = (program: string, option: string) => targets.daemons.get(program)?.options.get(option)?.takesFileUrl;
  expect([takes("mesos-master", "work_dir"), takes("zookeeper", "dataDir")]).toEqual([true, undefined]);
});

test("options have the names of their environment variables", () => {
  expect(optionOf("marathon", "http_port", "1.5.0")?.environment).toBe("MARATHON_HTTP_PORT");
  expect(optionOf("marathon", "killBatchDuration", "1.5.0")?.environment).toBeUndefined();
  expect(optionOf("mesos-master", "quorum", "1.5.0")?.environment).toBe("MESOS_QUORUM");
  expect(optionOf("zookeeper", "tickTime", "3.8.0")?.environment).toBeUndefined();
});

test("durations have the unit that the daemon uses", () => {
  expect(optionOf("mesos-master", "offer_timeout", "1.0.0")).toMatchObject({ type: "duration", unit: "mesos" });
  expect(optionOf("marathon", "zk_timeout", "1.0.0")).toMatchObject({ type: "duration", unit: "ms" });
  expect(optionOf("marathon", "failover_timeout", "1.1.0")).toMatchObject({ type: "duration", unit: "s" });
  expect(optionOf("zookeeper", "syncLimit", "3.8.0")).toMatchObject({ type: "duration", unit: "ticks" });
  expect(optionOf("zookeeper", "autopurge.purgeInterval", "3.8.0")).toMatchObject({ type: "duration", unit: "h" });
});

test("old names resolve to new ones", () => {
  expect(targets.daemons.get("mesos-agent")?.options.get("provisioners")?.renamedTo).toBe("image_providers");
  expect(targets.daemons.get("mesos-master")?.optionNames).toContain("slave_ping_timeout");
});

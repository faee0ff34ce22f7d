// A check reads only the option files of the cluster's daemons, and only the rules of the options that are set.
import { expect, test } from "vitest";
import { linkTargets } from "../../../src/compiler/targets/link.ts";
import { builtinTargets } from "../../../src/compiler/workspace/builtin-targets.ts";
import type { Source } from "../../../src/compiler/text/source.ts";
import { specificDiagnosticsOf } from "../../helpers/analyze.ts";

/** The built-in targets, with a set that records which option files were read. */
function watchedTargets() {
  const read = new Set<string>();
  const watched = (source: Source): Source => ({
    uri: source.uri,
    name: source.name,
    get text() {
      read.add(source.name.replace(/^targets\/|\/options\/.*$|\.yaml$/g, ""));
      return source.text;
    },
  });
  const raw = builtinTargets();
  const targets = linkTargets({
    ...raw,
    targets: raw.targets.map((target) => ({ ...target, options: target.options.map(watched) })),
    variables: raw.variables.map(watched),
  });
  return { targets, read };
}

const clusterFile = (more: string): string => `cluster c
node m[1..3] at 10.0.0.[1..3]
ensemble main on m[1..3]
masters on m[1..3] { ${more} }
`;

test.each([
  ["", ["mesos-master", "zookeeper"]],
  ["slave_ping_timeout = 20s", ["mesos-master", "zookeeper"]],
  ["environment { LIBPROCESS_NUM_WORKER_THREADS = 8 }", ["mesos-master", "variables/libprocess", "zookeeper"]],
])("masters { %s }", (more, expected) => {
  const { targets, read } = watchedTargets();
  expect(specificDiagnosticsOf(clusterFile(more), { targets }).filter(({ code }) => code.severity === "error")).toEqual(
    [],
  );
  expect([...read].sort()).toEqual(expected);
});

test("the rules of options that no role sets cost the same for one role and for fifty", () => {
  const readsWith = (roles: number): number => {
    const targets = linkTargets(builtinTargets());
    const facts = targets.daemons.get("mesos-agent")?.options.get("gc_delay") ?? {};
    let reads = 0;
    for (const fact of ["risky", "insecure", "ineffective", "requires", "conflicts", "managed"])
      Object.defineProperty(facts, fact, { get: () => (reads++, []) });
    const agents = Array.from(
      { length: roles },
      (_, at) => `node a${at} at 10.0.1.${at + 1}\nagents a${at} on a${at}\n`,
    );
    expect(specificDiagnosticsOf(clusterFile("") + agents.join(""), { targets })).toEqual([]);
    return reads;
  };
  expect(readsWith(50)).toBe(readsWith(1));
});

// Generated layouts: a corrupted server list is always reported, and unrelated valid servers never cause a finding.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { isFull, runs } from "../../../helpers/fuzz.ts";
import { basicSettings, checkFiles, composeFile, problemsIn, type Files } from "../../../helpers/daemon-files.ts";
import { listExceptions } from "../../../helpers/exceptions.ts";

const layouts = ["numbered directories", "named directories", "data centers", "numbered files", "Compose"] as const;
const words = ["ash", "birch", "cedar", "elm", "fir"];

interface Shape {
  readonly size: number;
  readonly hosts: "addresses" | "names" | "other names" | "qualified names";
  readonly ownHost: "listed" | "0.0.0.0" | "localhost";
  readonly hasIds: boolean;
}

interface GeneratedServer {
  readonly name: string;
  readonly id: number | undefined;
  readonly lines: readonly string[];
}

type Layout = (typeof layouts)[number];

const shapeWith = (size: fc.Arbitrary<number>): fc.Arbitrary<Shape> =>
  fc.record({
    size,
    hosts: fc.constantFrom("addresses", "names", "other names", "qualified names"),
    ownHost: fc.constantFrom("listed", "0.0.0.0", "localhost"),
    hasIds: fc.boolean(),
  });

/** Ensembles with different `group` numbers have no host in common. With `isSeries`, their names continue each other's. */
function generateServers(shape: Shape, layout: Layout, group = 0, isSeries = false): GeneratedServer[] {
  const prefix = isSeries ? "zk" : ["zk", "oak", "pine"][group];
  const ids = Array.from({ length: shape.size }, (_, index) => index + 1);
  const nameOf = (id: number): string =>
    layout === "named directories" ? `${prefix}-${words[group]}-${words[id - 1]}` : `${prefix}${group * 5 + id}`;
  const hostOf = (id: number): string => {
    if (shape.hosts === "addresses") return `10.${group}.0.${id}`;
    if (shape.hosts === "names" || layout === "Compose") return nameOf(id);
    return shape.hosts === "other names" ? `peer-${group}-${id}` : `peer${id}.site${group}.example.com`;
  };
  const listOf = (own: number): string[] =>
    ids.map((id) => `server.${id}=${id === own && shape.ownHost !== "listed" ? shape.ownHost : hostOf(id)}:2888:3888`);
  // Without an ID, nothing shows that `localhost` is in the server's own line.
  const hasIds = shape.hasIds || layout === "Compose" || shape.ownHost === "localhost";
  // A server that binds only `localhost` is unreachable, and a container can't bind an address that Compose hasn't assigned to it.
  const bindsForeignAddress = layout === "Compose" && shape.hosts === "addresses" && shape.ownHost === "listed";
  const binding = shape.ownHost === "localhost" || bindsForeignAddress ? ["quorumListenOnAllIPs=true"] : [];
  const linesOf = (id: number): string[] => (ids.length > 1 ? [...listOf(id), ...binding] : []);
  return ids.map((id) => ({ name: nameOf(id), id: hasIds ? id : undefined, lines: linesOf(id) }));
}

function writeServers(servers: readonly GeneratedServer[], layout: Layout): Files {
  if (layout === "Compose") {
    const services = servers.map(({ name, id, lines }) => {
      const list = lines.length > 0 && {
        ZOO_SERVERS: lines.map((line) => line.replace(/:3888$/, "$&;2181")).join(" "),
      };
      return [name, { ZOO_MY_ID: String(id), ...list }];
    });
    return { "compose.yaml": composeFile("zookeeper:3.9", Object.fromEntries(services)) };
  }
  const files = servers.flatMap(({ name, id, lines }, index) => {
    const folder = layout === "data centers" ? `site-${words[index % 5]}/${name}` : name;
    const path = layout === "numbered files" ? `conf/${name}.cfg` : `${folder}/zoo.cfg`;
    const text = `${basicSettings.replace("/var/lib/zookeeper", `/srv/${name}`)}${lines.join("\n")}\n`;
    return [[path, text], ...(id === undefined ? [] : [[`${folder}/myid`, `${id}\n`]])];
  });
  return Object.fromEntries(files);
}

const withWrongHost = (line: string): string =>
  line.replace(/=([^:]+)/, (_, host: string) => (/^\d/.test(host) ? `=${host}9` : `=x${host}`));

/** Each changes the list of the server at `own`, mostly at the line at `peer`. */
const corruptions: Record<string, (lines: readonly string[], peer: number, own: number) => readonly string[]> = {
  "wrong host": (lines, peer) => lines.map((line, index) => (index === peer ? withWrongHost(line) : line)),
  "wrong hosts": (lines, _, own) => lines.map((line, index) => (index === own ? line : withWrongHost(line))),
  "local host": (lines, peer) => lines.map((line, at) => (at === peer ? line.replace(/=[^:]+/, "=127.0.0.1") : line)),
  "wrong port": (lines, peer) => lines.map((line, index) => (index === peer ? line.replace("2888", "2889") : line)),
  "missing line": (lines, peer) => lines.toSpliced(peer, 1),
  "extra lines": (lines) => [...lines, "server.8=10.9.0.8:2888:3888", "server.9=10.9.0.9:2888:3888"],
  "no list": () => [],
};

const uncertain = listExceptions<{ layout: string; kind: string; shape: Shape }>({
  "a Compose file can have several ensembles, and this service shares no address or name with the others": (each) =>
    each.layout === "Compose" &&
    each.shape.hosts === "addresses" &&
    (each.kind === "no list" || (each.kind === "wrong hosts" && each.shape.ownHost !== "listed")),
  "only the name of its directory connects this host to the others": ({ layout, kind }) =>
    layout.startsWith("numbered") && /no list|wrong hosts/.test(kind),
});

test.each(layouts)("a corrupted list is reported in %s", async (layout) => {
  const shapes = shapeWith(fc.constantFrom(3, 5));
  const kinds = fc.constantFrom(...Object.entries(corruptions));
  const property = fc.property(shapes, kinds, fc.nat(), fc.nat(), async (shape, [kind, corrupt], first, second) => {
    // Nothing connects a server to its ensemble if neither its list, its name nor its ID does.
    const isUnrelated = kind === "no list" || (kind === "wrong hosts" && !shape.hasIds);
    const hasOnlyList = layout === "data centers" ? kind === "wrong hosts" || isUnrelated : isUnrelated;
    fc.pre(!(hasOnlyList && shape.hosts !== "names" && (layout === "named directories" || layout === "data centers")));
    // Without IDs, a local host looks like the server's own line.
    fc.pre(kind !== "local host" || shape.hasIds);
    const own = first % shape.size;
    const peer = (own + 1 + (second % (shape.size - 1))) % shape.size;
    const servers = generateServers(shape, layout).map((server, index) =>
      index === own ? { ...server, lines: corrupt(server.lines, peer, own) } : server,
    );
    const { diagnostics } = await checkFiles(writeServers(servers, layout));
    const found = diagnostics.filter(({ code }) => code === "server-list-mismatch");
    expect(found).not.toEqual([]);
    // The services of one Compose file, and numbered hosts with a list each, certainly belong together.
    const isNotice = found.some(({ severity }) => severity === "information");
    if (isNotice && (layout === "Compose" || layout.startsWith("numbered")))
      expect(uncertain.excuse({ layout, kind, shape }), "only a notice").toBe(true);
    // The finding is a notice only if the grouping is an assumption.
    for (const each of found.filter(({ severity }) => severity === "information"))
      expect(JSON.stringify(each)).toContain("assumed to be part of the same cluster");
  });
  await fc.assert(property, { ...runs(150), endOnFailure: true });
});

test.each(layouts)("unrelated valid servers have no problems in %s", async (layout) => {
  const shapes = fc.array(shapeWith(fc.constantFrom(1, 3, 5)), { minLength: 1, maxLength: 3 });
  const property = fc.property(shapes, fc.boolean(), async (all, isSeries) => {
    const servers = all.flatMap((shape, group) => generateServers(shape, layout, group, isSeries));
    expect(await problemsIn(writeServers(servers, layout))).toEqual([]);
  });
  await fc.assert(property, { ...runs(80), endOnFailure: true });
});

if (isFull) uncertain.testAllAreNeeded();

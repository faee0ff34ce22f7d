// After only the image of a project is changed, the helps lead to the same ensemble with the same data, or an error remains.
import { expect, test } from "vitest";
import { strictFolder } from "../../../helpers/folder.ts";
import { mesosc } from "../../../helpers/cli.ts";

interface Service {
  image: string;
  environment: Record<string, string>;
  /** The source of each target. */
  volumes: Record<string, string>;
}

interface Image {
  readonly id: string;
  readonly list: readonly [variable: string, value: string];
  /** The data directory, the directory of the log, and the variables that move them. */
  readonly directories: readonly [data: string, log: string, dataVariable?: string, logVariable?: string];
  readonly mounts?: readonly string[];
  readonly more?: Record<string, string>;
}

const numbers = [1, 2, 3];
const listOf = (form: string, separator: string): string =>
  numbers.map((id) => form.replaceAll("N", `${id}`)).join(separator);
const official = { id: "ZOO_MY_ID", directories: ["/data", "/datalog", "ZOO_DATA_DIR", "ZOO_DATA_LOG_DIR"] } as const;
const bitnami = {
  id: "ZOO_SERVER_ID",
  list: ["ZOO_SERVERS", listOf("zN:2888:3888", ",")],
  mounts: ["/bitnami/zookeeper"],
  more: { ALLOW_ANONYMOUS_LOGIN: "yes" },
} as const;
const bitnamiData = "/bitnami/zookeeper/data";

const images: Readonly<Record<string, Image>> = {
  "zookeeper:3.9.4": { ...official, list: ["ZOO_SERVERS", listOf("server.N=zN:2888:3888;2181", " ")] },
  "zookeeper:3.4.14": { ...official, list: ["ZOO_SERVERS", listOf("server.N=zN:2888:3888", " ")] },
  "bitnamilegacy/zookeeper:3.9.3": { ...bitnami, directories: [bitnamiData, bitnamiData, "", "ZOO_DATA_LOG_DIR"] },
  "bitnamilegacy/zookeeper:3.4.14": { ...bitnami, directories: [bitnamiData, bitnamiData] },
  "confluentinc/cp-zookeeper:7.9.2": {
    id: "ZOOKEEPER_SERVER_ID",
    list: ["ZOOKEEPER_SERVERS", listOf("zN:2888:3888", ";")],
    directories: ["/var/lib/zookeeper/data", "/var/lib/zookeeper/log"],
    more: { ZOOKEEPER_CLIENT_PORT: "2181" },
  },
  "jplock/zookeeper:3.4.14": {
    id: "SERVER_ID",
    list: ["SERVERS", listOf("server.N=zN:2888:3888", ",")],
    directories: ["/tmp/zookeeper", "/tmp/zookeeper"],
  },
  "mesoscloud/zookeeper:3.4.8": {
    id: "MYID",
    list: ["SERVERS", listOf("zN", ",")],
    directories: ["/tmp/zookeeper", "/tmp/zookeeper"],
  },
};

/** It can't form an ensemble from variables. */
const standalone = "wurstmeister/zookeeper";

function projectOf(name: string): Service[] {
  const { id, list, directories, mounts = [...new Set(directories.slice(0, 2))], more } = images[name] as Image;
  return numbers.map((number) => ({
    image: name,
    environment: { [id]: `${number}`, [list[0]]: list[1], ...more },
    volumes: Object.fromEntries(mounts.map((target, index) => [target, `./z${number}/v${index}`])),
  }));
}

/** Where the snapshots and the log are on the host. */
function placesOf({ image, environment, volumes }: Service): readonly (string | undefined)[] {
  const [data, log, dataVariable = "", logVariable = ""] = (images[image] as Image).directories;
  return [environment[dataVariable] ?? data, environment[logVariable] ?? log].map((path) => {
    const target = Object.keys(volumes).findLast((each) => `${path}/`.startsWith(`${each}/`));
    return target && volumes[target] + path.slice(target.length);
  });
}

/** Each service is on its own line of the file. */
async function check(services: readonly Service[]) {
  const lines = services.map(({ volumes, ...others }, index) => {
    const mounts = Object.entries(volumes).map(([target, source]) => `${source}:${target}`);
    return `  z${index + 1}: ${JSON.stringify({ ...others, volumes: mounts })}`;
  });
  const folder = strictFolder({ "compose.yaml": `services:\n${lines.join("\n")}\n` });
  const { results } = await mesosc(["check", ".", "--format", "json"], { folder });
  return JSON.parse(results).diagnostics.filter(({ severity }: { severity: string }) => severity !== "information");
}

const pairs = Object.keys(images).flatMap((from) =>
  [...Object.keys(images), standalone].flatMap((to) => (to === from ? [] : [[from, to]])),
);

test.each(pairs as [string, string][])("from %s to %s", async (from, to) => {
  const services = projectOf(from).map((service) => ({ ...service, image: to }));
  const expected = projectOf(from).map((service) => [...placesOf(service)]);
  let findings = await check(services);
  for (let round = 0; round < 4; round++) {
    for (const { help, range, related = [] } of findings) {
      const [advice = ""] = (help ?? "").split("\n");
      const lines = [
        range,
        ...related
          .filter(({ message }: { message: string }) => message === "also here")
          .map((each: { range: unknown }) => each.range),
      ];
      for (const index of lines.map(({ start }) => start.line - 2)) {
        const service = services[index] as Service;
        for (const [, name, value] of advice.matchAll(/set `(\w+)(?:: |=)"?([^`"]+)"?`/g))
          service.environment[name] = value;
        if (advice === "set `ZOOKEEPER_SERVER_ID`") service.environment["ZOOKEEPER_SERVER_ID"] = `${index + 1}`;
        if (advice.includes("`clientPort=2181` in `ZOO_CFG_EXTRA`"))
          service.environment["ZOO_CFG_EXTRA"] = "clientPort=2181";
        if (advice === "set one of these variables") service.environment["ALLOW_ANONYMOUS_LOGIN"] = "yes";
        for (const [, source = `./new${index}`, target] of advice.matchAll(
          /mount (?:`(\S+)`|a new volume) at ([\w/.-]+)/g,
        ))
          service.volumes[target] = source;
        // The user has moved the log to where this image looks for it.
        if (advice.includes("move `version-2/log.*`") && to !== standalone)
          expected[index]?.splice(1, 1, placesOf(service)[1]);
      }
    }
    findings = await check(services);
  }
  const errors = findings.filter(({ severity }: { severity: string }) => severity === "error");
  // Between the images that are still maintained or were, the helps suffice.
  if (to === standalone || (errors.length > 0 && to.includes("3.4"))) return expect(errors).not.toEqual([]);
  expect(errors).toEqual([]);
  const { id, list } = images[to] as Image;
  const serversIn = (text = ""): readonly string[] => text.match(/(?:server\.\d=)?z\d(?::\d+)*/g) ?? [];
  expect(services.map(({ environment }) => [environment[id], serversIn(environment[list[0]])])).toEqual(
    numbers.map((number) => [`${number}`, serversIn(list[1])]),
  );
  expect(services.map(placesOf)).toEqual(expected);
});

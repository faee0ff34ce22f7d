// Tests that an import keeps the names and addresses at which daemons reach the ZooKeeper servers.
import { expect, test } from "vitest";
import { compare } from "../../../../src/readers/records/compare.ts";
import { recordOf } from "../../../../src/compiler/record/record-of.ts";
import { printRecordValue } from "../../../../src/compiler/record/value.ts";
import { analysisOf } from "../../../helpers/analyze.ts";
import { targets } from "../../../helpers/init.ts";
import { importHosts, unit, zooKeeperHost, type Files } from "./hosts.ts";

const ids = [1, 2, 3];

/** `#` stands for a server's ID. */
interface Deployment {
  readonly listed: string;
  readonly inUrl: string;
  /** How a server lists itself. */
  readonly own?: string;
  readonly hostsFile?: string;
}

const fill = (pattern: string, id: number): string => pattern.replaceAll("#", String(id));

function hostsOf({ listed, inUrl, own = listed, hostsFile = "" }: Deployment): Record<string, Files> {
  const url = `zk://${ids.map((id) => `${fill(inUrl, id)}:2181`).join()}/mesos`;
  const host = (id: number): Files => {
    const lines = ids.map((each) => `server.${each}=${fill(each === id ? own : listed, each)}:2888:3888`);
    return {
      ...zooKeeperHost(["initLimit=10", "syncLimit=5", ...lines].join("\n"), { id }),
      ...unit("mesos-master", `/usr/sbin/mesos-master --zk=${url} --quorum=2 --work_dir=/srv/m --ip=10.0.0.${id}`),
      "/mesosc/packages": "mesos 1.11.0\n",
      "/mesosc/addresses": `eth0 10.0.0.${id}\neth1 10.9.0.${id}\n`,
      "/etc/hosts": fill(hostsFile, id),
    };
  };
  return Object.fromEntries(ids.map((id) => [`z${id}`, host(id)]));
}

/** Imports the deployment, and returns what the cluster file generates for z2. */
async function generatedFrom(deployment: Deployment) {
  const { text, questions, deployed } = await importHosts(hostsOf(deployment));
  const { checked } = analysisOf(text);
  if (checked === undefined || deployed === undefined) throw new Error(text);
  const record = recordOf(checked);
  const options = record.nodes[1]?.services.flatMap((service) => Object.entries(service.options)) ?? [];
  const changes = compare(deployed, record, targets).services.flatMap((service) => service.changes);
  expect(
    changes.filter(({ kind }) => kind === "option"),
    text,
  ).toEqual([]);
  const about = questions.filter((question) => question.includes("server list"));
  return { about, options: Object.fromEntries(options.map(([name, value]) => [name, printRecordValue(value)])) };
}

const spellings = ["z#.example.com", "z#", "10.0.0.#", "10.9.0.#"];

test.each(spellings.flatMap((listed) => spellings.map((inUrl) => ({ listed, inUrl }))))(
  "server lines with $listed and a URL with $inUrl stay as they are",
  async ({ listed, inUrl }) => {
    const hostsFile = ids.map((id) => fill("10.0.0.# z#.example.com z#\n", id)).join("");
    expect(await generatedFrom({ listed, inUrl, hostsFile })).toMatchObject({
      about: [],
      options: {
        "server.1": `${fill(listed, 1)}:2888:3888`,
        zk: `zk://${ids.map((id) => `${fill(inUrl, id)}:2181`).join()}/mesos`,
        ip: "10.0.0.2",
      },
    });
  },
);

const named = { listed: "z#.example.com", inUrl: "z#.example.com" };

test("a server that lists itself as 0.0.0.0 gets the name that its peers use", async () => {
  expect(await generatedFrom({ ...named, own: "0.0.0.0" })).toMatchObject({
    about: [],
    options: { "server.2": "z2.example.com:2888:3888", quorumListenOnAllIPs: "true" },
  });
});

test.each<[string, Partial<Deployment>]>([
  ["maps the name to a loopback address", { own: "0.0.0.0", hostsFile: "127.0.1.1 z#.example.com z#\n" }],
  ["don't all use the same name", { own: "10.0.0.#" }],
])("server lines get addresses, with a question: %s", async (reason, deployment) => {
  const { about, options } = await generatedFrom({ ...named, ...deployment });
  expect(about).toEqual([expect.stringContaining(reason)]);
  expect(options).toMatchObject({ "server.1": "10.0.0.1:2888:3888", zk: expect.stringContaining("z1.example.com") });
});

// A client that writes to an ensemble continuously, and reports lost writes and pauses.
import { spawn } from "node:child_process";
import { createRequire } from "node:module";
import { text } from "node:stream/consumers";
import type { Lab } from "./lab.ts";
import type { Node } from "./node.ts";
import { plain } from "./zookeeper.ts";

export interface Written {
  /** How many writes succeeded. */
  readonly count: number;
  /** How many of them are missing. All count as lost if no server responds for two minutes. */
  readonly lost: number;
  /** The longest time between two successful writes. */
  readonly longestPauseSeconds: number;
}

const script = `
if (process.argv[3]) {
  const pem = require("fs").readFileSync(process.argv[3]);
  require("net").connect = ({ host, port }) => require("tls").connect({ host, port, key: pem, cert: pem, rejectUnauthorized: false });
}
const { createClient, CreateMode } = require(process.argv[1]);
const client = createClient(process.argv[2], { sessionTimeout: 30000, retries: 1e9, spinDelay: 100 });
const written = new Set();
let last = 0, longest = 0;
const write = () => client.create("/written-", Buffer.from(""), CreateMode.PERSISTENT_SEQUENTIAL, (error, path) => {
  if (!error) {
    written.add(path.slice(1));
    if (last > 0) longest = Math.max(longest, Date.now() - last);
    last = Date.now();
  }
  setTimeout(write, 500);
});
client.once("connected", write);
client.connect();
const report = (names) => {
  const there = new Set(names);
  const lost = [...written].filter((name) => !there.has(name)).length;
  console.log(JSON.stringify({ count: written.size, lost, longestPauseSeconds: longest / 1000 }));
  process.exit();
};
process.stdin.on("end", () => {
  if (last > 0) longest = Math.max(longest, Date.now() - last);
  client.getChildren("/", (error, names) => report(error ? [] : names));
  setTimeout(report, 120000, []);
}).resume();`;

/** Writes to these servers until the returned function is called. */
export function keepWriting(lab: Lab, nodes: readonly Node[], port = plain): () => Promise<Written> {
  const [enter = "", ...words] = lab.enter;
  const client = createRequire(import.meta.url).resolve("node-zookeeper-client");
  const servers = nodes.map(({ address }) => `${address}:${port.number}`).join();
  const writer = spawn(enter, [...words, process.execPath, "-e", script, client, servers, port.certificate ?? ""]);
  const output = text(writer.stdout);
  return async () => {
    writer.stdin.end();
    return JSON.parse(await output) as Written;
  };
}

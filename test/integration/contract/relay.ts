// Connects the test process to the loopback network of a lab. A `curl` for each request would take most of the CPU time.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { request } from "node:http";
import { connect, type Socket } from "node:net";
import { Duplex } from "node:stream";
import { text } from "node:stream/consumers";
import { connect as connectTls } from "node:tls";
import { scaledSeconds } from "../../helpers/timeouts.ts";
import type { Lab } from "../../e2e/boot/lab.ts";

export interface Reply {
  /** 0 without a response. */
  readonly status: number;
  readonly location: string;
  readonly body: string;
}

export interface RequestOptions {
  /** `user:password`. */
  readonly credentials?: string | undefined;
  /** Makes it a POST request. */
  readonly json?: object;
}

export interface Relay {
  /** Follows no redirects, and accepts any certificate. */
  request(url: string, options?: RequestOptions): Promise<Reply>;
  /** Sends a string over TCP. Resolves with the response, which is empty without a connection. */
  send(address: string, port: number, message: string): Promise<string>;
}

/** A client sends `port address`, and gets one byte once it is connected. */
const script = `const net = require("node:net");
net.createServer((client) => {
  client.on("error", () => {}).once("data", (target) => {
    const server = net.connect(...String(target).split(" "), () => {
      client.write("+");
      client.pipe(server).pipe(client);
    });
    server.on("error", () => client.destroy());
    client.on("close", () => server.destroy());
  });
}).listen(process.argv[1], () => console.log("ready"));`;

/** Node.js 26 discards a connection that has unread data, such as a quick handshake. The wrapper hides it. */
const withTls = (socket: Socket): Socket =>
  connectTls({ socket: Duplex.fromWeb(Duplex.toWeb(socket)), rejectUnauthorized: false });

/** `path` is for a Unix socket. The relay ends with the lab. */
export async function openRelay(lab: Lab, path: string): Promise<Relay> {
  const [enter = "", ...args] = [...lab.enter, process.execPath, "--eval", script, path];
  await once(spawn(enter, args, { stdio: ["ignore", "pipe", "inherit"] }).stdout, "data");

  const open = (address: string, port: string): Promise<Socket> =>
    new Promise((resolve, reject) => {
      const socket = connect(path).setTimeout(scaledSeconds(15) * 1000, () => socket.destroy());
      socket
        .on("error", reject)
        .on("close", reject)
        .once("data", () => resolve(socket));
      socket.write(`${port} ${address}`);
    });
  const exchange = async (url: URL, { credentials, json }: RequestOptions): Promise<Reply> => {
    const socket = await open(url.hostname, url.port);
    const options = {
      createConnection: () => (url.protocol === "https:" ? withTls(socket) : socket),
      path: url.pathname + url.search,
      method: json === undefined ? "GET" : "POST",
      headers: { Host: url.host, ...(json && { "Content-Type": "application/json" }) },
      auth: credentials,
    };
    return new Promise((resolve, reject) => {
      const outgoing = request(options, (incoming) => {
        const {
          statusCode: status = 0,
          headers: { location = "" },
        } = incoming;
        text(incoming).then((body) => resolve({ status, location, body }), reject);
      });
      outgoing.on("error", reject).end(json && JSON.stringify(json));
    });
  };
  return {
    request: (url, options = {}) =>
      exchange(new URL(url), options).catch(() => ({ status: 0, location: "", body: "" })),
    async send(address, port, message) {
      const socket = await open(address, String(port)).catch(() => undefined);
      socket?.write(message);
      return socket === undefined ? "" : text(socket).catch(() => "");
    },
  };
}

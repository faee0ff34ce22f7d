// A minimal ZooKeeper session. Unlike node-zookeeper-client, it supports SASL and never retries a request.
import { createHash } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { connect, type Socket } from "node:net";
import { connect as connectTls, type ConnectionOptions } from "node:tls";

export interface Session {
  create(path: string, options?: { readonly isEphemeral?: boolean; readonly bytes?: number }): Promise<void>;
  /** The children of the root, after the server has caught up with its leader. */
  list(): Promise<string[]>;
  read(path: string): Promise<string>;
  update(path: string, data: string): Promise<void>;
  ping(): Promise<void>;
  /** Unlike `close`, this ends the session at once, so that its expiry causes no later transaction. */
  end(): Promise<void>;
  close(): void;
}

const opcodes = { create: 1, getData: 4, setData: 5, getChildren: 8, sync: 9, ping: 11, sasl: 102, closeSession: -11 };
const replyTimeout = 3000;
const sessionTimeout = 30_000;
const replyHeaderLength = 16;
const allPermissions = 31;
const anyVersion = -1;

function int(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeInt32BE(value);
  return bytes;
}

function sized(value: string | Buffer): Buffer {
  return Buffer.concat([int(Buffer.byteLength(value)), Buffer.from(value)]);
}

/** In `HOST:PORT:FILE`, the file has TLS options as JSON. If it doesn't exist, the connection is plaintext. */
function openSocket(server: string): Socket {
  const [host = "", port, file = ""] = server.split(":");
  if (!existsSync(file)) return connect({ host, port: Number(port) });
  return connectTls({ host, ...(JSON.parse(readFileSync(file, "utf8")) as ConnectionOptions) });
}

/** Connects to `HOST:PORT`. With a password, authenticates as the user `writer`. Every failure rejects. */
export async function openSession(server: string, password = ""): Promise<Session> {
  const socket = openSocket(server)
    .setNoDelay()
    .on("error", () => undefined);
  const chunks = socket[Symbol.asyncIterator]() as AsyncIterator<Buffer, undefined>;
  let requestId = 0;

  async function exchange(...fields: Buffer[]): Promise<Buffer> {
    const timer = setTimeout(() => socket.destroy(), replyTimeout).unref();
    socket.write(sized(Buffer.concat(fields)));
    let reply = Buffer.alloc(0);
    while (reply.length < 4 || reply.length < 4 + reply.readInt32BE()) {
      const { value } = await chunks.next();
      if (value === undefined) throw new Error(`${server} closed the connection`);
      reply = Buffer.concat([reply, value]);
    }
    clearTimeout(timer);
    return reply.subarray(4);
  }

  async function request(opcode: number, ...fields: Buffer[]): Promise<Buffer> {
    const reply = await exchange(int(++requestId), int(opcode), ...fields);
    const error = reply.readInt32BE(replyHeaderLength - 4);
    if (error === 0) return reply.subarray(replyHeaderLength);
    socket.destroy();
    throw new Error(`${server} returned error ${error}`);
  }

  // The protocol version, last zxid and session id are 0: a new session accepts a server that has lost data.
  await exchange(Buffer.alloc(12), int(sessionTimeout), Buffer.alloc(8), sized(Buffer.alloc(16)));
  if (password !== "") {
    const challenge = await request(opcodes.sasl, sized(""));
    await request(opcodes.sasl, sized(digestResponse(challenge.toString(), "writer", password)));
  }
  return {
    async create(path, { isEphemeral = false, bytes = 0 } = {}) {
      const acl = [int(1), int(allPermissions), sized("world"), sized("anyone")];
      await request(opcodes.create, sized(path), sized(Buffer.alloc(bytes)), ...acl, int(isEphemeral ? 1 : 0));
    },
    async list() {
      await request(opcodes.sync, sized("/"));
      const reply = await request(opcodes.getChildren, sized("/"), Buffer.alloc(1));
      const names: string[] = [];
      for (let offset = 4; offset < reply.length; offset += 4 + reply.readInt32BE(offset))
        names.push(reply.toString("utf8", offset + 4, offset + 4 + reply.readInt32BE(offset)));
      return names;
    },
    async read(path) {
      const reply = await request(opcodes.getData, sized(path), Buffer.alloc(1));
      return reply.toString("utf8", 4, 4 + reply.readInt32BE());
    },
    async update(path, data) {
      await request(opcodes.setData, sized(path), sized(data), int(anyVersion));
    },
    async end() {
      await request(opcodes.closeSession);
      socket.destroy();
    },
    async ping() {
      await request(opcodes.ping);
    },
    close: () => socket.destroy(),
  };
}

/** The response to a DIGEST-MD5 challenge (RFC 2831). */
function digestResponse(challenge: string, user: string, password: string): string {
  const md5 = (data: string | Buffer): Buffer => createHash("md5").update(data).digest();
  const hex = (data: string | Buffer): string => md5(data).toString("hex");
  const nonce = /nonce="([^"]*)"/.exec(challenge)?.[1] ?? "";
  const [realm, uri, cnonce] = ["zk-sasl-md5", "zookeeper/zk-sasl-md5", "scenario"];
  const secret = hex(Buffer.concat([md5(`${user}:${realm}:${password}`), Buffer.from(`:${nonce}:${cnonce}`)]));
  const response = hex(`${secret}:${nonce}:00000001:${cnonce}:auth:${hex(`AUTHENTICATE:${uri}`)}`);
  const quoted = `username="${user}",realm="${realm}",nonce="${nonce}",cnonce="${cnonce}",digest-uri="${uri}"`;
  return `${quoted},nc=00000001,qop=auth,response=${response}`;
}

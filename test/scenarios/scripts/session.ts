// A minimal ZooKeeper session. Unlike node-zookeeper-client, it supports SASL and never retries a request.
import { createHash } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { connect, type Socket } from "node:net";
import { connect as connectTls, type ConnectionOptions } from "node:tls";

export interface Znode {
  readonly value: string;
  /** The ACL gives everyone all permissions, and has a second entry for this user, unless the name is empty. */
  readonly owner: string;
}

export type Operation =
  | ({ readonly kind: "create"; readonly path: string; readonly isEphemeral?: boolean } & Znode)
  | { readonly kind: "setData"; readonly path: string; readonly value: string }
  | { readonly kind: "setAcl"; readonly path: string; readonly owner: string }
  | { readonly kind: "delete"; readonly path: string };

export interface Session {
  create(path: string, options?: { readonly isEphemeral?: boolean; readonly bytes?: number }): Promise<void>;
  /** Several operations form a multi-operation, which can't contain `setAcl`. */
  write(operations: readonly Operation[]): Promise<void>;
  /** The children of a znode, after the server has caught up with its leader. */
  list(path?: string): Promise<string[]>;
  read(path: string): Promise<string>;
  /** The znode, or the code of the server's error. The session stays open. */
  inspect(path: string): Promise<Znode | number>;
  update(path: string, data: string): Promise<void>;
  ping(): Promise<void>;
  /** Unlike `close`, this ends the session at once, so that its expiry causes no later transaction. */
  end(): Promise<void>;
  close(): void;
}

export const errorCodes = { marshalling: -5, noNode: -101, nodeExists: -110 };

/** The server has answered with an error. The session is closed. */
export class Rejection extends Error {
  readonly code: number;

  constructor(server: string, code: number) {
    super(`${server} returned error ${code}`);
    this.code = code;
  }
}

const opcodes = {
  create: 1,
  delete: 2,
  getData: 4,
  setData: 5,
  getAcl: 6,
  setAcl: 7,
  getChildren: 8,
  sync: 9,
  ping: 11,
  multi: 14,
  sasl: 102,
  closeSession: -11,
};
const sessionTimeout = 30_000;
const replyHeaderLength = 16;
const permissions = { read: 1, all: 31 };
const anyVersion = -1;
const noWatch = Buffer.alloc(1);

function int(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeInt32BE(value);
  return bytes;
}

function sized(value: string | Buffer): Buffer {
  return Buffer.concat([int(Buffer.byteLength(value)), Buffer.from(value)]);
}

function aclOf(owner: string): Buffer[] {
  const everyone = [int(permissions.all), sized("world"), sized("anyone")];
  if (owner === "") return [int(1), ...everyone];
  return [int(2), ...everyone, int(permissions.read), sized("digest"), sized(`${owner}:hash`)];
}

function fieldsOf(operation: Operation): Buffer[] {
  const path = sized(operation.path);
  switch (operation.kind) {
    case "create":
      return [path, sized(operation.value), ...aclOf(operation.owner), int(operation.isEphemeral === true ? 1 : 0)];
    case "setData":
      return [path, sized(operation.value), int(anyVersion)];
    case "setAcl":
      return [path, ...aclOf(operation.owner), int(anyVersion)];
    case "delete":
      return [path, int(anyVersion)];
  }
}

/** Precedes each operation of a multi-operation, and each of its results. The opcode -1 ends a request, or marks an error. */
function multiHeader(opcode: number): Buffer {
  return Buffer.concat([int(opcode), Buffer.of(opcode === -1 ? 1 : 0), int(-1)]);
}

/** If one operation has failed, every result is an error of 13 bytes. The operations before it have the code 0. */
function errorOfMulti(results: Buffer): number {
  if (results.readInt32BE() !== -1) return 0;
  let offset = 9;
  while (results.readInt32BE(offset) === 0) offset += 13;
  return results.readInt32BE(offset);
}

/** Reads the fields of a reply in order. */
function fieldReader(reply: Buffer): { int(): number; string(): string } {
  let offset = 0;
  const readInt = (): number => reply.readInt32BE((offset += 4) - 4);
  return {
    int: readInt,
    string() {
      const length = Math.max(readInt(), 0);
      return reply.toString("utf8", offset, (offset += length));
    },
  };
}

/** An ACL that `aclOf` can't have written is returned in full, so that it equals no owner. */
function ownerIn(reply: Buffer): string {
  const fields = fieldReader(reply);
  const acl = Array.from(
    { length: fields.int() },
    () => `${fields.int()} ${fields.string()}:${fields.string()}`,
  ).join();
  const match = /^31 world:anyone(?:,1 digest:([^:]+):hash)?$/.exec(acl);
  return match === null ? `[${acl}]` : (match[1] ?? "");
}

/** In `HOST:PORT:FILE`, the file has TLS options as JSON. If it doesn't exist, the connection is plaintext. */
function openSocket(server: string): Socket {
  const [host = "", port, file = ""] = server.split(":");
  if (!existsSync(file)) return connect({ host, port: Number(port) });
  return connectTls({ host, ...(JSON.parse(readFileSync(file, "utf8")) as ConnectionOptions) });
}

/** Connects to `HOST:PORT`. With a password, authenticates as the user `writer`. Every failure rejects. */
export async function openSession(server: string, password = "", replyTimeout = 3000): Promise<Session> {
  const socket = openSocket(server)
    .setNoDelay()
    .on("error", () => undefined);
  const chunks = socket[Symbol.asyncIterator]() as AsyncIterator<Buffer, undefined>;
  let requestId = 0;
  let received: Buffer = Buffer.alloc(0);
  let latestReply: Promise<unknown> = Promise.resolve();

  async function nextReply(): Promise<Buffer> {
    const timer = setTimeout(() => socket.destroy(), replyTimeout).unref();
    while (received.length < 4 || received.length < 4 + received.readInt32BE()) {
      const { value } = await chunks.next();
      if (value === undefined) throw new Error(`${server} closed the connection`);
      received = Buffer.concat([received, value]);
    }
    clearTimeout(timer);
    const reply = received.subarray(4, 4 + received.readInt32BE());
    received = received.subarray(4 + reply.length);
    return reply;
  }

  /** Calls may overlap, because the server replies in order. */
  function exchange(...fields: Buffer[]): Promise<Buffer> {
    socket.write(sized(Buffer.concat(fields)));
    const reply = latestReply.then(nextReply);
    latestReply = reply;
    return reply;
  }

  /** The reply, or the code of an error. */
  async function attempt(opcode: number, ...fields: Buffer[]): Promise<Buffer | number> {
    const reply = await exchange(int(++requestId), int(opcode), ...fields);
    const error = reply.readInt32BE(replyHeaderLength - 4);
    return error === 0 ? reply.subarray(replyHeaderLength) : error;
  }

  function reject(code: number): never {
    socket.destroy();
    throw new Rejection(server, code);
  }

  async function request(opcode: number, ...fields: Buffer[]): Promise<Buffer> {
    const reply = await attempt(opcode, ...fields);
    return typeof reply === "number" ? reject(reply) : reply;
  }

  async function write(operations: readonly Operation[]): Promise<void> {
    const [only] = operations;
    if (only !== undefined && operations.length === 1)
      return void (await request(opcodes[only.kind], ...fieldsOf(only)));
    const fields = operations.flatMap((each) => [multiHeader(opcodes[each.kind]), ...fieldsOf(each)]);
    const error = errorOfMulti(await request(opcodes.multi, ...fields, multiHeader(-1)));
    if (error !== 0) reject(error);
  }

  // The protocol version, last zxid and session id are 0: a new session accepts a server that has lost data.
  await exchange(Buffer.alloc(12), int(sessionTimeout), Buffer.alloc(8), sized(Buffer.alloc(16)));
  if (password !== "") {
    const challenge = await request(opcodes.sasl, sized(""));
    await request(opcodes.sasl, sized(digestResponse(challenge.toString(), "writer", password)));
  }
  return {
    write,
    create: (path, { isEphemeral = false, bytes = 0 } = {}) =>
      write([{ kind: "create", path, value: "\0".repeat(bytes), owner: "", isEphemeral }]),
    async list(path = "/") {
      await request(opcodes.sync, sized(path));
      const fields = fieldReader(await request(opcodes.getChildren, sized(path), noWatch));
      return Array.from({ length: fields.int() }, () => fields.string());
    },
    read: async (path) => fieldReader(await request(opcodes.getData, sized(path), noWatch)).string(),
    async inspect(path) {
      const [data, acl] = await Promise.all([
        attempt(opcodes.getData, sized(path), noWatch),
        attempt(opcodes.getAcl, sized(path)),
      ]);
      if (typeof data === "number") return data;
      return typeof acl === "number" ? acl : { value: fieldReader(data).string(), owner: ownerIn(acl) };
    },
    update: (path, value) => write([{ kind: "setData", path, value }]),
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

// Verifies a certificate with a TLS handshake in memory, which applies all of OpenSSL's rules, such as name constraints.
import { Duplex, PassThrough } from "node:stream";
import { connect, createServer, type TLSSocket } from "node:tls";

/** In PEM format. */
export interface Credentials {
  readonly key: string;
  readonly cert: string;
  readonly ca: string;
}

/** The reason why a peer rejects the certificate, if it does. Both ends present the same certificate. */
export async function handshakeError(credentials: Credentials, isServer: boolean): Promise<string | undefined> {
  const [up, down] = [new PassThrough(), new PassThrough()];
  let client: TLSSocket | undefined;
  try {
    return await new Promise((resolve, reject) => {
      const server = createServer({ ...credentials, requestCert: true, rejectUnauthorized: false }, (peer) => {
        peer.on("error", reject);
        resolve(peer.authorized ? undefined : String(peer.authorizationError).toLowerCase().replaceAll("_", " "));
      });
      server.on("tlsClientError", reject).emit("connection", Duplex.from({ readable: up, writable: down }));
      const socket = Duplex.from({ readable: down, writable: up });
      client = connect({ ...credentials, socket, rejectUnauthorized: isServer, checkServerIdentity: () => undefined });
      client.on("error", reject);
    });
  } catch (error) {
    return (error as Error).message.replace(/^.*::/, "");
  } finally {
    client?.destroy();
  }
}

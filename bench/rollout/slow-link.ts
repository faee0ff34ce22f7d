// A ProxyCommand for ssh that delays each direction by half of a round trip. Arguments: HOST PORT MILLISECONDS.
import { connect } from "node:net";
import type { Readable, Writable } from "node:stream";

const [host = "", port, roundTrip] = process.argv.slice(2);
const socket = connect({ host, port: Number(port), noDelay: true });

function delay(from: Readable, to: Writable): void {
  const later = (action: () => void): unknown => setTimeout(action, Number(roundTrip) / 2);
  from.on("data", (bytes: Buffer) => later(() => to.write(bytes)));
  from.on("end", () => later(() => process.exit(0)));
  to.on("error", () => process.exit(1));
}

delay(process.stdin, socket);
delay(socket, process.stdout);

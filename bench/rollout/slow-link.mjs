// A ProxyCommand for ssh that delays each direction by half of a round trip. Arguments: HOST PORT MILLISECONDS.
import { connect } from "node:net";

const [host, port, roundTrip] = process.argv.slice(2);
const socket = connect({ host, port: Number(port), noDelay: true });

/**
 * @param {import("node:stream").Readable} from
 * @param {import("node:stream").Writable} to
 */
function delay(from, to) {
  const later = (action) => setTimeout(action, Number(roundTrip) / 2);
  from.on("data", (bytes) => later(() => to.write(bytes)));
  from.on("end", () => later(() => process.exit(0)));
  to.on("error", () => process.exit(1));
}

delay(process.stdin, socket);
delay(socket, process.stdout);

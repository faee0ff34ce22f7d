// Lists the listening ports of a host with `ss`, independently of mesosc, and connects to them from another host of the lab.
import { assert } from "vitest";
import type { Lab } from "../../e2e/boot/lab.ts";
import type { Node } from "../../e2e/boot/node.ts";
import { shell } from "../harness/hosts.ts";

export interface Listener {
  /** `5050/tcp`. */
  readonly port: string;
  readonly isLoopback: boolean;
  /** The name of the process, which the kernel truncates to 15 characters. */
  readonly program: string;
}

export async function listenersOf(host: Node): Promise<Listener[]> {
  const table = await shell(host, "ss --no-header --listening --numeric --tcp --udp --processes");
  return table.split("\n").map((line) => {
    // tcp LISTEN 0 4096 10.81.0.1:5050 0.0.0.0:* users:(("mesos-master",pid=812,fd=5))
    const fields = /^(\w+) +\S+ +\d+ +\d+ +(\S+):(\d+) +\S+ +users:\(\("([^"]+)"/.exec(line);
    assert(fields !== null, `unexpected output of ss: ${line}`);
    const [, protocol, address = "", port, program = ""] = fields;
    return { port: `${port}/${protocol}`, isLoopback: /^(127\.|\[::1\]|\[::ffff:127\.)/.test(address), program };
  });
}

const probe = `import socket, sys
for port in sys.argv[2:]:
    number, protocol = port.split("/")
    with socket.socket(type=socket.SOCK_DGRAM if protocol == "udp" else socket.SOCK_STREAM) as client:
        client.settimeout(3)
        try:
            client.connect((sys.argv[1], int(number)))
            if protocol == "udp":
                client.send(b"ping")
                client.recv(4)
            print(port)
        except (socket.timeout, ConnectionRefusedError):
            pass`;

/** The listeners that accept a connection, or answer a datagram, from the network of `from`. */
export async function reachable(
  from: Pick<Lab, "run">,
  host: Node,
  listeners: readonly Listener[],
): Promise<Listener[]> {
  const ports = listeners.map(({ port }) => port);
  const { status, stdout, stderr } = await from.run("python3", "-c", probe, host.address, ...ports);
  assert.equal(status, 0, stderr);
  return listeners.filter(({ port }) => stdout.split("\n").includes(port));
}

/** The lab as seen from the network namespace of a host, which doesn't have to be booted. */
export function networkOf(lab: Lab, { name }: Node): Lab {
  const enter = [`--net=/run/netns/${name}`, "--"];
  return {
    ...lab,
    enter: [...lab.enter, "nsenter", ...enter],
    run: (...command) => lab.run("nsenter", ...enter, ...command),
  };
}

// Finds and parses the ZooKeeper connection strings in the variables and the command of a container.
import type { Targets } from "../../../compiler/targets/target.ts";
import type { ContainerSpec } from "../../hosts/containers/container-spec.ts";
import { indexByName, join, matchAll, slice, type Traced } from "../../hosts/syntax/traced.ts";

export interface ConnectionString {
  readonly client: ContainerSpec;
  /** Without a scheme, credentials and a chroot. */
  readonly list: Traced;
  /** Lacks the addresses that are unknown. */
  readonly addresses: readonly ServerAddress[];
  readonly chroot: Traced;
  /** False for a mere list of addresses, which can have any purpose. */
  readonly isKnownToBeZooKeeper: boolean;
}

export interface ServerAddress {
  readonly sourceText: Traced;
  readonly host: Traced;
  readonly port: Traced | undefined;
}

const zkUrl = /\b(?:zk|zookeeper):\/\/[^\s"']+/g;
/** `zk1:2181,zk2:2181` */
const addressList = /(?<![\w.,:-])[\w.-]+:\d+(?:, ?[\w.-]+:\d+)+/g;
/** `--zookeeper zk1:2181` or `-DzkHost=zk1:2181`. Without a port, the value can be that of another tool, as in `nc -z zk1 2181`. */
const flagWithAddress = /(?<!\S)(-[\w.-]+)(?:=| +)["']?([\w.-]+:\d[^\s"';)]*)/dg;

export function findConnectionStrings(client: ContainerSpec, { clients }: Targets): readonly ConnectionString[] {
  const products = [...clients.values()];
  const command = join(client.command, " ");

  // Other images adopt a product's variables, but a flag such as `-z` means something only to the product itself.
  const patterns = products.flatMap(({ connection }) => connection?.variables ?? []);
  const program = `${client.image} ${command.text}`.toLowerCase();
  const flags = products.flatMap(({ name, connection }) => (program.includes(name) ? (connection?.flags ?? []) : []));

  const search = (text: Traced): readonly ConnectionString[] => {
    const flagged = [...matchAll(text, flagWithAddress)].flatMap(([, flag, value]) =>
      value !== undefined && flags.includes(flag?.text ?? "") ? [value] : [],
    );
    const certain = [...flagged, ...Array.from(matchAll(text, zkUrl), ([url]) => url)];
    return certain.length > 0
      ? certain.map((each) => parse(each, client, true))
      : Array.from(matchAll(text, addressList), ([list]) => parse(list, client, false));
  };
  const inVariables = [...indexByName(client.variables)].flatMap(([name, value]) =>
    patterns.some((pattern) => matchesName(pattern, name)) ? [parse(value, client, true)] : search(value),
  );
  return [...inVariables, ...search(command)];
}

function matchesName(pattern: string, name: string): boolean {
  return pattern.startsWith("*") ? name.endsWith(pattern.slice(1)) : name === pattern;
}

/** `zk://user:password@`, or Pulsar's `zk:`, which differs from the host in `zk:2181`. */
const scheme = /^["']?(?:\w+:\/\/(?:.*@)?|(?:metadata-store:)?zk:(?=[a-z]|\d+\.))?/is;

function parse(text: Traced, client: ContainerSpec, isCertain: boolean): ConnectionString {
  const rest = slice(text, scheme.exec(text.text)?.[0].length ?? 0);
  const end = rest.text.search(/[/?]|$/);
  const list = slice(rest, 0, end);
  const addresses = Array.from(
    matchAll(list, /(?<=^|[\s,;"']|^\[(?!.*\]:))([\w.-]+)(?::(\d+))?(?=$|[\s,;"']|\]$)/dg),
    ([sourceText, host = sourceText, port]) => ({ sourceText, host, port }),
  );
  // The words of a computed value, such as `$(cat zk)`, aren't hosts.
  const isComputed = /[$`({<]/.test(list.text);
  // Pulsar has the same variable for its other stores, such as `rocksdb://data/metadata`.
  const hasOtherScheme = /^["']?(?!zk:|zookeeper:)\w+:\/\//i.test(text.text);
  return {
    client,
    list,
    addresses: isComputed ? [] : addresses,
    chroot: slice(rest, end),
    isKnownToBeZooKeeper: isCertain && !hasOtherScheme,
  };
}

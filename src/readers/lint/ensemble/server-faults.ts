// Describes each fault of a server line: its cause, the versions that reject it, and the remedy.
import {
  printHost,
  type FaultKind,
  type NewerSyntax,
  type ServerFault,
  type ServerValue,
} from "../../../compiler/record/server-line.ts";
import type { Traits } from "../../../compiler/targets/target.ts";

export interface FaultContext {
  /** Queries the traits of a version. */
  readonly has: (trait: keyof Traits) => boolean;
  /** False for a standalone server, and for the election algorithm that has no port. */
  readonly needsElectionPort: boolean;
}

export interface FaultMessage {
  /** Follows the key: "`server.2` ends with a blank". */
  readonly cause: string;
  readonly label: string;
  readonly help: string;
}

export interface FaultFacts {
  readonly describe: (fault: ServerFault, value: ServerValue) => FaultMessage;
  /** By default, every version rejects the fault. */
  readonly isRejected?: (context: FaultContext) => boolean;
  /** The consequence in a version that accepts the line. Undefined if there is none. */
  readonly effectIfAccepted?: string;
  /** Whether the correction changes only the notation. */
  readonly isSafe?: true;
}

const never = (): boolean => false;
const unreachable = "the host name can't be resolved";
const usualForm = "write the host, the quorum port and the election port, such as `zk1:2888:3888`";

function words(cause: string, label: string, help: string): () => FaultMessage {
  return () => ({ cause, label, help });
}

function example({ host }: ServerValue): string {
  return `\`${printHost(host) || "zk1"}:2888:3888\``;
}

function misplaced(cause: string, label: string): FaultFacts {
  return { describe: (_, { corrected }) => ({ cause, label, help: `write \`${corrected}\`` }) };
}

export const faultFacts: Readonly<Record<FaultKind, FaultFacts>> = {
  comment: {
    describe: words("ends with a comment", "the comment is part of the value", "move the comment to a line of its own"),
    isSafe: true,
  },
  "trailing-blank": {
    describe: words("ends with a blank", "followed by a blank", "remove the blank at the end of the line"),
    isRejected: ({ has }) => !has("trims-server-lines"),
    isSafe: true,
  },
  "blank-after-role": {
    describe: words("ends with a blank", "followed by a blank", "remove the blank at the end of the line"),
    isRejected: ({ has }) => !has("trims-server-lines") && !has("trims-server-roles"),
    isSafe: true,
  },
  "blank-beside-role": {
    describe: words("has a blank next to its role", "the blank is part of the role", "remove the blank"),
    isRejected: ({ has }) => !has("trims-server-roles"),
    isSafe: true,
  },
  "blank-beside-port": {
    describe: words("has a blank next to a port", "the blank is part of the port", "remove the blank"),
    isSafe: true,
  },
  "blank-beside-host": {
    describe: words("has a blank next to a host name", "the blank is part of the name", "remove the blank"),
    isRejected: never,
    effectIfAccepted: unreachable,
    isSafe: true,
  },
  "final-punctuation": {
    describe: ({ part }) => ({
      cause: `ends with \`${part}\``,
      label: "not part of an address",
      help: `remove the \`${part}\``,
    }),
    isSafe: true,
  },
  "final-semicolon": {
    describe: words("ends with `;`", "nothing follows the `;`", "remove the `;`"),
    isRejected: ({ has }) => has("has-no-client-port-in-server-lines"),
    isSafe: true,
  },
  "final-bar": {
    describe: words("has a `|` after its last address", "no address follows the `|`", "remove the `|`"),
    isRejected: ({ has }) => has("has-one-address-per-server"),
    isSafe: true,
  },
  quotes: {
    describe: words("has quotes around its value", "the quotes are part of the value", "remove the quotes"),
    isSafe: true,
  },
  scheme: misplaced("is a URL instead of an address", "expected HOST:PORT:PORT"),
  "port-separator": misplaced("doesn't separate its host and its ports with single colons", "expected HOST:PORT:PORT"),
  "role-separator": misplaced(
    "doesn't separate its role from its ports with a single colon",
    "expected `:` before the role",
  ),
  "role-after-client": misplaced("has its role after the client port", "the role must precede the `;`"),
  "client-separator": misplaced("doesn't separate the client port with `;`", "expected `;` before the client port"),
  "bare-ipv6": { ...misplaced("has an IPv6 address without brackets", "split at every colon"), isSafe: true },
  "misspelled-role": {
    describe: ({ part }, { role }) => ({
      cause: `has the unknown role \`${part}\``,
      label: `did you mean \`${role}\`?`,
      help: "write `participant` for a voter, which is the default, or `observer`",
    }),
  },
  "invalid-role": {
    describe: ({ part }) => ({
      cause: part.trim() === "" ? "has an empty field after its ports" : `has \`${part}\` in place of a role`,
      label: "expected `participant` or `observer`",
      help: "remove it, or write one of the two roles",
    }),
  },
  "text-after-role": {
    describe: ({ part }) => ({
      cause: `has \`:${part}\` after its role`,
      label: "an address ends with the role",
      help: "remove it, or write `;` instead of `:` if it is the client address",
    }),
    isRejected: ({ has }) => !has("skips-unused-server-fields"),
  },
  "mixed-roles": {
    describe: words(
      "has addresses with different roles",
      "both `participant` and `observer`",
      "state the role only once",
    ),
  },
  "several-servers": {
    describe: words(
      "has the addresses of several servers",
      "expected one server",
      "give each server a line and a number of its own",
    ),
  },
  "no-ports": {
    describe: (_, value) => ({
      cause: value.text.trim() === "" ? "has no value" : "lacks the quorum port or the election port",
      label: "expected HOST:PORT:PORT",
      help: `write the host and both ports, such as ${example(value)}`,
    }),
  },
  "no-election-port": {
    describe: (_, value) => ({
      cause: "has only one port",
      label: "expected HOST:PORT:PORT",
      help: `write the quorum port and the election port, such as ${example(value)}`,
    }),
    isRejected: ({ has, needsElectionPort }) => needsElectionPort || !has("skips-unused-server-fields"),
  },
  "invalid-port": {
    describe: ({ part }) => ({
      cause: part === "" ? "has an empty port" : `has the invalid port \`${part}\``,
      label: "a port is a number from 1 to 65535",
      help: usualForm,
    }),
  },
  "zero-quorum-port": {
    describe: words("has the quorum port 0", "a port is a number from 1 to 65535", usualForm),
    isRejected: never,
    effectIfAccepted: "the other servers can't connect to that server",
  },
  "zero-election-port": {
    describe: words("has the election port 0", "a port is a number from 1 to 65535", usualForm),
    isRejected: ({ has, needsElectionPort }) => needsElectionPort && has("skips-unused-server-fields"),
    effectIfAccepted: "the other servers can't connect to that server",
  },
  "equal-ports": {
    describe: ({ part }) => ({
      cause: `has ${part} as both its quorum port and its election port`,
      label: "the ports must differ",
      help: "use two different ports, such as 2888 and 3888",
    }),
    isRejected: ({ has }) => has("rejects-equal-server-ports"),
    effectIfAccepted: "that server can't listen for followers if it is elected",
  },
  "third-port": {
    describe: ({ part }) => ({
      cause: `has a third port, ${part}`,
      label: "only a role can follow the quorum port and the election port",
      help: "set the client port with `clientPort`, or after a `;` at the end of the line",
    }),
  },
  "unclosed-bracket": {
    describe: words("has `[` without `]`", "unclosed bracket", "write an IPv6 address as in `[2001:db8::1]:2888:3888`"),
  },
  "invalid-host": {
    describe: ({ part }) => ({
      cause: part === "" ? "has no host" : `has the invalid host \`${part}\``,
      label: "expected a host name or an IP address",
      help: usualForm,
    }),
    isRejected: never,
    effectIfAccepted: "the other servers can't connect to that server",
  },
  "invalid-client": {
    describe: ({ part }) => ({
      cause: `has the invalid client address \`${part}\``,
      label: "expected PORT or HOST:PORT after the `;`",
      help: "end the line with a single client address, such as `;2181`",
    }),
  },
  "secure-client-port": {
    describe: ({ part }) => ({
      cause: `has a second client address, \`${part}\``,
      label: "a TLS port in a server line requires a newer version",
      help: "end the line with a single client address, such as `;2181`, and set the TLS port with `secureClientPort`",
    }),
    isRejected: ({ has }) => !has("has-secure-port-in-server-lines"),
  },
};

const tooNew = "requires a newer version";

/** `ensemble-ipv6` reports the versions without IPv6. */
export const newerSyntaxMessages: Readonly<Partial<Record<NewerSyntax, FaultMessage & { readonly startsAt: string }>>> =
  {
    "has-no-client-port-in-server-lines": {
      startsAt: ";",
      cause: "has a client port",
      label: tooNew,
      help: "remove the `;` and what follows it, and set `clientPort`, or upgrade ZooKeeper",
    },
    "has-one-address-per-server": {
      startsAt: "|",
      cause: "has several addresses",
      label: tooNew,
      help: "keep one address, or upgrade ZooKeeper",
    },
  };

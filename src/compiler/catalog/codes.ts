// The diagnostics about invalid values.
import { declare, declareError, fromWords, type Severity } from "../diagnostics/code.ts";
import { agentWith } from "../diagnostics/examples.ts";
import type { ExistingFiles } from "../text/existing-files.ts";
import { didYouMean } from "../diagnostics/wording.ts";
import { spell } from "../diagnostics/spell.ts";

/** ZooKeeper replaces most invalid values with its default. */
function unlessTolerated(files: ExistingFiles, option: string): Severity {
  return files.toleratesInvalid(option) ? "warning" : "error";
}

export const attributeAltered = declare<{ readonly name: string; readonly text: string; readonly advertised: string }>({
  code: "attribute-altered",
  severity: "warning",
  existingFiles: { example: agentWith("attributes", "version:1.10") },
  title: "attribute value parsed as a number",
  why: `If an attribute's value looks like a number, the agent parses it as one: "1.10" becomes 1.1, "007" becomes 7, and "1e3" becomes 1000. A constraint that compares the original string then matches no agents, or the wrong ones.`,
  bad: `
agents on a* { attributes { kernel = "5.10" } }
                                     ^^^^^^ becomes 5.1`,
  good: ["5.10", "v5.10"],
  message: ({ name, text, advertised }) =>
    `the agent parses attribute \`${name}\` as a number and advertises ${advertised} instead of \`${text}\``,
  label: ({ advertised }) => `becomes ${advertised}`,
  help: ({ text }) => `add a letter to keep the value a string, for example \`v${text}\``,
});

export const attributesJoined = declare<{ readonly name: string; readonly meant: string }>({
  code: "attributes-joined",
  severity: "warning",
  existingFiles: { help: "separate the attributes with `;`", example: agentWith("attributes", "rack:r1,disk:ssd") },
  title: "attributes separated by commas",
  why: `The agent splits its attributes at semicolons, and each attribute at its first colon. It reads "rack:r1,disk:ssd" as the single attribute \`rack\` with the value "r1,disk:ssd", so a constraint on either name matches no agent. If the value is meant to contain commas and colons, write it in the section \`attributes { … }\`.`,
  bad: `
agents on a* { attributes = "rack:r1,disk:ssd" }
                            ^^^^^^^^^^^^^^^^^^ separate attributes with \`;\``,
  good: [",", ";"],
  message: ({ name }) =>
    `the agent doesn't split attributes at commas, so they become part of the value of \`${name}\``,
  label: () => "separate attributes with `;`",
  help: ({ meant }) => `write \`${meant}\`; to keep a single attribute, write \`attributes { NAME = … }\``,
});

export const attributesMalformed = declareError<{
  readonly name: string;
  readonly fault: string;
  readonly label: string;
}>({
  code: "attributes-malformed",
  existingFiles: { example: agentWith("attributes", "rack") },
  title: "invalid agent attributes",
  why: `Attributes are passed to the agent as \`name:value\` pairs separated by semicolons. A semicolon, a brace or an unbalanced bracket in a value makes the agent abort at startup. Whitespace is silently dropped. Up to Mesos 0.23, a second colon also makes the agent abort.`,
  bad: `
agents on a* { attributes { rack = "r1;r2" } }
                                   ^^^^^^^ write each attribute as its own setting`,
  good: ['"r1;r2"', "r1"],
  message: ({ name, fault }) => `invalid attribute \`${name}\`: ${fault}`,
  label: ({ label }) => label,
});

export const duplicateValue = declareError<{ readonly key: string; readonly found: string }>({
  code: "duplicate-value",
  existingFiles: { severity: "warning", example: agentWith("containerizers", "mesos,mesos") },
  title: "duplicate value in a list",
  why: `Mesos rejects duplicates in options such as \`isolation\` and \`rate_limits\`, with errors like "Duplicate entries found in --isolation flag", "'--nvidia_gpu_devices' contains duplicates", "Principal … was found in RateLimits configuration already". Older versions load the item twice. Usually, one of the two items was meant to be a different value.`,
  bad: `
cluster c { versions { mesos = 1.11.0-0.9.0 } }
agents on a* { isolation = [cgroups/cpu, disk/du, cgroups/cpu] }
                                                  ^^^^^^^^^^^ duplicate`,
  good: ["disk/du, cgroups/cpu", "cgroups/mem, disk/du"],
  message: ({ key, found }, at) => `${spell(at, key)} lists ${found} twice`,
  label: () => "duplicate",
});

export const emptyValue = declareError<{ readonly key: string }>({
  code: "empty-value",
  existingFiles: { severity: unlessTolerated, example: agentWith("hostname", "") },
  title: "empty value",
  why: `An empty value is rarely intended, and daemons handle it badly. With an empty /etc/mesos/zk, the wrapper script in the packages omits \`--zk\`, and each master elects itself leader without reporting an error. An empty quorum file makes the daemon abort. An empty hostname makes an agent register without a name.`,
  bad: `
agents on a* { hostname = "" }
                          ^^ empty`,
  good: ['""', '"${node.name}.example.com"'],
  message: ({ key }, at) => `${spell(at, key)} is empty`,
  label: () => "empty",
  help: () => "set a value, or remove the setting to use the default",
});

export const fieldMissing = declareError({
  code: "field-missing",
  existingFiles: { example: agentWith("default_container_info", '{ "hostname": "a" }') },
  title: "missing required field",
  why: `Some fields of Mesos' JSON options are required: an ACL needs its subjects and objects, and a fault domain needs a region and a zone. If one is missing, the daemon prints an error such as "Missing required fields" and does not start. \`agent_features\` lists the capabilities of an agent, and since 1.5.0 each version requires some of them.`,
  bad: `
masters on m[1..3] {
  acls = { register_frameworks: [{ principals: { type: ANY } }] }
                                 ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ missing \`roles\`
}`,
  good: ["ANY }", "ANY }, roles: { values: [web] }"],
  ...fromWords,
});

export const fieldUnknown = declareError({
  code: "field-unknown",
  existingFiles: {
    severity: "warning",
    example: agentWith("default_container_info", '{ "type": "MESOS", "volume": [] }'),
  },
  title: "unknown field in a JSON option",
  why: `Mesos silently ignores unknown fields in its JSON options. A misspelled ACL rule has no effect, and because ACLs allow everything that no rule forbids, any principal can do what the rule was meant to prevent. The same applies to misspelled fields of modules and rate limits. The valid fields also depend on the version: for example, \`shutdown_frameworks\` and \`set_quotas\` were removed in 1.3.0.`,
  bad: `
masters on m[1..3] {
  acls = { run_task: [{ principals: { type: NONE }, users: { values: [root] } }] }
           ^^^^^^^^ did you mean \`run_tasks\`?
}`,
  good: ["run_task", "run_tasks"],
  ...fromWords,
});

export const notInEnum = declareError<{
  readonly key: string;
  readonly found: string;
  readonly values: readonly string[];
  /** Set if `values` lists only the closest matches. */
  readonly excerpt?: "nearest";
  readonly nearest: string | undefined;
  /** The versions that support the value: `available since 1.2.0`. */
  readonly elsewhere?: string | undefined;
}>({
  code: "not-in-enum",
  existingFiles: { severity: unlessTolerated, example: agentWith("logging_level", "LOUD") },
  title: "invalid value",
  why: `If an option accepts only a fixed set of values, the daemon fails to start with any other value. The failure is easy to miss, because the init system has often reported a successful start by then.`,
  bad: `
masters on m[1..3] { registry = replicated_lag }
                                ^^^^^^^^^^^^^^ did you mean \`replicated_log\`?`,
  good: ["replicated_lag", "replicated_log"],
  message: ({ key, found }, at) => `invalid value for ${spell(at, key)}: ${found}`,
  label: ({ nearest, elsewhere }) => elsewhere ?? didYouMean(nearest, "invalid value"),
  help: ({ values, excerpt }) =>
    excerpt === "nearest" ? `similar values: ${values.join(", ")}` : `valid values: ${values.join(", ")}`,
});

export const outOfRange = declareError<{ readonly key: string; readonly found: string; readonly range: string }>({
  code: "out-of-range",
  existingFiles: { severity: unlessTolerated, example: agentWith("port", "70000") },
  title: "value out of range",
  why: `Daemons handle out-of-range numbers badly: mesos-master listens on 65535 when started with \`--port=70000\`, and a ZooKeeper client silently turns port 99999 into 34463. mesosc checks each value against the option's intended range.`,
  bad: `
ensemble main on m[1..3] { clientPort = 70000 }
                                        ^^^^^ must be between 0 and 65535`,
  good: ["70000", "2181"],
  message: ({ key, found, range }, at) => `${spell(at, key)} is ${found}, but must be ${range}`,
  label: ({ range }) => `must be ${range}`,
});

export const resourceUnusual = declare<{ readonly name: string; readonly meant: string }>({
  code: "resource-unusual",
  severity: "warning",
  existingFiles: { example: agentWith("resources", "cpu:4") },
  title: "possibly misspelled resource name",
  why: `The predefined Mesos resources are cpus, mem, disk, gpus and ports. An agent treats any other name as a custom resource and offers it to frameworks, which do not request it. The resource you meant is then detected automatically, as if you had not set it: an agent with \`cpu = 4\` on a 32-core host offers cpus:32.`,
  bad: `
agents on a* { resources { cpu = 8 } }
                           ^^^ did you mean \`cpus\`?`,
  good: ["cpu", "cpus"],
  message: ({ name, meant }) => `Mesos does not treat resource \`${name}\` as \`${meant}\``,
  label: ({ meant }) => `did you mean \`${meant}\`?`,
});

export const resourcesMalformed = declareError<{
  readonly name: string;
  readonly fault: string;
  readonly label: string;
  readonly nearest?: string | undefined;
}>({
  code: "resources-malformed",
  existingFiles: {
    help: "resources have the form `cpus:4;mem:8192;ports:[31000-32000]`",
    example: agentWith("resources", "cpus:four"),
  },
  title: "invalid agent resources",
  why: `An agent accepts resources as numbers, as ranges in brackets and as sets in braces, written as \`name:value\` pairs separated by semicolons. With anything else it prints "Failed to determine slave resources" and does not start. An agent also fails to recover if its resources changed since it last ran.`,
  bad: `
agents on a* { resources { cpus = many } }
                                  ^^^^ must be a number`,
  good: ["many", "8  mem = 30GB  ports = [21000..24000]"],
  message: ({ name, fault }) => `invalid resource \`${name}\`: ${fault}`,
  label: ({ label, nearest }) => didYouMean(nearest, label),
  help: ({ name, nearest }) =>
    nearest !== undefined
      ? undefined
      : name.startsWith("ports")
        ? "list ports and ranges, such as `[80, 443, 31000..32000]`"
        : 'use a number, a size, ranges like `[31000..32000]` or a set like `["a", "b"]`; to reserve by role: `{ "*": 4, web: 4 }`',
});

export const unitMissing = declare<{ readonly name: string; readonly amount: string; readonly nearest: string }>({
  code: "unit-missing",
  severity: "warning",
  title: "small amount without a unit",
  why: `Mesos measures \`mem\` and \`disk\` in megabytes. An agent with \`mem = 30\` starts and registers, but offers 30 MB, so tasks stay pending indefinitely. mesosc warns about plain numbers below 256 for \`mem\`, and below 1000 for \`disk\`.`,
  bad: `
agents on a* { resources { mem = 30 } }
                                 ^^ did you mean \`30GB\`?`,
  good: ["30", "30GB"],
  message: ({ name, amount }) => `\`${name} = ${amount}\` is only ${amount} megabytes`,
  label: ({ nearest }) => didYouMean(nearest, undefined),
  help: ({ amount }) => `if you mean megabytes, write \`${amount}MB\``,
});

export const wrongType = declareError<{
  readonly key: string;
  readonly expected: string;
  readonly found: string;
  readonly hint?: string;
}>({
  code: "wrong-type",
  existingFiles: { severity: unlessTolerated, help: false, example: agentWith("ip", "agent1") },
  title: "type mismatch",
  why: `mesosc checks each value against the type that the daemon expects. A daemon that receives an invalid number either fails to start or silently uses the part that it can parse: mesos-master parses both \`2.5\` and \`2x\` as a quorum of 2.`,
  bad: `
ensemble main on m[1..3] { clientPort = http }
                                        ^^^^ expected a port number`,
  good: ["http", "2181"],
  message: ({ key, expected, found }, at) => `expected ${expected} for ${spell(at, key)}, found ${found}`,
  label: ({ expected }) => `expected ${expected.replace(/ such as .*?(?=, or |$)/, "")}`,
  help: ({ hint }) => hint,
});

const labels = {
  scheme: "must start with `zk://`",
  "no-servers": "no servers",
  "empty-server": "missing server",
  "missing-port": "add the client port, `:2181`",
  "bad-port": "must be between 1 and 65535",
  "peer-port": "must be the client port, usually 2181",
  blank: "remove the whitespace",
  "second-scheme": "remove this",
  "hosts-scheme": "expected host:port",
  "hosts-credentials": "remove the credentials",
  "misplaced-credentials": "expected zk://user:password@host:port,…/path",
  "stray-colon": "expected host:port, or user:password@",
  "incomplete-credentials": "expected user:password before the `@`",
  "slash-in-credentials": "the credentials contain `/`",
  "ensemble-in-url": "remove this",
  "path-per-server": "everything from here on is read as the path",
  "double-slash": "use a single `/`",
  brackets: "remove the brackets, or use a host name",
};

/** Placeholder for a string that may contain a password. */
export const withheld = "…";

export type ZkFault = keyof typeof labels;

const messages: Readonly<Record<ZkFault, (text: string) => string>> = {
  scheme: (text) =>
    `${text === withheld ? "the value" : `\`${text}\``} is not a ZooKeeper URL: it must start with \`zk://\``,
  "no-servers": () => "the ZooKeeper URL has no servers",
  "empty-server": () => "the ZooKeeper URL has an extra comma",
  "missing-port": (text) =>
    `${text === withheld ? "a server" : `\`${text}\``} has no port, and ZooKeeper clients require one`,
  "bad-port": (text) => `\`${text}\` is not a valid port`,
  "peer-port": (text) => `${text} is not ZooKeeper's client port`,
  blank: () => "the ZooKeeper URL contains whitespace",
  "second-scheme": () => "`zk://` is repeated: write it once, at the start",
  "hosts-scheme": (text) => `expected a list of host:port without \`zk://\` or a path, found \`${text}\``,
  "hosts-credentials": () => "expected a list of host:port, which cannot contain credentials",
  "misplaced-credentials": () => "the credentials in the ZooKeeper URL are repeated or contain `/`",
  "stray-colon": () => "a `:` is followed by neither a port nor a password that ends with `@`",
  "incomplete-credentials": () => "the ZooKeeper credentials lack the user or the password",
  "slash-in-credentials": () =>
    "the ZooKeeper credentials contain `/`, which the daemon reads as the start of the path",
  "ensemble-in-url": (text) => `\`${text}\` is an ensemble, but \`zk://\` must be followed by servers`,
  "path-per-server": () => "the path is repeated: write it once, after the last server",
  "double-slash": () => "the path of the ZooKeeper URL has an empty segment",
  brackets: (text) => `ZooKeeper clients cannot use \`${text}\`: they treat an address in brackets as a host name`,
};

export const zkMalformed = declareError<{
  readonly fault: ZkFault;
  readonly text: string;
  /** The name of the setting. */
  readonly key?: string;
  /** How many other servers in the URL have the same problem. */
  readonly more?: number;
  /** The credentials of the value, from `showCredentials`, so that the help keeps them. */
  readonly credentials?: string | undefined;
}>({
  code: "zk-malformed",
  existingFiles: {
    help: "a ZooKeeper URL has the form `zk://host:2181,host:2181,host:2181/path`",
    example: agentWith("master", "zk://z1,z2,z3/mesos"),
  },
  title: "invalid ZooKeeper URL",
  why: `Mesos validates only the scheme and the path of a ZooKeeper URL. If a server has no port, the daemon runs for ten minutes without a leader and then aborts. Ports 3888 and 5050 accept connections but do not serve ZooKeeper clients. An extra comma or path becomes part of a znode's name, and the master then elects itself under a different path from the other masters.`,
  bad: `
masters on m[1..3] { zk = zk://10.0.0.1:2181,10.0.0.2,10.0.0.3:2181/mesos }
                                             ^^^^^^^^ add the client port, \`:2181\``,
  good: "masters on m[1..3] { zk = main/mesos }",
  message({ fault, text, more = 0 }) {
    return `${messages[fault](text)}${more === 0 ? "" : `; ${more} more ${more === 1 ? "has" : "have"} the same problem`}`;
  },
  label: ({ fault }) => labels[fault],
  help({ fault, key, text, credentials }) {
    const write = (value: string): string => `write \`${key === "master" ? "master" : "zk"} = ${value}\``;
    if (key === "servers") return 'list the servers one by one: `servers = ["host:2181", …]`';
    if (text.startsWith("file://"))
      return 'write the URL as `secret("env:NAME")`, and mesosc passes it to Mesos in a file';
    if (fault === "ensemble-in-url") return "remove `zk://`, and mesosc generates the URL from the ensemble's servers";
    if (fault === "slash-in-credentials") return "use a user and a password without `/`";
    if (fault === "incomplete-credentials")
      return `${write(`"USER:\${password}@${text}"`)}; a secret that stands for both must contain \`user:password\``;
    const reference = credentials === undefined ? "ENSEMBLE/PATH" : `"${credentials}@ENSEMBLE/PATH"`;
    return `${write(reference)}, and mesosc generates the same URL on every node`;
  },
});

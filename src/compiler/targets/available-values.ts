// The names that manifests and templates can refer to.
import { templateLimitNames, type LimitName } from "./service-limits.ts";

/**
 * The values that a file's `view` can pass to its template, in addition to `setting:NAME` and `secret-file:NAME`. Each
 * list maps to the field names of its items; all other values are strings. src/compiler/generate/daemon-view.ts
 * computes them.
 */
export const viewShapes: Readonly<Record<string, readonly string[] | undefined>> = {
  "cluster.name": undefined,
  "node.name": undefined,
  "node.address": undefined,
  prefix: undefined,
  release: undefined,
  "role.name": undefined,
  "service.name": undefined,
  "service.user": undefined,
  "service.open_files": undefined,
  "given.open_files": undefined,
  "given.stop_timeout": undefined,
  "jvm.arguments": undefined,
  // `jvm.arguments` in two parts: `-Xmx1g`, and the rest.
  "jvm.memory": undefined,
  "jvm.options": undefined,
  // `jvm.arguments`, each quoted separately.
  "jvm.words": ["word"],
  // The installation, for a packaging with `launch`.
  "launch.classpath": undefined,
  "launch.main_class": undefined,
  "launch.jar": undefined,
  "launch.config_file": undefined,
  "launch.working_directory": undefined,
  environment: ["name", "value"],
  settings: ["name", "value", "bare", "environment"],
  properties: ["name", "value"],
  servers: ["id", "host", "clientPort", "peerPort", "electionPort", "observer", "suffix"],
  "member.id": undefined,
};

export const viewPaths: readonly string[] = Object.keys(viewShapes);

const serviceVariables = [
  "name",
  "description",
  "program",
  "command",
  "commandArguments",
  "user",
  "userArgument",
  "userGroupArgument",
  "switchesUser",
  "createsUser",
  "workingDirectory",
  "workingDirectoryArgument",
  "makesWorkingDirectory",
  "environmentFile",
  "environment",
  "directories",
  "logDirectories",
  "guard",
  "firewallGuard",
  "requiredMounts",
  "preparesAsRoot",
  "after",
  "needs",
  "restarts",
  "restartsAlways",
  "restartsOnFailure",
  ...templateLimitNames,
  "killsGroup",
  "successStatus",
  "unitLines",
  "serviceLines",
  "installLines",
  "onRedHat",
  "usesNewline",
  "order",
  "stopOrder",
] as const;

/**
 * The values that init system templates can use, in addition to the platform's `facts`.
 * src/compiler/generate/service-view.ts computes them.
 */
export const serviceNames: readonly string[] = serviceVariables;

/** The names in `serviceNames` other than the limits. */
export type ServiceVariable = Exclude<(typeof serviceVariables)[number], LimitName>;

/** The values that client templates can use. src/operations/clients/connection-settings.ts computes them. */
export const clientNames: readonly string[] = [
  "addresses",
  "connectString",
  "semicolonConnectString",
  "path",
  "servers",
  "servers[].host",
  "servers[].port",
  "tls",
  "login",
  "user",
  "maxBuffer",
  "servers[].address",
  "sessionTimeout",
  "sessionTimeoutSeconds",
  "certificate",
  "subject",
  "kerberos",
  "kerberosOptions",
  "kerberosOptions[].number",
  "kerberosOptions[].option",
  "digest",
  "acl",
  "jaas",
  "jaasFile",
  "keytab",
  "trustStore",
  "keyStore",
  "pkcs12TrustStore",
  "pkcs12KeyStore",
  "javaOptions",
  "javaOptions[]",
  "javaOptionsWithoutTls",
  "javaOptionsWithoutTls[]",
  "comment.path",
  "comment.pathPrefixes",
  "comment.pathPrefixes[]",
  "comment.user",
  "shell.connectString",
  "xml.addresses",
  "xml.path",
];

/**
 * Placeholders in paths and commands, in addition to `{setting:NAME}`. src/compiler/generate/placeholders.ts expands
 * them.
 */
export const placeholders: readonly string[] = [
  "service",
  "instance",
  "node",
  "ipv4",
  "libmesos",
  "release",
  "prefix",
  "role",
  "user",
  "option",
  "executable",
  "config_file",
];

/** The names in curly braces. */
export function placeholdersIn(text: string): string[] {
  return [...text.matchAll(/\{([^{}]*)\}/g)].map((match) => match[1] ?? "");
}

/** `NAME` for `setting:NAME`; undefined for other names. */
export function settingNamed(name: string): string | undefined {
  return after("setting:", name);
}

/** `NAME` for `secret-file:NAME`: the `file://` URL from which the daemon reads the setting if it is a secret. */
export function secretFileNamed(name: string): string | undefined {
  return after("secret-file:", name);
}

function after(prefix: string, name: string): string | undefined {
  return name.startsWith(prefix) ? name.slice(prefix.length) : undefined;
}

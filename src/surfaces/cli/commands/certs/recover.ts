// `mesosc certs --recover`: fetches the deployed keys and passwords from the hosts, after the checkout has lost them.
import { dirname, join, relative, resolve, sep } from "node:path";
import type { Analysis } from "../../../../compiler/analysis.ts";
import { escapeControls } from "../../../../compiler/diagnostics/escape-controls.ts";
import { formatList } from "../../../../compiler/diagnostics/wording.ts";
import { createKey, digestWith, readKey, saveAliases, secretDigests } from "../../../../compiler/emit/digest.ts";
import { prepareSecretsDirectory, writeSecretFile } from "../../../../compiler/emit/secrets-directory.ts";
import { readState, requireCluster, type OutputLocation } from "../../../../compiler/emit/state-file.ts";
import { isInside, pathExists } from "../../../../compiler/emit/system.ts";
import { createCache } from "../../../../compiler/generate/generate.ts";
import { quoteShell } from "../../../../compiler/generate/quote/shell.ts";
import { joinNames } from "../../../../compiler/link/names/collapse-ranges.ts";
import type { CheckedCluster } from "../../../../compiler/model/cluster.ts";
import { defaultOutputDirectory } from "../../../../compiler/workspace/workspace.ts";
import {
  readHostSecrets,
  requestFor,
  scriptFor,
  type KnownDigest,
  type HostSecrets,
} from "../../../../operations/certs/host-secrets.ts";
import { matchSecrets, type SecretValues } from "../../../../operations/certs/match-secrets.ts";
import type { DeployedFile } from "../../../../operations/certs/restore-deployed.ts";
import { groupBy } from "../../../../support/group-by.ts";
import { Secret, secretsDirectory } from "../../../../support/secret.ts";
import { analyzeFile, diskWithoutPem } from "../../analyze-files.ts";
import { single, type Flags } from "../../flags.ts";
import { sshSettings } from "../../ssh-flags.ts";
import {
  rootHelp,
  rootRequired,
  runOverSsh,
  scriptOn,
  type RemoteResult,
} from "../../../../operations/ssh/run-scripts.ts";
import { lastLine } from "../../../../operations/ssh/failure.ts";
import { locationOf } from "../../../../compiler/output/output-location.ts";
import { unignoredSecretsNote } from "../../output/unignored-secrets.ts";
import type { CliContext } from "../../../../compiler/cli-context.ts";
import { saveKey } from "../../../../operations/state/update-state.ts";
import { createFiles } from "../../../../readers/hosts/stores/create-files.ts";

export interface RecoveryRequest {
  readonly cli: CliContext;
  readonly file: string;
  readonly flags: Flags;
  readonly analysis: Analysis;
  readonly cluster: CheckedCluster;
}

export interface Recovery {
  /** For the certificate directory. */
  readonly stores: readonly DeployedFile[];
  readonly notes: readonly string[];
  /** The hosts that couldn't be read. */
  readonly failures: readonly string[];
  /** The passwords that are still missing. */
  readonly problems: readonly string[];
}

/** Saves the passwords and the digest key. Changes no host. */
export async function recover(request: RecoveryRequest): Promise<Recovery> {
  const { cli, file, flags, cluster } = request;
  const output = locationOf(cli, single(flags, "output") ?? join(dirname(file), defaultOutputDirectory), file);
  requireCluster(readState(output), output.shown, cluster.name);
  const { hosts, failures } = await readHosts(request);
  const stores = hosts.flatMap((host) => host.stores);
  const digests = hosts.flatMap((host) => host.digests);
  if (digests.length > 0) translateDigests(output, digests);
  const { notes, problems } = await recoverPasswords(
    request,
    hosts.flatMap((host) => host.files),
  );
  const nodes = hosts.filter((host) => host.stores.length > 0).map(({ name }) => name);
  const keys = nodes.length === 0 ? [] : [`Fetched the deployed keys of ${joinNames(nodes)}.`];
  return { stores, notes: [...keys, ...notes], failures, problems };
}

async function readHosts({ cli, flags, cluster }: RecoveryRequest) {
  const cache = createCache();
  const requests = cluster.nodes
    .map((node) => requestFor(cluster, node, cache))
    .filter(({ files }) => files.length > 0);
  const requireRoot = `[ "$(id -u)" = 0 ] || { echo 'only root can read the deployed secrets' >&2; exit ${rootRequired}; }`;
  const scripts = requests.map((each) => scriptOn(each.node, "bash", `${requireRoot}\n${scriptFor(each)}`));
  const results = await runOverSsh(scripts, sshSettings(flags, cli, cluster), cli, "Reading hosts");
  const hosts: (HostSecrets & { readonly name: string })[] = [];
  const failed: { readonly name: string; readonly reason: string }[] = [];
  for (const [index, result] of results.entries()) {
    const [request, { name }] = [requests[index], result];
    const hasOutput = request !== undefined && result.kind === "output" && result.exitCode === 0;
    const found = hasOutput ? readHostSecrets(request, result.stdout.toString(), cluster.name) : reasonOf(result);
    if (typeof found === "string") failed.push({ name, reason: found });
    else hosts.push({ ...found, name });
  }
  const failures = [...groupBy(failed, ({ reason }) => reason)].map(
    ([reason, same]) => `cannot read ${joinNames(same.map(({ name }) => name))}: ${reason}`,
  );
  return { hosts, failures };
}

function reasonOf(result: RemoteResult): string {
  if (result.kind === "failure") return [result.reason, ...(result.help === undefined ? [] : [result.help])].join("; ");
  const reason = lastLine(result.stderr) ?? `the script exited with ${result.exitCode}`;
  return result.exitCode === rootRequired ? `${reason}; ${rootHelp}` : reason;
}

/**
 * The hosts' records, which describe what is deployed, have a digest in place of each secret, and its key may have been lost.
 * This saves an alias from each such digest to that of the same secret with the current key, so that plans can compare the
 * secrets again.
 */
function translateDigests(output: OutputLocation, digests: readonly KnownDigest[]): void {
  const key = readKey(output) ?? createKey();
  const digestOf = secretDigests(digestWith(key));
  const pairs = digests.map(([digest, value]) => [digest, value.digestWith(digestOf).digest] as const);
  // A digest is `FINGERPRINT:HASH`. If the fingerprint of its key is that of the current key, it needs no alias.
  const aliases = pairs.filter(([from, to]) => from.split(":")[0] !== to.split(":")[0]);
  saveKey(output, key);
  saveAliases(output, Object.fromEntries(aliases));
}

/**
 * Finds the value of each missing secret in the hosts' deployed files, and saves it: at its path, or for a variable, in
 * secrets/env-NAME.
 */
async function recoverPasswords(request: RecoveryRequest, files: HostSecrets["files"]) {
  const { cli, file, flags, analysis, cluster } = request;
  const { folder } = cli;
  const home = resolve(folder, dirname(file), secretsDirectory);
  // These files are recovered with the certificates, as `stores`.
  const isIssuedFile = (name: string): boolean =>
    /\/(?:ca|nodes\/[^/]+)\.pem$/.test(name) && name.includes(`${cluster.certificates.directory}/`);
  const missing = new Map(
    analysis.missingSecrets
      .filter(({ name }) => !isIssuedFile(name))
      .map(({ name, diagnostic }) => {
        const rest = name.replace(/^\w+:/, "");
        const variable = name.startsWith("env:") ? rest : undefined;
        const path = variable === undefined ? analysis.host.resolvePath?.(rest, diagnostic.span.source) : undefined;
        return [name, { variable, path: path ?? join(home, `env-${rest.replaceAll(/\W/g, "_")}`) }] as const;
      }),
  );
  // A deployed value is quoted for its file. `matchSecrets` tries ways to unquote it, and keeps the one with which the cluster
  // generates the same line again. Without a PEM reader, the checks of certificate files can't fail that analysis.
  const analyzeWith = async (values: SecretValues): Promise<CheckedCluster | undefined> => {
    const given = [...missing]
      .filter(([name]) => values.has(name))
      .map(([name, each]) => ({ ...each, value: values.get(name) }));
    const variables = Object.fromEntries(given.map(({ variable = "", value }) => [variable, value]));
    const disk = diskWithoutPem();
    const text = (path: string): string => given.find((each) => each.path === path)?.value ?? disk.text(path);
    const environment = { ...cli.environment, ...variables };
    return (
      await analyzeFile({ ...cli, environment }, file, flags, { disk: { ...disk, text }, acceptsAssumptions: true })
    ).checked;
  };
  const found = await matchSecrets(files, analyzeWith);
  const [notes, problems, saved]: [string[], string[], string[]] = [[], [], []];
  for (const [name, { variable, path }] of missing) {
    const [value, ...others] = found.get(name) ?? [];
    const shown = relative(folder, path);
    if (value === undefined) problems.push(`${name} wasn't found on the hosts: restore it, or choose a new value`);
    else if (others.length > 0)
      problems.push(`${name} differs between the hosts, as after an interrupted change: choose a value`);
    else if (variable !== undefined) {
      writeSecretFile(path, `${value}\n`);
      notes.push(`Recovered ${name}. To set it, run: export ${variable}="$(cat ${quoteShell(shown)})"`);
    } else if (pathExists(path))
      problems.push(`${shown} is empty or unreadable: remove it, and run this command again`);
    else {
      if (isInside(home, path)) prepareSecretsDirectory(home, [relative(home, path)]);
      const directory = dirname(isInside(home, path) ? home : path);
      // Reading a secret removes one final newline.
      const content = new Secret(`${value}\n`);
      createFiles(directory, [{ path: relative(directory, path).replaceAll(sep, "/"), content }]);
      saved.push(shown);
    }
  }
  if (saved.length > 0) notes.unshift(`Recovered ${formatList(saved)}.`);
  const warning = unignoredSecretsNote(folder, saved, formatList(saved)).trimEnd();
  return { notes: warning === "" ? notes : [...notes, warning], problems };
}

export function printRecovery({ notes, failures, problems }: Recovery): string {
  const errors = [...failures, ...problems].map((line) => `error: ${line}`);
  const again = failures.length > 0 ? ["Correct that, and run the same command again."] : [];
  const lines = [...notes, ...errors, ...again];
  return (lines.length > 0 ? lines : ["The hosts have no secret that is missing here."])
    .map((line) => `${escapeControls(line)}\n`)
    .join("");
}

// `mesosc backups`: lists the archives on the hosts, or takes one, through the operator's `ssh`.
import { joinNames } from "../../../compiler/link/names/collapse-ranges.ts";
import { backupScript, backupScriptPath } from "../../../compiler/generate/backup.ts";
import { installationOf, type Installation } from "../../../compiler/generate/installation.ts";
import { quoteShell } from "../../../compiler/generate/quote/shell.ts";
import { backupOf } from "../../../compiler/model/backup.ts";
import { membersOn, type CheckedCluster } from "../../../compiler/model/cluster.ts";
import { backupsJson, type ListedService } from "../../../operations/backup/backups-json.ts";
import { parseListing, type BackupListing, type UnknownListing } from "../../../operations/backup/listing.ts";
import { withoutSharedArchives } from "../../../operations/backup/shared-archives.ts";
import { printBackups } from "../../../operations/backup/print-backups.ts";
import { groupBy } from "../../../support/group-by.ts";
import { ifKnown } from "../../../support/secret.ts";
import { analyzeWithoutCertificates, checkedOrReported } from "../analyze-files.ts";
import { withExamples, type CliCommand } from "../command.ts";
import { formatFlag, repeated, single, withClusterFlags } from "../flags.ts";
import { clusterFileHelp, onlyClusterFile } from "../input-files.ts";
import { selectedNodes } from "../node-selection.ts";
import { UsageError, type ExitCode, type CliContext } from "../../../compiler/cli-context.ts";
import { takeBackup, type Attempt } from "../../../operations/ssh/take-backups.ts";
import { openSessions } from "../../../operations/ssh/sessions.ts";
import { escapeControls } from "../../../compiler/diagnostics/escape-controls.ts";
import { sshSettings, withSshFlags } from "../ssh-flags.ts";
import type { SshSettings } from "../../../operations/ssh/settings.ts";
import {
  rootHelp,
  rootRequired,
  runOverSsh,
  scriptOn,
  type RemoteResult,
  type RemoteScript,
} from "../../../operations/ssh/run-scripts.ts";
import { lastLine } from "../../../operations/ssh/failure.ts";

export const backups: CliCommand = {
  name: "backups",
  summary: "List the backups on the hosts, over SSH.",
  configure(command) {
    command
      .argument("[file]", clusterFileHelp)
      .option("--take", "first take a verified backup of each ensemble")
      .addOption(formatFlag("text", "json"));
    withSshFlags(command);
    withClusterFlags(command, "--node <selector>");
    withExamples(command, {
      "mesosc backups cluster.mesos --sudo": "list the archives as NODE:PATH, for `mesosc restore`",
      "mesosc backups cluster.mesos --sudo --take": "take a backup now",
      "mesosc backups cluster.mesos --sudo --node zk1": "list one server's archives",
    });
  },
  async run(cli, { operands: [file = onlyClusterFile(cli.folder)], flags }): Promise<ExitCode> {
    const analysis = await analyzeWithoutCertificates(cli, file, flags);
    const cluster = checkedOrReported(cli, analysis);
    if (cluster === undefined) return 2;
    const ssh = sshSettings(flags, cli, cluster);
    const installations = servicesWithBackups(cluster, selectedNodes(repeated(flags, "node"), analysis));
    const hasFailed = flags["take"] === true && !(await takeAll(installations, ssh, cli));
    const results = await runOverSsh(installations.map(listScript), ssh, cli, "Listing backups");
    const services = installations.flatMap((each, index) => (results[index] ? listed(each, results[index], ssh) : []));

    const unselected = new Set(cluster.nodes.map(({ name }) => name));
    for (const { member } of installations) unselected.delete(member.node.name);
    const json = backupsJson(cluster.name, withoutSharedArchives(services, unselected));
    const isJson = single(flags, "format") === "json";
    cli.stdout.write(isJson ? `${JSON.stringify(json, undefined, 2)}\n` : printBackups(json, cli.stdout.palette));
    for (const [help, alike] of groupBy(services, (each) => each.help)) {
      const nodes = joinNames([...new Set(alike.map(({ node }) => node))]);
      cli.stderr.write(`cannot list the backups of ${nodes}: ${help}\n`);
    }
    return hasFailed || services.some(({ listing }) => "unknown" in listing) ? 1 : 0;
  },
};

/** Returns whether each ensemble has a new verified backup. A master can only be backed up while it is stopped. */
async function takeAll(installations: readonly Installation[], ssh: SshSettings, cli: CliContext): Promise<boolean> {
  const servers = installations.filter(({ member }) => member.role.kind === "ensemble");
  if (servers.length === 0) throw new UsageError("--take: the selected nodes have no ZooKeeper server");
  const sessions = openSessions(ssh, cli);
  let isComplete = true;
  try {
    for (const [{ name }, own] of groupBy(servers, ({ member }) => member.role)) {
      const attempts = await takeBackup(own, sessions);
      for (const attempt of attempts) cli.stderr.write(`${escapeControls(describeAttempt(name, attempt))}\n`);
      isComplete &&= attempts.some(({ problem, disagrees }) => problem === undefined || disagrees);
    }
  } finally {
    await sessions.close();
  }
  return isComplete;
}

function describeAttempt(ensemble: string, { node, archive, problem, disagrees }: Attempt): string {
  if (problem === undefined) return `Saved and verified ${archive}`;
  return disagrees ? `Saved ${archive}: ${problem}` : `cannot back up ${ensemble} on ${node}: ${problem}`;
}

/** Never empty. */
function servicesWithBackups(cluster: CheckedCluster, nodes: ReadonlySet<string> | undefined): readonly Installation[] {
  const members = cluster.nodes
    .filter(({ name }) => nodes?.has(name) ?? true)
    .flatMap((node) => membersOn(cluster, node))
    .filter((member) => backupOf(member, cluster) !== undefined);
  if (members.length > 0) return members.map((member) => installationOf(cluster, member));
  throw new UsageError(
    nodes === undefined ? `cluster ${cluster.name} takes no backups` : "the selected nodes take no backups",
    "add a `backup` section to the ensemble; `mesosc explain backup` has an example",
  );
}

/**
 * Prefers the host's own script, which has the deployed settings. A reinstalled host can have archives but no script, so it
 * runs the generated one, unless that contains a secret.
 */
function listScript(installation: Installation): RemoteScript {
  const { member, layout } = installation;
  const path = quoteShell(backupScriptPath(layout.service.name));
  const generated = ifKnown(() => backupScript(installation));
  const fallback = typeof generated === "string" ? generated : "echo 'error=the host has no backup script'";
  const script = `[ "$(id -u)" = 0 ] || { echo 'error=only root can read the archives'; exit ${rootRequired}; }
export MESOSC_BACKUP_NODES=all
[ ! -e ${path} ] || exec bash ${path} list
set -- list
${fallback}`;
  return scriptOn(member.node, "bash", script);
}

function listed(
  { member, layout }: Installation,
  result: RemoteResult,
  { sudo }: SshSettings,
): ListedService & { readonly help: string | undefined } {
  const listing = listingIn(result);
  const needsRoot = result.kind === "output" && result.exitCode === rootRequired && !sudo;
  return {
    node: member.node.name,
    service: layout.service.name,
    role: member.role.name,
    isScheduled: member.backup !== undefined,
    listing,
    help: result.kind === "failure" ? result.help : needsRoot ? rootHelp : undefined,
  };
}

function listingIn(result: RemoteResult): BackupListing | UnknownListing {
  if (result.kind === "failure") return { unknown: result.reason };
  const { name, stdout, stderr, exitCode } = result;
  const failure =
    exitCode === 0 ? "" : `error=the backup script failed: ${lastLine(stderr) ?? `exit code ${exitCode}`}`;
  return parseListing(name, `${stdout.toString()}\n\n${failure}`);
}

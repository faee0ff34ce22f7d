// `mesosc certs`: issues, renews and lists the certificates that `tls = true` requires.
import { Option } from "commander";
import { dirname, isAbsolute, relative, resolve } from "node:path";
import { printProblems } from "../../../../compiler/emit/problem.ts";
import { defaultOutputDirectory } from "../../../../compiler/workspace/workspace.ts";
import { certsJson, needsAction, printCertificates, printNextSteps } from "../../../../operations/certs/print-certs.ts";
import { analyzeWithoutCertificates, checkedOrReported } from "../../analyze-files.ts";
import { readCertsFlags, splitClusterFile } from "./certs-flags.ts";
import { withExamples, type CliCommand } from "../../command.ts";
import { formatFlag, sharedFlag, single, withClusterFlags } from "../../flags.ts";
import { clusterFileHelp, onlyClusterFile } from "../../input-files.ts";
import { rejectSshFlags, withSshFlags } from "../../ssh-flags.ts";
import { UsageError, type ExitCode } from "../../../../compiler/cli-context.ts";
import { printRecovery, recover } from "./recover.ts";

export const certs: CliCommand = {
  name: "certs",
  summary: "Issue, renew and list the cluster's TLS certificates.",
  configure(command) {
    const check = sharedFlag("--check");
    command
      .argument("[file]", clusterFileHelp)
      .addOption(check.conflicts(["renew", "newCa", "pkcs12", "accept", "subject", "recover"]))
      .option("--renew [name...]", "replace the keys and certificates of these nodes or clients (default: all)")
      .option("--new-ca", "replace the CA and all certificates")
      .option("--recover", "fetch lost keys and passwords from the hosts, over SSH, and update the state file")
      .option("--pkcs12 [client...]", "also keep PKCS#12 stores for these clients (default: all)")
      .addOption(
        new Option("--accept <file...>", "install signed certificates from files or directories").conflicts("renew"),
      )
      .option("--subject <name>", "attributes for signing requests, such as /C=DE/O=Example")
      .addOption(formatFlag("text", "json"));
    withSshFlags(command);
    withClusterFlags(command, "-o, --output <dir>");
    withExamples(command, {
      "mesosc certs cluster.mesos": "issue missing and expiring certificates",
      "mesosc certs cluster.mesos --check": "check them in CI, without private keys",
      "mesosc certs cluster.mesos --renew zk1": "replace one node's key and certificate",
      "mesosc certs cluster.mesos --recover": "continue from a fresh clone, after losing the keys",
      "mesosc certs cluster.mesos --accept signed/": "install certificates from a company's CA",
    });
  },
  async run(cli, call): Promise<ExitCode> {
    const { stdout, stderr, folder } = cli;
    const { file = onlyClusterFile(folder), flags } = splitClusterFile(call);
    const analysis = await analyzeWithoutCertificates(cli, file, flags);
    const cluster = checkedOrReported(cli, analysis);
    if (cluster === undefined) return 1;
    const { directory, root } = cluster.certificates;
    const options = readCertsFlags(flags, cluster, folder);
    const isRecovery = flags["recover"] === true;
    if (!isRecovery) rejectSshFlags(flags, "--recover");
    if (!isRecovery && "output" in flags) throw new UsageError("--output requires --recover", "remove --output");
    const recovery = isRecovery ? await recover({ cli, file, flags, analysis, cluster }) : undefined;
    if (recovery !== undefined) stderr.write(printRecovery(recovery));
    const isIncomplete = recovery !== undefined && recovery.failures.length + recovery.problems.length > 0;
    const hasFailed = recovery !== undefined && recovery.failures.length > 0;
    if (hasFailed && recovery.stores.length === 0) return 1;
    const now = Date.now();
    // The build keeps this module out of the other commands' bundle.
    const { runCerts } = await import("../../../../operations/certs/run-certs.ts");
    const report = await runCerts(cluster, {
      ...options,
      // A rotation needs the keys of all hosts, and repeating the command would replace the CA twice.
      newCa: options.newCa && !hasFailed,
      deployed: recovery?.stores,
      now,
      displayPath: isAbsolute(directory) ? root : relative(folder, root) || root,
      output: resolve(folder, dirname(file), defaultOutputDirectory),
      progress(done, total) {
        if (done % 100 === 0) stderr.write(`prepared ${done} of ${total}\n`);
      },
    });
    if (single(flags, "format") === "json") stdout.write(`${JSON.stringify(certsJson(report), undefined, 2)}\n`);
    else {
      stdout.write(printCertificates(report, now, stdout.palette));
      const problems = report.problems.map((each) => ({ ...each, help: each.help ?? undefined }));
      const mode = options.check ? "check" : isRecovery && !hasFailed ? "recover" : "update";
      const notes = [printProblems(problems, stderr.palette), printNextSteps(report, mode)];
      stderr.write((report.certificates.length > 0 ? "\n" : "") + notes.filter(Boolean).join("\n"));
    }
    const isOutdated = report.trust === "outdated" || report.certificates.some(needsAction);
    return report.problems.length > 0 || isIncomplete || (options.check && isOutdated) ? 1 : 0;
  },
};

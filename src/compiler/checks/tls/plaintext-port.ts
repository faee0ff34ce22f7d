// plaintext-port: an ensemble with `tls = true` that still accepts unencrypted connections.
import { advise, either } from "../../diagnostics/advice.ts";
import { formatList } from "../../diagnostics/wording.ts";
import { featureOf, settingOf, type Member } from "../../model/cluster.ts";
import { featureLimit } from "../../model/conditions.ts";
import { plaintextUses } from "../../model/tls/plaintext-port.ts";
import { declareEnsembleCheck } from "../check.ts";
import { firewallAdvice } from "../network/firewall-advice.ts";
import { exampleIssuedFiles } from "./example-certificate.ts";

export default declareEnsembleCheck({
  code: "plaintext-port",
  severity: "information",
  rank: "security",
  // The problem is in how mesosc installs the daemon or writes its files.
  existingFiles: false,
  title: "plaintext port next to the TLS port",
  why: `With \`tls = true\`, an ensemble closes its plaintext port unless something in the cluster file requires it. The ZooKeeper client in Mesos and its frameworks doesn't support TLS, and neither do older versions of many other products.

Connections to the plaintext port are not encrypted and require no certificate, but they reach the same data. Restrict the port with a firewall. With \`firewall = nftables\`, only \`mesosc check\` and editors show this diagnostic. To accept the port, allow it.`,
  bad: `
cluster c { os = debian12 }
ensemble main on m[1..3] { tls = true }
                           ^^^ not for all clients`,
  good: ["tls = true }", "tls = true }  # mesosc: allow plaintext-port only the masters can reach it"],
  context: { otherFiles: exampleIssuedFiles },
  *checkEnsemble(ensemble, cluster) {
    const open = ensemble.members.filter(keepsPort);
    const member = open.find(hasDerivedPort) ?? open[0];
    const span = member && featureOf(member, "tls")?.span;
    if (member === undefined || span === undefined) return;
    const uses = plaintextUses(ensemble, cluster);
    if (uses.length === 0) return;
    const port = settingOf(member, "clientPort")?.text ?? "";
    const isRestricted = open.every(({ node }) => node.firewall !== undefined);
    const firewall = isRestricted ? undefined : firewallAdvice(cluster);
    yield {
      span,
      rank: isRestricted ? "suggestion" : undefined,
      isExplicit: !hasDerivedPort(member),
      message: `ensemble ${ensemble.name} keeps plaintext port ${port} for ${formatList(uses.map(({ title }) => title))}`,
      label: "not for all clients",
      help: either(
        [
          isRestricted ? "the firewall restricts the port" : firewall && advise`to restrict the port, ${firewall}`,
          "to accept it, add `# mesosc: allow plaintext-port`, followed by your reason",
        ],
        firewall === undefined ? "; " : ";\n",
      ),
      related: uses.slice(0, 3).map((use) => ({ span: use.span, message: use.why })),
    };
  },
});

function keepsPort(member: Member): boolean {
  const port = settingOf(member, "clientPort");
  return port !== undefined && port.text !== "0" && featureLimit(member, "tls") === undefined;
}

function hasDerivedPort(member: Member): boolean {
  return settingOf(member, "clientPort")?.origin.kind === "derived";
}

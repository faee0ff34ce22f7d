// plaintext-port: an ensemble with `tls = true` that still accepts unencrypted connections.
import { formatList } from "../../diagnostics/wording.ts";
import { featureOf, settingOf, type Member } from "../../model/cluster.ts";
import { featureLimit } from "../../model/conditions.ts";
import { plaintextUses } from "../../model/tls/plaintext-port.ts";
import { declareEnsembleCheck } from "../check.ts";
import { exampleIssuedFiles } from "./example-certificate.ts";

export default declareEnsembleCheck({
  code: "plaintext-port",
  severity: "information",
  title: "plaintext port next to the TLS port",
  why: `With \`tls = true\`, an ensemble closes its plaintext port unless something in the cluster file requires it. The ZooKeeper client in Mesos and its frameworks doesn't support TLS, and neither do older versions of many other products.

Connections to the plaintext port are not encrypted and require no certificate, but they reach the same data. Restrict the port with a firewall. If you set \`clientPort\` yourself, this message is omitted.`,
  bad: `
cluster c { os = debian12 }
ensemble main on m[1..3] { tls = true }
                           ^^^ not for all clients`,
  good: ["tls = true", "tls = true  clientPort = 2181"],
  context: { otherFiles: exampleIssuedFiles },
  *checkEnsemble(ensemble, cluster) {
    const member = ensemble.members.find(keepsPort);
    const span = member && featureOf(member, "tls")?.span;
    if (member === undefined || span === undefined) return;
    const uses = plaintextUses(ensemble, cluster);
    if (uses.length === 0) return;
    const port = settingOf(member, "clientPort")?.text ?? "";
    const firewall = member.node.firewall === undefined ? "restrict the port with `firewall = nftables`; " : "";
    yield {
      span,
      message: `ensemble ${ensemble.name} keeps plaintext port ${port} for ${formatList(uses.map(({ title }) => title))}`,
      label: "not for all clients",
      help: `${firewall}to confirm that it stays open, set \`clientPort = ${port}\``,
      related: uses.slice(0, 3).map((use) => ({ span: use.span, message: use.why })),
    };
  },
});

function keepsPort(member: Member): boolean {
  const port = settingOf(member, "clientPort");
  return port?.origin.kind === "derived" && port.text !== "0" && featureLimit(member, "tls") === undefined;
}

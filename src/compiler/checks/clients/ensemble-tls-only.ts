// ensemble-tls-only: an ensemble without a plaintext client port, which Mesos cannot use.
import { advise, removal } from "../../diagnostics/advice.ts";
import { formatList } from "../../diagnostics/wording.ts";
import { roleWithVerb, roleTitle } from "../../model/role-title.ts";
import { declareEnsembleCheck } from "../check.ts";
import { writtenSettings } from "../../model/member-settings.ts";
import { usesEnsemble } from "../../model/clients/zk-uses.ts";
import { existingFilesAt } from "../../diagnostics/spell.ts";

export default declareEnsembleCheck({
  code: "ensemble-tls-only",
  severity: "error",
  existingFiles: { about: "daemon" },
  title: "ensemble without a plaintext client port",
  why: `With \`clientPort = 0\`, ZooKeeper listens only on its TLS port. The ZooKeeper client in Mesos does not support TLS, and frameworks use the same client to find the leading master. Their connections fail and are retried indefinitely.

Allow this error if a proxy on the client hosts, such as stunnel, provides the encryption.`,
  bad: `
cluster c { os = rhel9  versions { zookeeper = 3.8.4 } }
ensemble main on m[1..3] {
  clientPort              = 0
                            ^ masters require a plaintext port
  secureClientPort        = 2182
  serverCnxnFactory       = org.apache.zookeeper.server.NettyServerCnxnFactory
  ssl.keyStore.location   = "/etc/zookeeper/key.pem"
  ssl.trustStore.location = "/etc/zookeeper/ca.pem"
  user                    = zookeeper
  peer_users { quorum = secret("env:QUORUM_PASSWORD") }
}`,
  good: ["= 0", "= 2181"],
  context: { environment: { QUORUM_PASSWORD: "Rt4Vn8cHs3" } },
  *checkEnsemble(ensemble, cluster) {
    const plain = writtenSettings(ensemble.members, "clientPort").find(({ setting }) => setting.text === "0");
    if (plain === undefined) return;
    const clients = cluster.roles.filter((role) => role !== ensemble && usesEnsemble(role, ensemble, cluster));
    const [first] = clients;
    if (first === undefined) return;
    yield {
      span: plain.span,
      message: `${roleTitle(ensemble)} accepts clients only over TLS, which ${formatList(clients.map(roleTitle))} cannot use`,
      label: `${roleWithVerb(first, "require")} a plaintext port`,
      help: advise`${existingFilesAt(ensemble)?.instruction("clientPort", "2181") ?? removal(ensemble, "clientPort")}, or use a second ensemble for the TLS clients`,
    };
  },
});

// authentication-invalid: authentication settings that are incomplete, or that ZooKeeper can't combine.
import { declareError, fromWords } from "../../diagnostics/code.ts";

export default declareError({
  code: "authentication-invalid",
  title: "incomplete or conflicting authentication settings",
  why: `A ZooKeeper server has one SASL mechanism for its clients, and one for the other servers. Each is either passwords or Kerberos. To combine \`kerberos\` with \`users\`, set \`clients = false\` in \`kerberos\`. To combine it with \`peer_users\`, set \`peers = false\`.

mesosc generates one JAAS file from these three sections, so they can't be combined with a JAAS file of your own.`,
  complete: true,
  bad: `
cluster c { os = debian12 }
node zk[1..3] at zk[1..3].example.com
ensemble main on zk* {
  peer_users { quorum = secret("env:QUORUM_PASSWORD") }
  kerberos {
  ^^^^^^^^ conflicts with \`peer_users\`
    principal = "zookeeper/_HOST@EXAMPLE.COM"
    keytab    = "/etc/zookeeper/zookeeper.keytab"
  }
}`,
  good: ['.keytab"', '.keytab"\n    peers     = false'],
  context: { environment: { QUORUM_PASSWORD: "s3cr3t" } },
  ...fromWords,
});

// certificates-invalid: a `certificates` section whose settings contradict each other, or a wrong key in its directory.
import { declareError, fromWords } from "../../diagnostics/code.ts";

export default declareError({
  code: "certificates-invalid",
  title: "invalid certificate settings or files",
  why: `\`mesosc certs\` renews a certificate when less than \`renew_before\` of its \`validity\` remains. Unless \`renew_before\` is the shorter of the two, every run would replace all certificates, and every rollout would restart the servers.

mesosc copies \`ca.pem\` and the nodes' files to the hosts unchanged, and \`ca.pem\` is also committed. So \`ca.pem\` must not contain a private key, and a node's file must contain only the node's own. Some tools export a CA's certificate together with its key.

Git ignores the files with keys, so a renewal in a different checkout updates only the .crt files here. Compiling would then deploy the replaced keys again.`,
  bad: `
cluster c { certificates { validity = 30d  renew_before = 60d } }
                                                          ^^^ new certificates would be due at once`,
  good: ["60d", "10d"],
  ...fromWords,
});

// certificate-unknown: a TLS port whose certificate couldn't be read.
import { declare } from "../../diagnostics/code.ts";
import { certificateWording, type CertificateData } from "./certificate-expiring.ts";

export default declare<CertificateData>({
  code: "certificate-unknown",
  severity: "warning",
  title: "unknown certificate of a running service",
  why: `The TLS handshake ended before the service presented a certificate, so its expiry is unknown. The message names the cause. This warning doesn't change the exit code of \`mesosc status\`.

A firewall usually blocks the ports between servers. \`mesosc status --ssh\` connects from the host itself, which requires \`openssl\` there.`,
  bad: "ensemble main on a* { tls = true }",
  good: ["true }", "true }  # mesosc: allow certificate-unknown only peers can reach the port"],
  ...certificateWording,
});

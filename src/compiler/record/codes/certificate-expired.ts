// certificate-expired: a running service whose certificate has expired.
import { declare } from "../../diagnostics/code.ts";
import { certificateWording, type CertificateData } from "./certificate-expiring.ts";

export default declare<CertificateData>({
  code: "certificate-expired",
  severity: "error",
  title: "expired certificate of a running service",
  why: `The service presents a certificate that has expired, or whose CA certificate has. Established connections continue, so the service can look healthy, but peers and clients that verify the certificate can't reconnect. An ensemble loses its quorum at the next election.

With \`tls = true\`, run \`mesosc certs\`, compile, and roll out. Otherwise, replace the certificate and restart the service.`,
  bad: "ensemble main on a* { tls = true }",
  good: ["true }", "true }  # mesosc: allow certificate-expired a1 is being retired"],
  ...certificateWording,
});

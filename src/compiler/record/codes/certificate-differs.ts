// certificate-differs: a running service that presents a different certificate from the cluster file's.
import { declare } from "../../diagnostics/code.ts";
import { certificateWording, type CertificateData } from "./certificate-expiring.ts";

export default declare<CertificateData>({
  code: "certificate-differs",
  severity: "warning",
  title: "certificate out of sync with the cluster file",
  why: `The service presents a different certificate from the one that the cluster file refers to. Either a renewal wasn't rolled out, the service wasn't restarted afterward, or the file on the host was replaced (drift).

If someone else has renewed the certificates, update your copy of them. Otherwise, compile and roll out.`,
  bad: "ensemble main on a* { tls = true }",
  good: ["true }", "true }  # mesosc: allow certificate-differs a1 restarts on Sunday"],
  ...certificateWording,
});

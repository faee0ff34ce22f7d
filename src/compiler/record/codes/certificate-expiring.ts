// certificate-expiring: a running service whose certificate is due for renewal.
import { declare } from "../../diagnostics/code.ts";

export interface CertificateData {
  readonly service: string;
  readonly node: string;
  /** `certificate at port 2281 expires on 2027-01-05` */
  readonly problem: string;
  readonly remedy: string;
}

export const certificateWording = {
  message: ({ service, node, problem, remedy }: CertificateData): string =>
    `${service} on ${node}: the ${problem}; ${remedy}`,
  label: ({ problem, remedy }: CertificateData): string => `${problem}; ${remedy}`,
};

export default declare<CertificateData>({
  code: "certificate-expiring",
  severity: "warning",
  title: "expiring certificate of a running service",
  why: `The service presents a certificate that expires within \`certificates { renew_before }\`, which is 30 days by default. The earliest expiry in the chain counts. This warning doesn't change the exit code of \`mesosc status\`.

With \`tls = true\`, run \`mesosc certs\`, compile, and roll out. Otherwise, replace the certificate and restart the service.`,
  bad: "ensemble main on a* { tls = true }",
  good: ["true }", "true }  # mesosc: allow certificate-expiring a1 is retired next week"],
  ...certificateWording,
});

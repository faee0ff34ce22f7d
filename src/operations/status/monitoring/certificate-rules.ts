// The alerts on the certificates that services present. They use the output of `status` with or without `--ssh`.
import type { Cluster } from "../../../compiler/model/cluster.ts";
import { alertNode, ifFresh, type Alert } from "./rule.ts";
import { series, type MetricName } from "./series.ts";

export function certificateRules(cluster: Cluster): readonly Alert[] {
  const { renewBeforeSeconds } = cluster.certificates;
  const urgent = Math.floor(renewBeforeSeconds / 4);
  const left = `min by (role, node) (${byPort(cluster, "mesosc_certificate_expiry_timestamp_seconds")}) - time()`;
  const subject = `A certificate of {{ $labels.role }} on ${alertNode}`;
  const renew = "Renew it (with `tls = true`, run `mesosc certs`), and roll out.";
  const expiring = {
    for: "5m",
    summary: `${subject} expires in {{ $value | humanizeDuration }}`,
    description: `Afterward, peers and clients can't reconnect. ${renew}`,
  };
  return [
    {
      alert: "MesoscCertificateRenewalDue",
      expr: `${left} < ${renewBeforeSeconds} >= ${urgent}`,
      severity: "warning",
      ...expiring,
    },
    { alert: "MesoscCertificateExpiring", expr: `${left} < ${urgent} >= 0`, severity: "critical", ...expiring },
    {
      alert: "MesoscCertificateExpired",
      expr: `${left} < 0`,
      for: "0m",
      severity: "critical",
      summary: `${subject} has expired`,
      description: `Peers and clients can't reconnect. ${renew}`,
    },
    {
      alert: "MesoscCertificateUnknown",
      expr: `min by (role, node) (${byPort(cluster, "mesosc_certificate_readable")}) == 0`,
      for: "1h",
      severity: "warning",
      summary: `${subject} can't be read`,
      description: "The other alerts can't detect its expiry. Run `mesosc status` to see why.",
    },
  ];
}

/** The better result of the two sources: one of them may not reach the port, or not have run since a renewal. */
function byPort(cluster: Cluster, name: MetricName): string {
  const fresh = (["services", "hosts"] as const).map((source) =>
    ifFresh(series(name, { cluster: cluster.name, source }), cluster, source),
  );
  return `max by (role, node, port) (${fresh.join("\nor ")})`;
}

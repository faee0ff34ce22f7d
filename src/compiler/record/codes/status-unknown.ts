// status-unknown: a service that can't be queried, or that rejects some of the status requests.
import { declare } from "../../diagnostics/code.ts";

export default declare<{
  readonly service: string;
  readonly node: string;
  readonly why: string;
  /** The address that didn't respond. */
  readonly at?: string | undefined;
  readonly remedy?: string | undefined;
}>({
  code: "status-unknown",
  severity: "warning",
  title: "unknown service status",
  why: `A request from \`mesosc status\` failed, so mesosc can't verify that the service is healthy and in sync. The message names the cause. With \`--from\` or \`--ssh\`, node-level files such as the backup timer are unknown if they weren't collected; run the current collector as root.

A timeout, a filtered port, a name that doesn't resolve and a failed TLS handshake prove nothing about the service, which may be healthy for its clients. With \`tls = true\`, mesosc authenticates with \`mesosc.pem\` from \`mesosc certs\`. Otherwise, it has a client certificate only if the cluster file contains the service's key in PEM format, rather than its path on the host.

With \`firewall = nftables\`, requests from an undeclared address time out. Declare it, as in \`client operators at 10.9.0.0/24 { uses = [main] }\`, or use \`--ssh\`.

If the service rejects a request, usually the credentials in the cluster file differ from the deployed ones, the \`acls\` don't allow them to read the endpoint, or \`firewall_rules\` disable the endpoint for all clients. mesosc authenticates to masters and agents with the first entry in \`credentials\` and \`http_credentials\`.`,
  bad: "masters on m[1..3]",
  good: "masters on m[1..3]  # mesosc: allow status-unknown the flags endpoint is disabled",
  message: ({ service, node, why, at, remedy }) =>
    withRemedy(`the status of ${service} on ${node} is unknown: ${why}${at === undefined ? "" : ` at ${at}`}`, remedy),
  label: ({ why, at, remedy }) =>
    withRemedy(`unknown: ${why}${at === undefined ? "" : ` at port ${at.replace(/^.*:/, "")}`}`, remedy),
});

function withRemedy(text: string, remedy: string | undefined): string {
  return remedy === undefined ? text : `${text}; ${remedy}`;
}

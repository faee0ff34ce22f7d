// port-privileged: a port below 1024 for a service that doesn't run as root.
import { advise, assignment, either, forClusterFiles } from "../../diagnostics/advice.ts";
import { layoutOf } from "../../model/layout-of.ts";
import { firstUnprivilegedPort, portsOf } from "../../model/network/ports.ts";
import { roleTitle } from "../../model/role-title.ts";
import { serviceUser } from "../../model/service-user.ts";
import { declareRoleCheck } from "../check.ts";
import { spell } from "../../diagnostics/spell.ts";

export default declareRoleCheck({
  code: "port-privileged",
  severity: "warning",
  existingFiles: {},
  title: "privileged port for an unprivileged user",
  why: `On Linux, only root can listen on a port below 1024. Any other user gets "Permission denied", and the service exits. Some packages run their service as a dedicated user, such as \`marathon\` or \`zookeeper\`, and some default ports are privileged, such as 53 for Mesos-DNS.

Use a higher port, or run the service with \`user = root\`. If the host grants the port in another way, with the capability CAP_NET_BIND_SERVICE or the sysctl \`net.ipv4.ip_unprivileged_port_start\`, add an allow comment.`,
  bad: `
framework marathon on m[1..2] { http_port = 80 }
                                            ^^ requires root`,
  good: ["= 80", "= 8081"],
  *checkRole(role) {
    for (const member of role.members) {
      const layout = layoutOf(member);
      const user = layout && serviceUser(member, layout);
      if (user === undefined || user === "root") continue;
      for (const { port, key, span } of portsOf(member)) {
        if (port >= firstUnprivilegedPort) continue;
        yield {
          span,
          message: `${roleTitle(role)} runs as ${user}, so it can't listen on port ${port} (${spell(span, key)})`,
          label: "requires root",
          help: either([
            `use port ${firstUnprivilegedPort} or higher`,
            forClusterFiles(role, advise`set ${assignment(role, "user", "root")}`),
          ]),
        };
      }
    }
  },
});

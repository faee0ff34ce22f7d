// software-missing: missing or broken software on a host.
import { declare, fromWords, type Words } from "../../diagnostics/code.ts";

export default declare<Words>({
  code: "software-missing",
  severity: "error",
  title: "missing or broken software on a host",
  why: `The service needs software that the host lacks, or that doesn't run there: the daemon's start script, executable or JAR, Java, libmesos, or Docker. The service would enter a restart loop. Software that only backups need, such as tar or cron, is a warning.

mesosc writes configuration, and doesn't install daemons. Install the software, or let the playbook do it with \`mesosc_install\`; it then checks again after that command. If the software is installed elsewhere, set \`packaging\`, \`prefix\` or \`jvm { home = … }\` to match.`,
  bad: `
ensemble main on m[1..3] { packaging = tarball  prefix = "/opt/zookeper" }`,
  good: ["zookeper", "zookeeper"],
  ...fromWords,
});

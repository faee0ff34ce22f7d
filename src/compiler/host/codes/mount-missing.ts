// mount-missing: unmounted file system under a data directory.
import { declare, fromWords, type Words } from "../../diagnostics/code.ts";

export default declare<Words>({
  code: "mount-missing",
  severity: "error",
  title: "unmounted file system under a data directory",
  why: `/etc/fstab or a systemd mount unit puts a file system at or above a data directory, but it isn't mounted. The service would start without its data and write to the wrong disk, so its start guard refuses to start it.

Entries with \`noauto\` or \`nofail\` count too. If the disk is gone for good, remove its entry.

A missing file system under the \`to\` of \`backup\` is a warning: the service runs, but its backups fail.`,
  bad: `
ensemble main on m[1..3] { dataLogDir = "/old-disk/txlog" }`,
  good: ["old-disk", "new-disk"],
  ...fromWords,
});

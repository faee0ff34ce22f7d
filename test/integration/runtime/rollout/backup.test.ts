// The playbook's script runs a backup script before a change, and lists the archives until the change is complete.
import { describe, test } from "vitest";
import { printedBy } from "./host-scripts.ts";
import { lacks } from "../../../helpers/needs.ts";

/** /stub stands in for the backup script. Its archives record its settings, and whether the service was running. */
const prelude = String.raw`
data='log *'; directories=/srv/a; roll a old; mkdir -p /srv/a/log /backup; echo 1 >/srv/a/log/x; directories=/srv/b
echo me >/var/lib/mesosc/rollout
export holder=me backup_id=c.1 backup_reason=data-move backup_origin=o
cat >/stub <<'STUB'
[ ! -e /full ] || { echo "mesosc: no space" >&2; exit 1; }
echo $MESOSC_BACKUP_DIRECTORIES $(ls /running-a 2>/dev/null) "$MESOSC_BACKUP_KEEP" >"/backup/a $3" && echo "/backup/a $3"
STUB
listed() { bash /node.sh gather | grep ^backup; }
`;

describe.skipIf(lacks("namespaces", "iproute2")).concurrent("a backup before a change", () => {
  test("reads the deployed data, spares the earlier archives, and is listed while it exists", async ({ expect }) => {
    const steps = `pack a new; for backup_id in c.1 c.1 c.2; do bash /programs/a.sh back_up </stub >/dev/null; done
cat '/backup/a c.2'; listed; rm '/backup/a c.2'; listed; bash /node.sh close_backups a; listed; ls /backup`;
    const [first, second] = ["c.1", "c.2"].map((id) => `backup a ${id} data-move o /backup/a ${id}`);
    const lines = ["/srv/a /running-a /backup/a c.1", first, second, first, "a c.1"];
    expect(await printedBy(prelude + steps)).toBe(lines.join("\n"));
  });

  test("in `change`, runs while the service is stopped, and leaves it unchanged if it fails", async ({ expect }) => {
    const steps = `touch /full; roll a new </stub; echo $?; grep -cE 'no space|^report a backup-failed' /reply; now; ls /running-a
rm /full; roll a new </stub; echo $?; cat '/backup/a c.1'; grep ^backup /changed`;
    const lines = ["4", "2", "./old", "/running-a", "0", "/srv/a ", "backup a c.1 data-move o /backup/a c.1"];
    expect(await printedBy(prelude + steps)).toBe(lines.join("\n"));
  });
});

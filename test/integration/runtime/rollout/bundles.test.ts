// The playbook's script delivers, rolls back and removes bundles of node-level files.
import { describe, expect, test } from "vitest";
import { printedBy } from "./host-scripts.ts";
import { lacks } from "../../../helpers/needs.ts";

/** `deliver FILE…` delivers the bundle `b`, whose hooks log to /hooks. Files that contain `bad` can't be activated. */
const prelude = String.raw`
export holder=me
mkdir -p /var/lib/mesosc; echo me >/var/lib/mesosc/rollout; : >/hooks
deliver() {
  pack bundle@b "$@"
  {
    echo "digest=1 activate='! grep -rq bad /etc/t && $also touch /active && echo on >>/hooks'"
    echo "deactivate='rm -f /active && echo $off >>/hooks' verify='test -e /active'"
    cat /programs/bundle@b.sh
  } >/bundle.sh
  { bash -c 'echo $$ >/pid; exec bash /bundle.sh deliver "c 1"' >/reply; } 2>/dev/null
}
remove() { bash /node.sh remove_bundle bundle@b; }
state() { bash /node.sh gather bundle@b "$(sha256sum </programs/bundle@b.tar | cut -d' ' -f1)" '' '' 1 | grep '^bundle ' | cut -d' ' -f3; }
hooks() { xargs </hooks; }
stored() { find /var/lib/mesosc /etc -maxdepth 2 -name '*bundle@*'; }
also= off=off
`;

/** The activation kills the script, as a power failure would. */
const killed = "also='kill -KILL $(cat /pid) && exit &&'";

describe.skipIf(lacks("namespaces", "iproute2"))("a bundle", () => {
  test.each([
    ["is delivered and activated", "deliver a b; now; hooks; state", "./a ./b\non\nsame"],
    ["loses the files that it no longer has", "deliver a b; deliver a; now; hooks", "./a\non on"],
    ["differs from other files", "deliver a; pack bundle@b a b; state", "changed"],
    ["has drifted if it isn't active", "deliver a; rm /active; state; deliver a; state", "drifted\nsame"],
    [
      "is repaired after an edit, which is saved",
      "deliver a; echo mine >/etc/t/a; state; deliver a; state; tar -xOf /var/lib/mesosc/replaced/*",
      "drifted\nsame\nmine",
    ],
    [
      "is rolled back if its activation fails",
      "deliver a; cp /programs/*.tar /; content=bad deliver a b; echo $?; now; cat /etc/t/a; hooks; cp /*@b.tar /programs; state",
      "1\n./a\nbundle@b\non on\nsame",
    ],
    ["leaves nothing if its first activation fails", "content=bad deliver a; echo $?; stored; now", "1"],
    ["is deactivated if it gets different hooks", "deliver a; off=other deliver b; now; hooks", "./b\non off on"],
    ["is removed", "deliver a; remove; hooks; stored; now", "on off"],
    ["requires the lock", "holder=other deliver a; echo $?; stored; now", "2"],
    [
      "is finished after an interruption",
      `${killed}; deliver a; state; also=; deliver b; now; state`,
      "drifted\n./b\nsame",
    ],
    ["is removed after an interruption", `${killed}; deliver a; remove; hooks; stored; now`, "off"],
  ])("%s", async (_, steps, output) => {
    expect(await printedBy(prelude + steps)).toBe(output);
  });
});

// Validates the simulation: disabling any safety rule of a rollout must violate an invariant.
import { describe, expect, test } from "vitest";
import { temporaryFolder } from "../helpers/folder.ts";
import { lacks } from "../helpers/needs.ts";
import { simulate } from "./driver.ts";
import { typicalRollouts } from "./inputs.ts";

describe.skipIf(lacks("python3"))("the executor", () => {
  test("fails the simulation without any one of its safety rules", async () => {
    const request = { do: "mutate", folder: temporaryFolder(), changes: typicalRollouts } as const;
    expect(await simulate(request)).toMatchInlineSnapshot(`
      {
        "acknowledgements": "endless drain",
        "agents_are_back": "false success",
        "approval": "unreviewed change",
        "backup": "no backup",
        "backup_is_kept": "backup replaced",
        "checkpoint": "false success",
        "consent": "no consent",
        "current_data_remains": "foreign data, endless downtime, false success, unrecovered write",
        "data_is_in_place": "lost write",
        "dead_agents": "blamed",
        "departed_masters": "readmitted, lost write",
        "downtime_will_end": "endless downtime",
        "drain": "undrained",
        "drift": "unplanned change",
        "facts_are_fresh": "unannounced downtime",
        "firewall_opens": "firewall",
        "handover": "false success",
        "host_can_rejoin": "broken service, no end",
        "host_is_ready": "unready host, broken service",
        "hosts_are_ready": "unverifiable change",
        "hung_agents": "blamed",
        "intent": "false success",
        "interrupted_rollback": "no rollback",
        "interruption": "endless downtime",
        "leader_after_rollback": "early end",
        "leavers_are_down": "lost write",
        "lock_is_held": "two runs",
        "losses_are_recorded": "lost tasks",
        "members_share_one_history": "foreign data, unannounced downtime, endless downtime, false success",
        "membership_change_reaches_all": "endless downtime",
        "no_empty_majority": "lost write",
        "permit": "unannounced downtime",
        "port_is_owned": "foreign process, broken service, no end",
        "preflight": "late refusal",
        "previous_hosts_are_healthy": "spreading failure",
        "probes_after_stop": "lost write",
        "quorum_remains": "unannounced downtime",
        "registration_deadline": "lost tasks",
        "relocation": "lost tasks",
        "replacements_last": "lost tasks",
        "retained_server_can_vote": "broken service",
        "review_is_complete": "unreviewed change",
        "skipped_agents": "locked out",
        "writes_in_memory_survive": "lost write",
      }
    `);
  });
});

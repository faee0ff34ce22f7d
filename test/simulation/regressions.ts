// Scenarios in which the simulation has found a bug. README.md explains their moments.
// Each of them has to reach its end. Don't add one whose only problem is a dead end after several faults.

interface Regression {
  /** The name of its fix in reverted_fixes.py, which can't revert a fix in TypeScript or in the simulation itself. */
  readonly fix?: string;
  /** With a `fix`, a test checks that each of these violates an invariant without it. */
  readonly scenarios: readonly string[];
  /** Related scenarios, which pass even without the fix. */
  readonly variants?: readonly string[];
}

export const regressions: readonly Regression[] = [
  // A process that was started by hand counted as the service.
  {
    fix: "port_owner",
    scenarios: [
      "a setting: 5 stay, 0 join, 0 leave / one-fork / leader 10 / s2 is-started-by-hand before the change on s3 in the restart of zookeeper / check",
      "another limit: 3 stay, 0 join, 0 leave / plan / leader 5 / s2 is-started-by-hand after the change on s2 in the restart of mesos-master / no-state",
    ],
  },
  // A departed voter that was in no state file formed a second quorum.
  {
    fix: "unrecorded_leavers",
    scenarios: ["servers: 2 stay, 1 join, 1 leave / no-state / leader 9 / l1 hangs before the gather on j1 / check"],
  },
  // Foreign data without an ID joined while its probe timed out.
  {
    fix: "unidentified_data",
    scenarios: [
      "another port: 3 stay, 0 join, 0 leave / plan / leader 13 / s3 serves-foreign-data after the survey / repeat",
    ],
    variants: [
      "servers: s1 s2 p1 d1 / plan / leader 9 / s1 serves-foreign-data before the check after the restart of zookeeper / stale-checkout",
    ],
  },
  // Masters that can't lead passed the health check.
  {
    fix: "leading_master",
    scenarios: [
      "another limit: 3 stay, 0 join, 0 leave / plan / leader 0 / files-fail-in-leader at the start / repeat",
    ],
  },
  // The masters gave up on an agent that hung while the playbook was waiting for it.
  {
    fix: "agent_deadline",
    scenarios: ["agents: 3 change, 1 joins / plan / leader 0 / files-hang at the start / repeat"],
  },
  // The masters gave up on an agent that couldn't register while the playbook was waiting for it.
  {
    fix: "registration_deadline",
    scenarios: ["agents: 3 change, 1 joins / plan / leader 0 / files-prevent-registration at the start / repeat"],
  },
  // An agent that the masters dropped during its drain counted as drained.
  {
    fix: "dropped_agent",
    scenarios: [
      "agents: 2 are replaced / plan / leader 0 / a1 crashes after the drain on m1 in the replace of mesos-slave on a1 / repeat",
    ],
  },
  // A rollout that had skipped a host used up the `allow` comment that this host still needed.
  {
    scenarios: [
      "agents: 2 are replaced / resync with apply / leader 6 / an-agent-dies before the roster on m1 in the review / repeat",
    ],
  },
  // Masters that refuse all agents passed the health check.
  {
    fix: "returning_agents",
    scenarios: [
      "masters with agents / plan / leader 0 / files-prevent-registration at the start / repeat",
      "masters with agents / plan / leader 0 / files-prevent-registration at the start / controller-is-killed before the check after the restart of mesos-master / repeat",
    ],
  },
  // The only master came back with its previous files after its log was copied.
  {
    fix: "paused_master",
    scenarios: [
      "masters: 1 stay, 2 join, 0 leave / plan / leader 5 / s1 loses-mount before the change on s1 in the start of mesos-master / no-state",
    ],
  },
  // A downtime began that the run couldn't end.
  {
    fix: "downtime_will_end",
    scenarios: ["servers: 1 stay, 2 join, 0 leave / plan / leader 0 / j1 loses-mount at the start / repeat"],
    variants: ["masters: 1 stay, 2 join, 0 leave / one-fork / leader 0 / repeat"],
  },
  // The rest of an interrupted membership change was taken for a rolling restart.
  {
    fix: "interrupted_membership_change",
    scenarios: [
      "servers: 3 stay, 0 join, 2 leave / plan / leader 5 / controller-is-killed before the restart of zookeeper on s2 / no-state",
    ],
    variants: [
      "servers: 3 stay, 0 join, 2 leave / plan / leader 5 / files-do-not-start at the start / recompile",
      "masters: 3 stay, 2 join, 0 leave / plan / leader 2 / j1 is-reinstalled before the start of mesos-master on j1 / stale-revert",
      "servers: 3 stay, 0 join, 2 leave / plan / leader 5 / s2 is-started-by-hand before the stop on l1 in the stop of zookeeper / no-state",
    ],
  },
  // The gate didn't probe the voter that had joined early.
  {
    scenarios: [
      "servers: 3 stay, 2 join, 0 leave / plan / leader 12 / j1 is-stopped before the restart of zookeeper on s1 / repeat",
    ],
  },
  // A host with an interrupted change was skipped.
  {
    scenarios: [
      "TLS: 3 stay, 0 join, 0 leave / plan / leader 2 / power-fails during the change on s3 (stopped) in the 3rd restart of zookeeper / revert",
    ],
  },
  // A full restart left out some members.
  {
    fix: "whole_full_restart",
    scenarios: [
      "TLS: 3 stay, 0 join, 0 leave / plan / leader 2 / certificates-expire before the 2nd restart of zookeeper on s1 / recompile",
    ],
  },
  // A new server waited for peers whose certificates had expired.
  {
    fix: "expired_peers",
    scenarios: [
      "a setting with TLS: 3 stay, 2 join, 0 leave / plan / leader 0 / certificates-expire at the start / repeat",
      "no TLS any more: 2 stay, 1 join, 1 leave / plan / leader 0 / certificates-expire before the start of zookeeper on j1 / repeat",
    ],
  },
  // A revert left out the server whose change was interrupted.
  {
    fix: "interrupted_host_in_revert",
    scenarios: [
      "TLS on another port: 2 stay, 1 join, 1 leave / plan / leader 0 / s1 reboots during the change on s2 (started) in the restart of zookeeper / revert",
    ],
  },
  // A leaving server with foreign data couldn't be stopped.
  {
    fix: "foreign_leaver",
    scenarios: [
      "servers: 1 stay, 2 join, 0 leave / plan / leader 0 / j1 serves-foreign-data after the change on j2 in the start of zookeeper / revert",
    ],
  },
  // The servers with the ensemble's data were removed, and one with foreign data remained.
  {
    fix: "foreign_stayer",
    scenarios: [
      "servers: 1 stay, 2 join, 0 leave / resync with apply / leader 13 / s1 serves-foreign-data before the release on s1 / revert",
    ],
  },
  // A step began that needed the vote of a damaged member.
  {
    fix: "damaged_voter",
    scenarios: [
      "servers: 3 stay, 0 join, 2 leave / plan / leader 6 / s2 is-reinstalled during the change on s3 (stopped) in the restart of zookeeper / revert",
      "a setting with TLS: s1 l1 p1 o1 n1 r1 / plan / leader 6 / o1 loses-data before the check after the stop of zookeeper on r1 / stale-checkout",
    ],
  },
  // A step began that needed the vote of a leaving master without data.
  {
    fix: "missing_leavers",
    scenarios: ["masters: 2 stay, 4 join, 4 leave first / plan / leader 4 / l3 loses-data at the start / repeat"],
  },
  // A restore didn't find the server that an imported cluster had removed.
  {
    scenarios: [
      "imported, a setting: 2 stay, 1 join, 1 leave / plan / leader 13 / s2 is-reinstalled during the change on s2 (files placed) in the restart of zookeeper / recompile",
    ],
  },
  // A restore couldn't tell the only intact server from one with foreign data.
  {
    scenarios: [
      "a setting: 3 stay, 0 join, 0 leave / plan / leader 0 / s1 has-foreign-data at the start / s2 loses-data at the start / repeat",
    ],
  },
  // Masters that had moved to other hosts counted as removed, so a revert started their outdated logs.
  {
    scenarios: ["masters: 0 stay, 4 join, 7 leave / plan / leader 13 / rival-runs before the release on j1 / revert"],
  },
  // A run without steps accepted a crash loop.
  {
    fix: "crash_loop",
    scenarios: [
      "a data move: 1 stay, 0 join, 0 leave / no-state / leader 10 / files-fail-in-leader at the start / command-is-stuck during the change on s1 (stopped) in the restart of zookeeper / no-state",
    ],
  },
  // A run without steps accepted foreign data.
  {
    fix: "own_data",
    scenarios: [
      "masters: 3 stay, 0 join, 0 leave / plan / leader 11 / s3 has-foreign-data after the gather on z1 / s3 reboots after the gather on z3 / stale-revert",
    ],
  },
  // A run without steps compared the data only if a member had been unhealthy.
  {
    fix: "healthy_foreign_data",
    scenarios: [
      "a setting with TLS: 3 stay, 0 join, 0 leave / plan / leader 9 / s3 loses-mount before the probe of zookeeper on s3 in the check after the restart of zookeeper / s3 has-foreign-data before the gather on s2 in the reaction / recompile",
    ],
  },
  // A dry run that refused to resume an upgrade didn't name its backup.
  {
    scenarios: [
      "backup, an upgrade from 3.4: 3 stay, 0 join, 0 leave / limit with apply / leader 7 / s3 lacks-software at the start / check",
    ],
  },
  // A run that couldn't read the host of a backup didn't name it, although its review had found it.
  {
    scenarios: [
      "backup, a data move: 1 stay, 0 join, 0 leave / plan with apply / leader 2 / s1 fills-disk during the change on s1 (files saved) in the restart of zookeeper / check",
    ],
  },
  // A step for agents waited for a stopped master, and didn't advise starting it.
  {
    scenarios: [
      "agents: between two restarts of the masters / plan with apply / leader 3 / m1 is-stopped after the 7th probe of mesos-master on m1 in the check after the restart of mesos-master on m1 / repeat",
    ],
  },
  // A reinstalled server repeated a phase that all others had left.
  {
    fix: "reinstalled_server",
    scenarios: [
      "no TLS any more: 3 stay, 2 join, 0 leave / plan / leader 1 / controller-is-killed before the change on j2 in the start of zookeeper / s2 is-reinstalled before the 2nd restart of zookeeper on j1 in the reaction / check",
    ],
  },
  // A host that only a departed one listed counted as unreachable.
  {
    fix: "lists_of_departed_hosts",
    scenarios: [
      "servers: 3 stay, 2 join, 0 leave / tags / leader 8 / j1 dies before the change on s1 in the restart of zookeeper / stale-revert",
    ],
  },
  // The rest of a paused membership change was taken for a rolling restart.
  {
    fix: "paused_membership_change",
    scenarios: [
      "servers: 3 stay, 0 join, 2 leave / check / leader 6 / operator-interrupts before the stop of zookeeper on l2 in the reaction / no-state",
    ],
  },
  // The advice started foreign data.
  {
    scenarios: [
      "masters: 1 stay, 2 join, 0 leave / plan / leader 3 / s1 has-foreign-data before the check after the start of mesos-master / j1 loses-data before the release on s1 in the reaction / revert",
    ],
  },
  // The advice overlooked the logs of removed masters.
  {
    scenarios: [
      "masters: 1 stay, 2 join, 0 leave / plan / leader 3 / j2 is-overloaded before the check after the start of mesos-master / s1 corrupts-data before the release on s1 in the reaction / stale-revert",
    ],
  },
  // The agents' step waited for masters that had lost their data.
  {
    fix: "advice_for_masters",
    scenarios: [
      "agents: between two restarts of the masters / plan / leader 2 / m1 is-reinstalled before the change on a1 in the restart of mesos-slave / recompile",
    ],
  },
  // The death of the only agent rolled the masters back.
  {
    fix: "only_agent",
    scenarios: [
      "masters with agents / plan / leader 13 / an-agent-dies before the restart of mesos-master on s3 / check",
    ],
  },
  // An ensemble was declared again without the host that had its last writes.
  {
    scenarios: [
      "redeclaration, servers: 2 stay, 1 join, 1 leave / plan / leader 0 / s1 loses-data before the start of zookeeper on s1 / repeat",
    ],
  },
  // Each way to repair data: a resync, a postponed membership change, a restore, the masters' log, and an empty start.
  {
    scenarios: [
      "a setting: 3 stay, 0 join, 0 leave / plan / leader 0 / s2 corrupts-data at the start / repeat",
      "servers: 2 stay, 1 join, 1 leave / plan / leader 0 / s2 loses-data at the start / repeat",
      "a setting: 3 stay, 0 join, 0 leave / plan / leader 0 / s1 corrupts-data at the start / s2 loses-data at the start / repeat",
      "another limit: 3 stay, 0 join, 0 leave / plan / leader 0 / s1 loses-data at the start / s2 loses-data at the start / repeat",
      "a setting: 1 stay, 0 join, 0 leave / plan / leader 0 / s1 loses-data at the start / repeat",
    ],
  },
  // No advice led to the end.
  {
    fix: "resync_in_phase",
    scenarios: [
      "TLS: 3 stay, 0 join, 0 leave / plan / leader 1 / s1 has-foreign-data before the restart of zookeeper on s2 / check",
    ],
  },
  // The advice didn't name the member that blocks a new CA.
  {
    scenarios: [
      "a new CA: 5 servers / plan / leader 3 / s3 is-reinstalled after the change on s3 in the restart of zookeeper / no-state",
    ],
  },
  // Returning servers joined one that had missed their removal, and had foreign data.
  {
    fix: "returning_servers",
    scenarios: [
      "removal, servers: 3 stay, 0 join, 0 leave / tags / leader 8 / command-is-stuck before the gather on s2 / s2 serves-foreign-data during the back_up on s3 (data read) in the backup of zookeeper / revert",
      "removal, servers: 3 stay, 0 join, 0 leave / tags / leader 8 / command-is-stuck before the gather on s2 / s2 has-foreign-data during the back_up on s3 (data read) in the backup of zookeeper / revert",
    ],
  },
  // A power failure or a crash interrupts a replacement under a new ID.
  {
    scenarios: [
      "new ID, servers: 2 stay, 1 join, 1 leave / full-restart / leader 11 / power-fails after the change on s2 in the restart of zookeeper / no-state",
      "new ID, servers: 2 stay, 1 join, 1 leave / plan / leader 11 / j1 crashes during the add_voter on l1 (stopped) in the extend of zookeeper / repeat",
    ],
  },
  // With four interim voters: the leaving server leads, it dies, or the change is reverted.
  {
    scenarios: [
      "new ID, servers: 2 stay, 1 join, 1 leave / plan / leader 2 / l1 dies after the change on s2 in the restart of zookeeper / recompile",
      "new ID, servers: 2 stay, 1 join, 1 leave / plan / leader 2 / controller-is-killed during the change on s1 (started) in the 2nd restart of zookeeper / revert",
      "new ID, servers: 2 stay, 1 join, 1 leave / plan / leader 2 / s1 crashes during the change on j1 (started) in the start of zookeeper / repeat",
    ],
  },
  // A run that couldn't reach the new server removed it from the hosts' records.
  {
    fix: "unreachable_new_server",
    scenarios: [
      "new ID, servers: 2 stay, 1 join, 1 leave / plan / leader 11 / j1 rival-unlocks-all-but before the restart of zookeeper on s1 / stale-revert",
    ],
  },
  // A standalone server with foreign data was recorded as a removed voter, so `restore` recommended its data.
  {
    scenarios: [
      "removal, servers: 3 stay, 0 join, 0 leave / plan with apply / leader 3 / s2 serves-foreign-data before the check after the backup of zookeeper / s3 is-reinstalled before the probe on s2 in the stop of zookeeper / recompile",
    ],
  },
  // While their copies were unknown, a run backed up the foreign data, and `restore` then recommended that backup.
  {
    scenarios: [
      "removal, servers: 3 stay, 0 join, 0 leave / tags / leader 8 / command-is-stuck before the gather on s2 / s2 serves-foreign-data during the back_up on s3 (data read) in the backup of zookeeper / s1 loses-ssh after the note_release on s3 / revert",
      "removal, servers: 3 stay, 0 join, 0 leave / tags / leader 8 / command-is-stuck before the gather on s2 / s2 serves-foreign-data during the back_up on s3 (data read) in the backup of zookeeper / s1 loses-mount after the note_release on s3 / revert",
      "removal, servers: 3 stay, 0 join, 0 leave / tags / leader 8 / command-is-stuck before the gather on s2 / s2 serves-foreign-data during the back_up on s3 (data read) in the backup of zookeeper / s1 loses-mount after the note_release on s3 / s3 loses-mount after the note_release on s3 / revert",
    ],
    variants: [
      "removal, servers: 3 stay, 0 join, 0 leave / tags / leader 8 / command-is-stuck before the gather on s2 / s2 has-foreign-data during the back_up on s3 (data read) in the backup of zookeeper / s1 loses-ssh after the note_release on s3 / revert",
      "removal, servers: 3 stay, 0 join, 0 leave / tags / leader 8 / command-is-stuck before the gather on s2 / s2 has-foreign-data during the back_up on s3 (data read) in the backup of zookeeper / s1 loses-mount after the note_release on s3 / revert",
      "removal, servers: 3 stay, 0 join, 0 leave / tags / leader 8 / command-is-stuck before the gather on s2 / s2 has-foreign-data during the back_up on s3 (data read) in the backup of zookeeper / s1 loses-mount after the note_release on s3 / s3 loses-mount after the note_release on s3 / revert",
    ],
  },
  // The run failed just before the respawned daemon had a quorum again.
  {
    scenarios: [
      "imported, a setting: 2 stay, 1 join, 1 leave / plan / leader 13 / s2 respawns before the gather on l1 / check",
    ],
  },
  // The downtime began although a later restart was certain to be refused.
  {
    fix: "later_restart",
    scenarios: [
      "servers: s1 l1 p1 p2 p3 p4 / plan / leader 5 / p3 rejects-probes before the 2nd restart of zookeeper on p3 / revert",
    ],
  },
  // The advice counted a new voter that nobody listed yet, and that couldn't rejoin without the damaged server.
  {
    fix: "stranded_voter",
    scenarios: [
      "servers: s1 s2 j1 l1 p1 p2 / plan / leader 5 / s2 corrupts-data before the change on j1 in the start of zookeeper / p1 reboots after the survey in the reaction / revert",
      "servers: 3 stay, 2 join, 0 leave / plan / leader 0 / s2 corrupts-data after the intend on j2 / j1 reboots after the release on j1 / recompile",
    ],
  },
  // A rerun took a second backup "before the upgrade", because the only upgraded server couldn't be reached.
  {
    fix: "unreachable_changed_member",
    scenarios: [
      "backup, an upgrade from 3.4: 3 stay, 0 join, 0 leave / plan / leader 4 / s1 dies before the restart of zookeeper on s3 / repeat",
    ],
  },
  // A server that had missed all phases couldn't rejoin, and the refusal had no advice.
  {
    fix: "missed_phase",
    scenarios: ["TLS: 3 stay, 0 join, 0 leave / resync with apply / leader 9 / s1 dies at the start / stale-revert"],
  },
  // The masters' planned step preceded any repair of their only ZooKeeper server, and the advice didn't mention its lost data.
  {
    scenarios: [
      "masters with agents / plan / leader 4 / s1 loses-data before the 8th roster on s2 in the check after the restart of mesos-master / revert",
    ],
  },
  // The final check probed only one service of a host, and missed that another one had just exited.
  {
    scenarios: [
      "masters with agents / plan with apply / leader 6 / s1 crashes after the 9th roster on s2 in the check after the restart of mesos-master / check",
    ],
  },
  // A listed voter had never started, so a removal ended the quorum early, and the gate then refused to finish it.
  {
    scenarios: [
      "servers: 2 stay, 5 join, 3 leave / plan / leader 9 / j4 loses-mount during the change on s2 (files placed) in the restart of zookeeper / stale-revert",
    ],
  },
  // A new server got a data ID of its own, because the only member had become unreachable.
  {
    scenarios: [
      "servers: 1 stay, 2 join, 0 leave / plan / leader 5 / s1 loses-ssh after the probe of zookeeper on s1 in the check after the restart of zookeeper on s1 / stale-checkout",
    ],
  },
  // `explain restore-masters` led to an empty log, although masters that never started had a copy.
  {
    scenarios: [
      "imported, masters: 1 stay, 2 join, 0 leave / plan / leader 7 / s1 is-reinstalled before the take_over on j2 in the copy of mesos-master / revert",
    ],
  },
  // After an interrupted resync, the next one kept the data that it found.
  {
    scenarios: [
      "resync, servers: 3 stay, 0 join, 0 leave / forced-resync / leader 3 / s2 dies during the change on s2 (started) in the restart of zookeeper / s2 has-foreign-data before the release on s3 in the reaction / no-state",
    ],
  },
  // A server counted as removed although its process still ran, so it and its successor could each form a quorum.
  {
    scenarios: [
      "firewall, servers: 2 stay, 1 join, 1 leave / plan / leader 7 / l1 is-started-by-hand before the stop on l1 in the stop of zookeeper / repeat",
    ],
  },
  // A service of unknown health counted as down, so its rollback was declared a failure without a check.
  {
    scenarios: [
      "a data move: 1 stay, 0 join, 0 leave / full-restart / leader 2 / s1 rejects-probes during the change on s1 (stopped for the move) in the restart of zookeeper / s1 is-overloaded after the lines on s1 in the dry run / check",
    ],
  },
  // A leaving master was stopped, although the vote of another one was unknown.
  {
    fix: "unreachable_leaver",
    scenarios: [
      "another limit: 0 stay, 2 join, 3 leave / restart / leader 12 / l2 hangs before the intend on j2 / check",
    ],
  },
  // A healthy master left before one whose host was dead or wiped, which ended the quorum.
  {
    fix: "lost_leaver",
    scenarios: [
      "masters: 1 stay, 2 join, 2 leave / down / leader 12 / l2 is-reinstalled at the start / l2 dies at the start / recompile",
    ],
  },
  // A leader that didn't answer its health check restarted before the others had the address of a new server.
  {
    fix: "unknown_leader",
    scenarios: [
      "servers: 2 stay, 1 join, 1 leave / plan with apply / leader 12 / s1 is-overloaded after the probe on j1 in the start of zookeeper / repeat",
    ],
  },
  // A review hid the advice for a second leader behind the advice to run the command again.
  {
    fix: "second_leader",
    scenarios: [
      "servers: 2 stay, 1 join, 1 leave / plan with apply / leader 12 / s2 serves-foreign-data before the check after the start of zookeeper on j1 / check",
    ],
  },
  // The rollback of a resumed replacement gave the servers the address of the removed one again.
  {
    fix: "resumed_replacement",
    scenarios: [
      "servers: 2 stay, 1 join, 1 leave / plan with apply / leader 12 / j1 is-started-by-hand before the check after the start of zookeeper on j1 / repeat",
    ],
  },
  // A full restart was repeated in vain, because a voter that had finished it had lost its data.
  {
    fix: "emptied_voter",
    scenarios: [
      "TLS: s1 s2 d1 d2 d3 / plan with apply / leader 13 / s2 loses-data after the change on d1 in the 2nd restart of zookeeper / no-state",
    ],
  },
  // A stale state file showed a reinstalled server as a separate ensemble. The planner's advice has to work.
  {
    scenarios: [
      "servers: 1 stay, 6 join, 0 leave / plan / leader 5 / s1 is-reinstalled during the change on j4 (started) in the restart of zookeeper / stale-checkout",
    ],
  },
  // A dead voter was removed, reinstalled and declared again. It counted as a member, and the advised resync added a vote.
  {
    fix: "reinstalled_former_voter",
    scenarios: [
      "masters: 3 stay, 0 join, 2 leave / down / leader 2 / l1 is-reinstalled at the start / l1 dies at the start / revert",
      "masters: 2 stay, 1 join, 1 leave / down / leader 5 / l1 is-reinstalled at the start / l1 dies at the start / stale-revert",
      "new ID, servers: 2 stay, 1 join, 1 leave / down / leader 2 / l1 is-reinstalled at the start / l1 dies at the start / stale-revert",
    ],
  },
  // After an interrupted removal, a revert started the former voters while the others still ran with the shorter list.
  {
    fix: "interrupted_shrink",
    scenarios: [
      "servers: 3 stay, 0 join, 2 leave / plan / leader 11 / power-fails during the change on s1 (stopped) in the restart of zookeeper / revert",
    ],
  },
  // A colleague restored an empty log, although hosts outside that checkout had a copy.
  {
    fix: "former_logs",
    scenarios: [
      "masters: 1 stay, 2 join, 0 leave / plan / leader 0 / s1 is-reinstalled during the take_over on j1 (stopped) in the copy of mesos-master / stale-revert",
    ],
  },
  // A failed backup restarted the leading master, and the run ended during the election.
  {
    fix: "failed_log_backup",
    scenarios: [
      "backup, masters: 3 stay, 2 join, 0 leave / plan with apply / leader 0 / s1 fills-backup-disk after the intend on j1 / repeat",
    ],
  },
  // The only upgraded server was reinstalled, so the next run replaced the backup from before the upgrade.
  {
    fix: "wiped_changed_member",
    scenarios: [
      "backup, an upgrade from 3.4: 3 stay, 0 join, 0 leave / restart with apply / leader 3 / s2 is-reinstalled after the probe on s2 in the restart of zookeeper on s3 / no-state",
    ],
  },
  // A firewall's record hid that an unreachable new server was running, and the revert started a second one with its ID.
  {
    fix: "bundle_of_leaver",
    scenarios: [
      "firewall, servers: 2 stay, 1 join, 1 leave / plan with apply / leader 9 / j1 loses-ssh during the change on j1 (files placed) in the start of zookeeper / revert",
    ],
  },
  // The same happened without a firewall, if the node of the new voter stayed in the cluster.
  {
    fix: "unreachable_successor",
    scenarios: [
      "spare node, masters: 2 stay, 1 join, 1 leave / plan with apply / leader 0 / j1 loses-ssh during the change on j1 (files placed) in the start of mesos-master / revert",
    ],
  },
  // A stale checkout resynced a reinstalled voter that an interrupted rollout had already replaced.
  {
    fix: "uncounted_voter",
    scenarios: [
      "new ID, servers: 2 stay, 1 join, 1 leave / down / leader 12 / l1 is-reinstalled at the start / l1 dies at the start / j1 reboots after the probe on j1 in the start of zookeeper / stale-revert",
      "firewall, masters: 2 stay, 1 join, 1 leave / down / leader 5 / l1 is-reinstalled at the start / l1 dies at the start / s1 loses-ssh after the close_ports on s1 / stale-revert",
    ],
  },
  // After a failed run, the state file still counted a destroyed voter that the run had replaced.
  {
    scenarios: [
      "another limit: 0 stay, 2 join, 4 leave / down with apply / leader 2 / l1 is-reinstalled at the start / l1 dies at the start / power-fails after the probe on j1 in the stop of mesos-master on l2 / repeat",
    ],
  },
  // The checkout of that run brought such a voter back too, also in an imported cluster.
  {
    scenarios: [
      "servers: s1 s2 l1 n1 / down / leader 10 / l1 is-reinstalled at the start / l1 dies at the start / controller-is-killed after the probe on s2 in the start of zookeeper on n1 / revert",
      "servers: 3 stay, 0 join, 2 leave / down with apply / leader 11 / l2 is-reinstalled at the start / l2 dies at the start / s1 corrupts-data before the probe on s3 in the stop of zookeeper on l1 / revert",
      "masters: 2 stay, 1 join, 1 leave / down / leader 6 / l1 is-reinstalled at the start / l1 dies at the start / s1 is-overloaded after the change on j1 in the start of mesos-master / revert",
      "imported, servers: 2 stay, 1 join, 1 leave / down / leader 4 / l1 is-reinstalled at the start / l1 dies at the start / s1 loses-data after the probe on j1 in the start of zookeeper / revert",
    ],
  },
  // A restart of a master counted on the vote of a destroyed one.
  {
    fix: "restart_without_leaver",
    scenarios: [
      "another limit: 2 stay, 1 join, 5 leave / down with apply / leader 8 / l4 is-reinstalled at the start / l4 dies at the start / recompile",
    ],
  },
  // One of two masters was destroyed, and no advice named the restore.
  {
    scenarios: [
      "masters: 1 stay, 6 join, 1 leave / down with apply / leader 0 / l1 is-reinstalled at the start / l1 dies at the start / stale-checkout",
    ],
  },
  // An observer couldn't leave an ensemble that had lost one of its two voters.
  {
    scenarios: [
      "servers of 3.4: s1 j1 l1 p1 r1 / down / leader 0 / l1 is-reinstalled at the start / l1 dies at the start / no-state",
    ],
  },
  // A voter left although the quorum depended on a stopped one that was to become an observer.
  {
    scenarios: [
      "TLS: s1 j1 j2 l1 d1 n1 / check / leader 0 / s1 is-stopped after the release on n1 in the reaction / d1 is-stopped after the release on l1 in the reaction / no-state",
    ],
  },
  // An interrupted run without steps skipped its health check, and succeeded.
  {
    fix: "interrupted_check",
    scenarios: [
      "a setting: 3 stay, 0 join, 0 leave / check / leader 0 / s1 is-stopped at the start / operator-interrupts after the gather on s1 in the reaction / revert",
    ],
  },
  // A leader's first report counted as health, although its peers were unreachable by then.
  {
    fix: "minority_reports",
    scenarios: [
      "firewall, another port: 3 stay, 0 join, 0 leave / plan with apply / leader 3 / s2 reboots after the release on s3 / s3 reboots before the gather on s2 in the review in the reaction / stale-checkout",
    ],
  },
  // Certificates weren't checked if only a phase used TLS.
  {
    fix: "tls_in_phase",
    scenarios: [
      "TLS: 3 stay, 0 join, 0 leave / plan with apply / leader 10 / certificates-expire before the 2nd restart of zookeeper on s2 / stale-revert",
    ],
  },
  // A reinstalled server got the files of a past phase while another one had yet to join.
  {
    fix: "later_joins",
    scenarios: [
      "TLS: 2 stay, 4 join, 2 leave first / limit / leader 7 / j1 is-reinstalled before the probe of zookeeper on j1 in the check after the 3rd restart of zookeeper in the reaction / repeat",
      "TLS on another port: 3 stay, 4 join, 2 leave / plan with apply / leader 1 / s3 is-reinstalled during the change on s3 (started) in the 3rd restart of zookeeper / stale-checkout",
    ],
  },
  // In a revert, servers that still have the final list show no progress.
  {
    fix: "progress_in_revert",
    scenarios: [
      "servers: 2 stay, 0 join, 2 leave / plan with apply / leader 3 / s2 loses-ssh before the probe of zookeeper on s2 in the check after the stop of zookeeper / revert",
    ],
  },
  // A master's resync timed out, because the only ZooKeeper server was on the same reinstalled host.
  {
    fix: "wiped_zookeeper",
    scenarios: [
      "masters with agents / plan / leader 0 / s1 reboots before the 9th probe of mesos-master on s2 in the check after the restart of mesos-master / s1 is-reinstalled before the gather on s3 in the reaction / stale-checkout",
    ],
  },
  // The advised list of voters had an even length, which the compiler rejects.
  {
    fix: "even_voters",
    scenarios: [
      "a new CA: 5 servers / plan / leader 2 / s4 is-reinstalled before the release on s4 in the 2nd run / s5 has-foreign-data before the note_release on s1 in the 2nd run / no-state",
    ],
  },
  // A rebuilt state file lacked the removed server that had the only intact copy.
  {
    fix: "removed_copy",
    scenarios: [
      "a setting: 1 stay, 0 join, 2 leave / down with apply / leader 11 / l2 is-reinstalled at the start / l2 dies at the start / s1 corrupts-data before the gather on s1 in the review / no-state",
    ],
  },
  // The old list on a returning host made a removed one count as unreachable, although no run contacted it.
  {
    fix: "removed_in_old_list",
    scenarios: [
      "TLS on another port: 3 stay, 1 join, 3 leave first / down / leader 5 / l3 is-reinstalled at the start / l3 dies at the start / l2 dies at the start / repeat",
    ],
  },
  // If all masters were replaced, the new ones got a different data ID, which blocked a revert.
  {
    scenarios: [
      "another limit: 0 stay, 3 join, 7 leave / down with apply / leader 12 / l6 is-reinstalled at the start / l6 dies at the start / power-fails after the 7th roster on j2 in the check after the stop of mesos-master / revert",
    ],
  },
  // After an interrupted change of the quorum, a revert added more masters than the lowest quorum allowed.
  {
    scenarios: [
      "masters: 3 stay, 4 join, 2 leave first / restart / leader 10 / all-are-overloaded before the probe on s2 in the restart of mesos-master on j1 / revert",
    ],
  },
  // A stopped master was removed, although the others could never form a quorum without it.
  {
    scenarios: [
      "masters: 2 stay, 5 join, 3 leave / down / leader 11 / l3 is-reinstalled at the start / l3 dies at the start / l1 is-stopped at the start / l2 is-stopped at the start / repeat",
    ],
  },
  // A host kept the lock if the command that reads its drift got no reply.
  {
    fix: "unread_drift",
    scenarios: [
      "a setting with TLS: s1 s2 p1 d1 r1 / plan / leader 10 / s1 serves-foreign-data after the 2nd probe on d1 in the restart of zookeeper / command-is-stuck after the gather on s1 in the reaction / repeat",
    ],
  },
  // The others waited for the stopped server whose turn it was, and no advice said to start it.
  {
    fix: "awaited_host",
    scenarios: [
      "imported, servers: 2 stay, 1 join, 1 leave / plan / leader 6 / s1 crashes before the probe of zookeeper on s2 in the check after the start of zookeeper on j1 / repeat",
    ],
  },
  // Without a state file, a reinstalled server started empty beside its backups.
  {
    fix: "unused_backups",
    scenarios: [
      "backup, a data move: 1 stay, 0 join, 0 leave / plan / leader 12 / s1 is-reinstalled after the probe on s1 in the restart of zookeeper / no-state",
      "backup, a data move: 1 stay, 0 join, 0 leave / plan with apply / leader 12 / s1 is-reinstalled after the deliver of zookeeper-backup on s1 / no-state",
    ],
  },
  // Masters without a leader were rolled back, although one of them had lost its log.
  {
    fix: "rollback_with_lost_log",
    scenarios: [
      "masters with agents / plan with apply / leader 1 / s1 loses-data before the 6th roster on s1 in the check after the restart of mesos-master / repeat",
    ],
  },
  // A removal of two masters began although it couldn't end, which left no vote to spare.
  {
    fix: "whole_removal",
    scenarios: [
      "another limit: 3 stay, 2 join, 3 leave / down / leader 4 / l3 is-reinstalled at the start / l3 dies at the start / s1 corrupts-data at the start / repeat",
    ],
  },
  // After a power failure, the peers ran a later phase than their records showed, so a revert failed without advice.
  {
    fix: "interrupted_peers",
    scenarios: [
      "TLS: 3 stay, 0 join, 0 leave / full-restart / leader 2 / power-fails during the change on s1 (started) in the 2nd restart of zookeeper / stale-revert",
    ],
  },
  // A full restart let a server with foreign data, which hadn't been able to join, win the election.
  {
    fix: "unjoined_data",
    scenarios: [
      "a setting with TLS: 3 stay, 0 join, 0 leave / plan / leader 8 / s2 serves-foreign-data after the probe of zookeeper on s1 in the check after the restart of zookeeper / certificates-expire after the probe of zookeeper on s1 in the check after the restart of zookeeper / recompile",
    ],
  },
  // The leader ran with the list of an interrupted replacement, so a rolling restart had downtime.
  {
    fix: "pending_voters",
    scenarios: [
      "new ID, servers: 2 stay, 1 join, 1 leave / down / leader 3 / l1 is-reinstalled at the start / l1 dies at the start / power-fails during the change on s1 (files placed) in the restart of zookeeper / revert",
    ],
  },
  // Without a state file, a reinstalled master counted as new, and the advice couldn't bring back the quorum.
  {
    fix: "too_few_logs",
    scenarios: [
      "backup, masters: 3 stay, 2 join, 0 leave / plan / leader 1 / s1 is-reinstalled after the 8th probe of mesos-master on s1 in the check after the restart of mesos-master / no-state",
    ],
  },
  // A host stopped a new server whose health was unknown, although the quorum had come to depend on it.
  {
    scenarios: [
      "first rollout: three servers / plan / leader 10 / s3 rejects-probes after the probe on s1 in the start of zookeeper / s2 dies after the probe on s3 in the start of zookeeper in the reaction / check",
    ],
  },
  // A join had begun when another server needed a resync, and the advice for each was to do the other first.
  {
    fix: "join_before_resync",
    scenarios: [
      "firewall, servers: 3 stay, 2 join, 0 leave / plan with apply / leader 10 / j2 rejects-probes before the restart of zookeeper on s2 / s1 has-foreign-data before the probe on j2 in the start of zookeeper in the reaction / recompile",
    ],
  },
  // A host reported a service as broken, although it only rejected the health check.
  {
    scenarios: [
      "agents: 20 change, 1 leaves / plan / leader 2 / a12 rejects-probes before the probe on a13 in the restart of mesos-slave / repeat",
      "first rollout: an observer / plan / leader 9 / s2 rejects-probes after the intend on s1 / repeat",
    ],
  },
  // The model of `apply` kept the state file of a review that Ctrl-C had ended.
  {
    scenarios: [
      "imported, a setting: 2 stay, 1 join, 1 leave / plan with apply / leader 13 / j1 rival-unlocks-all-but before the 2nd probe on l1 in the stop of zookeeper / operator-interrupts after the gather on s2 in the review in the reaction / stale-checkout",
    ],
  },
  // After a pause, no imported server had an owner yet. A colleague's revert founded a new cluster, and missed the new voter.
  {
    fix: "imported_owner",
    scenarios: [
      "backup, imported, servers: 2 stay, 1 join, 1 leave / plan with apply / leader 12 / operator-interrupts before the change on j1 in the start of zookeeper / stale-revert",
      "backup, imported, servers: 2 stay, 1 join, 1 leave / limit with apply / leader 12 / rival-unlocks-and-reverts after the gather on l1 in the reaction / recompile",
    ],
  },
  // Imported servers counted as healthy even if they were down, so their backup had to be skipped.
  {
    fix: "stopped_import",
    scenarios: [
      "backup, imported, servers: 2 stay, 1 join, 1 leave / plan with apply / leader 12 / s1 crashes at the start / s2 crashes at the start / repeat",
    ],
  },
  // A colleague's revert opened the firewall for a former master before it removed the successor.
  {
    fix: "surplus_master",
    scenarios: [
      "firewall, masters: 2 stay, 1 join, 1 leave / limit / leader 11 / s2 lacks-software at the start / departed-master-returns at the start / stale-revert",
    ],
  },
  // Masters that kept their logs got a new data ID, because the disk of their only peer wasn't mounted.
  {
    fix: "kept_data_id",
    scenarios: [
      "removal, masters: 3 stay, 0 join, 0 leave / no-state with apply / leader 7 / s3 lacks-software at the start / s3 loses-mount at the start / stale-revert",
    ],
  },
  // A reinstalled server had missed the later phases of a reverted CA rotation.
  {
    fix: "reverted_rotation",
    scenarios: [
      "a new CA: 5 servers / plan / leader 9 / s4 is-reinstalled before the gather on s3 in the 2nd run / revert",
    ],
  },
  // The leading master ran with the quorum of an interrupted change.
  {
    scenarios: [
      "masters: 3 stay, 2 join, 0 leave / plan / leader 10 / power-fails during the change on s1 (files placed) in the restart of mesos-master / stale-revert",
    ],
  },
  // The source of a copy stayed paused after its health check had failed, and the refusal of a revert had no advice.
  {
    scenarios: [
      "imported, masters: 1 stay, 2 join, 0 leave / plan / leader 8 / s1 rejects-probes after the probe on z1 in the restart of zookeeper / stale-revert",
    ],
  },
  // Without a state file, `restore` recommended the foreign data of a server that had become standalone.
  {
    scenarios: [
      "servers: 3 stay, 2 join, 0 leave / plan with apply / leader 2 / s1 serves-foreign-data before the preflight on j2 in the review / s2 serves-foreign-data after the preflight on j2 in the review / no-state",
    ],
  },
  // Without a state file, an unreachable agent counted as new, so the last restart of the masters locked it out.
  {
    fix: "unrecorded_agent",
    scenarios: [
      "agents: between two restarts of the masters / plan with apply / leader 7 / an-agent-loses-ssh after the 3rd roster on m1 in the check after the restart of mesos-master on m1 / no-state",
    ],
  },
  // With --limit, only the new server recorded its start, so a colleague's revert left it running.
  {
    fix: "left_out_intent",
    scenarios: [
      "tarball, servers: 3 stay, 2 join, 0 leave / limit / leader 3 / controller-is-killed after the change on j1 in the start of zookeeper / stale-revert",
    ],
  },
  // A server whose first start was interrupted could neither join nor leave beside a member without data.
  {
    fix: "unfinished_joiner",
    scenarios: [
      "new ID, servers: 2 stay, 1 join, 1 leave / plan / leader 11 / power-fails during the change on j1 (stopped) in the start of zookeeper / s1 loses-data before the release on s1 / check",
    ],
  },
  // One of two voters had lost its data, and couldn't leave while its init system kept restarting it.
  {
    fix: "guarded_leaver",
    scenarios: [
      "servers of 3.4: s1 j1 l1 p1 o1 / plan with apply / leader 6 / l1 loses-data before the gather on l1 in the review / stale-checkout",
    ],
  },
  // A new observer started without a check of its peers' certificates, and then timed out without advice.
  {
    scenarios: [
      "a setting with TLS: s1 p1 d1 o1 n1 r1 / down with apply / leader 12 / r1 is-reinstalled at the start / r1 dies at the start / certificates-expire before the probe on n1 in the start of zookeeper / no-state",
    ],
  },
  // The copy to new masters counted as done, so one of them started with foreign data that nothing had compared.
  {
    scenarios: [
      "removal, masters: 3 stay, 0 join, 0 leave / plan with apply / leader 0 / s2 has-foreign-data after the probe of mesos-master on s1 in the first check / s3 dies before the change on s1 in the start of mesos-master in the reaction / revert",
    ],
  },
  // The first server waited for a new one that was stopped, and the advice didn't name that one.
  {
    fix: "stopped_joiner",
    scenarios: [
      "servers: 1 stay, 2 join, 0 leave / plan / leader 2 / j1 is-stopped after the probe on s1 in the start of zookeeper on j2 / stale-checkout",
    ],
  },
  // The review listed a start for a master that its resync had to stop first.
  {
    scenarios: [
      "imported, masters: 1 stay, 2 join, 0 leave / plan / leader 5 / s1 loses-data after the change on j1 in the start of mesos-master / repeat",
    ],
  },
  // Without a state file, a reinstalled server counted as new, and a removal then ended the quorum of four interim voters.
  {
    fix: "listed_new_server",
    scenarios: [
      "new ID, servers: 2 stay, 1 join, 1 leave / plan / leader 11 / s2 is-reinstalled after the change on s1 in the restart of zookeeper / no-state",
    ],
  },
  // The restart that ends a downtime failed beside expired certificates, without naming them.
  {
    fix: "second_voter",
    scenarios: [
      "a setting with TLS: s1 l1 p1 p2 p3 r1 / plan / leader 13 / certificates-expire during the change on s1 (started) in the restart of zookeeper / repeat",
    ],
  },
  // The advice for a corrupt log didn't name the departed hosts that had a copy.
  {
    scenarios: [
      "masters: 1 stay, 2 join, 0 leave / plan / leader 3 / files-do-not-start at the start / s1 corrupts-data before the release on z1 / stale-revert",
    ],
  },
  // The model kept a master shut out, although a rival's run had opened the ports for it.
  {
    scenarios: [
      "firewall, masters: 2 stay, 1 join, 1 leave / plan with apply / leader 2 / rival-unlocks-and-reverts before the probe of zookeeper on z2 in the bundles / revert",
    ],
  },
  // The advice for a former master that returns has to work after a revert too.
  {
    scenarios: [
      "firewall, masters: 2 stay, 1 join, 1 leave / tags / leader 7 / departed-master-returns at the start / revert",
    ],
  },
  // Two intact copies had different IDs, neither of them the ensemble's own, and the only advice was to start empty.
  {
    scenarios: [
      "redeclaration, servers: 2 stay, 1 join, 1 leave / plan / leader 8 / j1 has-foreign-data before the probe of zookeeper on s2 in the check after the start of zookeeper on j1 / s1 loses-data before the gather on j1 in the reaction / no-state",
    ],
  },
  // A server didn't list the new leader, and the advice was only about a lost quorum.
  {
    fix: "unlisted_leader",
    scenarios: [
      "an upgrade from 3.4: 1 stay, 5 join, 2 leave / plan / leader 13 / j1 is-started-by-hand before the change on j2 in the restart of zookeeper / stale-revert",
    ],
  },
  // The procedure preferred a surviving log to a newer archive of a lost master.
  {
    scenarios: [
      "backup, masters: 3 stay, 2 join, 0 leave / plan with apply / leader 9 / s1 loses-data before the 5th probe of mesos-master on s1 in the check after the restart of mesos-master / s3 loses-data before the release on s1 / recompile",
    ],
  },
  // Foreign data blocked the removal of a server that had never joined, and that removal preceded the resync.
  {
    fix: "unlisted_leaver",
    scenarios: [
      "servers: 1 stay, 4 join, 0 leave / plan with apply / leader 4 / power-fails during the change on j3 (stopped for new data) in the start of zookeeper / j1 serves-foreign-data before the release on j1 / no-state",
    ],
  },
  // The last check only probed a standalone server, and didn't compare it with the leader.
  {
    fix: "earlier_leader",
    scenarios: [
      "servers of 3.4: s1 s2 l1 d1 / down / leader 1 / l1 is-reinstalled at the start / l1 dies at the start / d1 serves-foreign-data after the probe on s1 in the restart of zookeeper / no-state",
    ],
  },
  // A stale checkout only has a reinstalled host, so `mesosc restore` can't see that the ensemble serves.
  {
    scenarios: [
      "servers: 1 stay, 2 join, 0 leave / plan with apply / leader 5 / s1 is-reinstalled before the release on j2 / stale-revert",
      "servers: 1 stay, 2 join, 0 leave / plan / leader 3 / s1 is-reinstalled after the change on j1 in the start of zookeeper / stale-revert",
    ],
  },
  // A restart with announced downtime needed the vote of a peer whose certificate had expired.
  {
    fix: "expired_partner",
    scenarios: [
      "TLS: 3 stay, 0 join, 0 leave / plan / leader 11 / certificates-expire after the probe on s3 in the 3rd restart of zookeeper on s2 / s2 is-reinstalled before the release on s2 / no-state",
    ],
  },
  // A stopped server joined with foreign data that had no ID, although its epoch was later than the leader's.
  {
    fix: "later_epoch",
    scenarios: [
      "a setting: 3 stay, 0 join, 0 leave / plan / leader 0 / s2 serves-foreign-data at the start / s2 is-stopped at the start / repeat",
    ],
  },
  // The leader failed after its probe. A later probe showed the election, but the gate still counted its vote.
  {
    fix: "deposed_leader",
    scenarios: [
      "servers: 3 stay, 0 join, 2 leave / down with apply / leader 5 / l1 is-reinstalled at the start / l1 dies at the start / s1 loses-mount before the probe on s3 in the stop of zookeeper on l2 / stale-checkout",
    ],
  },
  // The leader got foreign data after its probe. A follower's second probe showed its loss, but both restarted together.
  {
    fix: "lost_leader",
    scenarios: [
      "servers: s1 s2 p1 d1 / no-state with apply / leader 11 / s1 serves-foreign-data before the probe on p1 in the restart of zookeeper on s2 / stale-revert",
    ],
  },
  // The simulation gave the defect of the new files to the predecessors too, so their rollback failed.
  {
    scenarios: [
      "imported, servers: 2 stay, 1 join, 1 leave / plan with apply / leader 12 / files-hang at the start / revert",
    ],
  },
  // A restart stored the cluster's ID with data that had been replaced since the probe, and later runs trusted that ID.
  {
    fix: "replaced_data",
    scenarios: [
      "a setting: 3 stay, 0 join, 0 leave / plan / leader 0 / s3 serves-foreign-data after the probe on s3 in the restart of zookeeper / revert",
    ],
    variants: [
      "a setting: 3 stay, 0 join, 0 leave / plan / leader 0 / s3 has-foreign-data after the probe on s3 in the restart of zookeeper / repeat",
      "a new CA: 5 servers / plan / leader 2 / s3 serves-foreign-data after the probe on s3 in the restart of zookeeper in the 2nd run / check",
    ],
  },
  // After a lower quorum, masters that had missed a write could elect a leader without it.
  {
    fix: "election",
    scenarios: [
      "masters: 1 stay, 0 join, 2 leave / plan with apply / leader 2 / repeat",
      "masters: 3 stay, 0 join, 2 leave / no-state / leader 0 / repeat",
      "masters: 3 stay, 0 join, 2 leave / plan with apply / leader 0 / controller-is-killed after the stop on l2 in the stop of mesos-master / no-state",
      "masters: 1 stay, 0 join, 2 leave / plan with apply / leader 0 / controller-is-killed after the stop on l1 in the stop of mesos-master / repeat",
    ],
    variants: [
      "masters: 1 stay, 0 join, 2 leave / plan with apply / leader 0 / controller-is-killed after the stop on l2 in the stop of mesos-master / repeat",
      "masters: 1 stay, 0 join, 2 leave / plan with apply / leader 0 / controller-is-killed after the stop on l1 in the stop of mesos-master / revert",
      "masters: 1 stay, 0 join, 2 leave / plan with apply / leader 0 / l2 dies after the stop on l1 in the stop of mesos-master / repeat",
      "masters: 1 stay, 0 join, 2 leave / plan / leader 0 / l2 is-stopped after the stop on l1 in the stop of mesos-master / repeat",
      "masters: 1 stay, 0 join, 2 leave / plan with apply / leader 0 / l2 loses-data after the stop on l1 in the stop of mesos-master / repeat",
      "masters: 1 stay, 0 join, 2 leave / down / leader 0 / l2 is-reinstalled at the start / l2 dies at the start / repeat",
      "masters: 1 stay, 0 join, 1 leave / down / leader 0 / l1 is-reinstalled at the start / l1 dies at the start / repeat",
    ],
  },
  // A second interruption replaced the record of the list that a server ran with, so a revert permitted two quorums.
  {
    fix: "placed_voters",
    scenarios: [
      "new ID, servers: 2 stay, 1 join, 1 leave / plan with apply / leader 0 / s2 reboots during the change on s2 (files placed) in the 2nd restart of zookeeper / s2 reboots during the change on s2 (files saved) in the restart of zookeeper in the reaction / revert",
    ],
  },
  // A full restart stopped a serving server that couldn't start again, because another one was down or didn't answer.
  {
    fix: "unready_full_restart",
    scenarios: [
      "resync, servers: 3 stay, 0 join, 0 leave / full-restart / leader 10 / s2 lacks-software at the start / all-are-overloaded at the start / check",
      "a setting: 3 stay, 0 join, 0 leave / full-restart / leader 0 / s3 lacks-software at the start / s1 is-stopped at the start / repeat",
    ],
  },
  // The simulation blamed a run for the exit of a leader that an earlier run had given defective files.
  { scenarios: ["a data move: s1 s2 d1 n1 / plan with apply / leader 3 / files-fail-in-leader at the start / check"] },
  // A master that became unreachable during its connection test still counted as healthy.
  {
    fix: "unreachable_in_connection_test",
    scenarios: [
      "another limit: 3 stay, 0 join, 0 leave / plan with apply / leader 1 / s1 reboots after the test_connections on s1 in the restart of mesos-master on s2 / repeat",
      "masters with agents / check with apply / leader 11 / s3 hangs before the test_connections on s3 in the restart of mesos-master on s1 in the reaction / repeat",
    ],
  },
  // A host failed just after the last check before an announced downtime, which only requires a safe stop.
  {
    scenarios: [
      "an upgrade from 3.4: 3 stay, 3 join, 3 leave first / plan with apply / leader 10 / s2 rejects-probes after the probe on s3 in the restart of zookeeper / revert",
      "servers of 3.4: s1 j1 p1 d1 d2 n1 / plan / leader 5 / p1 is-started-by-hand before the probe on d1 in the restart of zookeeper / stale-revert",
    ],
  },
  // A new member started just after another one had failed, which disrupts nothing.
  {
    scenarios: [
      "no TLS any more: s1 j1 p1 d1 d2 n1 / restart / leader 2 / j1 is-stopped before the probe on n1 in the start of zookeeper / recompile",
    ],
  },
  // The operator didn't follow the advice to update a stale checkout.
  {
    scenarios: [
      "removal, servers: 3 stay, 0 join, 0 leave / no-state / leader 5 / s1 lacks-software at the start / stale-revert",
    ],
  },
];

export const restoreRegressions: readonly Regression[] = [
  // The restore succeeded although its last health check had failed.
  {
    scenarios: [
      "restore: more servers / plan / leader 12 / j1 dies at the start / power-fails before the 7th probe of zookeeper on j2 in the restore in the 2nd run / rollout",
    ],
  },
  // Removing a former server after the restore needs no software on the others.
  {
    scenarios: [
      "restore: fewer servers / plan / leader 2 / l1 dies at the start / s1 lacks-software before the restore_finish on s1 in the 2nd run / l1 returns before the release on s1 in the 2nd run / repeat",
    ],
  },
  // One server had missed the restore, another lost its data, and neither could be resynced first.
  {
    fix: "caught_up_server",
    scenarios: [
      "restore: with masters / check / leader 4 / s2 dies at the start / s2 returns before the restore_stage on s1 in the 2nd run / s1 loses-data before the restore_finish on s1 in the 2nd run / repeat",
    ],
  },
  // A refused rollout dropped the records of imported servers, which an undo then brought back.
  {
    fix: "imported_records",
    scenarios: [
      "restore: imported servers / plan / leader 6 / backup-is-corrupt at the start / s1 is-reinstalled after the restore_swap on s1 / rollout",
    ],
  },
  // If a restore has left no trace, only the controller's clock gives the next one a higher epoch.
  {
    scenarios: [
      "restore: fewer servers / plan with apply / leader 0 / s1 is-reinstalled before the 5th probe of zookeeper on s1 in the restore / wait",
      "restore: new hosts, and the old ones are destroyed / plan with apply / leader 12 / backup-is-corrupt at the start / j3 dies at the start / j3 returns before the probe of zookeeper on j2 in the undo in the reaction / j2 fills-disk before the restore_stage on j1 in the 2nd reaction / repeat",
    ],
  },
  // A repeated restore discards nothing if the only restored server has lost its disk.
  { scenarios: ["restore: fewer servers / plan / leader 2 / s1 is-reinstalled after the restore_start on s1 / wait"] },
  // A server that missed a restore to an older version, and lost its data, could only be repaired with `unsafe`.
  {
    scenarios: [
      "restore: a failed upgrade / plan / leader 7 / s1 dies at the start / s1 loses-data before the 2nd gather on s2 / wait",
    ],
  },
];

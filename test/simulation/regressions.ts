// Scenarios in which the simulation has found a fault. The numbers are moments of the run, as in a trace.

export const regressions: readonly string[] = [
  // A process that was started by hand counted as the service.
  "a setting: 5 stay, 0 join, 0 leave / one-fork / leader 10 / s2 is-started-by-hand at 35 / check",
  "another limit: 3 stay, 0 join, 0 leave / plan / leader 5 / s2 is-started-by-hand at 26 / no-state",
  // A departed voter that was in no state file formed a second quorum.
  "servers: 2 stay, 1 join, 1 leave / no-state / leader 9 / l1 hangs at 5 / check",
  // Foreign data without an ID joined while its probe timed out.
  "another port: 3 stay, 0 join, 0 leave / plan / leader 13 / s3 serves-foreign-data at 8 / repeat",
  "servers: s1 s2 p1 d1 / plan / leader 9 / s1 serves-foreign-data at 56 / stale-checkout",
  // Masters that can't lead passed the health check.
  "another limit: 3 stay, 0 join, 0 leave / plan / leader 0 / files-fail-in-leader at 0 / repeat",
  // The masters gave up on an agent while the playbook was waiting for it.
  "agents: 3 change, 1 joins / plan / leader 0 / files-hang at 0 / repeat",
  "agents: 3 change, 1 joins / plan / leader 0 / files-prevent-registration at 0 / repeat",
  // An agent that the masters dropped during its drain counted as drained.
  "agents: 2 are replaced / plan / leader 0 / a1 crashes at 20 / repeat",
  // Masters that refuse all agents passed the health check.
  "masters with agents / plan / leader 0 / files-prevent-registration at 0 / repeat",
  "masters with agents / plan / leader 0 / files-prevent-registration at 0 / controller-is-killed at 90 / repeat",
  // The plan restarted the agents before it started the only master.
  "agents: between two restarts of the masters / restart / leader 2 / m1 is-reinstalled at 46 / no-state",
  // The only master came back with its previous files after its log was copied.
  "masters: 1 stay, 2 join, 0 leave / plan / leader 5 / s1 loses-mount at 52 / no-state",
  // A downtime began that the run couldn't end.
  "masters: 1 stay, 2 join, 0 leave / one-fork / leader 0 / repeat",
  "servers: 1 stay, 2 join, 0 leave / plan / leader 0 / j1 loses-mount at 0 / repeat",
  // The rest of an interrupted membership change was taken for a rolling restart.
  "servers: 3 stay, 0 join, 2 leave / plan / leader 5 / files-do-not-start at 0 / recompile",
  "servers: 3 stay, 0 join, 2 leave / plan / leader 5 / s2 is-started-by-hand at 25 / no-state",
  "masters: 3 stay, 2 join, 0 leave / plan / leader 2 / j1 is-reinstalled at 76 / stale-revert",
  // The gate didn't probe the voter that had joined early.
  "servers: 3 stay, 2 join, 0 leave / plan / leader 12 / j1 is-stopped at 80 / repeat",
  // A host with an interrupted change was skipped.
  "TLS: 3 stay, 0 join, 0 leave / plan / leader 2 / power-fails at 130 / revert",
  // A full restart left out some members.
  "TLS: 3 stay, 0 join, 0 leave / plan / leader 2 / certificates-expire at 78 / recompile",
  // A new server waited for peers whose certificates had expired.
  "a setting with TLS: 3 stay, 2 join, 0 leave / plan / leader 0 / certificates-expire at 0 / repeat",
  "no TLS any more: 2 stay, 1 join, 1 leave / plan / leader 0 / certificates-expire at 54 / repeat",
  // A revert left out the server whose change was interrupted.
  "TLS on another port: 2 stay, 1 join, 1 leave / plan / leader 0 / s1 reboots at 47 / revert",
  // A leaving server with foreign data couldn't be stopped.
  "servers: 1 stay, 2 join, 0 leave / plan / leader 0 / j1 serves-foreign-data at 56 / revert",
  // A step began that needed the vote of a damaged member.
  "servers: 3 stay, 0 join, 2 leave / plan / leader 6 / s2 is-reinstalled at 65 / revert",
  "a setting with TLS: s1 l1 p1 o1 n1 r1 / plan / leader 6 / o1 loses-data at 37 / stale-checkout",
  "masters: 2 stay, 4 join, 4 leave first / plan / leader 4 / l3 loses-data at 0 / repeat",
  // A restore didn't find the server that an imported cluster had removed.
  "imported, a setting: 2 stay, 1 join, 1 leave / plan / leader 13 / s2 is-reinstalled at 54 / recompile",
  // A restore couldn't tell the only intact server from one with foreign data.
  "a setting: 3 stay, 0 join, 0 leave / plan / leader 0 / s1 has-foreign-data at 0 / s2 loses-data at 0 / repeat",
  // Masters that had moved to other hosts counted as removed, so a revert started their outdated logs.
  "masters: 0 stay, 4 join, 7 leave / plan / leader 13 / rival-runs at 612 / revert",
  // A run without steps accepted a crash loop, or foreign data.
  "a data move: 1 stay, 0 join, 0 leave / no-state / leader 10 / files-fail-in-leader at 0 / command-is-stuck at 9 / no-state",
  "masters: 3 stay, 0 join, 0 leave / plan / leader 11 / s3 has-foreign-data at 8 / s3 reboots at 12 / stale-revert",
  // A reinstalled server repeated a phase that all others had left.
  "no TLS any more: 3 stay, 2 join, 0 leave / plan / leader 1 / controller-is-killed at 109 / s2 is-reinstalled at 316 / check",
  // A host that only a departed one listed counted as unreachable.
  "servers: 3 stay, 2 join, 0 leave / tags / leader 8 / j1 dies at 54 / stale-revert",
  // The rest of a paused membership change was taken for a rolling restart.
  "servers: 3 stay, 0 join, 2 leave / check / leader 6 / operator-interrupts at 46 / no-state",
  // The advice started foreign data, or overlooked the logs of removed masters.
  "masters: 1 stay, 2 join, 0 leave / plan / leader 3 / s1 has-foreign-data at 98 / j1 loses-data at 151 / revert",
  "masters: 1 stay, 2 join, 0 leave / plan / leader 3 / j2 is-overloaded at 114 / s1 corrupts-data at 187 / stale-revert",
  // The agents' step waited for masters that had lost their data.
  "agents: between two restarts of the masters / plan / leader 2 / m1 is-reinstalled at 56 / recompile",
  // The death of the only agent rolled the masters back.
  "masters with agents / plan / leader 13 / an-agent-dies at 25 / check",
  // An ensemble was declared again without the host that had its last writes.
  "redeclaration, servers: 2 stay, 1 join, 1 leave / plan / leader 0 / s1 loses-data at 13 / repeat",
  // Each way to repair data: a resync, a postponed membership change, a restore, the masters' log, and an empty start.
  "a setting: 3 stay, 0 join, 0 leave / plan / leader 0 / s2 corrupts-data at 0 / repeat",
  "servers: 2 stay, 1 join, 1 leave / plan / leader 0 / s2 loses-data at 0 / repeat",
  "a setting: 3 stay, 0 join, 0 leave / plan / leader 0 / s1 corrupts-data at 0 / s2 loses-data at 0 / repeat",
  "another limit: 3 stay, 0 join, 0 leave / plan / leader 0 / s1 loses-data at 0 / s2 loses-data at 0 / repeat",
  "a setting: 1 stay, 0 join, 0 leave / plan / leader 0 / s1 loses-data at 0 / repeat",
  // No advice led to the end.
  "TLS: 3 stay, 0 join, 0 leave / plan / leader 1 / s1 has-foreign-data at 37 / check",
  "TLS: 3 stay, 0 join, 0 leave / plan / leader 10 / s3 has-foreign-data at 102 / certificates-expire at 112 / recompile",
  "a new CA: 5 servers / plan / leader 3 / s3 is-reinstalled at 60 / no-state",
  // Returning servers joined one that had missed their removal, and had foreign data.
  "removal, servers: 3 stay, 0 join, 0 leave / tags / leader 8 / command-is-stuck at 2 / s2 serves-foreign-data at 11 / revert",
  "removal, servers: 3 stay, 0 join, 0 leave / tags / leader 8 / command-is-stuck at 2 / s2 has-foreign-data at 11 / revert",
  "new ID, servers: 2 stay, 1 join, 1 leave / full-restart / leader 11 / power-fails at 91 / no-state",
  "new ID, servers: 2 stay, 1 join, 1 leave / plan / leader 11 / j1 crashes at 67 / repeat",
  // With four interim voters: the leaving server leads, it dies, or the change is reverted.
  "new ID, servers: 2 stay, 1 join, 1 leave / plan / leader 2 / l1 dies at 91 / recompile",
  "new ID, servers: 2 stay, 1 join, 1 leave / plan / leader 2 / controller-is-killed at 147 / revert",
  "new ID, servers: 2 stay, 1 join, 1 leave / plan / leader 2 / s1 crashes at 45 / repeat",
  // A run that couldn't reach the new server removed it from the hosts' records.
  "new ID, servers: 2 stay, 1 join, 1 leave / plan / leader 11 / j1 rival-unlocks-all-but at 93 / stale-revert",
  // While their copies were unknown, a run backed up the foreign data, and `restore` then recommended that backup.
  "removal, servers: 3 stay, 0 join, 0 leave / tags / leader 8 / command-is-stuck at 2 / s2 serves-foreign-data at 11 / s1 loses-ssh at 48 / revert",
  "removal, servers: 3 stay, 0 join, 0 leave / tags / leader 8 / command-is-stuck at 2 / s2 serves-foreign-data at 11 / s1 loses-mount at 48 / revert",
  "removal, servers: 3 stay, 0 join, 0 leave / tags / leader 8 / command-is-stuck at 2 / s2 serves-foreign-data at 11 / s1 loses-mount at 48 / s3 loses-mount at 48 / revert",
  "removal, servers: 3 stay, 0 join, 0 leave / tags / leader 8 / command-is-stuck at 2 / s2 has-foreign-data at 11 / s1 loses-ssh at 48 / revert",
  "removal, servers: 3 stay, 0 join, 0 leave / tags / leader 8 / command-is-stuck at 2 / s2 has-foreign-data at 11 / s1 loses-mount at 48 / revert",
  "removal, servers: 3 stay, 0 join, 0 leave / tags / leader 8 / command-is-stuck at 2 / s2 has-foreign-data at 11 / s1 loses-mount at 48 / s3 loses-mount at 48 / revert",
  // The run failed just before the respawned daemon had a quorum again.
  "imported, a setting: 2 stay, 1 join, 1 leave / plan / leader 13 / s2 respawns at 7 / check",
  // The downtime began although a later restart was certain to be refused.
  "servers: s1 l1 p1 p2 p3 p4 / plan / leader 5 / p3 rejects-probes at 150 / s1 hangs at 349 / revert",
  // The advice counted a new voter that nobody listed yet, and that couldn't rejoin without the damaged server.
  "servers: s1 s2 j1 l1 p1 p2 / plan / leader 5 / s2 corrupts-data at 100 / p1 reboots at 186 / revert",
  "servers: 3 stay, 2 join, 0 leave / plan / leader 0 / s2 corrupts-data at 20 / j1 reboots at 70 / recompile",
];

export const restoreRegressions: readonly string[] = [
  // Removing a former server after the restore needs no software on the others.
  "restore: fewer servers / plan / leader 2 / l1 dies at 0 / s1 lacks-software at 52 / l1 returns at 58 / repeat",
  // One server had missed the restore, another lost its data, and neither could be resynced first.
  "restore: with masters / check / leader 4 / s2 dies at 0 / s2 returns at 10 / s1 loses-data at 76 / repeat",
  // A refused rollout dropped the records of imported servers, which an undo then brought back.
  "restore: imported servers / plan / leader 6 / backup-is-corrupt at 0 / s1 is-reinstalled at 56 / s1 reboots at 114 / rollout",
];

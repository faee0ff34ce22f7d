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
  // No advice led to the end.
  "TLS: 3 stay, 0 join, 0 leave / plan / leader 1 / s1 has-foreign-data at 37 / check",
  "TLS: 3 stay, 0 join, 0 leave / plan / leader 10 / s3 has-foreign-data at 102 / certificates-expire at 112 / recompile",
];

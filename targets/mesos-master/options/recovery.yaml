# yaml-language-server: $schema=../../schemas/yaml/options.json
definitions:
  - &needs-quota
    text: Applies only if a role has a quota.
    sources:
      - "apache/mesos: src/master/allocator/mesos/hierarchical.cpp (recover)"

options:
  - name: allocator_agent_recovery_factor
    summary: Fraction of known agents that must reregister after a failover before offers are made
    type: number
    zero: makes offers without waiting for agents
    softMaximum: 1
    since: 1.11.0
    default:
      - { value: 0.8 }
    notes: [*needs-quota]

  - name: allocator_recovery_timeout
    summary: Maximum time to hold back offers after a failover while agents reregister
    type: duration
    unit: mesos
    zero: makes offers without waiting for agents
    since: 1.11.0
    default:
      - { value: 10mins }
    notes: [*needs-quota]

  - name: log_auto_initialize
    summary: Initialize the replicated log automatically on first start
    type: boolean
    default:
      - { value: true }
    risky:
      - when: { is: ["false"] }
        why: >-
          prevents the masters from serving requests until you create the registry with `mesos-log initialize` on each
          of them

  - name: recovery_agent_removal_limit
    summary: Percentage of agents that may be removed after a failover; above it, the master exits
    type: percentage
    since: 1.0.0
    default:
      - { value: 100% }
    aliases:
      - { name: recovery_slave_removal_limit, deprecated: true }
    renamedFrom: recovery_slave_removal_limit
    risky:
      - when: { is: [0%] }
        why: makes each new leader exit after `agent_reregister_timeout` if a single agent is missing
        sources:
          - "apache/mesos: src/master/master.cpp (recoveredSlavesTimeout)"

  - name: recovery_slave_removal_limit
    summary: Percentage of agents that may be removed after a failover; above it, the master exits
    type: percentage
    until: 0.28.3
    default:
      - { value: 100% }
    renamedTo: recovery_agent_removal_limit
    risky:
      - when: { is: [0%] }
        why: makes each new leader exit after `slave_reregister_timeout` if a single agent is missing
        sources:
          - "apache/mesos@0.28.3: src/master/master.cpp (recoveredSlavesTimeout)"

  - name: registry
    summary: Where to store the registry, the list of agents
    type: string
    values: [in_memory, log_storage, replicated_log]
    valueSummaries:
      in_memory: Keeps the registry in memory, so it is lost at a restart
      log_storage: Former name of `replicated_log`
      replicated_log: Stores the registry on disk, replicated among the masters
    default:
      - { value: replicated_log }
    risky:
      - when: { is: [in_memory] }
        why: loses the list of registered agents when the leader stops
    notes:
      - text: With `in_memory`, the registry is lost when the leader stops.
    detours:
      - title: downgrade to a version before 1.9
        changes: release
        below: [1.9.0]
        problem: >-
          version {after} masters can't read the registry if quotas were set or agents were drained under {before}
        first: >-
          remove all quotas and reactivate drained agents first, as described at
          https://mesos.apache.org/documentation/latest/downgrades/
        sources:
          - https://mesos.apache.org/documentation/latest/downgrades/
    invalidates:
      - when: { option: registry, is: in_memory }
        effect: the masters have an empty registry
        why: they don't read the agents, quotas, weights and maintenance schedules in the replicated log
        action: >-
          save quotas, weights and maintenance schedules before the rollout, and set them again after each election

  - name: registry_fetch_timeout
    summary: Timeout for reading the registry, after which the master exits
    type: duration
    unit: mesos
    default:
      - { value: 1mins }
    above: 0secs

  - name: registry_gc_interval
    summary: Time between garbage collections of the registry
    type: duration
    unit: mesos
    since: 1.1.0
    default:
      - { value: 15mins }
    risky:
      - when: { is: [0ns] }
        why: repeats the allocation without a pause, which keeps a CPU busy

  - name: registry_max_agent_age
    summary: Time to keep disconnected agents in the registry
    type: duration
    unit: mesos
    zero: keeps none
    since: 1.1.0
    default:
      - { value: 2weeks }
    notes:
      - text: After this time, frameworks can no longer query the state of the agent's tasks.
        sources:
          - "apache/mesos: src/master/flags.cpp"

  - name: registry_max_agent_count
    summary: Maximum number of disconnected agents to keep in the registry
    type: integer
    minimum: 0
    zero: keeps none
    since: 1.1.0
    default:
      - { value: 102400 }

  - name: registry_store_timeout
    summary: Timeout for writing the registry, after which the master exits
    type: duration
    unit: mesos
    default:
      - { value: 5secs }
      - { since: 0.28.0, value: 20secs }
    above: 0secs

  - name: registry_strict
    summary: Use the registry to decide whether to admit and remove agents
    type: boolean
    default:
      - { value: false }
    deprecated:
      since: 1.0.0
      note: "`true` is rejected"
    conflicts:
      - option: registry
        until: 0.28.3
        has: in_memory
        when: { is: ["true"] }
    types:
      - { since: 1.0.0, pattern: ^false$, expects: "`false` in this version" }

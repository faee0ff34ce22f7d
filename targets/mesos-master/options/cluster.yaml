# yaml-language-server: $schema=../../schemas/yaml/options.json
definitions:
  - &delays-lost-tasks
    text: Frameworks are not notified of an agent's lost tasks until the rate limit allows the agent's removal.
    sources:
      - "apache/mesos: src/master/master.cpp (SlaveObserver)"
  - &no-effect-note
    text: Accepted but has no effect.
  - &ignored
    why: this version accepts the option but ignores it
  - &regex-limit
    text: A framework whose regular expression exceeds the limit can't subscribe.
    sources:
      - "apache/mesos: src/master/flags.cpp"
  - &hierarchical-role
    since: 1.4.0
    pattern: ^(?:\*|(?!-|\.\.?(?:/|$)|\*(?:/|$))[^\s/]+(?:/(?!-|\.\.?(?:/|$)|\*(?:/|$))[^\s/]+)*)$
    expects: a role name such as web or eng/web

options:
  - name: agent_ping_timeout
    summary: Time an agent has to respond to a ping
    type: duration
    unit: mesos
    minimum: 1secs
    maximum: 15mins
    since: 1.0.0
    default:
      - { value: 15secs }
    aliases:
      - { name: slave_ping_timeout, deprecated: true }
    renamedFrom: slave_ping_timeout
    notes:
      - text: >-
          This value multiplied by `max_agent_ping_timeouts` must be longer than the ZooKeeper session timeout.
          Otherwise, agents reregister unnecessarily.
        sources:
          - "apache/mesos: src/master/flags.cpp"

  - name: agent_removal_rate_limit
    summary: Maximum rate at which unresponsive agents are removed, such as 1/10mins
    type: rate
    storedAs: int32
    since: 1.0.0
    aliases:
      - { name: slave_removal_rate_limit, deprecated: true }
    renamedFrom: slave_removal_rate_limit
    notes: [*delays-lost-tasks]

  - name: agent_reregister_timeout
    summary: Time agents have to reregister after a master failover before they are removed
    type: duration
    unit: mesos
    minimum: 10mins
    since: 1.0.0
    default:
      - { value: 10mins }
    aliases:
      - { name: slave_reregister_timeout, deprecated: true }
    renamedFrom: slave_reregister_timeout

  - name: allocation_interval
    summary: Time between resource allocations
    type: duration
    unit: mesos
    default:
      - { value: 1secs }
    risky:
      - when: { is: [0ns] }
        why: repeats the allocation without a pause, which keeps a CPU busy

  - name: allocator
    summary: Allocator that distributes resources among frameworks
    type: string
    words:
      - { name: HierarchicalDRF }
      - { name: hierarchical, since: 1.4.2, absentIn: [1.5.0, 1.5.1, 1.6.0] }
    modules: true
    since: 0.23.0
    default:
      - { value: HierarchicalDRF }
      - { since: 1.4.2, value: hierarchical, with: [modules] }
      - { since: 1.5.0, value: HierarchicalDRF, with: [modules] }
      - { since: 1.5.2, value: hierarchical, with: [modules] }
      - { since: 1.6.0, value: HierarchicalDRF, with: [modules] }
      - { since: 1.6.1, value: hierarchical, with: [modules] }

  - name: fair_sharing_excluded_resource_names
    summary: Resources to ignore when computing fair shares
    type: list
    since: 1.0.0
    ineffective:
      - when: { option: role_sorter, is: random }
        why: the `random` sorter doesn't compare shares
        sources:
          - "apache/mesos: src/master/allocator/mesos/sorter/random/sorter.cpp"

  - name: framework_sorter
    summary: Policy for distributing resources among the frameworks of a role
    type: string
    values: [drf, random]
    valueSummaries:
      drf: Offers resources first to the framework with the lowest dominant share
      random: Offers resources to frameworks in random order
    default:
      - { value: drf }
    notes:
      - <<: *no-effect-note
        until: 1.6.0
        absentIn: [1.4.2, 1.4.3, 1.5.2, 1.5.3]
    ineffective:
      - <<: *ignored
        until: 1.6.0
        absentIn: [1.4.2, 1.4.3, 1.5.2, 1.5.3]

  - name: hooks
    summary: Hook modules to load
    type: list
    values: []
    modules: true
    unique: true
    since: 0.22.0

  - name: max_agent_ping_timeouts
    summary: Number of missed pings after which an agent is considered lost
    type: integer
    period: agent_ping_timeout
    minimum: 1
    since: 1.0.0
    default:
      - { value: 5 }
    aliases:
      - { name: max_slave_ping_timeouts, deprecated: true }
    renamedFrom: max_slave_ping_timeouts

  - name: max_completed_frameworks
    summary: Maximum number of completed frameworks to keep in memory
    type: integer
    minimum: 0
    zero: keeps none
    since: 0.24.2
    absentIn: [0.25.0, 0.26.0]
    default:
      - { value: 50 }

  - name: max_completed_tasks_per_framework
    summary: Maximum number of completed tasks to keep in memory per framework
    type: integer
    minimum: 0
    zero: keeps none
    since: 0.24.2
    absentIn: [0.25.0, 0.26.0]
    default:
      - { value: 1000 }

  - name: max_operator_event_stream_subscribers
    summary: Maximum number of subscribers to the operator event stream
    type: integer
    minimum: 0
    since: 1.8.0
    default:
      - { value: 1000 }
    notes:
      - text: At the limit, each new subscriber disconnects the oldest one.
        sources:
          - "apache/mesos: src/master/master.cpp (subscribe)"

  - name: max_slave_ping_timeouts
    summary: Number of missed pings after which an agent is considered lost
    type: integer
    period: slave_ping_timeout
    minimum: 1
    since: 0.23.0
    until: 0.28.3
    default:
      - { value: 5 }
    renamedTo: max_agent_ping_timeouts

  - name: max_unreachable_tasks_per_framework
    summary: Maximum number of unreachable tasks to keep in memory per framework
    type: integer
    minimum: 0
    zero: keeps none
    since: 1.2.0
    default:
      - { value: 1000 }

  - name: min_allocatable_resources
    summary: Minimum free resources for an agent to be included in offers
    type: string
    pattern: ^(?:[A-Za-z][\w.-]*:\d+(?:\.\d+)?(?:;[A-Za-z][\w.-]*:\d+(?:\.\d+)?)*(?:\|[A-Za-z][\w.-]*:\d+(?:\.\d+)?(?:;[A-Za-z][\w.-]*:\d+(?:\.\d+)?)*)*)?$
    expects: quantities such as cpus:0.01|mem:32
    since: 1.4.2
    absentIn: [1.5.0, 1.5.1, 1.6.0]
    default:
      - { value: cpus:0.01|mem:32 }

  - name: modules
    summary: Modules to load, as JSON
    type: json
    shape: modules
    since: 0.21.0

  - name: modules_dir
    summary: Directory of JSON files that list modules to load
    type: path
    input: true
    since: 1.0.0
    conflicts:
      - { option: modules }

  - name: offer_constraints_re2_max_mem
    summary: Memory limit for a regular expression in offer constraints
    type: size
    unit: mesos
    since: 1.11.0
    default:
      - { value: 4KB }
    notes: [*regex-limit]

  - name: offer_constraints_re2_max_program_size
    summary: Maximum compiled size of a regular expression in offer constraints
    type: integer
    storedAs: int32
    since: 1.11.0
    default:
      - { value: 100 }
    notes: [*regex-limit]

  - name: offer_timeout
    summary: Time after which unused offers are withdrawn; if unset, never
    type: duration
    unit: mesos
    above: 0secs
    since: 0.21.0
    notes:
      - text: Tasks launched with a withdrawn offer are lost, and the framework must launch them again.
        sources:
          - "apache/mesos: src/master/master.cpp (accept)"

  - name: publish_per_framework_metrics
    summary: Publish metrics for each framework
    type: boolean
    since: 1.8.0
    default:
      - { value: true }
    outside:
      - when: { is: "false" }
        text: "remove `master/frameworks/…` from dashboards and alerts: masters no longer publish per-framework metrics"
        sources:
          - "apache/mesos: src/master/metrics.cpp (FrameworkMetrics)"

  - name: rate_limits
    summary: Message rate limits for frameworks, as JSON
    type: json
    shape: rate-limits
    since: 0.20.0
    notes:
      - text: Applies to frameworks that use the scheduler driver, but not to frameworks that use the HTTP API.
        sources:
          - "apache/mesos: src/master/master.cpp (consume)"
      - text: If more than `capacity` messages are queued, the master sends an error that aborts the framework's driver.
        sources:
          - "apache/mesos: src/master/master.cpp (exceededCapacity)"

  - name: require_agent_domain
    summary: Reject agents that have no region and zone
    type: boolean
    since: 1.5.0
    default:
      - { value: false }
    detours:
      - title: requiring a domain on agents
        from: "false"
        to: "true"
        rounds:
          - settings: { require_agent_domain: "false" }
            result: agents can be configured with a domain
            until: others
        sources:
          - https://mesos.apache.org/documentation/latest/fault-domains/

  - name: role_sorter
    summary: Policy for distributing resources among roles
    type: string
    values: [drf, random]
    valueSummaries:
      drf: Offers resources first to the role with the lowest weighted dominant share
      random: Offers resources to roles in a weighted random order
    since: 1.4.2
    absentIn: [1.5.0, 1.5.1, 1.6.0]
    default:
      - { value: drf }
    aliases:
      - { name: user_sorter, deprecated: true }
    renamedFrom: user_sorter
    notes:
      - text: The master refuses to start if `framework_sorter` has a different value.
    compared:
      - { option: framework_sorter, must: equal }

  - name: roles
    summary: Roles that frameworks may register with
    type: list
    pattern: ^(?!-|\.\.?$)[^\s/]+$
    expects: a role name without whitespace or slashes
    deprecated:
      since: 0.27.0
      note: roles no longer need to be listed
    types: [*hierarchical-role]
    outside:
      - when: { option: roles }
        text: >-
          configure frameworks that are not in the cluster file with one of the `roles`: masters reject other roles when
          a framework reregisters
        sources:
          - "apache/mesos: src/master/master.cpp (validateFramework)"
    invalidates:
      - change: removal
        when: { option: roles }
        effect: frameworks with a removed role can't register
        why: the masters reject the role, while its reservations and persistent volumes remain on the agents
        action: before the rollout, move frameworks and apps off {removed}, and release the reservations
        sources:
          - "apache/mesos: src/master/master.cpp (1.11.0, validateFramework)"

  - name: root_submissions
    summary: Allow frameworks to run tasks as root
    type: boolean
    default:
      - { value: true }
    detours:
      - title: requiring a non-root user for frameworks
        from: "true"
        to: "false"
        rounds:
          - settings: { root_submissions: "true" }
            result: frameworks can switch to another user
            until: others
        sources:
          - https://mesos.apache.org/documentation/latest/configuration/master/

  - name: slave_ping_timeout
    summary: Time an agent has to respond to a ping
    type: duration
    unit: mesos
    minimum: 1secs
    maximum: 15mins
    since: 0.23.0
    until: 0.28.3
    default:
      - { value: 15secs }
    renamedTo: agent_ping_timeout
    notes:
      - text: >-
          This value multiplied by `max_slave_ping_timeouts` must be longer than the ZooKeeper session timeout.
          Otherwise, agents reregister unnecessarily.
        sources:
          - "apache/mesos@0.28.3: src/master/flags.cpp"
      - text: Agents before 0.23.0 don't receive this value from the master. Upgrade them before you change it.
        sources:
          - "apache/mesos@0.28.3: docs/upgrades.md"

  - name: slave_removal_rate_limit
    summary: Maximum rate at which unresponsive agents are removed, such as 1/10mins
    type: rate
    storedAs: int32
    since: 0.22.0
    until: 0.28.3
    renamedTo: agent_removal_rate_limit
    notes: [*delays-lost-tasks]

  - name: slave_reregister_timeout
    summary: Time agents have to reregister after a master failover before they are removed
    type: duration
    unit: mesos
    minimum: 10mins
    until: 0.28.3
    default:
      - { value: 10mins }
    renamedTo: agent_reregister_timeout

  - name: user_sorter
    summary: Policy for distributing resources among roles
    type: string
    until: 1.6.0
    absentIn: [1.4.2, 1.4.3, 1.5.2, 1.5.3]
    default:
      - { value: drf }
    renamedTo: role_sorter
    notes: [*no-effect-note]
    ineffective: [*ignored]

  - name: weights
    summary: Relative share of resources for each role, as role=weight
    type: weights
    pattern: ^(?!-|\.\.?$)[^\s/]+$
    expects: a role name without whitespace or slashes
    deprecated:
      since: 1.0.0
      note: set weights at runtime with the master's /weights endpoint
    types: [*hierarchical-role]
    compared:
      - { option: roles, must: be-among, or: ["*"], until: 0.26.2, unset: empty }
      - { option: roles, must: be-among, or: ["*"], since: 0.27.0 }
    outside:
      - since: 1.0.0
        text: >-
          if the masters already have stored weights, set the new ones through the leader's `/weights` endpoint: masters
          ignore the option in that case
        sources:
          - "apache/mesos: src/master/master.cpp (_recover)"

  - name: whitelist
    summary: File that lists the agents whose resources are offered
    type: whitelist
    default:
      - { value: "*" }
      - { since: 0.22.0, value: null }
    notes:
      - text: >-
          Masters read the file every five seconds. Agents that are removed from it keep their tasks, but receive no new
          ones.
        sources:
          - "apache/mesos: src/watcher/whitelist_watcher.cpp"

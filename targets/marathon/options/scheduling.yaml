# yaml-language-server: $schema=../../schemas/yaml/options.json
definitions:
  - &feature-names [external_volumes, gpu_resources, secrets, task_killing, vips]
  - &unused
    why: Marathon reads it, but doesn't use it
  - &replaced-by-kill-options
    since: 1.3.0
    why: "`kill_chunk_size` and `kill_retry_timeout` have replaced it"
    sources:
      - >-
        mesosphere/marathon: src/main/scala/mesosphere/marathon/core/task/termination/impl/KillServiceActor.scala
        (processKills)
options:
  - name: accepted_resource_roles_default_behavior
    summary: "Resources accepted by services that specify no roles: reserved, unreserved or any"
    type: string
    values: [any, reserved, unreserved]
    valueSummaries:
      any: Accepts reserved and unreserved resources
      reserved: Accepts only resources that are reserved for the service's role
      unreserved: Accepts only unreserved resources
    since: 1.9.64
    default:
      - { value: any }
    conflicts:
      - { option: default_accepted_resource_roles, since: 1.9.71, until: 1.9.136 }

  - name: app_info_module_execution_context_size
    summary: Number of threads that collect app information for the API
    type: integer
    minimum: 1
    since: 1.5.7
    environment: null
    default:
      - { value: null, words: the number of processors }

  - name: artifact_store
    summary: Location for uploaded artifacts
    type: string
    pattern: ^(?:hdfs://[^/]+|file://)
    expects: a location such as hdfs://host/path or file:///path
    until: 1.4.13
    deprecated:
      since: 1.4.0
      note: there is no replacement

  - name: decline_offer_duration
    summary: Time before Mesos repeats a declined offer
    type: duration
    unit: ms
    storedAs: int64
    zero: allows the masters to repeat declined offers immediately
    since: 0.9.2
    default:
      - { value: null }
      - { since: 0.11.0, value: 120000 }

  - name: default_accepted_resource_roles
    summary: Roles whose resources are accepted by apps that specify none
    type: list
    since: 0.9.0
    until: 1.9.136
    deprecated: { since: 1.9.64, use: accepted_resource_roles_default_behavior }
    notes:
      - text: Since 1.10.5, Marathon refuses to start if it is set.
    compared:
      - { option: mesos_role, must: be-among, or: ["*"], unset: empty }

  - name: default_info_service_execution_context_size
    summary: Number of threads that collect service information
    type: integer
    minimum: 1
    since: 1.5.7
    default:
      - { value: null, words: the number of processors }

  - name: default_network_name
    summary: Default network for containers
    type: string
    since: 1.3.0
    outside:
      - when: { option: default_network_name }
        text: make sure that the agents have a network with this name

  - name: deployment_manager_request_timeout
    summary: Timeout for requests to the deployment manager
    type: duration
    unit: ms
    maximum: 2147483647
    since: 1.5.0
    default:
      - { value: 1000 }

  - name: deprecated_features
    summary: Deprecated features to keep enabled
    type: list
    values: [sync_proxy]
    valueSummaries:
      api_heavy_events: Keeps whole app and group definitions in deployment events
      app_c: Keeps support for appc images
      json_schemas_resource: Keeps the `/v2/schemas` endpoint
      kamon_metrics: Keeps the former metrics, which are based on Kamon
      proxy_events: Lets standbys proxy `/v2/events` instead of redirecting to the leader
      sanitize_accepted_resource_roles: Removes invalid roles from `acceptedResourceRoles` instead of rejecting the service
      sync_proxy: Forwards requests to the leader with the former, blocking proxy
      text_plain_tasks: Keeps the former `text/plain` output of `/v2/tasks`
    since: 1.6.490
    default:
      - { value: "" }
    types:
      - { since: 1.6.496, values: [json_schemas_resource, sync_proxy] }
      - { since: 1.6.535, values: [api_heavy_events, json_schemas_resource, sync_proxy] }
      - { since: 1.7.50, values: [api_heavy_events, json_schemas_resource, kamon_metrics, proxy_events, sync_proxy] }
      - { since: 1.8.180, values: [] }
      - { since: 1.8.207, values: [app_c] }
      - { since: 1.9.32, values: [sanitize_accepted_resource_roles] }
      - { since: 1.9.136, values: [sanitize_accepted_resource_roles, text_plain_tasks] }
      - { since: 1.11.24, values: [] }

  - name: disable_revive_offers_for_new_apps
    summary: Don't revive offers when an app is added
    type: boolean
    since: 0.11.0
    until: 0.11.1
    default:
      - { value: false }
    form:
      - form: flag

  - name: draining_seconds
    summary: Time before an agent's maintenance window when Marathon starts declining its offers
    type: duration
    typical: 300
    unit: s
    storedAs: int64
    zero: accepts offers until the maintenance begins
    since: 1.5.7
    default:
      - { value: 0 }
    ineffective:
      - until: 1.5.15
        why: this version never declines offers because of maintenance
        sources:
          - >-
            mesosphere/marathon@v1.5.15: src/main/scala/mesosphere/marathon/MarathonConf.scala (the only place that
            names it)
      - since: 1.6.322
        until: 1.7.50
        unless: { option: enable_features, is: maintenance_mode }
        why: Marathon considers maintenance windows only with `enable_features = maintenance_mode`
        sources:
          - "mesosphere/marathon@v1.7.50: src/main/scala/mesosphere/mesos/ResourceMatcher.scala (checkAvailability)"
      - since: 1.7.149
        when: { option: maintenance_mode, is: "false" }
        why: "`maintenance_mode` is disabled"
        sources:
          - "mesosphere/marathon: src/main/scala/mesosphere/mesos/ResourceMatcher.scala (checkAvailability)"
  - name: enable_features
    summary: Optional features to enable
    type: list
    values: [external_volumes, task_killing, vips]
    valueSummaries:
      external_volumes: Lets apps use volumes of external storage
      gpu_resources: Lets apps request GPUs
      maintenance_mode: Declines offers from agents that are in a maintenance window
      secrets: Lets apps refer to secrets, which a plugin must provide
      task_killing: Enables the `TASK_KILLING` state of Mesos
      vips: Enables the virtual IP settings in the web UI
    since: 1.1.0
    default:
      - { value: null }
      - { since: 1.6.490, value: "" }
    types:
      - { since: 1.3.0, values: *feature-names }
      - { since: 1.6.322, values: [external_volumes, gpu_resources, maintenance_mode, secrets, task_killing, vips] }
      - { since: 1.8.180, values: *feature-names }
    invalidates:
      - change: removal
        items: [external_volumes, gpu_resources, secrets]
        effect: Marathon may reject every deployment
        why: >-
          each deployment validates all stored apps and pods, and fails with HTTP 422 if one of them uses a disabled
          feature
        action: before the rollout, update or delete the apps and pods that use {removed}
        sources:
          - >-
            mesosphere/marathon: src/main/scala/mesosphere/marathon/state/AppDefinition.scala (v1.9.109,
            validBasicAppDefinition)
  - name: env_vars_prefix
    summary: Prefix for the environment variables that Marathon sets for tasks
    type: string
    since: 0.10.0
    outside:
      - text: "update apps that read variables such as `PORT0` and `HOST`: their names change"
        sources:
          - "mesosphere/marathon: src/main/scala/mesosphere/mesos/TaskBuilder.scala (addPrefix)"

  - name: feature_akka_http_service_backend
    summary: Use the experimental Akka HTTP backend
    type: boolean
    since: 1.5.0
    until: 1.6.488
    default:
      - { value: false }
    form:
      - form: flag

  - name: gc_actor_scan_batch_size
    summary: Number of entries read per step of storage garbage collection
    type: integer
    since: 1.5.9
    until: 1.5.15
    default:
      - { value: 32 }

  - name: gpu_scheduling_behavior
    summary: Whether tasks that don't need GPUs may run on agents with GPUs
    type: string
    values: [restricted, undefined, unrestricted]
    valueSummaries:
      restricted: Keeps tasks that need no GPUs off agents with GPUs
      undefined: Behaves like `unrestricted`, but logs a warning
      unrestricted: Lets any task run on agents with GPUs
    since: 1.5.7
    absentIn: [1.6.322]
    default:
      - { value: undefined }
      - { since: 1.8.180, value: restricted, with: [enable_features] }
    types:
      - { since: 1.9.32, values: [restricted, unrestricted] }
    requires:
      - option: enable_features
        until: 1.7.236
        has: gpu_resources
        when: { is: [restricted, unrestricted] }

  - name: graceful_shutdown_timeout
    summary: Time to wait for a clean shutdown
    type: duration
    unit: ms
    storedAs: int64
    zero: exits without waiting
    since: 1.8.180
    default:
      - { value: 45000 }

  - name: group_manager_execution_context_size
    summary: Number of threads of the group manager
    type: integer
    minimum: 1
    since: 1.5.7
    default:
      - { value: null, words: the number of processors }

  - name: group_manager_request_timeout
    summary: Timeout for requests to the group manager
    type: duration
    unit: ms
    maximum: 2147483647
    since: 1.3.0
    default:
      - { value: 10000 }
    ineffective:
      - <<: *unused
        since: 1.5.0
        sources:
          - >-
            mesosphere/marathon: src/main/scala/mesosphere/marathon/core/group/GroupManagerConfig.scala (the only place
            that names it)
  - name: group_role_behavior
    summary: Whether new top-level groups enforce their role on their services by default
    type: string
    values: ["off", top]
    since: 1.9.32
    until: 1.9.34
    default:
      - { value: "off" }

  - name: instance_tracker_num_parallel_loads
    summary: Number of instances to load in parallel
    type: integer
    minimum: 1
    since: 1.8.180
    default:
      - { value: 16 }

  - name: instance_tracker_num_parallel_updates
    summary: Number of instances to update in parallel
    type: integer
    minimum: 1
    since: 1.8.180
    default:
      - { value: 16 }

  - name: instance_tracker_update_queue_size
    summary: Maximum number of queued instance updates
    type: integer
    minimum: 0
    since: 1.8.180
    default:
      - { value: 4096 }

  - name: internal_version_caching
    summary: Cache versions of apps and pods in memory
    type: boolean
    since: 1.4.0
    default:
      - { value: true }
    form:
      - form: toggle
        "off": disable_internal_version_caching
    ineffective:
      - when: { option: store_cache, is: "false" }
        why: it is part of `store_cache`, which is disabled
        sources:
          - "mesosphere/marathon: src/main/scala/mesosphere/marathon/storage/StorageConfig.scala (store)"
  - name: killBatchDuration
    summary: Duration of a batch of kills
    type: duration
    unit: ms
    storedAs: int64
    since: 1.1.0
    default:
      - { value: 10000 }
    environment: null
    ineffective: [*replaced-by-kill-options]

  - name: kill_chunk_size
    summary: Maximum number of tasks to kill at once
    type: integer
    minimum: 1
    since: 1.3.0
    default:
      - { value: 100 }

  - name: kill_retry_max
    summary: Maximum number of attempts to kill a task
    type: integer
    zero: means no limit
    since: 1.3.0
    until: 1.3.0
    default:
      - { value: 5 }

  - name: kill_retry_timeout
    summary: Time before an unconfirmed kill is retried
    type: duration
    unit: ms
    storedAs: int64
    softMaximum: 21474835000
    since: 1.3.0
    default:
      - { value: 10000 }
      - { since: 1.5.12, value: 30000 }
      - { since: 1.6.322, value: 10000 }
      - { since: 1.6.564, value: 30000 }
      - { since: 1.7.37, value: 10000 }
      - { since: 1.7.188, value: 30000 }

  - name: killsPerBatch
    summary: Maximum number of tasks to kill per batch
    type: integer
    since: 1.1.0
    default:
      - { value: 100 }
    environment: null
    ineffective: [*replaced-by-kill-options]

  - name: launch_queue_request_timeout
    summary: Timeout for requests to the launch queue
    type: duration
    unit: ms
    maximum: 2147483647
    since: 0.11.0
    default:
      - { value: 1000 }
      - { since: 1.5.0, value: 3000 }

  - name: launch_token_refresh_interval
    summary: Time between refills of launch tokens
    type: duration
    unit: ms
    storedAs: int64
    softMaximum: 21474835000
    since: 0.11.0
    default:
      - { value: 30000 }

  - name: launch_tokens
    summary: Maximum number of tasks launched between refills of launch tokens
    type: integer
    minimum: 1
    since: 0.11.0
    default:
      - { value: 1000 }
      - { since: 1.1.0, value: 100 }
    documentedAs: launch_token_count

  - name: local_port_max
    summary: Upper end of the service port range
    type: port
    default:
      - { value: 20000 }
    notes:
      - until: 1.5.2
        text: This port itself is never assigned.

  - name: local_port_min
    summary: Lower end of the service port range
    type: port
    default:
      - { value: 10000 }
    compared:
      - option: local_port_max
        must: not-exceed
        otherwise: Marathon has no service ports for apps

  - name: maintenance_mode
    summary: Decline offers from agents in a maintenance window
    type: boolean
    since: 1.7.149
    default:
      - { value: true }
    form:
      - form: toggle
        "off": disable_maintenance_mode

  - name: max_actor_startup_time
    summary: Time internal components have to start
    type: duration
    unit: ms
    storedAs: int64
    since: 0.11.0
    default:
      - { value: 10000 }

  - name: max_apps
    summary: Maximum number of apps
    type: integer
    since: 0.11.1
    ineffective:
      - since: 1.4.0
        why: Marathon no longer limits the number of apps
        sources:
          - "mesosphere/marathon: src/main/scala/mesosphere/marathon/MarathonConf.scala (the only place that names it)"
    invalidates:
      - until: 1.3.14
        change: decrease
        effect: Marathon may reject every deployment
        why: a deployment fails while more apps are stored than the limit allows
        action: before the rollout, delete the apps that exceed the new limit
        sources:
          - "mesosphere/marathon@v1.1.7: src/main/scala/mesosphere/marathon/state/Group.scala (v1.1.7, validRootGroup)"
  - name: max_concurrent_marathon_health_checks
    summary: Maximum number of concurrent health checks run by Marathon
    type: integer
    since: 1.5.14
    absentIn:
      - 1.6.322
      - 1.6.352
      - 1.6.392
      - 1.6.486
      - 1.6.488
      - 1.6.490
      - 1.6.493
      - 1.6.496
      - 1.6.535
      - 1.6.544
      - 1.6.549
      - 1.6.564
      - 1.6.567
      - 1.7.37
      - 1.7.50
      - 1.7.149
      - 1.7.174
      - 1.7.188
      - 1.7.189
      - 1.7.202
      - 1.7.203
    default:
      - { value: 256 }

  - name: max_instances_per_offer
    summary: Maximum number of instances to launch per offer
    type: integer
    minimum: 1
    since: 1.4.0
    default:
      - { value: null }
      - { since: 1.5.0, value: 5 }

  - name: max_parallel_offers
    summary: Maximum number of offers to process in parallel
    type: integer
    minimum: 1
    since: 1.5.0
    default:
      - { since: 1.5.0, value: null, words: "the number of processors, at most 8" }

  - name: max_parallel_status_updates
    summary: Maximum number of status updates to process in parallel
    type: integer
    minimum: 1
    since: 0.15.0
    default:
      - { value: 20 }

  - name: max_queued_offers
    summary: Maximum number of queued offers
    type: integer
    zero: declines offers instead of queueing them
    since: 1.5.0
    default:
      - { value: 1024 }

  - name: max_queued_root_group_updates
    summary: Maximum number of queued group updates
    type: integer
    minimum: 0
    since: 0.15.0
    default:
      - { value: 500 }

  - name: max_queued_status_updates
    summary: Maximum number of queued status updates
    type: integer
    minimum: 0
    since: 0.15.0
    default:
      - { value: 10000 }

  - name: max_running_deployments
    summary: Maximum number of concurrent deployments
    type: integer
    minimum: 1
    since: 1.5.9
    absentIn: [1.6.322, 1.6.352, 1.6.392]
    default:
      - { value: 100 }

  - name: max_tasks_per_offer
    summary: Maximum number of tasks to launch per offer
    type: integer
    above: 0
    since: 0.8.2
    until: 1.4.13
    default:
      - { value: 1 }
      - { since: 0.11.0, value: 100 }
      - { since: 1.1.0, value: 5 }
    renamedTo: max_instances_per_offer
    deprecated: { since: 1.4.0, use: max_instances_per_offer }

  - name: max_tasks_per_offer_cycle
    summary: Maximum number of tasks to launch per offer cycle
    type: integer
    above: 0
    since: 0.8.2
    until: 1.3.14
    default:
      - { value: 1000 }
    deprecated:
      since: 0.11.0
      note: has no effect

  - name: min_mesos_offer_constraints_update_interval
    summary: Minimum time between updates of offer constraints
    type: duration
    unit: ms
    storedAs: int64
    since: 1.11.24
    default:
      - { value: 1000 }
    ineffective:
      - unless: { option: mesos_offer_constraints, is: "true" }
        why: "`mesos_offer_constraints` is disabled"

  - name: min_revive_offers_interval
    summary: Minimum time between requests to revive offers
    type: duration
    unit: ms
    storedAs: int64
    since: 0.9.2
    default:
      - { value: 5000 }
      - { since: 1.8.218, value: 30000 }
      - { since: 1.9.32, value: 5000 }

  - name: minimum_viable_task_execution_duration
    summary: Time a task must run for its failure not to delay the next launch
    type: duration
    unit: ms
    storedAs: int64
    zero: means no minimum
    since: 1.5.0
    until: 1.5.0
    default:
      - { value: 60000 }

  - name: new_group_enforce_role
    summary: Whether new top-level groups enforce their role on their services by default
    type: string
    values: ["off", top]
    since: 1.9.64
    default:
      - { value: "off" }

  - name: offer_matching_timeout
    summary: Maximum time to match a single offer
    type: duration
    unit: ms
    maximum: 2147483647
    since: 0.11.0
    default:
      - { value: 1000 }
      - { since: 1.5.0, value: 3000 }
    compared:
      - of: masters
        option: offer_timeout
        must: not-exceed
        otherwise: masters withdraw offers before Marathon has used them

  - name: on_elected_prepare_timeout
    summary: Time a newly elected leader has to get ready
    type: duration
    unit: ms
    storedAs: int64
    since: 0.13.0
    default:
      - { value: 180000 }

  - name: plugin_conf
    summary: Configuration file of the plugins
    type: path
    file: true
    since: 0.13.0
    requires:
      - { option: plugin_dir }

  - name: plugin_dir
    summary: Directory of plugins
    type: path
    input: true
    since: 0.13.0
    requires:
      - { option: plugin_conf }

  - name: reconciliation_initial_delay
    summary: Delay before a new leader first reconciles tasks with Mesos
    type: duration
    unit: ms
    storedAs: int64
    zero: starts immediately
    default:
      - { value: 15000 }

  - name: reconciliation_interval
    summary: Time between task reconciliations with Mesos
    type: duration
    unit: ms
    storedAs: int64
    minimum: 1
    default:
      - { value: 300000 }
      - { since: 1.1.0, value: 600000 }

  - name: revive_offers_for_new_apps
    summary: Revive offers when an app is added
    type: boolean
    since: 0.9.2
    until: 1.9.136
    default:
      - { value: false }
      - { since: 0.11.0, value: true }
    form:
      - form: flag
      - since: 0.13.0
        form: toggle
        "off": disable_revive_offers_for_new_apps
    deprecated:
      since: 1.9.32
      use: min_revive_offers_interval
      note: has no effect

  - name: revive_offers_repetitions
    summary: Number of times to repeat a request to revive offers
    type: integer
    zero: disables repetitions
    since: 0.11.0
    until: 1.9.136
    default:
      - { value: 3 }
    deprecated:
      since: 1.8.218
      note: has no effect

  - name: save_tasks_to_launch_timeout
    summary: Timeout for saving tasks before launching them
    type: duration
    unit: ms
    maximum: 2147483647
    since: 0.11.0
    until: 1.7.236
    default:
      - { value: 3000 }
    deprecated:
      since: 1.5.0
      note: has no effect

  - name: scale_apps_initial_delay
    summary: Delay before a new leader first checks the number of running instances
    type: duration
    unit: ms
    storedAs: int64
    zero: starts immediately
    since: 0.8.2
    default:
      - { value: 15000 }

  - name: scale_apps_interval
    summary: Time between checks of the number of running instances
    type: duration
    unit: ms
    storedAs: int64
    minimum: 1
    since: 0.8.2
    default:
      - { value: 300000 }

  - name: scheduler_actions_execution_context_size
    summary: Number of threads for scheduler actions
    type: integer
    minimum: 1
    since: 1.5.7
    default:
      - { value: null, words: the number of processors }

  - name: suppress_offers
    summary: Suppress offers from Mesos while there is nothing to launch
    type: boolean
    since: 1.5.11
    absentIn: [1.6.322, 1.6.352, 1.6.392, 1.6.486, 1.6.488, 1.6.490, 1.6.493, 1.6.496]
    default:
      - { value: false }
      - { since: 1.8.180, value: true }
    form:
      - form: toggle
        "off": disable_suppress_offers

  - name: task_launch_confirm_timeout
    summary: Time to wait for Mesos to confirm a task launch
    type: duration
    unit: ms
    storedAs: int64
    since: 0.11.0
    default:
      - { value: 10000 }
      - { since: 0.11.1, value: 300000 }
    notes:
      - text: >-
          Includes the time to pull the image, because Mesos sends no status for a task until its executor is running.
        sources:
          - >-
            mesosphere/marathon@v0.11.0: src/main/scala/mesosphere/marathon/tasks/TaskTracker.scala (0.11.0,
            determineOverdueTasks)
  - name: task_launch_notification_timeout
    summary: Timeout for accepting or rejecting a task launch
    type: duration
    unit: ms
    maximum: 2147483647
    since: 0.11.0
    until: 0.15.7
    default:
      - { value: 3000 }

  - name: task_launch_timeout
    summary: Time a task has to start running before it is relaunched
    type: duration
    unit: ms
    storedAs: int64
    default:
      - { value: 300000 }
    deprecated: { until: 0.11.1 }

  - name: task_lost_expunge_gc
    summary: Time to keep lost tasks
    type: duration
    unit: ms
    storedAs: int64
    zero: expunges lost tasks immediately
    since: 0.15.4
    until: 1.5.15
    absentIn: [1.1.0, 1.1.1]
    default:
      - { value: 86400000 }
      - { since: 1.3.0, value: 75000 }
    deprecated:
      since: 1.4.0
      note: has no effect

  - name: task_lost_expunge_initial_delay
    summary: Delay before the first cleanup of lost tasks
    type: duration
    unit: ms
    storedAs: int64
    softMaximum: 21474835000
    zero: starts immediately
    since: 0.15.4
    absentIn: [1.1.0, 1.1.1]
    default:
      - { value: 300000 }

  - name: task_lost_expunge_interval
    summary: Time between cleanups of lost tasks
    type: duration
    unit: ms
    storedAs: int64
    softMaximum: 21474835000
    since: 0.15.4
    absentIn: [1.1.0, 1.1.1]
    default:
      - { value: 3600000 }
      - { since: 1.3.0, value: 30000 }

  - name: task_operation_notification_timeout
    summary: Timeout for accepting or rejecting an operation on an offer
    type: duration
    unit: ms
    maximum: 2147483647
    since: 1.1.0
    default:
      - { value: 3000 }
      - { since: 1.4.0, value: 10000 }
      - { since: 1.5.0, value: 30000 }

  - name: task_reservation_timeout
    summary: Time to wait for a reservation to be confirmed
    type: duration
    unit: ms
    storedAs: int64
    since: 1.1.0
    default:
      - { value: 20000 }

  - name: task_tracker_request_timeout
    summary: Timeout for requests to the task tracker
    type: duration
    unit: ms
    maximum: 2147483647
    since: 0.15.0
    default:
      - { value: 10000 }

  - name: task_update_request_timeout
    summary: Timeout for updating a task
    type: duration
    unit: ms
    maximum: 2147483647
    since: 0.15.0
    default:
      - { value: 10000 }
    ineffective:
      - <<: *unused
        since: 1.6.486
        sources:
          - >-
            mesosphere/marathon: src/main/scala/mesosphere/marathon/core/task/tracker/InstanceTrackerConfig.scala (the
            only place that names it)

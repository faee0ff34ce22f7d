# yaml-language-server: $schema=../../schemas/yaml/options.json
definitions:
  - &needs-capabilities-isolator
    unless: { option: isolation, is: linux/capabilities }
    why: it requires `linux/capabilities` in `isolation`
  - &check-task-capabilities
    text: "check for tasks that request other capabilities: they no longer start"
    sources:
      - "apache/mesos: src/slave/containerizer/mesos/isolators/linux/capabilities.cpp (prepare)"
  - &needs-cpu-isolator
    why: it requires `cgroups/cpu` in `isolation`
  - &needs-net-cls-isolator
    unless:
      - { option: isolation, is: cgroups/net_cls }
      - { option: isolation, is: cgroups/all }
    why: it requires `cgroups/net_cls` in `isolation`
  - &net-cls-handle-change
    title: changing the net_cls handles
    replaces: true
    problem: agents fail to start while containers with a previous handle are running
    first: keep the old value, or allow the change so that the rollout drains and replaces the agents
    drains: true
    sources:
      - "apache/mesos: src/slave/containerizer/mesos/isolators/cgroups/subsystems/net_cls.cpp (recoverHandle)"
  - &needs-disk-isolator
    since: 1.0.0
    unless:
      - { option: isolation, is: disk/du }
      - { option: isolation, is: disk/xfs }
      - { option: isolation, is: posix/disk }
    why: it requires `disk/du` or `disk/xfs` in `isolation`
  - &needs-posix-disk-isolator
    until: 0.28.3
    unless: { option: isolation, is: posix/disk }
    why: it requires `posix/disk` in `isolation`
  - &zero-interval
    when: { is: [0ns] }
    why: repeats the allocation without a pause, which keeps a CPU busy
  - &needs-ipc-isolator
    unless: { option: isolation, is: namespaces/ipc }
    why: it requires `namespaces/ipc` in `isolation`
  - &needs-seccomp-build
    why: requires Mesos built with `--enable-seccomp-isolator`, which the packages are not, so the agent fails to start
  - &needs-xfs-build
    when: { packaging: [aventer, mesosphere, tarball] }
    why: >-
      requires Mesos built with `--enable-xfs-disk-isolator`, which these packages are not, so the agent fails to start
  - &needs-mesos-containerizer
    why: only the `mesos` containerizer uses it
  - &needs-perf-event-isolator
    unless:
      - { option: isolation, is: cgroups/perf_event }
      - { option: isolation, is: cgroups/all }
    why: it requires `cgroups/perf_event` in `isolation`
  - &needs-perf-events
    since: 1.7.0
    unless: { option: perf_events }
    why: it requires `perf_events`

options:
  - name: allowed_capabilities
    summary: Linux capabilities that tasks may have, as JSON
    type: json
    shape: capabilities
    since: 1.1.0
    until: 1.3.2
    renamedTo: effective_capabilities
    ineffective: [*needs-capabilities-isolator]
    outside: [*check-task-capabilities]

  - name: allowed_devices
    summary: Devices that containers may access, as JSON
    type: json
    shape: allowed-devices
    since: 1.3.0
    ineffective:
      - unless:
          - { option: isolation, is: cgroups/devices }
          - { option: isolation, is: linux/devices }
          - { option: isolation, is: cgroups/all }
        why: it requires `cgroups/devices` or `linux/devices` in `isolation`
    notes:
      - text: The agent fails to start if one of the devices doesn't exist.
        sources:
          - "apache/mesos: src/slave/containerizer/mesos/isolators/cgroups/subsystems/devices.cpp (create)"
          - "apache/mesos: src/slave/containerizer/mesos/isolators/linux/devices.cpp (create)"

  - name: bounding_capabilities
    summary: Bounding set of Linux capabilities for tasks, as JSON
    type: json
    shape: capabilities
    since: 1.4.0
    ineffective: [*needs-capabilities-isolator]
    outside: [*check-task-capabilities]
    notes:
      - text: The agent fails to start if `effective_capabilities` contains a capability outside this set.
        sources:
          - "apache/mesos: src/slave/containerizer/mesos/isolators/linux/capabilities.cpp (create)"

  - name: cgroups_cpu_enable_pids_and_tids_count
    summary: Count the processes and threads of each container
    type: boolean
    since: 0.23.0
    default:
      - { value: false }
    ineffective:
      - <<: *needs-cpu-isolator
        unless:
          - { option: isolation, is: cgroups/cpu }
          - { option: isolation, is: cgroups }
          - { option: isolation, is: cgroups/all }

  - name: cgroups_destroy_timeout
    summary: Timeout for destroying a container's cgroups
    type: duration
    unit: mesos
    since: 1.7.0
    default:
      - { value: 1mins }
    above: 0secs

  - name: cgroups_enable_cfs
    summary: Enforce hard CPU limits with CFS bandwidth control
    type: boolean
    default:
      - { value: false }
    ineffective:
      - <<: *needs-cpu-isolator
        unless:
          - { option: isolation, is: cgroups/cpu }
          - { option: isolation, is: cgroups }
          - { option: isolation, is: cgroups/all }
          - { option: containerizers, is: docker }
    outside:
      - when: { is: "true" }
        text: "increase `cpus` for tasks that rely on idle CPU time: they can no longer use it"
        sources:
          - https://mesos.apache.org/documentation/latest/isolators/cgroups-cpu/
    notes:
      - since: 1.10.0
        text: Tasks with a CPU limit get a quota even if this option is `false`.
        sources:
          - "apache/mesos: docs/upgrades.md"

  - name: cgroups_hierarchy
    summary: Mount point of the cgroup hierarchies
    type: path
    default:
      - { value: /sys/fs/cgroup }
    notes:
      - text: Subsystems that are already mounted are used at their existing mount points.
        sources:
          - "apache/mesos: src/linux/cgroups.cpp (prepare)"

  - name: cgroups_limit_swap
    summary: Apply memory limits to memory and swap combined
    type: boolean
    since: 0.20.0
    default:
      - { value: false }
    ineffective:
      - unless:
          - { option: isolation, is: cgroups/mem }
          - { option: isolation, is: cgroups }
          - { option: isolation, is: cgroups/all }
        why: it requires `cgroups/mem` in `isolation`
    notes:
      - until: 1.11.0-0.5.0
        text: >-
          The agent fails to start if the kernel doesn't support swap limits. Debian and Ubuntu may require the kernel
          parameter `swapaccount=1`.
        sources:
          - "apache/mesos: src/slave/containerizer/mesos/isolators/cgroups/subsystems/memory.cpp (create)"
  - name: cgroups_net_cls_primary_handle
    summary: Upper 16 bits of the net_cls class ID of containers
    type: string
    pattern: ^0x[0-9a-fA-F]{1,4}$
    expects: a 16-bit hexadecimal number such as 0x0012
    since: 0.28.0
    ineffective: [*needs-net-cls-isolator]
    detours: [*net-cls-handle-change]

  - name: cgroups_net_cls_secondary_handles
    summary: Range for the lower 16 bits of the net_cls class ID of containers
    type: string
    pattern: ^0x(?!0+,)[0-9a-fA-F]{1,4},0x[0-9a-fA-F]{1,4}$
    expects: two 16-bit hexadecimal numbers such as 0x0001,0xffff
    since: 0.28.0
    ineffective:
      - *needs-net-cls-isolator
      - unless: { option: cgroups_net_cls_primary_handle }
        why: it requires `cgroups_net_cls_primary_handle`
    detours: [*net-cls-handle-change]

  - name: cgroups_root
    summary: Name of the agent's root cgroup
    type: string
    default:
      - { value: mesos }
    detours:
      - title: changing the root cgroup
        problem: agents can neither limit nor kill containers that are already running
        first: keep the old value, or allow the change so that the rollout drains and replaces the agents
        drains: true
        sources:
          - "apache/mesos: src/slave/containerizer/mesos/linux_launcher.cpp (destroy)"
          - "apache/mesos: src/slave/containerizer/mesos/isolators/cgroups/cgroups.cpp (recover)"

  - name: cgroups_subsystems
    summary: Has no effect
    type: list
    until: 0.21.2
    deprecated:
      since: 0.19.0
      note: has no effect; use `isolation` instead

  - name: container_disk_watch_interval
    summary: Time between checks of containers' disk usage
    type: duration
    unit: mesos
    since: 0.22.0
    default:
      - { value: 15secs }
    ineffective:
      - *needs-disk-isolator
      - *needs-posix-disk-isolator
    risky: [*zero-interval]

  - name: containerizer_path
    summary: Path of the external containerizer
    type: path
    until: 1.0.4
    ineffective:
      - since: 0.20.0
        unless:
          - { option: containerizers, is: external }
          - { option: isolation, is: external }
        why: it requires `external` in `containerizers`
        sources:
          - "apache/mesos@1.0.4: src/slave/containerizer/external_containerizer.cpp (1.0.4, invoke)"

  - name: containerizers
    summary: Containerizers to run containers with, in order of preference
    type: list
    words:
      - { name: docker }
      - { name: mesos }
      - { name: external, until: 1.0.4 }
    valueSummaries:
      docker: Runs containers through the Docker daemon
      mesos: Runs containers with the isolators in `isolation`, without a Docker daemon
      external: Delegates containers to the executable in `containerizer_path`
    unique: true
    since: 0.20.0
    default:
      - { value: mesos }
    notes:
      - text: The list must not contain spaces.
      - since: 0.23.0
        text: If a containerizer is removed from the list, its tasks are lost when the agent restarts.
        sources:
          - "apache/mesos: src/slave/containerizer/mesos/containerizer.cpp (recover)"
          - "apache/mesos: src/slave/containerizer/docker.cpp (_recover)"
    requires:
      - option: containerizer_path
        when: { is: [external] }
    risky:
      - when: { is: [docker] }
        unless: { option: executor_registration_timeout }
        why: >-
          gives each task only one minute to pull its image before the agent kills it: add
          `executor_registration_timeout = 5min`
    detours:
      - title: moving agents out of containers
        changes: packaging
        from: container
        problem: executors and their tasks stop with the agent's container
        first: mesosc runs agents outside of containers, so allow the change to let the rollout drain and replace them
        drains: true
        sources:
          - "apache/mesos: docs/agent-recovery.md"
          - >-
            apache/mesos: src/slave/containerizer/docker.cpp (executors of Docker tasks run in containers of their own
            with `docker_mesos_image`)
    invalidates:
      - since: 0.23.0
        change: removal
        effect: tasks of a removed containerizer are lost
        why: the agent only recovers the containers of its current containerizers
        action: before the rollout, stop or move the tasks that use the {removed} containerizer

  - name: csi_plugin_config_dir
    summary: Directory of configuration files for CSI plugins
    type: path
    input: true
    since: 1.11.0
    requires:
      - { option: isolation, has: volume/csi }

  - name: default_container_dns
    summary: Default DNS settings of containers, as JSON
    type: json
    shape: container-dns
    since: 1.4.0
    ineffective:
      - unless: [{ option: containerizers, is: docker }, { option: network_cni_config_dir }]
        severity: information
        why: it applies only to the Docker containerizer and to the CNI networks in `network_cni_config_dir`
        sources:
          - "apache/mesos: src/slave/containerizer/mesos/isolators/network/cni/cni.cpp"

  - name: default_container_info
    summary: Default container settings for tasks that don't specify any, as JSON
    type: json
    shape: container-info
    since: 0.21.0
    notes:
      - text: Applies only to executors that don't specify a container.
        sources:
          - "apache/mesos: src/slave/slave.cpp"
    risky:
      - since: 0.28.0
        when: [{ like: '"image":\{', stated: true }, { option: containerizers, is: mesos }]
        unless: { option: image_providers }
        severity: information
        why: >-
          with an image fails every task that has no container of its own: set `image_providers`, and include
          `filesystem/linux` and, for Docker images, `docker/runtime` in `isolation`
        sources:
          - "apache/mesos: src/slave/containerizer/mesos/provisioner/provisioner.cpp (provision)"

  - name: default_container_shm_size
    summary: Default size of /dev/shm in containers
    type: size
    unit: mesos
    since: 1.9.0
    ineffective: [*needs-ipc-isolator]

  - name: disallow_sharing_agent_ipc_namespace
    summary: Reject containers that share the agent's IPC namespace
    type: boolean
    since: 1.9.0
    default:
      - { value: false }
    ineffective: [*needs-ipc-isolator]
    outside:
      - when: { is: "true" }
        text: "check for tasks that share the agent's IPC namespace: they no longer start"
        sources:
          - "apache/mesos: src/slave/containerizer/mesos/isolators/namespaces/ipc.cpp (prepare)"

  - name: disallow_sharing_agent_pid_namespace
    summary: Reject containers that share the agent's PID namespace
    type: boolean
    since: 1.4.0
    default:
      - { value: false }
    ineffective:
      - unless: { option: isolation, is: namespaces/pid }
        why: it requires `namespaces/pid` in `isolation`
    outside:
      - when: { is: "true" }
        text: "check for tasks that share the agent's PID namespace: they no longer start"
        sources:
          - "apache/mesos: src/slave/containerizer/mesos/isolators/namespaces/pid.cpp (prepare)"

  - name: disk_profile_adaptor
    summary: Module that maps disk profiles to CSI volume parameters
    type: string
    values: []
    modules: true
    since: 1.5.0
    ineffective:
      - unless: { option: resource_provider_config_dir }
        why: it requires `resource_provider_config_dir`
        sources:
          - "apache/mesos: src/resource_provider/storage/provider.cpp"

  - name: disk_watch_interval
    summary: Time between disk usage checks for garbage collection of sandboxes
    type: duration
    unit: mesos
    default:
      - { value: 1mins }
    risky: [*zero-interval]

  - name: effective_capabilities
    summary: Default Linux capabilities of tasks, as JSON
    type: json
    shape: capabilities
    since: 1.4.0
    aliases:
      - { name: allowed_capabilities, deprecated: true }
    renamedFrom: allowed_capabilities
    ineffective: [*needs-capabilities-isolator]

  - name: enable_cgroupsv2
    summary: Use cgroups v2, for the Docker containerizer only
    type: boolean
    since: 1.11.0-0.4.0
    until: 1.11.0-0.5.0
    default:
      - { value: false }

  - name: enforce_container_disk_quota
    summary: Kill containers that exceed their disk quota
    type: boolean
    since: 0.22.0
    default:
      - { value: false }
    ineffective:
      - *needs-disk-isolator
      - *needs-posix-disk-isolator
    outside:
      - when:
          - { is: "true" }
          - { option: isolation, is: [disk/du, posix/disk] }
        text: "set each task's `disk` to at least its actual usage: tasks that exceed it are killed"
        sources:
          - "apache/mesos: src/slave/containerizer/mesos/isolators/posix/disk.cpp"

  - name: executor_environment_variables
    summary: Environment of executors, as JSON, instead of the agent's own
    type: json
    shape: environment
    since: 0.23.0
    notes:
      - since: 1.0.0
        text: >-
          Executors don't inherit the agent's own environment. If agents accept only TLS connections, mesosc passes the
          agents' TLS variables to executors.
    risky:
      - since: 1.0.0
        when:
          - { unlike: SSL_ENABLED|^(file://)?/, means: is JSON without the TLS variables }
          - { option: LIBPROCESS_SSL_ENABLED }
        unless: { option: LIBPROCESS_SSL_SUPPORT_DOWNGRADE }
        why: >-
          leaves executors without TLS, so they cannot register with their agent: add the agent's LIBPROCESS_SSL_
          variables, or remove the option so that mesosc passes them to executors
        whyInExistingFiles: >-
          leaves executors without TLS, so they cannot register with their agent: add the agent's LIBPROCESS_SSL_
          variables
      - until: 0.28.3
        when:
          - { unlike: SSL_ENABLED|^(file://)?/, means: is JSON without the TLS variables }
          - { option: SSL_ENABLED }
        unless: { option: SSL_SUPPORT_DOWNGRADE }
        why: "leaves executors without TLS, so they cannot register with their agent: add the agent's SSL_ variables"
    outside:
      - text: "restart tasks that need the new variables: running tasks keep the old ones"
        sources:
          - "apache/mesos: src/slave/slave.cpp (executorEnvironment)"

  - name: executor_registration_timeout
    summary: Time an executor has to register before it is killed
    type: duration
    unit: mesos
    default:
      - { value: 1mins }
    compared:
      - of: framework
        option: task_launch_timeout
        must: not-exceed
        otherwise: the framework kills tasks whose images are still being pulled
      - of: framework
        option: task_launch_confirm_timeout
        must: not-exceed
        otherwise: >-
          the framework kills tasks whose images are still being pulled, because Mesos confirms a task only when its
          executor is running
    above: 0secs

  - name: executor_reregistration_retry_interval
    summary: Time between reconnect requests to executors that have not reregistered
    type: duration
    unit: mesos
    since: 1.1.3
    absentIn: [1.2.0, 1.2.1, 1.3.0]
    notes:
      - text: Only needed for executors with a Mesos library before 1.1.2.
        sources:
          - "apache/mesos: src/slave/slave.cpp (_recover)"
    compared:
      - option: executor_reregistration_timeout
        must: not-exceed
        otherwise: the agent gives up on its executors before it retries

  - name: executor_reregistration_timeout
    summary: Time executors have to reregister after an agent restart
    type: duration
    unit: mesos
    maximum: 15secs
    since: 1.1.3
    absentIn: [1.2.0, 1.2.1, 1.3.0]
    default:
      - { value: 2secs }
    notes:
      - text: >-
          After a restart, the agent kills executors that take longer, and registers with the master only after this
          time.
        sources:
          - "apache/mesos: src/slave/slave.cpp (reregisterExecutorTimeout)"

  - name: executor_shutdown_grace_period
    summary: Time executors have to shut down before they are killed
    type: duration
    unit: mesos
    zero: kills immediately
    default:
      - { value: 5secs }
    notes:
      - since: 1.0.0
        text: An executor's own `shutdown_grace_period` overrides it.
        sources:
          - "apache/mesos: src/slave/slave.cpp (_shutdownExecutor)"

  - name: gc_disk_headroom
    summary: Fraction of the disk to keep free by removing old sandboxes early
    type: number
    minimum: 0
    zero: leaves no headroom
    maximum: 1
    since: 0.22.0
    default:
      - { value: 0.1 }
    risky:
      - when: { is: ["1"] }
        why: deletes the sandboxes of finished tasks at the next disk usage check
        sources:
          - "apache/mesos: src/slave/slave.cpp (age)"

  - name: gc_non_executor_container_sandboxes
    summary: Also remove old sandboxes of nested and standalone containers
    type: boolean
    since: 1.7.0
    default:
      - { value: false }
    ineffective:
      - unless: { option: containerizers, is: mesos }
        why: it requires `mesos` in `containerizers`
        sources:
          - "apache/mesos: src/slave/containerizer/mesos/containerizer.cpp"

  - name: host_path_volume_force_creation
    summary: Directories in which missing host paths of volumes are created
    type: list
    separator: ":"
    since: 1.8.0
    ineffective:
      - unless: { option: isolation, is: filesystem/linux }
        why: it requires `filesystem/linux` in `isolation`

  - name: http_command_executor
    summary: Use the HTTP API in the built-in command executor
    type: boolean
    since: 1.0.0
    default:
      - { value: false }

  - name: http_executor_domain_sockets
    summary: Allow executors to connect to the agent over a Unix domain socket
    type: boolean
    since: 1.10.0
    default:
      - { value: false }
    detours:
      - title: disabling the executor socket
        from: "true"
        to: "false"
        problem: agents kill tasks whose executors use the socket, such as tasks in Marathon pods
        first: keep the old value, or allow the change so that the rollout drains and replaces the agents
        drains: true
        sources:
          - "apache/mesos: src/executor/executor.cpp (MESOS_DOMAIN_SOCKET)"
          - "apache/mesos: src/slave/slave.cpp (reregisterExecutorTimeout)"

  - name: isolation
    summary: Isolators to use for containers
    type: list
    words:
      - { name: process }
      - { name: cgroups }
      - { name: appc/runtime, since: 1.1.0 }
      - { name: cgroups/all, since: 1.7.0 }
      - { name: cgroups/blkio, since: 1.2.0 }
      - { name: cgroups/cpu }
      - { name: cgroups/cpuset, since: 1.2.0 }
      - { name: cgroups/devices, since: 1.0.0 }
      - { name: cgroups/hugetlb, since: 1.2.0 }
      - { name: cgroups/mem }
      - { name: cgroups/net_cls, since: 0.27.0 }
      - { name: cgroups/net_prio, since: 1.2.0 }
      - { name: cgroups/perf_event, since: 0.20.0 }
      - { name: cgroups/pids, since: 1.2.0 }
      - { name: disk/du, since: 1.0.0 }
      - { name: disk/xfs, since: 1.0.0 }
      - { name: docker/runtime, since: 0.28.0 }
      - { name: docker/volume, since: 1.0.0 }
      - { name: environment_secret, since: 1.4.0 }
      - { name: filesystem/linux, since: 0.24.0 }
      - { name: filesystem/posix, since: 0.24.0 }
      - { name: filesystem/shared, since: 0.21.0 }
      - { name: gpu/nvidia, since: 1.0.0 }
      - { name: linux/capabilities, since: 1.1.0 }
      - { name: linux/devices, since: 1.7.0 }
      - { name: linux/nnp, since: 1.9.0 }
      - { name: linux/seccomp, since: 1.8.0 }
      - { name: namespaces/ipc, since: 1.2.0 }
      - { name: namespaces/pid, since: 0.21.0 }
      - { name: network/cni, since: 1.0.0 }
      - { name: network/port_mapping, since: 0.20.0 }
      - { name: network/ports, since: 1.5.0 }
      - { name: posix/cpu }
      - { name: posix/disk, since: 0.22.0 }
      - { name: posix/mem }
      - { name: posix/rlimits, since: 1.2.0 }
      - { name: volume/csi, since: 1.11.0 }
      - { name: volume/host_path, since: 1.5.0 }
      - { name: volume/image, since: 1.1.0 }
      - { name: volume/sandbox_path, since: 1.1.0 }
      - { name: volume/secret, since: 1.4.0 }
      - { name: external, until: 1.0.4 }
    valueSummaries:
      process: Deprecated name for `posix/cpu` and `posix/mem`
      cgroups: Deprecated name for `cgroups/cpu` and `cgroups/mem`
      appc/runtime: Applies the command, environment and working directory of an appc image
      cgroups/all: Enables every cgroups subsystem that both the host and Mesos support
      cgroups/blkio: Reports the block I/O statistics of each container
      cgroups/cpu: Divides CPU time by each container's `cpus`, with a hard limit if `cgroups_enable_cfs` is set
      cgroups/cpuset: Gives each container a cpuset cgroup, without pinning it to any CPUs
      cgroups/devices: Restricts the devices that a container can access
      cgroups/hugetlb: Gives each container a hugetlb cgroup, without limiting its huge pages
      cgroups/mem: Limits the memory of each container, and kills a container that exceeds its limit
      cgroups/net_cls: Tags each container's network packets with a class ID for firewalls and traffic shaping
      cgroups/net_prio: Gives each container a net_prio cgroup, without setting any priorities
      cgroups/perf_event: Samples the events in `perf_events` for each container
      cgroups/pids: Gives each container a pids cgroup, without limiting its processes
      disk/du: Measures sandboxes with `du`, and enforces their quotas if `enforce_container_disk_quota` is set
      disk/xfs: Tracks and limits disk usage with XFS project quotas
      docker/runtime: Applies the entry point, command, environment and working directory of a Docker image
      docker/volume: Mounts external volumes through Docker volume plugins
      environment_secret: Resolves secrets into the environment variables of a container
      filesystem/linux: Gives each container its own mount namespace, which images and most volumes require
      filesystem/posix: Shares the host's file system with containers, and links persistent volumes into sandboxes
      filesystem/shared: Gives containers private versions of host directories such as /tmp; superseded by `filesystem/linux`
      gpu/nvidia: Gives each container access to only the Nvidia GPUs that are allocated to it
      linux/capabilities: Controls the Linux capabilities of a container's processes
      linux/devices: Makes the devices in `allowed_devices` visible in containers
      linux/nnp: Sets `no_new_privs`, so that setuid executables can't raise a container's privileges
      linux/seccomp: Filters a container's system calls with a Seccomp profile
      namespaces/ipc: Isolates the shared memory, semaphores and message queues of containers
      namespaces/pid: Gives each container its own PID namespace, which hides other processes
      network/cni: Attaches containers to networks through CNI plugins
      network/port_mapping: Gives each container a network namespace with a range of the host's ports; requires a special build
      network/ports: Detects containers that listen on ports that aren't allocated to them
      posix/cpu: Reports CPU usage without limiting it
      posix/disk: The name of `disk/du` before Mesos 1.0
      posix/mem: Reports memory usage without limiting it
      posix/rlimits: Applies the resource limits that a task requests, such as the number of open files
      volume/csi: Mounts external volumes through CSI plugins
      volume/host_path: Mounts files and directories of the host into containers
      volume/image: Mounts container images as volumes
      volume/sandbox_path: Makes a directory in a container's sandbox, or in its parent's, available as a volume
      volume/secret: Mounts secrets into containers as files
      external: Selects the external containerizer (deprecated)
    modules: true
    unique: true
    default:
      - { value: "posix/cpu,posix/mem" }
    notes:
      - text: >-
          `posix/cpu` and `posix/mem` only measure usage, so tasks can use more than they requested. `cgroups/cpu` and
          `cgroups/mem` enforce limits.
        sources:
          - "apache/mesos: docs/mesos-containerizer.md"
      - text: The agent does not start if an isolator is neither built in nor provided by a module.
      - text: New isolators only apply to containers that start after the change.
        sources:
          - "apache/mesos: src/slave/containerizer/mesos/isolators/cgroups/cgroups.cpp (___recover)"
      - since: 1.0.0
        text: >-
          `gpu/nvidia` adds the host's GPUs to the resources, so an existing agent refuses to restart with it unless
          additive changes are allowed.
        sources:
          - "apache/mesos: src/slave/containerizer/mesos/isolators/gpu/allocator.cpp (enumerateGpuResources)"
    requires:
      - option: isolation
        until: 1.6.2
        has: cgroups/devices
        when: { is: [gpu/nvidia] }
      - option: isolation
        since: 1.2.0
        has: filesystem/linux
        when: { is: [gpu/nvidia] }
      - option: launcher
        since: 1.1.0
        has: linux
        when: { is: [namespaces/pid] }
      - option: isolation
        since: 1.1.0
        has: filesystem/linux
        when: { is: [namespaces/pid] }
      - option: launcher
        since: 1.2.0
        has: linux
        when: { is: [namespaces/ipc] }
      - option: isolation
        since: 1.9.0
        has: filesystem/linux
        when: { is: [namespaces/ipc] }
      - option: isolation
        since: 1.2.0
        has: filesystem/linux
        when: { is: [volume/image] }
      - option: isolation
        has: filesystem/linux
        when: { is: [volume/secret] }
      - option: launcher
        since: 1.5.0
        has: linux
        when: { is: [filesystem/linux] }
      - option: launcher
        has: linux
        when: { is: [network/ports] }
      - option: seccomp_config_dir
        when: { is: [linux/seccomp] }
      - option: isolation
        since: 1.7.0
        has: [cgroups/devices, cgroups/all]
        when: { is: [gpu/nvidia] }
      - option: isolation
        has: filesystem/linux
        when: { is: [linux/devices] }
      - option: isolation
        has: filesystem/linux
        when: { is: [volume/host_path] }
      - option: isolation
        has: filesystem/linux
        when: { is: [volume/csi] }
      - option: csi_plugin_config_dir
        when: { is: [volume/csi] }
    conflicts:
      - option: isolation
        since: 1.5.0
        has: filesystem/posix
        when: { is: [filesystem/linux] }
      - option: isolation
        since: 1.5.0
        has: filesystem/shared
        when: { is: [filesystem/linux] }
      - option: isolation
        since: 1.5.0
        has: filesystem/posix
        when: { is: [filesystem/shared] }
      - option: isolation
        since: 1.5.0
        has: network/port_mapping
        when: { is: [network/cni] }
      - option: isolation
        until: 1.5.3
        has: disk/du
        when: { is: [posix/disk] }
    risky:
      - when: { is: [network/port_mapping] }
        why: >-
          requires Mesos built with `--with-network-isolator`, which the packages are not, so the agent fails to start
      - when: { is: [network/ports] }
        why: >-
          requires Mesos built with `--enable-network-ports-isolator`, which the packages are not, so the agent fails to
          start
      - <<: *needs-seccomp-build
        when: { is: [linux/seccomp] }
      - <<: *needs-xfs-build
        when: { is: [disk/xfs], packaging: [aventer, mesosphere, tarball] }
      - until: 1.11.0
        when: { is: [linux/capabilities], kernel: "5.8" }
        why: >-
          prevents the agent from starting on Linux 5.8 and newer, which has capabilities that this version doesn't
          recognize
      - when: [{ is: [docker/runtime, appc/runtime, volume/image] }, { option: containerizers, is: mesos }]
        unless: { option: image_providers }
        severity: information
        why: >-
          isn't enough to use images, which the Mesos containerizer rejects by default: set `image_providers`, and include
          `filesystem/linux` in `isolation`
        sources:
          - "apache/mesos: src/slave/containerizer/mesos/provisioner/provisioner.cpp (provision)"
    ineffective:
      - <<: *needs-mesos-containerizer
        when: { unlike: gpu/nvidia, means: "doesn't contain `gpu/nvidia`" }
        unless:
          - { option: containerizers, is: mesos }
          - { option: containerizers, is: external }

  - name: launcher
    summary: Launcher that starts containers
    type: string
    values: [linux, posix]
    valueSummaries:
      linux: Tracks a container's processes with cgroups, and supports namespaces; requires root
      posix: Tracks a container's processes by their session, without namespaces
    since: 0.25.0
    default:
      - { value: null }
      - since: 1.1.0
        value: null
        words: linux if the agent runs as root and the freezer cgroup is available, otherwise posix
    ineffective:
      - <<: *needs-mesos-containerizer
        unless: { option: containerizers, is: mesos }
        sources:
          - "apache/mesos: src/slave/containerizer/mesos/containerizer.cpp (create)"
    detours:
      - title: switching from the `posix` launcher to `linux`
        from: posix
        to: linux
        problem: agents can't kill containers that are already running
        first: keep the old value, or allow the change so that the rollout drains and replaces the agents
        drains: true
        sources:
          - "apache/mesos: src/slave/containerizer/mesos/linux_launcher.cpp (destroy)"

  - name: launcher_dir
    summary: Directory of the Mesos helper binaries
    type: path
    input: true
    default:
      - { value: null, words: set at build time }
    notes:
      - text: The agent requires the helper binaries in this directory, such as `mesos-fetcher`, to launch tasks.
        sources:
          - "apache/mesos: src/slave/containerizer/fetcher.cpp (run)"

  - name: max_completed_executors_per_framework
    summary: Maximum number of completed executors to keep in memory per framework
    type: integer
    minimum: 0
    zero: keeps none
    since: 1.1.0
    default:
      - { value: 150 }
    notes:
      - text: The web interface shows the sandboxes of only these completed executors.
        sources:
          - "apache/mesos: src/slave/http.cpp (state)"

  - name: nvidia_gpu_devices
    summary: Device numbers of the NVIDIA GPUs that the agent may use
    type: list
    pattern: ^\d+$
    expects: device numbers such as [0, 1]
    unique: true
    since: 1.0.0
    requires:
      - { option: isolation, has: gpu/nvidia }

  - name: perf_duration
    summary: Duration of a perf sample
    type: duration
    unit: mesos
    since: 0.20.0
    default:
      - { value: 10secs }
    compared:
      - { option: perf_interval, must: not-exceed }
    ineffective:
      - *needs-perf-event-isolator
      - *needs-perf-events

  - name: perf_events
    summary: Perf events to sample for each container
    type: list
    since: 0.20.0
    ineffective: [*needs-perf-event-isolator]

  - name: perf_interval
    summary: Time between perf samples
    type: duration
    unit: mesos
    since: 0.20.0
    default:
      - { value: 1mins }
    ineffective:
      - *needs-perf-event-isolator
      - *needs-perf-events
    risky: [*zero-interval]

  - name: runtime_dir
    summary: Directory for state that does not survive a reboot
    type: path
    since: 1.1.0
    default:
      - { value: null, words: "/var/run/mesos for root, /tmp/mesos/runtime for other users" }
      - since: 1.2.0
        value: null
        words: /var/run/mesos if it is writable, otherwise mesos/runtime in the temporary directory
    types:
      - since: 1.10.0
        pattern: ^.{1,96}$
        expects: a path of at most 96 characters, because the path of its agent.sock would otherwise be too long
    detours:
      - title: changing the runtime directory
        replaces: true
        problem: agents lose track of the containers of task groups, such as Marathon pods, and kill their tasks
        first: keep the old value, or allow the change so that the rollout drains and replaces the agents
        drains: true
        sources:
          - "apache/mesos: src/slave/containerizer/mesos/containerizer.cpp (recover)"

  - name: sandbox_directory
    summary: Path of the sandbox inside containers
    type: path
    since: 0.24.0
    default:
      - { value: /mnt/mesos/sandbox }
    renamedFrom: docker_sandbox_directory
    outside:
      - text: check for tasks that use the old path instead of `$MESOS_SANDBOX`
        sources:
          - "apache/mesos: src/docker/docker.cpp (run)"

  - name: seccomp_config_dir
    summary: Directory of Seccomp profiles
    type: path
    input: true
    since: 1.8.0
    risky: [*needs-seccomp-build]

  - name: seccomp_profile_name
    summary: Default Seccomp profile of containers
    type: string
    since: 1.8.0
    risky: [*needs-seccomp-build]

  - name: systemd_runtime_directory
    summary: Directory of systemd's runtime units
    type: path
    since: 0.25.0
    default:
      - { value: /run/systemd/system }
    ineffective:
      - since: 0.27.1
        unless: { option: systemd_enable_support, is: "true" }
        why: it requires `systemd_enable_support`
        sources:
          - "apache/mesos: src/slave/main.cpp"

  - name: volume_gid_range
    summary: Range of group IDs for shared volumes
    type: ranges
    since: 1.8.0
    notes:
      - text: "Don't change the range while tasks share persistent volumes: the tasks can lose access to the volumes."
        sources:
          - "apache/mesos: src/slave/volume_gid_manager/volume_gid_manager.cpp (allocate)"
      - text: If this option is set, the agent must run as root, or it fails to start.
        sources:
          - "apache/mesos: src/slave/volume_gid_manager/volume_gid_manager.cpp (create)"

  - name: xfs_kill_containers
    summary: Kill containers that exceed their disk quota when using the disk/xfs isolator
    type: boolean
    since: 1.6.0
    default:
      - { value: false }
    risky: [*needs-xfs-build]
    ineffective:
      - unless: { option: enforce_container_disk_quota, is: "true" }
        why: it requires `enforce_container_disk_quota`
        sources:
          - "apache/mesos: src/slave/containerizer/mesos/isolators/xfs/disk.cpp (create)"

  - name: xfs_project_range
    summary: Range of XFS project IDs for sandboxes
    type: ranges
    since: 1.0.0
    default:
      - { value: "[5000-10000]" }
    risky: [*needs-xfs-build]
    notes:
      - text: The agent fails to start unless `work_dir` is on XFS with project quotas (the mount option `prjquota`).
        sources:
          - "apache/mesos: src/slave/containerizer/mesos/isolators/xfs/disk.cpp (create)"

  - name: xfs_quota_headroom
    summary: Space that a container may use beyond its disk quota before writes fail
    type: size
    unit: mesos
    zero: leaves no headroom
    since: 1.11.0-0.5.1
    default:
      - { value: 10MB }
    risky: [*needs-xfs-build]

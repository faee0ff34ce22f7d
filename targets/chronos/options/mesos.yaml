# yaml-language-server: $schema=../../schemas/yaml/options.json
options:
  - name: cluster_name
    summary: Name of the cluster in notifications and statistics
    type: string
    since: 2.3.2

  - name: failover_timeout
    summary: Time Mesos keeps tasks running while Chronos is disconnected
    type: duration
    unit: s
    zero: kills all tasks as soon as Chronos disconnects
    maximum: 2147483647
    default:
      - { value: 1200 }
      - { since: 2.3.2, value: 604800 }

  - name: leader_max_idle_time
    summary: Look-ahead time of the leader's scheduling loop
    type: duration
    unit: ms
    maximum: 2147483647
    default:
      - { value: 5000 }
    ineffective:
      - why: Chronos reads it, but doesn't use it
        sources:
          - >-
            mesos/chronos: src/main/scala/org/apache/mesos/chronos/scheduler/config/SchedulerConfiguration.scala (the
            only place that names it)
  - name: master
    summary: ZooKeeper URL or address of the Mesos masters
    type: master
    default:
      - { value: zk://localhost:2181/mesos }
      - { since: 2.1.0, value: local }
    notes:
      - since: 2.1.0
        text: If unset, Chronos runs its own local master.

  - name: mesos_authentication_principal
    summary: Principal for authenticating with the Mesos master
    type: string
    insecure:
      - since: 2.4.0
        unless: { option: mesos_authentication_secret_file }
        why: "{role} has a principal, but {release} does not authenticate without a secret file"
        label: requires mesos_authentication_secret_file
        help: add `mesos_authentication_secret_file = secret("env:MESOS_SECRET")`
    since: 2.3.3

  - name: mesos_authentication_secret_file
    summary: File with the secret for authenticating with the Mesos master
    type: path
    insecure:
      - since: 2.5.0
        until: 3.0.1
        why: "{role} {release} does not send the secret in its file correctly, so masters reject it"
        label: sent incorrectly
        help: use Chronos 3.0.2, or masters that do not require authentication
      - unless:
          - { option: mesos_authentication_principal }
        why: "{role} has a secret without a principal, so it doesn't authenticate to the masters"
        label: requires mesos_authentication_principal
        help: add `mesos_authentication_principal = …`
    file: true
    since: 2.3.3
    notes:
      - since: 2.5.0
        until: 3.0.1
        text: These versions do not send the secret correctly, so authentication fails.
    detours:
      - title: changing Chronos's password
        replaces: true
        with: mesos-master.credentials
        formerCredential: true
        problem: masters reject Chronos instances that have the old password until the instances restart
        first: >-
          temporarily remove `mesos_authentication_secret_file`, and set `authenticate_frameworks = false` on the
          masters. Then change the password, and restore both settings
        sources:
          - https://mesos.apache.org/documentation/latest/authentication/

  - name: mesos_checkpoint
    summary: Enable checkpointing, so that tasks survive agent restarts
    type: boolean
    default:
      - { value: false }
      - { since: 2.3.2, value: true }
    form:
      - form: flag
    notes:
      - since: 2.3.2
        text: It cannot be disabled.
    outside:
      - text: >-
          don't rely on the new value yet: masters keep the previous one for as long as they have a record of this
          framework
        sources:
          - "apache/mesos: src/master/validation.cpp (preserveImmutableFields), before 1.9.0 in updateFrameworkInfo"
  - name: mesos_framework_name
    summary: Framework name to register with
    type: string
    default:
      - { value: null, words: chronos- followed by the version }
      - { since: 2.5.0, value: chronos }
    outside:
      - text: update Mesos-DNS clients with the new task names, which contain the framework name
        sources:
          - https://mesosphere.github.io/mesos-dns/docs/naming.html

  - name: mesos_role
    summary: Role to register with
    type: string
    namesRoles: true
    default:
      - { value: "*" }
    compared:
      - of: masters
        option: roles
        must: be-among
        or: ["*"]
        otherwise: masters refuse to register Chronos, and it exits
    notes:
      - until: 2.3.4
        text: "A role other than `*` breaks the allocation of resources: use Chronos 2.4.0 or newer."
        sources:
          - "mesos/chronos@2.4.0: changelog.md (2.4.0)"

  - name: mesos_task_cpu
    summary: Default number of CPUs for tasks
    type: number
    default:
      - { value: 0.1 }

  - name: mesos_task_disk
    summary: Default disk space for tasks
    type: size
    unit: MB
    storedAs: int64
    zero: requests no disk space
    default:
      - { value: 256 }

  - name: mesos_task_mem
    summary: Default memory for tasks
    type: size
    unit: MB
    storedAs: int64
    default:
      - { value: 128 }

  - name: user
    summary: Default user to run tasks as
    type: string
    default:
      - { value: root }
    unsafeDefault:
      why: every job without its own `runAsUser` would run as root on the agents
      help: set `chronos.user = nobody` or another user of the agents
      helpIfDeployed: >-
        set `chronos.user = nobody` or another user of the agents if Chronos is new, or `chronos.user = root` if it already
        runs
      keep: root
    outside:
      - since: 2.3.2
        text: "also update `runAsUser` in existing jobs: they keep the previous user"
        sources:
          - "mesos/chronos: src/main/scala/org/apache/mesos/chronos/utils/JobSerializer.scala (runAsUser)"

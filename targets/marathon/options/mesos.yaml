# yaml-language-server: $schema=../../schemas/yaml/options.json
definitions:
  - &always-enabled
    until: 0.11.1
    text: It cannot be disabled.
  - &fixed-at-first-registration
    since: 1.9.32
    effect: each instance exits when it is elected
    why: the masters keep the value from Marathon's first registration, and reject an update
    sources:
      - "apache/mesos: src/master/validation.cpp (1.11.0, validateUpdate)"
      - >-
        mesosphere/marathon: src/main/scala/mesosphere/marathon/core/launchqueue/impl/ReviveOffersActor.scala (v1.9.109)
  - &versions-without-backport [1.6.322, 1.6.352, 1.6.392, 1.6.486, 1.6.488, 1.6.490, 1.6.493, 1.6.496, 1.6.535, 1.7.37]
  - &password-change
    title: changing Marathon's password
    replaces: true
    with: mesos-master.credentials
    formerCredential: true
    problem: masters reject Marathon instances that have the old password until the instances restart
    first: >-
      temporarily disable authentication, with `mesos_authentication = false` in Marathon and `authenticate_frameworks =
      false` on the masters. Then change the password, and enable authentication again
    sources:
      - https://mesos.apache.org/documentation/latest/authentication/
  - &secret-without-principal
    unless:
      - { option: mesos_authentication_principal }
      - { option: mesos_authentication }
    why: "{role} has a secret without a principal, so it doesn't authenticate to the masters"
    label: requires mesos_authentication_principal
    help: add `mesos_authentication_principal = …`

options:
  - name: checkpoint
    summary: Enable checkpointing, so that tasks survive agent restarts
    type: boolean
    default:
      - { value: true }
    form:
      - form: flag
      - since: 0.13.0
        form: toggle
        "off": disable_checkpoint
    notes: [*always-enabled]
    outside:
      - until: 1.8.244
        text: >-
          don't rely on the new value yet: masters keep the previous one for as long as they have a record of this
          framework
        sources:
          - "apache/mesos: src/master/validation.cpp (preserveImmutableFields), before 1.9.0 in updateFrameworkInfo"
    invalidates:
      - <<: *fixed-at-first-registration
        action: keep the previous value, or move the apps to a new instance with its own ZooKeeper path

  - name: executor
    summary: Default executor for apps
    type: string
    executable: true
    default:
      - { value: //cmd }

  - name: failover_timeout
    summary: Time Mesos keeps tasks running while Marathon is disconnected
    type: duration
    unit: s
    storedAs: int64
    zero: kills all tasks as soon as Marathon disconnects
    default:
      - { value: 604800 }
    notes:
      - text: If Marathon has not reregistered by then, Mesos kills all its tasks.
    compared:
      - option: zk_session_timeout
        must: exceed
        otherwise: Mesos kills all tasks before another instance of Marathon becomes the leader

  - name: framework_name
    summary: Framework name to register with
    type: string
    default:
      - { value: marathon }
    outside:
      - text: update Mesos-DNS clients with the new task names, which contain the framework name
        sources:
          - https://mesosphere.github.io/mesos-dns/docs/naming.html

  - name: ha
    summary: Elect a leader, so that several instances can run
    type: boolean
    default:
      - { value: true }
    form:
      - form: flag
      - since: 0.13.0
        form: toggle
        "off": disable_ha
    notes: [*always-enabled]
    risky:
      - since: 0.13.0
        when: { is: ["false"], members: 2 }
        why: "makes every instance a leader: all of them modify the same apps concurrently"
        sources:
          - "mesosphere/marathon: src/main/scala/mesosphere/marathon/core/election/PsuedoElectionStream.scala"
  - name: leader_election_backend
    summary: Library used for leader election
    type: string
    values: [curator, twitter_commons]
    since: 1.3.0
    default:
      - { value: curator }
    types:
      - { since: 1.5.0, values: [curator] }
    detours:
      - title: changing the leader election backend
        until: 1.4.13
        stops: true
        sources:
          - >-
            mesosphere/marathon@v1.4.13:
            src/main/scala/mesosphere/marathon/core/election/impl/CuratorElectionService.scala (uses a different path
            from TwitterCommonsElectionService.scala)
  - name: master
    summary: ZooKeeper URL or address of the Mesos masters
    type: master
    required: true
    fatal:
      - since: 1.5.12
        absentIn: *versions-without-backport
        when: { like: "^zk://[^/:]*:[^/]*@[^/]*@", stated: true }
        why: makes Marathon exit at startup if the password contains `@`
        help: use a ZooKeeper password without `@`
        sources:
          - "mesosphere/marathon: src/main/scala/mesosphere/marathon/ZookeeperConf.scala (ZkUrlPattern)"
      - since: 1.5.12
        absentIn: *versions-without-backport
        when: { like: "^zk://(?:[^/:]*:?|:[^/]*)@[^/@]*/", stated: true }
        why: makes Marathon exit at startup if the credentials lack the user or the password
        help: write `zk://user:password@host:port/path`
        sources:
          - "mesosphere/marathon: src/main/scala/mesosphere/marathon/ZookeeperConf.scala (ZkUrlPattern)"
  - name: mesos_authentication
    summary: Authenticate with the Mesos master
    type: boolean
    since: 1.3.0
    default:
      - { value: false }
    form:
      - form: toggle
        "off": disable_mesos_authentication
    requires:
      - { option: mesos_authentication_principal }

  - name: mesos_authentication_principal
    summary: Principal for authenticating with the Mesos master
    type: string
    insecure:
      - since: 1.1.0
        until: 1.1.7
        unless: { option: mesos_authentication_secret_file }
        why: "{role} has a principal, but {release} does not authenticate without a secret file"
        label: requires mesos_authentication_secret_file
      # A principal alone only names the framework, so that it can authenticate later.
      - &secret-without-authentication
        since: 1.3.0
        when: { option: mesos_authentication_secret_file }
        unless: { option: mesos_authentication }
        why: "{role} has a principal, but {release} does not authenticate without mesos_authentication"
        label: requires mesos_authentication
      - <<: *secret-without-authentication
        when: { option: mesos_authentication_secret }
    notes:
      - since: 1.3.0
        text: Marathon only authenticates if `mesos_authentication` is enabled too.
      - text: Set it before Marathon first registers. Since Mesos 1.9, a framework can't add or change its principal.

  - name: mesos_authentication_secret
    summary: Secret for authenticating with the Mesos master
    type: string
    since: 1.3.0
    sensitive: true
    conflicts:
      - { option: mesos_authentication_secret_file }
    detours: [*password-change]
    insecure: [*secret-without-principal]

  - name: mesos_authentication_secret_file
    summary: File with the secret for authenticating with the Mesos master
    type: path
    file: true
    detours: [*password-change]
    insecure: [*secret-without-principal]

  - name: mesos_bridge_name
    summary: CNI network for bridge mode with the Mesos containerizer
    type: string
    pattern: ^[a-z0-9](?:[a-z0-9-]*[a-z0-9])?$
    expects: lowercase letters and digits, separated by hyphens
    since: 1.5.0
    default:
      - { value: mesos-bridge }
    types:
      - since: 1.5.2
        pattern: ^[a-z0-9](?:[a-z0-9_-]*[a-z0-9])?$
        expects: lowercase letters and digits, separated by hyphens or underscores
    outside:
      - text: >-
          if apps use bridge mode with the Mesos containerizer, first configure a CNI network with this name on the
          agents

  - name: mesos_heartbeat_failure_threshold
    summary: Number of missed heartbeats after which the master is considered lost
    type: integer
    period: mesos_heartbeat_interval
    since: 1.1.4
    default:
      - { value: 5 }

  - name: mesos_heartbeat_interval
    summary: Time to wait for a heartbeat from the master
    type: duration
    unit: ms
    storedAs: int64
    softMaximum: 21474835000
    since: 1.1.4
    default:
      - { value: 15000 }

  - name: mesos_leader_ui_url
    summary: URL of the Mesos web interface, for links
    type: string
    since: 0.11.0
    pattern: ^(?:/|[A-Za-z][A-Za-z0-9+.-]*://)\S*$
    expects: a URL such as http://example.com, or a path such as /mesos

  - name: mesos_offer_constraints
    summary: Send placement constraints to Mesos, so that it only makes matching offers
    type: boolean
    since: 1.11.24
    default:
      - { value: false }
    form:
      - form: toggle
        "off": disable_mesos_offer_constraints

  - name: mesos_role
    summary: Role to register with
    type: string
    namesRoles: true
    default:
      - { value: null }
      - { since: 1.9.32, value: "*" }
    compared:
      - of: masters
        option: roles
        must: be-among
        or: ["*"]
        otherwise: masters refuse to register Marathon, and it exits
    invalidates:
      - since: 1.1.0
        until: 1.8.244
        ifWasSet: true
        effect: apps can't use their persistent volumes
        why: the volumes stay reserved for the previous role
        action: >-
          before the rollout, back up the data of apps with persistent volumes and delete these apps, then create them
          again
        sources:
          - "mesosphere/marathon@v1.8.244: docs/docs/persistent-volumes.md"
      - since: 1.9.32
        effect: Marathon rejects every deployment
        why: existing apps and pods keep the previous role, which is then invalid (HTTP 422)
        action: after the rollout, set the new `role` on all apps in a single `PUT /v2/apps?force=true`
        sources:
          - >-
            mesosphere/marathon: src/main/scala/mesosphere/marathon/state/AppDefinition.scala (v1.9.109,
            validWithRoleEnforcement)
  - name: mesos_user
    summary: Default user to run tasks as
    type: string
    default:
      - { value: null, words: the user that Marathon runs as, account: true }
    unsafeDefault:
      when: { option: mesos_user, is: root }
      why: every app without its own `user` would run as root on the agents
      help: set `mesos_user = nobody` or another user of the agents; the user can't change later
      helpIfDeployed: >-
        set `mesos_user = nobody` or another user of the agents if Marathon is new, or `mesos_user = root` if mesosc has
        deployed it, because the user can't change later
      keep: root
    notes:
      - text: Apps can specify a different user.
    outside:
      - until: 1.8.244
        text: >-
          also set `user` in the apps: masters keep the previous user for as long as they have a record of this
          framework
        sources:
          - "apache/mesos: src/master/validation.cpp (preserveImmutableFields), before 1.9.0 in updateFrameworkInfo"
    invalidates:
      - <<: *fixed-at-first-registration
        action: >-
          keep the previous value and set `user` in the apps, or move the apps to a new instance with its own ZooKeeper
          path

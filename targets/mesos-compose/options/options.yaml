# yaml-language-server: $schema=../../schemas/yaml/options.json
definitions:
  - &zero-interval
    when: { like: '^(?:0+(?:\.0+)?[a-z]+)+$', stated: true }
    why: crashes the framework if the interval is zero
    help: use an interval greater than 0s
    sources:
      - "AVENTER-UG/mesos-compose: scheduler (time.NewTicker)"

options:
  - name: AUTH_PASSWORD
    summary: Password for the API
    type: string
    environment: AUTH_PASSWORD
    sensitive: true
    insecure:
      - unless: { option: AUTH_USERNAME, like: ".", means: is not empty }
        why: "{role} has AUTH_PASSWORD without AUTH_USERNAME, so anyone can use the API"
        label: requires AUTH_USERNAME
        help: add `AUTH_USERNAME = …`
        sources:
          - "AVENTER-UG/mesos-compose: api/api.go (CheckAuth)"

  - name: AUTH_USERNAME
    summary: User for the API
    type: string
    environment: AUTH_USERNAME
    insecure:
      - unless: { option: AUTH_PASSWORD, like: ".", means: is not empty }
        why: "{role} has AUTH_USERNAME without AUTH_PASSWORD, so anyone can use the API"
        label: requires AUTH_PASSWORD
        help: add `AUTH_PASSWORD = secret("env:AUTH_PASSWORD")`
        sources:
          - "AVENTER-UG/mesos-compose: api/api.go (CheckAuth)"

  - name: COMPOSE_PLUGINS_ENABLE
    summary: Load plugins
    type: boolean
    environment: COMPOSE_PLUGINS_ENABLE
    form:
      - form: value
    since: 1.0.2
    default:
      - { value: false }

  - name: DEFAULT_CPU
    summary: Default number of CPUs for tasks
    type: number
    environment: DEFAULT_CPU
    default:
      - { value: 0.1 }

  - name: DEFAULT_DISK
    summary: Default disk space for tasks, in MB
    type: number
    zero: requests no disk space
    environment: DEFAULT_DISK
    default:
      - { value: 1000 }

  - name: DEFAULT_MEMORY
    summary: Default memory for tasks, in MB
    type: number
    environment: DEFAULT_MEMORY
    default:
      - { value: 50 }

  - name: DEFAULT_VOLUME_DRIVER
    summary: Default Docker volume driver for services
    type: string
    environment: DEFAULT_VOLUME_DRIVER
    default:
      - { value: local }

  - name: DISCOVERY_INFONAME_DELIMITER
    summary: Separator in the discovery names of tasks
    type: string
    environment: DISCOVERY_INFONAME_DELIMITER
    default:
      - { value: "." }

  - name: DISCOVERY_PORTNAME_DELIMITER
    summary: Separator in the discovery names of ports
    type: string
    environment: DISCOVERY_PORTNAME_DELIMITER
    default:
      - { value: "_" }

  - name: DOMAIN
    summary: Domain of task names
    type: string
    environment: DOMAIN
    default:
      - { value: local }

  - name: FRAMEWORK_HOSTNAME
    summary: Address at which masters and users reach the API
    type: host
    environment: FRAMEWORK_HOSTNAME

  - name: FRAMEWORK_NAME
    summary: Name of the framework, and prefix of its keys in Redis
    type: string
    environment: FRAMEWORK_NAME
    default:
      - { value: mc }
    invalidates:
      - effect: it registers as a new framework without its tasks
        why: its keys in Redis start with the previous name
        action: before the rollout, stop the service and rename its keys in Redis, or remove its tasks
        sources:
          - "AVENTER-UG/mesos-compose: app.go"

  - name: FRAMEWORK_PORT
    summary: Port of the API
    type: port
    environment: FRAMEWORK_PORT
    default:
      - { value: 10000 }

  - name: FRAMEWORK_ROLE
    summary: Role of the framework in Mesos
    type: string
    namesRoles: true
    environment: FRAMEWORK_ROLE
    default:
      - { value: mc }
    compared:
      - of: masters
        option: roles
        must: be-among
        or: ["*"]
        otherwise: the masters refuse to register it, and it keeps running but launches no tasks

  - name: FRAMEWORK_STATEFILE_PATH
    summary: Directory for the state of the framework
    type: path
    environment: FRAMEWORK_STATEFILE_PATH
    default:
      - { value: /tmp }

  - name: FRAMEWORK_USER
    summary: User that tasks run as
    type: string
    environment: FRAMEWORK_USER
    default:
      - { value: root }
    unsafeDefault:
      why: its tasks would run as root on the agents
      help: >-
        set `FRAMEWORK_USER = nobody` or another user of the agents if the tasks need no privileges, or
        `FRAMEWORK_USER = root` if they do
      helpIfDeployed: >-
        set `FRAMEWORK_USER = nobody` or another user of the agents if the tasks need no privileges, or
        `FRAMEWORK_USER = root` if they do, or if mesos-compose already runs
      keep: root

  - name: FRAMEWORK_WEBUIURL
    summary: URL that the Mesos web interface links to
    type: url
    environment: FRAMEWORK_WEBUIURL

  - name: HEARTBEAT_INTERVAL
    summary: Time between task checks
    type: string
    environment: HEARTBEAT_INTERVAL
    pattern: ^(\d+(\.\d+)?(ns|us|ms|s|m|h))+$
    expects: a duration such as "15s" or "5m"
    default:
      - { value: 15s }
    fatal: [*zero-interval]

  - name: LOGLEVEL
    summary: Minimum severity of messages to log
    type: string
    environment: LOGLEVEL
    values: [error, warn, info, debug, trace]
    default:
      - { value: info }

  - name: MESOS_CNI
    summary: CNI network of the containers
    type: string
    environment: MESOS_CNI
    until: 1.0.0
    default:
      - { value: weave }

  - name: MESOS_MASTER
    summary: Address of a master, as host:port; with Mesos-DNS, leader.mesos:5050 follows the leader
    type: string
    environment: MESOS_MASTER
    pattern: ^\S+:\d+$
    expects: host:port
    required: true

  - name: MESOS_PASSWORD
    summary: Password for HTTP authentication with the masters
    type: string
    environment: MESOS_PASSWORD
    sensitive: true
    insecure:
      - unless: { option: MESOS_USERNAME, like: ".", means: is not empty }
        why: "{role} has MESOS_PASSWORD without MESOS_USERNAME, so it can't authenticate to the masters"
        label: requires MESOS_USERNAME
        help: add `MESOS_USERNAME = …`
        sources:
          - "AVENTER-UG/mesos-compose: init.go"

  - name: MESOS_PRINCIPAL
    summary: Principal of the framework
    type: string
    environment: MESOS_PRINCIPAL

  - name: MESOS_SSL
    summary: Connect to the masters over TLS
    type: boolean
    environment: MESOS_SSL
    form:
      - form: value
    default:
      - { value: false }

  - name: MESOS_USERNAME
    summary: User for HTTP authentication with the masters
    type: string
    environment: MESOS_USERNAME
    insecure:
      - unless: { option: MESOS_PASSWORD, like: ".", means: is not empty }
        why: "{role} has MESOS_USERNAME without MESOS_PASSWORD, so it can't authenticate to the masters"
        label: requires MESOS_PASSWORD
        help: add `MESOS_PASSWORD = secret("env:MESOS_SECRET")`
        sources:
          - "AVENTER-UG/mesos-compose: init.go"

  - name: PORTRANGE_FROM
    summary: First host port for tasks
    type: port
    environment: PORTRANGE_FROM
    default:
      - { value: 31000 }

  - name: PORTRANGE_TO
    summary: Last host port for tasks
    type: port
    environment: PORTRANGE_TO
    default:
      - { value: 32000 }

  - name: PREFIX_HOSTNAME
    summary: Prefix of container hostnames
    type: string
    environment: PREFIX_HOSTNAME

  - name: PREFIX_TASKNAME
    summary: Prefix of task names
    type: string
    environment: PREFIX_TASKNAME

  - name: RECONCILE_WAIT
    summary: Time between reconciliations with the masters
    type: string
    environment: RECONCILE_WAIT
    pattern: ^(\d+(\.\d+)?(ns|us|ms|s|m|h))+$
    expects: a duration such as "15s" or "5m"
    default:
      - { value: 30m }
    fatal: [*zero-interval]

  - name: REDIS_DB
    summary: Redis database number
    type: integer
    zero: is the first database
    environment: REDIS_DB
    default:
      - { value: 1 }
    invalidates:
      - effect: it registers as a new framework without its tasks
        why: its keys are in the previous Redis database
        action: before the rollout, stop the service and move its keys to the new database, or remove its tasks
        sources:
          - "AVENTER-UG/mesos-compose: app.go"

  - name: REDIS_PASSWORD
    summary: Password for Redis
    type: string
    environment: REDIS_PASSWORD
    sensitive: true

  - name: REDIS_POOLSIZE
    summary: Number of connections to Redis; 0 uses the client's default
    type: integer
    zero: uses the default of the Redis client
    environment: REDIS_POOLSIZE
    since: 1.2.0
    default:
      - { value: 0 }

  - name: REDIS_SERVER
    summary: Redis server that stores the state
    type: string
    environment: REDIS_SERVER
    pattern: ^\S+:\d+$
    expects: host:port
    default:
      - { value: 127.0.0.1:6379 }

  - name: SKIP_SSL
    summary: Skip TLS certificate verification
    type: boolean
    environment: SKIP_SSL
    form:
      - form: value
    default:
      - { value: true }
    unsafeDefault:
      when: [{ option: MESOS_SSL, is: "true" }, { option: MESOS_PASSWORD }]
      why: it would send its password to any host that poses as a master, without verifying the certificate
      help: >-
        set `SKIP_SSL = false` if its host trusts the masters' CA, or else `SKIP_SSL = true`; only the subscription is ever
        verified, and other calls send the password too, so also use a trusted network
      keep: "true"
      sources:
        - "AVENTER-UG/mesos-compose: scheduler/scheduler.go (Subscribe)"
    notes:
      - text: mesos-compose verifies the masters' certificate only when it subscribes. Its other calls to them skip the verification.
        sources:
          - "m3scluster/compose: mesos/mesos.go (Call, GetAgentInfo, GetTaskInfo)"

  - name: SSL_CRT_BASE64
    summary: Certificate of the API, in base64
    type: string
    environment: SSL_CRT_BASE64
    insecure:
      - unless: { option: SSL_KEY_BASE64, like: ".", means: is not empty }
        why: "{role} has SSL_CRT_BASE64 without SSL_KEY_BASE64, so the API uses plain HTTP"
        label: requires SSL_KEY_BASE64
        help: add `SSL_KEY_BASE64 = secret("env:SSL_KEY_BASE64")`
        sources:
          - "AVENTER-UG/mesos-compose: app.go"

  - name: SSL_KEY_BASE64
    summary: Private key of the API, in base64
    type: string
    environment: SSL_KEY_BASE64
    sensitive: true
    insecure:
      - unless: { option: SSL_CRT_BASE64, like: ".", means: is not empty }
        why: "{role} has SSL_KEY_BASE64 without SSL_CRT_BASE64, so the API uses plain HTTP"
        label: requires SSL_CRT_BASE64
        help: add `SSL_CRT_BASE64 = …`
        sources:
          - "AVENTER-UG/mesos-compose: app.go"

  - name: THREAD_ENABLE
    summary: Handle each event in a separate thread
    type: boolean
    environment: THREAD_ENABLE
    form:
      - form: value
    since: 1.2.0
    default:
      - { value: false }

  - name: VAULT_TIMEOUT
    summary: Timeout for requests to Vault
    type: string
    environment: VAULT_TIMEOUT
    pattern: ^(\d+(\.\d+)?(ns|us|ms|s|m|h))+$
    expects: a duration such as "15s" or "5m"
    default:
      - { value: 10s }

  - name: VAULT_TOKEN
    summary: Token for Vault
    type: string
    environment: VAULT_TOKEN
    sensitive: true

  - name: VAULT_URL
    summary: Address of Vault
    type: url
    environment: VAULT_URL
    default:
      - { value: http://127.0.0.1:8200 }

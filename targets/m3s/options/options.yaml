# yaml-language-server: $schema=../../schemas/yaml/options.json
definitions:
  - &zero-recovery-time
    when: { like: '^(?:0+(?:\.0+)?[a-z]+)+$', stated: true }
    why: leaves nodes no time to recover if it is zero
  - &zero-interval
    when: { like: '^(?:0+(?:\.0+)?[a-z]+)+$', stated: true }
    why: crashes the framework if the interval is zero
    help: use an interval greater than 0s
    sources:
      - "m3scluster/m3s: scheduler (time.NewTicker)"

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
          - "m3scluster/m3s: api/api.go (CheckAuth)"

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
          - "m3scluster/m3s: api/api.go (CheckAuth)"

  - name: BOOTSTRAP_URL
    summary: Script that prepares the K3s containers
    type: url
    environment: BOOTSTRAP_URL
    default:
      - { value: https://raw.githubusercontent.com/AVENTER-UG/mesos-m3s/master/bootstrap/bootstrap.sh }

  - name: CGROUP_V2
    summary: Whether the agents use cgroups v2
    type: boolean
    environment: CGROUP_V2
    form:
      - form: value
    default:
      - { value: false }

  - name: CLEANUP_WAIT
    summary: Time after which unhealthy nodes are removed
    type: string
    environment: CLEANUP_WAIT
    pattern: ^(\d+(\.\d+)?(ns|us|ms|s|m|h))+$
    expects: a duration such as "15s" or "5m"
    default:
      - { value: 5m }
    risky: [*zero-recovery-time]

  - name: CUSTOM_DOCKER_RUNTIME
    summary: Docker runtime of the containers
    type: string
    environment: CUSTOM_DOCKER_RUNTIME
    since: 0.6.0

  - name: DOCKER_CNI
    summary: Docker network for the containers
    type: string
    environment: DOCKER_CNI
    default:
      - { value: bridge }

  - name: DOCKER_MEMORY_SWAP
    summary: Swap space of containers, in MB
    type: number
    zero: adds no swap space
    environment: DOCKER_MEMORY_SWAP
    default:
      - { value: 1000 }

  - name: DOCKER_RUNNING
    summary: Whether M3s itself runs in a Docker container
    type: boolean
    environment: DOCKER_RUNNING
    form:
      - form: value
    default:
      - { value: false }

  - name: DOCKER_SHM_SIZE
    summary: Shared memory of containers, such as 30gb
    type: string
    environment: DOCKER_SHM_SIZE
    default:
      - { value: 30gb }

  - name: DOCKER_SOCK
    summary: Path of the Docker socket on the agents
    type: path
    environment: DOCKER_SOCK

  - name: DOCKER_ULIMIT
    summary: Maximum number of open files in containers
    type: integer
    environment: DOCKER_ULIMIT
    default:
      - { value: 1048576 }

  - name: DOMAIN
    summary: Domain of task names
    type: string
    environment: DOMAIN
    default:
      - { value: .local }

  - name: DS_COUNT
    summary: Number of datastore containers
    type: integer
    zero: starts none
    environment: DS_COUNT
    default:
      - { value: 1 }

  - name: DS_CPU
    summary: CPUs of the datastore
    type: number
    environment: DS_CPU
    default:
      - { value: 1 }

  - name: DS_CPU_LIMIT
    summary: CPU limit of the datastore
    type: number
    environment: DS_CPU_LIMIT

  - name: DS_DISK
    summary: Disk space of the datastore, in MB
    type: number
    zero: requests no disk space
    environment: DS_DISK
    default:
      - { value: 10000 }

  - name: DS_DISK_LIMIT
    summary: Disk limit of the datastore, in MB
    type: number
    environment: DS_DISK_LIMIT
    since: 0.6.0

  - name: DS_ETCD
    summary: Use etcd as the datastore
    type: boolean
    environment: DS_ETCD
    form:
      - form: value
    default:
      - { value: false }

  - name: DS_MEM
    summary: Memory of the datastore, in MB
    type: number
    environment: DS_MEM
    default:
      - { value: 1000 }

  - name: DS_MEM_LIMIT
    summary: Memory limit of the datastore, in MB
    type: number
    environment: DS_MEM_LIMIT

  - name: DS_MYSQL
    summary: Use MySQL as the datastore
    type: boolean
    environment: DS_MYSQL
    form:
      - form: value
    default:
      - { value: true }

  - name: DS_MYSQL_PASSWORD
    summary: Password for the MySQL datastore
    type: string
    environment: DS_MYSQL_PASSWORD
    sensitive: true
    unsafeDefault:
      when: { option: DS_MYSQL, is: "true" }
      why: M3s would use the published password "password" for the database that stores all of Kubernetes' state
      help: set `DS_MYSQL_PASSWORD = secret("env:DS_MYSQL_PASSWORD")`
      helpIfDeployed: >-
        set `DS_MYSQL_PASSWORD = secret("env:DS_MYSQL_PASSWORD")` for a new cluster, or `DS_MYSQL_PASSWORD = unset` to keep a
        running one's password until you have changed it in MySQL
      keep: unset
      sources:
        - "m3scluster/m3s@v0.6.0: init.go"

  - name: DS_MYSQL_SSL
    summary: Connect to MySQL over TLS
    type: boolean
    environment: DS_MYSQL_SSL
    form:
      - form: value
    default:
      - { value: false }

  - name: DS_MYSQL_USERNAME
    summary: User for the MySQL datastore
    type: string
    environment: DS_MYSQL_USERNAME
    default:
      - { value: root }

  - name: DS_PORT
    summary: Port of the datastore
    type: port
    environment: DS_PORT
    default:
      - { value: 3306 }

  - name: ENABLE_REGISTRY_MIRROR
    summary: Share images between K3s nodes
    type: boolean
    environment: ENABLE_REGISTRY_MIRROR
    form:
      - form: value
    since: 0.6.0
    default:
      - { value: false }

  - name: ENFORCE_MESOS_TASK_LIMITS
    summary: Enforce the resource limits on Mesos tasks
    type: boolean
    environment: ENFORCE_MESOS_TASK_LIMITS
    form:
      - form: value
    default:
      - { value: true }

  - name: FRAMEWORK_HOSTNAME
    summary: Address at which masters and users reach the API
    type: host
    environment: FRAMEWORK_HOSTNAME

  - name: FRAMEWORK_NAME
    summary: Suffix of the framework name, which starts with m3s
    type: string
    environment: FRAMEWORK_NAME
    invalidates:
      - effect: it registers as a new framework without its tasks
        why: its keys in Redis start with the previous name
        action: before the rollout, stop the service and rename its keys in Redis, or remove its tasks
        sources:
          - "m3scluster/m3s: app.go"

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
      - { value: m3s }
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
        `FRAMEWORK_USER = root` if they do, or if M3s already runs
      keep: root

  - name: HEARTBEAT_INTERVAL
    summary: Time between task checks
    type: string
    environment: HEARTBEAT_INTERVAL
    pattern: ^(\d+(\.\d+)?(ns|us|ms|s|m|h))+$
    expects: a duration such as "15s" or "5m"
    default:
      - { value: 15s }
    fatal: [*zero-interval]

  - name: IMAGE_ETCD
    summary: Container image for etcd
    type: string
    environment: IMAGE_ETCD
    default:
      - { value: quay.io/coreos/etcd:v3.5.1 }

  - name: IMAGE_K3S
    summary: Container image for K3s
    type: string
    environment: IMAGE_K3S
    default:
      - { value: avhost/ubuntu-m3s:22.04-3 }

  - name: IMAGE_MYSQL
    summary: Container image for MySQL
    type: string
    environment: IMAGE_MYSQL
    default:
      - { value: docker.io/mariadb:10.8.3 }

  - name: K3S_AGENT_CONSTRAINT
    summary: Mesos agent that runs the K3s agent, as hostname:NAME
    type: string
    environment: K3S_AGENT_CONSTRAINT

  - name: K3S_AGENT_COUNT
    summary: Number of K3s agents
    type: integer
    zero: starts none
    environment: K3S_AGENT_COUNT
    default:
      - { value: 1 }

  - name: K3S_AGENT_CPU
    summary: CPUs of a K3s agent
    type: number
    environment: K3S_AGENT_CPU
    default:
      - { value: 2 }

  - name: K3S_AGENT_CPU_LIMIT
    summary: CPU limit of a K3s agent
    type: number
    environment: K3S_AGENT_CPU_LIMIT

  - name: K3S_AGENT_CUSTOM_DOCKER_PARAMETER
    summary: Docker parameters of K3s agents
    type: string
    environment: K3S_AGENT_CUSTOM_DOCKER_PARAMETER
    since: 0.6.0

  - name: K3S_AGENT_DISK
    summary: Disk space of a K3s agent, in MB
    type: number
    zero: requests no disk space
    environment: K3S_AGENT_DISK
    default:
      - { value: 10000 }

  - name: K3S_AGENT_DISK_LIMIT
    summary: Disk limit of a K3s agent, in MB
    type: number
    environment: K3S_AGENT_DISK_LIMIT
    since: 0.6.0

  - name: K3S_AGENT_LABELS
    summary: Mesos labels of K3s agents
    type: json
    environment: K3S_AGENT_LABELS

  - name: K3S_AGENT_MEM
    summary: Memory of a K3s agent, in MB
    type: number
    environment: K3S_AGENT_MEM
    default:
      - { value: 2000 }

  - name: K3S_AGENT_MEM_LIMIT
    summary: Memory limit of a K3s agent, in MB
    type: number
    environment: K3S_AGENT_MEM_LIMIT

  - name: K3S_AGENT_NODE_ENV
    summary: Environment variables of K3s agents
    type: string
    environment: K3S_AGENT_NODE_ENV
    since: 0.6.0

  - name: K3S_AGENT_STRING
    summary: Command that starts a K3s agent
    type: string
    executable: true
    environment: K3S_AGENT_STRING
    default:
      - { value: /usr/local/bin/k3s agent --snapshotter=native --cgroup-driver=cgroupfs }

  - name: K3S_AGENT_TCP_PORT
    summary: TCP port that K3s agents open in addition to HTTP and HTTPS; 0 means none
    type: integer
    zero: opens no port
    softMaximum: 65535
    environment: K3S_AGENT_TCP_PORT
    default:
      - { value: 0 }

  - name: K3S_CONTAINER_DISK
    summary: Disk size of containers, such as 30gb
    type: string
    environment: K3S_CONTAINER_DISK

  - name: K3S_CUSTOM_DOMAIN
    summary: Domain of the Kubernetes cluster
    type: string
    environment: K3S_CUSTOM_DOMAIN
    default:
      - { value: cloud.local }

  - name: K3S_DISABLE_SCHEDULING
    summary: Disable pod scheduling on new K3s agents
    type: boolean
    environment: K3S_DISABLE_SCHEDULING
    form:
      - form: value
    default:
      - { value: false }

  - name: K3S_DOCKER
    summary: Run pods with Docker instead of containerd
    type: boolean
    environment: K3S_DOCKER
    form:
      - form: value
    default:
      - { value: false }

  - name: K3S_DS_CONSTRAINT
    summary: Mesos agent that runs the datastore, as hostname:NAME
    type: string
    environment: K3S_DS_CONSTRAINT

  - name: K3S_ENABLE_TAINT
    summary: Taint the control plane servers, so that pods aren't scheduled on them
    type: boolean
    environment: K3S_ENABLE_TAINT
    form:
      - form: value
    default:
      - { value: true }

  - name: K3S_NODE_DOCKER_PARAMETER_DELIMITER
    summary: Separator between Docker parameters
    type: string
    environment: K3S_NODE_DOCKER_PARAMETER_DELIMITER
    since: 0.6.0
    default:
      - { value: "," }

  - name: K3S_NODE_ENV
    summary: Environment variables of all K3s nodes
    type: string
    environment: K3S_NODE_ENV

  - name: K3S_NODE_ENV_DELIMITER
    summary: Separator between environment variables
    type: string
    environment: K3S_NODE_ENV_DELIMITER
    since: 0.6.0
    default:
      - { value: "," }

  - name: K3S_NODE_TIMEOUT
    summary: Time after which an unresponsive node is considered lost
    type: string
    environment: K3S_NODE_TIMEOUT
    pattern: ^(\d+(\.\d+)?(ns|us|ms|s|m|h))+$
    expects: a duration such as "15s" or "5m"
    default:
      - { value: 10m }
    risky: [*zero-recovery-time]

  - name: K3S_SERVER_CONSTRAINT
    summary: Mesos agent that runs the K3s server, as hostname:NAME
    type: string
    environment: K3S_SERVER_CONSTRAINT

  - name: K3S_SERVER_COUNT
    summary: Number of K3s servers
    type: integer
    zero: starts none
    environment: K3S_SERVER_COUNT
    default:
      - { value: 1 }

  - name: K3S_SERVER_CPU
    summary: CPUs of a K3s server
    type: number
    environment: K3S_SERVER_CPU
    default:
      - { value: 1 }

  - name: K3S_SERVER_CPU_LIMIT
    summary: CPU limit of a K3s server
    type: number
    environment: K3S_SERVER_CPU_LIMIT

  - name: K3S_SERVER_CUSTOM_DOCKER_PARAMETER
    summary: Docker parameters of K3s servers
    type: string
    environment: K3S_SERVER_CUSTOM_DOCKER_PARAMETER
    since: 0.6.0

  - name: K3S_SERVER_DISK
    summary: Disk space of a K3s server, in MB
    type: number
    zero: requests no disk space
    environment: K3S_SERVER_DISK
    default:
      - { value: 1000 }

  - name: K3S_SERVER_DISK_LIMIT
    summary: Disk limit of a K3s server, in MB
    type: number
    environment: K3S_SERVER_DISK_LIMIT
    since: 0.6.0

  - name: K3S_SERVER_LABELS
    summary: Mesos labels of K3s servers
    type: json
    environment: K3S_SERVER_LABELS

  - name: K3S_SERVER_MEM
    summary: Memory of a K3s server, in MB
    type: number
    environment: K3S_SERVER_MEM
    default:
      - { value: 2000 }

  - name: K3S_SERVER_MEM_LIMIT
    summary: Memory limit of a K3s server, in MB
    type: number
    environment: K3S_SERVER_MEM_LIMIT

  - name: K3S_SERVER_NODE_ENV
    summary: Environment variables of K3s servers
    type: string
    environment: K3S_SERVER_NODE_ENV
    since: 0.6.0

  - name: K3S_SERVER_PORT
    summary: Port of the Kubernetes API
    type: port
    environment: K3S_SERVER_PORT

  - name: K3S_SERVER_STRING
    summary: Command that starts a K3s server
    type: string
    executable: true
    environment: K3S_SERVER_STRING
    default:
      - value: >-
          /usr/local/bin/k3s server --cgroup-driver=cgroupfs --cluster-cidr=10.2.0.0/16 --service-cidr=10.3.0.0/16
          --cluster-dns=10.3.0.10 --kube-scheduler-arg=leader-elect=false
          --kube-controller-manager-arg=enable-leader-migration=false
          --kube-cloud-controller-manager-arg=enable-leader-migration=false
          --kube-controller-manager-arg=leader-elect=false --disable-cloud-controller --snapshotter=native
          --flannel-backend=vxlan

  - name: K3S_TOKEN
    summary: Token that K3s nodes use to join the cluster
    type: string
    environment: K3S_TOKEN
    sensitive: true
    unsafeDefault:
      why: M3s would use the published token 123456789, with which anyone can join the Kubernetes cluster as a server
      help: set `K3S_TOKEN = secret("env:K3S_TOKEN")`
      helpIfDeployed: >-
        set `K3S_TOKEN = secret("env:K3S_TOKEN")` for a new cluster, or `K3S_TOKEN = unset` to keep a running one's token until you
        have rotated it
      keep: unset
      sources:
        - "m3scluster/m3s@v0.6.0: init.go"

  - name: KUBECONFIG
    summary: Configuration file for access to Kubernetes
    type: path
    environment: KUBECONFIG
    default:
      - { value: /etc/rancher/k3s/k3s.yaml }

  - name: KUBERNETES_VERSION
    summary: Kubernetes version
    type: string
    environment: KUBERNETES_VERSION
    default:
      - { value: v1.25.2 }
      - { since: 0.6.0, value: v1.31.5 }

  - name: LOGLEVEL
    summary: Minimum severity of messages to log
    type: string
    environment: LOGLEVEL
    values: [error, warn, info, debug, trace]
    default:
      - { value: debug }

  - name: M3S_PLUGINS
    summary: Load plugins
    type: boolean
    environment: M3S_PLUGINS
    form:
      - form: value
    default:
      - { value: false }

  - name: MESOS_CNI
    summary: CNI network of the containers
    type: string
    environment: MESOS_CNI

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
          - "m3scluster/m3s: init.go"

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
          - "m3scluster/m3s: init.go"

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

  - name: RECONCILE_WAIT
    summary: Time between reconciliations with the masters
    type: string
    environment: RECONCILE_WAIT
    pattern: ^(\d+(\.\d+)?(ns|us|ms|s|m|h))+$
    expects: a duration such as "15s" or "5m"
    default:
      - { value: 10m }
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
          - "m3scluster/m3s: app.go"

  - name: REDIS_PASSWORD
    summary: Password for Redis
    type: string
    environment: REDIS_PASSWORD
    sensitive: true

  - name: REDIS_SERVER
    summary: Redis server that stores the state
    type: string
    environment: REDIS_SERVER
    pattern: ^\S+:\d+$
    expects: host:port
    default:
      - { value: 127.0.0.1:6379 }

  - name: REFUSE_OFFERS
    summary: Number of seconds before a declined offer is repeated
    type: number
    zero: allows the masters to repeat declined offers immediately
    environment: REFUSE_OFFERS
    default:
      - { value: 60 }

  - name: RESTRICT_DISK_ALLOCATION
    summary: Enforce the disk limits
    type: boolean
    environment: RESTRICT_DISK_ALLOCATION
    form:
      - form: value
    since: 0.6.0
    default:
      - { value: false }

  - name: REVIVE_WAIT
    summary: Time before offers are requested again
    type: string
    environment: REVIVE_WAIT
    pattern: ^(\d+(\.\d+)?(ns|us|ms|s|m|h))+$
    expects: a duration such as "15s" or "5m"
    default:
      - { value: 1m }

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
        - "m3scluster/m3s@v0.6.0: scheduler/scheduler.go (Subscribe)"
    notes:
      - text: M3s verifies the masters' certificate only when it subscribes. Its other calls to them skip the verification.
        sources:
          - "m3scluster/m3s@v0.6.0: mesos/mesos.go"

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
          - "m3scluster/m3s: app.go"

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
          - "m3scluster/m3s: app.go"

  - name: TZ
    summary: Time zone of the containers
    type: string
    environment: TZ
    default:
      - { value: Etc/UTC }

  - name: VOLUME_DRIVER
    summary: Docker volume driver
    type: string
    environment: VOLUME_DRIVER
    default:
      - { value: local }

  - name: VOLUME_DS
    summary: Volume of the datastore
    type: string
    environment: VOLUME_DS
    default:
      - { value: /data/k3s/datastore }

  - name: VOLUME_K3S_SERVER
    summary: Volume of K3s servers
    type: string
    environment: VOLUME_K3S_SERVER
    default:
      - { value: /data/k3s/server }

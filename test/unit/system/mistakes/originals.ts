// Valid cluster files with every kind of declaration, section and value.

export const context = { environment: { PASSWORD: "correct horse" } };

export const originals: Readonly<Record<string, string>> = {
  zookeeper: `cluster prod {
  os = debian12  firewall = nftables  install = true
  certificates { validity = 180d  renew_before = 30d  names = ["zk.example.com"] }
  ssh { user = deploy  sudo = true  jump = "ops@bastion:2222"  port = 2200 }
}
let data = "/srv/zookeeper"
node zk1 at 10.0.0.11 { rack = r1  os = debian13  init = systemd }
node zk2 at 10.0.0.12 { rack = r2 }
node zk3 at 10.0.0.13 { rack = r3 }
node zk4 at zk4.example.com { rack = r1  source_addresses = [10.0.1.14] }
group voters = zk* except zk4
ensemble main on voters {
  packaging = tarball  version = 3.9.5  user = zookeeper  metrics = true
  ids = { zk1: 11, zk2: 12 }
  observers = zk4
  dataDir = "\${data}/data"
  dataLogDir = /mnt/ssd/zookeeper
  tickTime = 2000  initLimit = 20s  maxSessionTimeout = 60000  maxClientCnxns = 200
  jute.maxbuffer = 4MB  autopurge.purgeInterval = 12h
  4lw.commands.whitelist = [srvr, mntr, ruok, conf]
  users { kafka = secret("env:PASSWORD") }
  jvm { heap = 2GB  options = ["-XX:+UseG1GC", "-Dzookeeper.forceSync=yes", "-Duser.timezone=UTC"] }
  environment { JMXLOCALONLY = true  TZ = UTC }
  service {
    restart = on-failure  restart_delay = 10s  stop_timeout = 2min  open_files = 65536
    After = [consul.service, chrony.service]  ReadWritePaths = "/srv/extra/disk"  MemoryMax = 4GB
  }
  backup { to = "/backup/zookeeper"  every = 6h  keep = 28 }
  on zk3 { snapCount = 50000 }
}
client kafka at 10.30.0.0/24 { zk = main/kafka  version = 3.9  session_timeout = 18s }
client prometheus at 10.9.0.15
`,
  mesos: `cluster jobs { os = debian12  cgroups = v1  versions { mesos = 1.11.0  marathon = 1.11.24 } }
node m[1..3] at 10.0.0.[11..13]
node a[1..2] at 10.0.1.[21..22] { zone = east }
node gpu at 10.0.1.31 { zone = west }
ensemble main on m[1..3]
masters on m[1..3] {
  zk = main/mesos  cluster = jobs  work_dir = "/var/lib/mesos"  offer_timeout = 90s  registry_max_agent_age = 90d
  authenticate_frameworks = true
  credentials = [{ principal: marathon, secret: secret("env:PASSWORD") }]
}
agents on a[1..2] {
  containerizers = [docker, mesos]  gc_delay = 60d  executor_registration_timeout = 5min  fetcher_cache_size = 4GB
  resources { cpus = 8  mem = 30GB  ports = [31000..32000] }
  attributes { zone = "\${node.zone}" }
  executor_environment_variables = { LANG: "C.UTF-8" }
}
agents large on gpu {
  hostname = gpu.example.com  advertise_ip = 10.0.1.31
  resources { cpus = 0.5  disk = 500GB  cpus(db) = 4 }
}
framework marathon on m[1..2] {
  http_port = 8081  failover_timeout = 7d  task_launch_timeout = 5min  mesos_role = db
  mesos_authentication = true  mesos_authentication_principal = marathon
  mesos_authentication_secret = secret("env:PASSWORD")
}
`,
};

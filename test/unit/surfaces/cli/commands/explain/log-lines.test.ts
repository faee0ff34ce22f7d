// Log lines as users paste them. Lines from the supported daemons have an explanation, and all others have none.
import { expect, test } from "vitest";
import { messagesLike } from "../../../../../../src/surfaces/cli/commands/explain/log-messages.ts";
import { temporaryFolder } from "../../../../../helpers/folder.ts";
import { mesosc } from "../../../../../helpers/cli.ts";
import { validCluster } from "../../cluster-files.ts";
import { linkedBuiltinTargets } from "../../../../../../src/compiler/workspace/workspace.ts";

const daemons = [...linkedBuiltinTargets().daemons.values()];

test.each([
  ["java.lang.OutOfMemoryError: Java heap space", "Java heap space"],
  [
    "kafka.common.InconsistentClusterIdException: The Cluster ID a doesn't match stored clusterId Some(b) in meta.properties.",
    "InconsistentClusterIdException",
  ],
  [
    "java.lang.RuntimeException: Invalid cluster.id in: /data/meta.properties. Expected a1, but read b2",
    "Invalid cluster.id",
  ],
  ["ZooKeeperClientTimeoutException", "Timed out waiting for connection"],
  ["Timed out waiting for connection while in state: CONNECTING", "ZooKeeperClientTimeoutException"],
  [
    "2026-12-11 09:12:44,101 [myid:2] - WARN  [NIOServerCxn.Factory:0.0.0.0/0.0.0.0:2181:NIOServerCnxnFactory@211] - Too many connections from /10.1.4.17 - max is 60",
    "Too many connections from … - max is …",
  ],
  ["java.io.IOException: Packet len 4935980 is out of range!", "Packet len … is out of range!"],
  [
    "org.apache.zookeeper.server.persistence.FileTxnSnapLog$SnapDirContentCheckException: Snapshot directory has log files. Check if dataLogDir and dataDir configuration is correct.",
    "Snapshot directory has log files",
  ],
  [
    "2026-11-02 02:10:33,918 [myid:1] - WARN  [SyncThread:1:FileTxnLog@398] - fsync-ing the write ahead log in SyncThread:1 took 4312ms which will adversely effect operation latency.File size is 67108880 bytes. See the ZooKeeper troubleshooting guide",
    "fsync-ing the write ahead log in … took … which will adverse",
  ],
  [
    "javax.net.ssl.SSLHandshakeException: java.security.cert.CertificateException: Failed to verify both host address and host name",
    "Failed to verify both host address and host name",
  ],
  ["javax.net.ssl.SSLException: SSL peer shut down incorrectly", "SSL peer shut down incorrectly"],
  [
    "java.io.IOException: DerInputStream.getLength(): algid parse error, not a sequence",
    "algid parse error, not a sequence",
  ],
  [
    "org.apache.zookeeper.KeeperException$NoAuthException: KeeperErrorCode = NoAuth for /config/topics",
    "KeeperErrorCode = NoAuth for …",
  ],
  ["KeeperErrorCode = NoAuth for /brokers", "KeeperErrorCode = NoAuth for …"],
  ["Executor did not register within 1mins", "Executor did not register within …"],
  [
    "I1102 12:00:01.123456 1234 slave.cpp:7606] Terminating executor 'app.1234' of framework 5a6e-0000 because it did not register within 1mins",
    "Terminating executor … because it did not register within …",
  ],
  [
    "2026-11-02 10:00:00,001 - ERROR [main:QuorumPeerMain@98] - Invalid config, exiting abnormally",
    "Invalid config, exiting abnormally",
  ],
  ["Invalid config, exiting abnormally", "Invalid config, exiting abnormally"],
  [
    "java.io.FileNotFoundException: /var/lib/zookeeper/version-2/acceptedEpoch.tmp (Permission denied)",
    "acceptedEpoch.tmp (Permission denied)",
  ],
  [
    "org.apache.zookeeper.common.X509Exception$SSLContextException: Failed to create KeyManager",
    "Failed to create KeyManager",
  ],
  ["Framework has been removed", "Framework has been removed"],
  [
    "[2026-12-01 10:00:12,345] WARN  Error: Framework has been removed (mesosphere.marathon.MarathonScheduler)",
    "Framework has been removed",
  ],
  [
    "2016-03-01 14:22:01,001 [myid:] - INFO  [main-SendThread(10.0.0.1:2181):ClientCnxn$SendThread@975] - Opening socket connection to server 10.0.0.1/10.0.0.1:2181. Will not attempt to authenticate using SASL (unknown error)",
    "Will not attempt to authenticate using SASL …",
  ],
  [
    "2020-01-02 10:00:00,000 [myid:3] - INFO  [QuorumPeer[myid=3]/0:0:0:0:0:0:0:0:2181:FastLeaderElection@849] - Notification time out: 51200",
    "Notification time out: …",
  ],
  ["java.io.IOException: ZooKeeperServer not running", "ZooKeeperServer not running"],
  ["Error contacting service. It is probably not running.", "Error contacting service. It is probably not running."],
  [
    "E1102 slave.cpp:123] Failed to create a containerizer: Could not create DockerContainerizer: Failed to create docker: Timed out getting docker version",
    "Timed out getting docker version",
  ],
  [
    "F1102 10:12:13.000001 77 master.cpp:1700] Recovery failed: Failed to recover registrar: Failed to perform fetch within 1mins",
    "Failed to perform fetch within …",
  ],
  [
    "App is locked by one or more deployments. Override with the option '?force=true'. View details at '/v2/deployments/<DEPLOYMENT_ID>'.",
    "App is locked by one or more deployments. Override with the ",
  ],
  [
    "Client session timed out, have not heard from server in 26677ms for sessionid 0x15d2c3, closing socket connection and attempting reconnect",
    "Client session timed out, have not heard from server in … fo",
  ],
  [
    "WARN Session 0x0 for server null, unexpected error, closing socket connection and attempting reconnect (org.apache.zookeeper.ClientCnxn)",
    "unexpected error, closing socket connection and attempting r",
  ],
  [
    "Refusing session request for client /10.0.0.4:4221 as it has seen zxid 0x1700000b1c our last zxid is 0x160000 client must try another server",
    "Refusing session request for client … as it has seen zxid … ",
  ],
  [
    "ERROR Memory limit exceeded: Requested: 160MB Maximum Used: 160MB",
    "Memory limit exceeded: Requested: … Maximum Used: …",
  ],
  ["java.lang.RuntimeException: Unable to run quorum server", "Unable to run quorum server"],
  ["zookeeper | Caused by: java.lang.IllegalArgumentException: myid file is missing", "…myid file is missing"],
  [
    "2026-11-02 10:00:00,123 [myid:1] - WARN  [WorkerSender[myid=1]:QuorumCnxManager@584] - Cannot open channel to 3 at election address zk3.example.org/192.0.2.13:3888",
    "Cannot open channel to …",
  ],
  [
    "2025-01-08 07:12:01,734 [myid:1] - WARN  [NIOServerCxn.Factory:0.0.0.0/0.0.0.0:2181:NIOServerCnxn@368] - caught end of stream exception EndOfStreamException: Unable to read additional data from client sessionid 0x0, likely client has closed socket",
    "Unable to read additional data from client sessionid …, like",
  ],
  [
    "Oct 12 03:11:09 zk1 zookeeper[812]: java.io.IOException: No snapshot found, but there are log entries. Something is broken!",
    "No snapshot found, but there are log entries …",
  ],
  [
    "zk1 | 2026-11-02 10:00:00,001 [myid:] - ERROR [main:QuorumPeerMain@98] - Invalid config, exiting abnormally",
    "Invalid config, exiting abnormally",
  ],
  [
    "E1102 10:12:13.000001 77 slave.cpp:1050] EXIT with status 1: Failed to perform recovery: Incompatible agent info detected.",
    "Incompatible agent info detected",
  ],
  [
    "I1102 12:00:01 1234 slave.cpp:1039] Agent asked to shut down by master@10.1.1.1:5050 because 'Agent attempted to reregister with different IP / hostname'",
    "Agent attempted to reregister with different IP / hostname",
  ],
  [
    "W1102 12:00:01.111111 99 master.cpp:6239] Refusing registration of agent at slave(1)@10.1.2.3:5051 because it is not authenticated",
    "Refusing registration of … at … because it is not aut",
  ],
  [
    "Failed to get docker version: Failed to execute 'docker -H unix:///var/run/docker.sock --version': exited with status 127",
    "Failed to get docker version: …",
  ],
  [
    "[2018-04-05 12:00:00,000] INFO  Waiting for consistent leadership state. Are we leader?: false, leader: Some(10.0.0.1:8080) (mesosphere.marathon.api.LeaderProxyFilter:qtp-42)",
    "Waiting for consistent leadership state. Are we leader?: …, ",
  ],
  [
    "2020-06-06 06:06:06,006 [myid:3] - ERROR [main:QuorumPeer@698] - Unable to load database on disk",
    "Unable to load database on disk",
  ],
  [
    "java.io.IOException: The current epoch, 5, is older than the last zxid, 25769803776",
    "The current epoch, …, is older than the last zxid, …",
  ],
  [
    "Refused session: org.apache.zookeeper.KeeperException$SessionExpiredException: KeeperErrorCode = Session expired for /brokers/ids/1",
    "KeeperErrorCode = Session expired for …",
  ],
  [
    "2021-03-03 [myid:2] WARN [NIOWorkerThread-3:NIOServerCnxn@371] - Unexpected exception EndOfStreamException: Unable to read additional data from client, it probably closed the socket: address = /127.0.0.1:45012, session = 0x0",
    "Unable to read additional data from client, it probably clos",
  ],
  [
    "javax.security.auth.login.LoginException: No JAAS configuration section named 'Client' was found in specified JAAS configuration file: '/etc/kafka/jaas.conf'.",
    "No JAAS configuration section named '…' was found",
  ],
  ["stat is not executed because it is not in the whitelist.", "… is not executed because it is not in the whitelist."],
  [
    "This ZooKeeper instance is not currently serving requests",
    "This ZooKeeper instance is not currently serving requests",
  ],
  ["java.io.IOException: Unreasonable length = 1048626", "Unreasonable length = …"],
  [
    "io.netty.handler.codec.DecoderException: Unsuccessful handshake with session 0x0",
    "Unsuccessful handshake with session …",
  ],
  [
    "2022-08-08 ERROR [SyncThread:2:ZooKeeperCriticalThread@49] - Severe unrecoverable error, from thread : SyncThread:2",
    "Severe unrecoverable error, …",
  ],
  [
    "F0304 05:06:07.891011 12 master.cpp:1521] Lost leadership... committing suicide!",
    "Lost leadership... committing suicide!",
  ],
  ["marathon[3312]: [error] Lost leadership; crashing", "Lost leadership; crashing"],
  ["docker pull timed out? Executor did not register within 1mins", "Executor did not register within …"],
])("%s", (line, message) => {
  expect(messagesLike(line, daemons)[0]?.facts.text).toContain(message);
});

test.each([
  "nginx: [emerg] bind() to 0.0.0.0:80 failed (98: Address already in use)",
  "2026/11/02 10:00:00 [error] 1234#0: *5 connect() failed (111: Connection refused) while connecting to upstream, client: 10.0.0.9",
  'FATAL:  password authentication failed for user "postgres"',
  "ERROR:  deadlock detected",
  "2026-11-02T10:00:00.123456Z 0 [ERROR] [MY-010119] [Server] Aborting",
  "ERROR 1045 (28000): Access denied for user 'root'@'localhost' (using password: YES)",
  "[2026-11-02 10:00:00,123] ERROR [KafkaServer id=1] Fatal error during KafkaServer startup. Prepare to shutdown (kafka.server.KafkaServer)",
  "org.apache.kafka.common.errors.TimeoutException: Topic orders not present in metadata after 60000 ms.",
  "org.apache.kafka.common.KafkaException: Socket server failed to bind to 0.0.0.0:9092: Address already in use.",
  "java.lang.NullPointerException",
  'Exception in thread "main" java.lang.UnsupportedClassVersionError: com/example/Main has been compiled by a more recent version of the Java Runtime',
  "[1]: bootstrap checks failed: max virtual memory areas vm.max_map_count [65530] is too low, increase to at least [262144]",
  "org.elasticsearch.discovery.MasterNotDiscoveredException: null",
  "sshd[1234]: Failed password for invalid user admin from 203.0.113.5 port 51234 ssh2",
  "kernel: Out of memory: Killed process 1234 (java) total-vm:4123456kB",
  "systemd[1]: Failed to start LSB: Bring up/down networking.",
  "Job for docker.service failed because the control process exited with error code.",
  "docker: Error response from daemon: driver failed programming external connectivity on endpoint web: Bind for 0.0.0.0:80 failed: port is already allocated.",
  "Cannot connect to the Docker daemon at unix:///var/run/docker.sock. Is the docker daemon running?",
  "Error response from daemon: pull access denied for foo, repository does not exist or may require 'docker login'",
  "MISCONF Redis is configured to save RDB snapshots, but it is currently not able to persist on disk.",
  "Could not connect to Redis at 127.0.0.1:6379: Connection refused",
  "npm ERR! code ENOENT",
  "Error: listen EADDRINUSE: address already in use :::3000",
  "TypeError: Cannot read properties of undefined (reading 'map')",
  "fatal: not a git repository (or any of the parent directories): .git",
  "error: failed to push some refs to 'git@example.com:foo.git'",
  "E: Could not get lock /var/lib/dpkg/lock-frontend. It is held by process 1234 (apt)",
  "mount: /mnt: wrong fs type, bad option, bad superblock on /dev/sdb1, missing codepage or helper program, or other error.",
  "curl: (7) Failed to connect to localhost port 8080: Connection refused",
  "ssh: connect to host 192.0.2.1 port 22: No route to host",
  "x509: certificate signed by unknown authority",
  "The connection to the server localhost:8080 was refused - did you specify the right host or port?",
  "etcdserver: request timed out",
  "consul: No cluster leader",
  "Traceback (most recent call last): ModuleNotFoundError: No module named 'yaml'",
  "psycopg2.OperationalError: could not connect to server: Connection refused",
  "AH00558: httpd: Could not reliably determine the server's fully qualified domain name",
  "[ERROR] Failed to execute goal org.apache.maven.plugins:maven-compiler-plugin:3.8.1:compile",
  "rabbit@node1: unable to connect to epmd (port 4369) on node1: nxdomain",
  "Segmentation fault (core dumped)",
  "haproxy: [ALERT] Starting proxy web: cannot bind socket [0.0.0.0:80]",
  "WARNING: The requested image's platform (linux/amd64) does not match the detected host platform",
  "Job <api> killed: exceeded its memory limit",
  "ERROR org.apache.solr.core.CoreContainer Error creating core",
  "hbase: org.apache.hadoop.hbase.PleaseHoldException: Master is initializing",
  "vault: Error checking seal status: connection refused",
  "bash: line 1: foo: command not found",
  "2026-11-02 10:00:00 INFO  [main] org.apache.solr.core.SolrCore Closing searcher",
  "java.net.ConnectException: Connection refused (Connection refused)",
  "Caused by: java.net.SocketTimeoutException: connect timed out",
  "ERROR Exception while loading configuration file /etc/app/config.yml: file is missing",
  '[error] 13: *1 open() "/usr/share/nginx/html/favicon.ico" failed (2: No such file or directory)',
  "Error: connect ECONNREFUSED 127.0.0.1:5432",
  'failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: exec: "foo": executable file not found in $PATH',
  "Error creating bean with name 'dataSource': Failed to determine a suitable driver class",
  "I1102 10:00:00.000001 1 server.go:123] Serving securely on 127.0.0.1:10250",
  'E1102 10:00:00.000001 1 kubelet.go:2855] "Error getting node" err="node \\"n1\\" not found"',
  "Unable to attach or mount volumes: timed out waiting for the condition",
  "Could not open requested socket for listening",
  "Too many open files",
  'too many connections for role "app"',
  "FATAL: sorry, too many clients already",
  "Host '10.0.0.1' is blocked because of many connection errors; unblock with 'mysqladmin flush-hosts'",
  "Terminating process 123 because it did not respond within 30 seconds",
  "The server is running low on memory",
  "Authentication failed",
  "Permission denied (publickey).",
  "Invalid configuration",
  "configuration file is missing",
  "Session expired. Please log in again.",
  "Failed to connect to the master",
  "Connection lost",
  "connection timed out",
  "leader election lost",
  "invalid value for flag",
  "file not found",
  "The certificate has expired",
  "Failed to start the service.",
  "user not found",
])("a line from other software has no explanation: %s", (line) => {
  const found = messagesLike(line, daemons, linkedBuiltinTargets().clients.values());
  expect(found.map(({ facts }) => facts.text)).toEqual([]);
});

test.each([
  "WARN Cannot open channel to 2 at election address /10.0.0.12:3888 (org.apache.zookeeper.server.quorum.QuorumCnxManager)",
  "Too many connections from /10.0.0.5 - max is 60",
])("%s matches only the message that it contains verbatim", (line) => {
  expect(new Set(messagesLike(line, daemons).map(({ facts }) => facts.text)).size).toBe(1);
});

test("if several daemons print a line, the ones in the cluster file come first", async () => {
  const folder = temporaryFolder({ "c.mesos": validCluster });
  const { results } = await mesosc(["explain", "java.net.BindException: Address already in use"], { folder });
  expect(results).toMatch(/^ZooKeeper:[^]*Marathon/);
});

test.each([
  'Caused by: java.lang.reflect.InaccessibleObjectException: Unable to make protected final java.lang.Class java.lang.ClassLoader.defineClass(java.lang.String,byte[],int,int,java.security.ProtectionDomain) throws java.lang.ClassFormatError accessible: module java.base does not "opens java.lang" to unnamed module @5e265ba4',
  "Caused by: java.lang.ClassNotFoundException: javax.xml.bind.JAXBContext",
  "java.lang.NoClassDefFoundError: javax/xml/bind/JAXBContext",
])("a framework on a Java that is too new: %s", async (line) => {
  const { results } = await mesosc(["explain", line], { folder: temporaryFolder() });
  expect(results).toMatch(/^Chronos:[^]*jvm \{ home[^]*^Marathon:[^]*explain java-unsupported/m);
});

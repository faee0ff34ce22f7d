// Installs and runs real ZooKeeper clients. Their own configuration here contains nothing that `client-config` prints.
import { createHash } from "node:crypto";
import { mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { run } from "../../../helpers/installed.ts";
import { downloadFailed } from "../../../helpers/needs.ts";

export interface Product {
  readonly name: string;
  /** Returns the directory of the installation, or undefined if it failed. */
  install(): string | undefined;
  /**
   * A Bash script that succeeds once the product has written to ZooKeeper. It runs in the directory with the printed
   * files, with the installation in `$home`. `await PATTERN` waits for a line in `log`, unless the last job exits first.
   */
  readonly script: string;
  /** A znode that the product creates, relative to its path. */
  readonly znode: string;
  /** The znodes that the product leaves writable on purpose. */
  readonly open?: readonly string[];
}

const cache = join(import.meta.dirname, "../../../../node_modules/.cache/clients");

/** Runs a command that installs into `$1`, once for each content of the command and of the file `$2`. */
export function installed(name: string, command: string, file?: string): string | undefined {
  const input = file === undefined ? "/dev/null" : join(import.meta.dirname, file);
  const digest = createHash("sha256").update(command).update(readFileSync(input)).digest("hex");
  const home = join(cache, `${name}-${digest.slice(0, 8)}`);
  mkdirSync(cache, { recursive: true });
  const script = `for attempt in 1 2 3; do
  [ -e "$1/complete" ] || { rm -rf "$1" && ${command} && touch "$1/complete"; }
done`;
  const { status, stdout, stderr } = run("flock", [`${home}.lock`, "sh", "-c", script, "sh", home, input]);
  if (status === 0) return home;
  downloadFailed(`${name} (${(stdout + stderr).trim().slice(-300)})`);
  return undefined;
}

/** Installs a program from conda-forge, into `bin` in the returned directory. */
export function fromConda(name: string, version: string): string | undefined {
  return installed(name, `micromamba create --yes --quiet --prefix "$1" -c conda-forge ${name}=${version}`);
}

const pip = '/usr/bin/python3 -m venv "$1" && "$1/bin/pip" install --quiet --no-compile --no-deps';
export const maven = `MAVEN_OPTS=-XX:TieredStopAtLevel=1 mvn --batch-mode --quiet --file "$2" -DoutputDirectory="$1" \
org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy-dependencies`;

export const kafka: Product = {
  name: "kafka",
  install: () => installed("kafka", maven, "kafka.pom.xml"),
  script: `printf '%s\\n' broker.id=1 log.dirs=data listeners=PLAINTEXT://127.0.0.1:9092 log.cleaner.enable=false >>server.properties
[ ! -e environment ] || . ./environment
java -Xmx192m $KAFKA_OPTS -cp "$home/*" kafka.Kafka server.properties >log 2>&1 &
await 'KafkaServer id=1] started'`,
  znode: "/brokers/ids/1",
  // For consumers from before Kafka 0.9.
  open: ["/consumers"],
};

export const patroni: Product = {
  name: "patroni",
  install: () => installed("patroni", `${pip} --requirement "$2"`, "requirements.txt"),
  // A replica registers and then waits for a leader, which needs no PostgreSQL. On a busy machine, Patroni can exceed
  // its fixed timeout for the first connection, and exits.
  script: `cat >>patroni.yml <<END
scope: db
name: one
restapi: { listen: "127.0.0.1:8008", connect_address: "10.76.0.254:8008" }
postgresql: { listen: "127.0.0.1:5432", data_dir: data, pgpass: pgpass, authentication: { replication: { username: r } } }
tags: { nofailover: true }
END
for attempt in 1 2 3; do
  "$home/bin/patroni" patroni.yml >log 2>&1 &
  await 'waiting for leader to bootstrap' && exit
done
exit 1`,
  znode: "/db/members/one",
};

export const solr: Product = {
  name: "solr",
  install: () =>
    installed("solr", 'micromamba create --yes --quiet --prefix "$1" -c conda-forge --no-deps apache-solr=9.10.1'),
  script: `cp -a "$home/libexec/apache-solr" solr
[ ! -e server/etc/security.policy ] || cat server/etc/security.policy >>solr/server/etc/security.policy
cat solr.in.sh >>solr/bin/solr.in.sh
export SOLR_HEAP=256m SOLR_HOST=127.0.0.1 GC_TUNE=-XX:+UseSerialGC
solr/bin/solr start -f --force >log 2>&1 &
await 'Server Started'
curl --silent --fail-with-body 'http://127.0.0.1:8983/solr/admin/collections?action=CREATE&name=a&numShards=1&createNodeSet=EMPTY'
solr/bin/solr zk ls /collections/a | grep state.json`,
  znode: "/collections/a/state.json",
};

/** chDB is ClickHouse's own build of its engine as a library. */
export const clickhouse: Product = {
  name: "clickhouse",
  install: () => installed("clickhouse", `${pip} chdb-core==26.11.1`),
  // ZooKeeper 3.8.0's Netty server can answer an early `addauth` before the connect request, which ends the connection.
  script: `config=/etc/clickhouse-server/config.d/zookeeper.xml
{ sed -n '/run in zkCli.sh/,/-->/s/^  //p' $config; echo quit; } | sh ../zkcli.sh -waitforconnection
"$home/bin/python" - >log 2>&1 <<END
import os, chdb
connection = chdb.connect("data?config-file=$config")
connection.query("CREATE TABLE t (x Int8) ENGINE = ReplicatedMergeTree('/t', 'one') ORDER BY x")
os._exit(0)
END`,
  znode: "/t/replicas/one",
};

// Compiles the walkthrough's cluster into out/, or into the given directory, and shows what mesosc derived.
import { spawnSync } from "node:child_process";
import { join } from "node:path";

const root = join(import.meta.dirname, "..");
const cluster = "fixtures/walkthrough/cluster.mesos";
const [output = "out/"] = process.argv.slice(2);

function mesosc(...words: readonly string[]): void {
  console.log(`$ mesosc ${words.join(" ")}`);
  const { status } = spawnSync(process.execPath, ["dist/mesosc.js", ...words], { cwd: root, stdio: "inherit" });
  if (status !== 0) process.exit(status ?? 1);
}

mesosc("compile", cluster, "-o", output);

console.log("\nmesosc derived the server IDs, the quorum and the ZooKeeper URL:\n");
const ids = ["master1", "master2", "master3"].map((node) => `${node}:conf/myid`);
for (const file of [...ids, "master1:quorum", "slave1:/etc/mesos/zk"]) mesosc("why", file, cluster);

console.log(`
Open: ${join(output, "master1/etc/zookeeper/conf/zoo.cfg")}
Try:  node dist/mesosc.js why master1:zoo.cfg ${cluster}

The example is a cluster of 2015, which isn't safe to deploy today, as the
notices above explain. To start your own cluster, run
\`mesosc init -o cluster.mesos\`.`);

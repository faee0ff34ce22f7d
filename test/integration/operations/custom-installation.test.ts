// A real ZooKeeper server that was started by hand from an unknown layout restarts with the same command after an import.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { mesosc } from "../../helpers/cli.ts";
import { temporaryFolder } from "../../helpers/folder.ts";
import { quickJava } from "../../helpers/java.ts";
import { lacks } from "../../helpers/needs.ts";
import { withPrivateMounts } from "../private-mounts.ts";

const jar = "/usr/share/java/zookeeper.jar";
const canRun = !lacks("namespaces", "dash", "java", "iproute2", "zookeeper");

const home = "/srv/pulsar";
const options = [...quickJava.split(" "), "-XX:OnOutOfMemoryError=kill -9 %p", "-Dpulsar.log.dir=logs"];

/** Runs `start` in a private network, waits for the server, records its command and directory, and runs `then`. */
function withServer(folder: string, start: string, then: string): readonly string[] {
  const script = `ip link set lo up
    rm -rf /etc/zookeeper /etc/init.d/zookeeper /etc/rc?.d/*zookeeper /etc/systemd/system/*/zookeeper*
    mkdir -p ${home}/lib ${home}/conf && ln -s ${jar} ${home}/lib/server.jar
    ${start} >${folder}/log 2>&1 &
    # A server that is still starting can leave a request unanswered.
    until (exec 3<>/dev/tcp/127.0.0.1/2181 && printf srvr >&3 && timeout 5 grep -q Mode: <&3) 2>/dev/null; do
      kill -0 $!
      sleep 0.1
    done
    { readlink /proc/$!/exe /proc/$!/cwd && tr '\\0' '\\n' </proc/$!/cmdline; } >${folder}/command
    ${then}`;
  const quoted = `'${script.replaceAll("'", String.raw`'\''`)}'`;
  const result = withPrivateMounts(`exec unshare --net bash -ec ${quoted}`);
  expect(result, readFileSync(join(folder, "log"), "utf8")).toEqual({ status: 0, stdout: "", stderr: "" });
  return readFileSync(join(folder, "command"), "utf8").trimEnd().split("\n");
}

test.skipIf(!canRun)("the generated service runs the same Java, class path and options on the same data", async () => {
  const folder = temporaryFolder({
    "collect.sh": (await mesosc(["import", "--collector"])).results,
    "zookeeper.conf": "dataDir=data/zookeeper\nclientPort=2181\nadmin.enableServer=false\n",
  });
  const main = "org.apache.zookeeper.server.quorum.QuorumPeerMain";
  const words = [...options, "-cp", `${home}/conf:${home}/lib/*`, main, "conf/zookeeper.conf"].map(
    (word) => `"${word}"`,
  );
  const before = withServer(
    folder,
    `cp ${folder}/zookeeper.conf ${home}/conf; cd ${home}; env -i PATH=/usr/bin java ${words.join(" ")}`,
    `sh ${folder}/collect.sh >${folder}/z1.tar`,
  );

  await mesosc(["import", "z1.tar", "-o", "cluster.mesos"], { folder });
  expect(readFileSync(join(folder, "cluster.mesos"), "utf8")).toMatch(/packaging += custom/);
  const compiled = await mesosc(["compile", "cluster.mesos", "-o", "out"], { folder });
  expect(compiled.exitCode, compiled.messages).toBe(0);

  const after = withServer(
    folder,
    `cp -r ${folder}/out/z1/etc/mesosc /etc; env -i PATH=/usr/bin /etc/mesosc/zookeeper/start`,
    `test -d ${home}/data/zookeeper/version-2`,
  );
  // If the host's default Java is another one, the service starts the same executable by its full path.
  expect(["java", before[0]]).toContain(after[2]);
  expect(after.toSpliced(2, 1)).toEqual(before.toSpliced(2, 1).with(-1, "/etc/mesosc/zookeeper/conf/zoo.cfg"));
});

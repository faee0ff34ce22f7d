// Failover DIRECTORY FAILOVERS [SETTING...]: starts three servers on loopback with the data that WriteData wrote to DIRECTORY.
// It then stops the leader FAILOVERS times, and prints how long writes were interrupted, and how long the server took to return.
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.apache.zookeeper.ZooKeeper;

public class Failover {
  static final int SERVERS = 3;
  static final long PATIENCE_SECONDS = Long.getLong("patience", 120);
  static final Process[] servers = new Process[SERVERS];
  static Path directory;

  public static void main(String[] words) throws Exception {
    directory = Files.createTempDirectory(Path.of(words[0]), "servers");
    Runtime.getRuntime().addShutdownHook(new Thread(() -> ProcessHandle.current().children().forEach(ProcessHandle::destroyForcibly)));
    for (int id = 0; id < SERVERS; id++) {
      configure(id, Path.of(words[0], "version-2", "snapshot.0"), List.of(words).subList(2, words.length));
      start(id);
    }
    report("all servers started", () -> !mode(0).isEmpty() && !mode(1).isEmpty() && !mode(2).isEmpty() && commitsWrite());
    for (int round = 0; round < Integer.parseInt(words[1]); round++) {
      int stopped = leader();
      servers[stopped].destroy();
      report("failover", () -> leader() != stopped && commitsWrite());
      servers[stopped].waitFor();
      start(stopped);
      report("return", () -> mode(stopped).equals("follower"));
    }
    System.exit(0);
  }

  static void configure(int id, Path snapshot, List<String> settings) throws IOException {
    Path data = Files.createDirectories(directory.resolve(id + "/version-2"));
    Files.copy(snapshot, data.resolve("snapshot.0"));
    Files.writeString(data.resolveSibling("myid"), id + "\n");
    List<String> lines = new ArrayList<>(List.of("tickTime=2000", "initLimit=10", "syncLimit=5", "admin.enableServer=false"));
    lines.addAll(List.of("dataDir=" + data.getParent(), "clientPortAddress=127.0.0.1", "clientPort=" + (2181 + id)));
    for (int peer = 0; peer < SERVERS; peer++) lines.add("server." + peer + "=127.0.0.1:" + (2888 + peer) + ":" + (3888 + peer));
    lines.addAll(settings);
    Files.write(data.resolveSibling("zoo.cfg"), lines);
  }

  static void start(int id) throws IOException {
    String main = "org.apache.zookeeper.server.quorum.QuorumPeerMain";
    String config = directory.resolve(id + "/zoo.cfg").toString();
    servers[id] = new ProcessBuilder("java", "-Xmx3g", "-Dorg.slf4j.simpleLogger.showDateTime=true", "-cp", System.getProperty("java.class.path"), main, config)
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.appendTo(directory.resolve(id + "/log").toFile()))
        .start();
  }

  static void report(String label, BooleanSupplier isDone) throws InterruptedException {
    long began = System.nanoTime();
    while (!isDone.getAsBoolean()) {
      if (System.nanoTime() - began > PATIENCE_SECONDS * 1e9) {
        System.out.printf("%s: not within %d s%n", label, PATIENCE_SECONDS);
        System.exit(1);
      }
      Thread.sleep(100);
    }
    System.out.printf("%s: %.1f s%n", label, (System.nanoTime() - began) / 1e9);
  }

  /** "leader" or "follower", or "" for a server that doesn't serve clients. */
  static String mode(int id) {
    try (Socket socket = new Socket("127.0.0.1", 2181 + id)) {
      socket.setSoTimeout(5000);
      socket.getOutputStream().write("srvr".getBytes());
      String reply = new String(socket.getInputStream().readAllBytes());
      return reply.lines().filter(line -> line.startsWith("Mode: ")).map(line -> line.substring(6)).findFirst().orElse("");
    } catch (IOException unreachable) {
      return "";
    }
  }

  static int leader() {
    for (int id = 0; id < SERVERS; id++) if (mode(id).equals("leader")) return id;
    return -1;
  }

  static boolean commitsWrite() {
    int id = leader();
    if (id < 0) return false;
    try (ZooKeeper client = new ZooKeeper("127.0.0.1:" + (2181 + id), 10000, event -> {})) {
      client.setData("/s0", new byte[1], -1);
      return true;
    } catch (Exception failed) {
      return false;
    }
  }
}

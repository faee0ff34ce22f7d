// Overload SERVERS heap|session: fills the servers' heap, or closes a session with 3 MB of ephemeral paths.
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;

public class Overload {
  public static void main(String[] words) throws Exception {
    ZooKeeper client = new ZooKeeper(words[0], 30_000, event -> {});
    if (words[1].equals("heap")) fillHeap(client);
    for (int index = 0; index < 30; index++) {
      client.create("/" + index + "x".repeat(100_000), new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
    }
    client.close();
  }

  /** Continues with the remaining servers after one has died, and then exits. */
  private static void fillHeap(ZooKeeper client) throws Exception {
    for (int attempt = 0; attempt < 70; attempt++) {
      try {
        client.create("/heap", new byte[900_000], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
      } catch (KeeperException lost) {
        Thread.sleep(500);
      }
    }
    System.exit(0);
  }
}

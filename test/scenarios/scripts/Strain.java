// Strain SERVERS KIND COUNT: an ordinary client that strains an ensemble. It prints "ready" once the strain is in place.
// COUNT is the number of connections for `pipeline`, of requests per second and server for `steady`, and the total for
// `children` and `watches`. `znodes` adds COUNT at a time, until a heap is full.
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.zookeeper.AsyncCallback.StringCallback;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.FourLetterWordMain;

public class Strain {
  private static final Pattern fullCollections = Pattern.compile("seconds_count.gc=\"G1 Old Generation\".\\t(\\d+)");

  public static void main(String[] words) throws Exception {
    String servers = words[0];
    int count = Integer.parseInt(words[2]);
    ZooKeeper client = connect(servers);
    String parent = client.create("/" + words[1], new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
    switch (words[1]) {
      case "pipeline" -> {
        String[] each = servers.split(",");
        for (int index = 0; index < count; index++) pipeline(connect(each[index % each.length]), parent);
      }
      case "steady" -> {
        for (String server : servers.split(",")) readAndWrite(connect(server), parent, count);
      }
      case "znodes" -> {
        for (int step = 0; !isHeapFull(servers); step++) storeData(client, parent + "/" + step + "-", count);
      }
      case "watches" -> {
        for (int step = 0; step < count / 1000; step++) leakWatches(client, parent + "/" + step, 1000);
      }
      case "children" -> {
        createChildren(client, parent, count);
        try {
          client.getChildren(parent, false);
          throw new IllegalStateException("the children can still be listed");
        } catch (KeeperException.ConnectionLossException expected) {
          // The client drops a response that exceeds its jute.maxbuffer.
        }
      }
      default -> throw new IllegalArgumentException(words[1]);
    }
    System.out.println("ready");
    Thread.sleep(Long.MAX_VALUE);
  }

  private static ZooKeeper connect(String servers) throws Exception {
    return new ZooKeeper(servers, 30_000, event -> {});
  }

  /** Stops short of an OutOfMemoryError, which would end the server. Requires the Prometheus provider. */
  private static boolean isHeapFull(String servers) throws Exception {
    for (String server : servers.split(",")) {
      Matcher collections = fullCollections.matcher(FourLetterWordMain.send4LetterWord(server, 2181, "mntr"));
      if (!collections.find()) throw new IllegalStateException(server + " doesn't count its full collections");
      if (Integer.parseInt(collections.group(1)) >= 10) return true;
    }
    return false;
  }

  /** Keeps 1,500 writes in flight. */
  private static void pipeline(ZooKeeper client, String path) {
    Semaphore slots = new Semaphore(1500);
    new Thread(() -> {
      while (true) {
        slots.acquireUninterruptibly();
        client.setData(path, new byte[100], -1, (code, name, context, stat) -> slots.release(), null);
      }
    }).start();
  }

  /** One request at a time, and every fifth is a write. */
  private static void readAndWrite(ZooKeeper client, String path, int perSecond) {
    new Thread(() -> {
      for (long index = 0; ; index++) {
        try {
          Thread.sleep(1000 / perSecond);
          if (index % 5 == 0) client.setData(path, new byte[100], -1);
          else client.getData(path, true, null);
        } catch (KeeperException | InterruptedException lost) {
          // The client reconnects by itself.
        }
      }
    }).start();
  }

  /** Each child adds 64 bytes to the list of children. */
  private static void createChildren(ZooKeeper client, String parent, int count) throws Exception {
    List<Op> batch = new ArrayList<>();
    for (int index = 1; index <= count; index++) {
      batch.add(Op.create("%s/%060d".formatted(parent, index), new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
      if (batch.size() < 500 && index < count) continue;
      client.multi(batch);
      batch.clear();
    }
  }

  /** A server also keeps its last 500 transactions. If these were large, later writes would free much of the heap. */
  private static void storeData(ZooKeeper client, String prefix, int count) throws Exception {
    CountDownLatch pending = new CountDownLatch(count);
    StringCallback done = (code, path, context, name) -> pending.countDown();
    for (int index = 0; index < count; index++) {
      client.create(prefix + index, new byte[2000], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT, done, null);
    }
    pending.await();
  }

  /** A watch on a znode that is never created stays until the connection closes. */
  private static void leakWatches(ZooKeeper client, String prefix, int count) throws Exception {
    CountDownLatch pending = new CountDownLatch(count);
    for (int index = 0; index < count; index++) {
      client.exists(prefix + "/" + index, true, (code, path, context, stat) -> pending.countDown(), null);
    }
    pending.await();
  }
}

// Loads snapshots and logs with ZooKeeper's own classes, for load.sh. `npm run generate` compiles it into load-class.generated.sh.
//
// Usage: LoadCheck FILES WORK VERSION ZXID stop|all [MARK...]
//
// It uses reflection, because the signatures differ between 3.4 and 3.9. It is one class for Java 7, so it has no lambdas.
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.File;
import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.zip.CRC32;

public class LoadCheck implements InvocationHandler {
  private static final String ZOOKEEPER = "org.apache.zookeeper.";
  private static final String PERSISTENCE = ZOOKEEPER + "server.persistence.";
  private static final int LOG_HEADER_BYTES = 16;

  private final File files;
  private final File work;
  private final String version;
  private final boolean stopsAtTarget;
  /** The zxids at which the tree's fingerprint is printed. */
  private final Set<Long> marks = new HashSet<>();
  private final TreeMap<Long, File> logs = new TreeMap<>();
  private long target;
  private String installed = "";
  private Object tree;
  private long position = -1;
  private long time;
  private long replayed;
  private long mismatch;
  private boolean hasFallenBack;
  /** The snapshot's zxid if the next transactions are in no log, until a digest shows that the snapshot includes them. */
  private long gap = -1;

  private LoadCheck(String[] words) {
    files = new File(words[0]);
    work = new File(words[1], "version-2");
    version = words[2];
    target = Long.decode(words[3]);
    stopsAtTarget = words[4].equals("stop");
    for (int index = 5; index < words.length; index++) marks.add(Long.decode(words[index]));
  }

  public static void main(String[] words) {
    LoadCheck check = new LoadCheck(words);
    try {
      check.load();
    } catch (Throwable thrown) {
      check.tree = null;
      check.explain(thrown instanceof InvocationTargetException ? thrown.getCause() : thrown);
    }
  }

  /** Like a server, it falls back to older snapshots. It offers one at a time, because ZooKeeper doesn't report its choice. */
  private void load() throws Exception {
    installed = String.valueOf(Class.forName(ZOOKEEPER + "Version").getMethod("getVersion").invoke(null)).replaceFirst("-.*", "");
    TreeMap<Long, File> snapshots = new TreeMap<>();
    Files.createDirectories(work.toPath());
    for (File file : files.listFiles()) {
      if (!file.canRead()) throw new FileNotFoundException(file.getName() + " can't be read by the service's user");
      (file.getName().startsWith("log.") ? logs : snapshots).put(Long.parseLong(file.getName().split("\\.")[1], 16), file);
    }
    // A crash can leave a log without a header. Newer servers delete it, and so does a restore.
    if (!logs.isEmpty() && logs.lastEntry().getValue().length() < LOG_HEADER_BYTES) logs.pollLastEntry();
    for (File log : logs.values()) link(log);
    for (Map.Entry<Long, File> snapshot : snapshots.descendingMap().entrySet()) {
      // The first zxid of an epoch isn't a transaction.
      if (counterOf(snapshot.getKey()) != 0) target = Math.max(target, snapshot.getKey());
      File link = link(snapshot.getValue());
      // If no snapshot looks complete, ZooKeeper may write a new one, which would follow the link.
      if (call(Class.forName(PERSISTENCE + "FileSnap").getConstructor(File.class).newInstance(work), "findMostRecentSnapshot") != null) {
        replay(snapshot.getKey());
      }
      Files.delete(link.toPath());
    }
    // Version 3.4 also starts if all snapshots are incomplete, but its purge task then deletes the logs before them.
    if (snapshots.isEmpty()) replay(0);
    position = -1;
    reject(snapshots.size() == 1 ? snapshots.firstEntry().getValue().getName() + " is unreadable" : "all snapshots are unreadable");
  }

  /** ZooKeeper can create and delete files while it loads, so it only gets links. */
  private File link(File file) throws IOException {
    return Files.createSymbolicLink(new File(work, file.getName()).toPath(), file.toPath()).toFile();
  }

  /** Returns only if the snapshot is unreadable. */
  private void replay(long snapshot) throws Exception {
    position = snapshot;
    Class<?> treeClass = Class.forName(ZOOKEEPER + "server.DataTree");
    Class<?> storeClass = Class.forName(PERSISTENCE + "FileTxnSnapLog");
    Class<?> listener = Class.forName(PERSISTENCE + "FileTxnSnapLog$PlayBackListener");
    // Like a server, it keeps the tree into which it has read a part of a newer snapshot.
    hasFallenBack = tree != null;
    if (!hasFallenBack) {
      tree = treeClass.getConstructor().newInstance();
      for (Method method : treeClass.getMethods()) {
        if (method.getName().equals("addDigestWatcher")) method.invoke(tree, proxy(method.getParameterTypes()[0]));
      }
    }
    Object store = storeClass.getConstructor(File.class, File.class).newInstance(work.getParentFile(), work.getParentFile());
    try {
      storeClass.getMethod("restore", treeClass, Map.class, listener).invoke(store, tree, new ConcurrentHashMap<>(), proxy(listener));
    } catch (InvocationTargetException thrown) {
      if (String.valueOf(thrown.getCause().getMessage()).startsWith("Not able to find valid snapshots")) return;
      throw thrown;
    }
    conclude();
  }

  private Object proxy(Class<?> type) {
    return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, this);
  }

  /** Receives the digest mismatches, and then each transaction that was applied. */
  @Override
  public Object invoke(Object proxy, Method method, Object[] values) throws Exception {
    // A follower that synchronizes during writes can log transactions twice (seen with 3.8.0). Their digests are outdated the second time.
    if (method.getName().equals("process") && mismatch == 0 && (Long) values[0] >= position) mismatch = (Long) values[0];
    if (method.getName().equals("onTxnLoaded")) {
      Object digest = values.length > 2 ? values[2] : null;
      if (mismatch != 0 && matchesTree(digest)) mismatch = 0;
      advance((Long) call(values[0], "getZxid"), (Long) call(values[0], "getTime"), digest);
    }
    return null;
  }

  /** A snapshot that the leader has sent can be ahead of its zxid. A digest covers the whole tree, so a later match supersedes a mismatch. */
  private boolean matchesTree(Object digest) throws Exception {
    return digest != null && call(digest, "getTreeDigest").equals(call(tree, "getTreeDigest"));
  }

  private void advance(long zxid, long milliseconds, Object digest) throws Exception {
    if (zxid <= position) return;
    boolean beginsEpoch = zxid >> 32 != position >> 32;
    if (beginsEpoch ? counterOf(zxid) > 1 : zxid != position + 1) {
      if (replayed > 0) rejectGap();
      gap = position;
    }
    if (gap >= 0 && matchesTree(digest)) gap = -1;
    if (beginsEpoch && replayed > 0 && mismatch == zxid) requireWholeLog(zxid);
    position = zxid;
    time = Math.max(time, milliseconds);
    replayed++;
    printFingerprint();
    if (stopsAtTarget && position >= target) conclude();
  }

  /**
   * At a truncated record, a server continues with the next log, which leaves no gap in the zxids at the end of an epoch. The
   * mismatch at `next` alone proves no damage, because the new leader may have the wrong data. Nor does the record alone, because
   * a crash can interrupt a write that was never acknowledged.
   */
  private void requireWholeLog(long next) throws IOException {
    Map.Entry<Long, File> log = logs.floorEntry(position);
    if (log == null || log.getKey().equals(logs.floorKey(next)) || !hasBrokenRecord(log.getValue())) return;
    reject(log.getValue().getName() + " has an incomplete record, and its digests show missing transactions after " + hex(position));
  }

  /** A record has a checksum, a length, a transaction and a "B". Only zeros may follow the last one. */
  private static boolean hasBrokenRecord(File log) throws IOException {
    try (DataInputStream input = new DataInputStream(new BufferedInputStream(new FileInputStream(log)))) {
      input.skipBytes(LOG_HEADER_BYTES);
      while (true) {
        input.mark(12);
        try {
          input.readLong();
          int length = input.readInt();
          if (length <= 0) break;
          input.skipBytes(length);
          if (input.read() != 'B') return true;
        } catch (EOFException end) {
          break;
        }
      }
      input.reset();
      for (int value = input.read(); value != -1; value = input.read()) {
        if (value != 0) return true;
      }
      return false;
    }
  }

  /**
   * Copies with the same history have the same fingerprint at the same zxid. ZooKeeper's own digest can't serve for that: it
   * begins with 3.6, can be disabled, and depends on the locale. Prints nothing while the snapshot is ahead of the logs.
   */
  private void printFingerprint() throws Exception {
    if (gap >= 0 || !marks.contains(position) || snapshotEnd() > position) return;
    Method getNode = tree.getClass().getMethod("getNode", String.class);
    Field data = getNode.getReturnType().getDeclaredField("data");
    data.setAccessible(true);
    long sum = 0;
    Deque<String> paths = new ArrayDeque<>();
    for (String path = ""; path != null; path = paths.poll()) {
      Object node = getNode.invoke(tree, path);
      // Each server writes /zookeeper/config and the usage of quotas itself.
      if (node == null || path.equals("/zookeeper")) continue;
      Object stat = node.getClass().getField("stat").get(node);
      long modified = (Long) call(stat, "getMzxid");
      if (Math.max(modified, (Long) call(stat, "getPzxid")) > position) return;
      CRC32 checksum = new CRC32();
      checksum.update((path + " " + modified + " " + call(stat, "getAversion") + " ").getBytes("UTF-8"));
      if (data.get(node) != null) checksum.update((byte[]) data.get(node));
      sum += checksum.getValue();
      Collection<?> children = (Collection<?>) call(node, "getChildren");
      if (children != null) for (Object child : children) paths.push(path + "/" + child);
    }
    System.out.println("\nfingerprint=" + hex(position) + ":" + Long.toHexString(sum));
  }

  /** From 3.6, a snapshot records the last transaction that it can include. 0 once that is replayed, and in older versions. */
  private long snapshotEnd() throws Exception {
    if (seriesOf(installed) < seriesOf("3.6")) return 0;
    Object digest = call(tree, "getDigestFromLoadedSnapshot");
    return digest == null ? 0 : (Long) call(digest, "getZxid");
  }

  private void rejectGap() {
    if (gap >= 0) position = gap;
    reject("transactions are missing after " + hex(position));
  }

  /** An unreadable snapshot can assign a znode to a session that doesn't exist. The server deletes that znode after loading. */
  private void requireTrueOwners() throws Exception {
    for (Object session : (Iterable<?>) call(tree, "getSessions")) {
      for (Object path : (Iterable<?>) tree.getClass().getMethod("getEphemerals", long.class).invoke(tree, session)) {
        Object node = tree.getClass().getMethod("getNode", String.class).invoke(tree, path);
        if (node != null && !session.equals(call(node.getClass().getField("stat").get(node), "getEphemeralOwner"))) {
          reject("the newest snapshot is unreadable, and a server would delete a znode because of it");
        }
      }
    }
  }

  private void conclude() throws Exception {
    if (gap >= 0) rejectGap();
    if (hasFallenBack) requireTrueOwners();
    if (position < target) reject("the transactions end at " + hex(position) + ", before " + hex(target));
    if (replayed == 0) printFingerprint();
    // A mismatch doesn't show whether this server or the leader has the wrong data.
    if (mismatch != 0) report("disagrees", "the data loads, but differs from the leader's at transaction " + hex(mismatch) + ", and either can be wrong");
    report("yes", "ZooKeeper " + installed + " loads the data");
  }

  private void explain(Throwable thrown) {
    String message = thrown.getMessage() == null ? thrown.toString() : thrown.getMessage();
    if (thrown instanceof OutOfMemoryError) {
      report("unknown", "the data needs more than the " + (Runtime.getRuntime().maxMemory() >> 20) + " MB of memory that the host can spare");
    }
    if (installed.isEmpty() && thrown instanceof ClassNotFoundException) report("unknown", "ZooKeeper is not installed");
    // Snappy throws an Error for a corrupt block.
    boolean isAboutData = thrown instanceof Exception || message.contains("INVALID_CHUNK_SIZE");
    boolean isAboutHost = thrown instanceof ReflectiveOperationException || thrown instanceof FileNotFoundException
        || thrown instanceof FileSystemException;
    if (!isAboutData || isAboutHost || position < 0) report("unknown", "the check failed: " + thrown);
    reject(message.replaceFirst("[.!]$", "") + ", after transaction " + hex(position));
  }

  private void reject(String reason) {
    if (seriesOf(installed) >= seriesOf(version)) report("no", reason);
    report("unknown", "ZooKeeper " + installed + " is installed, which may be too old for data of " + version + ": " + reason);
  }

  /** Ends the process. */
  private void report(String verdict, String reason) {
    String zxid = position < 0 ? "-" : hex(position);
    String line = "verdict " + verdict + " " + zxid + " " + time / 1000 + " " + reason.replaceAll("[^ -~]", "?");
    System.out.println("\n" + line.substring(0, Math.min(line.length(), 400)));
    System.out.flush();
    Runtime.getRuntime().halt(0);
  }

  private static int seriesOf(String version) {
    String[] parts = version.split("\\D+");
    return parts.length < 2 ? 0 : Integer.parseInt(parts[0]) * 1000 + Integer.parseInt(parts[1]);
  }

  private static Object call(Object object, String method) throws Exception {
    return object.getClass().getMethod(method).invoke(object);
  }

  private static long counterOf(long zxid) {
    return zxid & 0xffffffffL;
  }

  private static String hex(long zxid) {
    return "0x" + Long.toHexString(zxid);
  }
}

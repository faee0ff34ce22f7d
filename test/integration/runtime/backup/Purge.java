// Purge (LOG_DIRECTORY DATA_DIRECTORY)...: runs the task of `autopurge` ten times per second, instead of once per hour.
import java.io.File;
import org.apache.zookeeper.server.PurgeTxnLog;

public class Purge {
  public static void main(String[] directories) throws Exception {
    while (true) {
      for (int i = 0; i < directories.length; i += 2) {
        PurgeTxnLog.purge(new File(directories[i]), new File(directories[i + 1]), 3);
      }
      Thread.sleep(100);
    }
  }
}

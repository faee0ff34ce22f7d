// Snapshot DIRECTORY...: adds a snapshot of all transactions to each data directory, as a server does when it becomes the leader.
import java.io.File;
import org.apache.zookeeper.server.ZKDatabase;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;

public class Snapshot {
  public static void main(String[] directories) throws Exception {
    for (String directory : directories) {
      FileTxnSnapLog files = new FileTxnSnapLog(new File(directory), new File(directory));
      ZKDatabase database = new ZKDatabase(files);
      database.loadDataBase();
      files.save(database.getDataTree(), database.getSessionWithTimeOuts(), true);
      database.close();
    }
    System.exit(0);
  }
}

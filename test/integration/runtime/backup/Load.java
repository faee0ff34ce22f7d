// Load DIRECTORY...: loads DIRECTORY/data and DIRECTORY/log as a server does at its start, and prints the children of the root as JSON.
import java.io.File;
import org.apache.zookeeper.server.ZKDatabase;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;

public class Load {
  public static void main(String[] directories) throws Exception {
    for (String directory : directories) {
      ZKDatabase database = new ZKDatabase(new FileTxnSnapLog(new File(directory, "log"), new File(directory, "data")));
      database.loadDataBase();
      System.out.println("[\"" + String.join("\",\"", database.getChildren("/", null, null)) + "\"]");
      database.close();
    }
    System.exit(0);
  }
}

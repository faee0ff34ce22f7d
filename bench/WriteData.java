// WriteData DIRECTORY ZNODES TRANSACTIONS BYTES: writes a snapshot, and a log that creates znodes of BYTES each.
// The snapshot's znodes have 1 KB each, or as many bytes as -DznodeBytes says.
import java.io.File;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.txn.CreateTxn;
import org.apache.zookeeper.txn.TxnHeader;

public class WriteData {
  public static void main(String[] words) throws Exception {
    FileTxnSnapLog files = new FileTxnSnapLog(new File(words[0]), new File(words[0]));
    DataTree tree = new DataTree();
    byte[] small = new byte[Integer.getInteger("znodeBytes", 1024)];
    byte[] large = new byte[Integer.parseInt(words[3])];
    new Random(1).nextBytes(small);
    new Random(2).nextBytes(large);
    for (int index = 0; index < Integer.parseInt(words[1]); index++) {
      tree.createNode("/s" + index, small, ZooDefs.Ids.OPEN_ACL_UNSAFE, 0, -1, 0, 0);
    }
    files.save(tree, new ConcurrentHashMap<>(), false);
    for (int zxid = 1; zxid <= Integer.parseInt(words[2]); zxid++) {
      CreateTxn create = new CreateTxn("/t" + zxid, large, ZooDefs.Ids.OPEN_ACL_UNSAFE, false, -1);
      files.append(new Request(1, zxid, ZooDefs.OpCode.create, new TxnHeader(1, zxid, zxid, 0, ZooDefs.OpCode.create), create, zxid));
    }
    files.commit();
    System.exit(0);
  }
}

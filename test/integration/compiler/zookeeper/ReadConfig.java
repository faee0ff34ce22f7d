// Parses zoo.cfg files with ZooKeeper's own parser, and prints one line per file, with members sorted by ID.
import java.util.Map;
import java.util.TreeMap;
import org.apache.zookeeper.server.quorum.QuorumPeer.QuorumServer;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig;

public class ReadConfig {
  public static void main(String[] files) throws Exception {
    for (String file : files) {
      QuorumPeerConfig config = new QuorumPeerConfig();
      config.parse(file);
      StringBuilder line = new StringBuilder("id " + config.getServerId() + " " + config.getPeerType());
      line.append(" client " + config.getClientPortAddress().getPort());
      line.append(" timing " + config.getTickTime() + " " + config.getInitLimit() + " " + config.getSyncLimit());
      line.append(" voters " + config.getQuorumVerifier().getVotingMembers().size());
      Map<Long, QuorumServer> members = new TreeMap<>(config.getQuorumVerifier().getAllMembers());
      for (QuorumServer server : members.values()) {
        line.append(" | " + server.id + " " + server.type);
        String[] hosts = server.addr.getAllAddresses().stream()
            .map(each -> each.getAddress().getHostAddress()).sorted().toArray(String[]::new);
        line.append(" " + String.join("+", hosts));
        line.append(" " + server.addr.getOne().getPort() + " " + server.electionAddr.getOne().getPort());
        // The suffix that clients read from /zookeeper/config.
        if (server.toString().contains(";")) line.append(" " + server.toString().replaceAll(".*;", ";"));
      }
      System.out.println(line);
    }
  }
}

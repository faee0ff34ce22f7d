// Verifies the certificates in the current directory with Java's trust manager, and opens solr's PKCS#12 stores.
import java.io.FileInputStream;
import java.nio.file.*;
import java.security.KeyStore;
import java.security.cert.*;
import java.security.interfaces.RSAKey;
import java.util.Arrays;
import javax.net.ssl.*;

public class Verify {
  public static void main(String[] arguments) throws Exception {
    char[] password = Files.readAllLines(Paths.get("clients/solr.password")).get(0).toCharArray();
    TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
    factory.init(open("clients/solr.truststore.p12", password));
    X509TrustManager trust = (X509TrustManager) factory.getTrustManagers()[0];
    for (String exchange : Arrays.asList("RSA", "ECDHE_RSA")) trust.checkServerTrusted(chain("nodes/zk1"), exchange);
    for (String name : Arrays.asList("nodes/zk1", "clients/solr", "mesosc")) trust.checkClientTrusted(chain(name), "RSA");

    KeyStore keys = open("clients/solr.p12", password);
    X509Certificate[] chain = chain("clients/solr");
    if (!Arrays.equals(keys.getCertificateChain("solr"), chain)) throw new AssertionError("outdated chain");
    RSAKey key = (RSAKey) keys.getKey("solr", password);
    if (!key.getModulus().equals(((RSAKey) chain[0].getPublicKey()).getModulus())) throw new AssertionError("wrong key");
    System.out.print(trust.getAcceptedIssuers().length + " trusted, chain of " + chain.length);
  }

  static KeyStore open(String file, char[] password) throws Exception {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(new FileInputStream(file), password);
    return store;
  }

  static X509Certificate[] chain(String name) throws Exception {
    CertificateFactory factory = CertificateFactory.getInstance("X.509");
    return factory.generateCertificates(new FileInputStream(name + ".crt")).toArray(new X509Certificate[0]);
  }
}

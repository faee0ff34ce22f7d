<!-- Since 3.10.0, ZooKeeper's dependency on Netty is optional, but a server needs it for TLS. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>mesosc</groupId>
  <artifactId>test-netty</artifactId>
  <version>1</version>
  <dependencies>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-handler</artifactId>
      <version>4.1.138.Final</version>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-transport-native-epoll</artifactId>
      <version>4.1.138.Final</version>
    </dependency>
  </dependencies>
</project>

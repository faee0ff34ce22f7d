// Ports below 1024 for services that don't run as root.
import { testMessages } from "../../../../helpers/findings.ts";

testMessages("port-privileged", {
  "the user of the package": [
    "framework marathon on m[1..2] { http_port = 80 }",
    "framework marathon runs as marathon, so it can't listen on port 80 (`http_port`)",
  ],
  "a default port": ["framework mesos-dns on m1 { user = nobody }", 1],
  "a port in a variable": ["framework marathon on m1 { environment { LIBPROCESS_PORT = 1023 } }", 1],
  "a port of ZooKeeper": ["ensemble main on m[1..3] { clientPort = 181 }", 1],
  "a port of the masters": ["masters on m[1..3] { user = mesos  port = 443 }", 1],
  "the first unprivileged port": ["framework marathon on m1 { http_port = 1024 }", 0],
  "a service that runs as root": ["framework marathon on m1 { user = root  http_port = 80 }", 0],
  "a port that stays closed": ["framework mesos-dns on m1 { user = nobody  dnsOn = false }", 0],
});

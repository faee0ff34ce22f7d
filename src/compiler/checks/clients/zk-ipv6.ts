// zk-ipv6: a framework that cannot parse the IPv6 addresses of its ZooKeeper servers.
import { isIPv6 } from "../../catalog/ip-address.ts";
import { distinctSettings } from "../../model/transport.ts";
import { declareCheck } from "../check.ts";

export default declareCheck({
  code: "zk-ipv6",
  severity: "error",
  allowable: false,
  existingFiles: { about: "daemon", help: "use host names for the ZooKeeper servers" },
  title: "framework without IPv6 support for ZooKeeper",
  why: `Marathon and Chronos expect a single colon before the port of each ZooKeeper server, so they cannot parse IPv6 addresses and exit at startup. ZooKeeper itself supports them.`,
  bad: `
node z[1..3] at 2001:db8::[1..3]
node m[1..3] at 10.0.0.[1..3]
ensemble main on z[1..3]
framework marathon on m[1..2]
          ^^^^^^^^ no IPv6 support for ZooKeeper`,
  good: ["2001:db8::[1..3]", '"z[1..3].example.com"'],
  *run({ frameworks }) {
    for (const role of frameworks) {
      const { syntax, span, target } = role;
      const urls = distinctSettings(role).map(({ setting }) => setting.value);
      const servers = urls.flatMap((value) => (value.kind === "zk" ? value.servers : []));
      const address = servers.find(({ host }) => isIPv6(host))?.host;
      if (address === undefined) continue;
      yield {
        span: syntax.target?.span ?? span,
        message: `${target.title} does not support IPv6 addresses for ZooKeeper servers: ${address}`,
        label: "no IPv6 support for ZooKeeper",
        help: 'use DNS names for the nodes of the ensemble: `at "z[1..3].example.com"`',
      };
    }
  },
});

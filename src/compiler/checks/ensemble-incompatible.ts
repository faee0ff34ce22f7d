// ensemble-incompatible: programs that can't talk to the release of their ZooKeeper servers.
import { inEra } from "../catalog/release.ts";
import { workingRelease } from "../model/abilities.ts";
import { programTitle, roleTitle } from "../model/role-title.ts";
import { usesEnsemble } from "../model/zk-uses.ts";
import { refusedReleases } from "./accepted-releases.ts";
import { declareCheck } from "./check.ts";

export default declareCheck({
  code: "ensemble-incompatible",
  severity: "error",
  holdsMeanwhile: true,
  title: "incompatible ZooKeeper release",
  why: `ZooKeeper 3.9.0 to 3.9.2 add a byte to their first answer, which clients from before 3.5 take for the beginning of the next one. Mesos has such a client built in, up to 1.11.0. Masters and agents connect, lose the connection, and start again. The server writes nothing unusual to its log.

3.9.3 leaves the byte out for these clients, as all releases before 3.9 do. Ubuntu 24.04 has a package of 3.9.1.`,
  bad: `
cluster c { os = debian12  versions { mesos = 1.11.0  zookeeper = 3.9.1 } }
ensemble main on m[1..3] { packaging = tarball }
masters on m[1..3]
^^^^^^^ can't talk to ZooKeeper 3.9.1`,
  good: ["3.9.1", "3.9.3"],
  *run(cluster) {
    for (const role of cluster.roles) {
      for (const ensemble of cluster.ensembles) {
        const [refused] = role === ensemble ? [] : refusedReleases(role, ensemble);
        if (refused === undefined || !usesEnsemble(role, ensemble, cluster)) continue;
        const { member, other, accepts, otherwise } = refused;
        const release = workingRelease(other, (each) => inEra(accepts, each.release));
        yield {
          span: role.span,
          message: `${programTitle(member)} can't talk to ZooKeeper ${other.release} of ${roleTitle(ensemble)}: ${otherwise}`,
          label: `can't talk to ZooKeeper ${other.release}`,
          help: release === undefined ? undefined : `use ZooKeeper ${release}`,
        };
      }
    }
  },
});

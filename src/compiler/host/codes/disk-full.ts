// disk-full: no space under a data directory.
import { declare, fromWords, type Words } from "../../diagnostics/code.ts";

export default declare<Words>({
  code: "disk-full",
  severity: "error",
  title: "no space under a data directory",
  why: `ZooKeeper and Mesos exit when they can't write their state. A file system without free blocks or inodes is an error. Less than 5% and less than 5 GB of free space is a warning, and so is a full file system under the \`to\` of \`backup\`.`,
  bad: `
ensemble main on m[1..3] { dataDir = "/small/zookeeper" }`,
  good: ["small", "large"],
  ...fromWords,
});

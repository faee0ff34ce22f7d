// Compiles in a separate process, for tests that kill or confine it: `child.js DIRECTORY NODES SALT`.
import { largeCluster } from "./trees.ts";
import { writeTree } from "../../../helpers/write-trees.ts";

const [directory = "", nodes = "1", salt = ""] = process.argv.slice(2);
console.log("started");
const { result, problems } = await writeTree(largeCluster(Number(nodes), salt), directory, { version: "1" });
console.log(JSON.stringify({ changed: result?.changed, written: result?.written, problems }));

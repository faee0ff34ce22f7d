// Reads which settings are in effect, from the hosts' files and the daemons' answers.
import { assert } from "vitest";
import type { Node } from "../../e2e/boot/node.ts";
import { marathonAddresses } from "./cluster-files.ts";
import type { Cluster } from "./cluster.ts";

/** The names of the hosts on which a file, or a file in a directory, contains a string. */
export async function hostsWith(hosts: readonly Node[], path: string, string: string): Promise<string[]> {
  const results = await Promise.all(hosts.map((host) => host.run("grep", "-rqF", string, path)));
  return hosts.filter((_, index) => results[index]?.status === 0).map(({ name }) => name);
}

/**
 * Checks the HTTP status of a URL on every instance. `HOST` stands for the instance's address, and 0 for no response.
 */
export async function assertAnswers(
  { lab }: Cluster,
  url: string,
  expected: number,
  addresses = marathonAddresses,
): Promise<void> {
  for (const address of addresses) {
    const target = url.replace("HOST", address);
    const { stdout } = await lab.run("curl", "-sk", "-m", "20", "-o", "/dev/null", "-w", "%{http_code}", target);
    assert.equal(Number(stdout), expected, `${target} answered with ${stdout}`);
  }
}

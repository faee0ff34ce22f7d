// Authentication without credentials.
import { expect, test } from "vitest";
import { messages } from "../../../../helpers/findings.ts";

function found(release: string, block: string): string[] {
  const text = `cluster c { versions { mesos = ${release} } }
masters on m[1..3] { ${block} }
`;
  return messages("credentials-missing", text);
}

test.each([
  ["0.20.1", "authenticate = true", 1],
  ["0.22.2", "authenticate = true", 1],
  ["0.23.0", "authenticate_slaves = true", 1],
  ["1.4.1", "authenticate_frameworks = true  authenticate_agents = true", 2],
  ["1.4.1", "authenticate_frameworks = false", 0],
  ["1.4.1", 'authenticate_frameworks = true  credentials = "/etc/mesos/c"', 0],
  ["1.4.1", 'authenticate_frameworks = true  environment { MESOS_CREDENTIALS = "/etc/mesos/c" }', 0],
  ["1.4.1", "authenticate_frameworks = true  authenticators = org_example_Auth", 0],
])("%s with %s: %i", (release, block, count) => {
  expect(found(release, block)).toHaveLength(count);
});

test.each([
  ["0.20.1", "authenticate = true", "Mesos master 0.20.1 does not start"],
  ["0.21.0", "authenticate = true", "Mesos master 0.21.0 refuses all frameworks"],
  ["1.11.0", "authenticate_agents = true", "Mesos master 1.11.0 refuses all agents"],
])("%s with %s: %s", (release, block, effect) => {
  expect(found(release, block)).toEqual([expect.stringMatching(new RegExp(`, so ${effect}$`))]);
});

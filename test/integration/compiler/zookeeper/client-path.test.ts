// A declared client can write after its operator has followed the notes of `mesosc client-config`.
import { afterEach, expect, test } from "vitest";
import { closeLabs } from "../../../e2e/boot/lab.ts";
import { mesosc } from "../../../helpers/cli.ts";
import { canRun, openEnsemble, passwords } from "./ensemble.ts";

afterEach(closeLabs);

const source = `cluster c { os = debian12 }
node zk1 at 10.77.0.1
# mesosc: allow ensemble-single it is a test
ensemble main on zk1 {
  tls = true  clientPort = 2181
  users { app = secret("env:kafka") }  sessionRequireClientSASLAuth = true
}
client app { zk = main/app }
client plain as nested { zk = main/a/b/c  tls = false }
`;

test.skipIf(!canRun)("the notes create the path, with TLS, a password or missing parents", async () => {
  const { folder, start, serving, shell, log } = await openEnsemble();
  await start(source, "zk1");
  await serving("zk1");
  const run = async (script: string): Promise<string> =>
    (await shell(`cd "$1"; exec 2>&1\n${script.replaceAll("/etc/zookeeper-client", folder)}`)).stdout;
  async function expectOutput(script: string, expected: string): Promise<void> {
    const output = await run(script);
    expect(output, `The server's log ends with:\n${log("zk1").slice(-8000)}`).toContain(expected);
  }
  for (const name of ["app", "nested"]) {
    const { results, messages } = await mesosc(["client-config", "--for", name], { folder, environment: passwords });
    const copies = Array.from(messages.matchAll(/^# copy (\S+) to ([^\s,]+)/gm), ([, from, to]) => `cp ${from} ${to}`);
    const login = /Client \{.*/.exec(messages)?.[0].replace("PASSWORD", passwords.kafka);
    await run([`mkdir ${name}`, ...copies, `echo '${login}' >${name}/login.conf`].join("\n"));
    const command = /first connects.*\n# (.*)/.exec(messages)?.[1] ?? "";
    const write = `${/CLIENT_JVMFLAGS=.* -server/.exec(command)?.[0]} ${results.trim()} create /first`;
    if (name === "app") await expectOutput(write, "Node does not exist");
    await expectOutput(command, `Created ${results.trim().replace(/^[^/]*/, "")}`);
    await expectOutput(write, "Created /first");
  }
});

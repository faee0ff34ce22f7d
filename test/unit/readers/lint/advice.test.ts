// Following the advice on a misspelled name corrects the mistake, and its report shows no password.
import { expect, test } from "vitest";
import { mesosc } from "../../../helpers/cli.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { basicSettings, checkFiles, mastersUrl, zooCfg, type Files } from "../../../helpers/daemon-files.ts";

async function unknownOptionIn(files: Files) {
  return (await checkFiles(files)).diagnostics.find(({ code }) => code === "option-unknown");
}

test.each([
  "{% if tls %}\nssl.keyStore.pasword=hunter2\n{% endif %}",
  "{% if tls %}ssl.trustStore.passwrod = hunter2{% endif %}",
  "ssl.keyStore.pasword=hunter2{{ suffix }}",
  "maxClientCnxn=1\n# ssl.keyStorePasword=hunter2\nmaxClientCnxn=2",
])("the value of a misspelled password is masked in %j", async (lines) => {
  const folder = temporaryFolder({ "zoo.cfg.j2": `${basicSettings}${lines}\n` });
  const { results } = await mesosc(["check", "."], { folder });
  expect(results).toContain("*******");
  expect(results).not.toContain("hunter2");
});

test("an abbreviation of `password` isn't corrected to another option", async () => {
  const found = await unknownOptionIn({ "zoo.cfg": `${basicSettings}ssl.keyStore.pwd=x\n` });
  expect(found?.label).toBe("did you mean `ssl.keyStore.password`?");
});

test("a variable is corrected to a variable", async () => {
  const found = await unknownOptionIn({
    "etc/default/mesos-master": `MESOS_QUORUM=1\nMESOS_ZK=${mastersUrl}MESOS_WORKDIR=/var/lib/mesos\n`,
  });
  expect(found).toMatchObject({
    label: "did you mean `MESOS_WORK_DIR`?",
    fix: { edits: [{ text: "MESOS_WORK_DIR" }] },
  });
});

test("an option's file isn't renamed to one that exists", async () => {
  const files = { "etc/mesos/zk": mastersUrl, "etc/mesos-slave/work_dir": "/a\n", "etc/mesos-slave/work-dir": "/b\n" };
  expect((await unknownOptionIn(files))?.help).toBe("remove the file, because the directory already has `work_dir`");
});

test("a server key without its dot is explained", async () => {
  const found = await unknownOptionIn({ "zoo.cfg.j2": `${basicSettings}server{{ id }}={{ host }}:2888:3888\n` });
  expect(found?.message).toBe(
    "this line declares no server, because its key starts with `server` instead of `server.`",
  );
});

test("a system property that zoo.cfg can't set is recommended as a JVM option", async () => {
  const provider = "authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider";
  const { diagnostics } = await checkFiles({ "zoo.cfg": `${basicSettings}${provider}\n` });
  expect(diagnostics.find(({ code }) => code === "option-required")?.help).toContain(
    "add `-Djava.security.auth.login.config=…` in the JVM options",
  );
});

test("a system property without ZooKeeper's prefix has no effect in zoo.cfg", async () => {
  const { diagnostics } = await checkFiles({ "zoo.cfg": `${zooCfg()}jute.maxbuffer=4000000\n` });
  expect(diagnostics.filter(({ severity }) => severity === "warning")).toMatchObject([
    { code: "setting-ineffective", help: "move it to the JVM options, as `-Djute.maxbuffer=4000000`" },
  ]);
});

test.each([
  ["ensemble-even", zooCfg().replace("z3:2888:3888", "$&:observer"), "let `server.3` vote"],
  ["setting-risky", zooCfg().replace("/var/lib", "/tmp"), "stop it and move its files there first"],
  ["port-clash", `${zooCfg()}admin.serverPort=2181\n`, "(clients, clientPort)"],
])("%s takes the other lines of the file into account", async (code, text, words) => {
  const found = (await checkFiles({ "zoo.cfg": text })).diagnostics.find((each) => each.code === code);
  expect([found?.message, found?.help].join("\n")).toContain(words);
});

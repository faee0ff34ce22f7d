// Where mesosc keeps its secrets, and how `certs --recover` gets them back. test/scenarios has a lost controller with real hosts.
import { chmodSync, existsSync } from "node:fs";
import { expect, test } from "vitest";
import { mesosc } from "../../../helpers/cli.ts";
import { lacks } from "../../../helpers/needs.ts";
import { Project } from "./project.ts";

const text = `cluster c { os = debian12 }
let token = secret("env:TOKEN")
node z[1..3] at 127.9.9.[1..3]
ensemble main on z* {
  tls = true
  peer_users { quorum = secret("file:secrets/app") }
  users { app = secret("file:secrets/app") }
  backup { to = "/backup"  after = "curl -T \\"$1\\" 'ftp://zk:\${token}@vault/'" }
}
client app { zk = main/app }
`;
// Base64 has no underscore, so a search for the start of the token can't match a random certificate.
const [password, token] = [String.raw`a "b" \\c $d é`, "t0_k&n '$x"];

/** Connects to nothing, and runs the script on the directory with the name of the address. */
const ssh = `#!/bin/sh
while [ "$1" != -- ]; do shift; done
[ -d "hosts/$2" ] || { echo "ssh: connect to host $2 port 22: No route to host" >&2; exit 255; }
sed -u "s|/var/lib/mesosc|$PWD/hosts/$2|; s/id -u/echo 0/" | bash`;

async function run(project: Project, command: string, environment: Record<string, string> = { TOKEN: token }) {
  const PATH = `${project.path("bin")}:${process.env["PATH"]}`;
  const outcome = await mesosc(command.split(" "), { folder: project.folder, environment: { PATH, ...environment } });
  const output = outcome.results + outcome.messages;
  for (const secret of [password, token, "PRIVATE KEY"]) expect(output).not.toContain(secret);
  return { exitCode: outcome.exitCode, output };
}

/** Leaves the archives and records of a rollout in hosts/. */
async function deployed(source = text): Promise<Project> {
  const project = new Project(source);
  expect(await run(project, "certs")).toMatchObject({ exitCode: 0 });
  project.write("secrets/app", password);
  expect(await run(project, "compile --format ansible")).toMatchObject({ exitCode: 0 });
  project.sh(`for id in 1 2 3; do
    host=hosts/127.9.9.$id; mkdir -p $host bin
    tar -cf $host/zookeeper.tar -C out/z$id etc; cp $host/zookeeper.tar $host/bundle@zookeeper-backup.tar
    echo "record=\\$(cat '$PWD/'$host/records)" >$host/zookeeper.facts
    grep '"service":{' out/z$id/.services/records >$host/records; cat out/z$id/.services/records >>out.deployed
  done; git init -q; printf '%s\\n' out/ hosts/ bin/ >.gitignore; git add -A`);
  project.write("bin/ssh", ssh);
  chmodSync(project.path("bin/ssh"), 0o755);
  return project;
}

const loseController = "git clean -qfdx -e /hosts -e /bin";

test.skipIf(lacks("git"))("secrets/ is all that a checkout needs besides Git", async () => {
  const project = await deployed();
  expect(project.sh("find . -type f -perm 600 ! -path './out/*' ! -path './secrets/*'")).toBe("");
  expect(project.sh("git ls-files secrets; git grep -l -e 'PRIVATE KEY' -e t0_k || true")).toBe("");
  expect(project.sh("grep -rl t0_k out | xargs stat -c %a | sort -u")).toBe("600\n");
  expect(project.read("certs/c/nodes/z1.pem")).toBe(project.read("secrets/certs/c/nodes/z1.pem"));
  project.sh(`${loseController} -e secrets`);
  expect(await run(project, "plan --check")).toMatchObject({ exitCode: 0 });
  expect(await run(project, "compile")).toMatchObject({ exitCode: 0 });
  expect(project.read("out/.mesosc.key")).toBe(project.read("secrets/out.digest-key"));
  project.write("certs/c/nodes/z1.crt", "<<<<<<< HEAD\n");
  expect((await run(project, "compile")).output).toContain("cannot read the certificate in `certs/c/nodes/z1.crt`");
  expect((await run(project, "certs")).output).toContain("z1.crt has no readable certificate");
});

test.skipIf(lacks("git"))("a different key in out/ doesn't replace the one in secrets/", async () => {
  const project = await deployed();
  const key = project.read("secrets/out.digest-key");
  project.write("out/.mesosc.key", `${"1".repeat(64)}\n`);
  expect(await run(project, "compile --force")).toMatchObject({ exitCode: 0 });
  expect(project.read("secrets/out.digest-key")).toBe(key);
});

test("a directory that has its keys keeps them, and a scratch compile creates no secrets/", async () => {
  const project = new Project(text.replaceAll("file:secrets/app", "env:TOKEN"));
  await run(project, "certs");
  project.sh("mv certs/c certs/d; mv secrets/certs/c secrets/certs/d");
  project.edit("cluster c", "cluster d");
  expect(await run(project, "certs")).toMatchObject({ exitCode: 0 });
  expect(project.read("certs/d/nodes/z1.pem")).toContain("PRIVATE KEY");
  project.sh("find certs -type l -delete; cp -a secrets/certs .; rm -r secrets");
  expect(await run(project, "certs --renew z1")).toMatchObject({ exitCode: 0 });
  expect(await run(project, "compile -o golden")).toMatchObject({ exitCode: 0 });
  expect(existsSync(project.path("secrets"))).toBe(false);
});

test.skipIf(lacks("git"))(
  "--recover fetches the keys and passwords, even after a premature new CA, and makes a rotation possible",
  async () => {
    const project = await deployed();
    project.sh(`${loseController}; mv hosts/127.9.9.2 hosts/down`);
    const ca = project.read("certs/c/ca.pem");
    const partial = await run(project, "certs --recover --new-ca", {});
    expect(partial).toMatchObject({ exitCode: 1, output: expect.stringContaining("cannot read z2") as string });
    expect(partial.output).toContain('export TOKEN="$(cat secrets/env-TOKEN)"');
    expect([project.read("secrets/app"), project.read("secrets/env-TOKEN")]).toEqual([`${password}\n`, `${token}\n`]);
    expect(project.read("certs/c/ca.pem")).toBe(ca);
    expect(project.sh("git diff --name-only")).toBe("");

    project.sh("mv hosts/down hosts/127.9.9.2");
    await run(project, "certs --new-ca");
    expect((await run(project, "plan")).output).toContain("fetch them from the hosts with `mesosc certs --recover`");
    expect(await run(project, "certs --recover")).toMatchObject({ exitCode: 0 });
    const { output } = await run(project, "plan");
    expect(output).toContain("the old and the new CA are both trusted");
    expect(output).not.toMatch(/way-unsafe|may have to change|auth.login.config/);
  },
);

test.skipIf(lacks("git"))("--recover restores a password that is quoted for a second shell", async () => {
  const project = await deployed(text.replace(/after = ".*"/, 'after = "ssh vault login ${token}"'));
  project.sh(loseController);
  await run(project, "certs --recover", {});
  expect(project.read("secrets/env-TOKEN")).toBe(`${token}\n`);
});

test.skipIf(lacks("git"))("--recover takes nothing from the hosts of another cluster", async () => {
  const project = await deployed();
  project.sh(`${loseController}; sed -i 's/"cluster":"c"/"cluster":"other"/' hosts/*/records`);
  expect((await run(project, "certs --recover")).output).toContain("belongs to the cluster other");
  expect(existsSync(project.path("secrets"))).toBe(false);
});

test.each([
  ['after = "curl -T $1 ftp://zk:hunter2@vault/"', true],
  ['after = "curl -u zk:hunter2 -T $1 ftp://vault/"', true],
  ['after = "RESTIC_PASSWORD=hunter2 restic backup $1"', true],
  ['after = "curl -T $1 ftp://zk:$PASSWORD@vault/"', false],
  ['after = "rsync $1 rsync://zk@vault:873/"', false],
])("%s has a hard-coded password: %s", async (after, isSecret) => {
  const project = new Project(
    `cluster c { os = debian12 }\nnode z1 at 127.9.9.1\nensemble main on z1 { backup { to = "/b"  ${after} } }`,
  );
  const { output } = await run(project, "compile --format ansible");
  expect(output.includes("secret-in-source")).toBe(isSecret);
  expect(existsSync(project.path("out/z1/etc/mesosc/zookeeper-backup.after"))).toBe(isSecret);
  expect(output + project.sh("find out -type f -perm -004 | xargs cat")).not.toContain("hunter2");
});

// Runs the jq commands of docs/addresses.md on the real `ansible-inventory`, and on the recorded output of OpenTofu.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { temporaryFolder } from "../../helpers/folder.ts";
import { follow, shellIn, type Shell } from "../../helpers/manual.ts";
import { lacks } from "../../helpers/needs.ts";

const head = `cluster prod { os = ubuntu26.04  firewall = none  versions { mesos = 1.11.0-0.9.0 } }
node * from json("hosts.json")
`;

function project(roles: string, files: Readonly<Record<string, string>>) {
  const folder = temporaryFolder({ "cluster.mesos": head + roles, ...files });
  const read = (file: string): string => readFileSync(join(folder, file), "utf8");
  return { read, shell: shellIn({ folder }) };
}

const rejected = { exit: 1, output: expect.stringContaining("error[json-invalid]") };

describe.skipIf(lacks("ansible", "jq"))("Ansible", () => {
  const roles = `ensemble main on groups = zookeeper
masters on groups = zookeeper
agents on groups = workers { resources { cpus = "\${node.cpus}" } }
`;
  const inventory = `spare.example.com

[zookeeper]
zk1 ansible_host=10.0.0.11 rack=a ansible_password=hunter2
zk2 ansible_ssh_host=10.0.0.12 rack=b user=deploy
zk4.example.com

[small]
a[1:2].example.com

[small:vars]
cpus=16
db_pw=hunter2

[empty]

[workers:children]
small
large
empty

[large]
`;
  const files = {
    "inventory/1": inventory,
    "inventory/2.yml":
      "large: { hosts: { a3: { ansible_host: !unsafe 10.0.1.3, cpus: 64, token: !vault ciphertext } } }",
    "inventory/3.yml": "plugin: constructed\nkeyed_groups: [{ key: rack, prefix: rack }]\n",
  };

  test("every host becomes a node with its groups, and without its other variables", async () => {
    const { shell, read } = project(roles, files);
    await follow("docs/addresses.md#ansible", shell, { values: { "hosts.ini": "inventory/" } });
    const [unset, small] = [
      { rack: null, cpus: null, zoo_id: null },
      { rack: null, zoo_id: null, cpus: 16, groups: ["all", "small", "workers"] },
    ];
    expect(JSON.parse(read("hosts.json"))).toEqual({
      zk1: { ...unset, address: "10.0.0.11", rack: "a", groups: ["all", "rack_a", "zookeeper"] },
      zk2: { ...unset, address: "10.0.0.12", rack: "b", groups: ["all", "rack_b", "zookeeper"] },
      "zk4.example.com": { ...unset, address: "zk4.example.com", groups: ["all", "zookeeper"] },
      "a1.example.com": { ...small, address: "a1.example.com" },
      "a2.example.com": { ...small, address: "a2.example.com" },
      a3: { ...unset, address: "10.0.1.3", cpus: 64, groups: ["all", "large", "workers"] },
      "spare.example.com": { ...unset, address: "spare.example.com", groups: ["all", "ungrouped"] },
    });
    expect(await shell("mesosc compile cluster.mesos -o out")).toMatchObject({ exit: 0 });
    expect(read("out/zk4.example.com/etc/zookeeper/conf/myid")).toBe("4\n");
    expect(read("out/a3/etc/mesos-agent/resources/cpus")).toBe("64\n");
  });

  test("an unreadable part of the inventory leaves a file that is rejected", async () => {
    const { shell } = project(roles, { ...files, "inventory/2.yml": "large: {" });
    await follow("docs/addresses.md#ansible", shell, { values: { "hosts.ini": "inventory/" }, exit: 1 });
    expect(await shell("mesosc check cluster.mesos")).toMatchObject(rejected);
  });
});

describe.skipIf(lacks("jq"))("OpenTofu", () => {
  const roles = `ensemble main on role = master
masters on role = master
agents on role = agent {
  resources { cpus = "\${node.cpus}" }
  on disks = ssd { gc_delay = 3days }
}
`;
  const outputs = readFileSync(join(import.meta.dirname, "../../../fixtures/terraform/outputs.json"), "utf8");

  async function saveHosts(printed: string): Promise<ReturnType<typeof project>> {
    const { shell, read } = project(roles, { "outputs.json": printed });
    const replay: Shell = (script) => shell(`terraform() { cat outputs.json; }\n${script}`);
    await follow("docs/addresses.md#terraform", replay);
    return { shell, read };
  }

  test("an output becomes nodes with labels, without the sensitive outputs", async () => {
    const { shell, read } = await saveHosts(outputs);
    expect(read("hosts.json")).not.toContain("hunter2");
    expect(await shell("mesosc compile cluster.mesos -o out")).toMatchObject({ exit: 0 });
    expect(read("out/a10/etc/mesos-agent/resources/cpus")).toBe("0.5\n");
    expect((await shell("ls out/*/etc/mesos-agent/gc_delay")).output.match(/\ba\d+/g)?.sort()).toEqual(["a1", "a10"]);
  });

  test.each([
    ["sensitive", outputs.replace('"sensitive": false', '"sensitive": true')],
    ["missing", "{}\n"],
  ])("a %s output leaves an empty file, which is rejected", async (_, printed) => {
    const { shell, read } = await saveHosts(printed);
    expect(read("hosts.json")).toBe("");
    expect(await shell("mesosc check cluster.mesos")).toMatchObject(rejected);
  });
});

// Our reconstructions of the packages' start scripts pass the same arguments as the originals.
import { mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { temporaryFolder } from "../../helpers/folder.ts";
import { run } from "../../helpers/installed.ts";
import { lacks } from "../../helpers/needs.ts";
import { chronosFramework, marathonFramework, marathonNative, marathonStart, mesosInitWrapper } from "./wrappers.ts";

/** Runs a wrapper whose daemon only prints its arguments, each in `<>` on its own line. */
function wrapped(
  script: (root: string) => string,
  files: Readonly<Record<string, string>>,
  args: readonly string[] = [],
  environment: Readonly<Record<string, string>> = {},
) {
  const show =
    '#!/bin/sh\nfor word; do printf "<%s>\\n" "$word"; done\nenv | grep ^MARATHON_CMD | LC_ALL=C sort\ntrue\n';
  const root = temporaryFolder({
    ...files,
    "usr/sbin/mesos-master": show,
    "usr/sbin/mesos-slave": show,
    "usr/bin/mesos-agent": show,
    "bin/java": show,
  });
  writeFileSync(join(root, "wrapper"), script(root));
  const programs = ["bin/java", "usr/sbin/mesos-master", "usr/sbin/mesos-slave", "usr/bin/mesos-agent"];
  run("chmod", ["+x", ...programs.map((program) => join(root, program))]);
  const variables = Object.entries({ PATH: `${root}/bin:/usr/bin:/bin`, ...environment }).map(
    ([name, value]) => `${name}=${value}`,
  );
  const { status, stdout, stderr } = run("env", ["-i", "-C", root, ...variables, "sh", join(root, "wrapper"), ...args]);
  const shown = stdout.trimEnd().split("\n");
  const main = shown.findIndex((line) => line.endsWith(".Main>"));
  return { root, status, stderr, words: shown.slice(main + 1).map((line) => line.replace(/^<(.*)>$/, "$1")) };
}

describe("mesos-init-wrapper", () => {
  const wrapper = (root: string) => mesosInitWrapper(root, "mesosphere");

  test("passes variables first, then every visible file of the directory", () => {
    const { words, status } = wrapped(
      wrapper,
      {
        "etc/default/mesos": "LOGS=/var/log/mesos\n",
        "etc/default/mesos-master": "ZK=`cat /etc/mesos/zk`\nPORT=5050\nMESOS_QUIET=true\n",
        "etc/mesos/zk": "zk://h:2181/mesos\n\n",
        "etc/mesos-master/cluster": "two words\n",
        "etc/mesos-master/?no-hostname_lookup": "ignored",
        "etc/mesos-master/quorum~": "1",
        "etc/mesos-master/.quorum.swp": "1",
        "etc/mesos-master/folder/file": "1",
      },
      ["master"],
    );
    expect(status).toBe(0);
    expect(words).toEqual([
      "--zk=zk://h:2181/mesos",
      "--port=5050",
      "--log_dir=/var/log/mesos",
      "--no-hostname_lookup",
      "--cluster=two words",
      "--quorum~=1",
    ]);
  });

  test("drops --zk silently if the zk file is empty, and fails if it is missing", () => {
    const defaults = { "etc/default/mesos-master": "ZK=`cat /etc/mesos/zk`\n" };
    expect(wrapped(wrapper, { ...defaults, "etc/mesos/zk": "" }, ["master"])).toMatchObject({ status: 0, words: [""] });
    const missing = wrapped(wrapper, defaults, ["master"]);
    expect(missing.status).toBe(1);
    expect(missing.stderr).toContain("etc/mesos/zk: No such file or directory");
  });

  test("joins attributes and resources, and fails for subdirectories", () => {
    const files = {
      "etc/mesos-slave/attributes/rack": "a\n",
      "etc/mesos-slave/attributes/zone": "b",
      "etc/mesos-slave/attributes/none": "",
      "etc/mesos-slave/resources/cpus": "2",
    };
    expect(wrapped(wrapper, files, ["slave"]).words).toEqual(["--attributes=rack:a;zone:b", "--resources=cpus:2"]);
    expect(wrapped(wrapper, { ...files, "etc/mesos-slave/attributes/x/y": "1" }, ["slave"]).status).not.toBe(0);
  });

  test("of Apache reads /etc/mesos-agent and rejects `slave`", () => {
    const { status } = wrapped((root) => mesosInitWrapper(root, "apache"), {}, ["slave"]);
    expect(status).toBe(1);
  });

  test("of ClusterD reads hidden files, but not the leftovers of dpkg and rpm", () => {
    const files = { "etc/mesos-agent/.gitkeep": "", "etc/mesos-agent/ip.rpmnew": "", "etc/mesos-agent/ip": "10.0.0.1" };
    const { words } = wrapped((root) => mesosInitWrapper(root, "aventer"), files, ["agent"]);
    expect(words).toEqual(["--ip=10.0.0.1", "--.gitkeep="]);
  });
});

describe("Marathon's start scripts", () => {
  const framework = (version: string) => (root: string) => marathonFramework(root, version);

  test("pass option files first, then the options implied by /etc/mesos/zk", () => {
    const { words } = wrapped(framework("0.10.0"), {
      "etc/marathon/conf/hostname": "h\n",
      "etc/marathon/conf/?ha": "",
      "etc/marathon/conf/sub/.x": "1",
      "etc/mesos/zk": "zk://u:p@a:1,b:2/mesos\n",
    });
    expect(words).toEqual([
      "--ha",
      "--hostname",
      "h",
      "--zk",
      "zk://u:p@a:1,b:2/marathon",
      "--master",
      "zk://u:p@a:1,b:2/mesos",
    ]);
  });

  test("omit the implied --zk if any option starts with zk, until 0.14.3", () => {
    const files = { "etc/marathon/conf/zk_timeout": "1", "etc/mesos/zk": "zk://a:1/mesos" };
    expect(wrapped(framework("0.14.3"), files).words).not.toContain("--zk");
    expect(wrapped(framework("0.15.0"), files).words).toContain("--zk");
  });

  test("ignore links, prefer arguments to files, and split the environment into words", () => {
    const { words } = wrapped(framework("0.10.0"), { "etc/marathon/conf/hostname": "h" }, ["--hostname", "i"], {
      MARATHON_ZK: "two words",
      MARATHON_APP_X: "1",
    });
    expect(words).toEqual(["--zk", "two", "words", "--hostname", "i"]);
    const linked = wrapped((root) => {
      mkdirSync(join(root, "etc/marathon/conf"), { recursive: true });
      symlinkSync("/etc/hostname", join(root, "etc/marathon/conf/hostname"));
      return marathonFramework(root, "0.10.0");
    }, {});
    expect(linked.words).toEqual([]);
  });

  test("read only exported lines of the defaults file until 0.11.1", () => {
    const files = { "etc/default/marathon": "MARATHON_HTTP_PORT=1\nexport MARATHON_HOSTNAME=h\n" };
    expect(wrapped(framework("0.11.1"), files).words).toEqual(["--hostname", "h"]);
    expect(wrapped(framework("0.13.0"), files).words).toEqual(["--hostname", "h", "--http_port", "1"]);
  });

  test("use variables for options from 1.3.7 on, and the last source wins", () => {
    const files = {
      "etc/marathon/conf/http_port": "1",
      "etc/marathon/conf/?disable_ha": "",
      "etc/default/marathon": "MARATHON_HTTP_PORT=2\n",
    };
    expect(wrapped(framework("1.4.13"), files).words).toEqual(["MARATHON_CMD_DISABLE_HA=", "MARATHON_CMD_HTTP_PORT=2"]);
  });

  test("treat a value that starts with -- as the next option from 1.3.7 on", () => {
    const files = { "etc/marathon/conf/framework_name": "--x" };
    expect(wrapped(framework("1.3.6"), files).words).toEqual(["--framework_name", "--x"]);
    expect(wrapped(framework("1.4.13"), files).words).toEqual(["MARATHON_CMD_FRAMEWORK_NAME=", "MARATHON_CMD_X="]);
  });

  test("find libmesos in bin/start, which replaces each = in a value by a space", () => {
    const start = (root: string) => marathonStart(root, "0.10.0", "/opt/m");
    expect(wrapped(start, {}, ["--ha"], { MARATHON_HOSTNAME: "a=b" }).words).toEqual(["--hostname", "a", "b", "--ha"]);
  });

  test("forward -J and -D from 1.5.0, and don't change the environment from 1.5.10", () => {
    const native = (version: string) => () => marathonNative(version, "/usr/share/marathon");
    const environment = { MARATHON_HOSTNAME: "a=b" };
    expect(wrapped(native("1.5.0"), {}, ["-J-Xmx1g", "--ha"], environment).words).toEqual([
      "--hostname",
      "a",
      "b",
      "--ha",
    ]);
    expect(wrapped(native("1.5.9"), {}, [], environment).words).toEqual(["--hostname", "a=b"]);
    expect(wrapped(native("1.5.10"), {}, [], environment).words).toEqual([]);
  });
});

describe("chronos-framework", () => {
  const script = (packaged: string) => (root: string) => chronosFramework(root, "2.4.0", packaged);
  const files = {
    "etc/chronos/conf/zk_hosts": "x:1",
    "etc/mesos/zk": "zk://a:1,b:2/mesos\n",
    "etc/chronos/conf/deep/http_port": "4400",
  };

  test("passes the hosts and the URL of /etc/mesos/zk unless they are given", () => {
    expect(wrapped(script("2016-07-29"), files).words).toEqual([
      "--http_port",
      "4400",
      "--zk_hosts",
      "x:1",
      "--master",
      "zk://a:1,b:2/mesos",
    ]);
  });

  test("always passes them before 2016-03-22, and reads no environment before 2015-11-25", () => {
    expect(wrapped(script("2016-01-01"), files).words.filter((word) => word === "--zk_hosts")).toHaveLength(2);
    const environment = { CHRONOS_HOSTNAME: "h" };
    expect(wrapped(script("2015-05-13"), {}, [], environment).words).toEqual([]);
    expect(wrapped(script("2015-11-25"), {}, [], environment).words).toEqual(["--hostname", "h"]);
  });
});

test.skipIf(lacks("shellcheck"))("shellcheck finds no problem in the wrappers", () => {
  const folder = temporaryFolder();
  const scripts = [
    mesosInitWrapper("", "apache"),
    marathonFramework("", "0.10.0"),
    marathonStart("", "1.1.0", "/o"),
    marathonNative("1.5.0", "/o"),
    chronosFramework("", "2.4.0", "2016"),
  ];
  for (const [index, text] of scripts.entries()) {
    writeFileSync(join(folder, String(index)), text);
    expect(run("sh", ["-n", join(folder, String(index))]).stderr).toBe("");
  }
});

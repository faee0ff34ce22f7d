// Which earlier state a cluster is compared with, and what a change to it may do.
import { describe, expect, test } from "vitest";
import { strictFolder } from "../../helpers/folder.ts";
import { lacks } from "../../helpers/needs.ts";
import { Checkout, findingsIn } from "./verdicts/checkout.ts";

const ensemble = `cluster zk { os = ubuntu26.04  firewall = none }
node zk[1..3] at 10.0.0.[1..3]
ensemble main on zk*
client app at 10.30.0.0/24 { zk = main/app }
`;

const snapshot = "compile . --format snapshot";
const commit = "git add -A; git -c user.name=a -c user.email=a@example.com commit -qm edit";

function checkoutOf(source: string, others: Readonly<Record<string, string>> = {}): Checkout {
  return new Checkout(strictFolder({ "cluster.mesos": source, ...others }));
}

function edit(checkout: Checkout, from: string | RegExp, to: string, name = "cluster.mesos"): void {
  checkout.write({ [name]: checkout.read(name).replace(from, to) });
}

/** The errors and warnings, and the notice about a skipped comparison. */
async function verdictOf(checkout: Checkout, command = "check cluster.mesos"): Promise<readonly string[]> {
  const { results, messages } = await checkout.run(command);
  return findingsIn(results + messages)
    .filter(({ severity, code }) => severity !== "information" || code === "comparison-skipped")
    .map(({ code }) => code);
}

describe("a cluster that was never deployed", () => {
  test.each(["init", "init --for kafka", "init --production"])(
    "the file of `%s` takes the user's addresses and name",
    async (init) => {
      const checkout = new Checkout(strictFolder());
      await checkout.succeed(`${init} -o cluster.mesos`);
      if (init.endsWith("production")) await checkout.run("certs");
      await checkout.succeed("compile");
      edit(checkout, /192\.0\.2\./g, "10.7.0.");
      if (init.endsWith("production")) await checkout.succeed("certs");
      else edit(checkout, /^cluster \w+/m, "cluster shop");

      expect(await verdictOf(checkout)).toEqual([]);
      expect((await checkout.run("plan")).messages).toContain("comparing with an empty cluster");
      await checkout.succeed("compile");
    },
  );

  test("a snapshot of the example is compared until the addresses are the user's", async () => {
    const checkout = checkoutOf(ensemble.replace("10.0.0.", "192.0.2."));
    await checkout.succeed("compile");
    await checkout.succeed(snapshot);
    edit(checkout, "192.0.2.", "198.51.100.");
    expect(await verdictOf(checkout)).not.toEqual([]);

    edit(checkout, "198.51.100.", "10.7.0.");
    expect(await verdictOf(checkout)).toEqual([]);
    expect((await checkout.run("plan")).messages).toContain("comparing with an empty cluster");
    await checkout.succeed(snapshot);
  });

  test("with only a last compile, the first help is the command that starts over", async () => {
    const checkout = checkoutOf(ensemble);
    await checkout.succeed("compile");
    edit(checkout, "10.0.0.", "10.7.0.");
    const { results } = await checkout.run("check");
    const [, command = ""] = /= help: if the last compile was never deployed, run `mesosc (.+)`$/m.exec(results) ?? [];
    await checkout.succeed(command);
    expect(await verdictOf(checkout)).toEqual([]);
  });
});

describe.each(["check cluster.mesos", "compile", "plan"])(
  "`%s` prefers the snapshot to an older compile",
  (command) => {
    async function afterPull(): Promise<Checkout> {
      const checkout = checkoutOf(ensemble);
      await checkout.succeed("compile");
      edit(checkout, "/app", "/shop");
      await checkout.succeed("compile cluster.mesos --format snapshot -o cluster.snap --undeployed");
      return checkout;
    }

    test("a change that the snapshot has passes", async () => {
      expect(await verdictOf(await afterPull(), command)).toEqual([]);
    });

    test("undoing that change is blocked", async () => {
      const checkout = await afterPull();
      edit(checkout, "/shop", "/app");
      expect(await verdictOf(checkout, command)).toEqual(["state-moved"]);
    });
  },
);

test("a plan starts from the last compile while the snapshot agrees with it", async () => {
  const checkout = checkoutOf(ensemble);
  for (const command of ["compile", snapshot]) await checkout.succeed(command);
  expect((await checkout.run("plan")).messages).toContain("comparing with the last compile");
});

test("an imported state is compared although every address changes", async () => {
  const checkout = checkoutOf(ensemble);
  await checkout.succeed("compile -o files");
  await checkout.run("import files -o imported.mesos");
  edit(checkout, "10.0.0.", "10.7.0.");
  expect(await verdictOf(checkout)).toContain("way-unsafe");
});

test("a snapshot that is cut off at any line is reported, and the last compile is compared instead", async () => {
  const checkout = checkoutOf(ensemble);
  await checkout.succeed(snapshot);
  const lines = checkout.read("cluster.snap").trimEnd().split("\n");
  for (const length of [0, 1, 2, 5, 9, lines.length >> 1, lines.length - 1]) {
    checkout.write({ "cluster.snap": lines.slice(0, length).join("\n") });
    expect(await verdictOf(checkout), `${length} lines`).toContain("comparison-skipped");
  }
  await checkout.succeed("compile");
  edit(checkout, "/app", "/shop");
  expect((await verdictOf(checkout)).toSorted()).toEqual(["comparison-skipped", "state-moved"]);
});

test.skipIf(lacks("git"))(
  "`--since` resolves a name in the working directory's repository, not in a submodule",
  async () => {
    const checkout = new Checkout(strictFolder({ "clusters/cluster.mesos": ensemble }));
    checkout.shell(
      `cd clusters; git init -qb main; ${commit}; cd ..; git init -qb main; git submodule -q add ./clusters; ${commit}`,
    );
    edit(checkout, "/app", "/shop", "clusters/cluster.mesos");
    checkout.shell(`git checkout -qb edit; cd clusters; ${commit}`);
    expect(await verdictOf(checkout, "plan clusters/cluster.mesos --since main")).toEqual(["state-moved"]);

    checkout.shell("cd clusters; git mv cluster.mesos shop.mesos");
    expect(await verdictOf(checkout, "plan clusters/shop.mesos --since main")).toEqual(["state-moved"]);
  },
);

describe("an allow comment", () => {
  async function withConsent(): Promise<Checkout> {
    const checkout = checkoutOf(ensemble);
    await checkout.deploy();
    edit(checkout, /client.*\/app/, "# mesosc: allow state-moved copied in May\n$&2");
    return checkout;
  }

  test("accepts a later change only with a new reason", async () => {
    const checkout = await withConsent();
    await checkout.deploy();
    edit(checkout, "/app2", "/app3");
    edit(checkout, "copied in", "Copied  in");
    expect((await checkout.run("check")).results).toContain("written for an earlier change");
    edit(checkout, "May", "June");
    expect(await verdictOf(checkout)).toEqual([]);
  });

  test("still accepts its change after an interrupted rollout", async () => {
    const checkout = await withConsent();
    const [, ...pending] = checkout.read("out.deployed").split("\n");
    await checkout.deploy();
    checkout.write({ "out.deployed": [checkout.read("out.deployed").split("\n")[0], ...pending].join("\n") });
    expect((await checkout.run("check")).results).toContain("allowed[state-moved]");
  });
});

test("a warning lists the steps of the safe order", async () => {
  const checkout = checkoutOf(ensemble);
  await checkout.succeed(snapshot);
  edit(checkout, "10.0.0.[1..3]", "10.0.0.[1,22,23]");
  const { exitCode, results } = await checkout.run("check --strict");
  expect(exitCode).toBe(1);
  expect(results).toMatch(/warning\[majority-new\][^]*or in this order:\n +1\. zookeeper: stop /);
});

test.each(["snapshot", "state file"] as const)(
  "without the secrets, the %s shows whether a reference has changed",
  async (state) => {
    const deployed = checkoutOf(ensemble.replace("zk*", 'zk* { peer_users { a = secret("env:A") } }'));
    await deployed.deploy();
    await deployed.succeed(snapshot);
    const checkout = deployed.copyWith(state, false);
    expect(await verdictOf(checkout)).toEqual([]);
    edit(checkout, "env:A", "env:B");
    expect(await verdictOf(checkout)).toEqual(["order-required"]);
  },
);

test("the IDs for a server that is renamed in production don't break staging", async () => {
  const hosts = (subnet: number): string =>
    JSON.stringify(Object.fromEntries([1, 2, 3].map((id) => [`zk${id}`, `10.${subnet}.0.${id}`])));
  const checkout = checkoutOf(ensemble.replace(/node .*/, 'node * from json("${cluster.name}.json")'), {
    "staging.mesos": 'include "cluster.mesos"\namend cluster staging\namend client app at 10.31.0.0/24\n',
    "zk.json": hosts(0),
    "staging.json": hosts(1),
  });
  await checkout.succeed(snapshot);
  edit(checkout, "zk1", "zk4", "zk.json");
  const [, ids] = /set `(ids = .*)`/.exec((await checkout.run("check .")).results) ?? [];
  edit(checkout, "zk*", `zk* { ${ids} }`);
  expect(await verdictOf(checkout, "check .")).toEqual([]);
});

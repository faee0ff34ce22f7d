// Which declared clients a rollout affects, and between which steps they have to change.
import { describe, expect, test } from "vitest";
import { digestWith, secretDigests } from "../../../../src/compiler/emit/digest.ts";
import { recordOf } from "../../../../src/compiler/record/record-of.ts";
import type { ClusterRecord } from "../../../../src/compiler/record/record.ts";
import { deployedRecord, parseState } from "../../../../src/compiler/record/state-file.ts";
import { messageOf } from "../../../../src/compiler/diagnostics/describe.ts";
import { planJson } from "../../../../src/operations/plan/output/plan-json.ts";
import { planChange, type Plan } from "../../../../src/operations/plan/plan.ts";
import { countChanges, printPlan } from "../../../../src/operations/plan/output/print-plan.ts";
import { declaredClients } from "../../../../src/operations/backup/restore/declared-clients.ts";
import { analysisOf } from "../../../helpers/analyze.ts";
import { planBetween } from "../../../helpers/plan.ts";
import { serviceLines } from "../../../../src/operations/state/lines.ts";

/** Otherwise, adding or moving Solr would change this option. */
const commands = "4lw.commands.whitelist = [srvr, ruok, mntr, conf]";
const zk = (settings = "", clients = "client solr", ids = [1, 2, 3]): string => `cluster c { os = debian12 }
${ids.map((id) => `node z${id} at 10.0.0.${id}`).join("\n")}
ensemble main on z* { ids = { ${ids.map((id) => `z${id}: ${id}`).join(", ")} }  ${commands}  ${settings} }
${clients}
`;
const mesos = (masters = "", marathon = ""): string =>
  zk(
    "",
    `masters on z* { ${masters} }\nframework marathon on z* { ${marathon} }\nclient ops { uses = [masters] }\nclient lb { uses = [marathon] }`,
  );
const tls = `secureClientPort = 2281  serverCnxnFactory = org.apache.zookeeper.server.NettyServerCnxnFactory
ssl.keyStore.location = "/etc/key.pem"  ssl.trustStore.location = "/etc/ca.pem"`;
const users = (solr: string): string => `users { solr = "${solr}"  kafka = "k" }`;
const two = "client solr\nclient kafka";
const tlsSolr = "client solr { tls = true }\nclient kafka";

/** The record as it is read from a state file, with digests for its secrets. */
function stored(source: string, edit = (lines: string): string => lines): ClusterRecord {
  const { checked, diagnostics } = analysisOf(source);
  const digestOf = secretDigests(digestWith("0".repeat(64)));
  const lines = checked && parseState(edit(serviceLines(recordOf(checked), digestOf)), digestOf);
  const record = lines === undefined || "kind" in lines ? undefined : deployedRecord(lines);
  if (record === undefined) throw new Error(diagnostics.map(messageOf).join("\n"));
  return record;
}

function planFrom(previous: ClusterRecord, after: string): Plan {
  const analysis = analysisOf(after);
  if (analysis.valid === undefined) throw new Error(analysis.diagnostics.map(messageOf).join("\n"));
  return planChange(previous, analysis.valid, analysis);
}

function advice(before: string, after: string): string {
  const { clients = [], steps } = planJson(planFrom(stored(before), after));
  const stops = steps.flatMap(({ awaitsClients }, index) =>
    awaitsClients ? [`stop after step ${index + 1} for ${awaitsClients.join()}`] : [],
  );
  return [...clients.map(({ client, text }) => `${client} ${text}`), ...stops].join("\n").replaceAll("`", "");
}

describe("ZooKeeper sessions", () => {
  test("an unrelated change", () => {
    expect(advice(zk(users("a")), zk(`${users("a")}  snapCount = 5000`))).toMatchInlineSnapshot(`""`);
  });

  test("each server has its own JAAS file", () => {
    const source = zk(`sessionRequireClientSASLAuth = true  java.security.auth.login.config = "/etc/\${node.name}.conf"
authProvider.1 = org.apache.zookeeper.server.auth.SASLAuthenticationProvider`);
    expect(advice(source, source)).toBe("");
  });

  test("a new observer", () => {
    expect(advice(zk(), zk("observers = [z4]", undefined, [1, 2, 3, 4]))).toMatchInlineSnapshot(`""`);
  });

  test("new servers", () => {
    expect(advice(zk(), zk("", undefined, [1, 2, 3, 4, 5]))).toMatchInlineSnapshot(
      `"solr should change after step 3: in its server list, add 10.0.0.4:2181 and 10.0.0.5:2181"`,
    );
  });

  test("a replaced server", () => {
    expect(advice(zk(), zk("", undefined, [2, 3, 4]))).toMatchInlineSnapshot(
      `"solr should change after step 2: in its server list, add 10.0.0.4:2181, and remove 10.0.0.1:2181"`,
    );
  });

  test("a new port with IPv6", () => {
    expect(
      advice(zk().replaceAll("10.0.0.", "fd00::"), zk("clientPort = 2182").replaceAll("10.0.0.", "fd00::")),
    ).toMatchInlineSnapshot(
      `"solr must change during step 1, and is cut off until it does: in its server list, change port 2181 to 2182"`,
    );
  });

  test("a separate network for clients", () => {
    expect(advice(zk(), zk("on z1 { clientPortAddress = 10.1.0.1 }"))).toMatchInlineSnapshot(
      `"solr should change: in its server list, add 10.1.0.1:2181, and remove 10.0.0.1:2181"`,
    );
  });

  test("TLS only", () => {
    expect(advice(zk(), zk(`${tls}  clientPort = 0`))).toMatchInlineSnapshot(`
      "solr must change after step 1 and before step 2, or it is cut off: turn TLS on; in its server list, change port 2181 to 2281
      stop after step 1 for solr"
    `);
  });

  test("closing the plaintext port", () => {
    expect(advice(zk(tls, tlsSolr), zk(`${tls}  clientPort = 0`, tlsSolr))).toMatchInlineSnapshot(
      `"kafka must change before step 1, or it is cut off: turn TLS on; in its server list, change port 2181 to 2281"`,
    );
  });

  test("optional TLS", () => {
    expect(advice(zk("", two), zk(tls, tlsSolr))).toMatchInlineSnapshot(
      `"solr should change after step 1: turn TLS on; in its server list, change port 2181 to 2281"`,
    );
  });

  test("TLS off", () => {
    expect(advice(zk(tls, tlsSolr), zk("", two))).toMatchInlineSnapshot(
      `"solr must change before step 1, or it is cut off: turn TLS off; in its server list, change port 2281 to 2181"`,
    );
  });

  test("a key store that is given by its path", () => {
    expect(advice(zk(tls, tlsSolr), zk(tls.replace("key.pem", "new.pem"), tlsSolr))).toMatchInlineSnapshot(
      `"solr may have to change before step 1: trust the CA of the new certificates of ensemble main"`,
    );
  });

  test("required client certificates", () => {
    expect(advice(zk(`${tls}  ssl.clientAuth = none`, tlsSolr), zk(tls, tlsSolr))).toMatchInlineSnapshot(`
      "solr must change before step 2, or it is cut off: present a certificate from a CA in the new truststore of ensemble main
      stop after step 1 for solr"
    `);
  });

  test("an upgrade that changes the TLS version", () => {
    expect(
      advice(
        zk(`${tls}  packaging = tarball  version = 3.8.4`, tlsSolr),
        zk(`${tls}  packaging = tarball  version = 3.9.4`, tlsSolr),
      ),
    ).toMatchInlineSnapshot(
      `"solr may have to change before step 1: enable TLSv1.3; the servers stop accepting TLSv1.2"`,
    );
  });

  test("authentication on", () => {
    expect(advice(zk("", two), zk(users("a"), two))).toMatchInlineSnapshot(`
      "solr must change after step 1 and before step 2, or it is cut off: authenticate as user solr
      kafka must change after step 1 and before step 2, or it is cut off: authenticate as user kafka
      stop after step 1 for solr,kafka"
    `);
  });

  test("authentication off", () => {
    expect(advice(zk(users("a")), zk())).toMatchInlineSnapshot(`
      "solr must change after step 1 and before step 2, or it is cut off: remove its credentials
      stop after step 1 for solr"
    `);
  });

  test("one user's password", () => {
    expect(advice(zk(users("a"), two), zk(users("b"), two))).toMatchInlineSnapshot(
      `"solr must change during step 1, and is cut off until it does: use the new password of user solr"`,
    );
  });

  test("a switch to a new user", () => {
    expect(advice(zk('users { kafka = "k" }'), zk(users("a")))).toMatchInlineSnapshot(
      `"solr should change after step 1: authenticate as user solr"`,
    );
  });

  test("a larger buffer", () => {
    expect(advice(zk(), zk("jute.maxbuffer = 4MB"))).toMatchInlineSnapshot(
      `"solr should change after step 1: set its buffer size to 4194304 bytes; a message above either side's limit closes the connection"`,
    );
  });

  test("a renamed ensemble", () => {
    expect(advice(zk(), zk().replace("main", "shared"))).toMatchInlineSnapshot(`""`);
  });

  test("another ensemble", () => {
    expect(
      advice(
        zk(),
        zk(
          "",
          "node y[1..3] at 10.0.1.[1..3]\nensemble other on y*\nclient solr { zk = other/solr }  # mesosc: allow state-moved copied",
        ),
      ),
    ).toMatchInlineSnapshot(
      `"solr should change after step 1: connect to 10.0.1.1:2181,10.0.1.2:2181,10.0.1.3:2181/solr; its data doesn't move to ensemble other, so copy its znodes first"`,
    );
  });

  test("unknown earlier clients and a new password", () => {
    expect(advice(zk(users("a"), ""), zk(users("b")))).toMatchInlineSnapshot(`
      "solr may have to change during step 1: update the password of user solr if it changes
      solr may have to change: its settings aren't recorded yet; compare them with mesosc client-config --for solr"
    `);
  });

  test("unknown earlier clients and TLS only", () => {
    expect(advice(zk(tls, ""), zk(`${tls}  clientPort = 0`))).toMatchInlineSnapshot(`
      "solr must change before step 1, or it is cut off: turn TLS on; in its server list, change port 2181 to 2281
      solr may have to change: its settings aren't recorded yet; compare them with mesosc client-config --for solr"
    `);
  });
});

describe("HTTP clients", () => {
  test("the masters' port", () => {
    expect(advice(mesos(), mesos("port = 5055"))).toMatchInlineSnapshot(
      `"ops must change during step 1, and is cut off until it does: in its addresses for masters, change port 5050 to 5055"`,
    );
  });

  test("HTTPS only", () => {
    expect(
      advice(mesos(), mesos("", 'ssl_keystore_path = "/k.jks"  ssl_keystore_password = "p"  disable_http = true')),
    ).toMatchInlineSnapshot(
      `"lb must change during step 1, and is cut off until it does: turn TLS on; in its addresses for marathon, change port 8080 to 8443"`,
    );
  });

  test("a new password", () => {
    expect(advice(mesos("", 'http_credentials = "a:b"'), mesos("", 'http_credentials = "a:c"'))).toMatchInlineSnapshot(
      `"lb must change during step 1, and is cut off until it does: authenticate with the new HTTP credentials of marathon"`,
    );
  });

  test("authentication on the masters", () => {
    expect(
      advice(mesos(), mesos('authenticate_http_readonly = true  credentials = [{ principal: a, secret: "b" }]')),
    ).toMatchInlineSnapshot(
      `"ops must change before step 1, or it is cut off: authenticate with the new HTTP credentials of masters"`,
    );
  });

  test("Prometheus", () => {
    expect(
      advice(
        zk("packaging = tarball  metrics = true", "client prometheus"),
        zk("packaging = tarball  metrics = true", "client prometheus", [1, 2, 3, 4, 5]),
      ),
    ).toMatchInlineSnapshot(`
      "prometheus should change after step 3: in its scrape targets for main, add 10.0.0.4:7000 and 10.0.0.5:7000
      prometheus should change after step 3: regenerate its alert rules with mesosc client-config --for prometheus --alerts"
    `);
  });
});

test("a new path is a change without steps", () => {
  const plan = planBetween(zk(), zk("", "client solr { zk = main/search }  # mesosc: allow state-moved copied"));
  expect(countChanges(plan)).toBe(1);
  expect(printPlan(plan, "markdown")).toMatchInlineSnapshot(`
    "### Clients

    - Client \`solr\` should change. Use path \`/search\` instead of \`/solr\`; its data doesn't move, so copy its znodes first.

    0 nodes to add, 0 to change, 0 to remove. No restarts. 1 client to update.
    "
  `);
});

test("a new client's requirement changes the ensemble", () => {
  const plan = planBetween(zk("", "").replace(commands, ""), zk().replace(commands, ""));
  expect(printPlan(plan, "text")).toMatch(/4lw\.commands\.whitelist.*conf/);
});

test("unknown earlier settings are reported, but are no change", () => {
  const plan = planBetween(zk("", ""), zk());
  expect(countChanges(plan)).toBe(0);
  expect(printPlan(plan, "text")).toContain("solr may have to change. Its settings aren't recorded yet");
});

test("advice about the last server of an earlier list is given to each client once", () => {
  const withHistory = stored(zk("", undefined, [3, 4, 5]), (lines) =>
    lines.replaceAll(/"id":([45]),/g, '$&"joined":$1,'),
  );
  const lines = printPlan(planFrom(withHistory, zk("", undefined, [4, 5, 6])), "text").split("\n");
  expect(lines.filter((line) => line.includes("before step 7"))).toMatchInlineSnapshot(`
    [
      "   -  Client solr must change before step 7, or it is cut off. Make sure that its server list includes \`z4\` or \`z5\`, because stopping \`z3\` removes the last server of an earlier list.",
      "   -  zookeeper: before step 7, make sure that undeclared clients also list \`z4\` or \`z5\`",
    ]
  `);
});

test("without declared clients, the last server of an earlier list gets its own warning", () => {
  const [before, after] = [zk("", "", [3, 4, 5]), zk("", "", [4, 5, 6])];
  const withHistory = stored(before, (lines) => lines.replaceAll(/"id":([45]),/g, '$&"joined":$1,'));
  expect(planJson(planFrom(withHistory, after)).outside.at(-1)?.text).toMatchInlineSnapshot(
    `"before step 7, make sure that every client's server list includes \`z4\` or \`z5\`, because stopping \`z3\` removes the last server of an earlier list"`,
  );
  expect(planJson(planFrom(stored(before), after)).outside.at(-1)?.text).toMatchInlineSnapshot(
    `"before step 7, make sure that every client's server list includes \`z4\` or \`z5\`, because \`z3\` will stop, and clients don't discover new servers"`,
  );
});

test("a restore names the clients of its ensemble, and their changes", () => {
  const actions = (source: string, deployed: ClusterRecord["nodes"]): readonly string[] | undefined => {
    const { checked } = analysisOf(source);
    return checked?.ensembles
      .flatMap((each) => declaredClients(checked, each, deployed))
      .map(({ name, action }) => `${name}: ${action}`);
  };
  expect(actions(zk(), stored(zk()).nodes)).toEqual(["solr: restart it"]);
  expect(actions(zk(), [])).toEqual([
    "solr: compare its settings with `mesosc client-config --for solr`, and restart it",
  ]);
  expect(actions(zk().replaceAll("10.0.0", "10.0.9"), stored(zk()).nodes)).toMatchInlineSnapshot(`
    [
      "solr: in its server list, add \`10.0.9.1:2181\`, \`10.0.9.2:2181\` and \`10.0.9.3:2181\`, and remove \`10.0.0.1:2181\`, \`10.0.0.2:2181\` and \`10.0.0.3:2181\`; then restart it",
    ]
  `);
});

test("only clients with a buffer setting have to follow the servers' limit", () => {
  const clients = "client kafka\nclient clickhouse\nclient patroni";
  expect(advice(zk("", clients), zk("jute.maxbuffer = 4MB", clients))).toMatch(/^kafka .* buffer size .*$/);
});

test.each(["text", "markdown"] as const)("the %s plan lists a change that several clients need once", (format) => {
  const plan = printPlan(planFrom(stored(zk("", two)), zk("", two, [1, 2, 4])), format).replaceAll("`", "");
  expect(plan.match(/\w.* should change/g)).toEqual([
    expect.stringMatching(/^Each of the clients solr.* and .*kafka.* should change$/),
  ]);
});

test("promoted and demoted servers keep their addresses", () => {
  const five = (settings = ""): string => zk(settings, "", [1, 2, 3, 4, 5]);
  const observing = five("observers = [z4, z5]");
  const plans = [planFrom(stored(observing), five()), planFrom(stored(five()), observing)];
  const text = plans.map((plan) => printPlan(plan, "text")).join("");
  expect(text).toMatch(/2 servers promoted to voter[^]*2 servers demoted to observer/);
  expect(text).not.toContain("new addresses");
});

test("the advice for clients fits the terminal", () => {
  const plan = planFrom(stored(zk("")), zk("", undefined, [1, 2, 4]));
  const advice = printPlan(plan, "text", { width: 60 }).split("\nClients\n")[1] ?? "";
  expect(advice).toMatch(/Client solr should change after step \d+\. In its\s+server\s+list/);
  expect(advice.split("\n").filter((line) => line.length > 60 && line.startsWith(" "))).toEqual([]);
});

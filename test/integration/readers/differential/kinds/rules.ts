// Settings that are missing, or that contradict each other.
import { all, append, change, harmless, kind, remove, replace, set, type Edit, type Kind } from "../kind.ts";

const clientSuffix = (suffix: string): Edit => replace(/:3888$/gm, `$&;${suffix}`);
const observers = (ids: string): Edit => replace(new RegExp(`^server\\.[${ids}]=.*`, "gm"), "$&:observer");
const onlyServer = all(append("server.1=zk1:2888:3888"), change({ myid: "1\n" }));
const noClients = { harm: "no client can connect" };
const sasl = (...names: readonly string[]): Edit => append(...names.map((name) => `quorum.auth.${name}=true`));

export const rules: readonly Kind[] = [
  kind("no dataDir", "ensemble", remove("dataDir")),
  kind("no dataDir on a standalone server", "standalone", remove("dataDir")),
  kind("only dataLogDir", "standalone", all(remove("dataDir"), set("dataLogDir=/srv/zk/log"))),
  kind("neither dataDir nor tickTime", "ensemble", remove("dataDir", "tickTime")),
  kind("no clientPort", "ensemble", remove("clientPort"), noClients),
  kind("no clientPort on a standalone server", "standalone", remove("clientPort"), noClients),
  kind("only secureClientPort", "standalone", all(remove("clientPort"), set("secureClientPort=2281"))),
  harmless("no tickTime", "any", remove("tickTime")),
  kind("no initLimit", "ensemble", remove("initLimit")),
  kind("no syncLimit", "ensemble", remove("syncLimit")),
  harmless("no limits on a standalone server", "standalone", remove("initLimit", "syncLimit")),
  harmless("no limits on the only server", "standalone", all(onlyServer, remove("initLimit", "syncLimit"))),
  kind(
    "no limits in an ensemble of one",
    "standalone",
    all(onlyServer, remove("initLimit"), set("standaloneEnabled=false")),
  ),
  kind(
    "`syncLimit=0` in an ensemble of one",
    "standalone",
    all(onlyServer, set("syncLimit=0", "standaloneEnabled=false")),
  ),
  harmless("an ensemble of one", "standalone", all(onlyServer, set("standaloneEnabled=false"))),
  kind("`standaloneEnabled=false` without servers", "standalone", set("standaloneEnabled=false")),
  harmless("`standaloneEnabled=true` in an ensemble", "ensemble", set("standaloneEnabled=true")),
  kind("only observers", "three", observers("123")),
  kind("one voter with observers", "three", observers("23")),
  kind("one voter with observers, not standalone", "three", all(observers("23"), set("standaloneEnabled=false"))),
  kind("an observer as the only server", "standalone", all(onlyServer, observers("1"))),
  kind(
    "an observer without peerType",
    "three",
    all(append("server.4=zk4:2888:3888:observer"), change({ myid: "4\n" })),
  ),
  kind("clientPort differs from `;PORT`", "ensemble", clientSuffix("2182")),
  kind("clientPort differs from `;HOST:PORT`", "three", replace(/(zk\d):2888:3888/g, "$&;$1:2182")),
  kind("clientPort differs from the own `;PORT` only", "three", all(clientSuffix("2181"), replace(";2181", ";2182"))),
  kind(
    "secureClientPort equals `;PORT;PORT`",
    "ensemble",
    all(clientSuffix("2181;2281"), set("secureClientPort=2281")),
  ),
  harmless("clientPort equals `;PORT`", "ensemble", clientSuffix("2181")),
  harmless("clientPort equals `;HOST:PORT`", "three", replace(/(zk\d):2888:3888/g, "$&;$1:2181")),
  harmless("clientPort differs from another server's `;PORT`", "three", replace(/(zk(\d)):2888:3888/g, "$&;218$2")),
  harmless("`;PORT` instead of clientPort", "ensemble", all(clientSuffix("2181"), remove("clientPort"))),
  kind(
    "`;PORT` only for the other servers",
    "three",
    all(replace(/zk[23]:2888:3888/g, "$&;2181"), remove("clientPort")),
    noClients,
  ),
  kind("clientPortAddress with `;PORT`", "ensemble", all(clientSuffix("2181"), set("clientPortAddress=10.0.0.1"))),
  kind(
    "clientPortAddress differs from `;HOST:PORT`",
    "three",
    all(replace(/zk(\d):2888:3888/g, "$&;10.0.0.$1:2181"), set("clientPortAddress=10.0.0.7")),
  ),
  harmless(
    "clientPortAddress names the address in `;HOST:PORT`",
    "three",
    all(replace(/zk(\d):2888:3888/g, "$&;10.0.0.$1:2181"), set("clientPortAddress=zk1")),
  ),
  harmless(
    "a wildcard clientPortAddress with `;PORT`",
    "ensemble",
    all(clientSuffix("2181"), set("clientPortAddress=0.0.0.0")),
  ),
  kind(
    "clientPortAddress without clientPort",
    "ensemble",
    all(clientSuffix("2181"), remove("clientPort"), set("clientPortAddress=0.0.0.0")),
  ),
  kind(
    "clientPortAddress with only secureClientPort",
    "standalone",
    all(remove("clientPort"), set("secureClientPort=2281", "clientPortAddress=0.0.0.0")),
  ),
  kind("secureClientPortAddress without secureClientPort", "any", set("secureClientPortAddress=0.0.0.0"), {
    acceptedBy: "3.5.1",
  }),
  kind("an unknown ssl.authProvider", "standalone", set("secureClientPort=2281", "ssl.authProvider=custom"), {
    dependsOnHost: "a JVM flag can register the provider",
  }),
  kind("minSessionTimeout alone", "any", set("minSessionTimeout=4000")),
  kind("minSessionTimeout above 20 ticks", "any", set("minSessionTimeout=90000")),
  kind("minSessionTimeout above maxSessionTimeout", "any", set("minSessionTimeout=30000", "maxSessionTimeout=20000")),
  kind("maxSessionTimeout below 2 ticks", "any", set("maxSessionTimeout=60")),
  kind("`maxSessionTimeout=0`", "any", set("maxSessionTimeout=0"), { harm: "every session expires at once" }),
  kind("`maxSessionTimeout=-2`", "any", set("maxSessionTimeout=-2")),
  kind("`maxSessionTimeout=-1` with a minimum", "any", set("minSessionTimeout=4000", "maxSessionTimeout=-1")),
  kind("`maxSessionTimeout=-1` with a large minimum", "any", set("minSessionTimeout=90000", "maxSessionTimeout=-1")),
  kind("`minSessionTimeout=-1` with a small maximum", "any", set("minSessionTimeout=-1", "maxSessionTimeout=1000")),
  kind("`minSessionTimeout=0`", "any", set("minSessionTimeout=0", "maxSessionTimeout=40000")),
  harmless("both session limits -1", "any", set("minSessionTimeout=-1", "maxSessionTimeout=-1")),
  harmless("equal session limits", "any", set("minSessionTimeout=30000", "maxSessionTimeout=30000")),
  kind("a tickTime whose 20 ticks overflow", "standalone", set("tickTime=200000000"), {
    harm: "the session timeouts are negative",
  }),
  kind("serverRequireSasl alone", "ensemble", sasl("serverRequireSasl")),
  kind("learnerRequireSasl alone", "ensemble", sasl("learnerRequireSasl")),
  kind("learnerRequireSasl on a standalone server", "standalone", sasl("learnerRequireSasl")),
  kind("both SASL requirements without enableSasl", "ensemble", sasl("learnerRequireSasl", "serverRequireSasl")),
  kind("serverRequireSasl without learnerRequireSasl", "ensemble", sasl("enableSasl", "serverRequireSasl")),
  kind(
    "a SASL requirement with `enableSasl=false`",
    "ensemble",
    all(sasl("learnerRequireSasl"), set("quorum.auth.enableSasl=false")),
  ),
  kind(
    "a SASL requirement with `enableSasl=yes`",
    "ensemble",
    all(sasl("learnerRequireSasl"), set("quorum.auth.enableSasl=yes")),
  ),
  kind("all three SASL flags", "ensemble", sasl("enableSasl", "learnerRequireSasl", "serverRequireSasl")),
];

// Timeouts of an ensemble and its clients.
import { testMarks, testMessages } from "../../../../helpers/findings.ts";

const ensemble = (settings: string): string => `ensemble main on m[1..3] { ${settings} }`;

testMarks("zk-timing", {
  "the defaults fit those of Mesos": "",
  "the default of `tickTime`": ensemble("tickTime = 2000"),
  "the defaults of the limits": ensemble("initLimit = 10  syncLimit = 5"),
  "equal limits": ensemble("initLimit = 5  syncLimit = 5"),
  "an hour": ensemble("initLimit = 1h"),
  "a limit below a second": `
ensemble main on m[1..3] { tickTime = 150  minSessionTimeout = 10s  maxSessionTimeout = 10s }
                                      ^^^ 750 ms in total`,
  "a tick that is too long for the default of Mesos": `
ensemble main on m[1..3] { tickTime = 6000 }
                                      ^^^^ 10 s becomes 12 s`,
  "only the session timeout is underlined, not the tick": `
ensemble main on m[1..3] { tickTime = 6000 }
masters on m[1..3] { zk_session_timeout = 5s }
                                          ^^ 5 s becomes 12 s`,
  "a requested session timeout outside the limits": `
masters on m[1..3] { zk_session_timeout = 60s }
                                          ^^^ 1 min becomes 40 s`,
  "maxSessionTimeout can allow it": `${ensemble("maxSessionTimeout = 60s")}
masters on m[1..3] { zk_session_timeout = 60s }`,
  "clients of other ensembles": `cluster c
node m[1..3] at 10.0.0.[1..3]
node z[1..3] at 10.0.1.[1..3]
ensemble main on m[1..3]
ensemble slow on z[1..3] { tickTime = 6000 }
masters on m[1..3] { zk = main/mesos }`,
  "the default session timeout of Marathon": `cluster c { versions { marathon = 0.10.0 } }
framework marathon on m[1..2]`,
  "contradictory limits are reported by another check": ensemble("minSessionTimeout = 60s"),
});

testMessages("zk-timing", {
  "a syncLimit above the default initLimit": [
    ensemble("syncLimit = 20"),
    "syncLimit (20 ticks) is greater than initLimit (10 ticks)",
  ],
  "an initLimit below the default syncLimit": [ensemble("initLimit = 3"), 1],
  "a limit of hours": [ensemble("initLimit = 30000"), "initLimit is 16.7 h (30000 × tickTime 2 s)"],
  "two limits of hours": [ensemble("syncLimit = 5000  initLimit = 5000"), 1],
  "a tick that is too short for the default of Mesos": [
    ensemble("tickTime = 400"),
    "masters request a session timeout of 10 s, but ensemble main only allows 800 ms to 8 s",
  ],
});

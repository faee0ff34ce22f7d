// A Dockerfile or its start script can complete the zoo.cfg that it copies.
import { expect, test } from "vitest";
import { problemsIn, type Files } from "../../../helpers/daemon-files.ts";

const partial = "tickTime=2000\ninitLimit=10\nsyncLimit=5\nclientPort=2181\nstandaloneEnabled=false\n";
const lines = 'echo "dataDir=/data" >> /conf/zoo.cfg && echo "dynamicConfigFile=/data/servers" >> /conf/zoo.cfg';
const build = (steps: string): string => `FROM zookeeper:3.9.4\n${steps}\n`;
const copy = "COPY zoo.cfg /conf/";

test.each<[string, Files]>([
  ["RUN", { "zoo.cfg": partial, Dockerfile: build(`${copy}\nRUN ${lines}`) }],
  ["a directory", { "conf/zoo.cfg": partial, "docker/Dockerfile": build(`ADD ["./conf/", "/conf"]\nRUN ${lines}`) }],
  ["a file of lines", { "zoo.cfg": partial, Dockerfile: build(`COPY . /conf\nRUN cat /conf/more >> /conf/zoo.cfg`) }],
  [
    "a start script",
    {
      "zoo.cfg": partial,
      Dockerfile: build(`${copy}\nCOPY bin/start.sh /\nENTRYPOINT ["/start.sh"]`),
      "bin/start.sh":
        'echo dataDir=/data >> $ZOO_CFG\nfor i in 1 2 3; do echo "server.$i=zk$i:2888:3888" >> $ZOO_CFG; done\n',
    },
  ],
])("%s completes the file", async (_, files) => {
  expect(await problemsIn(files)).toEqual([]);
  expect(await problemsIn(files, Object.keys(files).slice(0, 1))).toEqual([]);
});

test.each([
  ["only copies the file", `${copy}\nRUN chown zookeeper /conf/zoo.cfg`],
  ["has the lines in a comment", `${copy}\n# RUN ${lines}`],
  ["adds a different setting", `${copy}\nRUN echo maxClientCnxns=0 >> /conf/zoo.cfg`],
  ["copies a different file", `COPY other/zoo.cfg /conf/\nRUN ${lines}`],
])("the errors remain if the Dockerfile %s", async (_, steps) => {
  expect(await problemsIn({ "zoo.cfg": partial, Dockerfile: build(steps) })).toEqual([
    "error option-required zoo.cfg:1",
    "error setting-fatal zoo.cfg:5",
  ]);
});

// The quick fixes that declare a missing cluster, node, ensemble or masters.
import { expect, test } from "vitest";
import { createWriter } from "./writer.ts";
import { statementCodes } from "../../../helpers/statements.ts";

const head =
  "cluster c { os = ubuntu26.04  firewall = none  versions { mesos = 1.11.0 } }\nnode m[1..3] at 10.0.0.[1..3]\n";
const ensemble = "ensemble main on m*\n";

// The first fix inserts the text between « and ».
test.each([
  "«cluster main {}\n»",
  "# Ours.«\ncluster main {}\n»",
  "\uFEFF«cluster main {}\n»let a = 1",
  "# Header.\r\n\r\n«cluster main {}\r\n»# Servers.\r\nnode m1\r\n",
  "cluster c\n\n«node zk[1..3] at \n»# Servers.\nensemble main on zk*\n",
  "cluster c\n«node n[1..3] at \n»ensemble main on *\n",
  "cluster c\n«node r1-n[1..3] at \n»group g = r*-n?\nensemble main on g\n",
  "cluster c\n«node r[a,b,c]-[01..01] at \n»ensemble main on r[a,b,c]-[01..01]\n",
  "cluster c\n«node zk[1..3] at \n»ensemble main« on zk[1..3]» { tickTime = 2s }\n",
  "cluster c\n«node zk[1..3] at \n»ensemble main on« zk[1..3]»\n",
  "cluster c\n«node m[1..3] at \n»masters« on m[1..3]»\n",
  "cluster c\nnode m[1..3] # Old.«\nnode m[4..5] at »\nensemble main on m[1..5]\n",
  "cluster c\nnode m[2..4]«\nnode m1 at \nnode m5 at \n» ensemble main on m[1..5]\n",
  "cluster c\nnode m[1..3]«\nnode far at »\nensemble main on m* { observers = far }\n",
  `${head}«ensemble main on m*\n»masters on m*\n`,
  `${head}«ensemble main on \n»masters on m[1..2]\n`,
  `${head}«ensemble zk on m*\n»masters on m* { zk = zk/mesos }\n`,
  `${head}«ensemble main on \n»client kafka at 10.0.1.1\n`,
  `${head}ensemble main on m*«\nensemble events on »\nclient kafka at 10.0.1.1 { zk = events/kafka }\n`,
  `${head}${ensemble}«masters on m*\n»agents on m*\n`,
])("%j", async (marked) => {
  const writer = createWriter(marked.replaceAll(/«[^»]*»/g, ""));
  const [first] = await writer.fixes();
  expect(await writer.fix(first?.title ?? "a fix")).toBe(marked.replaceAll(/[«»]/g, ""));
  // A value that only the user has remains an error. Most of these texts also lack settings such as `os`.
  expect(writer.errors().find((code) => !statementCodes.includes(code))).toBe(
    / (?:at|on) (?:\n|»)/.test(marked) ? "syntax-error" : undefined,
  );
});

test.each([
  `${head}ensemble main on m* except x1\n`,
  `${head}ensemble main on m* except m*\n`,
  `${head}ensemble main on m* { on x* { tickTime = 2s } }\n`,
  `${head}ensemble main on a/b\n`,
  `${head}${ensemble}ensemble other { servers = ["zk:2181"] }\nmasters on m*\n`,
  `${head}${ensemble}include "unread.mesos"\nmasters on x*\n`,
  'cluster c\ninclude "unread.mesos"\nmasters on\n',
  "cluster c\nensemble main { servers = }\n",
])("nothing is declared for %j", async (text) => {
  expect(await createWriter(text).fixes()).toEqual([]);
});

test("a node that one of two clusters lacks isn't declared in the file that they share", async () => {
  const others = { "a.mesos": `${head}include "roles.mesos"\n`, "b.mesos": 'cluster b\ninclude "roles.mesos"\n' };
  const fixes = await createWriter(ensemble, { name: "roles.mesos", others }).fixes();
  expect(fixes).toMatchObject([{ edit: { documentChanges: [{ textDocument: { uri: "file:///memory/b.mesos" } }] } }]);
});

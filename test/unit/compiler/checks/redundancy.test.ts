// The number of ZooKeeper servers, masters and framework instances.
import { expect, test } from "vitest";
import { help, testMarks, testMessages } from "../../../helpers/findings.ts";

const nodes = (rest: string): string => `cluster c\nnode m[1..6] at 10.0.0.[1..6]\n${rest}`;

testMarks("ensemble-single", {
  "an external ensemble can have several servers behind one name": `
ensemble shared { servers = ["zk.example.com:2181"] }`,
  "a single voter with observers is reported by another check": "ensemble main on m1 { observers = m[2..3] }",
});

testMarks("ensemble-even", {
  "three voters": "ensemble main on m[1..3]",
  "five voters": nodes("ensemble main on m[1..5]"),
  "two voters tolerate fewer failures than one": `
ensemble main on m[1..2]
                 ^^^^^^^ 2 voters tolerate no failures, because a majority needs both`,
  "three voters and one observer": nodes("ensemble main on m[1..3] { observers = m4 }"),
  "four voters and one observer": nodes(`ensemble main on m[1..4] { observers = m5 }
                 ^^^^^^^ 4 voters tolerate only 1 failure, the same as 3`),
  "a selector with `except` is underlined completely": nodes(`ensemble main on m[1..5] except m2
                 ^^^^^^^^^^^^^^^^^ 4 voters tolerate only 1 failure, the same as 3`),
  "external ensembles are not checked": 'ensemble shared { servers = ["a:2181", "b:2181"] }',
});

testMessages("ensemble-even", {
  "all ensembles are checked": [nodes("ensemble one on m[1..2]\nensemble two on m[3..6]"), 2],
});

test("the help names the server to change", () => {
  expect(help("ensemble-even", nodes("ensemble main on m[1..6]"))).toBe(
    "make m6 an observer: set `observers = m6`\nor leave out m6: write `on m[1..6] except m6`",
  );
});

testMessages("ensemble-observers", {
  "only observers": ["ensemble main on m[1..2] { observers = m[1..2] }", "ensemble main has 2 observers but no voters"],
});

testMarks("ensemble-observers", {
  "three voters are enough": nodes("ensemble main on m[1..3] { observers = m[4..5] }"),
  "standaloneEnabled = false allows a single voter": `
ensemble main on m1 { observers = m2  standaloneEnabled = false }`,
});

testMarks("masters-single", {
  "two masters": "masters on m[1..2]",
  "a cluster without masters": "cluster c\nnode zk at 10.0.0.1\nensemble main on zk",
});

testMarks("masters-even", {
  "one master": "masters on m1",
  "three masters with four servers": nodes("ensemble main on m[1..4]\nmasters on m[1..3]"),
  "five masters": nodes("ensemble main on m[1..3]\nmasters on m[1..5]"),
});

testMarks("framework-single", {
  "each framework is checked separately": `
framework marathon on m[1..2]
framework chronos as batch on m3
                              ^^ no standby`,
  "with a single master": "masters on m1\nframework marathon on m1",
  "frameworks that elect no leader have no standby": `
framework mesos-compose on m1 { MESOS_MASTER = "leader.mesos:5050" }`,
});

testMessages("framework-single", {
  "the message contains the framework's name": [
    "framework marathon as batch on m1",
    "framework batch runs only on m1: if that node is down, no other instance takes over",
  ],
});

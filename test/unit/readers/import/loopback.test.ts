// Import keeps the listen addresses of servers whose nodes are at a loopback address.
import { expect, test } from "vitest";
import { importHosts, zooKeeperHost } from "./hosts.ts";

const servers = "initLimit=10\nsyncLimit=5\nserver.1=127.0.0.1:2888:3888\nstandaloneEnabled=false";

test.each([
  ["", ["clientPortAddress = unset", "admin.serverAddress = 0.0.0.0"]],
  ["clientPortAddress=127.0.0.1\nadmin.enableServer=false", []],
])("a server at 127.0.0.1 with %j", async (lines, expected) => {
  const { text, comparison } = await importHosts({ "127.0.0.1": zooKeeperHost(`${servers}\n${lines}`) });
  expect(text).toContain("node 127.0.0.1");
  expect(text.replaceAll(/ +/g, " ").match(/\S+Address = \S+/g) ?? []).toEqual(expected);
  expect(comparison?.flatMap(({ differences }) => differences)).toEqual([]);
});

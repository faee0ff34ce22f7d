// inspect FILE PASSWORD SERVER...: reads the znodes whose paths the file lists, and prints a `Copy` for each server, as JSON.
import { readFileSync } from "node:fs";
import { branches } from "./large-tree.ts";
import { errorCodes, openSession, type Znode } from "./session.ts";

export interface Copy {
  /** For each path, the znode or the code of an error. */
  readonly znodes: Readonly<Record<string, Znode | number>>;
  /** The paths of all children of the large tree's branches. */
  readonly listed: readonly string[];
}

const [file = "", password = "", ...servers] = process.argv.slice(2);
const paths = JSON.parse(readFileSync(file, "utf8")) as string[];

async function readCopy(server: string): Promise<Copy> {
  const session = await openSession(server, password, 30_000);
  // Waits until the server has caught up with its leader.
  await session.list();
  const znodes: Record<string, Znode | number> = {};
  for (let start = 0; start < paths.length; start += 200)
    await Promise.all(
      paths.slice(start, start + 200).map(async (path) => (znodes[path] = await session.inspect(path))),
    );
  const listed: string[] = [];
  for (const branch of branches) {
    if ((await session.inspect(branch)) === errorCodes.noNode) continue;
    listed.push(...(await session.list(branch)).map((name) => `${branch}/${name}`));
  }
  await session.end();
  return { znodes, listed };
}

// A server that can't be read has `null`.
console.log(JSON.stringify(await Promise.all(servers.map((server) => readCopy(server).catch(() => null)))));

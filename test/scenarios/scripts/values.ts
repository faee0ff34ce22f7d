// values SERVER create|update|stale: creates or updates 600 znodes, or prints how many lack the update. `touch` only opens a session.
import { openSession } from "./session.ts";

const [server = "", action] = process.argv.slice(2);

const session = await openSession(server);
await session.list();
let stale = 0;
for (let index = 0; index < 600; index++) {
  const path = `/value${index}`;
  if (action === "create") await session.create(path);
  else if (action === "update") await session.update(path, "new");
  else if (action === "stale" && (await session.read(path)) !== "new") stale++;
}
console.log(stale);
await session.end();

// values SERVER create|update|stale: creates or updates 600 znodes, or prints how many lack the update. `touch` only opens a session,
// and `fill` creates the znodes with 240 MB of data.
import { openSession } from "./session.ts";

const [server = "", action] = process.argv.slice(2);

const session = await openSession(server);
await session.list();
let stale = 0;
for (let index = 0; index < 600; index++) {
  const path = `/value${index}`;
  if (action === "create" || action === "fill") await session.create(path);
  if (action === "fill") await session.update(path, "x".repeat(400_000));
  else if (action === "update") await session.update(path, "new");
  else if (action === "stale" && (await session.read(path)) !== "new") stale++;
}
console.log(stale);
await session.end();

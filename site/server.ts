// A minimal static file server on localhost. The site must work with any such server.
import { createReadStream, statSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { extname, join, normalize } from "node:path";
import { tryTo } from "../src/support/try-to.ts";

const types: Readonly<Record<string, string>> = {
  ".html": "text/html; charset=utf-8",
  ".css": "text/css",
  ".js": "text/javascript",
  ".json": "application/json",
  ".svg": "image/svg+xml",
};

/** Throws if the URL is malformed, like `/100%`, or if nothing is at its path. */
function fileAt(folder: string, url: string): string | undefined {
  const { pathname } = new URL(url, "http://localhost");
  const asked = join(folder, normalize(decodeURIComponent(pathname)));
  const path = asked.endsWith("/") ? `${asked}index.html` : asked;
  return statSync(path).isFile() ? path : undefined;
}

/** With port 0, the system chooses a free one. */
export async function serveFolder(folder: string, port: number): Promise<{ readonly address: string; close(): void }> {
  const server = createServer((request, response) => {
    const path = tryTo(() => fileAt(folder, request.url ?? "/"));
    response.writeHead(path === undefined ? 404 : 200, { "content-type": types[extname(path ?? "")] ?? "text/plain" });
    if (path !== undefined) createReadStream(path).pipe(response);
    else response.end("not found\n");
  });
  await new Promise<void>((resolve) => server.listen(port, "127.0.0.1", resolve));
  return {
    address: `http://127.0.0.1:${(server.address() as AddressInfo).port}/`,
    close: () => void server.close(),
  };
}

// Opens the pages of a server in a browser.
import type { ChildProcess } from "node:child_process";
import { chromium, type BrowserContext } from "playwright-core";
import { waitTimeout } from "./timeouts.ts";
import { findProgram } from "./installed.ts";

export interface Visit {
  readonly address: string;
  /** Its pages share a window and a cache. */
  readonly browser: BrowserContext;
  close(): Promise<void>;
}

/** The headless shell is preferred, because it needs a third less CPU time. */
const program = findProgram("chromium-headless-shell") ?? findProgram("chromium");

/** Waits until the server prints its address, and starts Chromium. */
export async function visit(server: ChildProcess): Promise<Visit> {
  const address = await new Promise<string>((found, failed) => {
    server.stdout?.on("data", (text: Buffer) => {
      const [url] = /http:\/\/\S+/.exec(text.toString()) ?? [];
      if (url !== undefined) found(url);
    });
    server.once("exit", () => failed(new Error(`${server.spawnargs.join(" ")} ended without an address`)));
  });
  const browser = await chromium.launch({
    executablePath: program ?? "",
    args: [
      // As root, Chromium starts only without its sandbox.
      "--no-sandbox",
      // Without a GPU, Chromium would emulate one.
      "--disable-gpu",
      "--disable-software-rasterizer",
      // A page is closed before optimized code repays its compilation.
      "--js-flags=--no-turbofan --no-maglev",
    ],
    timeout: waitTimeout,
  });
  return {
    address,
    browser: await browser.newContext(),
    async close() {
      await browser.close();
      server.kill();
    },
  };
}

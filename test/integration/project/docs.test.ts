// Checks the example output of the pages that run OpenSSL. `npm run docs` updates it.
import { join } from "node:path";
import { expect, test } from "vitest";
import { pages, runsOpenssl, withCurrentOutput } from "../../helpers/doc-pages.ts";
import { lacks } from "../../helpers/needs.ts";

test.skipIf(lacks("openssl")).each(["README.md", ...pages].filter(runsOpenssl))(
  "%s shows what mesosc prints",
  async (page) => {
    await expect(await withCurrentOutput(page)).toMatchFileSnapshot(join(import.meta.dirname, "../../..", page));
  },
);

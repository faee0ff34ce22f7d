// Shells, systemd and Java read quoted values back unchanged.
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as fc from "fast-check";
import { afterAll, describe, expect, it } from "vitest";
import { canQuote, quote, type QuoteStyle } from "../../../../src/compiler/generate/quote.ts";
import { runs } from "../../../helpers/fuzz.ts";
import { quickJava } from "../../../helpers/java.ts";
import { hostileTexts } from "../../../helpers/hostile-text.ts";
import { run } from "../../../helpers/installed.ts";
import { lacks } from "../../../helpers/needs.ts";

const folder = mkdtempSync(join(tmpdir(), "mesosc-quoting-"));
afterAll(() => rmSync(folder, { recursive: true }));

async function batches(
  style: QuoteStyle,
  size: number,
  count: number,
  check: (texts: readonly string[]) => void,
): Promise<void> {
  await fc.assert(
    fc.property(
      hostileTexts((text) => canQuote(style, text), size),
      check,
    ),
    runs(count),
  );
}

function written(name: string, text: string): string {
  const path = join(folder, name);
  writeFileSync(path, text);
  return path;
}

// No init system uses zsh, but some operators do. All of them run scripts as `sh`.
const shells = ["dash", "bash", "zsh"] as const;

describe.each(shells)("%s", (shell) => {
  const isInstalled = !lacks(shell);

  it.skipIf(!isInstalled)("reads arguments", async () => {
    await batches("shell", 30, 25, (texts) => {
      const script = `printf '%s\\0' ${texts.map((text) => quote("shell", text)).join(" ")}\n`;
      expect(
        run(shell, [written("words.sh", script)])
          .stdout.split("\0")
          .slice(0, -1),
      ).toEqual(texts);
    });
  });

  it.skipIf(!isInstalled)("reads an Upstart script, which has no newlines in values", async () => {
    await batches("upstart", 30, 25, (texts) => {
      const words = texts.map((text) => quote("upstart", text) || "''").join(" ");
      const script = `newline=$(printf '\\n.')\nnewline=\${newline%.}\nprintf '%s\\0' ${words}\n`;
      expect(script.split("\n")).toHaveLength(4);
      expect(
        run(shell, ["-e", written("upstart.sh", script)])
          .stdout.split("\0")
          .slice(0, -1),
      ).toEqual(texts);
    });
  });

  it.skipIf(!isInstalled)("reads an environment file", async () => {
    await batches("envfile", 30, 25, (texts) => {
      const path = written("shell.env", texts.map((text, index) => `V${index}=${quote("envfile", text)}\n`).join(""));
      const script = `. ${path}\nprintf '%s\\0' ${texts.map((_, index) => `"$V${index}"`).join(" ")}\n`;
      expect(run(shell, ["-c", script]).stdout.split("\0").slice(0, -1)).toEqual(texts);
    });
  });
});

// Calls the parser for EnvironmentFile= in systemd's library.
const loadEnvironment = `
import ctypes, glob, sys
library = ctypes.CDLL(glob.glob("/usr/lib/*/systemd/libsystemd-shared-*.so")[0])
found = ctypes.POINTER(ctypes.c_char_p)()
if library.load_env_file(None, sys.argv[1].encode(), ctypes.byref(found)) < 0: sys.exit("not read")
index = 0
while found[index]:
    if not library.env_assignment_is_valid(found[index]): sys.exit("not passed on: %r" % found[index])
    sys.stdout.buffer.write(found[index] + b"\\0")
    index += 1
`;

describe.skipIf(lacks("python3", "systemd"))("systemd", () => {
  it("reads an environment file", async () => {
    await batches("envfile", 200, 5, (texts) => {
      const path = written("systemd.env", texts.map((text, index) => `V${index}=${quote("envfile", text)}\n`).join(""));
      const { stdout, stderr } = run("python3", ["-c", loadEnvironment, path]);
      expect(stderr).toBe("");
      expect(stdout.split("\0").slice(0, -1)).toEqual(texts.map((text, index) => `V${index}=${text}`));
    });
  });
});

const readInJava = `
import java.io.*;
import java.util.*;
import javax.xml.parsers.*;
import org.w3c.dom.*;
public class Read {
  public static void main(String[] paths) throws Exception {
    PrintStream out = new PrintStream(System.out, false, "UTF-8");
    Properties properties = new Properties();
    try (InputStream in = new FileInputStream(paths[0])) { properties.load(in); }
    for (int i = 0; i < properties.size(); i++) out.print(properties.getProperty("v" + i) + "\\0");
    NodeList items = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(new File(paths[1])).getElementsByTagName("v");
    for (int i = 0; i < items.getLength(); i++) {
      Element item = (Element) items.item(i);
      out.print(item.getTextContent() + "\\0" + item.getAttribute("a") + "\\0");
    }
    out.flush();
  }
}
`;

describe.skipIf(lacks("java"))("Java", () => {
  it("reads properties and XML", async () => {
    const [properties = []] = await fc.sample(
      hostileTexts((text) => canQuote("properties", text), 1000),
      runs(1),
    );
    const [xml = []] = await fc.sample(
      hostileTexts((text) => canQuote("xml", text), 1000),
      runs(1),
    );
    const asLines = properties.map((text, index) => `v${index}=${quote("properties", text)}\n`).join("");
    const asItems = xml.map((text) => `<v a="${quote("xml", text)}">${quote("xml", text)}</v>`).join("\n");
    const { stdout, stderr } = run("java", [
      ...quickJava.split(" "),
      written("Read.java", readInJava),
      written("values.properties", asLines),
      written("values.xml", `<?xml version="1.0" encoding="UTF-8"?><all>${asItems}</all>`),
    ]);
    expect(stderr).toBe("");
    expect(stdout.split("\0").slice(0, -1)).toEqual([...properties, ...xml.flatMap((text) => [text, text])]);
  });
});

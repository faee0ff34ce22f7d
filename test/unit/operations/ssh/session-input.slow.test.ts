import { spawnSync } from "node:child_process";
import { gunzipSync } from "node:zlib";
import { describe, expect, it } from "vitest";
import { hostScript } from "../../../../src/operations/runtime-files.ts";
import { withoutComments } from "../../../../src/operations/deploy/without-comments.ts";
import { InputEncoder } from "../../../../src/operations/ssh/session-input.ts";
import { lacks } from "../../../helpers/needs.ts";

const bash = (input: Buffer | string, locale = "C") =>
  spawnSync("bash", ["-s"], { input, env: { PATH: process.env["PATH"], LC_ALL: locale } });

const awkward = ["", "'", "\\", "%s", "$x `x`", "é→\u{1F600}", "\n\n", "-n", "a=b", "!x", "}", "\r\n", "\u0085"];
const everyByte = Array.from({ length: 256 }, (_, byte) => Buffer.from([97, byte, 39]));

describe.skipIf(lacks("bash"))("the input of a session", () => {
  it.for(["C", "C.UTF-8"])("arrives unchanged in the locale %s", (locale) => {
    const code = { code: awkward.join(" ") };
    const parts = [code, ...awkward.map((text) => Buffer.from(text)), ...everyByte, code];
    const expected = Buffer.concat(parts.map((part) => (Buffer.isBuffer(part) ? part : Buffer.from(part.code))));
    const encoded = new InputEncoder(false).encode(parts);
    expect(gunzipSync(new InputEncoder(true).encode(parts))).toEqual(encoded);
    expect(bash(`${encoded.toString()}\nprint_input`, locale).stdout).toEqual(expected);
  });

  it("has the host scripts only the first time, in less than 150 KB", () => {
    const scripts = (["rollout", "preflight"] as const).map((name) => ({ code: withoutComments(hostScript(name)) }));
    const encoder = new InputEncoder(true);
    const [first, second] = [encoder.encode(scripts), encoder.encode(scripts)];
    expect(first.length).toBeLessThan(150_000);
    expect(second.length).toBeLessThan(200);
    const { stdout } = bash(`${gunzipSync(first).toString()}\n${gunzipSync(second).toString()}\nprint_input`);
    expect(stdout.toString()).toBe(scripts.map(({ code }) => code).join(""));
  });

  it.for(["rollout", "preflight"] as const)("has the same %s script for bash without its comments", (name) => {
    const parsed = (script: string): string => bash(`script() {\n${script}\n}\ndeclare -f script`).stdout.toString();
    const script = hostScript(name);
    expect(withoutComments(script).length).toBeLessThan(0.85 * script.length);
    expect(parsed(script).length).toBeGreaterThan(script.length / 2);
    expect(parsed(withoutComments(script))).toBe(parsed(script));
  });
});

import { expect, test, vi } from "vitest";
import { plain } from "../../../../src/compiler/diagnostics/palette.ts";
import { progressLine } from "../../../../src/compiler/output/write-output.ts";
import type { Stream } from "../../../../src/compiler/cli-context.ts";

function steps(terminal: Stream["terminal"], count: number, milliseconds: number): string {
  vi.useFakeTimers();
  let text = "";
  const progress = progressLine({ palette: plain, terminal, write: (more) => (text += more) }, count);
  for (let step = 0; step < count; step++) {
    vi.advanceTimersByTime(milliseconds);
    progress.step();
  }
  progress.end();
  vi.useRealTimers();
  return text;
}

test("a compile that takes over a second shows its progress, then clears the line", () => {
  const text = steps("terminal", 30, 50);
  expect(text).toContain("20 of 30 nodes");
  expect(text.endsWith("\r\u001b[K")).toBe(true);
});

test("a fast compile shows no progress", () => {
  expect(steps("terminal", 10, 50)).toBe("");
});

test("progress is shown only on a terminal", () => {
  expect(steps("no terminal", 30, 100)).toBe("");
});

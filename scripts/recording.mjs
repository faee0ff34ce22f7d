// Draws a recording of `mesosc apply`, as `script --log-timing` writes it, as an animated SVG for the README.
// Usage: node scripts/recording.mjs LOG TIMING > docs/pictures/apply.svg
import { readFileSync } from "node:fs";
import { stripVTControlCharacters } from "node:util";

const speedup = 10;
const frameSeconds = 0.5;
const holdSeconds = 12;
const [columnWidth, rowHeight, margin] = [7.9, 19, 16];

/** The lines on the screen after each frame. `apply` only appends lines, and redraws the last one. */
function framesOf(log, timing) {
  const start = log.indexOf("\n") + 1;
  const frames = [];
  let [seconds, end] = [0, start];
  const screen = () => {
    const output = stripVTControlCharacters(log.toString("utf8", start, end));
    return ["$ mesosc apply", ...output.split("\r\n").map((line) => line.split("\r").at(-1))];
  };
  for (const entry of timing.trim().split("\n")) {
    const [delay, bytes] = entry.split(" ").map(Number);
    seconds += delay / speedup;
    while (frames.length * frameSeconds < seconds) frames.push(screen());
    end += bytes;
  }
  return [...frames, screen()];
}

/** Each text, with its row and the range of frames that show it. */
function spansOf(frames) {
  const spans = [];
  for (const [frame, lines] of frames.entries()) {
    for (const [row, text] of lines.entries()) {
      const previous = spans.findLast((span) => span.row === row);
      if (previous?.text === text) previous.until = frame + 1;
      else spans.push({ row, text, from: frame, until: frame + 1 });
    }
  }
  return spans.filter(({ text }) => text !== "");
}

/** Without animation, the picture shows the last frame. */
function draw(frames) {
  const spans = spansOf(frames);
  const duration = frames.length * frameSeconds + holdSeconds;
  const percent = (frame) => `${((100 * frame * frameSeconds) / duration).toFixed(1)}%`;
  const width = Math.ceil(Math.max(...spans.map(({ text }) => text.length)) * columnWidth) + 2 * margin;
  const height = frames.at(-1).length * rowHeight + margin;
  const elements = spans.map(({ row, text, from, until }, index) => {
    const stays = until === frames.length;
    const keyframes = `0%{opacity:0}${percent(from)}{opacity:1}${stays ? "" : `${percent(until)}{opacity:0}`}`;
    const content = text
      .replaceAll("&", "&amp;")
      .replaceAll("<", "&lt;")
      .replace("✓", '<tspan fill="#56d4dd">✓</tspan>');
    const style = `animation-name:k${index};opacity:${Number(stays)}`;
    return `<style>@keyframes k${index}{${keyframes}}</style><text x="${margin}" y="${(row + 1.5) * rowHeight}" style="${style}">${content}</text>`;
  });
  return `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" xml:space="preserve">
<style>text{font:13px ui-monospace,Menlo,Consolas,"DejaVu Sans Mono",monospace;fill:#e6edf3;white-space:pre}
@media (prefers-reduced-motion:no-preference){text{animation:${duration}s step-end infinite}}</style>
<rect width="100%" height="100%" rx="8" fill="#161b22"/>
${elements.join("\n")}
</svg>`;
}

const [log, timing] = process.argv.slice(2);
console.log(draw(framesOf(readFileSync(log), readFileSync(timing, "utf8"))));

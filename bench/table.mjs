// The table that the benchmarks print.

export function median(numbers) {
  return numbers.toSorted((left, right) => left - right)[numbers.length >> 1];
}

export function printRow(what, time, figure = "", limit = "", verdict = "") {
  console.log(`${what.padEnd(58)}${time.padStart(9)}${figure.padStart(10)}${limit.padStart(9)}   ${verdict}`.trimEnd());
}

export function printRatio(what, time, ratio, limit) {
  printRow(what, time, `${ratio.toFixed(2)} ×`, `${limit.toFixed(2)} ×`, ratio > limit ? "OVER" : "");
}

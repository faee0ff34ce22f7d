// Imported before a build's `mesosc --help`, which loads every command. Writes their flags to file descriptor 3.
import { EventEmitter } from "node:events";
import { writeSync } from "node:fs";
import type { Command } from "commander";
import { usageByCommand } from "./flags.ts";

// The bundle exports nothing, but commander registers a listener for each flag. The first is the program's.
const { on } = EventEmitter.prototype;
EventEmitter.prototype.on = function (this: EventEmitter, ...given: Parameters<typeof on>) {
  if (given[0] === "option:version") {
    EventEmitter.prototype.on = on;
    process.once("exit", () => writeSync(3, JSON.stringify(usageByCommand(this as unknown as Command))));
  }
  return on.apply(this, given);
};

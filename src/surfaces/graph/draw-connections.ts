// Draws the connections of roles and clients. Lines to the same role merge.
import { groupBy } from "../../support/group-by.ts";
import type { Arrow } from "./arrows.ts";
import { element, textLine } from "./svg.ts";

/** The space between two columns. */
export const gutter = 76;
/** The distance between lines to different roles. */
export const laneGap = 12;
/** The part of the gutter that vertical segments use; the rest is for port numbers. */
const turningSpace = 24;
/** The part of the left margin that vertical segments use. */
const marginSpace = 12;
/** Where lines attach, measured from the top of a card. */
const anchorHeight = 22;

/** The position of a card, identified by the source of its connections. */
export interface Placed extends Pick<Arrow, "from"> {
  readonly x: number;
  readonly y: number;
}

export interface PlacedCards {
  readonly placed: readonly Placed[];
  readonly cardWidth: number;
  /** The bottom of the middle column. */
  readonly below: number;
}

export function drawConnections(arrows: readonly Arrow[], layout: PlacedCards): string {
  const incoming = groupBy(arrows, ({ to }): Arrow["from"] => to);
  const targets = layout.placed.filter(({ from }) => incoming.has(from));
  const drawn: string[] = [];
  for (const [isInFirstColumn, group] of groupBy(targets, ({ x }) => x === layout.placed[0]?.x)) {
    const step = Math.min(9, (isInFirstColumn ? marginSpace : turningSpace) / group.length);
    const route = isInFirstColumn ? routeInMargin : routeToRight;
    for (const [lane, target] of group.entries()) {
      const own = incoming.get(target.from) ?? [];
      const kind = own[0]?.to.kind ?? "ensemble";
      const sources = new Set(own.map(({ from }) => from));
      for (const start of layout.placed.filter(({ from }) => sources.has(from))) {
        const points = route(start, target, { lane, turn: 14 + lane * step }, layout);
        drawn.push(element("path", { class: `to-${kind}`, d: rounded(points) }));
      }
      drawn.push(element("path", { class: kind, d: `M${target.x - 1} ${target.y + anchorHeight}l-8 -4.5v9z` }));
      if (!isInFirstColumn) drawn.push(...portLabels(own, target, kind));
    }
  }
  return drawn.join("");
}

/** The baselines of the port numbers, relative to the arrow. If there are more ports, only the cards list them. */
const labelOffsets = [-6, 15, 28];

function portLabels(arrows: readonly Arrow[], { x, y }: Placed, tone: string): readonly string[] {
  const ports = [...new Set(arrows.flatMap((arrow) => arrow.ports))];
  if (ports.length > labelOffsets.length) return [];
  return ports.map((port, index) =>
    textLine(port, "code", x - 11, y + anchorHeight + (labelOffsets[index] ?? 0), { anchor: "end", tone }),
  );
}

interface Point {
  readonly x: number;
  readonly y: number;
}

interface Lane {
  readonly lane: number;
  /** The distance from a column to the vertical segment. */
  readonly turn: number;
}

/** Routes a line to the right, with vertical segments in the gutters. It passes below the middle column if necessary. */
function routeToRight(
  start: Placed,
  target: Placed,
  { lane, turn }: Lane,
  { cardWidth, below }: PlacedCards,
): readonly Point[] {
  const from = { x: start.x + cardWidth, y: start.y + anchorHeight + lane * laneGap };
  const to = { x: target.x - 6, y: target.y + anchorHeight };
  const last = target.x - gutter + turn;
  const end = [{ x: last, y: to.y }, to];
  if (target.x - from.x <= gutter) return [from, { x: last, y: from.y }, ...end];
  const first = from.x + turn;
  const under = below + 6 + lane * laneGap;
  return [from, { x: first, y: from.y }, { x: first, y: under }, { x: last, y: under }, ...end];
}

/** Routes a line between two cards of the first column. */
function routeInMargin(start: Placed, target: Placed, { lane, turn }: Lane): readonly Point[] {
  const from = { x: start.x, y: start.y + anchorHeight + (lane * laneGap) / 2 };
  const to = { x: target.x - 6, y: target.y + anchorHeight };
  return [from, { x: start.x - turn, y: from.y }, { x: start.x - turn, y: to.y }, to];
}

const radius = 6;

/** A line through the points with rounded corners. */
function rounded(points: readonly Point[]): string {
  return points
    .map((point, index) => {
      const [before, after] = [points[index - 1], points[index + 1]];
      if (before === undefined) return `M${coordinates(point)}`;
      if (after === undefined) return `L${coordinates(point)}`;
      return `L${coordinates(toward(point, before))}Q${coordinates(point)} ${coordinates(toward(point, after))}`;
    })
    .join("");
}

/** The point between `from` and `to` where the curve of a corner starts or ends. */
function toward(from: Point, to: Point): Point {
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  const part = length === 0 ? 0 : Math.min(radius, length / 2) / length;
  return { x: from.x + (to.x - from.x) * part, y: from.y + (to.y - from.y) * part };
}

function coordinates({ x, y }: Point): string {
  return [x, y].map((value) => String(Math.round(value * 10) / 10)).join(" ");
}

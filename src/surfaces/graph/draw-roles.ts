// Draws the roles and their connections in three columns: frameworks, agents and clients; masters; ensembles.
import type { Role } from "../../compiler/model/cluster.ts";
import type { DrawCard, Picture } from "./picture.ts";
import { drawConnections, gutter, laneGap, type Placed } from "./draw-connections.ts";
import { clientCard, undeclaredClientsCard } from "./client-card.ts";
import { roleCard } from "./role-card.ts";
import { column, type Drawing } from "./svg.ts";

const gap = 16;
const maxCardWidth = 440;

/** Connections run from left to right. */
const columnOf: Readonly<Record<Role["kind"], number>> = { framework: 0, agents: 0, masters: 1, ensemble: 2 };

interface Card extends Pick<Placed, "from"> {
  readonly column: number;
  readonly cardOf: (width: number) => Drawing;
}

export function drawRoles({ cluster, roles, clients, arrows }: Picture, width: number, card: DrawCard): Drawing {
  const cards: readonly Card[] = [
    ...roles.map((view) => ({
      from: view.role,
      column: columnOf[view.role.kind],
      cardOf: (own: number) => roleCard(view, cluster, own, card),
    })),
    ...clients.map((view) => ({
      from: view.client,
      column: 0,
      cardOf: (own: number) => clientCard(view, cluster, own, card),
    })),
    ...roles
      .flatMap(({ role }) => arrows.filter(({ from, to }) => typeof from === "string" && to === role))
      .map(({ from }) => ({ from, column: 0, cardOf: undeclaredClientsCard })),
  ];
  const columns = [0, 1, 2]
    .map((index) => cards.filter((each) => each.column === index))
    .filter((found) => found.length > 0);
  const cardWidth = Math.min(maxCardWidth, Math.floor((width - gutter * (columns.length - 1)) / columns.length));
  const drawings = columns.map((found) => found.map(({ from, cardOf }) => ({ from, drawing: cardOf(cardWidth) })));
  const heights = drawings.map((found) => {
    const own = found.map(({ drawing }) => drawing);
    return column(own, gap).height;
  });
  // Connections from the first column to the last pass below the one between them.
  const lanes = columns.length < 3 ? 0 : (columns[2]?.length ?? 0) * laneGap + gap;
  return {
    height: Math.max(0, ...heights, (heights[1] ?? 0) + lanes),
    draw(left, top) {
      const placed = drawings.flatMap((found, index) => {
        let next = top;
        return found.map(({ from, drawing }) => {
          const y = next;
          next += drawing.height + gap;
          return { from, drawing, x: left + index * (cardWidth + gutter), y };
        });
      });
      const below = top + (heights[1] ?? 0);
      const drawn = placed.map(({ drawing, x, y }) => drawing.draw(x, y));
      return drawConnections(arrows, { placed, cardWidth, below }) + drawn.join("");
    },
  };
}

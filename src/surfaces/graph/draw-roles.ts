// Draws the roles and their connections in three columns: frameworks, agents and clients; masters; ensembles.
import type { Role } from "../../compiler/model/cluster.ts";
import type { Arrow } from "./arrows.ts";
import type { DrawCard, Picture } from "./picture.ts";
import { drawConnections, gutter, laneGap, type Placed } from "./draw-connections.ts";
import { clientCard, undeclaredClientsCard } from "./client-card.ts";
import { roleCard } from "./role-card.ts";
import { column as stackVertically, type Drawing } from "./svg.ts";

/** The vertical space between cards. The horizontal space between columns is `gutter`. */
const cardGap = 16;
const maxCardWidth = 440;

/** In this order, connections run from left to right. */
const columnIndex = { client: 0, framework: 0, agents: 0, masters: 1, ensemble: 2 };

/** A role, a declared client, or a string such as `clients of main`, which stands for a role's undeclared clients. */
type Subject = Arrow["from"];

/** The box that describes one subject. It is laid out later, because its width depends on the number of columns. */
interface Card {
  readonly subject: Subject;
  readonly column: number;
  readonly layOut: (width: number) => Drawing;
}

interface Column {
  readonly cards: readonly { readonly subject: Subject; readonly drawing: Drawing }[];
  readonly height: number;
}

interface PlacedCard extends Placed {
  readonly drawing: Drawing;
}

export function drawRoles(picture: Picture, width: number, drawCard: DrawCard): Drawing {
  const cardsByColumn = groupByColumn(listCards(picture, drawCard));
  const widthWithoutGutters = width - gutter * (cardsByColumn.length - 1);
  const cardWidth = Math.min(maxCardWidth, Math.floor(widthWithoutGutters / cardsByColumn.length));
  const columns = cardsByColumn.map((cards) => layOutColumn(cards, cardWidth));

  // Connections from the first column to the third pass below the second, in one lane for each card of the third.
  const [, second, third] = columns;
  const secondHeight = second?.height ?? 0;
  const lanesHeight = third === undefined ? 0 : third.cards.length * laneGap + cardGap;
  return {
    height: Math.max(secondHeight + lanesHeight, ...columns.map(({ height }) => height)),
    draw(left, top) {
      const placed = columns.flatMap((column, index) => placeCards(column, left + index * (cardWidth + gutter), top));
      const cardsSvg = placed.map(({ drawing, x, y }) => drawing.draw(x, y)).join("");
      const connectionsSvg = drawConnections(picture.arrows, { placed, cardWidth, below: top + secondHeight });
      // SVG paints later elements on top, so no line covers a card.
      return connectionsSvg + cardsSvg;
    },
  };
}

/** Within a column, the cards appear in this order from top to bottom. */
function listCards({ cluster, roles, clients, arrows }: Picture, drawCard: DrawCard): readonly Card[] {
  const roleCards = roles.map((view): Card => ({
    subject: view.role,
    column: columnIndex[view.role.kind],
    layOut: (width) => roleCard(view, cluster, width, drawCard),
  }));
  const clientCards = clients.map((view): Card => ({
    subject: view.client,
    column: columnIndex.client,
    layOut: (width) => clientCard(view, cluster, width, drawCard),
  }));
  // Listing them role by role puts these cards in the same order as the roles that they connect to.
  const undeclaredClientCards = roles
    .flatMap(({ role }) => listUndeclaredClients(role, arrows))
    .map((subject): Card => ({ subject, column: columnIndex.client, layOut: undeclaredClientsCard }));
  return [...roleCards, ...clientCards, ...undeclaredClientCards];
}

/** Undeclared clients exist only as the origins of arrows. */
function listUndeclaredClients(role: Role, arrows: readonly Arrow[]): readonly Subject[] {
  return arrows.filter(({ from, to }) => to === role && typeof from === "string").map(({ from }) => from);
}

/** Omits empty columns, so that the others can use their space. */
function groupByColumn(cards: readonly Card[]): readonly (readonly Card[])[] {
  return [0, 1, 2].map((index) => cards.filter(({ column }) => column === index)).filter((group) => group.length > 0);
}

function layOutColumn(cards: readonly Card[], width: number): Column {
  const laidOut = cards.map(({ subject, layOut }) => ({ subject, drawing: layOut(width) }));
  const drawings = laidOut.map(({ drawing }) => drawing);
  return { cards: laidOut, height: stackVertically(drawings, cardGap).height };
}

function placeCards({ cards }: Column, x: number, top: number): readonly PlacedCard[] {
  const placed: PlacedCard[] = [];
  let y = top;
  for (const { subject, drawing } of cards) {
    // `drawConnections` matches the ends of each arrow with the cards' `from`.
    placed.push({ from: subject, drawing, x, y });
    y += drawing.height + cardGap;
  }
  return placed;
}

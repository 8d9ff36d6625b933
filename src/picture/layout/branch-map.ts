import { scaleLinear } from 'd3';

/** The data of a branch that the map needs. */
export interface BranchSpan {
  readonly id: number;
  readonly parent: number | null;
  /** The virtual times in microseconds at which it forked from its parent and up to which it has been simulated. */
  readonly forkUs: number;
  readonly endUs: number;
}

/** One line of the map. Rows are counted from the top; everything is in CSS pixels. */
export interface BranchMapLine {
  readonly id: number;
  readonly row: number;
  readonly y: number;
  readonly startX: number;
  readonly endX: number;
  /** SVG path from the parent's line down to this row and along it. */
  readonly path: string;
}

export interface BranchMap {
  readonly lines: readonly BranchMapLine[];
  readonly width: number;
  readonly height: number;
  readonly xOf: (atUs: number) => number;
}

const INSET = 10;
const BEND = 9;

/** Lays out branches like a transit map: time runs to the right, and each line leaves its parent's at the fork. */
export function layOutBranchMap(spans: readonly BranchSpan[], width: number, rowHeight: number): BranchMap {
  const order = sortForLayout(spans);
  const endUs = Math.max(1, ...spans.map((span) => span.endUs));
  const scale = scaleLinear([0, endUs], [INSET, Math.max(INSET, width - INSET)]);
  const rowOf = new Map(order.map(({ id }, row) => [id, row]));
  const middle = (row: number): number => (row + 0.5) * rowHeight;
  const lines = order.map(({ id, parent, forkUs, endUs: lastUs }, row): BranchMapLine => {
    const startX = scale(forkUs);
    const endX = Math.max(startX + 2 * BEND, scale(lastUs));
    const from = parent === null ? undefined : rowOf.get(parent);
    const y = middle(row);
    const bend = `M${startX} ${middle(from ?? row)}V${y - BEND}Q${startX} ${y} ${startX + BEND} ${y}H${endX}`;
    return { id, row, y, startX, endX, path: from === undefined ? `M${startX} ${y}H${endX}` : bend };
  });
  return { lines, width, height: order.length * rowHeight, xOf: (atUs) => scale(atUs) };
}

/** Orders each branch below its parent, latest fork first, so that no line crosses another one's bend. */
function sortForLayout(spans: readonly BranchSpan[]): BranchSpan[] {
  const childrenOf = (parent: number | null): BranchSpan[] =>
    spans.filter((span) => span.parent === parent).sort((a, b) => b.forkUs - a.forkUs || a.id - b.id);
  const below = (span: BranchSpan): BranchSpan[] => [span, ...childrenOf(span.id).flatMap(below)];
  return childrenOf(null).flatMap(below);
}

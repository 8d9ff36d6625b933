import type { ClusterHost, World } from '#engine/cluster/types.ts';
import type { Address } from '#engine/simulation/types.ts';
import { findPartition } from '#story/network.ts';
import { getLaneState, type LaneChange } from '#timeline/changes.ts';
import { verticalLine } from '../figure-input.ts';
import { type FigureMark, type ShapeStyle, withMeaning } from '../marks/mark.ts';
import { getLaneMeaning } from '../space-time/lane-meaning.ts';
import { getLaneX, type StoryLayout } from './layout.ts';

type Partition = ReturnType<typeof findPartition>;

const THICKNESS = { follower: 1.5, 'pre-candidate': 3, candidate: 4, leader: 6 } as const;
/** Colour means term and violet means selection, so the groups of a partition are grey. */
const GROUP_STYLES: readonly ShapeStyle[] = [
  { fill: 'region' },
  { fill: 'line' },
  { fill: 'region', stroke: 'line-strong' },
  { fill: 'line', stroke: 'line-strong' },
];

export type LaneLook = Pick<LaneChange, 'state' | 'role' | 'term'>;

/** Draws a part of a lane in which the server's state does not change. */
export function drawLane({ state, role, term }: LaneLook, x: number, top: number, bottom: number): FigureMark[] {
  if (state === 'down')
    return [verticalLine(x, top, bottom, { stroke: 'line-strong', thickness: 9, dash: [1.2, 3.8] })];

  const dash = role === 'candidate' || role === 'pre-candidate' ? { dash: [7, 3] } : {};
  const thickness = state === 'paused' ? Math.max(7, THICKNESS[role]) : THICKNESS[role];
  const line = verticalLine(x, top, bottom, { stroke: `edge-${term}`, thickness, ...dash });
  if (state !== 'paused') return [line];

  // A thinner line in the background colour makes a frozen server's lane look hollow.
  return [line, verticalLine(x, top, bottom, { stroke: 'paper', thickness: thickness - 3 })];
}

function drawPartitionWall(x: number, top: number, bottom: number): FigureMark {
  return verticalLine(x, top, bottom, { thickness: 1.4, dash: [5, 4], meaning: { kind: 'partition' } });
}

/** Draws the lanes and the partitions between them, from the top down. */
export class LanePainter {
  private readonly layout: StoryLayout;
  private readonly lanes = new Map<Address, { readonly state: LaneChange; readonly since: number }>();
  private partition: { readonly groups: Partition; readonly since: number };
  private readonly tints: FigureMark[] = [];
  private readonly lines: FigureMark[] = [];

  constructor(layout: StoryLayout, start: Pick<World, 'hosts' | 'links'>, top: number) {
    this.layout = layout;
    this.partition = { groups: findPartition(start), since: top };
    for (const host of start.hosts) this.setHost(host, top);
  }

  /** Continues a lane in the host's state from `y` on. */
  setHost(host: ClusterHost, y: number): void {
    const state = getLaneState(host, 0, 0);
    const old = this.lanes.get(host.address)?.state;
    if (state === null || (old?.state === state.state && old.term === state.term && old.role === state.role)) return;
    this.endLane(host.address, y);
    this.lanes.set(host.address, { state, since: y });
  }

  setNetwork(network: Pick<World, 'hosts' | 'links'>, y: number): void {
    const groups = findPartition(network);
    if (JSON.stringify(groups) === JSON.stringify(this.partition.groups)) return;
    this.endPartition(y);
    this.partition = { groups, since: y };
  }

  /** Returns the x of the first wall of the current partition, or null if it has no walls. */
  findWall(): number | null {
    return this.listWalls()[0] ?? null;
  }

  /** Ends all lanes at `y`, and returns the drawing. */
  finish(y: number): FigureMark[] {
    for (const address of this.lanes.keys()) this.endLane(address, y);
    this.endPartition(y);
    return [...withMeaning({ kind: 'partition' }, this.tints), ...this.lines];
  }

  private endLane(address: Address, y: number): void {
    const lane = this.lanes.get(address);
    if (lane === undefined || y <= lane.since) return;
    const marks = drawLane(lane.state, getLaneX(this.layout, address), lane.since, y);
    this.lines.push(...withMeaning(getLaneMeaning(lane.state), marks));
  }

  /** Groups of neighbours have walls between them. */
  private listWalls(): number[] {
    const { groups } = this.partition;
    const isOrdered = groups?.flat().every((server, position) => server === this.layout.servers[position]);
    if (groups === null || !isOrdered) return [];
    return groups.slice(1).map(([first = 0]) => getLaneX(this.layout, first) - this.layout.laneWidth / 2);
  }

  private endPartition(y: number): void {
    const { groups, since } = this.partition;
    if (groups === null || groups.length < 2 || y <= since) return;
    const walls = this.listWalls();
    this.lines.push(...walls.map((x) => drawPartitionWall(x, since, y)));
    if (walls.length > 0) return;
    const width = this.layout.laneWidth - 2;
    for (const [index, group] of groups.filter(({ length }) => length > 1).entries()) {
      const band = { kind: 'rect', y: since, width, height: y - since, ...GROUP_STYLES[index] } as const;
      this.tints.push(...group.map((server) => ({ ...band, x: getLaneX(this.layout, server) - width / 2 })));
    }
  }
}

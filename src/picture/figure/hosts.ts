import { formatCommandLabel } from '../../engine/cluster/command-text.ts';
import {
  type ClientMember,
  type ClusterHost,
  ELECTION_TIMER,
  HEARTBEAT_TIMER,
  type PendingOperation,
  TIMER_NAMES,
  type World,
} from '../../engine/cluster/types.ts';
import { isVoter } from '../../raft/configuration.ts';
import type { Server } from '../../raft/server.ts';
import type { Timeline } from '../../run/timeline/timeline.ts';
import type { Messages } from '../../texts/index.ts';
import type { HostNamer } from '../../texts/types.ts';
import { type ClusterLayout, getHostPosition } from '../layout/cluster-layout.ts';
import { boxAround, ORIGIN, type Point } from '../layout/point.ts';
import { badgeRadius, clientBox, getBadgeOffset, getOutwardAngle, SERVER_RADIUS } from '../layout/ring.ts';
import { estimateTextWidth } from '../layout/text-metrics.ts';
import {
  type ColourToken,
  circleMark,
  type FigureMark,
  groupAt,
  labelAt,
  type PathMark,
  roundToTenth,
  type ShapeStyle,
} from './mark.ts';
import { type DisplayRole, getTermPatternStyle, ROLE_LETTERS } from './term-pattern.ts';

/** The inputs for drawing a cluster that stay the same from one event to the next. */
export interface ClusterDrawContext {
  readonly scene: ClusterLayout;
  readonly spec: Timeline['spec'];
  readonly name: HostNamer;
  readonly text: Messages;
}

/** A path that is drawn partially to show progress over time: a timer, a lease or a disk write. */
export interface TimeGauge {
  readonly mark: PathMark;
  readonly length: number;
  readonly fractionAt: (world: World, atUs: number) => number;
}

/** Returns the dash array that reveals a gauge's current fraction. Rounds to half pixels to avoid needless updates. */
export function getGaugeDashArray({ length, fractionAt }: TimeGauge, world: World, atUs: number): number[] {
  return [Math.round(2 * length * Math.min(1, fractionAt(world, atUs))) / 2, Math.ceil(length) + 1];
}

/** Creates a circular gauge that runs clockwise from the top. */
export function createArcGauge(
  { x, y }: Point,
  radius: number,
  style: ShapeStyle,
  fractionAt: TimeGauge['fractionAt'],
): TimeGauge {
  // Approximate the circle with four Bézier curves, because TikZ renders SVG arcs imprecisely.
  const round = roundToTenth(radius);
  const near = roundToTenth(0.448 * radius);
  const far = roundToTenth(0.552 * radius);
  const half = [
    [far, 0, round, near, round, round],
    [0, far, -near, round, -round, round],
  ];
  const curves = [1, -1].flatMap((sign) => half.map((curve) => `c${curve.map((one) => sign * one).join(' ')}`));
  const d = `M${roundToTenth(x)} ${roundToTenth(y - round)}${curves.join('')}`;
  return { mark: { kind: 'path', d, ...style }, length: 2 * Math.PI * round, fractionAt };
}

/** The drawing of a server, process or client, centred on (0, 0). */
export interface HostFigure {
  /** The accessible label. */
  readonly label: string;
  readonly disc: ServerDiscStyle | null;
  readonly marks: readonly FigureMark[];
  /** The timer ring, drawn below the marks. */
  readonly timer?: { readonly track: FigureMark; readonly gauge: TimeGauge };
}

const TIMER_TRACK_RADIUS = 45.5;

/** Draws a Raft server or a client. */
export function buildHostFigure(host: ClusterHost, context: ClusterDrawContext): HostFigure {
  const { scene, spec, text } = context;
  const { address, state, up } = host;
  const { scale } = scene.ring;
  const name = context.name(address);
  if (state.kind !== 'server') {
    const box = { ...clientBox(ORIGIN, scene.ring), radius: 6, className: 'client-box' };
    const marks: FigureMark[] = [
      { kind: 'rect', ...box, fill: 'paper', stroke: 'text', thickness: 1.6 },
      labelAt(ORIGIN, name, Math.max(13, 15 * scale), { className: 'client-name' }),
    ];
    const waits = state.kind === 'client' ? describePendingOperations(state, text.cluster) : '';
    return { label: text.cluster.client(name, waits), disc: null, marks };
  }
  const { role, currentTerm: term } = state.raft;
  const disc = up ? getDiscStyle(state.raft) : 'down';
  const below = up ? [text.cluster.term(term), String(term)] : [text.common.down];
  const letter = getBadgeOffset(getOutwardAngle(scene.ring, getHostPosition(scene, address)), scale);
  const marks = [
    ...drawServerDisc({ disc, term, name, below }, scale),
    drawRoleBadge(up ? role : 'down', letter, scale),
  ];
  const figure = { label: serverLabel(host, state.raft, context), disc, marks };
  if (!up) return figure;
  const thickness = (role === 'leader' ? 1.6 : 3) * scale;
  const index = scene.hostIndex.get(address) ?? 0;
  // All timers share one scale, on which a full circle is the maximum election timeout.
  const fractionAt = (world: World, atUs: number) =>
    getActiveTimerRemainingUs(world, index, atUs) / spec.electionTimeout.highUs;
  const gauge = createArcGauge(
    ORIGIN,
    TIMER_TRACK_RADIUS * scale,
    { stroke: host.paused ? 'line-strong' : 'text-2', thickness },
    fractionAt,
  );
  const track = circleMark(TIMER_TRACK_RADIUS * scale, {
    stroke: 'line',
    thickness: 3 * scale,
    className: 'timer-track',
  });
  return { ...figure, timer: { track, gauge } };
}

function serverLabel(
  { address, up, paused, frozen, writes }: ClusterHost,
  raft: Server,
  { name, text }: ClusterDrawContext,
): string {
  const { cluster, common } = text;
  const sends = writes.reduce((sum, write) => sum + write.sends.length, 0);
  const details = [
    paused && cluster.paused,
    frozen[ELECTION_TIMER] && cluster.frozen,
    up && raft.role === 'leader' && raft.transfer !== null && cluster.handsOver(name(raft.transfer.to)),
    writes.length > 0 && cluster.writes(writes.length, sends),
  ].map((caption) => (caption ? common.signs.part + caption : ''));
  return cluster.server(name(address), up ? common.roles[raft.role] : common.down, raft.currentTerm, details.join(''));
}

/** 'outside' is a server that is not in its own configuration; 'plain' is a process without terms. */
export type ServerDiscStyle = DisplayRole | 'learner' | 'outside' | 'plain';

function getDiscStyle({ role, configuration, id }: Server): ServerDiscStyle {
  if (role !== 'follower' || isVoter(configuration, id)) return role;
  return configuration.learners.includes(id) ? 'learner' : 'outside';
}

interface ServerAppearance {
  readonly disc: ServerDiscStyle;
  readonly term: number;
  readonly name: string;
  /** Candidate texts for the line below the name. The first that fits is used. */
  readonly below: readonly string[];
}

const INNER_RADIUS = 34;

/** Returns the font size at which a name fits inside its disc, or null if the name must go beside it. */
export function getServerNameFontSize(name: string, scale: number): number | null {
  const size = Math.min(Math.max(14, 20 * scale), (1.75 * INNER_RADIUS * scale) / estimateTextWidth(name, 1));
  return size < 12 ? null : size;
}

/** Returns whether a label fits below the name, where the disc is narrower than at its centre. */
export function fitsBelowServerName(caption: string, scale: number, radius = INNER_RADIUS): boolean {
  return (
    Math.hypot(estimateTextWidth(caption, Math.max(12, 13 * scale)) / 2, Math.max(10, 15 * scale)) <= radius * scale
  );
}

/** Draws a server's disc and labels, centred on (0, 0). */
export function drawServerDisc({ disc, term, name, below }: ServerAppearance, scale: number): FigureMark[] {
  const hasHalo = disc === 'down';
  const ink: ColourToken = disc === 'leader' ? `on-term-${term}` : 'text';
  const second = below.find((caption) => fitsBelowServerName(caption, scale, hasHalo ? SERVER_RADIUS : INNER_RADIUS));
  const size = getServerNameFontSize(name, scale);
  const marks: FigureMark[] = [groupAt(ORIGIN, discMarks(disc, term, scale), { key: disc, className: 'server-disc' })];
  if (size !== null) {
    const y = second === undefined ? 0 : -0.45 * size;
    marks.push(labelAt({ x: 0, y }, name, size, { ink, hasHalo, className: 'server-name' }));
  }
  if (second !== undefined) {
    const style = { ink, hasHalo, isStrong: false, className: 'server-term' };
    marks.push(
      labelAt({ x: 0, y: size === null ? 0 : Math.max(7, 10.5 * scale) }, second, Math.max(12, 13 * scale), style),
    );
  }
  return marks;
}

/**
 * Encodes the role as a shape: filled for a leader, a dashed ring for a candidate, a ring for a follower, a square for
 * a learner, and hatched for a crashed server.
 */
function discMarks(disc: ServerDiscStyle, term: number, scale: number): FigureMark[] {
  const hue: ColourToken = `term-${term}`;
  const circle = (radius: number, thickness: number, style: ShapeStyle): FigureMark =>
    circleMark(radius * scale, { thickness: thickness * scale, ...style });
  const filled = { fill: hue, ...getTermPatternStyle(term), stroke: 'casing' } as const;
  const hollow = { fill: 'paper', stroke: 'casing' } as const;
  // Sized so that a whole number of dashes fits around the circle.
  const dashUnit = (2 * Math.PI * 37 * scale) / 24;
  switch (disc) {
    case 'plain':
      return [circle(SERVER_RADIUS, 2.4, { fill: 'paper', stroke: 'text' })];
    case 'outside':
      return [circle(SERVER_RADIUS, 1.5, { fill: 'paper', stroke: 'line-strong', dash: [3, 4] })];
    case 'down':
      return [circle(SERVER_RADIUS, 2, { fill: 'paper', pattern: 'hatch', stroke: 'line-strong' })];
    case 'leader':
      return [
        circle(SERVER_RADIUS, 2.6, { ...filled, stroke: 'text' }),
        circle(INNER_RADIUS + 0.5, 1.6, { fill: hue, stroke: `on-term-${term}` }),
      ];
    case 'follower':
      return [circle(SERVER_RADIUS, 1.3, filled), circle(INNER_RADIUS, 1.3, hollow)];
    case 'learner':
      return [filled, hollow].map((style, nth) => {
        const half = (35 - 5 * nth) * scale;
        return {
          kind: 'rect',
          ...boxAround(ORIGIN, { width: half, height: half }),
          radius: half - 20 * scale,
          ...style,
        };
      });
    case 'candidate':
      return [
        circle(SERVER_RADIUS, 0, { fill: `tint-${term}` }),
        circle(37, 7, { stroke: 'casing', dash: [1.25 * dashUnit, 0.75 * dashUnit] }),
        circle(37, 4.8, { stroke: hue, dash: [0, 0.1 * dashUnit, 1.05 * dashUnit, 0.85 * dashUnit] }),
      ];
    case 'pre-candidate':
      return [
        circle(37, 7, { ...hollow, dash: [0, dashUnit], isRound: true }),
        circle(37, 4.8, { stroke: hue, dash: [0, dashUnit], isRound: true }),
      ];
  }
}

/** Draws the role's letter: filled for a leader or candidate, outlined otherwise. */
export function drawRoleBadge(role: DisplayRole, position: Point, scale: number): FigureMark {
  const [fill, ink] =
    role === 'leader' || role === 'candidate' ? (['text', 'paper'] as const) : (['paper', 'text-2'] as const);
  const marks = [
    circleMark(badgeRadius(scale), { fill, stroke: ink, thickness: 1.6 }),
    labelAt(ORIGIN, ROLE_LETTERS[role], Math.max(12, 13 * scale), { ink }),
  ];
  return groupAt(position, marks, { className: 'role-badge' });
}

/**
 * Returns the virtual microseconds left on a leader's heartbeat timer or another server's election timer, or 0 if none
 * runs.
 */
export function getActiveTimerRemainingUs(world: World, hostIndex: number, atUs: number): number {
  const host = world.hosts[hostIndex];
  if (host === undefined || !host.up || host.state.kind !== 'server') return 0;
  const timer = host.state.raft.role === 'leader' ? HEARTBEAT_TIMER : ELECTION_TIMER;
  const index = hostIndex * TIMER_NAMES.length + timer;
  const due = world.timerDueUs[index] ?? Infinity;
  if (due !== Infinity) return Math.max(0, due - atUs);
  const parked = world.timerParkedUs[index] ?? -1;
  if (parked < 0) return 0;
  // A frozen timer stores its remaining time. A paused host stores the due time, since its timers keep running.
  return host.frozen[timer] === true ? parked : Math.max(0, parked - atUs);
}

const MAX_LISTED_OPERATIONS = 2;

function formatOperations(pending: readonly PendingOperation[]): string {
  const shown = pending
    .slice(0, MAX_LISTED_OPERATIONS)
    .map(({ operation }) => formatCommandLabel({ kind: 'client', operation }));
  const hidden = pending.length - shown.length;
  return [...shown, ...(hidden > 0 ? [`+${hidden}`] : [])].join(', ');
}

/** Describes what a client is waiting for and how often it has retried. */
export function describePendingOperations({ pending, errand }: ClientMember, text: Messages['cluster']): string {
  const [first] = pending;
  if (first === undefined) return errand?.kind === 'register' ? text.asksForSession : '';
  return first.retries === 0
    ? text.waitsFor(formatOperations([...pending]))
    : text.retry(formatOperations([...pending]), first.retries);
}

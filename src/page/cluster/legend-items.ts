import { listRaftStates } from '../../engine/cluster/hosts.ts';
import type { World } from '../../engine/cluster/types.ts';
import { messagesInFlight } from '../../engine/simulation/world.ts';
import { drawConfigurationBadge } from '../../picture/figure/annotations.ts';
import { AWAITED_SERVER_STYLE, drawCutSign, PARTITION_LINE_STYLE } from '../../picture/figure/connections.ts';
import { drawEntryCell, type EntryLook } from '../../picture/figure/entry-cell.ts';
import {
  createArcGauge,
  drawServerDisc,
  getDiscStyle,
  getGaugeDashArray,
  getTimerArcStyle,
  type ServerDiscStyle,
  TIMER_ARC_RADIUS,
} from '../../picture/figure/hosts.ts';
import { drawLock } from '../../picture/figure/log-counts.ts';
import { drawCommitBarSymbol, drawSnapshotSymbol } from '../../picture/figure/log-row.ts';
import { circleMark, type FigureMark, groupAt, labelAt, type ShapeStyle } from '../../picture/figure/mark.ts';
import { DEFAULT_MESSAGE_APPEARANCE, type MessageAppearance } from '../../picture/figure/message-appearance.ts';
import { drawMessageGlyph, drawMessagePointer, type MessagePointerKind } from '../../picture/figure/message-glyph.ts';
import { drawSeat, type SeatState } from '../../picture/figure/seat.ts';
import { horizontalLine } from '../../picture/figure/subject.ts';
import { boxAround, ORIGIN } from '../../picture/layout/point.ts';
import type { Timeline } from '../../run/timeline/timeline.ts';
import type { Messages } from '../../texts/index.ts';
import { listPassingMarks } from './legend-history.ts';
import { listStoryLegendItems } from './legend-story.ts';

type LegendTexts = Messages['legend'];

/** A mark, centred on (0, 0), and the key of the text that explains it. */
type LegendItem = readonly [id: keyof LegendTexts['items'], marks: readonly FigureMark[]];

interface LegendSection {
  readonly id: keyof LegendTexts['sections'];
  readonly items: readonly LegendItem[];
}

/** What is on the screen, which decides the marks that the legend explains. */
export interface LegendView {
  readonly world: World;
  readonly spec: Timeline['spec'];
  readonly text: Messages;
  readonly hasCluster: boolean;
  readonly hasStory: boolean;
  readonly hasTable: boolean;
  readonly hasTallies: boolean;
  /** Whether the timeline shows a term. */
  readonly hasTermBands: boolean;
  /** The line of the script that the timeline names, or null. */
  readonly scriptLine: number | null;
  /** Whether the timeline shows a safety violation. */
  readonly hasViolationMark: boolean;
  /** Whether the timeline shows where a what-if begins. */
  readonly hasForkMark: boolean;
  /** Whether the picture has an element that matches a CSS selector. */
  readonly hasMark: (selector: string) => boolean;
  readonly hasNeutralCells: boolean;
  /** False if a rule is broken or changed, so that a committed entry can be lost. */
  readonly isCommitFinal: boolean;
}

const DISC_SCALE = 0.34;

/** Lists the marks of a view, drawn by the code that draws the view, in the colour of the newest term. */
export function listLegendSections(view: LegendView): LegendSection[] {
  const { world, spec, text, hasCluster, hasStory, hasTable } = view;
  const term = Math.max(1, ...listRaftStates(world).map((raft) => raft.currentTerm));
  const isLesson = spec.lesson !== undefined;
  const hosts: LegendSection = isLesson
    ? { id: 'processes', items: listProcessItems(view) }
    : { id: 'servers', items: listServerItems(view, term) };
  const messages: LegendSection = { id: 'messages', items: listMessageItems(view, term) };
  const logs: LegendSection = { id: 'logs', items: listTableItems(view, term) };

  const sections: LegendSection[] = [];
  if (hasCluster) sections.push(hosts, messages);
  if (hasStory) sections.push({ id: 'story', items: listStoryLegendItems(term, text, !isLesson) });
  // A story draws its logs with the marks of the table.
  if ((hasTable || hasStory) && !isLesson) sections.push(logs);
  if (view.hasTallies) sections.push({ id: 'tallies', items: listTallyItems(view, term) });

  const passing = listPassingMarks(term);
  for (const id of ['time', 'memory', 'trail'] as const) {
    const items = passing[id].flatMap(([item, marks, selector]) => includeIf(view.hasMark(selector), [item, marks]));
    if (items.length > 0) sections.push({ id, items });
  }

  const timelineItems = listTimelineItems(view, term);
  if (timelineItems.length > 0) sections.push({ id: 'timeline', items: timelineItems });
  return sections;
}

function includeIf(condition: boolean, ...items: LegendItem[]): LegendItem[] {
  return condition ? items : [];
}

function drawDisc(disc: ServerDiscStyle, term: number): FigureMark[] {
  return drawServerDisc({ disc, term, name: '', below: [] }, DISC_SCALE);
}

function listNetworkItems({ world }: LegendView): LegendItem[] {
  const points = [-20, 22].map((x) => ({ x, y: 0 }));
  return includeIf(
    world.links.some(({ cut }) => cut),
    ['partition', [{ kind: 'line', points, ...PARTITION_LINE_STYLE }]],
    ['cut', [drawCutSign(true)]],
  );
}

function listServerItems(view: LegendView, term: number): LegendItem[] {
  const { world, spec } = view;
  const discs = listRaftStates(world).map((raft) => getDiscStyle(raft));
  const drawArc = (style: ShapeStyle): FigureMark => {
    const gauge = createArcGauge(ORIGIN, TIMER_ARC_RADIUS * DISC_SCALE + 1, style, () => 0.7);
    return { ...gauge.mark, dash: getGaugeDashArray(gauge, world, 0) };
  };

  const halo = circleMark(16, { fill: 'lit', stroke: 'accent', thickness: 2 });

  return [
    ['leader', drawDisc('leader', term)],
    ['follower', [...drawDisc('follower', term), drawArc(getTimerArcStyle(DISC_SCALE))]],
    ['candidate', drawDisc('candidate', term)],
    ...includeIf(usesPreVote(view), ['preCandidate', drawDisc('pre-candidate', term)]),
    ...includeIf(discs.includes('learner'), ['learner', drawDisc('learner', term)]),
    ...includeIf(discs.includes('outside'), ['outside', drawDisc('outside', term)]),
    ...includeIf(spec.raft.membership !== 'off', ['members', drawConfigurationBadge('123', 'committed').marks]),
    ...includeIf(spec.raft.membership === 'joint', [
      'jointMembers',
      drawConfigurationBadge('12|34', 'committed').marks,
    ]),
    ['crashed', drawDisc('down', term)],
    ...includeIf(view.hasMark('[data-server].selected'), ['selected', [halo, ...drawDisc('follower', term)]]),
    ...includeIf(view.hasMark('.dimmed'), [
      'faded',
      [{ ...groupAt(ORIGIN, drawDisc('follower', term)), attributes: { opacity: 0.4 } }],
    ]),
    ...listNetworkItems(view),
  ];
}

function usesPreVote({ spec: { raft, serverFlags = [] } }: LegendView): boolean {
  return raft.preVote || serverFlags.some((flags) => flags?.preVote === true);
}

function hasSnapshot(world: World): boolean {
  return listRaftStates(world).some(({ log }) => log.baseIndex > 0);
}

function listProcessItems(view: LegendView): LegendItem[] {
  const hasCoordinator = view.world.hosts.some(({ state }) => state.kind === 'process' && state.leads);
  return [
    ['process', drawDisc('plain', 0)],
    ...includeIf(hasCoordinator, ['coordinator', drawDisc('leader', 0)]),
    ['stoppedProcess', drawDisc('down', 0)],
    ...listNetworkItems(view),
  ];
}

function listMessageItems(view: LegendView, term: number): LegendItem[] {
  const { world, spec } = view;
  const draw = (look: Partial<MessageAppearance>): FigureMark[] =>
    drawMessageGlyph({ ...DEFAULT_MESSAGE_APPEARANCE, term, ...look });

  const inFlight = messagesInFlight(world);
  const drawWithPointer = (pointer: MessagePointerKind): FigureMark[] => [
    ...draw({ term: 0 }),
    drawMessagePointer(DEFAULT_MESSAGE_APPEARANCE, 0, pointer),
  ];
  const hasHeld = inFlight.some((envelope) => envelope.held);
  const hasCut = world.links.some(({ cut }) => cut);
  const pointers = [
    ...includeIf(hasHeld, ['held', drawWithPointer('held')]),
    ...includeIf(hasCut, ['stopped', drawWithPointer('stopped')]),
  ];

  if (spec.lesson !== undefined) {
    const hasQuiet = inFlight.some(({ message }) => message.type === 'Telling' && message.isQuiet);
    return [
      ['named', draw({ term: 0, label: 'm1' })],
      ...includeIf(hasQuiet, ['quiet', draw({ term: 0, kind: 'heartbeat', reply: true })]),
      ...pointers,
    ];
  }

  const hasUnknown = inFlight.some(({ message }) => message.type === 'ClientResponse' && message.status === 'unknown');
  return [
    ['append', draw({ kind: 'append', label: 'x=7' })],
    ...includeIf(spec.raft.membership !== 'off', ['appendMembers', draw({ kind: 'append', label: 'C 123' })]),
    ['heartbeat', draw({ kind: 'heartbeat' })],
    ['vote', draw({ kind: 'vote' })],
    ...includeIf(usesPreVote(view), ['preVote', draw({ kind: 'prevote' })]),
    ...includeIf(hasSnapshot(world), ['snapshot', draw({ kind: 'snapshot', progress: 0.6 })]),
    ...includeIf(spec.raft.leadershipTransfer, ['timeoutNow', draw({ kind: 'timeoutNow' })]),
    ['yes', draw({ kind: 'append', reply: true, answer: 'yes' })],
    ['no', draw({ kind: 'append', reply: true, answer: 'no' })],
    ...includeIf(
      world.hosts.some(({ state }) => state.kind === 'client'),
      ['request', draw({ term: 0, label: 'x=7' })],
      ['redirect', draw({ term: 0, reply: true, answer: 'elsewhere' })],
    ),
    ...includeIf(hasUnknown, ['unknown', draw({ term: 0, reply: true, answer: 'unknown' })]),
    ...includeIf(view.hasMark('.awaited-server'), [
      'awaited',
      [horizontalLine(-20, 20, 0, { ...AWAITED_SERVER_STYLE, isRound: true })],
    ]),
    ...pointers,
  ];
}

function listTableItems(view: LegendView, term: number): LegendItem[] {
  const { world, spec, text, hasNeutralCells, isCommitFinal } = view;
  const box = boxAround(ORIGIN, { width: 24, height: 13 });
  const drawCell = (look: EntryLook, command = 'x=7', isConfiguration = false): FigureMark[] => [
    groupAt(box, drawEntryCell({ ...box, term, command, look, isConfiguration })),
  ];

  const plainLook = hasNeutralCells ? 'neutral' : 'committed';
  const optional = [
    ...includeIf(hasSnapshot(world), ['compacted', drawSnapshotSymbol(box, text.logs.snapshotShort(4))]),
    ...includeIf(spec.raft.membership !== 'off', ['configuration', drawCell(plainLook, '+S4', true)]),
    ...includeIf(spec.raft.membership === 'joint', ['jointEntry', drawCell(plainLook, text.table.changes.final, true)]),
    ...includeIf(spec.raft.sessions === 'sessions', ['sessionEntry', drawCell(plainLook, '#2')]),
    ...includeIf(view.hasMark('.focused-index'), ['focusedIndex', [{ kind: 'rect', ...box, radius: 5, fill: 'lit' }]]),
  ];

  if (hasNeutralCells) return [['neutral', drawCell('neutral')], ...optional];
  return [
    ['committed', drawCell('committed')],
    ['uncommitted', drawCell('uncommitted')],
    ...optional,
    ['commitBar', [drawCommitBarSymbol(26)]],
    ['count', [labelAt(ORIGIN, text.table.counts.all(3, 5), 12)]],
    [isCommitFinal ? 'lock' : 'lockNotRaft', [drawLock(0, 0)]],
  ];
}

function listTallyItems({ hasMark }: LegendView, term: number): LegendItem[] {
  const draw = (state: SeatState, x = 0): FigureMark => groupAt({ x, y: 0 }, drawSeat(state, term, 8));
  return [
    ['seatCounted', [draw('counted')]],
    ['seatUncounted', [draw('uncounted')]],
    ['seatOpen', [draw('open')]],
    ['seatRefused', [draw('refused')]],
    ...includeIf(hasMark('.seat-hidden'), ['seatHidden', [draw('hidden')]]),
    ...includeIf(hasMark('.tally-possible'), ['seatPossible', drawSeat('counted', term + 1, 8)]),
    ['tie', [horizontalLine(-8, 8, 0, { thickness: 2.2 }), draw('counted', -16), draw('refused', 16)]],
  ];
}

function listTimelineItems(view: LegendView, term: number): LegendItem[] {
  const { text, hasTermBands, scriptLine, hasViolationMark, hasForkMark } = view;
  const band = { kind: 'rect', y: -7, width: 22, height: 14 } as const;
  const terms: FigureMark[] = [
    { ...band, x: -22, fill: `term-${term}` },
    { ...band, x: 0, fill: `tint-${term}` },
  ];
  const violation: FigureMark = { kind: 'path', d: 'M0 -12v24', stroke: 'violation', thickness: 3 };
  const fork: FigureMark = { kind: 'path', d: 'M-6 -6v7q0 5 5 5h8', stroke: 'accent', thickness: 2 };
  return [
    ...includeIf(hasTermBands, ['terms', terms]),
    ...includeIf(scriptLine !== null, ['scriptLine', [labelAt(ORIGIN, text.transport.line(scriptLine ?? 0), 12)]]),
    ...includeIf(hasViolationMark, ['violation', [violation]]),
    ...includeIf(hasForkMark, ['fork', [fork]]),
  ];
}

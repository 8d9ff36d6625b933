import { AWAITED_SERVER_STYLE, CUT_LINE_STYLE, drawCutSign, ISLAND_STYLE } from '../cluster/connections.ts';
import { drawServerDisc, drawTimerTrack, getTimerArcStyle, type ServerDiscStyle } from '../cluster/hosts.ts';
import { drawTallyMarker, type TallyMarkerState } from '../cluster/tally-marker.ts';
import { drawTimerArrow, drawTimerTick } from '../cluster/timer-marks.ts';
import { horizontalLine, verticalLine } from '../figure-input.ts';
import { FontSize } from '../layout/font-size.ts';
import { boxAround, expandBox, ORIGIN } from '../layout/point.ts';
import { drawCellSign } from '../logs/cell-sign.ts';
import { drawEntryCell, type EntryCell, type EntryLook } from '../logs/entry-cell.ts';
import { drawLock } from '../logs/log-counts.ts';
import { drawCommitBarSymbol, drawFoldedEntries, drawSnapshotSymbol } from '../logs/log-row.ts';
import { DISK_ICON_PATH, drawConfigurationBadge, VIOLATION_OCTAGON } from '../marks/annotations.ts';
import {
  circleMark,
  type FigureMark,
  groupAt,
  labelAt,
  type ShapeStyle,
  strokedPathMark,
  type TextMark,
} from '../marks/mark.ts';
import type { MarkKind } from '../marks/meaning.ts';
import { NOTE_TEXT } from '../marks/tags.ts';
import { DEFAULT_MESSAGE_APPEARANCE, type MessageAppearance } from '../messages/message-appearance.ts';
import { drawMessageGlyph, drawMessagePointer, type MessagePointerKind } from '../messages/message-glyph.ts';
import { drawChip, drawDecisionPointer, drawErasureCross, drawMissedJoin, drawRunDot } from '../requests/row-marks.ts';
import { type BarKind, getBarStyle } from '../space-time/bar-style.ts';
import { LINE_STYLES } from '../space-time/diagram.ts';
import {
  drawElectionDiamond,
  drawLateMessagePath,
  drawLostMessagePath,
  drawRequestOutcome,
  drawRequestPath,
  drawSenderDot,
} from '../story/arrows.ts';
import { drawLane, type LaneLook } from '../story/lanes.ts';
import { drawTag } from '../story/tags.ts';

/** A sample of every kind of mark, for the legend and the manual. Most are drawn by the code that draws the mark. */

/** A sample is centred on (0, 0) in a box of this size. */
export const SAMPLE_SIZE = { width: 48, height: 32 };

const TERM = 2;
const DISC_SCALE = 0.32;
const TIMER_RADIUS = 13;
const TIMER_SCALE = 0.7;
const LANE_REACH = 13;
const CELL = boxAround(ORIGIN, { width: 21, height: 11 });
const LEFT = { x: -20, y: 0 };
const RIGHT = { x: 20, y: 0 };
const ACCENT_OUTLINE = { stroke: 'accent', thickness: 2.5 } as const;

function disc(style: ServerDiscStyle, term = TERM): FigureMark[] {
  return drawServerDisc({ disc: style, term, name: '', below: [] }, DISC_SCALE);
}

function word(text: string, style: Partial<TextMark> = {}): FigureMark[] {
  return [labelAt(ORIGIN, text, FontSize.caption, style)];
}

function box(style: ShapeStyle, label = ''): FigureMark[] {
  return [{ kind: 'rect', ...CELL, radius: 5, ...style }, ...word(label)];
}

function line(style: ShapeStyle, hasArrow = false): FigureMark[] {
  return [{ kind: 'line', points: [LEFT, RIGHT], stroke: 'text', hasArrow, ...style }];
}

function requestInterval(style: ShapeStyle): FigureMark[] {
  return [...line(style), ...[LEFT, RIGHT].map(({ x }) => verticalLine(x, -5, 5, {}))];
}

function slant(style: ShapeStyle): FigureMark[] {
  return [{ kind: 'path', d: 'M-12 -13L12 13', ...style }];
}

function message(look: Partial<MessageAppearance>): FigureMark[] {
  return drawMessageGlyph({ ...DEFAULT_MESSAGE_APPEARANCE, term: TERM, ...look });
}

function hinderedMessage(pointer: MessagePointerKind): FigureMark[] {
  return [...message({ term: 0 }), drawMessagePointer(DEFAULT_MESSAGE_APPEARANCE, 0, pointer)];
}

function cell(look: EntryLook, options: Partial<EntryCell> = {}): FigureMark[] {
  return [groupAt(CELL, drawEntryCell({ ...CELL, term: TERM, command: 'x=7', look, ...options }))];
}

function marker(state: TallyMarkerState, x = 0): FigureMark[] {
  return [groupAt({ x, y: 0 }, drawTallyMarker(state, TERM, 8))];
}

function lane(look: Partial<LaneLook>): FigureMark[] {
  return drawLane({ state: 'up', role: 'follower', term: TERM, ...look }, 0, -LANE_REACH, LANE_REACH);
}

function bar(kind: BarKind): FigureMark[] {
  return [{ kind: 'rect', ...expandBox(CELL, 0, -3), radius: 3, ...getBarStyle(kind, TERM) }];
}

const TIMER = groupAt(ORIGIN, [
  drawTimerTrack(TERM, TIMER_RADIUS, TIMER_SCALE),
  {
    kind: 'path',
    d: `M0 ${-TIMER_RADIUS}A${TIMER_RADIUS} ${TIMER_RADIUS} 0 1 1 ${-TIMER_RADIUS} 0`,
    ...getTimerArcStyle(TERM, TIMER_SCALE),
  },
]);
const CUT_ENDS = [horizontalLine(-23, -12, 0, CUT_LINE_STYLE), horizontalLine(23, 12, 0, CUT_LINE_STYLE)];
const PAUSE = strokedPathMark('M-2.5 -4v8m5 -8v8');
const TALLY = (['counted', 'counted', 'open'] as const).map((state, index) =>
  groupAt({ x: 0, y: 10 * (index - 1) }, drawTallyMarker(state, TERM, 4)),
);

/** In the order of the legend. */
export const SAMPLES_BY_SECTION = {
  servers: {
    leader: disc('leader'),
    follower: disc('follower'),
    candidate: disc('candidate'),
    preCandidate: disc('pre-candidate'),
    learner: disc('learner'),
    outside: disc('outside'),
    removed: disc('outside'),
    crashed: disc('down'),
    frozen: [...drawServerDisc({ disc: 'leader', term: TERM, name: '', below: [], isFrozen: true }, DISC_SCALE), PAUSE],
    timer: [TIMER],
    frozenTimer: [TIMER, PAUSE],
    votes: box({ stroke: 'line' }, '2/5'),
    configuration: drawConfigurationBadge(['1,2,3'], 'committed').marks,
    transfer: [strokedPathMark('M-5 -7h10l-10 14h10z', { thickness: 1.5 })],
    pendingWrite: [strokedPathMark(DISK_ICON_PATH, { thickness: 1.5 })],
    client: box({ stroke: 'text', thickness: 1.3 }, 'C1'),
    clientStatus: box({ stroke: 'line' }, '…'),
    awaited: line({ ...AWAITED_SERVER_STYLE, isRound: true }),
    partition: [
      { kind: 'circle', x: -15, y: 0, radius: 8, ...ISLAND_STYLE },
      { kind: 'rect', x: -2, y: -13, width: 25, height: 26, radius: 9, ...ISLAND_STYLE },
    ],
    cut: [...CUT_ENDS, ...drawCutSign(true)],
    slowConnections: word('abc', { isStrong: false }),
    oneWayCut: [...CUT_ENDS, ...drawCutSign(false)],
  },
  messages: {
    appendEntries: message({ kind: 'append', label: 'x=7' }),
    heartbeat: message({ kind: 'heartbeat' }),
    requestVote: message({ kind: 'vote' }),
    preVote: message({ kind: 'prevote' }),
    installSnapshot: message({ kind: 'snapshot', progress: 0.6 }),
    timeoutNow: message({ kind: 'timeoutNow' }),
    positiveReply: message({ kind: 'append', reply: true, answer: 'yes' }),
    negativeReply: message({ kind: 'append', reply: true, answer: 'no' }),
    reply: message({ term: 0, reply: true }),
    clientRequest: message({ term: 0, label: 'x=7' }),
    redirect: message({ term: 0, reply: true, answer: 'elsewhere' }),
    unknownOutcome: message({ term: 0, reply: true, answer: 'unknown' }),
    messagePath: line({ stroke: 'line-strong' }, true),
    stack: word('2×'),
    held: hinderedMessage('held'),
    stopped: hinderedMessage('stopped'),
    duplicate: [groupAt({ x: 3, y: -3 }, message({ term: 0 })), ...message({ term: 0 })],
    lost: drawLostMessagePath('M-20 0H16', { x: 16, y: 0 }),
  },
  logs: {
    log: word('1 2 3', { isStrong: false }),
    committedEntry: cell('committed'),
    uncommittedEntry: cell('uncommitted'),
    neutralEntry: cell('neutral'),
    unwrittenEntry: cell('uncommitted', { isUnwritten: true }),
    removedEntry: cell('removed'),
    configurationEntry: cell('committed', { command: '+S4', isConfiguration: true }),
    foldedEntries: drawFoldedEntries(CELL, '1–9'),
    snapshot: drawSnapshotSymbol(CELL, '4'),
    commitBar: [drawCommitBarSymbol(26)],
    storedCount: word('3/5'),
    olderTerm: word('3/5', { isStrong: false }),
    lock: [drawLock(0, 0)],
    hidden: word('?'),
  },
  requests: {
    request: drawChip({ label: 'x=7', entry: { term: TERM, look: 'committed' } }, { x: -18, y: 0 }),
    told: word('done', { isStrong: false }),
    inFact: word('stale', { ink: 'violation' }),
    answered: requestInterval({}),
    uncertain: requestInterval({ dash: [3, 3] }),
    requestDecided: [...requestInterval({}), drawDecisionPointer(ORIGIN)],
    requestRun: [...requestInterval({}), drawRunDot(ORIGIN, `edge-${TERM}`)],
    requestErased: [drawErasureCross(ORIGIN, 'text')],
    missedWrite: [drawMissedJoin({ x: -14, y: -16 }, { x: 14, y: 14 })],
  },
  values: {
    currentTerm: word('2'),
    votedFor: word('S1'),
    commitIndex: word('3'),
    lastApplied: word('3'),
    nextIndex: word('4'),
    matchIndex: word('3'),
    stateMachine: word('x=7', { isCode: true }),
    disk: word('2, 3'),
    flow: word('1/4'),
    sessions: box({ fill: 'region' }, 'C1 #2'),
    skipped: [drawCellSign('skipped', ORIGIN)],
  },
  tallies: {
    votesTally: TALLY,
    preVotesTally: TALLY,
    copiesTally: TALLY,
    confirmationsTally: TALLY,
    possibleTally: TALLY,
    countedMarker: marker('counted'),
    uncountedMarker: marker('uncounted'),
    uncountedCopy: marker('uncounted'),
    openMarker: marker('open'),
    missingCopy: marker('open'),
    refusedMarker: marker('refused'),
    repeatedMarker: marker('repeated'),
    countedWithoutEvidenceMarker: marker('countedWithoutEvidence'),
    hiddenMarker: marker('hidden'),
    connector: [horizontalLine(-7, 7, 0, { thickness: 1.4 }), ...marker('counted', -15), ...marker('refused', 15)],
    majority: box({ fill: 'lit', stroke: 'accent', thickness: 1.5 }),
  },
  subject: {
    subject: [circleMark(13, { fill: 'lit', stroke: 'accent' })],
    selected: [circleMark(14, { fill: 'lit', ...ACCENT_OUTLINE })],
    faded: [groupAt(ORIGIN, disc('follower'), { opacity: 0.4 })],
    remark: word('abc', NOTE_TEXT),
    arrived: line({ stroke: 'accent', thickness: 1.4 }, true),
    compared: box(ACCENT_OUTLINE, '2 < 3'),
    rejectedIndex: [drawCellSign('rejected', ORIGIN)],
    matchedIndex: [drawCellSign('matched', ORIGIN)],
    catchUp: word('3', NOTE_TEXT),
    timerReset: [TIMER, drawTimerTick(ORIGIN, TIMER_RADIUS, 0.15)],
    timedOut: [drawTimerArrow(ORIGIN, TIMER_RADIUS - 3, 0.7, 0.03), drawTimerTick(ORIGIN, TIMER_RADIUS - 1, 0)],
    changed: word('1 → 2', NOTE_TEXT),
    usedSessions: box({ fill: 'lit', stroke: 'accent', thickness: 2 }, 'C1 #2'),
    action: drawTag('x=7', CELL),
    violation: VIOLATION_OCTAGON.marks,
    againstRaft: drawRequestOutcome('accepted', true),
  },
  story: {
    leaderLane: lane({ role: 'leader' }),
    candidateLane: lane({ role: 'candidate' }),
    followerLane: lane({}),
    crashedLane: lane({ state: 'down' }),
    frozenLane: lane({ state: 'paused' }),
    lane: lane({ term: 0 }),
    election: drawElectionDiamond(TERM, { isReal: true, isWrong: false }),
    preElection: drawElectionDiamond(TERM, { isReal: false, isWrong: false }),
    sender: [drawSenderDot()],
    arrow: drawRequestPath('M-20 0H20', RIGHT, 0),
    lateArrow: drawLateMessagePath('M-18 -10C0 -10 -4 10 20 10', { x: -18, y: -10 }, { x: 20, y: 10 }, 'accent'),
    accepted: drawRequestOutcome('accepted', false),
    refused: drawRequestOutcome('refused', false),
    unanswered: drawRequestOutcome('unanswered', false),
    laneLabel: box({ stroke: 'line-strong' }, 'abc'),
  },
  time: {
    messageLine: slant(LINE_STYLES.append),
    voteLine: slant(LINE_STYLES.vote),
    heartbeatLine: slant(LINE_STYLES.heartbeat),
    newTerm: [circleMark(9, { stroke: 'text', thickness: 1.8 }), ...word('2')],
    restart: [
      circleMark(7.5, { stroke: 'text', thickness: 1.6 }),
      { kind: 'path', d: 'M-2.2 -3.4L3.4 0L-2.2 3.4Z', fill: 'text' },
    ],
    commitDot: [...line({ stroke: `term-${TERM}`, thickness: 11 }), circleMark(4, { fill: 'text', stroke: 'paper' })],
    eventDot: [circleMark(4.5, { fill: 'text' })],
    density: [strokedPathMark('M-8 8v-6m4 6v-14m4 14v-9m4 9v-16m4 16v-5', { stroke: 'text-3' })],
    causalPast: [{ kind: 'path', d: 'M-20 -13h20l20 13l-20 13h-20z', fill: 'lit' }],
    causalFuture: [{ kind: 'path', d: 'M20 -13h-20l-20 13l20 13h20', stroke: 'accent', dash: [5, 4] }],
    leaseBar: bar('lease'),
    roundBar: bar('round'),
    promiseBar: bar('promise'),
    overlapBar: bar('overlap'),
    writeBar: bar('write'),
    timeoutBar: bar('timeout'),
    clockBar: [{ kind: 'path', d: 'M-20 -4h40m-35 0v8m10 0v-8m10 0v8m10 0v-8', ...getBarStyle('clock', TERM) }],
  },
  verdicts: {
    safeEntry: cell('neutral'),
    openEntry: cell('uncommitted'),
    doomedEntry: cell('removed'),
    undecidedEntry: [circleMark(7, { fill: 'text' }), ...word('?', { ink: 'paper' })],
    outlook: word('S1, S2'),
  },
  protocols: {
    process: disc('plain', 0),
    coordinator: disc('leader', 0),
    processState: word('abc', { isStrong: false }),
    processMessage: message({ term: 0, label: 'm1' }),
    routineMessage: message({ term: 0, kind: 'heartbeat', reply: true }),
    peer: line({ stroke: 'line-strong', thickness: 1.5 }),
    successor: line({ thickness: 1.5 }, true),
    finger: line({ stroke: 'accent', thickness: 1.5, dash: [6, 5] }),
    vacantPosition: disc('outside'),
    ring: [circleMark(13, { stroke: 'line', thickness: 4 })],
    clockLine: [strokedPathMark('M-20 8L20 -8', { thickness: 2 })],
    trueTime: line({ stroke: 'line', thickness: 5 }),
    processReason: word('5 > 4', NOTE_TEXT),
    lostState: [...word('abc', { isStrong: false }), ...line({ stroke: 'accent' })],
    hop: [...line(ACCENT_OUTLINE, true), ...word('1', { ...NOTE_TEXT, hasHalo: true })],
    storedKey: box({ stroke: 'text' }, '5'),
    keyRange: [strokedPathMark('M-16 6Q0 -10 16 6', { stroke: 'lit', thickness: 12 })],
    fileParts: [...box({ stroke: 'text' }), { kind: 'rect', ...CELL, width: CELL.width / 2, radius: 5, fill: 'text' }],
    promisesTally: TALLY,
    acceptancesTally: TALLY,
    pendingPromise: marker('uncounted'),
    outbidMarker: marker('refused'),
    silentMarker: marker('open'),
    reportedValue: [horizontalLine(-7, 7, 0, ACCENT_OUTLINE), ...marker('counted', -15), ...marker('counted', 15)],
  },
  timeline: {
    termBand: [
      horizontalLine(-22, 0, 0, { stroke: `tint-${TERM}`, thickness: 14 }),
      horizontalLine(0, 22, 0, { stroke: `wash-${TERM}`, thickness: 14 }),
    ],
    violationTime: [verticalLine(0, -12, 12, { stroke: 'violation', thickness: 3 })],
    fork: [{ kind: 'path', d: 'M-6 -6v7q0 5 5 5h8', stroke: 'accent', thickness: 2 }],
  },
} satisfies Record<string, Partial<Record<MarkKind, readonly FigureMark[]>>>;

const { servers, messages, logs, requests, values, tallies, subject, story, time, verdicts, protocols, timeline } =
  SAMPLES_BY_SECTION;

/** The sample of each kind of mark. This does not compile while a kind lacks one. */
export const SAMPLES: Readonly<Record<MarkKind, readonly FigureMark[]>> = {
  ...servers,
  ...messages,
  ...logs,
  ...requests,
  ...values,
  ...tallies,
  ...subject,
  ...story,
  ...time,
  ...verdicts,
  ...protocols,
  ...timeline,
};

import { weakMemoize } from '../../base/memoize.ts';
import { formatMs } from '../../base/time.ts';
import { formatCommandLabel } from '../../engine/cluster/command-text.ts';
import { getHostEventTimes } from '../../run/timeline/lane-times.ts';
import { listMessageTransits, type MessageTransit } from '../../run/timeline/message-transits.ts';
import { type Box, between, boxAround, ORIGIN, overlaps } from '../layout/point.ts';
import {
  crowdPath,
  dotsPath,
  laneY,
  type Slant,
  type SpaceTimeFrame,
  type Stretch,
  slantOf,
  slantPath,
  slantUntil,
  spaceTimeFrame,
  timeTicks,
  xOf,
} from '../layout/space-time.ts';
import { laneMarks } from './lanes.ts';
import { type Figure, groupAt, type Look, type Mark, tenth } from './mark.ts';
import { lookOf } from './message-look.ts';
import { type Station, stationsOf } from './stamps.ts';
import { addressesIn, type Subject, uprightLine, widthOf, wordsAt } from './subject.ts';

/** The run that a diagram shows, up to its `step` and `atUs`. */
type Shown = Pick<Subject, 'timeline' | 'step' | 'atUs' | 'name' | 'stamps' | 'text'>;

/** The diagram as marks. The page also needs to know where messages and events lie, to light them and to answer clicks. */
export interface DiagramPicture {
  readonly marks: readonly Mark[];
  /** They lie on top, also of what the page lights. */
  readonly labels: readonly Mark[];
  readonly slants: readonly Slant[];
  readonly stations: readonly Station[];
}

/** While a run plays, the frame stays and most messages do, too. */
const slantsIn = weakMemoize((frame: SpaceTimeFrame) =>
  weakMemoize((passage: MessageTransit) => slantOf(frame, passage)),
);

/** Who said what to whom, and when: a lane for each server and client, time to the right, and messages slanted. */
export function diagramPicture(shown: Shown, frame: SpaceTimeFrame, stretch: Stretch): DiagramPicture {
  const { timeline, step, atUs, name, stamps, text } = shown;
  const until = Math.min(frame.right, xOf(frame, atUs));
  const slants = (stretch.passages ?? [])
    .map(slantsIn(frame))
    .flatMap((slant) => slantUntil(slant, frame.left, until) ?? []);
  const stations = name.isLesson === true || stamps !== 'none' ? stationsOf(frame, timeline, stretch, stamps) : [];
  const laneChanges = timeline.laneChanges.filter((change) => change.step <= step);
  const cutChanges = timeline.cutChanges.filter((change) => change.step <= step);
  const [lanes, signs] = laneMarks(frame, { laneChanges, cutChanges, endUs: atUs }, text.spacetime);
  const layer = (className: string, inside: readonly Mark[]): Mark => groupAt(ORIGIN, inside, { className });
  const marks = [
    layer('st-axis', axisMarks(frame, text)),
    layer('st-lanes', lanes),
    layer('st-slants', stretch.passages === null ? crowdMarks(frame, shown) : slantMarks(slants)),
    layer('st-commits', commitMarks(frame, stretch, shown)),
  ];
  const words = [...signs, ...commandMarks(frame, slants), ...tellingMarks(frame, slants, stations)];
  const labels = [layer('st-words', words), layer('st-stamps', stations.map(stationMark))];
  return { marks, labels, slants, stations };
}

/** Where the lanes begin, behind the longest name. */
export function lanesLeft(names: readonly string[]): number {
  return Math.ceil(Math.max(...names.map((name) => widthOf(name, 15)))) + 22;
}

export function laneName(frame: SpaceTimeFrame, address: number, name: string): Mark {
  const size = frame.laneGap < 20 ? 12 : 15;
  return wordsAt(frame.left - 16, laneY(frame, address), name, { size, anchor: 'end', ink: 'text', isStrong: true });
}

/** From the last event to the edge, px. */
const AFTER = 12;
/** Where nothing has happened yet, there is time to be seen, too. */
const SHORTEST_US = 1000;
/** More events than this are a grey mass: then bars tell how many there are. */
const MOST_EVENTS = 1500;

/** The stretch that leads to a moment, as a picture of its own. */
export function diagramFigure(subject: Subject): Figure {
  const { timeline, step, atUs, fromUs, name, text, room = 760 } = subject;
  const addresses = addressesIn(subject);
  const left = lanesLeft(addresses.map((address) => name(address))) + 8;
  const lengthUs = Math.max(SHORTEST_US, (subject.recording?.last ?? subject).atUs - fromUs);
  const window = { fromUs, spanUs: Math.ceil((lengthUs * room) / (room - AFTER)) };
  const frame = {
    ...spaceTimeFrame({ width: left + room, height: addresses.length * 52 + 60 }, addresses, window),
    left,
  };
  const fromStep = timeline.index.stepAt(fromUs);
  const passages = step - fromStep > MOST_EVENTS ? null : listMessageTransits(timeline, fromStep, step);
  const notes = [
    name.isLesson === true ? text.spacetime.lessonLegend : text.spacetime.legend,
    ...(passages === null ? [text.figures.bars(step - fromStep)] : []),
  ].flatMap((note) => (widthOf(note, 12) <= room ? note : note.split(/(?<=[.;:，：。]) */)));
  const picture = diagramPicture(subject, frame, { fromStep, toStep: step, passages });
  const marks = [
    ...picture.marks,
    ...picture.labels,
    ...addresses.map((address) => laneName(frame, address, name(address))),
    ...notes.map((note, nth) => wordsAt(left, frame.bottom + 36 + nth * 17, note)),
  ];
  const title = `${text.shell.spaceTime}${text.common.signs.part}${text.spacetime.now(`${formatMs(fromUs)}–${formatMs(atUs)}`)}`;
  return { title, width: frame.right + 8, height: frame.bottom + 30 + notes.length * 18, marks };
}

/** A bar stands for so many px of time. */
const BAR = 3;

/** Where events lie too close together to be drawn: how many each lane has, as bars over it. */
function crowdMarks(frame: SpaceTimeFrame, { timeline, atUs }: Shown): Mark[] {
  const times = getHostEventTimes(timeline);
  const { addresses, left, right, window } = frame;
  const parts = Math.max(1, Math.floor((right - left) / BAR));
  const passed = Math.floor(((atUs - window.fromUs) / window.spanUs) * parts);
  const counts = addresses.map((address) =>
    times
      .countPerBucket(address, window.fromUs, window.spanUs, parts)
      .map((count, part) => (part < passed ? count : 0)),
  );
  const most = Math.max(1, ...counts.map((lane) => Math.max(...lane)));
  const d = addresses.map((address, lane) => crowdPath(frame, address, counts[lane] ?? [], most)).join('');
  return [{ kind: 'path', d, stroke: 'text-3', thickness: 2 }];
}

function axisMarks(frame: SpaceTimeFrame, text: Subject['text']): Mark[] {
  return timeTicks(frame).flatMap((us, nth) => {
    const x = xOf(frame, us);
    const label = text.spacetime.tick(formatMs(us).replace(/\.?0+$/, '') || '0', nth === 0);
    const middle = Math.min(x, frame.right - widthOf(label, 12) / 2);
    const words = wordsAt(middle, frame.bottom + 12, label, { anchor: 'middle', className: 'st-tick' });
    return [uprightLine(x, frame.top, frame.bottom, { stroke: 'line' }), words];
  });
}

/** A message by its kind: votes are dashed, heartbeats dotted and weak, all others solid. */
const LINES: { readonly [kind in ReturnType<typeof lookOf>['kind']]: Look } = {
  vote: { stroke: 'text-2', thickness: 1.3, dash: [7, 4] },
  prevote: { stroke: 'text', thickness: 1.3, dash: [7, 3, 1.5, 3] },
  heartbeat: { stroke: 'line-strong', thickness: 1.2, dash: [1.5, 4] },
  append: { stroke: 'text-2', thickness: 1.3 },
  snapshot: { stroke: 'text', thickness: 2 },
  timeoutNow: { stroke: 'text', thickness: 1.4 },
  client: { stroke: 'text-2', thickness: 1.2 },
};

/** The lines of one kind share a path for every so many px: while a run plays, only the last paths change. */
const PIECE = 120;

const strokeOf = weakMemoize((slant: Slant) => {
  const { kind } = lookOf(slant.passage.envelope.message);
  return { key: `${kind} ${Math.floor(slant.start.x / PIECE)}`, look: LINES[kind], d: slantPath(slant) };
});

/** A cross where a message was lost, and two bars where one is held. */
const FATES: { readonly [fate in MessageTransit['fate']]?: string } = {
  lost: 'l7 7m0 -7l-7 7',
  held: 'm1 -1.5v10m5 0v-10',
};

/** Messages that look the same are one path, so that a thousand cost little more than ten. A duplicate begins at a ring. */
function slantMarks(slants: readonly Slant[]): Mark[] {
  const paths = new Map<string, { readonly look: Look; d: string }>();
  const signs: Mark[] = [];
  let fates = '';
  for (const slant of slants) {
    const { key, look, d } = strokeOf(slant);
    const path = paths.get(key) ?? { look, d: '' };
    path.d += d;
    paths.set(key, path);
    const { passage, start, end } = slant;
    if (passage.envelope.copy > 0) signs.push({ kind: 'circle', ...start, radius: 3, stroke: 'text', thickness: 1.6 });
    if (passage.fate in FATES) fates += `M${tenth(end.x - 3.5)} ${tenth(end.y - 3.5)}${FATES[passage.fate]}`;
  }
  if (fates !== '') signs.push({ kind: 'path', d: fates, stroke: 'text', thickness: 1.7 });
  return [...[...paths].map(([key, { look, d }]): Mark => ({ kind: 'path', key, d, ...look })), ...signs];
}

/** A dot where something became committed, on the lane of whoever found out. One path: there may be thousands. */
function commitMarks(frame: SpaceTimeFrame, { fromStep, toStep }: Stretch, { timeline }: Shown): Mark[] {
  const dots = timeline.commitments.between(fromStep, toStep).flatMap(({ step }) => {
    const server = timeline.index.server(step);
    return server === null ? [] : { x: xOf(frame, timeline.index.atUs(step)), y: laneY(frame, server) };
  });
  const path = { kind: 'path', d: dotsPath(dots), isRound: true, stroke: 'text', thickness: 7 } as const;
  return dots.length === 0 ? [] : [{ ...path, stroke: 'paper', thickness: 9 }, path];
}

/** A dot for an event, with its name and its clock where there is room. */
function stationMark({ step, x, y, endX, labelY, label }: Station): Mark {
  const marks: Mark[] = [{ kind: 'circle', x, y, radius: 4.5, fill: 'text', stroke: 'paper' }];
  const look = { size: 13, anchor: 'end', isCode: true, hasHalo: true } as const;
  if (label !== '') marks.push({ kind: 'text', x: endX, y: labelY, text: label, ...look });
  return { kind: 'group', x: 0, y: 0, marks, key: String(step), attributes: { 'data-step': step } };
}

/** What clients asked for, where there is room. */
function commandMarks(frame: SpaceTimeFrame, slants: readonly Slant[]): Mark[] {
  let free = frame.left;
  return slants.flatMap(({ passage, start }): Mark[] => {
    const { message } = passage.envelope;
    if (message.type !== 'ClientRequest') return [];
    const text = formatCommandLabel({ kind: 'client', operation: message.operation });
    const half = widthOf(text, 12) / 2;
    const x = Math.min(start.x, frame.right - half);
    if (x - half < free) return [];
    free = x + half + 8;
    return [{ kind: 'text', x, y: start.y - 7, text, size: 12, anchor: 'middle', isCode: true }];
  });
}

/** Where the word of a message may stand on its way, the best first. */
const WORD_PLACES = [0.5, 0.35, 0.65, 0.22, 0.78];

/** What processes of a small protocol tell each other, where no other word is; what all are told, once. */
function tellingMarks(frame: SpaceTimeFrame, slants: readonly Slant[], stations: readonly Station[]): Mark[] {
  const taken = stations.map(boxOfLabel);
  const said = new Set<string>();
  return slants.flatMap(({ passage, start, end }): Mark[] => {
    const { message, from, sentAtUs } = passage.envelope;
    if (message.type !== 'Telling' || message.isQuiet) return [];
    const saying = `${from} ${sentAtUs} ${message.name}`;
    if (said.has(saying) || Math.abs(end.y - start.y) < 24) return [];
    // Names in capitals are wider than other words.
    const half = { width: widthOf(message.name, 12) * 0.7, height: 8 };
    const place = WORD_PLACES.map((share) => between(start, end, share)).find(({ x, y }) => {
      const isInside = x - half.width > frame.left && x + half.width < frame.right;
      return isInside && !taken.some((other) => overlaps(boxAround({ x, y }, half), other));
    });
    if (place === undefined) return [];
    taken.push(boxAround(place, half));
    said.add(saying);
    const y = place.y + 4;
    return [{ kind: 'text', x: place.x, y, text: message.name, size: 12, anchor: 'middle', hasHalo: true }];
  });
}

function boxOfLabel({ label, endX, labelY }: Station): Box {
  const width = widthOf(label, 13);
  return { x: endX - width, y: labelY - 11, width, height: 14 };
}

import { isClient } from '../../engine/simulation/types.ts';
import { type CutChange, getServerPairKey, type LaneChange } from '../../run/timeline/changes.ts';
import type { Messages } from '../../texts/index.ts';
import {
  type Band,
  bandsOf,
  cutStretches,
  laneY,
  type SpaceTimeFrame,
  stopsAndStarts,
  termStations,
  xOf,
} from '../layout/space-time.ts';
import { type Look, linePath, type Mark, type PathMark, tenth } from './mark.ts';
import { levelLine, widthOf, wordsAt } from './subject.ts';
import { HUES, patternOver } from './term-pattern.ts';

/** What became of servers and connections: in a run, or as the logs of a real cluster tell it. */
interface LaneStory {
  readonly laneChanges: readonly LaneChange[];
  readonly cutChanges: readonly CutChange[];
  readonly endUs: number;
  /** Where single lanes end earlier. */
  readonly endsUs?: ReadonlyMap<number, number>;
}

type Words = Pick<Messages['spacetime'], 'cut' | 'down' | 'paused'>;

/** The lanes with the cuts between them, and apart the signs on them, which lie over the messages. */
export function laneMarks(frame: SpaceTimeFrame, story: LaneStory, text: Words): [lanes: Mark[], signs: Mark[]] {
  const [lanes, signs]: [Mark[], Mark[]] = [cutMarks(frame, story, text), []];
  const [from, to] = [Math.max(frame.left, xOf(frame, 0)), Math.min(frame.right, xOf(frame, story.endUs))];
  const crowded: Mark[] = [];
  for (const address of frame.addresses) {
    const y = laneY(frame, address);
    const bands = bandsOf(frame, story.laneChanges, address, story.endsUs?.get(address) ?? story.endUs);
    if (!isClient(address)) {
      const marks = bands.flatMap((band) => bandMarks(band, y, frame.laneGap, text));
      if (bands.length > FEW_BANDS) crowded.push(...marks);
      else lanes.push({ kind: 'group', x: 0, y: 0, marks });
      signs.push(...signMarks(bands, y, Math.max(7, Math.min(9.5, frame.laneGap / 2 - 1))));
    } else if (to > from) lanes.push(levelLine(from, to, y, { stroke: 'line-strong', thickness: 1.5 }));
  }
  return [[...lanes, ...joined(crowded)], signs];
}

const FEW_BANDS = 30;

/** Shapes that look the same become one path, so that a thousand cost little more than ten. Lines and words lie on top. */
function joined(marks: readonly Mark[]): Mark[] {
  const paths = new Map<string, PathMark>();
  const add = (look: Look, d: string): void => {
    const key = [look.fill, look.pattern, look.thickness].join();
    paths.set(key, { ...look, kind: 'path', key, d: (paths.get(key)?.d ?? '') + d });
  };
  for (const mark of marks) {
    if (mark.kind !== 'rect') continue;
    const { x, y, width, height } = mark;
    add(mark, `M${tenth(x)} ${tenth(y)}h${width}v${tenth(height)}h${-width}z`);
  }
  for (const mark of marks) {
    if (mark.kind !== 'line') continue;
    const [from, to] = mark.points;
    // The first gap of a broken lane would cover all of a short stretch.
    if (from && to && to.x - from.x > 8) add(mark, linePath([from, to], false));
  }
  return [...paths.values(), ...marks.filter(({ kind }) => kind === 'text')];
}

/** A dotted line between neighbouring lanes for as long as nothing passes between them. */
function cutMarks(frame: SpaceTimeFrame, { cutChanges, endUs }: LaneStory, text: Words): Mark[] {
  const servers = frame.addresses.filter((address) => !isClient(address));
  return servers.slice(1).flatMap((server, place) => {
    const above = servers[place] ?? server;
    const y = (laneY(frame, above) + laneY(frame, server)) / 2;
    return cutStretches(frame, cutChanges, getServerPairKey(above, server), endUs).flatMap(({ from, to }) => {
      const start = Math.max(frame.left, from);
      if (to <= start) return [];
      const line = levelLine(start, to, y, { thickness: 1.6, dash: [2, 4], className: 'st-cut' });
      return to - start < 60 || frame.laneGap < 22 ? line : [line, wordsAt(start + 14, y, text.cut, { hasHalo: true })];
    });
  });
}

const THICKNESS = { follower: 5, 'pre-candidate': 9, candidate: 9, leader: 11 } as const;

/** A stretch of a lane: thin follows, broken asks for votes, thick leads, hatched has crashed. */
function bandMarks({ change, x, width }: Band, y: number, gap: number, text: Words): Mark[] {
  const { role, term, state } = change;
  const note = (words: string, middle: number): Mark[] =>
    width < widthOf(words, 12) + 24 ? [] : [wordsAt(x + width / 2, middle, words, { anchor: 'middle', hasHalo: true })];
  if (state === 'down') {
    const look = { fill: 'paper', pattern: 'hatch', stroke: 'line-strong' } as const;
    return [{ kind: 'rect', x, y: y - 5, width, height: 10, ...look }, ...note(text.down, y)];
  }
  const height = Math.min(THICKNESS[role], gap * 0.5);
  const hue = state === 'paused' ? (`tint-${term % HUES}` as const) : (`term-${term % HUES}` as const);
  const marks: Mark[] = [
    { kind: 'rect', x, y: y - height / 2, width, height, fill: hue, ...patternOver(term), stroke: 'text' },
  ];
  if (role === 'candidate' || role === 'pre-candidate') {
    marks.push(levelLine(x, x + width, y, { stroke: 'paper', thickness: height - 1, dash: [4, 8] }));
  }
  return state === 'paused' ? [...marks, ...note(text.paused, y - 12)] : marks;
}

/** The number of a term where it begins, and where the server crashed or started again. */
function signMarks(bands: readonly Band[], y: number, radius: number): Mark[] {
  const terms = termStations(bands).flatMap(({ x, term }): Mark[] => {
    const width = Math.max(2 * radius, String(term).length * 7.4 + 4);
    const box = { x: x - width / 2, y: y - radius, width, height: 2 * radius, radius };
    return [
      { kind: 'rect', ...box, fill: 'paper', stroke: 'text', thickness: 1.8 },
      { kind: 'text', x, y: y + 4.3, text: String(term), size: 12, anchor: 'middle', isStrong: true },
    ];
  });
  const changes = stopsAndStarts(bands).map(({ x, isCrash }): Mark => {
    const disc = { fill: isCrash ? 'text' : 'paper', stroke: 'text', thickness: 1.6 } as const;
    const sign: Mark = isCrash
      ? { kind: 'path', d: 'M-2.8 -2.8L2.8 2.8M2.8 -2.8L-2.8 2.8', stroke: 'paper', thickness: 1.8 }
      : { kind: 'path', d: 'M-2.2 -3.4L3.4 0L-2.2 3.4Z', fill: 'text' };
    return { kind: 'group', x, y, marks: [{ kind: 'circle', x: 0, y: 0, radius: 7.5, ...disc }, sign] };
  });
  return [...terms, ...changes];
}

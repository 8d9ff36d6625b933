import { groupBy } from '#base/arrays.ts';
import { getRaftState } from '#engine/cluster/hosts.ts';
import { type ClusterHost, isClientOrder } from '#engine/cluster/types.ts';
import type { Address } from '#engine/simulation/types.ts';
import { captionAt } from '#picture/figure-input.ts';
import { interpolatePoint, type Point } from '#picture/layout/point.ts';
import { type FigureMark, groupAt, labelAt, strokedPathMark } from '#picture/marks/mark.ts';
import { drawSigns } from '#picture/story/arrows.ts';
import { LanePainter } from '#picture/story/lanes.ts';
import { computeStoryLayout, getLaneX, type StoryLayout } from '#picture/story/layout.ts';
import { drawTags } from '#picture/story/tags.ts';
import { buildStory, listRowsOf } from '#story/story.ts';
import { findFact, findFault, type StoryStep, startsElection, winsElection } from '#story/story-step.ts';
import { createHostNamer } from '#texts/host-namer.ts';
import { fillTemplate } from '#texts/template.ts';
import { type FigureRun, findDrag, getCaption } from '../model/figure.ts';
import type { RacePicture } from '../model/figure-file.ts';
import { drawChip } from './chip.ts';
import { isDragged, PANEL_WIDTH, type Panel, withoutAccent } from './panel.ts';

const TOP = 40;
const AXIS_WIDTH = 22;
/** The tag of a command stands this far above its result. */
const TAG_RISE = 22;
/** Half the size of a result, at whose edge an arrow ends. */
const RESULT_REACH = { x: 36, y: 11 };

/** Returns the place of a server's lane at a time. */
type Locator = (server: Address | null, atUs: number) => Point;

/** Draws the lanes of a story with time to scale, for figures whose point is what comes first, and by how much. */
export function drawRace(run: FigureRun, { height }: RacePicture): Panel {
  const { timeline, scenario, file } = run;
  const story = buildStory(timeline, { lastStep: timeline.steps });
  const steps = story.items.flatMap(listRowsOf).flatMap((row) => row.steps);
  steps.sort((a, b) => a.step - b.step);
  const base = computeStoryLayout([story], PANEL_WIDTH, true);
  const layout = { ...base, lanesLeft: AXIS_WIDTH, laneWidth: (PANEL_WIDTH - 2 * AXIS_WIDTH) / base.servers.length };
  const getY = (atUs: number): number => TOP + (height * atUs) / (file.figure.endMs * 1000);
  const locate: Locator = (server, atUs) => ({ x: getLaneX(layout, server ?? 0), y: getY(atUs) });
  const bottom = TOP + height;
  const name = createHostNamer(scenario);

  const lanes = new LanePainter(layout, story.start, TOP - 14);
  for (const { after, atUs } of steps) if (after !== null) lanes.setHost(after, getY(atUs));
  const getTagY = (step: StoryStep): number => getY(step.atUs) - (findFault(step) === undefined ? TAG_RISE : 0);
  // A crash needs no tag, because it is always the handle.
  const tags = steps.flatMap((step) => {
    const command = readCommand(step);
    if (command === null) return [];
    const { marks } = drawTags([{ ...command, step: step.step }], getTagY(step), 0, layout);
    const isIgnored = findFact(step, 'ActionIgnored') !== undefined;
    const silence = isIgnored ? drawChip(locate(command.server, step.atUs), 'no answer', { ink: 'violation' }) : [];
    return [...marks.map(withoutAccent), ...silence];
  });
  const { isHarm = false } = getCaption(run);
  const values = (hosts: readonly ClusterHost[], y: number, isWrong: boolean): FigureMark[] =>
    hosts.flatMap((host) => {
      const replica = readReplica(host);
      if (replica === null) return [];
      const at = { x: getLaneX(layout, host.address), y };
      return drawChip(at, host.up ? `x=${replica.x}` : 'crashed', { size: 15, ink: isWrong ? 'violation' : 'text' });
    });
  const drag = findDrag(run);
  const dragged = steps.find((step) => isDragged(step, drag));
  const question = file.figure.question;
  return {
    title: file.title,
    width: PANEL_WIDTH,
    height: bottom + 18,
    marks: [
      ...drawTimeAxis(),
      ...lanes.finish(bottom),
      ...layout.servers.map((server) => labelAt({ x: getLaneX(layout, server), y: 12 }, name(server), 15)),
      ...values(story.start.hosts, TOP - 4, false),
      ...steps.flatMap((step) => drawMessage(step, locate)),
      ...steps.flatMap((step) => drawResult(step, locate)),
      ...drawElections(steps, layout, locate),
      ...tags,
      ...values(timeline.worldAt(timeline.steps).hosts, bottom + 2, isHarm),
    ],
    handle: dragged && { x: getLaneX(layout, dragged.host ?? 0), y: getTagY(dragged) },
    coverTop: question && getY(question.fromMs * 1000),
  };
}

function drawTimeAxis(): FigureMark[] {
  const arrow: FigureMark = {
    kind: 'line',
    points: [0, 30].map((x) => ({ x, y: 0 })),
    hasArrow: true,
    stroke: 'text-2',
  };
  return [groupAt({ x: 9, y: TOP + 30 }, [captionAt(-5, 0, 'time', { anchor: 'end' }), arrow], { turn: 90 })];
}

function readCommand({ action }: StoryStep): { readonly server: Address; readonly label: string } | null {
  if (action?.do !== 'tell' || isClientOrder(action.order) || action.order.type !== 'Act') return null;
  return { server: action.address, label: action.order.what };
}

/** Returns the state of a process of the `replicas` protocol. */
function readReplica(host: ClusterHost | null): { readonly x: number; readonly commands: readonly string[] } | null {
  return host?.state.kind === 'process' ? (host.state.values as { x: number; commands: string[] }) : null;
}

/** Shows a command that a server runs as a sum, such as `1 + 2 = 3`. */
function drawResult({ before, after, host, atUs }: StoryStep, locate: Locator): FigureMark[] {
  const was = readReplica(before);
  const is = readReplica(after);
  if (was === null || is === null) return [];
  const operation = is.commands[was.commands.length]?.replace('add', '+').replace('times', '×');
  return operation === undefined ? [] : drawChip(locate(host, atUs), `${was.x} ${operation} = ${is.x}`);
}

/** Draws a command on its way to another server. A lost one ends in a cross, as far as it has come. */
function drawMessage({ transit, atUs }: StoryStep, locate: Locator): FigureMark[] {
  if (transit?.envelope.message.type !== 'Telling') return [];
  const { from, to, sentAtUs, arriveAtUs } = transit.envelope;
  const side = Math.sign(to - from) * RESULT_REACH.x;
  const sent = locate(from, sentAtUs);
  const due = locate(to, arriveAtUs);
  const start = { x: sent.x + side, y: sent.y };
  const end = { x: due.x - side, y: due.y - RESULT_REACH.y / 2 };
  const style = { kind: 'line', stroke: 'text-2', thickness: 1.3 } as const;
  if (transit.fate !== 'lost') return [{ ...style, points: [start, end], hasArrow: true }];
  const lostAt = interpolatePoint(start, end, (atUs - sentAtUs) / (arriveAtUs - sentAtUs));
  return [
    { ...style, points: [start, lostAt], dash: [3, 3] },
    groupAt(lostAt, [
      strokedPathMark('M-4 -4L4 4M4 -4L-4 4', { thickness: 2 }),
      captionAt(9, 0, 'lost', { hasHalo: true }),
    ]),
  ];
}

/** Draws a diamond for each candidate, and below those of a term, how it ends. */
function drawElections(steps: readonly StoryStep[], layout: StoryLayout, locate: Locator): FigureMark[] {
  const getTerm = ({ after }: StoryStep): number => getRaftState(after)?.currentTerm ?? 0;
  const terms = groupBy(steps.filter(startsElection), getTerm);

  return terms.flatMap((starts) => {
    const last = starts.at(-1) ?? starts[0];
    const term = getTerm(last);
    const win = steps.find((step) => winsElection(step) && getTerm(step) === term);
    const below = locate(win?.host ?? layout.servers[Math.floor(layout.servers.length / 2)] ?? null, last.atUs);
    const at = { x: below.x, y: below.y + 26 };

    return [
      ...starts.flatMap(
        (step) =>
          drawSigns([step], { arrows: [], commitFaults: [], campaigns: [step] }, locate(null, step.atUs).y, layout)
            .marks,
      ),
      ...(win === undefined
        ? drawChip(at, fillTemplate('{size} {size:candidate|candidates}, no winner', { size: starts.length }), {
            size: 12,
            ink: 'violation',
          })
        : drawChip(at, 'leader', { size: 12, term })),
    ];
  });
}

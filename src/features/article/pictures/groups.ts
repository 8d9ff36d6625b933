import { getRaftState } from '#engine/cluster/hosts.ts';
import type { Address } from '#engine/simulation/types.ts';
import { drawServerDisc, getDiscStyle } from '#picture/cluster/hosts.ts';
import type { Point } from '#picture/layout/point.ts';
import { drawEntryCell } from '#picture/logs/entry-cell.ts';
import { type FigureMark, groupAt, labelAt } from '#picture/marks/mark.ts';
import { majorityOf } from '#raft/configuration.ts';
import type { Server } from '#raft/server.ts';
import { type FigureRun, GROUP_SERVERS, parseGroup } from '../model/figure.ts';
import type { GroupsPicture } from '../model/figure-file.ts';
import { drawChip } from './chip.ts';
import { PANEL_WIDTH, type Panel } from './panel.ts';

const COLUMN_WIDTH = 72;
const HEIGHT = 272;
const DISC_Y = 122;
const LABEL_Y = 170;
/** The first group reaches down over the servers, and the second one up, so they overlap exactly on shared servers. */
const BANDS = [
  { labelY: 14, top: 30, bottom: 190, checkboxY: 56, dash: {} },
  { labelY: 258, top: 82, bottom: 242, checkboxY: 216, dash: { dash: [6, 4] } },
] as const;

function getColumnX(server: Address): number {
  return PANEL_WIDTH / 2 + (server - 3) * COLUMN_WIDTH;
}

/** Returns the place of the checkbox that puts a server into the first or the second group. */
export function getCheckboxPosition(group: number, server: Address): Point {
  return { x: getColumnX(server), y: BANDS[group]?.checkboxY ?? 0 };
}

/** Draws five servers in a row, and two groups of them. */
export function drawGroups({ file, setting, timeline }: FigureRun, { candidate }: GroupsPicture): Panel {
  const groups = BANDS.map((band, index) => {
    const members = parseGroup(setting[index]);
    const verdict = members.length >= majorityOf(GROUP_SERVERS.length) ? 'a majority' : 'no majority';
    return { ...band, members, label: `${file.figure.controls?.[index]?.label}: ${members.length} of 5, ${verdict}` };
  });

  const bands = groups.flatMap(({ members, label, labelY, top, bottom, dash }, index): FigureMark[] => [
    labelAt({ x: PANEL_WIDTH / 2, y: labelY }, label, 15, { ink: 'accent-text' }),
    ...listStretches(members).map(([first, last]): FigureMark => {
      const inset = 1 + 2 * index;
      const x = getColumnX(first) - COLUMN_WIDTH / 2 + inset;
      const box = { x, y: top, width: (last - first + 1) * COLUMN_WIDTH - 2 * inset, height: bottom - top };
      const style = { fill: 'accent', stroke: 'accent', thickness: 1.5, className: 'majority', ...dash } as const;
      return { kind: 'rect', ...box, radius: 16, ...style, meaning: { kind: 'majority', value: label } };
    }),
  ]);

  const shared = GROUP_SERVERS.filter((server) => groups.every(({ members }) => members.includes(server)));
  const states = timeline.worldAt(timeline.steps).hosts.flatMap((host) => getRaftState(host) ?? []);
  const servers = states.map((server) =>
    groupAt(
      { x: getColumnX(server.id), y: 0 },
      candidate === undefined
        ? drawMember(server.id, shared.includes(server.id))
        : drawVoter(server, candidate, groups[1]?.members.includes(server.id) === true),
    ),
  );

  const title = groups.map(({ label, members }) => `${label} (${members.map((id) => `S${id}`).join(', ')}).`).join(' ');
  return { title, width: PANEL_WIDTH, height: HEIGHT, marks: [...bands, ...servers] };
}

/** Returns the first and the last server of each stretch of neighbours. */
function listStretches(members: readonly Address[]): (readonly [Address, Address])[] {
  const lasts = members.filter((server) => !members.includes(server + 1));
  return members
    .filter((server) => !members.includes(server - 1))
    .map((first, index) => [first, lasts[index] ?? first]);
}

const DISC_SCALE = 0.74;

function drawMember(server: Address, isShared: boolean): FigureMark[] {
  const disc = drawServerDisc({ disc: 'plain', term: 0, name: `S${server}`, below: [] }, DISC_SCALE);
  return [groupAt({ x: 0, y: DISC_Y }, disc), ...(isShared ? drawChip({ x: 0, y: LABEL_Y }, 'in both') : [])];
}

/** A disc has the entry that the figure is about, if its server stores it. Below it stands the server's answer. */
function drawVoter(server: Server, candidate: Address, isAsked: boolean): FigureMark[] {
  const { id, log, currentTerm, votedFor, role } = server;
  const disc = drawServerDisc(
    { disc: id === candidate ? getDiscStyle(server) : 'plain', term: currentTerm, name: '', below: [] },
    DISC_SCALE,
  );

  const hasEntry = log.lastIndex > 0;
  const cell = drawEntryCell({ width: 42, height: 18, term: log.lastTerm, command: 'x=7', look: 'neutral' });
  const name = labelAt({ x: 0, y: hasEntry ? -12 : 0 }, `S${id}`, 14, {
    ink: role === 'leader' ? `on-term-${currentTerm}` : 'text',
  });

  const body = [...disc, name];
  if (hasEntry)
    body.push(
      groupAt({ x: -21, y: -2 }, cell, {
        meaning: { kind: 'neutralEntry', server: id, index: log.lastIndex, term: log.lastTerm },
      }),
    );
  const voter = groupAt({ x: 0, y: DISC_Y }, body);
  if (!isAsked) return [voter];

  const at = { x: 0, y: LABEL_Y };
  const drawAnswer = (answer: string) => labelAt(at, answer, 13, { isStrong: false });
  if (id === candidate) return [voter, drawAnswer(role === 'leader' ? 'wins' : 'loses')];
  if (votedFor === candidate) return [voter, drawAnswer('votes')];
  return [voter, ...drawChip(at, 'refuses')];
}

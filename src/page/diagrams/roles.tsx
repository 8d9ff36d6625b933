import { angleTo, boxAround } from '#picture/layout/point.ts';
import { type FigureMark, groupAt, labelAt, strokedPathMark, withMeaning } from '#picture/marks/mark.ts';
import { SvgCanvas, SvgMarks } from '#picture/svg/drawing.tsx';
import type { RoleTransition } from '#raft/notes.ts';
import type { Role } from '#raft/server.ts';
import { ariaRoleProps } from '../input/pointing.ts';
import { useAppState, useCurrentTimeline } from '../store/hooks.ts';
import { useFeatureTexts, useHostNamer } from '../store/texts.ts';
import { useAccentedStep } from './accented-step.ts';
import { getDiagramTexts } from './texts/index.ts';

/** The five transitions between the three roles (Figure 3.3 of the dissertation). */
const ARROWS = {
  timesOut: 'M82 70L122 70',
  timesOutAgain: 'M174 56C164 25 202 25 192 56',
  wins: 'M208 70L252 70',
  returns: 'M150 84C130 102 82 102 64 84',
  stepsDown: 'M282 84C250 126 70 126 40 84',
} as const;

/** The additional transitions through the pre-candidate role, with PreVote. */
const PRE_VOTE_ARROWS = {
  asks: 'M50 56L70 29',
  winsPreVotes: 'M122 28L140 56',
  preReturns: 'M47 14C30 18 27 36 29 56',
  asksAgain: 'M160 56C166 30 166 16 153 14',
} as const;

type Arrow = keyof typeof ARROWS | keyof typeof PRE_VOTE_ARROWS;

function getArrow(edge: RoleTransition, from: Role, to: Role): Arrow {
  if (from === 'leader') return 'stepsDown';
  if (to === 'pre-candidate') return from === 'candidate' ? 'asksAgain' : 'asks';
  if (from === 'pre-candidate') return edge === 'winsPreVotes' ? edge : 'preReturns';
  if (edge === 'toldToStand') return 'timesOut';
  if (edge === 'timesOut' || edge === 'timesOutAgain' || edge === 'wins') return edge;
  return 'returns';
}

function getCaptionKey(arrow: Arrow, edge: RoleTransition): RoleTransition | 'asks' {
  if (arrow === 'asks' || arrow === 'asksAgain') return 'asks';
  return arrow === 'stepsDown' ? arrow : edge;
}

/** The centre of each role's box, and half its width. */
const ROLE_BOXES = [
  { role: 'follower', x: 45, y: 70, width: 34 },
  { role: 'candidate', x: 165, y: 70, width: 40 },
  { role: 'leader', x: 285, y: 70, width: 30 },
  { role: 'pre-candidate', x: 100, y: 14, width: 50 },
] as const;

/** Draws an arrow. The last two points of its path give the direction of the arrowhead. */
function arrowMarks(path: string, isHighlighted: boolean): FigureMark[] {
  const coordinates = path.split(/\D/).map(Number);
  const [fromX = 0, fromY = 0, x = 0, y = 0] = coordinates.slice(-4);
  const style = isHighlighted
    ? ({ stroke: 'accent', thickness: 2 } as const)
    : ({ stroke: 'text-3', thickness: 1 } as const);
  const turn = (angleTo({ x: fromX, y: fromY }, { x, y }) * 180) / Math.PI;
  return [strokedPathMark(path, style), groupAt({ x, y }, [strokedPathMark('M-4 -3L0 0L-4 3', style)], { turn })];
}

/** The state diagram of Raft's roles, highlighting any transition made in the current step. */
export default function RoleTransitionDiagram() {
  const { roles: text, common, pictures } = useFeatureTexts(getDiagramTexts);
  const timeline = useCurrentTimeline();
  const { raft, serverFlags = [] } = timeline.spec;
  const hasPreVote = raft.preVote || serverFlags.some((flags) => flags?.preVote === true);
  const step = useAppState(({ cursor }) => cursor.step);
  const accented = useAccentedStep(step);
  const events = accented === null ? [] : timeline.eventsOf(accented);
  const name = useHostNamer();

  const taken: { server: number; arrow: Arrow; edge: RoleTransition; to: Role }[] = [];
  for (const { server, fact } of events) {
    if (fact.type !== 'RoleChanged' || server === null) continue;
    const { edge, from, to } = fact;
    taken.push({ server, arrow: getArrow(edge, from, to), edge, to });
  }
  const last = taken[taken.length - 1];
  const sentence = last === undefined ? '' : text.edges[getCaptionKey(last.arrow, last.edge)](name(last.server));

  const arrows = Object.entries({ ...ARROWS, ...(hasPreVote && PRE_VOTE_ARROWS) });
  const boxes = ROLE_BOXES.filter(({ role }) => hasPreVote || role !== 'pre-candidate');
  const marks = [
    ...arrows.flatMap(([arrow, path]) =>
      arrowMarks(
        path,
        taken.some((other) => other.arrow === arrow),
      ),
    ),
    ...boxes.flatMap(({ role, width, ...position }): FigureMark[] => [
      {
        kind: 'rect',
        ...boxAround(position, { width, height: 11 }),
        radius: 11,
        ...(last?.to === role ? { fill: 'lit', stroke: 'accent', thickness: 2 } : { stroke: 'line-strong' }),
      },
      labelAt(position, common.roles[role], 13),
    ]),
    labelAt({ x: 163, y: 130 }, sentence, 13, { ink: 'accent-text', isStrong: false }),
  ];

  const label = pictures.names.roles + common.signs.colon + (sentence || text.rest);
  return (
    <SvgCanvas
      width="100%"
      height="100%"
      style={{ maxWidth: 520, margin: 'auto' }}
      viewBox="8 0 310 140"
      {...ariaRoleProps('img', label)}
    >
      <SvgMarks marks={withMeaning('decoration', marks)} />
    </SvgCanvas>
  );
}

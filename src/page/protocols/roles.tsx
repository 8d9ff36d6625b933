import { drawRoleBadge } from '../../picture/figure/hosts.ts';
import { circleMark, type FigureMark, groupAt, labelAt, strokedPathMark } from '../../picture/figure/mark.ts';
import { angleTo } from '../../picture/layout/point.ts';
import { SvgCanvas, SvgMarks } from '../../picture/marks/drawing.tsx';
import type { RoleTransition } from '../../raft/notes.ts';
import type { Role } from '../../raft/server.ts';
import { ariaRoleProps } from '../gestures/pointing.ts';
import { useCurrentTimeline, useEventsAtCursor } from '../state/hooks.ts';
import { useHostNamer, useText } from '../state/text.ts';

/** The five transitions between the three roles (T-Fig 3.3). */
const ARROWS = {
  timesOut: 'M32 40L61 40',
  timesOutAgain: 'M70 27C62 3 90 3 82 27',
  wins: 'M92 40L121 40',
  returns: 'M68 51C58 64 40 63 29 51',
  stepsDown: 'M130 53C116 84 36 84 21 55',
} as const;

/** The additional transitions through the pre-candidate role, with PreVote. */
const PRE_VOTE_ARROWS = {
  asks: 'M23 29L35 20',
  winsPreVotes: 'M55 18L66 28',
  preReturns: 'M34 10C24 12 19 18 17 26',
  asksAgain: 'M71 26C67 12 62 8 56 9',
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

const ROLE_POSITIONS: readonly { readonly role: Role; readonly x: number; readonly y: number }[] = [
  { role: 'follower', x: 17, y: 40 },
  { role: 'candidate', x: 76, y: 40 },
  { role: 'leader', x: 135, y: 40 },
  { role: 'pre-candidate', x: 45, y: 13 },
];

/** Draws an arrow. The last two points of its path give the direction of the arrowhead. */
function arrowMarks(path: string, isHighlighted: boolean): FigureMark[] {
  const [fromX = 0, fromY = 0, x = 0, y = 0] = path.split(/\D/).slice(-4).map(Number);
  const style = isHighlighted
    ? ({ stroke: 'accent', thickness: 2 } as const)
    : ({ stroke: 'text-3', thickness: 1 } as const);
  const turn = (angleTo({ x: fromX, y: fromY }, { x, y }) * 180) / Math.PI;
  return [strokedPathMark(path, style), groupAt({ x, y }, [strokedPathMark('M-4 -3L0 0L-4 3', style)], { turn })];
}

/** The state diagram of Raft's roles, highlighting any transition made in the current step. */
export default function RoleTransitionDiagram() {
  const { roles: text, common, pictures } = useText();
  const { raft, serverFlags = [] } = useCurrentTimeline().spec;
  const hasPreVote = raft.preVote || serverFlags.some((flags) => flags?.preVote === true);
  const events = useEventsAtCursor();
  const name = useHostNamer();
  const taken = events.flatMap(({ server, fact }) =>
    fact.type === 'RoleChanged' && server !== null
      ? [{ server, arrow: getArrow(fact.edge, fact.from, fact.to), edge: fact.edge, to: fact.to }]
      : [],
  );
  const last = taken[taken.length - 1];
  const sentence = last === undefined ? '' : text.edges[getCaptionKey(last.arrow, last.edge)](name(last.server));
  const arrows = Object.entries({ ...ARROWS, ...(hasPreVote && PRE_VOTE_ARROWS) });
  const marks = [
    ...arrows.flatMap(([arrow, path]) =>
      arrowMarks(
        path,
        taken.some((other) => other.arrow === arrow),
      ),
    ),
    ...ROLE_POSITIONS.slice(0, hasPreVote ? 4 : 3).flatMap(({ role, ...position }) => [
      drawRoleBadge(role, position, 0.9),
      ...(last?.to === role ? [groupAt(position, [circleMark(12, { stroke: 'accent', thickness: 2 })])] : []),
    ]),
    labelAt({ x: 76, y: 90 }, sentence, 12, { ink: 'accent-text', isStrong: false }),
  ];
  const label = pictures.names.roles + common.signs.colon + (sentence || text.rest);
  return (
    <SvgCanvas
      width="100%"
      height="100%"
      style={{ maxWidth: 480, margin: 'auto' }}
      viewBox="-24 0 200 100"
      {...ariaRoleProps('img', label)}
    >
      <SvgMarks marks={marks} />
    </SvgCanvas>
  );
}

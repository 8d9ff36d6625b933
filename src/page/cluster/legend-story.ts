import { type FigureMark, groupAt } from '../../picture/figure/mark.ts';
import { boxAround, ORIGIN } from '../../picture/layout/point.ts';
import {
  drawElectionDiamond,
  drawLateMessagePath,
  drawLostMessagePath,
  drawRequestOutcome,
  drawRequestPath,
  drawSenderDot,
} from '../../picture/story/arrows.ts';
import { drawLane, drawPartitionWall, type LaneLook } from '../../picture/story/lanes.ts';
import { drawTag, TAG_HEIGHT } from '../../picture/story/tags.ts';
import type { Messages } from '../../texts/index.ts';

type StoryMark = readonly [id: keyof Messages['legend']['items'], marks: readonly FigureMark[]];

/** Half the height of a lane as the legend draws it, in px. */
const REACH = 14;

/** Lists the legend's items for a story. Other protocols than Raft omit those about roles, elections and decisions. */
export function listStoryLegendItems(term: number, text: Messages, isRaft: boolean): StoryMark[] {
  const lane = (x: number, look: Partial<LaneLook>): FigureMark[] =>
    drawLane({ state: 'up', role: 'follower', term, ...look }, x, -REACH, REACH);
  const at = (x: number, marks: readonly FigureMark[]): FigureMark => groupAt({ x, y: 0 }, marks);
  const request = drawRequestPath('M-18 0H10', { x: 10, y: 0 }, 0);
  const late = drawLateMessagePath('M-20 -10C0 -10 -4 10 20 10', { x: -20, y: -10 }, { x: 20, y: 10 }, 'accent');
  const tag = drawTag(text.actions.crash.label, boxAround(ORIGIN, { width: 23, height: TAG_HEIGHT / 2 }));

  const laneMarks: StoryMark[] = [
    ['lane', [...lane(-16, { role: 'leader' }), ...lane(0, { role: 'candidate' }), ...lane(16, {})]],
    ['election', drawElectionDiamond(term, { isReal: true, isWrong: false })],
  ];
  const decisionMarks: StoryMark[] = [
    ['outcome', [at(-12, drawRequestOutcome('accepted', false)), at(12, drawRequestOutcome('refused', false))]],
    ['deviation', drawRequestOutcome('accepted', true)],
  ];
  const sent: StoryMark = [
    'sent',
    [...request, at(-18, [drawSenderDot()]), at(18, drawRequestOutcome('unanswered', false))],
  ];
  const commonMarks: StoryMark[] = [
    ['lost', drawLostMessagePath('M-20 0H16', { x: 16, y: 0 })],
    ['late', late],
    ['tag', tag],
    ['stoppedLane', [...lane(-10, { state: 'down' }), ...lane(10, { state: 'paused' })]],
    ['partition', [drawPartitionWall(0, -REACH, REACH)]],
  ];

  if (!isRaft) return [sent, ...commonMarks];
  return [...laneMarks, sent, ...decisionMarks, ...commonMarks];
}

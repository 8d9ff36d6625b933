import { VIOLATION_OCTAGON } from '../../picture/figure/annotations.ts';
import { type BarKind, getBarStyle } from '../../picture/figure/bar-style.ts';
import { drawCellSign } from '../../picture/figure/cell-sign.ts';
import { drawEntryCell } from '../../picture/figure/entry-cell.ts';
import { circleMark, type FigureMark, groupAt } from '../../picture/figure/mark.ts';
import { drawTimerTick, TRAIL_THICKNESS } from '../../picture/figure/ring-trail.ts';
import { drawSessionLabel } from '../../picture/figure/table-sessions.ts';
import { boxAround, ORIGIN } from '../../picture/layout/point.ts';
import type { Messages } from '../../texts/index.ts';

/** A mark that comes and goes. The legend explains it while an element matches its selector. */
type PassingMark = readonly [id: keyof Messages['legend']['items'], marks: readonly FigureMark[], selector: string];

const BAR = boxAround(ORIGIN, { width: 22, height: 8 });
const CELL = boxAround(ORIGIN, { width: 24, height: 13 });
const TIMER_RADIUS = 12;
const BAR_KINDS: readonly BarKind[] = [
  'lease',
  'round',
  'promise',
  'overlap',
  'write',
  'timeout',
  'operation',
  'waiting',
];

/** Lists the marks of time, memory and the trail, by section of the legend. */
export function listPassingMarks(term: number): Record<'time' | 'memory' | 'trail', readonly PassingMark[]> {
  const bars = BAR_KINDS.map(
    (kind): PassingMark => [kind, [{ kind: 'rect', ...BAR, radius: 3, ...getBarStyle(kind, term) }], `.bar-${kind}`],
  );
  const ticks: FigureMark = {
    kind: 'path',
    d: 'M-20 -4h40m-35 0v8m10 0v-8m10 0v8m10 0v-8',
    ...getBarStyle('clock', term),
  };
  const cell = { ...CELL, term, command: 'x=7' };
  const points = [-20, 20].map((x) => ({ x, y: 0 }));
  const timer = circleMark(TIMER_RADIUS, { stroke: 'line-strong', thickness: 1.5 });

  return {
    time: [...bars, ['clock', [ticks], '.bar-clock']],
    memory: [
      [
        'unwritten',
        [groupAt(CELL, drawEntryCell({ ...cell, look: 'uncommitted', isUnwritten: true }))],
        '.entry-unwritten',
      ],
      ['session', drawSessionLabel(-22, 0, 'C1 #2: 7', false), '.column-sessions'],
      ['expired', drawSessionLabel(-17, 0, 'C1 #2', true), '.session-expired'],
      ['skipped', [drawCellSign('skipped', ORIGIN)], '.sign-skipped'],
    ],
    trail: [
      ['octagon', VIOLATION_OCTAGON.marks, '.octagon, .broken-cell'],
      ['erased', [groupAt(CELL, drawEntryCell({ ...cell, look: 'removed' }))], '.entry-strike'],
      ['rejected', [drawCellSign('rejected', ORIGIN)], '.sign-rejected'],
      ['matched', [drawCellSign('matched', ORIGIN)], '.sign-matched'],
      ['timerReset', [timer, drawTimerTick(ORIGIN, TIMER_RADIUS, 0.1)], '.trail-timer'],
      ['compared', [{ kind: 'rect', ...CELL, radius: 5, stroke: 'accent', thickness: 2.5 }], '.compared-cell'],
      ['received', [{ kind: 'line', points, hasArrow: true, stroke: 'accent', thickness: 1.4 }], '.road-arrived'],
      ['subject', [{ kind: 'circle', x: 0, y: 0, radius: 13, fill: 'lit', stroke: 'accent' }], '.subject-host'],
      ['arrived', [{ kind: 'line', points, hasArrow: true, stroke: 'accent', thickness: TRAIL_THICKNESS }], '.trail'],
    ],
  };
}

import { expect, test } from 'vitest';
import { loadFigure } from '#features/article/figure-run.ts';
import { evaluate, type FigureRun, getCaption, runFigure, toggleServer } from '#features/article/model/figure.ts';

test('the opening cluster keeps x=7 whichever servers crash, and serves it while a majority runs', async () => {
  const file = await loadFigure('toy');
  const settle = (run: FigureRun, server: number): FigureRun => {
    const next = toggleServer(run, server, run.file.figure.endMs + 1500);
    next.timeline.extendTo({ atUs: (next.file.figure.endMs + 1499) * 1000 });
    const says = getCaption(next).says;
    expect(says).toMatch(evaluate(next, 'count(up) >= 3') === true ? /x is (still )?7/ : /the service stops/);
    expect(evaluate(next, '!broken && all(log[1].term == 1)')).toBe(true);
    return next;
  };
  for (let clicks = 1; clicks < 32; clicks++) {
    const servers = [1, 2, 3, 4, 5].filter((server) => (clicks >> (server - 1)) % 2 === 1);
    [...servers, ...servers].reduce(settle, runFigure(file));
  }
});

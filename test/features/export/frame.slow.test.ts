import { expect, it } from 'vitest';
import { computeAnimationLayout, renderAnimationFrame } from '#features/export/recorder.ts';
import type { FigureMark } from '#picture/marks/mark.ts';
import { parseScenario } from '#scenario/parse.ts';
import { createFigureInputAt, loadTestScene } from '../../picture/moments.ts';

const ungrouped = (mark: FigureMark): FigureMark[] => (mark.kind === 'group' ? mark.marks.flatMap(ungrouped) : [mark]);

it('keeps the layout fixed during a recording, even when logs get shorter', async () => {
  const stretch = computeAnimationLayout(
    { ...createFigureInputAt(await loadTestScene('repairing-logs'), 320), fromUs: 0 },
    'logs',
  );
  const places = [0, 145, 320].map((ms) => {
    const marks = renderAnimationFrame(stretch, ms * 1000).marks.flatMap(ungrouped);
    return marks.flatMap((mark) => (mark.kind === 'text' && mark.text === 'commitIndex' ? [mark.x] : []));
  });
  expect(new Set(places.flat()).size).toBe(1);
});

it('shows the last entries of long logs at each time of a recording', () => {
  const action = { at: 300, every: 5, until: 1300, do: 'submit', client: 'C1', command: 'add x 1' };
  const read = parseScenario({ raftlight: 1, servers: 3, network: { latencyMs: 1 }, actions: [action] });
  if (!read.ok) throw new Error(JSON.stringify(read.error));
  const stretch = computeAnimationLayout({ ...createFigureInputAt(read.value, 1300), fromUs: 0 }, 'logs');
  const entries = [500, 900, 1300].map((ms) => {
    const marks = renderAnimationFrame(stretch, ms * 1000).marks.flatMap(ungrouped);
    return marks.filter((mark) => mark.kind === 'text' && mark.text === 'x+1').length;
  });
  for (const count of entries) expect(count).toBeGreaterThan(30);
});

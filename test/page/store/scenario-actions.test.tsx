import { expect, it } from 'vitest';
import { serializeActions } from '#page/store/branches/scenario-actions.ts';
import { applyActions, openDefaultRun, seekToMs, timeline } from '../page.tsx';

it('keeps one serialized copy of each action while a run grows', () => {
  openDefaultRun({}, 200);
  const copies = new Set<object>();
  for (let count = 0; count < 10; count++) {
    seekToMs(300 + 50 * count);
    applyActions({ do: count % 2 === 0 ? 'crash' : 'restart', server: 2 });
    for (const action of serializeActions(timeline().spec)) copies.add(action);
  }
  expect(copies.size).toBe(10);
});

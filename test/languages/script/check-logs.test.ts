import { assert, expect, test } from 'vitest';
import { compileScript } from '#languages/script/model/compile.ts';

const LOGS = ['A: 1 1', 'B: 1', 'C: 1'];

function getReachability(...lines: string[]) {
  const compiled = compileScript(lines.join('\n'));
  assert(compiled.ok);
  return compiled.value.reachability;
}

test('adding a step does not repeat the search for the starting logs', () => {
  const first = getReachability(...LOGS);
  expect(first).toMatchObject({ possible: true });
  expect(getReachability(...LOGS, 'A crashes')).toBe(first);
});

test('the same logs with another commit index are searched again', () => {
  expect(getReachability(...LOGS, 'committed: 1')).toMatchObject({ possible: true });
  expect(getReachability(...LOGS, 'committed: 2')).toMatchObject({ possible: false });
});

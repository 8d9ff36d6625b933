import { expect, test } from 'vitest';
import { compileScript } from '#languages/script/model/compile.ts';
import { LIMITS } from '#scenario/schema/schema.ts';

test('names the line at which the actions run out', () => {
  expect(compileScript('heal\nS1 wins in term 99999')).toMatchObject({
    error: [{ key: 'tooManyActions', line: 2, expected: LIMITS.actions }],
  });
});

test('names the line at which the trials of questions run out', () => {
  const compiled = compileScript('can S2 time out 99 times?\n'.repeat(900));
  const [problem] = compiled.ok ? [] : compiled.error;
  expect(problem).toMatchObject({ key: 'tooManyTrials', expected: LIMITS.trialEvents });
  expect(problem?.line).toBeGreaterThan(50);
});

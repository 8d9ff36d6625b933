import { expect, it } from 'vitest';
import { runCliInMemory } from '../package/cli/memory-io.ts';
import LISTS_OF_0_12 from './records/6831a7f1-class-lists.json' with { type: 'json' };

/** The page of the release has made the links, and its `raftlight check` has graded each list. */
it.each(LISTS_OF_0_12)('grades $name as version 0.12.0 does', async ({ text, args, exit, report }) => {
  const result = await runCliInMemory(['check', 'class.csv', '--json', ...args], { 'class.csv': text });

  expect(result.exit).toBe(exit);
  expect(JSON.parse(result.output)).toMatchObject(report);
});

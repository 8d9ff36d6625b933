import { describe, expect, it } from 'vitest';
import { runCliInMemory } from '../package/cli/memory-io.ts';
import LISTS_OF_0_13 from './records/941c5397f-class-lists.json' with { type: 'json' };
import LISTS_OF_0_12 from './records/6831a7f1-class-lists.json' with { type: 'json' };

/** The page of the release has made the links, and its `raftlight check` has graded each list. */
describe.each([
  ['0.12.0', LISTS_OF_0_12],
  ['0.13.0', LISTS_OF_0_13],
])('the class lists of version %s', (_, lists) => {
  it.each([...lists])('grades $name as that version does', async ({ text, args, exit, report }) => {
    const result = await runCliInMemory(['check', 'class.csv', '--json', ...args], { 'class.csv': text });

    expect(result.exit).toBe(exit);
    expect(JSON.parse(result.output)).toMatchObject(report);
  });
});

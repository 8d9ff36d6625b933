import { expect, test } from 'vitest';
import * as library from '../../src/package/index.ts';
import * as compiler from '../../src/run/script/compile.ts';
import { atLevel } from '../level.ts';
import { readCases } from '../run/script/transcripts.ts';
import { buildRelease, RELEASES, readRecords } from './releases.ts';
import { observeMarks, observeStates, recordScripts, type ScriptRecord } from './scripts.ts';

/**
 * The lines that a release has played keep their marks, and the terms and logs after them. Answers to questions can be
 * corrected, and a line that it refused can succeed.
 */

/** The scripts that a release has misread. The changelog names their kinds. */
const CORRECTED = readCases('test/run/script/testdata/corrected.txt').map(({ script }) => script);

async function expectSameLines(records: readonly ScriptRecord[]): Promise<void> {
  expect(records.length).toBeGreaterThan(200);

  for (const { script, states, marks } of records) {
    if (CORRECTED.includes(script)) continue;

    const currentStates = await observeStates(library, script);
    expect.soft(currentStates?.slice(0, states.length), script).toBe(states);
    expect.soft(observeMarks(compiler, script).slice(0, marks.length), script).toBe(marks);
  }
}

test('scripts have the marks, terms and logs that the releases have stored', async () => {
  await expectSameLines(readRecords<ScriptRecord>('scripts'));
});

test.runIf(atLevel('release')).each(RELEASES.slice(-2))(
  'scripts that were written since %s play as they do there',
  async (release) => {
    buildRelease(release);
    await expectSameLines(await recordScripts(release));
  },
);

import { expect, test } from 'vitest';
import * as compiler from '#languages/script/model/compile.ts';
import * as library from '#package/index.ts';
import { readCases } from '../languages/script/transcripts.ts';
import { atLevel } from '../level.ts';
import { buildRelease, RELEASES, readRecords } from './releases.ts';
import { observeMarks, observeStates, recordScripts, type ScriptRecord } from './scripts.ts';

/**
 * The lines that a release has played keep their marks, and the terms and logs after them. Answers to questions can be
 * corrected, and a line that it refused can succeed.
 */

/** The scripts that a release has misread. The page Upgrading names their kinds. */
const CORRECTED = readCases('test/languages/script/testdata/corrected.txt').map(({ script }) => script);

const isPromised = ({ script }: ScriptRecord): boolean => !CORRECTED.includes(script);

async function expectSameLines({ script, states, marks }: ScriptRecord): Promise<void> {
  const currentStates = await observeStates(library, script);
  expect.soft(currentStates?.slice(0, states.length), script).toBe(states);
  expect.soft(observeMarks(compiler, script).slice(0, marks.length), script).toBe(marks);
}

test.each(readRecords<ScriptRecord>('scripts').filter(isPromised))(
  'script %# has the marks, terms and logs of $release',
  expectSameLines,
);

test.runIf(atLevel('release')).each(RELEASES.slice(-2))(
  'scripts that were written since %s play as they do there',
  async (release) => {
    buildRelease(release);
    const records = (await recordScripts(release)).filter(isPromised);

    expect(records.length).toBeGreaterThan(200);
    for (const record of records) await expectSameLines(record);
  },
);

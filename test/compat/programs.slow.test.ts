import { expect, test } from 'vitest';
import * as library from '#package/index.ts';
import { observeProgram, type ProgramRecord } from './programs.ts';
import { readRecords } from './releases.ts';

test.each(readRecords<ProgramRecord>('programs'))(
  '$file with seed $seed has the state hashes of $release',
  async ({ file, seed, states }) => {
    expect(await observeProgram(library, file, seed)).toEqual(states);
  },
);

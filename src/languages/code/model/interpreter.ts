import type { Interpreter } from '#scenario/code.ts';
import { findActionGap, formatGap, listFixedSwitchChanges, listGaps } from './gaps.ts';
import { splitWarnings } from './language/problems.ts';
import { formatChangedLines, getListing } from './listing.ts';
import { packCode, unpackCode } from './packing/packed-code.ts';
import { compileProgram } from './program.ts';

export const interpreter: Interpreter = {
  compileProgram,
  splitWarnings,
  nameGaps: (spec) => listGaps(spec).map(formatGap),
  nameActionGap: (action, code) => {
    const kind = findActionGap(action, code);
    return kind === null ? null : formatGap({ kind });
  },
  listFixedSwitchChanges,
  listChangedLines: (spec) => formatChangedLines(getListing(spec.raft, spec)),
  packCode,
  unpackCode,
};

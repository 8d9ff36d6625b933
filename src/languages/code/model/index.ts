/** What `#scenario/code.ts` loads on demand. Code that every visit downloads must reach this layer only through it. */

export { findActionGap, formatGap, listFixedSwitchChanges, listGaps } from './gaps.ts';
export { splitWarnings } from './language/problems.ts';
export { formatChangedLines, getListing } from './listing.ts';
export { packCode, unpackCode } from './packing/packed-code.ts';
export { compileProgram } from './program.ts';

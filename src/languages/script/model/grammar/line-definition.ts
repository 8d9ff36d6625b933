import type { Instruction, InstructionKind } from '#analysis/questions/instructions.ts';
import type { ServerId } from '#raft/configuration.ts';
import type { Captures } from './captures.ts';
import type { Adverb } from './tokens.ts';

/** Spellings that mean the same, and the instructions that they mean. */
export interface Form<Kind extends InstructionKind = InstructionKind> {
  /** In the notation of `spelling.ts`. */
  readonly spellings: readonly string[];
  readonly toInstructions: (captures: Captures) => Instruction<Kind>[];
  /** The question that a trial stands for if its entries exist. */
  readonly toQuestion?: (captures: Captures) => Instruction<'canBeLost'>;
  /** Whether `twice` or `3 times` can follow, because each time has an effect of its own. */
  readonly isRepeatable?: boolean;
  /**
   * The adverbs that keep the meaning. By default a check has none. An instruction has all, because it does only what it says,
   * and happens where it is written.
   */
  readonly adverbs?: readonly Adverb['kind'][];
}

export interface LineDefinition<Kind extends InstructionKind> {
  /** Valid lines for the servers A, B, C and D. The first is the usual one. */
  readonly examples: readonly [string, ...string[]];
  /** For the manual. */
  readonly meaning: string;
  readonly forms: readonly Form<Kind>[];
}

/** Returns a `toInstructions` that makes an instruction for each subject. */
export function forEachSubject<Result>(toInstruction: (server: ServerId, captures: Captures) => Result) {
  return (captures: Captures): Result[] => captures.subjects.map((server) => toInstruction(server, captures));
}

export const TERM = '[[,] [in|for|of|at|with] term {term}]';
export const ENTRIES = '({entry}|{entries})';

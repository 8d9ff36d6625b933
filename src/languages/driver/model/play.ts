import type { Clause, EntryReference, Instruction } from '#analysis/questions/instructions.ts';
import type { Job } from '#base/job.ts';
import type { ClusterPlacedAction, World } from '#engine/cluster/types.ts';
import type { ScriptDriver } from './driver.ts';
import { InstructionError } from './instruction-error.ts';
import { resolvePlaceholders } from './placeholders.ts';
import { isAction } from './procedures/actions.ts';
import { explainHeldRequests, playAndExplain } from './procedures/assumptions.ts';
import { answerQuestion } from './procedures/questions.ts';
import { explainSideEffects, explainUncommittableChange } from './procedures/side-effects.ts';
import { answerForecast, answerWhoWillWin } from './procedures/will-questions.ts';
import type { Answer, Remark } from './remarks.ts';
import { type DriverStart, startDriver } from './start.ts';

/** Clauses that get one verdict. Either all of them are trials, or none is. */
export type Line = readonly Clause[];

export interface Verdict {
  /** `tried`: Raft has refused what a server only tries to do, so the run goes on. */
  readonly status: 'done' | 'answered' | 'tried' | 'refused';
  readonly remarks: readonly Remark[];
  /** Null unless the line asks a yes-or-no question. */
  readonly answer: Answer | null;
  /** The moment after the line. */
  readonly world: World;
}

interface PlayedLines {
  /** Up to and including the first line that is refused, or up to the line before an error. */
  readonly verdicts: readonly Verdict[];
  /** One for each step, as `Timeline.branchWithOnly` takes them. */
  readonly actions: readonly ClusterPlacedAction[];
  /** The steps that drop a message because a line says so. */
  readonly losses: readonly number[];
  readonly world: World;
  /** The error in the line after the last verdict. */
  readonly error: InstructionError | null;
  /** Returns a driver in which further lines follow these. Only if there is no error. */
  readonly forkDriver: () => ScriptDriver;
}

/** Returns the line that states these instructions, one after the other. */
export function createStatementLine(instructions: readonly Instruction[]): Line {
  return instructions.map((instruction) => ({ instructions: [instruction], mood: 'statement', isAttempt: false }));
}

/** Plays lines from any moment of a Raft run, and then leaves the cluster to itself. */
export function* playLines(start: DriverStart, lines: readonly Line[]): Job<PlayedLines> {
  let driver = startDriver(start);
  let error: InstructionError | null = null;
  const verdicts: Verdict[] = [];

  for (const line of lines) {
    const rewind = driver.checkpoint();
    try {
      const status = yield* playLine(driver, line);
      driver.requireRoomToFinish();
      const answer = status === 'answered' ? combineAnswers(driver.answers) : null;
      verdicts.push({ status, remarks: driver.remarks, answer, world: driver.run.world() });
      if (status === 'refused') break;
    } catch (thrown) {
      if (!(thrown instanceof InstructionError)) throw thrown;
      error = thrown;
      driver = rewind();
      break;
    }
  }

  const unfinished = driver.copy();
  const forkDriver = (): ScriptDriver => unfinished.copy();
  const last = verdicts.pop();
  if (last === undefined) return { verdicts, actions: [], losses: [], world: start.world, error, forkDriver };

  driver.finish();
  const world = driver.run.world();
  const actions = driver.actions.map((action, index) => ({ place: { afterStep: start.world.step + index }, action }));
  return { verdicts: [...verdicts, { ...last, world }], actions, losses: driver.losses, world, error, forkDriver };
}

/** Combines the answers about several servers or entries. Such a question asks whether it holds for all of them. */
function combineAnswers(answers: readonly Answer[]): Answer | null {
  return (['no', 'unknown', 'depends', 'yes'] as const).find((answer) => answers.includes(answer)) ?? null;
}

function* playLine(driver: ScriptDriver, line: Line): Job<Verdict['status']> {
  driver.remarks = [];
  driver.answers = [];
  if (line[0]?.mood !== 'trial') return yield* playClauses(driver, line);

  const { instead, isForecast } = line[0];
  const isAboutKnownEntries =
    line.length === 1 && instead?.entries.every((entry) => driver.entries.list(entry).length > 0) === true;
  if (isForecast === true) {
    if (isAboutKnownEntries && (yield* answerIfCommitted(driver, instead.entries))) return 'answered';
    if (yield* answerForecast(driver, line)) return 'answered';
  }
  if (isAboutKnownEntries)
    return yield* playClauses(driver, [{ instructions: [instead], mood: 'question', isAttempt: false }]);

  yield* answerByTrial(driver, line, isForecast === true);
  return 'answered';
}

function* answerByTrial(driver: ScriptDriver, line: Line, isForecast: boolean): Job {
  const trial = driver.copy();
  const works = (yield* playClauses(trial, line)) === 'answered';
  if (works && isForecast && !line.every(isClientRequest)) {
    driver.remarks.push({ key: 'needsLine' }, ...trial.remarks);
    driver.answers.push('depends');
  } else {
    driver.remarks.push({ key: works ? 'trialWorks' : 'trialFails' }, ...trial.remarks);
    driver.answers.push(works ? 'yes' : 'no');
    if (works && isForecast) driver.remarks.push(...explainHeldRequests(driver));
  }

  const last = line.at(-1)?.instructions.at(-1);
  if (works && (last?.kind === 'changeMembers' || last?.kind === 'setMembers'))
    driver.remarks.push(...explainUncommittableChange(trial, last.server));
  driver.entries.mentionIfKnown(trial.entries.lastMentioned);
}

/**
 * Answers whether entries are committed, as they can be although no server knows it, or ever will. Returns false, and
 * answers nothing, if one is known not to be.
 */
function* answerIfCommitted(driver: ScriptDriver, entries: readonly EntryReference[]): Job<boolean> {
  const copy = driver.copy();
  yield* answerQuestion(copy, { kind: 'isCommitted', entries, claim: null });
  if (copy.answers.includes('no')) return false;

  driver.remarks.push(...copy.remarks);
  driver.answers.push(...copy.answers);
  driver.entries.mentionIfKnown(copy.entries.lastMentioned);
  return true;
}

/** Whether a clause has only reads and appends. "Will A read x?" takes for granted that a client asks. */
function isClientRequest({ instructions }: Clause): boolean {
  return instructions.every(({ kind }) => kind === 'read' || kind === 'append');
}

/** Returns why the instruction is refused or the check is false, or else null. */
function* playInstruction(
  driver: ScriptDriver,
  instruction: Instruction,
  clause: Clause,
): Job<readonly Remark[] | null> {
  if (isAction(instruction)) {
    const before = clause.mood === 'trial' ? driver.copy() : null;
    const refusal = yield* playAndExplain(driver, instruction);
    if (before !== null && refusal === null) driver.remarks.push(...explainSideEffects(before, driver, instruction));
    return refusal;
  }

  const isAboutWinners = instruction.kind === 'canWin' || instruction.kind === 'whoCanWin';
  if (clause.isForecast !== true || !isAboutWinners) return yield* answerQuestion(driver, instruction);

  if (instruction.kind === 'whoCanWin') {
    yield* answerWhoWillWin(driver);
    return null;
  }

  const { server, readsAsState = false } = instruction;
  yield* answerForecast(driver, createStatementLine([{ kind: 'elect', server, others: [], term: null, readsAsState }]));
  return null;
}

function* playClauses(driver: ScriptDriver, line: Line): Job<Verdict['status']> {
  let status: Verdict['status'] = line.at(-1)?.mood === 'statement' ? 'done' : 'answered';

  for (const clause of line) {
    const { instructions, isAttempt, mustFail, mood } = clause;
    const { answers } = driver;
    // A check beside a question is no part of its answer.
    if (mood === 'statement') driver.answers = [];

    for (const instruction of resolvePlaceholders(driver, instructions)) {
      yield;
      const refusal = yield* playInstruction(driver, instruction, clause);
      driver.trials.check();
      if (refusal === null && mustFail === true) throw new InstructionError({ key: 'attemptWorks' });
      if (refusal === null) continue;

      // "It" now means the entry of the refused instruction, even if that has never come to exist.
      const reference = 'entries' in instruction ? instruction.entries.at(-1) : undefined;
      if (reference !== undefined) driver.entries.mentionIfKnown(driver.entries.list(reference).at(-1) ?? null);

      driver.remarks.push(...refusal);
      if (!isAttempt) return 'refused';
      status = 'tried';
    }
    driver.answers = answers;
  }

  // A check that cannot be decided gets no tick.
  const isUndecided = driver.remarks.some((remark) => remark.key === 'commitment' && remark.answer === 'unknown');
  return status === 'done' && isUndecided ? 'answered' : status;
}

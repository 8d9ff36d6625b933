import { fail, ok, type Result } from '../../base/result.ts';
import { createEngine, exceedsRunLimits } from '../../engine/cluster/cluster.ts';
import { stateHash } from '../../engine/cluster/encode.ts';
import type { ClusterAction, ClusterPlacedAction, ClusterSpec } from '../../engine/cluster/types.ts';
import { isSameChoice, isStepChoice, listStepChoices } from '../../engine/simulation/choice.ts';
import { scheduledActionsFromJson, scheduledActionToJson } from './action-json.ts';
import { scenarioToSpec } from './spec.ts';
import type { Scenario, ScheduledActionJson } from './types.ts';

/**
 * Steps that a user chose, in one or two characters each. A character stands for a rank: which of all possible next steps
 * was taken, in the order of `choicesIn`. Ranks below 48 are one of `A..Z a..z 0..9 - _`; above, one of the last 16
 * characters leads a second one. Only links pack steps like this, because their reader can play the run to find out what
 * a rank means. A scenario file names the step.
 */
export interface PackedChoices {
  /** Where each run of choices stands in the list of actions, the step after which it begins, its ranks. */
  readonly runs: readonly (readonly [place: number, afterStep: number, ranks: string])[];
  /** `stateHash` right after the last of them, its first digits. */
  readonly after: string;
}

/** To be awaited between the parts of long work, with how much of it is done, 0 to 1. False: nobody waits for the rest. */
export type ProgressYield = (done: number) => Promise<boolean>;

export const noYield: ProgressYield = () => Promise.resolve(true);

/** Nobody plays a run further than this for its choices: later ones stand in the link as they are. */
const MAX_REPLAYED_STEPS = 20_000;
const MAX_CHOICES = 5_000;
/** Fewer in a row are not worth their place. */
const MIN_SEQUENCE_LENGTH = 4;
const HASH_DIGITS = 8;

const DIGITS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_';
/** A rank below this is one digit. The other digits lead a second one. */
const SINGLE_DIGIT_RANKS = 48;
const RANK_COUNT = SINGLE_DIGIT_RANKS + (DIGITS.length - SINGLE_DIGIT_RANKS) * DIGITS.length;

function encodeRank(rank: number): string {
  if (rank < SINGLE_DIGIT_RANKS) return DIGITS.charAt(rank);
  const rest = rank - SINGLE_DIGIT_RANKS;
  const lead = Math.floor(rest / DIGITS.length);
  return `${DIGITS.charAt(SINGLE_DIGIT_RANKS + lead)}${DIGITS.charAt(rest % DIGITS.length)}`;
}

/** Null when these are no ranks. */
function decodeRanks(text: string): number[] | null {
  const ranks: number[] = [];
  for (let index = 0; index < text.length; index++) {
    const digit = DIGITS.indexOf(text.charAt(index));
    if (digit < 0) return null;
    if (digit < SINGLE_DIGIT_RANKS) {
      ranks.push(digit);
      continue;
    }
    index++;
    const second = index < text.length ? DIGITS.indexOf(text.charAt(index)) : -1;
    if (second < 0) return null;
    ranks.push(SINGLE_DIGIT_RANKS + (digit - SINGLE_DIGIT_RANKS) * DIGITS.length + second);
  }
  return ranks;
}

/** The entries `first` .. `end - 1` of a list of actions: choices, each right after the one before. */
interface ChoiceSequence {
  readonly first: number;
  readonly end: number;
  readonly afterStep: number;
}

function findChoiceSequences(list: readonly ScheduledActionJson[]): ChoiceSequence[] {
  const sequences: ChoiceSequence[] = [];
  let first = 0;
  for (let index = 1; index <= list.length; index++) {
    const start = choiceAfterStep(list[first]);
    if (start !== null && index < list.length && choiceAfterStep(list[index]) === start + index - first) continue;
    if (start !== null && index - first >= MIN_SEQUENCE_LENGTH) sequences.push({ first, end: index, afterStep: start });
    first = index;
  }
  return sequences;
}

/** After which step a choice is placed; null for everything else. */
function choiceAfterStep(action: ScheduledActionJson | undefined): number | null {
  const isChosen = action?.do === 'takeMessage' || action?.do === 'takeTimer' || action?.do === 'takeWrite';
  return isChosen && action.off !== true ? (action.afterStep ?? null) : null;
}

/** The scenario without its choices, and these apart from it; null when there is nothing to pack. */
export async function packChoices(
  scenario: Scenario,
  pause: ProgressYield,
): Promise<{ scenario: Scenario; choices: PackedChoices } | null> {
  const list = scenario.actions ?? [];
  const sequences = findChoiceSequences(list);
  const count = sequences.reduce((sum, { first, end }) => sum + end - first, 0);
  if (count === 0 || count > MAX_CHOICES) return null;
  const actions = list.map(scheduledActionsFromJson);
  const chosen = sequences.map(({ first, end }) => actions.slice(first, end).flat());
  const replayed = await replayForRanks(specWith(scenario, actions.flat()), new Set(chosen.flat()), pause);
  // One that could not be taken, or comes too late: all stand in the link as they are.
  if (replayed.ranks.size < count) return null;
  const runs = sequences.map(({ first, afterStep }, index) => {
    const ranks = (chosen[index] ?? []).map((action) => encodeRank(replayed.ranks.get(action) ?? 0));
    return [first, afterStep, ranks.join('')] as const;
  });
  const remaining = list.filter((_, index) => !sequences.some(({ first, end }) => index >= first && index < end));
  return { scenario: { ...scenario, actions: remaining }, choices: { runs, after: replayed.after } };
}

function specWith(scenario: Scenario, actions: readonly ClusterPlacedAction[]): ClusterSpec {
  const { actions: _, ...rest } = scenario;
  return { ...scenarioToSpec(rest), actions };
}

interface ReplayedRanks {
  readonly ranks: ReadonlyMap<ClusterPlacedAction, number>;
  /** Right after the last of them. */
  readonly after: string;
}

/** Plays the run until all these choices are made, and says which of the possible steps each took. */
async function replayForRanks(
  spec: ClusterSpec,
  wanted: ReadonlySet<ClusterPlacedAction>,
  pause: ProgressYield,
): Promise<ReplayedRanks> {
  const ranks = new Map<ClusterPlacedAction, number>();
  const run = createEngine(spec).open(null, false);
  for (let seen = 0; seen < wanted.size && run.step < MAX_REPLAYED_STEPS; ) {
    const next = run.nextAction();
    if (next !== null && wanted.has(next)) {
      const { action } = next;
      const rank = isStepChoice(action)
        ? listStepChoices(run.world()).findIndex((other) => isSameChoice(other, action))
        : -1;
      if (rank >= 0 && rank < RANK_COUNT) ranks.set(next, rank);
      seen++;
    }
    if (exceedsRunLimits(run) || !run.advance() || !(await pause(seen / wanted.size))) break;
  }
  return { ranks, after: stateHash(run.world()).slice(0, HASH_DIGITS) };
}

/** A choice whose rank is known, and not yet what it means. */
interface UnresolvedChoice {
  readonly place: { readonly afterStep: number };
  action: ClusterAction;
  readonly rank: number;
}

/**
 * The scenario with its choices again, which takes playing it. The sentence of a failure says why they cannot be found.
 * `same` is whether the run stands where it stood when they were packed.
 */
export async function unpackChoices(
  scenario: Scenario,
  { runs, after }: PackedChoices,
  pause: ProgressYield,
): Promise<Result<{ readonly scenario: Scenario; readonly same: boolean }, string>> {
  const sequences: UnresolvedChoice[][] = [];
  for (const [, afterStep, text] of runs) {
    const ranks = text.length > 2 * MAX_CHOICES ? null : decodeRanks(text);
    if (ranks === null || afterStep + ranks.length > MAX_REPLAYED_STEPS) return fail(UNREADABLE_MESSAGE);
    sequences.push(ranks.map((rank, n) => ({ place: { afterStep: afterStep + n }, action: { do: 'healAll' }, rank })));
  }
  const all = sequences.flat();
  if (all.length > MAX_CHOICES) return fail(UNREADABLE_MESSAGE);
  const found = await resolveChoices(
    specWith(scenario, spliceSequences(scenario, runs, sequences, scheduledActionsFromJson).flat()),
    new Set(all),
    pause,
  );
  if (!found.ok) return found;
  const named = sequences.map((sequence) =>
    sequence.map(({ place, action }) => scheduledActionToJson({ place, action })),
  );
  const actions = spliceSequences(scenario, runs, named, (action) => action);
  return ok({ scenario: { ...scenario, actions }, same: found.value === after });
}

/** The list of actions with a list in the place of each run. */
function spliceSequences<T, U>(
  { actions = [] }: Scenario,
  runs: PackedChoices['runs'],
  sequences: readonly (readonly U[])[],
  convert: (action: ScheduledActionJson) => T,
): (T | U)[] {
  const merged: (T | U)[] = actions.map(convert);
  for (const [run, [index]] of runs.entries()) merged.splice(index, 0, ...(sequences[run] ?? []));
  return merged;
}

const UNREADABLE_MESSAGE =
  'This link holds steps that were chosen by hand, and that part of it cannot be read. Ask for the scenario as a file.';

/** In place of a sentence: nobody waited until all choices were found. */
export const UNPACKING_CANCELLED = 'stopped';

/** Plays the run, and gives every choice its meaning when its turn comes. The outcome is the state after the last one. */
async function resolveChoices(
  spec: ClusterSpec,
  unknown: ReadonlySet<UnresolvedChoice>,
  pause: ProgressYield,
): Promise<Result<string, string>> {
  const run = createEngine(spec).open(null, false);
  for (let seen = 0; seen < unknown.size; ) {
    const next = run.nextAction() as UnresolvedChoice | null;
    if (next !== null && unknown.has(next)) {
      const possible = listStepChoices(run.world());
      const choice = possible[next.rank];
      if (choice === undefined) return fail(formatUnresolvedMessage(run.step + 1, possible.length));
      next.action = choice;
      seen++;
    }
    if (run.step >= MAX_REPLAYED_STEPS || !run.advance()) return fail(UNREADABLE_MESSAGE);
    if (!(await pause(seen / unknown.size))) return fail(UNPACKING_CANCELLED);
  }
  return (await pause(1)) ? ok(stateHash(run.world()).slice(0, HASH_DIGITS)) : fail(UNPACKING_CANCELLED);
}

function formatUnresolvedMessage(step: number, possible: number): string {
  return (
    `This link holds steps that were chosen by hand, and event ${step} cannot be found again: ` +
    `only ${possible} ${possible === 1 ? 'step is' : 'steps are'} possible there now. Ask for the scenario as a file.`
  );
}

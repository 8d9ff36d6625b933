import type { Job } from '#base/job.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { createEngine, exceedsRunLimits } from '#engine/cluster/cluster.ts';
import { stateHash } from '#engine/cluster/encode.ts';
import type { ClusterAction, ClusterPlacedAction, ClusterSpec } from '#engine/cluster/types.ts';
import { isSameChoice, isStepChoice, listStepChoices } from '#engine/simulation/choice.ts';
import { scheduledActionsFromJson, scheduledActionToJson } from '../json/action-json.ts';
import { scenarioToSpec } from '../spec.ts';
import type { Scenario, ScheduledActionJson } from '../types.ts';

/**
 * Manually chosen steps, packed into one or two characters each. Each step is stored as its rank among all possible
 * next steps, in the order of `listStepChoices`. Ranks below 48 are one character of `A..Z a..z 0..9 - _`; higher ones
 * are two, starting with one of the last 16 characters. Only links use this form, because resolving a rank requires
 * replaying the run. Scenario files name each step.
 */
export interface PackedChoices {
  /**
   * For each sequence of choices: its index in the list of actions, the step after which it starts, and its encoded
   * ranks.
   */
  readonly runs: readonly (readonly [place: number, afterStep: number, ranks: string])[];
  /** The first digits of `stateHash` right after the last choice. */
  readonly after: string;
}

/** The limit on steps replayed for packing or unpacking. Later choices are stored in the link unpacked. */
const MAX_REPLAYED_STEPS = 20_000;
const MAX_CHOICES = 5_000;
/** Shorter sequences are not worth packing. */
const MIN_SEQUENCE_LENGTH = 4;
const HASH_DIGITS = 8;

const DIGITS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_';
/** Ranks below this take one digit. The remaining digits start a two-digit rank. */
const SINGLE_DIGIT_RANKS = 48;
const RANK_COUNT = SINGLE_DIGIT_RANKS + (DIGITS.length - SINGLE_DIGIT_RANKS) * DIGITS.length;

function encodeRank(rank: number): string {
  if (rank < SINGLE_DIGIT_RANKS) return DIGITS.charAt(rank);
  const rest = rank - SINGLE_DIGIT_RANKS;
  const lead = Math.floor(rest / DIGITS.length);
  return `${DIGITS.charAt(SINGLE_DIGIT_RANKS + lead)}${DIGITS.charAt(rest % DIGITS.length)}`;
}

/** Decodes a string of ranks. Returns null if it is malformed. */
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

/** The actions from `first` to `end - 1`, which are choices of consecutive steps. */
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

/** Returns the step after which a choice is scheduled, or null for any other action. */
function choiceAfterStep(action: ScheduledActionJson | undefined): number | null {
  const isChosen = action?.do === 'takeMessage' || action?.do === 'takeTimer' || action?.do === 'takeWrite';
  return isChosen && action.off !== true && action.partOf === undefined ? (action.afterStep ?? null) : null;
}

/** Splits a scenario into its packed choices and the rest. Returns null if there is nothing to pack. */
export function* packChoices(scenario: Scenario): Job<{ scenario: Scenario; choices: PackedChoices } | null, number> {
  const list = scenario.actions ?? [];
  const sequences = findChoiceSequences(list);
  const count = sequences.reduce((sum, { first, end }) => sum + end - first, 0);
  if (count === 0 || count > MAX_CHOICES) return null;
  const actions = list.map(scheduledActionsFromJson);
  const chosen = sequences.map(({ first, end }) => actions.slice(first, end).flat());
  const replayed = yield* replayForRanks(specWith(scenario, actions.flat()), new Set(chosen.flat()));
  // If any choice is impossible or beyond the replay limit, leave all of them unpacked.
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
  /** The first digits of `stateHash` right after the last choice. */
  readonly after: string;
}

/**
 * Replays the run until all these choices are made, and returns the rank of each among the steps possible at that
 * point.
 */
function* replayForRanks(spec: ClusterSpec, wanted: ReadonlySet<ClusterPlacedAction>): Job<ReplayedRanks, number> {
  const ranks = new Map<ClusterPlacedAction, number>();
  const run = createEngine(spec).open(null, false);
  for (let seen = 0; seen < wanted.size && run.step < MAX_REPLAYED_STEPS;) {
    const next = run.nextAction();
    if (next !== null && wanted.has(next)) {
      const { action } = next;
      const rank = isStepChoice(action)
        ? listStepChoices(run.world()).findIndex((other) => isSameChoice(other, action))
        : -1;
      if (rank >= 0 && rank < RANK_COUNT) ranks.set(next, rank);
      seen++;
    }
    if (exceedsRunLimits(run) || !run.advance()) break;
    yield seen / wanted.size;
  }
  return { ranks, after: stateHash(run.world()).slice(0, HASH_DIGITS) };
}

/** A choice whose rank is known but whose action has not been resolved yet. */
interface UnresolvedChoice {
  readonly place: { readonly afterStep: number };
  action: ClusterAction;
  readonly rank: number;
}

/**
 * Restores a scenario's packed choices by replaying it. On failure, the error says why they cannot be resolved. `same`
 * says whether the run reaches the same state as when they were packed.
 */
export function* unpackChoices(
  scenario: Scenario,
  { runs, after }: PackedChoices,
): Job<Result<{ readonly scenario: Scenario; readonly same: boolean }, string>, number> {
  const sequences: UnresolvedChoice[][] = [];
  for (const [, afterStep, text] of runs) {
    const ranks = text.length > 2 * MAX_CHOICES ? null : decodeRanks(text);
    if (ranks === null || afterStep + ranks.length > MAX_REPLAYED_STEPS) return fail(UNREADABLE_MESSAGE);
    sequences.push(ranks.map((rank, n) => ({ place: { afterStep: afterStep + n }, action: { do: 'healAll' }, rank })));
  }
  const all = sequences.flat();
  if (all.length > MAX_CHOICES) return fail(UNREADABLE_MESSAGE);

  const found = yield* resolveChoices(
    specWith(scenario, spliceSequences(scenario, runs, sequences, scheduledActionsFromJson).flat()),
    new Set(all),
  );
  if (!found.ok) return found;

  const named = sequences.map((sequence) =>
    sequence.map(({ place, action }) => scheduledActionToJson({ place, action })),
  );
  const actions = spliceSequences(scenario, runs, named, (action) => action);
  return ok({ scenario: { ...scenario, actions }, same: found.value === after });
}

/** Returns the scenario's actions with each sequence inserted at its recorded index. */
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
  'This link contains manually chosen steps, but that part of it cannot be read. Ask for the scenario as a file.';

/** Replays the run and resolves each choice when it is due. Returns the hash prefix of the state after the last one. */
function* resolveChoices(
  spec: ClusterSpec,
  unknown: ReadonlySet<UnresolvedChoice>,
): Job<Result<string, string>, number> {
  const run = createEngine(spec).open(null, false);
  for (let seen = 0; seen < unknown.size;) {
    const next = run.nextAction() as UnresolvedChoice | null;
    if (next !== null && unknown.has(next)) {
      const possible = listStepChoices(run.world());
      const choice = possible[next.rank];
      if (choice === undefined) return fail(formatUnresolvedMessage(run.step + 1, possible.length));
      next.action = choice;
      seen++;
    }
    if (run.step >= MAX_REPLAYED_STEPS || !run.advance()) return fail(UNREADABLE_MESSAGE);
    yield seen / unknown.size;
  }
  return ok(stateHash(run.world()).slice(0, HASH_DIGITS));
}

function formatUnresolvedMessage(step: number, possible: number): string {
  return (
    `This link contains manually chosen steps, but event ${step} cannot be reproduced: ` +
    `only ${possible} ${possible === 1 ? 'step is' : 'steps are'} possible there now. Ask for the scenario as a file.`
  );
}

import { groupBy } from '#base/arrays.ts';
import { at } from '#base/assert.ts';
import { getRaftState } from '#engine/cluster/hosts.ts';
import type { Fact } from '#engine/cluster/types.ts';
import type { Address } from '#engine/simulation/types.ts';
import { isLogMismatch, isRefusal } from './reasons.ts';
import type { StoryRow } from './rows.ts';
import { isCommitRefused, isSignificant, isTurningPoint, isUserAction } from './significance.ts';
import {
  changesLog,
  changesTermOrRole,
  findFact,
  getLeaderCommit,
  getLogChange,
  getReceived,
  getServerStates,
  isWrongStep,
  type StoryStep,
  startsElection,
  startsPreVote,
} from './story-step.ts';

/** Consecutive rows that are shown as one line. */
export interface StoryFold {
  readonly kind: 'fold';
  readonly reason: 'retries' | 'elections' | 'refusals' | 'overrides' | 'routine' | 'unrelated';
  readonly rows: readonly StoryRow[];
}

interface FoldRule {
  readonly reason: StoryFold['reason'];
  readonly matches: (row: StoryRow) => boolean;
  /** Returns the part of a stretch of matching rows that folds, as a range for `slice`. */
  readonly select: (rows: readonly StoryRow[]) => readonly [start: number, end: number];
}

const NOTHING = [0, 0] as const;
/** The fewest rows that are folded, since a fold takes a line itself. */
const MIN_FOLDED_ROWS = 2;
/** A summary must replace enough rows to be worth the detail that it hides. */
const MIN_SUMMARIZED_ROWS = 6;
/** How many rows of a routine stay unfolded, to show how it goes. */
const ROUTINE_EXAMPLE_ROWS = 2;
/**
 * How many routine rows of a small protocol stay unfolded. Every row may be the point there, so only a long stretch
 * folds.
 */
const PROTOCOL_EXAMPLE_ROWS = 12;

/** The kinds of repetition that are folded. Earlier rules take precedence. */
const FOLD_RULES: readonly FoldRule[] = [
  { reason: 'routine', matches: isRoutine, select: selectRoutine },
  { reason: 'elections', matches: isFruitlessElection, select: selectRepeatedElections },
  { reason: 'refusals', matches: isOnlyRefusals, select: ({ length }) => (length > 2 ? [1, length] : NOTHING) },
  { reason: 'retries', matches: isRetry, select: ({ length }) => [0, length] },
];

/**
 * Folds repetition. A row with a violation is never folded, nor the answer that a stale read has missed. One with a
 * deviation is folded only if it repeats an override.
 */
export function foldRepetition(rows: readonly StoryRow[]): (StoryRow | StoryFold)[] {
  const rules = [createOverrideRule(rows), ...FOLD_RULES];
  const violations = rows.flatMap(({ steps }) => steps.flatMap((step) => step.violations));
  const missedSteps = new Set(violations.map(({ otherStep }) => otherStep));
  const isMissed = ({ steps }: StoryRow): boolean => steps.some(({ step }) => missedSteps.has(step));
  return splitIntoStretches(rows, isMissed).flatMap(([matches, stretch]) =>
    matches ? stretch : applyFoldRules(stretch, rules),
  );
}

/** Folds the rows that do not concern a subject, and repetition among the others. */
export function foldAround(
  rows: readonly StoryRow[],
  isRelevant: (row: StoryRow) => boolean,
): (StoryRow | StoryFold)[] {
  return splitIntoStretches(rows, isRelevant).flatMap(([matches, stretch]) =>
    matches || stretch.length < MIN_FOLDED_ROWS
      ? applyFoldRules(stretch, [
          createOverrideRule(stretch),
          ...FOLD_RULES.filter(({ reason }) => reason !== 'routine'),
        ])
      : [{ kind: 'fold', reason: 'unrelated', rows: stretch }],
  );
}

function applyFoldRules(rows: readonly StoryRow[], [rule, ...others]: readonly FoldRule[]): (StoryRow | StoryFold)[] {
  if (rule === undefined) return [...rows];
  const isFoldable = (row: StoryRow): boolean =>
    (rule.reason === 'overrides' || !hasWrongStep(row)) && rule.matches(row);
  return splitIntoStretches(rows, isFoldable).flatMap(([matches, stretch]) => {
    const [start, end] = matches ? rule.select(stretch) : NOTHING;
    if (end - start < MIN_FOLDED_ROWS) return applyFoldRules(stretch, others);
    const fold = { kind: 'fold', reason: rule.reason, rows: stretch.slice(start, end) } as const;
    return [...applyFoldRules(stretch.slice(0, start), others), fold, ...applyFoldRules(stretch.slice(end), others)];
  });
}

/** Splits rows into maximal stretches on which a predicate has the same value. */
function splitIntoStretches(
  rows: readonly StoryRow[],
  predicate: (row: StoryRow) => boolean,
): (readonly [boolean, StoryRow[]])[] {
  const stretches: (readonly [boolean, StoryRow[]])[] = [];
  for (const row of rows) {
    const value = predicate(row);
    const last = stretches.at(-1);
    if (last?.[0] === value) last[1].push(row);
    else stretches.push([value, [row]]);
  }
  return stretches;
}

export function hasWrongStep({ steps }: StoryRow): boolean {
  return steps.some(isWrongStep);
}

/** A lasting override may decide at every heartbeat. The rows with no other point fold after the first of their kind. */
function createOverrideRule(rows: readonly StoryRow[]): FoldRule {
  const idle = rows.filter(({ steps }) => {
    const isIdle = (step: StoryStep): boolean => !isSignificant({ ...step, differsFromEngine: false });
    return listLastingOverrides(at(steps, 0)).length > 0 && at(steps, 0).differsFromEngine && steps.every(isIdle);
  });
  const kinds = groupBy(idle, ({ steps }) => {
    const step = at(steps, 0);
    return `${step.host} ${getReceived(step)?.message.type} ${listLastingOverrides(step).join()}`;
  });
  const repeats = new Set(kinds.flatMap((kind) => kind.slice(1)));
  return { reason: 'overrides', matches: (row) => repeats.has(row), select: ({ length }) => [0, length] };
}

function listLastingOverrides({ before }: StoryStep): string[] {
  const forced = before?.state.kind === 'server' ? (before.state.forced ?? []) : [];
  return forced.filter(({ isLasting }) => isLasting).map(({ rule }) => rule);
}

function changesRole(step: StoryStep): boolean {
  const states = getServerStates(step);
  return states !== null && states.was.role !== states.is.role;
}

/** Whether followers reject a request in this row because their logs differ, and nothing else happens. */
function isRetry({ kind, steps }: StoryRow): boolean {
  const hasEffect = (step: StoryStep): boolean =>
    changesRole(step) ||
    changesLog(step) ||
    isUserAction(step) ||
    getLeaderCommit(step) !== null ||
    isCommitRefused(step);
  const goesBack = steps.some((step) => findFact(step, 'NextIndexLowered') !== undefined);
  return kind === 'append' && goesBack && !steps.some(hasEffect) && steps.filter(isRefusal).every(isLogMismatch);
}

/** Returns the leaders whose requests are rejected in these rows. */
export function listRetryingLeaders(rows: readonly StoryRow[]): Address[] {
  const steps = rows.flatMap((row) => row.steps).filter((step) => findFact(step, 'NextIndexLowered') !== undefined);
  return [...new Set(steps.flatMap((step) => getReceived(step)?.to ?? []))];
}

function isFruitlessElection({ kind, steps }: StoryRow): boolean {
  const hasResult = (step: StoryStep): boolean => isTurningPoint(step) || isUserAction(step);
  return (kind === 'election' || kind === 'preVote') && !steps.some(hasResult);
}

/** Where many candidates cross, each pair of them cuts another row. */
function isOnlyRefusals(row: StoryRow): boolean {
  return (
    isFruitlessElection(row) &&
    row.steps.filter(isSignificant).every((step) => isRefusal(step) && !changesTermOrRole(step))
  );
}

function startsAttempt({ steps }: StoryRow): boolean {
  return steps.some((step) => startsElection(step) || startsPreVote(step));
}

/**
 * Keeps the attempts for the first term, which show why nobody wins, and those for the last, which may still be won
 * in a later row.
 */
function selectRepeatedElections(rows: readonly StoryRow[]): readonly [number, number] {
  const lastHosts = rows.at(-1)?.steps.at(-1)?.hosts ?? [];
  const attempts = rows.flatMap((row, position) => {
    const step = at(row.steps, 0);
    const term = getServerStates(step)?.is.currentTerm;
    if (!startsAttempt(row)) return [];

    const atEnd = getRaftState(lastHosts.find(({ address }) => address === step.host));
    const isOpen = atEnd?.role === 'candidate' && atEnd.currentTerm === term;
    // Pre-votes stay in their term, so each is a round of its own.
    return [{ position, isOpen, round: row.kind === 'preVote' ? `step ${step.step}` : `term ${term}` }];
  });

  // A rival's pre-vote can begin after the election that is going to be won.
  const last = attempts.findLast(({ isOpen }) => isOpen) ?? attempts.at(-1);
  const start = attempts.findIndex(({ round }) => round !== attempts[0]?.round);
  const end = attempts.findIndex(({ round }) => round === last?.round);
  return start < 0 || end - start < 2 ? NOTHING : [at(attempts, start).position, at(attempts, end).position];
}

const REMARKABLE_FACTS: ReadonlySet<Fact['type']> = new Set<Fact['type']>([
  ...(['ConfigurationAdopted', 'ChangeAnswered', 'CatchUpStarted'] as const),
  ...(['SessionExpired', 'CommandExpired', 'CopyFiltered', 'CopyFound'] as const),
]);

const ROUTINE_KINDS: ReadonlySet<StoryRow['kind']> = new Set(['command', 'read', 'session', 'append', 'lesson']);

/** Commands and their replication, as long as no term or role changes and nothing is erased. */
function isRoutine({ kind, steps }: StoryRow): boolean {
  const isRemarkable = (step: StoryStep): boolean =>
    changesTermOrRole(step) ||
    getLogChange(step).removed !== null ||
    isCommitRefused(step) ||
    commitsOlderTerm(step) ||
    step.transit?.isByUser === true ||
    step.repeatsCommand === true ||
    step.facts.some((fact) => REMARKABLE_FACTS.has(fact.type) || (fact.type === 'Did' && fact.deed === 'dropsKeys'));
  const isClientTimeout = steps.every(({ after }) => after?.state.kind === 'client');
  return (ROUTINE_KINDS.has(kind) || (kind === 'local' && isClientTimeout)) && !steps.some(isRemarkable);
}

function commitsOlderTerm(step: StoryStep): boolean {
  const span = getLeaderCommit(step);
  return span !== null && span.log.termAt(span.first) !== getServerStates(step)?.is.currentTerm;
}

/** Keeps the first rows as an example, and the last one as the result. */
function selectRoutine(rows: readonly StoryRow[]): readonly [number, number] {
  const start = rows[0]?.kind === 'lesson' ? PROTOCOL_EXAMPLE_ROWS : ROUTINE_EXAMPLE_ROWS;
  const end = rows.length - 1;
  return end - start < MIN_SUMMARIZED_ROWS ? NOTHING : [start, end];
}

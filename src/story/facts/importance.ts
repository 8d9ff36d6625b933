import { Consequence, getEventConsequence, getViolationConsequence } from '../consequence.ts';
import { type EntrySpan, isWrongStep, type StoryStep } from '../story-step.ts';
import type { Statement, StoryFact } from './types.ts';

/** Whether a fact is worth a headline. It also decides among facts of no consequence. */
export const Importance = {
  /** Told in a row, but never a headline. */
  detail: 0,
  /** A headline, unless it would cut another one short. */
  routine: 1,
  /** The answer to what a viewer has tried. */
  outcome: 2,
  turningPoint: 3,
} as const;

type Kind = Statement['kind'];

const TURNING_POINTS: Partial<Record<Kind, number>> = {
  codeFails: Consequence.deviation,
  erases: Consequence.entry,
  hostFault: Consequence.fault,
  partition: Consequence.fault,
  healed: Consequence.fault,
  links: Consequence.fault,
  linksChanged: Consequence.fault,
  linkSpeed: Consequence.fault,
  edited: Consequence.fault,
  wins: Consequence.leadership,
  stepsDown: Consequence.leadership,
  commits: Consequence.commit,
};
const OUTCOMES: ReadonlySet<Kind> = new Set<Kind>([
  ...(['splitVote', 'alreadyWon', 'tooFewCopies', 'installs'] as const),
  ...(['keeps', 'alreadyStores', 'unaffected'] as const),
]);
const ROUTINE: ReadonlySet<Kind> = new Set<Kind>([
  ...(['campaigns', 'takesRole', 'follows', 'stores', 'appends', 'receivesSnapshot', 'takesSnapshot'] as const),
  ...(['sends', 'cannotSend', 'noLeaderForOrder', 'turnsAway', 'countsReply'] as const),
]);

export function isTurningFact({ kind }: Statement): boolean {
  return kind in TURNING_POINTS;
}

export function getImportance(statement: Statement): number {
  switch (statement.kind) {
    case 'refuses': {
      // Rival candidates refuse each other all the time.
      const isRivalry = ['voted', 'votedForItself'].includes(statement.objection?.kind ?? '');
      return isRivalry ? Importance.detail : Importance.outcome;
    }
    case 'rejects': {
      // A mismatch is repaired at once.
      const isMismatch = ['otherEntry', 'missingEntry'].includes(statement.objection?.kind ?? '');
      return isMismatch ? Importance.detail : Importance.routine;
    }
    case 'withholdsCommit':
      return statement.cause === 'cannotKnow' ? Importance.detail : Importance.outcome;
    case 'event':
      return getOwnConsequence(statement) === Consequence.none ? Importance.routine : Importance.outcome;
    case 'finishes':
      if (statement.isRead) return Importance.outcome;
      return statement.outcome === 'ok' ? Importance.detail : Importance.routine;
    default:
      if (isTurningFact(statement)) return Importance.turningPoint;
      if (OUTCOMES.has(statement.kind)) return Importance.outcome;
      return ROUTINE.has(statement.kind) ? Importance.routine : Importance.detail;
  }
}

/** A read that runs twice does no harm. */
function isRead({ log, last }: EntrySpan): boolean {
  const command = log.entryAt(last)?.command;
  return command?.kind === 'client' && command.operation.kind === 'get';
}

function getOwnConsequence(statement: Statement): number {
  if (statement.kind === 'event') return getEventConsequence(statement.event);
  if (statement.kind === 'withholdsCommit' && statement.cause !== 'cannotKnow') return Consequence.entry;
  if (statement.kind === 'appends' && statement.isRepeat && !isRead(statement.entries)) return Consequence.entry;
  if (statement.kind === 'hostFault' && statement.type === 'DiskWiped') return Consequence.entry;
  return TURNING_POINTS[statement.kind] ?? Consequence.none;
}

function getStepConsequence(step: StoryStep): number {
  if (step.violations.length > 0) return Math.max(...step.violations.map(getViolationConsequence));
  if (isWrongStep(step)) return Consequence.deviation;
  return step.repeatsCommand === true ? Consequence.entry : Consequence.none;
}

/** A fact shares the consequence of its step, as a commit does that runs a command twice. */
export function getConsequence(fact: StoryFact): number {
  return Math.max(getOwnConsequence(fact), ...fact.steps.map(getStepConsequence));
}

/** Is positive if the first fact matters more. */
export function compareFacts(a: StoryFact, b: StoryFact): number {
  return (
    getConsequence(a) - getConsequence(b) ||
    getOwnConsequence(a) - getOwnConsequence(b) ||
    // A step-down is the other side of a win.
    Number(a.kind === 'wins') - Number(b.kind === 'wins') ||
    (getOwnConsequence(a) === Consequence.none ? getImportance(a) - getImportance(b) : 0)
  );
}

/** Returns the fact that matters most, and of equal ones the last. */
export function findLeadingFact(facts: readonly StoryFact[]): StoryFact | undefined {
  return facts.toSorted(compareFacts).at(-1);
}

import type { Statement } from './types.ts';

/** How much a fact matters. It decides a row's main fact, and what the headline says. */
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

const TURNING_POINTS: ReadonlySet<Kind> = new Set<Kind>([
  ...(['wins', 'stepsDown', 'commits', 'erases'] as const),
  ...(['hostFault', 'codeFails', 'partition', 'healed', 'links', 'linksChanged', 'linkSpeed', 'edited'] as const),
]);
const OUTCOMES: ReadonlySet<Kind> = new Set<Kind>([
  ...(['splitVote', 'alreadyWon', 'tooFewCopies', 'installs'] as const),
  ...(['keeps', 'alreadyStores', 'unaffected'] as const),
]);
const ROUTINE: ReadonlySet<Kind> = new Set<Kind>([
  ...(['campaigns', 'takesRole', 'follows', 'stores', 'appends', 'receivesSnapshot', 'takesSnapshot'] as const),
  ...([
    'sends',
    'cannotSend',
    'noLeaderForOrder',
    'turnsAway',
    'event',
    'rejects',
    'mismatches',
    'countsReply',
  ] as const),
]);

export function isTurningFact({ kind }: Statement): boolean {
  return TURNING_POINTS.has(kind);
}

export function getImportance(statement: Statement): number {
  switch (statement.kind) {
    case 'refuses': {
      // Rival candidates refuse each other all the time.
      const isRivalry = ['voted', 'votedForItself'].includes(statement.objection?.kind ?? '');
      return isRivalry ? Importance.detail : Importance.outcome;
    }
    case 'withholdsCommit':
      return statement.cause === 'cannotKnow' ? Importance.detail : Importance.outcome;
    case 'finishes':
      if (statement.isRead) return Importance.outcome;
      return statement.outcome === 'ok' ? Importance.detail : Importance.routine;
    default:
      if (isTurningFact(statement)) return Importance.turningPoint;
      if (OUTCOMES.has(statement.kind)) return Importance.outcome;
      return ROUTINE.has(statement.kind) ? Importance.routine : Importance.detail;
  }
}

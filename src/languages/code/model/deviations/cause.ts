import type { ServerId } from '#raft/configuration.ts';
import {
  DELAYING_KINDS,
  DEVIATION_KINDS,
  type Deviation,
  type DeviationKind,
  STAGES,
  type Stage,
  WARNING_KINDS,
} from '#story/deviation-kinds.ts';
import type { DeviationChecker } from './checker.ts';

/** What went wrong in a run, as far as it helps to tell the cause from unrelated deviations. */
export interface Harm {
  readonly stage: Stage;
  readonly servers: readonly ServerId[];
  readonly term?: number | undefined;
  readonly index?: number | undefined;
  /** Kinds that must not be named, such as those that an exercise has not taught yet. */
  readonly excused?: readonly DeviationKind[];
  /** Of a stall: whether it consists in having no leader, as opposed to losing one or having one that does not work. */
  readonly lacksLeader?: boolean;
  /** Of a stall: whether it consists in an entry that is missing from a disk. */
  readonly lacksWrite?: boolean;
}

/** These do harm only if their server crashes afterwards. */
const NEED_CRASH: readonly DeviationKind[] = [
  'voteUnsaved',
  'ownVoteUnsaved',
  'leadsUnsaved',
  'termUnsaved',
  'entriesUnsaved',
  'commitsUnsaved',
  'discardsUnsaved',
  'savesOtherState',
  'erasesDisk',
];

/** Steps that are not forbidden in themselves, but can violate a safety rule. */
const RISKY: readonly DeviationKind[] = ['leadsUnsaved', 'refusesAppended', 'losesSnapshot', 'ignoresSnapshot'];

/**
 * Missing or needless timer resets in the handling of a vote request. Correct programs often have them too, so they are
 * the last choice as the cause of a stall.
 */
const VOTE_TIMER_KINDS: readonly DeviationKind[] = ['keepsTimerOnVote', 'resetsTimerOnRefusal'];
const TIMER_KINDS: readonly DeviationKind[] = ['keepsTimer', ...VOTE_TIMER_KINDS];

/** Allowed steps that can keep a candidate from winning, and do nothing to a leader. */
const ELECTION_OBSTACLES: readonly DeviationKind[] = ['keepsVote', 'claimsOlderLog', 'refusesVote', 'refusesPreVote'];

/** For a forbidden step: the earlier steps of the same term that can have misled its server. */
const PRECURSORS: Partial<Record<DeviationKind, readonly DeviationKind[]>> = {
  leadsUnelected: ['countsOldAnswer'],
  commitsMinority: ['countsOldAnswer', 'confirmsTooMuch', 'matchesTooMuch'],
  commitsUnsaved: ['neverSaves'],
};

/** Returns the deviation that leads to a violation, or null. The checker must have observed the run up to that. */
export function findCauseOfViolation(checker: DeviationChecker, harm: Harm): Deviation | null {
  const suspects = sortByStep(checker.deviations).filter(
    (deviation) => (canHarmAlone(deviation) || RISKY.includes(deviation.kind)) && canCause(deviation, harm, checker),
  );

  // Later kinds tend to follow from the first, but an early instance of that kind may have done no harm.
  const first = suspects.find((deviation) => countSharedSubjects(deviation, harm) > 0) ?? suspects[0];
  if (first === undefined) return null;

  let cause = first;
  for (const other of suspects) {
    if (other.kind === first.kind && countSharedSubjects(other, harm) > countSharedSubjects(cause, harm)) cause = other;
  }
  return findPrecursor(checker, cause) ?? cause;
}

/**
 * Returns the deviation that keeps a cluster from making progress, or null. The checker must have observed the run until
 * `endUs`, long after `stalledStep`, at which a correct cluster would have been done.
 */
export function findCauseOfStall(
  checker: DeviationChecker,
  harm: Harm,
  stalledStep: number,
  endUs: number,
): Deviation | null {
  const { deviations, missedDuties } = checker;
  const duties = checker.listOverdueDuties(endUs);

  // Applying and answering depend on no other server, so an open duty there is explanation enough.
  const isLocal = harm.stage === 'apply' || harm.stage === 'answer';
  const localDuty = duties.find(({ kind }) => isLocal && DEVIATION_KINDS[kind][0] === harm.stage);
  if (localDuty !== undefined) return localDuty;

  // What is allowed explains a stall only if it keeps happening.
  const recurring = new Set(deviations.filter(({ step }) => step > stalledStep).map(({ kind }) => kind));
  const lasting = deviations.filter(
    (deviation) =>
      canHarmAlone(deviation) || (recurring.has(deviation.kind) && !isOvercomeObstacle(deviation, harm, checker)),
  );

  const suspects = sortByStep([...lasting, ...duties]).filter((deviation) => canCause(deviation, harm, checker));
  const isDuty = (deviation: Deviation): boolean => missedDuties.has(deviation) || duties.includes(deviation);

  // An overdue duty comes before a step that is allowed, but a program may choose a longer election timeout.
  if (suspects.some((deviation) => isDuty(deviation) && deviation.kind !== 'ignoresTimeout'))
    return suspects.find((deviation) => canHarmAlone(deviation) || isDuty(deviation)) ?? null;

  // If leaders keep giving up for no reason, no other allowed step is needed to explain the stall.
  const resignations = suspects.filter((deviation) => isResignation(deviation, checker));
  if (resignations.some(({ step }) => step > stalledStep))
    return suspects.find((deviation) => canHarmAlone(deviation) || resignations.includes(deviation)) ?? null;

  return suspects.find(({ kind }) => !VOTE_TIMER_KINDS.includes(kind)) ?? suspects[0] ?? null;
}

/** Whether a single such step can explain harm. */
function canHarmAlone({ isForbidden, kind }: Deviation): boolean {
  return isForbidden && !DELAYING_KINDS.includes(kind);
}

/** Whether a leader ends its own leadership. A candidate that `stepsDown` only abandons its election. */
function isResignation({ kind, server, term }: Deviation, { electionWins }: DeviationChecker): boolean {
  if (kind === 'leaderTimesOut') return true;
  return kind === 'stepsDown' && electionWins.some((win) => win.server === server && win.term === term);
}

/** A step that can only make an election fail explains only a lack of a leader, and only if nobody has won since. */
function isOvercomeObstacle(deviation: Deviation, harm: Harm, checker: DeviationChecker): boolean {
  const { kind, step } = deviation;
  const abandonsElection = kind === 'stepsDown' && !isResignation(deviation, checker);
  if (!abandonsElection && !ELECTION_OBSTACLES.includes(kind)) return false;

  return harm.lacksLeader !== true || checker.electionWins.some((win) => win.step > step);
}

/** Returns the first misuse of the election timer up to a step, for a run that needs more elections than Raft. */
export function findCauseOfElections({ deviations }: DeviationChecker, lastStep: number): Deviation | null {
  return sortByStep(deviations).find(({ kind, step }) => TIMER_KINDS.includes(kind) && step <= lastStep) ?? null;
}

function sortByStep(deviations: readonly Deviation[]): Deviation[] {
  return deviations.toSorted((a, b) => a.step - b.step);
}

function canCause({ kind, server, step }: Deviation, harm: Harm, { crashes }: DeviationChecker): boolean {
  if (harm.excused?.includes(kind) === true || WARNING_KINDS.includes(kind)) return false;

  const [stage] = DEVIATION_KINDS[kind];
  if (STAGES.indexOf(stage) > STAGES.indexOf(harm.stage)) return false;
  if (kind === 'entriesUnsaved' && harm.lacksWrite === true) return true;
  return !NEED_CRASH.includes(kind) || crashes.some((crash) => crash.server === server && crash.step > step);
}

/** Counts in how many of server, term and entry a deviation concerns the same as the harm. */
function countSharedSubjects({ server, term, values }: Deviation, harm: Harm): number {
  const index = values.index ?? values.newCommitIndex ?? values.newSnapshotIndex ?? values.prevLogIndex;
  const sharesServer = harm.servers.some((id) => id === server || id === values.peer);
  const sharesEntry = index !== undefined && index === harm.index;
  return [sharesServer, term === harm.term, sharesEntry].filter(Boolean).length;
}

function findPrecursor({ deviations }: DeviationChecker, cause: Deviation): Deviation | undefined {
  const kinds = PRECURSORS[cause.kind] ?? [];
  return deviations.find(
    ({ kind, step, term, server, values }) =>
      kinds.includes(kind) && step <= cause.step && term === cause.term && [server, values.peer].includes(cause.server),
  );
}

import type { Deviation, DeviationKind } from '#story/deviation-kinds.ts';
import type { Timeline } from '#timeline/timeline.ts';
import type { Visit } from '../language/interpreter.ts';
import type { Line } from '../language/lines.ts';
import { getListing } from '../listing.ts';
import { findPathAt } from './path.ts';

/** Recognises the execution of a line that carries out a deviation. */
type Matcher = (visit: Visit, deviation: Deviation) => boolean;

const sends: Matcher = ({ details }, { values }) =>
  details.some((detail) => detail.kind === 'sent' && detail.to === values.peer);

const appends: Matcher = ({ details }) => details.some(({ kind }) => kind === 'appended');

function assigns(name: string): Matcher {
  return ({ block: { statement } }) => statement.kind === 'assignment' && statement.name === name;
}

const becomesLeader: Matcher = (visit, deviation) =>
  assigns('role')(visit, deviation) &&
  visit.details.some((detail) => detail.kind === 'change' && detail.after === 'leader');

const grantsOrChangesVote: Matcher = (visit, deviation) =>
  sends(visit, deviation) || assigns('votedFor')(visit, deviation);

function calls(...names: readonly string[]): Matcher {
  return ({ block }) => names.some((name) => block.code.includes(`${name}(`));
}

const removes: Matcher = (visit, deviation) =>
  visit.details.some(({ kind }) => kind === 'deleted') || assigns('log')(visit, deviation);

const startsTimer = calls('electionTimer.start');
const callsTimerReset: Matcher = (visit, deviation) =>
  visit.calls.flatMap(listVisits).some((nested) => startsTimer(nested, deviation));

/** A kind's first matcher that finds a line counts. Unlisted kinds leave something undone, so they have no line. */
const KINDS_BY_MATCHER: readonly (readonly [Matcher, ...DeviationKind[]])[] = [
  [sends, 'obeysOldTerm', 'answersOldTerm', 'claimsNewerLog', 'claimsOlderLog', 'sendsUnelected', 'staysCandidate'],
  [sends, 'leaderIgnoresTerm'],
  [sends, 'asksInOtherTerm', 'votesTwice', 'votesForOlderLog', 'refusesVote', 'refusesPreVote', 'voteUnsaved'],
  [sends, 'acceptsMismatch', 'refusesEntries', 'confirmsTooMuch', 'confirmsTooLittle', 'termUnsaved', 'entriesUnsaved'],
  [
    sends,
    'sendsNoEntries',
    'sendsOtherLog',
    'sendsOtherCommit',
    'hidesCommit',
    'answersEarly',
    'answersOther',
    'refusesAppended',
  ],
  [callsTimerReset, 'resetsTimerOnOldTerm'],
  [startsTimer, 'resetsTimerOnOldTerm'],
  [appends, 'appendsUnelected', 'appendsOtherTerm', 'appendsAgain', 'storesOther'],
  [removes, 'cutsLog', 'overwrites', 'dropsEntries'],
  [assigns('currentTerm'), 'termFalls', 'leaderTimesOut'],
  [grantsOrChangesVote, 'forgetsVote'],
  [becomesLeader, 'leadsUnelected', 'leadsUnsaved'],
  [assigns('role'), 'stepsDown'],
  [assigns('matchIndex'), 'matchesTooMuch'],
  [
    assigns('commitIndex'),
    'commitsMinority',
    'commitsOlderTerm',
    'commitsUnsaved',
    'commitsUnchecked',
    'commitIndexFalls',
  ],
  [assigns('lastApplied'), 'appliesUncommitted', 'lastAppliedFalls', 'appliesAgain', 'startsEmpty'],
  [assigns('snapshot'), 'snapshotsUncommitted', 'snapshotsOtherTerm', 'snapshotsOtherState', 'installsOldSnapshot'],
  [calls('log.discardTo', 'log.reset'), 'retainsOther'],
  [calls('disk.write'), 'erasesDisk', 'discardsUnsaved', 'savesOtherState'],
];

/**
 * Returns the line that carries out a deviation, or the first line of its event's handler if something is left undone.
 * Returns null if the program has no handler for that event. The timeline must reach the deviation's step.
 */
export function findDeviationLine(timeline: Timeline, deviation: Deviation): Line | null {
  const { spec } = timeline;
  if (deviation.step === 0) return getListing(spec.raft, spec).handlers.get('start') ?? null;

  const path = findPathAt(timeline, deviation.step);
  if ('reason' in path) return null;

  const visits = path.handlers.flatMap(({ visit }) => listVisits(visit));
  const rows = KINDS_BY_MATCHER.filter((row) => row.includes(deviation.kind));
  const [visit = visits[0]] = rows.flatMap(([matches]) => visits.findLast((each) => matches(each, deviation)) ?? []);
  return visit?.block ?? null;
}

/** Lists a visit and all that are nested in it, in the order in which they began. */
function listVisits(visit: Visit): Visit[] {
  const nested = [...visit.calls, ...visit.passes.flatMap(({ visits }) => visits)];
  return [visit, ...nested.flatMap(listVisits)];
}

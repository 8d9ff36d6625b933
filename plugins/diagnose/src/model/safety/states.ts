import { isAtLeastAsUpToDate } from '#raft/rules/votes.ts';
import {
  type LogFact,
  type LogObservation,
  type ParsedClusterLogs,
  type SelfReportedState,
  type ServerKey,
  type TracedMessage,
  toUniqueLineLocations,
} from '../recording.ts';
import { isLeaderOnlyMessage } from './elections.ts';
import { findTermFalls, isTermFallCertain } from './term-falls.ts';
import {
  createLoggedViolation,
  type LoggedViolation,
  type LoggedViolationDetail,
  type LogSafetyReport,
  type SentStateField,
  type ServerStateField,
  type TraceInconsistency,
  wasLoggedAfter,
  wasLoggedAfterOrInSameLine,
} from './violations.ts';

/** Finds violations visible in a single line: a server contradicts itself or reports a decision that Raft forbids. */
export function findSingleLineViolations(observation: LogObservation): LoggedViolation[] {
  const { server, fact, own } = observation;
  const isMessage = fact.type === 'sent' || fact.type === 'received';
  const found = isMessage ? checkFutureEntry(fact.message) : [];
  if (own !== undefined) found.push(...checkOwnState(server, own), ...checkGrantedVote(server, fact, own));
  if (own !== undefined && fact.type === 'sent' && fact.message.from === server)
    found.push(...checkSenderRole(server, fact.message, own), ...checkSentValues(server, fact.message, own));
  return found.map((breach) => createLoggedViolation(breach, observation));
}

function checkFutureEntry({ from, term, index = 0, logTerm = 0 }: TracedMessage): LoggedViolationDetail[] {
  return term !== null && logTerm > term ? [{ type: 'futureEntry', server: from, index, term: logTerm }] : [];
}

function checkOwnState(
  server: string,
  { role, term = 0, votedFor, commitIndex, lastIndex }: SelfReportedState,
): LoggedViolationDetail[] {
  const found: LoggedViolationDetail[] = [];
  // A server that starts an election votes for itself.
  if ((role === 'leader' || role === 'candidate') && votedFor === null) found.push({ type: 'wrongRole', server, term });
  if (commitIndex !== undefined && lastIndex !== undefined && commitIndex > lastIndex)
    found.push({ type: 'commitBeyondLog', server, index: commitIndex, lastIndex });
  return found;
}

/** Detects a vote for a candidate whose log is behind the voter's, if both logs are known. */
function checkGrantedVote(
  server: string,
  fact: LogFact,
  { lastIndex, lastTerm }: SelfReportedState,
): LoggedViolationDetail[] {
  if (fact.type !== 'voteGranted' || fact.isPre || fact.peer === null) return [];
  if (fact.lastIndex === null || fact.lastTerm === null || lastIndex === undefined || lastTerm === undefined) return [];
  const isBehind = !isAtLeastAsUpToDate(
    { lastTerm: fact.lastTerm, lastIndex: fact.lastIndex },
    { lastTerm, lastIndex },
  );
  return isBehind ? [{ type: 'olderLogElected', term: fact.term ?? 0, server, peer: fact.peer }] : [];
}

function checkSenderRole(
  server: string,
  message: TracedMessage,
  { role, term = 0 }: SelfReportedState,
): LoggedViolationDetail[] {
  const needed = isLeaderOnlyMessage(message) ? 'leader' : message.kind === 'voteRequest' ? 'candidate' : role;
  return role === needed ? [] : [{ type: 'wrongRole', server, term }];
}

/** Compares the values in a message with its sender's state, which some traces log alongside. */
function checkSentValues(server: string, message: TracedMessage, own: SelfReportedState): LoggedViolationDetail[] {
  const isExact = message.kind === 'voteRequest';
  const compared: readonly (readonly [what: SentStateField, said: number | null, isExact: boolean])[] = [
    ['term', getClaimedTerm(message), true],
    ['lastIndex', getClaimedLastIndex(message), isExact],
    ['commitIndex', message.commitIndex ?? null, false],
  ];
  return compared.flatMap(([what, said, mustBeEqual]): LoggedViolationDetail[] => {
    const had = own[what];
    const isRight = said === null || had === undefined || (mustBeEqual ? said === had : said <= had);
    return isRight ? [] : [{ type: 'saidOther', what, server, said, had }];
  });
}

/** Returns the sender's term according to the message. Null for PreVote messages, which carry the next term. */
function getClaimedTerm({ kind, term }: TracedMessage): number | null {
  return kind === 'preVoteRequest' || kind === 'preVoteResponse' || kind === 'other' ? null : term;
}

/** Returns the index up to which the sender must have a log, according to the message. */
function getClaimedLastIndex({ kind, index = 0, entryCount = 0, isRejected }: TracedMessage): number | null {
  if (kind === 'appendResponse') return isRejected === false ? index : null;
  return kind === 'voteRequest' || kind === 'appendRequest' ? index + entryCount : null;
}

/** The last state that a server reported, and whether its log has changed since. */
interface LastState {
  readonly by: LogObservation;
  readonly own: SelfReportedState;
  hasNewLog: boolean;
}

/** Checks that a persisted term never decreases. A restarted server may lose its term only if it lost its log too. */
export function* checkTermsNeverDecrease({ observations }: ParsedClusterLogs): Generator<LoggedViolation> {
  // The last term in which each server's vote request was answered. That term was persisted before the request.
  const saved = new Map<ServerKey, { readonly term: number; readonly by: LogObservation }>();
  for (const by of observations) {
    const { server, fact, own: { term = Infinity, lastIndex = 0 } = {} } = by;
    if (fact.type === 'voteCounted' && !fact.isPre && fact.peer !== server && fact.term !== null)
      saved.set(server, { term: fact.term, by });
    const before = saved.get(server);
    if (before === undefined || term >= before.term || lastIndex === 0) continue;
    saved.delete(server);
    // Lines with the same timestamp may be out of order.
    if ((by.atUs === null || by.atUs !== before.by.atUs) && wasLoggedAfter(by, before.by))
      yield createLoggedViolation({ type: 'termFell', from: before.term, to: term, server }, before.by, by);
  }
}

/**
 * Checks that etcd restarts with a term that a peer saw it in. It logs a term before it saves it, and sends messages
 * only afterwards, so its own lines prove nothing.
 */
export function* checkTermSurvivesRestart(recording: ParsedClusterLogs): Generator<LoggedViolation> {
  for (const fall of findTermFalls(recording)) {
    const { server, from, to, after, keptLog } = fall;
    if (recording.files[after.file]?.format !== 'etcd' || !keptLog || !isTermFallCertain(fall, recording)) continue;

    const seen = recording.observations.find(
      (by) => by.server !== server && Number(by.atUs) < Number(after.atUs) && showsMessageInTerm(by.fact, server, from),
    );
    if (seen !== undefined) yield createLoggedViolation({ type: 'termFell', from, to, server }, seen, after);
  }
}

function showsMessageInTerm(fact: LogFact, sender: ServerKey, term: number): boolean {
  const isVote = 'isPre' in fact && !fact.isPre && fact.type !== 'voteAsked';
  return (isVote || fact.type === 'newerTerm') && 'peer' in fact && fact.peer === sender && fact.term === term;
}

/** Checks that a leader's log and commit index only grow. Within one term, a leader cannot have restarted. */
export function* checkLeaderAppendOnlyInLogs({ observations }: ParsedClusterLogs): Generator<LoggedViolation> {
  const highest = new Map<string, { readonly value: number; readonly by: LogObservation }>();
  for (const by of observations) {
    const { server, fact, own } = by;
    if (own?.role !== 'leader' || own.term === undefined) continue;

    const [first, last] = fact.type === 'appended' ? [fact.entries[0], fact.entries.at(-1)] : [];
    const ends = [
      fact.type === 'truncated' ? fact.fromIndex - 1 : first && first.index - 1,
      last?.index,
      own.lastIndex,
    ];
    const values = [
      ['commitFell', own.commitIndex] as const,
      ...ends.map((end) => ['leaderRemovedEntries', end] as const),
    ];

    for (const [type, to] of values) {
      if (to === undefined) continue;
      const key = `${own.term} ${server} ${type}`;
      const before = highest.get(key);
      if (before === undefined || to >= before.value) highest.set(key, { value: to, by });
      else if (wasLoggedAfterOrInSameLine(by, before.by))
        yield createLoggedViolation({ type, from: before.value, to, server }, before.by, by);
    }
  }
}

/**
 * Checks that a server's term and commit index never decrease, and that every change in a full trace has a cause.
 * `strays` are the mismatches already found.
 */
export function checkStateTransitions(
  { observations, files }: ParsedClusterLogs,
  strays: readonly TraceInconsistency[],
): LogSafetyReport {
  const states = new Map<ServerKey, LastState>();
  const violations: LoggedViolation[] = [];
  const falls: LoggedViolation[] = [];
  const mismatches: TraceInconsistency[] = [...strays];

  for (const by of observations) {
    const { server, fact, own, file } = by;
    if (fact.type === 'started') states.delete(server);
    const previous = states.get(server);
    if (previous && ['appended', 'truncated', 'snapshotReceived'].includes(fact.type)) previous.hasNewLog = true;
    if (own !== undefined) states.set(server, { by, own, hasNewLog: fact.type === 'appended' });
    if (own === undefined || previous?.by.file !== file) continue;

    const found = findRegressions(previous.own, own, server).map((breach) =>
      createLoggedViolation(breach, previous.by, by),
    );
    if (previous.by.line === by.line) violations.push(...found);
    else if (files[file]?.format === 'etcdRaftTrace' && fact.type !== 'stateRead') {
      if (!mayBeStartupLine(by)) falls.push(...found);
      for (const what of findUnexplainedChanges(previous, by, own))
        mismatches.push({ type: 'unexplained', what, server, evidence: toUniqueLineLocations(previous.by, by) });
    }
  }

  // A restart whose lines are missing could explain a decrease. So it counts as a violation only if the trace shows no
  // other sign of missing lines, that is, if every mismatch shares a line with the decrease.
  const isSure = ({ evidence }: LoggedViolation): boolean =>
    mismatches.every(
      (gap) => toUniqueLineLocations(...gap.evidence, ...evidence).length < gap.evidence.length + evidence.length,
    );
  return { violations: [...violations, ...falls.filter(isSure)], mismatches };
}

function findRegressions(
  before: SelfReportedState,
  after: SelfReportedState,
  server: ServerKey,
): LoggedViolationDetail[] {
  const falls: LoggedViolationDetail[] = [];
  const term = before.term ?? 0;
  const termAfter = after.term ?? term;
  const commit = before.commitIndex ?? 0;
  const commitAfter = after.commitIndex ?? commit;
  if (termAfter < term) falls.push({ type: 'termFell', server, from: term, to: termAfter });
  if (commitAfter < commit) falls.push({ type: 'commitFell', server, from: commit, to: commitAfter });
  if (termAfter === term && typeof before.votedFor === 'string' && after.votedFor === null)
    falls.push({ type: 'voteForgotten', server, term, peer: before.votedFor });
  return falls;
}

/** Whether a server also logs such a line at startup, in which case the start lines before it may be missing. */
function mayBeStartupLine({ fact }: LogObservation): boolean {
  return fact.type === 'configuration' || (fact.type === 'role' && fact.role === 'follower');
}

/** Returns the values that changed between two lines of a full trace although neither line explains it. */
function findUnexplainedChanges(
  previous: LastState,
  { fact }: LogObservation,
  own: SelfReportedState,
): ServerStateField[] {
  const { by, own: before, hasNewLog } = previous;
  const isTransition = fact.type === 'role';
  const isVote = by.fact.type === 'voteGranted' && own.votedFor === by.fact.peer;
  const changes: readonly (readonly [what: ServerStateField, isExplained: boolean])[] = [
    ['term', isTransition && (own.term ?? 0) > (before.term ?? 0)],
    ['role', isTransition],
    ['votedFor', (isTransition && own.term !== before.term) || isVote],
    ['commitIndex', mayCommit(previous, own)],
    ['lastIndex', hasNewLog],
  ];
  return changes.flatMap(([what, isExplained]) => (before[what] === own[what] || isExplained ? [] : [what]));
}

/**
 * Whether the commit index may have changed. A follower commits up to its leader's index; a leader commits on responses
 * and on configuration changes.
 */
function mayCommit({ by, own: before, hasNewLog }: LastState, { role, commitIndex = 0 }: SelfReportedState): boolean {
  if (commitIndex < (before.commitIndex ?? 0)) return false;
  if (by.fact.type === 'received') return hasNewLog || commitIndex <= (by.fact.message.commitIndex ?? Infinity);
  return hasNewLog || (by.fact.type === 'configuration' && role === 'leader');
}

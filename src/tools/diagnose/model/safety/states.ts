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

/** What one line alone shows to be wrong: a server contradicts itself, or tells a decision that the rules forbid. */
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
  // Whoever starts an election votes for itself.
  if ((role === 'leader' || role === 'candidate') && votedFor === null) found.push({ type: 'wrongRole', server, term });
  if (commitIndex !== undefined && lastIndex !== undefined && commitIndex > lastIndex)
    found.push({ type: 'commitBeyondLog', server, index: commitIndex, lastIndex });
  return found;
}

/** A vote for a candidate whose log is behind the voter's, as far as both are known. */
function checkGrantedVote(
  server: string,
  fact: LogFact,
  { lastIndex, lastTerm }: SelfReportedState,
): LoggedViolationDetail[] {
  if (fact.type !== 'voteGranted' || fact.isPre || fact.peer === null) return [];
  if (fact.lastIndex === null || fact.lastTerm === null || lastIndex === undefined || lastTerm === undefined) return [];
  const isBehind = fact.lastTerm < lastTerm || (fact.lastTerm === lastTerm && fact.lastIndex < lastIndex);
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

/** A message carries values of its sender, and some traces tell these beside it. */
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

/** PreVote asks about the next term, and its answer repeats the term of the question. */
function getClaimedTerm({ kind, term }: TracedMessage): number | null {
  return kind === 'preVoteRequest' || kind === 'preVoteResponse' || kind === 'other' ? null : term;
}

/** Up to where the sender must have a log. */
function getClaimedLastIndex({ kind, index = 0, entryCount = 0, isRejected }: TracedMessage): number | null {
  if (kind === 'appendResponse') return isRejected === false ? index : null;
  return kind === 'voteRequest' || kind === 'appendRequest' ? index + entryCount : null;
}

/** The last state that a server told, and what has happened to its log since then. */
interface LastState {
  readonly by: LogObservation;
  readonly own: SelfReportedState;
  hasNewLog: boolean;
}

/** After a restart a server may only have lost the term if it has lost its log, too. */
export function* checkTermsNeverDecrease({ observations }: ParsedClusterLogs): Generator<LoggedViolation> {
  // The last term in which another server answered this one. Before it asked, the term was on its disk.
  const saved = new Map<ServerKey, { readonly term: number; readonly by: LogObservation }>();
  for (const by of observations) {
    const { server, fact, own: { term = Infinity, lastIndex = 0 } = {} } = by;
    if (fact.type === 'voteCounted' && !fact.isPre && fact.peer !== server && fact.term !== null)
      saved.set(server, { term: fact.term, by });
    const before = saved.get(server);
    if (before === undefined || term >= before.term || lastIndex === 0) continue;
    saved.delete(server);
    // Lines of the same moment may be out of order.
    if ((by.atUs === null || by.atUs !== before.by.atUs) && wasLoggedAfter(by, before.by))
      yield createLoggedViolation({ type: 'termFell', from: before.term, to: term, server }, before.by, by);
  }
}

/** Whoever leads in one term has not started again, so its log and its commit index only grow. */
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
 * Term and commit index of a server only rise, and in a full trace every change has its reason. `strays` are the places that
 * are already known not to fit.
 */
export function checkStateTransitions(
  { observations, files }: ParsedClusterLogs,
  strays: readonly TraceInconsistency[],
): LogSafetyReport {
  const states = new Map<ServerKey, LastState>();
  const [violations, falls, mismatches]: [LoggedViolation[], LoggedViolation[], TraceInconsistency[]] = [
    [],
    [],
    [...strays],
  ];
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
  // Falls in a trace that has no other gap are wrong: the lines of a new start would be there.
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
  const [term = 0, termAfter = term] = [before.term, after.term];
  const [commit = 0, commitAfter = commit] = [before.commitIndex, after.commitIndex];
  if (termAfter < term) falls.push({ type: 'termFell', server, from: term, to: termAfter });
  if (commitAfter < commit) falls.push({ type: 'commitFell', server, from: commit, to: commitAfter });
  if (termAfter === term && typeof before.votedFor === 'string' && after.votedFor === null)
    falls.push({ type: 'voteForgotten', server, term, peer: before.votedFor });
  return falls;
}

/** Whether a server also writes such a line when it starts. The lines before it may be missing. */
function mayBeStartupLine({ fact }: LogObservation): boolean {
  return fact.type === 'configuration' || (fact.type === 'role' && fact.role === 'follower');
}

/** What changed between two lines of a full trace although neither of them changes it. */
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

/** A follower commits no more than its leader says. A leader counts answers, and again when the configuration changes. */
function mayCommit({ by, own: before, hasNewLog }: LastState, { role, commitIndex = 0 }: SelfReportedState): boolean {
  if (commitIndex < (before.commitIndex ?? 0)) return false;
  if (by.fact.type === 'received') return hasNewLog || commitIndex <= (by.fact.message.commitIndex ?? Infinity);
  return hasNewLog || (by.fact.type === 'configuration' && role === 'leader');
}

import type { Fact } from '#engine/cluster/types.ts';
import { isQuorum } from '#raft/configuration.ts';
import type { Server } from '#raft/server.ts';
import { en } from '../../../../english.ts';
import type { History } from '../history.ts';
import { has, isNoun, namesOperation } from '../rows/row-claims.ts';
import { type Claim, readHosts, readNumber, type Sentence } from '../sentences.ts';
import { listEndedOperations, type ServerStep, type Step, wins } from '../step.ts';
import { agrees, findServer, isCut, matches, receives, sends } from '../story/evidence.ts';

/** The condition under which each title and each sentence of an event is true. */

export interface EventTruth {
  readonly history: History;
  readonly step: Step;
}

type FactOf<Type, Each = Fact> = Each extends { readonly type: infer Own } ? (Type extends Own ? Each : never) : never;

/** A sentence beside the trace event that it tells. A condition that reads `was` or `is` is about a server. */
interface Told<Type> extends Pick<ServerStep, 'was' | 'is'> {
  readonly fact: FactOf<Type>;
  readonly step: ServerStep;
  readonly history: History;
  readonly sentence: Sentence;
  readonly n: (name: string) => number;
}

/** Whether the sentence is about the step's host, and shows the numbers and hosts that the trace has under its names. */
export function showsTracedValues(sentence: Sentence, fact: Fact, { after }: Step, isAboutDecision = false): boolean {
  const decided = 'decision' in fact ? fact.decision.values : {};
  const fields: Record<string, unknown> = {
    ...decided,
    ...fact,
    ...('envelope' in fact && fact.envelope),
    ...('tag' in fact && fact.tag),
  };
  // A decision has the values from before its event.
  if (isAboutDecision) Object.assign(fields, decided);
  if (after !== null) fields['who'] = after.address;

  return Object.keys(sentence.words).every((name) => {
    const value = fields[name];
    const tolerance = name.endsWith('Us') ? Math.max(500, Number(value) / 100) : 0;
    if (name === 'message' && 'envelope' in fact) return isNoun(sentence.words[name], fact.envelope.message);
    if (typeof value !== 'number' || name === 'timer' || sentence.words[name] === undefined) return true;
    return Math.abs(readNumber(sentence, name) - value) <= tolerance;
  });
}

/** The step has an event of this type, with the values that the sentence shows, and the condition holds. */
function on<Type extends Fact['type']>(
  type: Type,
  messages: readonly string[],
  holds: (told: Told<Type>) => boolean | undefined = () => true,
): Claim<EventTruth>[] {
  return messages.map((message) => [
    message.endsWith('.') || message.endsWith(']]') || message.endsWith('{problem}') ? message : `${message}.`,
    ({ history, step }, sentence) => {
      const { was, is } = step as ServerStep;
      const n = (name: string): number => readNumber(sentence, name);
      const isTrueOf = (fact: Fact): boolean =>
        holds({ fact: fact as FactOf<Type>, step: step as ServerStep, was, is, history, sentence, n }) === true;
      return step.facts.some((fact) => fact.type === type && showsTracedValues(sentence, fact, step) && isTrueOf(fact));
    },
  ]);
}

const { eventTitles: titles, eventSentences: said } = en;

const listNumbers = (text = ''): number[] => [...text.matchAll(/(?<![SC])\d+/g)].map(Number);
const isRange = ({ sentence }: Told<unknown>, first: number, last: number): boolean =>
  sentence.words['indexes'] === undefined ||
  listNumbers(sentence.words['indexes']).join() === [...new Set([first, last])].join();
export const listPast = ({ history, step }: EventTruth): Step[] => history.steps.slice(0, step.number);
export const wasWon = (told: EventTruth, term: number): boolean =>
  listPast(told).some(({ was, is }) =>
    [was, is].some((server) => server?.role === 'leader' && server.currentTerm === term),
  );
const hasCommittedInTerm = ({ log, commitIndex, currentTerm }: Server): boolean =>
  log.termAt(commitIndex) === currentTerm;
const isByHand = ({ step }: EventTruth): boolean => has(step, { type: 'TimerFired', byHand: true });
const campaigns = ({ was, is }: Told<unknown>): boolean => was.currentTerm < is.currentTerm && is.votedFor === is.id;
const endsAs = ({ step, sentence }: Told<unknown>, members: object): boolean =>
  listEndedOperations(step).some(
    (ended) =>
      matches(ended, members) &&
      (sentence.words['operation'] === undefined || namesOperation(sentence.words['operation'], ended.operation)),
  );
const isReason = ({ sentence }: Told<unknown>, reason: keyof typeof en.reasons): boolean =>
  (sentence.words['reason'] ?? en.reasons[reason]) === en.reasons[reason];

/** Whether two logs have the same terms up to an index, as far as both still have entries. */
export function logsMatch(a: Server | undefined, b: Server | undefined, index: number): boolean {
  if (a === undefined || b === undefined) return false;
  const first = Math.max(a.log.baseIndex, b.log.baseIndex);
  return index < first || (index <= a.log.lastIndex && a.log.termAt(index) === b.log.termAt(index));
}

/** Returns the sender of the step's message, as it was when it sent it. */
export const findSenderThen = ({ history, step }: EventTruth): Server | undefined => {
  const { from = 0, sentStep = 0 } = step.received ?? {};
  return findServer(history.steps[sentStep - 1] ?? step, from);
};

/** A timer's name depends on what its host uses it for. */
function isTimerName({
  fact,
  sentence,
  step,
}: Told<'TimerSet' | 'TimerFired' | 'TimerFrozen' | 'TimerUnfrozen'>): boolean {
  const { timers } = en;
  const name = sentence.words['timer'];
  if (step.after?.state.kind === 'client') return name === timers.client;
  if (fact.timer === 0) return name === timers.election;
  const roles = [step.was.role, step.is.role];
  return name === timers.heartbeat ? roles.includes('leader') || roles.includes('follower') : step.is.role !== 'leader';
}

/** The numbers in the description of a message are those of its fields. */
function isThing({ fact: { envelope }, sentence }: Told<'MessageSent' | 'MessageReceived'>): boolean {
  const { message } = envelope;
  const known = listNumbers(JSON.stringify({ ...message, entries: null }));
  if (message.type === 'AppendEntriesRequest')
    known.push(message.prevLogIndex + 1, message.prevLogIndex + message.entries.count);
  if (message.type === 'InstallSnapshotRequest') known.push(message.offset + 1, message.offset + message.data.count);
  return listNumbers(sentence.words['thing']).every((number) => known.includes(number));
}

const NETWORK = [
  on('MessageSent', [titles.MessageSent, said.MessageSent], isThing),
  on('MessageReceived', [titles.MessageReceived, said.MessageReceived], isThing),
  on('MessageReceived', [said.deliveredByHand], (told) => isThing(told) && told.fact.byHand),
  on('MessageLost', [titles.MessageLost]),
  ...(['loss', 'cut', 'down', 'unsent', 'dropped'] as const).map((reason) =>
    on('MessageLost', [said[reason]], ({ fact }) => fact.reason === reason),
  ),
  on('MessageWaits', [titles.MessageWaits, said.MessageWaits], ({ step, n }) =>
    step.hosts.some(({ address, paused }) => address === n('to') && paused),
  ),
  ...(['MessageHeld', 'MessageReleased', 'MessageDuplicated', 'MessageShortened'] as const).map((type) =>
    on(type, [titles[type], said[type]]),
  ),
  on('MessageDelayed', [titles.MessageDelayed, said.MessageDelayed]),
  on('MessageShortened', [said.shortenedToNothing], ({ fact }) => fact.keep === 0),
  on('LinkCut', [titles.LinkCut], ({ step, n }) => isCut(step, n('from'), n('to'))),
  on('LinkHealed', [titles.LinkHealed], ({ step, n }) => !isCut(step, n('from'), n('to'))),
  on(
    'Partitioned',
    [titles.Partitioned, said.Partitioned],
    ({ fact, sentence }) => readHosts(sentence, 'sides').join() === fact.groups.flat().join(),
  ),
  on('NetworkHealed', [titles.NetworkHealed], ({ step }) => step.links.every(({ cut }) => !cut)),
  on('LinkChanged', [titles.LinkChanged]),
  on(
    'LinkChanged',
    [said.LinkChanged, said.linkNowRanges],
    ({ fact: { link }, n }) => Math.abs(n('loss') * 1e4 - link.lossPpm) < 1e3,
  ),
];

const HOSTS = [
  on('TimerSet', [titles.TimerSet, said.TimerSet], isTimerName),
  on('TimerFired', [titles.TimerFired], isTimerName),
  on('TimerFired', [said.timerFiredByHand], (told) => isTimerName(told) && told.fact.byHand),
  on(
    'TimerFired',
    [titles.resendsRequests, said.resendsRequests],
    ({ step, sentence, is }) =>
      is.role.endsWith('candidate') && readHosts(sentence, 'receivers').every((to) => sends(step, {}, to)),
  ),
  on('TimerFrozen', [titles.TimerFrozen, said.TimerFrozen], isTimerName),
  on('TimerUnfrozen', [titles.TimerUnfrozen, said.TimerUnfrozen], isTimerName),
  on(
    'ClockSet',
    [titles.ClockSet, said.ClockSet],
    ({ fact, sentence }) => sentence.text.includes('fast') === fact.ratePpm > 1e6,
  ),
  on('ClockJumped', [titles.clockForward, said.clockForward], ({ fact }) => fact.byUs > 0),
  on('ClockJumped', [titles.clockBack, said.clockBack], ({ fact }) => fact.byUs < 0),
  on('DiskChanged', [titles.diskHangs, said.diskHangs], ({ step }) => step.after?.diskSpeed === 'hangs'),
  on('DiskChanged', [titles.diskWorks], ({ fact }) => fact.speed === null),
  on('DiskChanged', [titles.diskChanged], ({ fact }) => fact.speed !== null && fact.speed !== 'hangs'),
  on('SwitchesSet', [titles.SwitchesSet], ({ fact, sentence }) =>
    Object.keys(fact.switches).every((name) => sentence.text.includes(name)),
  ),
  ...(['WriteStarted', 'WriteJoined', 'WriteCompleted', 'WriteWaits', 'MessagesHeldBack', 'Resumed'] as const).map(
    (type) => on(type, [titles[type], said[type]]),
  ),
  on('Crashed', [titles.Crashed], ({ step }) => step.before?.up),
  on('Crashed', [said.Crashed], ({ fact }) => fact.lostWrites === 0),
  on('Crashed', [said.crashedWhileWriting], ({ fact, n }) => fact.lostWrites === n('count')),
  on('Joined', [titles.Joined, said.Joined], ({ step }) => step.action?.do === 'join'),
  on('Restarted', [titles.Restarted, said.Restarted], ({ step }) => step.after?.up),
  on('Paused', [titles.Paused, said.Paused], ({ step }) => step.after?.paused),
  on('DiskWiped', [titles.DiskWiped, said.DiskWiped], ({ is }) => is.currentTerm === 0 && is.log.lastIndex === 0),
  on('OrderGiven', [titles.commandGiven], ({ step }) => step.after?.state.kind === 'client'),
  on('OrderGiven', [titles.OrderGiven, said.OrderGiven, titles.editOrdered], ({ step }) => step.action?.do === 'tell'),
  on('ActionIgnored', [titles.commandNotSent], ({ step }) =>
    step.hosts.every(({ up, address }) => !up || findServer(step, address)?.role !== 'leader'),
  ),
  on(
    'ActionIgnored',
    [titles.ActionIgnored, said.ActionIgnored, said.ignoredOnServer, titles.orderIgnored, said.orderIgnored],
    ({ step }) => step.sent.length === 0,
  ),
  on('EditedByHand', [titles.EditedByHand, said.EditedByHand]),
  on('CodeFailed', [titles.CodeFailed, said.CodeFailed], ({ step }) => step.after?.up === false),
  on('EditRefused', [titles.EditRefused, said.EditRefused], ({ was, is }) => was === is),
];

const isPreCandidate = ({ was, is }: Told<unknown>): boolean =>
  is.role === 'pre-candidate' && was.currentTerm === is.currentTerm;
const countsAs =
  (isOwn: boolean, granted: boolean) =>
  ({ fact, is, sentence }: Told<'VoteCounted' | 'PreVoteCounted'>): boolean =>
    (fact.voter === is.id) === isOwn &&
    fact.granted === granted &&
    (sentence.words['share'] === undefined || listNumbers(sentence.words['share']).includes(fact.votes));

const ELECTIONS = [
  on('TermChanged', [titles.TermChanged], ({ was, n }) => was.currentTerm <= n('from')),
  on(
    'RoleChanged',
    [titles.asksForPreVotes, said.asksForPreVotes],
    ({ fact, n }) => fact.to === 'pre-candidate' && n('nextTerm') === fact.term + 1,
  ),
  on('RoleChanged', [said.asksForPreVotesAgain], (told) => isPreCandidate(told) && told.was.role !== 'follower'),
  on('RoleChanged', [said.asksForPreVotesByHand], (told) => told.fact.to === 'pre-candidate' && isByHand(told)),
  on('RoleChanged', [titles.timesOut], campaigns),
  on(
    'RoleChanged',
    [said.timesOut],
    (told) => campaigns(told) && has(told.step, { type: 'TimerFired', byHand: false }),
  ),
  on('RoleChanged', [said.timesOutAgain], (told) => campaigns(told) && told.was.role === 'candidate'),
  on('RoleChanged', [said.timesOutByHand], (told) => campaigns(told) && isByHand(told)),
  on('RoleChanged', [said.winsPreVotes], (told) => campaigns(told) && told.fact.from === 'pre-candidate'),
  on(
    'RoleChanged',
    [said.toldToStand],
    (told) => campaigns(told) && told.step.received?.message.type === 'TimeoutNowRequest',
  ),
  on('RoleChanged', [titles.wins], ({ step }) => wins(step)),
  on(
    'RoleChanged',
    [said.wins],
    ({ step, is }) => is.role === 'leader' && isQuorum(is.configuration, is.votesGranted) && wins(step),
  ),
  on(
    'RoleChanged',
    [titles.discoversLeader, said.discoversLeader],
    (told) => told.is.role === 'follower' && wasWon(told, told.n('term')),
  ),
  on('RoleChanged', [titles.deposed], ({ fact }) => fact.from === 'leader' && fact.to === 'follower'),
  on('RoleChanged', [titles.discoversNewTerm], ({ fact }) => fact.to === 'follower'),
  on(
    'RoleChanged',
    [said.discoversNewTerm],
    ({ was, n, sentence }) => was.currentTerm < n('term') && was.role === sentence.words['role'],
  ),
  on('VoteDecided', [titles.voteGranted], ({ step, n }) => receives(step, n('candidate')) && agrees(step)),
  on('VoteDecided', [titles.voteRefused], ({ step, n }) => receives(step, n('candidate')) && !agrees(step)),
  on('PreVoteDecided', [titles.preVoteGranted], ({ step }) => agrees(step)),
  on('PreVoteDecided', [titles.preVoteRefused], ({ step }) => !agrees(step)),
  on('VoteCounted', [titles.voteCounted, said.voteCounted], countsAs(false, true)),
  on('VoteCounted', [titles.ownVoteCounted, said.ownVoteCounted], countsAs(true, true)),
  on('VoteCounted', [titles.refusalCounted, said.refusalCounted], countsAs(false, false)),
  on('PreVoteCounted', [titles.preVoteCounted, said.preVoteCounted], countsAs(false, true)),
  on('PreVoteCounted', [titles.ownPreVoteCounted, said.ownPreVoteCounted], countsAs(true, true)),
  on('PreVoteCounted', [titles.preVoteRefusalCounted, said.preVoteRefusalCounted], countsAs(false, false)),
  on(
    'CandidateIgnored',
    [titles.CandidateIgnored, said.CandidateIgnored],
    ({ was, is, step }) => was.currentTerm === is.currentTerm && step.sent.length === 0,
  ),
  on(
    'VoteWithheld',
    [titles.VoteWithheld, said.VoteWithheld],
    ({ was, step }) => was.mayVote !== 'always' && !agrees(step),
  ),
  on('LogRegained', [titles.LogRegained, said.LogRegained], ({ is }) => is.mayVote !== 'onceCaughtUp'),
  on('FollowerLostLog', [titles.FollowerLostLog, said.FollowerLostLog], (told) =>
    listPast(told).some((step) => step.after?.address === told.n('follower') && has(step, { type: 'DiskWiped' })),
  ),
  on('StaleRequestRefused', [titles.StaleRequestRefused, said.StaleRequestRefused], ({ step }) => !agrees(step)),
  on(
    'StaleResponseIgnored',
    [titles.StaleResponseIgnored, said.StaleResponseIgnored],
    ({ was, is }) => was.log === is.log && was.commitIndex === is.commitIndex,
  ),
];

const LOGS = [
  on('ConsistencyChecked', [titles.logsMatch, said.hearsFromLeader], ({ step, n }) => receives(step, n('leader'))),
  on('ConsistencyChecked', [said.logsMatch], (told) =>
    logsMatch(told.is, findSenderThen(told), told.n('prevLogIndex')),
  ),
  on('ConsistencyChecked', [said.logsMatchWithEntries], (told) =>
    logsMatch(told.is, findSenderThen(told), told.n('lastIndex')),
  ),
  on(
    'ConsistencyChecked',
    [titles.logsDiffer, said.logsDiffer],
    ({ step, was, is }) => !agrees(step) && was.log === is.log,
  ),
  // Entries that are removed and appended again do not show among the card's changes.
  on(
    'LogTruncated',
    [titles.LogTruncated, said.LogTruncated],
    (told) =>
      isRange(told, told.fact.fromIndex, told.was.log.lastIndex) &&
      JSON.stringify(told.was.log.entryAt(told.fact.fromIndex)) !==
        JSON.stringify(told.is.log.entryAt(told.fact.fromIndex)),
  ),
  on(
    'LogTruncated',
    [titles.entriesRewritten],
    (told) =>
      isRange(told, told.fact.fromIndex, told.was.log.lastIndex) &&
      listNumbers(told.sentence.words['appended']).every(
        (index) => told.was.log.termAt(index) === told.is.log.termAt(index),
      ),
  ),
  on(
    'WriteSuperseded',
    [titles.WriteSuperseded, said.WriteSuperseded],
    ({ was, is }) => is.durableIndex <= was.durableIndex,
  ),
  on('LeaderHeard', [titles.LeaderHeard, said.LeaderHeard], ({ is, n }) => is.leaderId === n('leader')),
  on('EntriesDurable', [titles.EntriesDurable, said.EntriesDurable]),
  on('EntriesAppended', [titles.EntriesAppended], (told) =>
    isRange(told, told.fact.firstIndex, told.fact.firstIndex + told.fact.count - 1),
  ),
  on('CommitDecided', [titles.notCommitted, said.notCommitted], ({ fact }) => fact.from === fact.to),
  on('CommitDecided', [titles.commitTakenBack], ({ was, is }) => is.commitIndex < was.commitIndex),
  on(
    'CommitDecided',
    [titles.committed, said.committed],
    (told) => isRange(told, told.fact.from + 1, told.fact.to) && told.is.commitIndex >= told.fact.to,
  ),
  on(
    'CommitDecided',
    [titles.commitLearnt, said.commitLearnt],
    (told) =>
      isRange(told, told.was.commitIndex + 1, told.is.commitIndex) &&
      told.step.received?.message.type === 'AppendEntriesRequest',
  ),
  on('MatchAdvanced', [titles.MatchAdvanced], ({ fact }) => fact.from < fact.to),
  on('MatchAdvanced', [said.MatchAdvanced], (told) => logsMatch(findSenderThen(told), told.was, told.n('to'))),
  on(
    'MatchKept',
    [titles.MatchKept, said.MatchKept],
    ({ was, fact }) => was.role === 'leader' && (was.matchIndex[fact.follower] ?? 0) >= fact.to,
  ),
  on('BatchSent', [titles.BatchSent, said.BatchSent], (told) =>
    isRange(told, told.fact.firstIndex, told.fact.firstIndex + told.fact.count - 1),
  ),
  on('NextIndexLowered', [titles.NextIndexLowered, said.NextIndexLowered], ({ step, fact }) =>
    receives(step, fact.follower, { success: false }),
  ),
  on('FlowChanged', [titles.replicates, said.replicates], ({ fact }) => fact.to === 'replicate'),
  on('FlowChanged', [titles.probes, said.probes], ({ fact }) => fact.to !== 'replicate'),
  on('WindowFull', [titles.WindowFull, said.WindowFull]),
  on(
    'StaleRejectionIgnored',
    [titles.StaleRejectionIgnored, said.StaleRejectionIgnored, said.confirmedEntryRejected],
    ({ step, n }) => receives(step, n('from'), { success: false }),
  ),
  on('Applied', [titles.Applied, said.Applied], ({ is, fact }) => is.lastApplied >= fact.index),
  on('Applied', [said.appliedNoop], ({ fact }) => fact.command.kind === 'noop'),
  on('Applied', [said.appliedConfiguration], ({ fact }) => fact.command.kind === 'configuration'),
];

const isOpen = ({ step, fact }: Told<'SessionLost'>): boolean =>
  step.hosts.some(
    ({ address, state }) =>
      address === step.received?.from && state.kind === 'server' && state.machine.sessions.has(fact.session),
  );

const CLIENTS = [
  on('CommandRefused', [titles.CommandRefused], ({ was, is }) => was.log === is.log),
  on('CommandRefused', [said.refusedInTransfer], ({ was }) => was.role === 'leader'),
  on('CommandRefused', [said.refusedWithoutLeader], ({ was }) => was.role !== 'leader' && was.leaderId === null),
  on('CommandRefused', [said.refusedByFollower], ({ was, n }) => was.role !== 'leader' && was.leaderId === n('leader')),
  on('OrderRefused', [titles.OrderRefused, said.OrderRefused]),
  on('OperationStarted', [titles.OperationStarted], ({ fact, sentence }) =>
    namesOperation(sentence.words['operation'], fact.operation),
  ),
  on('OperationRedirected', [titles.OperationRedirected, said.OperationRedirected], ({ step, n }) =>
    matches(step.received?.message, { leaderHint: n('to') }),
  ),
  on('OperationRetried', [titles.OperationRetried, said.OperationRetried], ({ step, n }) => sends(step, {}, n('to'))),
  on('OperationRests', [titles.OperationRests, said.OperationRests], (told) => isReason(told, told.fact.reason)),
  on('OperationFinished', [titles.operationDone, titles.writeDone], (told) => endsAs(told, { outcome: 'ok' })),
  on(
    'OperationFinished',
    [titles.operationFailed, said.operationFailed],
    (told) => endsAs(told, { outcome: 'failed' }) && isReason(told, told.fact.operation.reason),
  ),
  on(
    'OperationFinished',
    [titles.operationUnknown, said.operationUnknown, said.earlierAttemptUnknown],
    (told) => endsAs(told, { outcome: 'unknown' }) && isReason(told, told.fact.operation.reason),
  ),

  on('ReadForwarded', [titles.ReadForwarded, said.ReadForwarded], ({ step, n }) =>
    sends(step, { type: 'ReadIndexRequest' }, n('leader')),
  ),
  on('ReadStarted', [titles.ReadStarted]),
  on('ReadStarted', [said.readAwaitsCommit], ({ is }) => !hasCommittedInTerm(is)),
  on(
    'ReadStarted',
    [said.ReadStarted],
    ({ is, history }) => hasCommittedInTerm(is) || history.spec.broken.includes('skipReadBarrierCommit'),
  ),
  on(
    'RoundBegun',
    [titles.RoundBegun, said.RoundBegun],
    ({ is, n }) => is.role !== 'leader' || is.rounds.started >= n('round'),
  ),
  on('RoundAnswered', [titles.RoundAnswered, said.RoundAnswered], ({ fact }) => !fact.confirmed),
  on('RoundAnswered', [titles.roundConfirmed, said.roundConfirmed], ({ fact }) => fact.confirmed),
  ...(['ReadIndexKnown', 'ReadWaits', 'ReadIndexGiven', 'LeaseGained'] as const).map((type) =>
    on(type, [titles[type], said[type]]),
  ),
  on('ReadServed', [titles.ReadServed], ({ fact, sentence }) => sentence.words['mode'] === en.readModes[fact.mode]),
  ...(['readIndex', 'lease', 'local'] as const).map((read) =>
    on('ReadServed', [said[read]], ({ step }) => sends(step, { read })),
  ),
  on('ReadRefused', [titles.ReadRefused, said.readTooLate]),
  on('ReadRefused', [said.readSentOn], ({ is, n }) => is.leaderId === n('leader')),
  on('ReadRefused', [said.readWithoutLeader], ({ is }) => is.leaderId === null),
  on('LeaseChecked', [titles.leaseHolds, said.leaseHolds], ({ step }) => !has(step, { type: 'ReadStarted' })),
  on('LeaseChecked', [titles.noLease, said.noLease], ({ step }) => has(step, { type: 'ReadStarted' })),

  on('CopyFound', [titles.CopyFound, said.CopyFound], ({ was, is }) => was.log.lastIndex === is.log.lastIndex),
  on('SessionAsked', [titles.sessionAsked, said.sessionAsked], ({ step }) =>
    sends(step, { type: 'RegisterClientRequest' }),
  ),
  on('SessionAsked', [titles.keepAliveAsked, said.keepAliveAsked], ({ step }) =>
    sends(step, { type: 'KeepAliveRequest' }),
  ),
  on('SessionGranted', [titles.SessionGranted, said.SessionGranted], ({ fact }) => fact.session > 0),
  on('SessionGranted', [titles.noSessionId, said.noSessionId], ({ fact }) => fact.session === 0),
  on('SessionKept', [titles.SessionKept, said.SessionKept]),
  on('SessionLost', [titles.SessionLost, said.SessionLost], (told) => !isOpen(told)),
  on('SessionMissed', [titles.sessionMissed, said.sessionMissed], ({ fact }) => fact.errand === 'register'),
  on('SessionMissed', [titles.keepAliveMissed, said.keepAliveMissed], ({ fact }) => fact.errand !== 'register'),
  on('SessionOpened', [titles.SessionOpened]),
  ...(['SessionExpired', 'CopyFiltered', 'CommandExpired'] as const).map((type) =>
    on(type, [titles[type], said[type]]),
  ),
];

const CHANGES = [
  on('SnapshotDecided', [titles.SnapshotDecided], ({ is, n }) => n('index') <= is.lastApplied),
  on(
    'SnapshotTaken',
    [titles.SnapshotTaken, said.SnapshotTaken],
    ({ is, fact }) => (is.snapshot?.lastIndex ?? 0) >= fact.lastIndex,
  ),
  on('LogDiscarded', [titles.LogDiscarded, said.LogDiscarded], ({ is, n }) => is.log.baseIndex >= n('toIndex')),
  on(
    'SnapshotSendingStarted',
    [titles.SnapshotSendingStarted, said.SnapshotSendingStarted],
    ({ is }) => is.log.baseIndex > 0,
  ),
  ...(['SnapshotChunkReceived', 'SnapshotChunkAnswered', 'PartialSnapshotDropped', 'SnapshotIgnored'] as const).map(
    (type) => on(type, [titles[type], said[type]]),
  ),
  on(
    'SnapshotInstalled',
    [titles.SnapshotInstalled, said.SnapshotInstalled],
    ({ is, n }) => is.log.baseIndex === n('lastIndex'),
  ),
  on('SnapshotInstalled', [said.entriesKept], ({ is, n }) => is.log.lastIndex - is.log.baseIndex === n('count')),
  on('TransferStarted', [titles.TransferStarted, said.TransferStarted], ({ was }) => was.role === 'leader'),
  on('TargetCaughtUp', [titles.TargetCaughtUp, said.TargetCaughtUp], ({ step, n }) =>
    sends(step, { type: 'TimeoutNowRequest' }, n('to')),
  ),
  on('TransferAborted', [titles.TransferAborted]),
  ...(['timeout', 'replaced', 'ordered', 'targetRemoved'] as const).map((reason) =>
    on('TransferAborted', [said[reason]], ({ fact }) => fact.reason === reason),
  ),
  on('TransferDone', [titles.TransferDone, said.TransferDone], ({ step }) => wins(step)),
  on(
    'TimeoutNowIgnored',
    [titles.TimeoutNowIgnored, said.TimeoutNowIgnored],
    ({ step }) => !sends(step, { type: 'RequestVoteRequest' }),
  ),
  on(
    'ConfigurationAdopted',
    [titles.ConfigurationAdopted, said.ConfigurationAdopted],
    ({ is, n }) => is.configurationIndex >= n('index'),
  ),
  on('ConfigurationRestored', [titles.ConfigurationRestored, said.ConfigurationRestored]),
  on(
    'CatchUpStarted',
    [titles.CatchUpStarted, said.CatchUpStarted],
    ({ fact, sentence }) => readHosts(sentence, 'servers').join() === fact.servers.join(),
  ),
  on('CatchUpRoundEnded', [titles.CatchUpRoundEnded, said.CatchUpRoundEnded]),
  on('ChangeAnswered', [titles.ChangeAnswered], ({ fact, sentence }) => sentence.words['status'] === fact.status),
  on('ChangeAnswered', [said.OK], ({ fact, is }) => fact.status === 'OK' && is.commitIndex >= is.configurationIndex),
  on('ChangeAnswered', [said.NOT_LEADER], ({ is }) => is.role !== 'leader'),
  on('ChangeAnswered', [said.notLeaderButKnown], ({ is, n }) => is.leaderId === n('leader')),
  on('ChangeAnswered', [said.UNKNOWN], ({ was, is }) => was.role === 'leader' && is.role !== 'leader'),
  ...(['RETRY', 'REFUSED', 'TIMEOUT'] as const).map((status) =>
    on(
      'ChangeAnswered',
      [titles[status], said[status]],
      ({ fact, was, is }) => fact.status === status && was.configuration === is.configuration,
    ),
  ),
];

export const EVENT_CLAIMS: readonly Claim<EventTruth>[] = [NETWORK, HOSTS, ELECTIONS, LOGS, CLIENTS, CHANGES].flat(2);

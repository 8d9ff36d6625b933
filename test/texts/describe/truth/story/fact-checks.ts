import { isDeepStrictEqual } from 'node:util';
import type { Statement, StatementOf } from '#story/facts/types.ts';
import type { EntrySpan } from '#story/story-step.ts';
import type { History } from '../history.ts';
import { isServerStep, listEndedOperations, type ServerStep, type Step, wins } from '../step.ts';
import {
  agrees,
  countKnownCopies,
  findServer,
  gains,
  holds,
  isCommitted,
  isCut,
  isTrueObjection,
  isTrueOfSender,
  listErasedBySnapshot,
  loses,
  matches,
  receives,
  sends,
  wasKnownCommitted,
} from './evidence.ts';

type Check<Fact> = (fact: Fact, step: ServerStep, history: History) => boolean;

const hasEvent = ({ facts }: Step, members: object): boolean => facts.some((fact) => matches(fact, members));
const concerns = ({ facts }: Step, type: string, members: object): boolean =>
  facts.some((fact) => fact.type === type && 'envelope' in fact && matches(fact.envelope, members));
const countVotes = ({ is }: ServerStep): number =>
  is.role === 'candidate' ? is.configuration.voters.filter((id) => is.votesGranted.includes(id)).length : -1;
const countMajority = ({ is }: ServerStep): number => Math.floor(is.configuration.voters.length / 2) + 1;
const listServers = ({ hosts }: Step): number[] =>
  hosts.filter(({ state }) => state.kind === 'server').map(({ address }) => address);

const followsRaft = ({ spec }: History): boolean =>
  spec.broken.length === 0 && spec.rules === undefined && spec.code === undefined;

function isTrueSnapshotErasure(
  entries: EntrySpan,
  { leader, index }: NonNullable<StatementOf<'erases'>['snapshot']>,
  step: ServerStep,
  history: History,
): boolean {
  if (!receives(step, leader, { lastIndex: index }) || !holds(step.was, entries)) return false;
  const erased = listErasedBySnapshot(step, history);
  return !followsRaft(history) || (erased[0] === entries.first && erased.at(-1) === entries.last);
}

/** Each check is asked about every step of its fact. A new kind of fact does not compile without one. */
const CHECKS: { readonly [Kind in Statement['kind']]: Check<StatementOf<Kind>> } = {
  hostFault: ({ type }, step) =>
    hasEvent(step, { type }) && !(type === 'Crashed' && hasEvent(step, { type: 'CodeFailed' })),
  codeFails: ({ event }, step) => hasEvent(step, event) && step.after?.up === false,
  unwritten: ({ entries }, step) => loses(step, entries) && !holds(step.before?.disk ?? step.was, entries),
  losesData: ({ what }, step) => hasEvent(step, { type: what === 'payment' ? 'MessageLost' : 'Crashed' }),
  partition: ({ groups }, step) =>
    groups.every((group) =>
      group.every((from) => groups.flat().every((to) => from === to || isCut(step, from, to) !== group.includes(to))),
    ),
  healed: (_, step) => listServers(step).every((from) => listServers(step).every((to) => !isCut(step, from, to))),
  links: ({ change, from, others }, step) => {
    const cut = change.startsWith('cut');
    return others.every(
      (to) => isCut(step, from, to) === cut && (change.endsWith('OneWay') || isCut(step, to, from) === cut),
    );
  },
  linksChanged: ({ count }, step, { steps }) =>
    steps.filter(({ atUs, action }) => atUs === step.atUs && action?.do === 'setLink').length >= count,
  linkSpeed: ({ server }, { action }) => action?.do === 'setLink' && [action.from, action.to].includes(server),
  edited: ({ edits }, step) => edits.some((edit) => hasEvent(step, { edit })),
  event: ({ event }, step) => hasEvent(step, { type: event.type }),

  toldToTakeOver: ({ leader }, step) => receives(step, leader, { type: 'TimeoutNowRequest' }),
  campaigns: ({ term, isPreVote }, { was, is }) =>
    isPreVote
      ? is.role === 'pre-candidate' && is.currentTerm + 1 === term
      : was.currentTerm < term && is.currentTerm === term && is.role !== 'follower',
  votes: ({ candidate, isPreVote, isRepeated }, step) =>
    receives(step, candidate, { type: isPreVote ? 'PreVoteRequest' : 'RequestVoteRequest' }) &&
    agrees(step) &&
    (!isRepeated || step.was.votedFor === candidate),
  refuses: ({ candidate, isIgnored, objection }, step) =>
    receives(step, candidate) &&
    !agrees(step) &&
    sends(step, { voteGranted: false }) !== isIgnored &&
    isTrueObjection(objection, step),
  takesRole: ({ role, term }, { was, is }) =>
    matches(is, { role, currentTerm: term }) && !matches(was, { role, currentTerm: term }),
  tooFewVotes: ({ votes, needed }, step) =>
    countVotes(step) === votes && countMajority(step) === needed && votes < needed,
  splitVote: ({ term, needed }, step, { steps }) => {
    if (steps.slice(0, step.number).some(({ is }) => is?.role === 'leader' && is.currentTerm === term)) return false;
    const rivals = listServers(step).filter((id) =>
      matches(findServer(step, id), { role: 'candidate', currentTerm: term }),
    );
    // Only an action, such as a repair, can still bring a rival the votes.
    const next = steps
      .slice(step.number)
      .find(({ action, is }) => action !== null || (is?.role === 'leader' && is.currentTerm === term));
    return rivals.length > 1 && countMajority(step) === needed && next?.action !== null;
  },
  alreadyWon: ({ term, winner }, { number }, { steps }) =>
    steps.slice(0, number).some(({ was }) => was?.id === winner && was.role === 'leader' && was.currentTerm === term),
  decidingVote: ({ voter }, step) => wins(step) && receives(step, voter, { voteGranted: true }),
  wins: ({ term, lastTerm }, { was, is }) =>
    is.role === 'leader' &&
    is.currentTerm === term &&
    (was.role !== 'leader' || was.currentTerm !== term) &&
    was.log.lastTerm === lastTerm,
  stepsDown: ({ cause, term, sender }, step) => {
    const { was, is } = step;
    const causes = {
      newerTerm: was.currentTerm < term && receives(step, sender),
      outsider: was.currentTerm < term && receives(step, sender) && !was.configuration.voters.includes(sender ?? 0),
      noQuorum: step.received === null,
      removed: !is.configuration.voters.includes(is.id),
      other: true,
    };
    return was.role === 'leader' && is.role !== 'leader' && is.currentTerm === term && causes[cause];
  },
  follows: ({ leader, term, wasCandidate, refuser }, step, { spec }) =>
    matches(step.is, { role: 'follower', currentTerm: term }) &&
    (spec.code === undefined ? step.is.leaderId === leader : leader === null || receives(step, leader, { term })) &&
    (!wasCandidate || step.was.role === 'candidate') &&
    (refuser === null || receives(step, refuser, { voteGranted: false, term })),

  appends: ({ entries }, step) => gains(step, { ...entries, last: Math.min(entries.last, step.is.log.lastIndex) }),
  stores: ({ leader, entries, senderChange }, step, history) =>
    receives(step, leader) && gains(step, entries) && isTrueOfSender(senderChange, step, history),
  erases: ({ entries, replacement, snapshot, wasUncommitted }, step, history) =>
    (snapshot === null ? loses(step, entries) : isTrueSnapshotErasure(entries, snapshot, step, history)) &&
    (replacement === null || (receives(step, replacement.leader) && holds(step.is, replacement.entries))) &&
    !(wasUncommitted && wasKnownCommitted(history, step.number, entries.first, entries.log.termAt(entries.first))),
  acknowledgesCopy: ({ leader, entries: { log, last } }, step) =>
    receives(step, leader) && agrees(step) && step.was.log.termAt(last) === log.termAt(last),
  commits: ({ entries, inherited, count }, { was, is }, { spec }) => {
    // A leader may have another configuration afterwards, or have stepped down, and a broken rule may miscount.
    const isComparable =
      count !== null && is.configuration === was.configuration && is.role === 'leader' && spec.broken.length === 0;
    if (isComparable && countKnownCopies(is, entries.last) !== count.stored) return false;
    const last = spec.code === undefined ? is.commitIndex : Math.min(is.commitIndex, is.log.lastIndex);
    return was.commitIndex < (inherited ?? entries).first && last === entries.last && holds(is, entries);
  },
  withholdsCommit: ({ entries: { last }, stored, term, cause }, { is, number }, history) =>
    is.commitIndex < last &&
    is.log.termAt(last) === term &&
    (history.spec.broken.length > 0 || countKnownCopies(is, last) === stored) &&
    (cause === 'rule' || term < is.currentTerm) &&
    (cause !== 'oldTerm' ||
      history.spec.rules !== undefined ||
      history.spec.broken.length > 0 ||
      !wasKnownCommitted(history, number, last, term)) &&
    (cause !== 'cannotKnow' || isCommitted(history, number, last, is)),
  tooFewCopies: ({ entries: { last }, count, holders, olderTerm }, step) => {
    const { is } = step;
    const term = is.log.termAt(last);
    const logs = is.configuration.voters.flatMap((id) => findServer(step, id)?.log ?? []);
    const shown = logs.filter((log) => log.termAt(last) === term).length;
    const compacted = logs.filter((log) => log.baseIndex > last).length;
    return (
      is.commitIndex < last &&
      countKnownCopies(is, last) <= count.stored &&
      count.stored < countMajority(step) &&
      shown <= holders &&
      holders <= shown + compacted &&
      (olderTerm === null || (olderTerm === term && olderTerm < is.currentTerm))
    );
  },
  rejects: ({ leader, message, objection }, step) =>
    receives(step, leader, { type: message.type }) && !agrees(step) && isTrueObjection(objection, step),
  mismatches: ({ leader }, step) => receives(step, leader) && sends(step, { success: false }),
  receivesSnapshot: ({ leader }, step) => receives(step, leader, { type: 'InstallSnapshotRequest' }),
  installs: ({ leader, index }, step, history) =>
    receives(step, leader, { lastIndex: index }) &&
    step.is.log.baseIndex === index &&
    (!followsRaft(history) || listErasedBySnapshot(step, history).length === 0),
  takesSnapshot: ({ index }, { was, is }) => is.snapshot !== was.snapshot && is.snapshot?.lastIndex === index,
  discards: ({ index }, { was, is }) => was.log.baseIndex < index && is.log.baseIndex === index,
  restoresConfiguration: ({ configuration }, step) => hasEvent(step, { type: 'ConfigurationRestored', configuration }),

  receives: ({ from, message, manner }, step, history) => {
    const { steps } = history;
    if (step.received === null || !receives(step, from, { type: message.type })) return false;
    const { to, ordinal, sentStep } = step.received;
    const meanwhile = steps.slice(sentStep, step.number - 1);
    if (manner === 'repeated')
      return meanwhile.some((other) => concerns(other, 'MessageReceived', { from, to, ordinal }));
    if (manner === 'resent') {
      const isSame = (other: Step['sent'][number]) => other.to === to && isDeepStrictEqual(other.message, message);
      return steps.slice(0, sentStep - 1).some(({ before, sent }) => before?.address === from && sent.some(isSame));
    }
    if (manner === 'afterWin') return meanwhile.some((other) => isServerStep(other) && wins(other));
    if (manner === 'queued') return meanwhile.some(({ before }) => before?.address === to && before.paused);
    return manner === 'punctual' || manner === 'late' || manner === 'earlier' || isTrueOfSender(manner, step, history);
  },
  lost: ({ from, isReceiverDown }, step) =>
    concerns(step, 'MessageLost', { from }) && hasEvent(step, { reason: 'down' }) === isReceiverDown,
  replyLost: ({ to }, step) => concerns(step, 'MessageLost', { to }),
  delayed: ({ from }, step) => concerns(step, 'MessageHeld', { from }),
  leavesClientWaiting: ({ client, operations }, { hosts }) =>
    hosts.some(
      ({ address, state }) =>
        address === client &&
        state.kind === 'client' &&
        operations.every((operation) =>
          [...state.pending].some((call) => isDeepStrictEqual(call.operation, operation)),
        ),
    ),
  duplicated: ({ from }, step) => concerns(step, 'MessageDuplicated', { from }),
  shortened: ({ from }, step) => concerns(step, 'MessageShortened', { from }),
  snapshotCovers: ({ index }, { was }) => was.log.baseIndex === index,
  keeps: ({ entries }, { was, is }) => entries.first > is.log.baseIndex && holds(was, entries) && holds(is, entries),
  alreadyStores: ({ entries }, { was }) => was.log.termAt(entries.last) === entries.log.termAt(entries.last),
  countsReply: (_, { was, is }) => !isDeepStrictEqual(was, is),
  unaffected: (_, { was, is }) => was.currentTerm === is.currentTerm && was.log.lastIndex === is.log.lastIndex,

  sends: ({ server, operations, isRetry }, step) =>
    operations.some((operation) => sends(step, { operation }, server)) &&
    hasEvent(step, { type: 'OperationRetried' }) === isRetry,
  cannotSend: ({ cause }, step) =>
    !sends(step, { type: 'ClientRequest' }) &&
    (cause === 'noSession' ||
      !step.hosts.some(({ up, address }) => up && findServer(step, address)?.role === 'leader')),
  noLeaderForOrder: ({ order }, step) =>
    matches(step.action ?? {}, { order }) &&
    !step.hosts.some(({ up, address }) => up && findServer(step, address)?.role === 'leader'),
  receivesCommand: ({ client, operations }, step) =>
    operations.some((operation) => receives(step, client, { operation })),
  asksForSession: ({ client, server, isRenewal }, step) => {
    const type = isRenewal ? 'KeepAliveRequest' : 'RegisterClientRequest';
    return sends(step, { type }, server) || receives(step, client, { type });
  },
  turnsAway: ({ status, leader }, step) => sends(step, leader === null ? { status } : { status, leaderHint: leader }),
  askedForReadIndex: ({ follower }, step) => receives(step, follower, { type: 'ReadIndexRequest' }),
  confirmsLeader: ({ leader }, step) => receives(step, leader) && agrees(step),
  roundConfirmed: ({ leader, round, followers }, { number }, { steps }) =>
    followers.every((follower) =>
      steps.slice(0, number).some((step) => step.is?.id === leader && receives(step, follower, { round })),
    ),
  servesRead: ({ method }, step) =>
    method === 'forwarded'
      ? step.was.role !== 'leader' && (sends(step, { read: 'readIndex' }) || sends(step, { read: 'lease' }))
      : sends(step, { read: method }) && (method === 'local' || step.was.role === 'leader'),
  answers: ({ client }, step) => sends(step, {}, client),
  finishes: ({ operations, outcome, reason, result, sent }, step) =>
    (sent === undefined || listEndedOperations(step).some(({ startedAtUs }) => startedAtUs === sent.atUs)) &&
    (reason !== 'timeout' || step.received === null) &&
    listEndedOperations(step).some((ended) =>
      operations.some((operation) => matches(ended, { operation, outcome, reason, result: result ?? ended.result })),
    ),

  losesInCrash: ({ entries }, step) => loses(step, entries),
  acceptsHeartbeat: ({ leader }, step) => receives(step, leader) && agrees(step),
  forgetsVote: ({ term }, { was, is }) => was.votedFor !== null && matches(is, { votedFor: null, currentTerm: term }),
  movesCommitIndex: ({ before, index }, { was, is }) => was.commitIndex === before && is.commitIndex === index,
  acknowledges: ({ index }, step) => sends(step, { matchIndex: index }),
  movesMatchIndex: ({ follower, index }, { is }) => is.role === 'leader' && is.matchIndex[follower] === index,
  answersEarly: ({ client }, step) => sends(step, { status: 'ok' }, client),
};

/** A statement about a server throws if no server takes the step. */
export function isTrueFact(fact: Statement, step: Step, history: History): boolean {
  return (CHECKS[fact.kind] as Check<Statement>)(fact, step as ServerStep, history);
}

import type { VoteCount } from '#raft/rules/basic.ts';
import type { Texts } from '../../texts.ts';
import { describeConfiguration, describeLogCommand, describeServerOrder } from '../phrases.ts';
import { formatDurationMs, toTemplateValues } from '../template-values.ts';
import { chooseEventText, type EventDescriberMap, formatHostList, formatListWithAnd } from './event-context.ts';
import { formatCommandResult, formatIndexRange } from './message.ts';

/** Formats the numbers that an election rule was given, as "2 of 5" or "2 of 3 old and 1 of 3 new". */
function formatVoteCount({ votes, voters, oldVotes = 0, oldVoters }: VoteCount, texts: Texts): string {
  const { counts } = texts.table;
  if (oldVoters === undefined) return counts.all(votes, voters);
  return formatListWithAnd([counts.old(oldVotes, oldVoters), counts.new(votes, voters)], texts);
}

/** Describers for the events of elections and log replication. */
export const raftEventDescribers = {
  RoleChanged: ({ from, to, term, edge }, { texts, isFiredByHand = false }) => {
    const values = { term, nextTerm: term + 1, role: texts.roleNames[from] };
    if (to === 'pre-candidate') {
      const sentence = edge === 'timesOut' ? 'asksForPreVotes' : 'asksForPreVotesAgain';
      return chooseEventText('asksForPreVotes', values, isFiredByHand ? 'asksForPreVotesByHand' : sentence);
    }

    if (edge === 'stepsDown') return chooseEventText('deposed', values);
    if (edge === 'discoversNewTerm') return chooseEventText(from === 'leader' ? 'deposed' : edge, values, edge);
    if (edge === 'wins' || edge === 'discoversLeader') return chooseEventText(edge, values);
    return chooseEventText('timesOut', values, isFiredByHand ? 'timesOutByHand' : edge);
  },
  VoteDecided: (fact, { name }) =>
    chooseEventText(fact.granted ? 'voteGranted' : 'voteRefused', toTemplateValues(fact, name)),
  VoteCounted: (fact, { self, name, texts }) => {
    const share = formatVoteCount(fact.decision.values, texts);
    const counted = fact.voter === self ? 'ownVoteCounted' : 'voteCounted';
    return chooseEventText(fact.granted ? counted : 'refusalCounted', { ...toTemplateValues(fact, name), share });
  },
  PreVoteDecided: (fact, { name }) =>
    chooseEventText(fact.granted ? 'preVoteGranted' : 'preVoteRefused', toTemplateValues(fact, name)),
  PreVoteCounted: (fact, { self, name, texts }) => {
    const { preVotes: votes, oldPreVotes: oldVotes = 0, ...voters } = fact.decision.values;
    const share = formatVoteCount({ ...voters, votes, oldVotes }, texts);
    const counted = fact.voter === self ? 'ownPreVoteCounted' : 'preVoteCounted';
    return chooseEventText(fact.granted ? counted : 'preVoteRefusalCounted', {
      ...toTemplateValues(fact, name),
      share,
    });
  },

  ConsistencyChecked: ({ leader, matched, decision }, { name, received }) => {
    const values = { leader: name(leader), prevLogIndex: decision.values.prevLogIndex };
    if (!matched) return chooseEventText('logsDiffer', values);

    if (received?.type === 'AppendEntriesRequest' && received.entries.count > 0) {
      const lastIndex = values.prevLogIndex + received.entries.count;
      return chooseEventText('logsMatch', { ...values, lastIndex }, 'logsMatchWithEntries');
    }
    return chooseEventText('logsMatch', values, values.prevLogIndex === 0 ? 'hearsFromLeader' : 'logsMatch');
  },
  LogTruncated: ({ fromIndex, removed: { length }, decision }, { texts, stepFacts = [] }) => {
    const { existingTerm, newTerm } = decision.values;
    const indexes = formatIndexRange(fromIndex, fromIndex + length - 1, texts);
    // Against Raft, a follower may remove entries that the request then brings back.
    const appended = stepFacts.find((fact) => fact.type === 'EntriesAppended');
    if (newTerm === existingTerm && appended?.firstIndex === fromIndex) {
      const last = fromIndex + Math.min(appended.count, length) - 1;
      return chooseEventText('entriesRewritten', { indexes, appended: formatIndexRange(fromIndex, last, texts) });
    }
    return chooseEventText('LogTruncated', { indexes, fromIndex, count: length, existingTerm, newTerm: newTerm ?? 0 });
  },
  EntriesAppended: ({ firstIndex, count }, { texts }) =>
    chooseEventText('EntriesAppended', { indexes: formatIndexRange(firstIndex, firstIndex + count - 1, texts) }),
  CommitDecided: ({ from, to, decision }, { texts }) => {
    if (from === to) {
      const index = decision.rule === 'commitRule' ? decision.values.index : decision.values.leaderCommit;
      return chooseEventText('notCommitted', { index });
    }
    if (to < from) return chooseEventText('commitTakenBack', { from, to });
    const values = { indexes: formatIndexRange(from + 1, to, texts), count: to - from, to };
    return chooseEventText(decision.rule === 'commitRule' ? 'committed' : 'commitLearnt', values);
  },
  Applied: ({ index, command, result }, context) => {
    if (command.kind === 'noop') return chooseEventText('Applied', { index }, 'appliedNoop');
    const values = {
      index,
      command: describeLogCommand(command, context),
      result: formatCommandResult(result, context.texts),
    };
    return chooseEventText('Applied', values, command.kind === 'configuration' ? 'appliedConfiguration' : 'Applied');
  },

  BatchSent: ({ follower, firstIndex, count }, { name, texts }) =>
    chooseEventText('BatchSent', {
      follower: name(follower),
      indexes: formatIndexRange(firstIndex, firstIndex + count - 1, texts),
    }),
  StaleRejectionIgnored: ({ from, decision }, { name }) => {
    const { prevLogIndex } = decision.values;
    const checkedIndex = decision.rule === 'rejectionRule' ? decision.values.nextIndex - 1 : prevLogIndex;
    const values = { from: name(from), prevLogIndex, checkedIndex };
    if (checkedIndex !== prevLogIndex) return chooseEventText('StaleRejectionIgnored', values);

    // This need not be an old reply: the follower may have lost its disk since it acknowledged the entry.
    return chooseEventText('StaleRejectionIgnored', values, 'confirmedEntryRejected');
  },
  FlowChanged: ({ follower, to }, { name }) =>
    chooseEventText(to === 'replicate' ? 'replicates' : 'probes', { follower: name(follower) }),
  CommandRefused: ({ leaderHint, decision }, { name }) => {
    if (decision.rule === 'transferPauseRule') return chooseEventText('CommandRefused', {}, 'refusedInTransfer');
    return leaderHint === null
      ? chooseEventText('CommandRefused', {}, 'refusedWithoutLeader')
      : chooseEventText('CommandRefused', { leader: name(leaderHint) }, 'refusedByFollower');
  },
  OrderRefused: ({ order }, context) => chooseEventText('OrderRefused', { order: describeServerOrder(order, context) }),

  TransferAborted: ({ to, reason }, { name }) => chooseEventText('TransferAborted', { to: name(to) }, reason),

  ConfigurationAdopted: ({ index, configuration }, context) =>
    chooseEventText('ConfigurationAdopted', { index, configuration: describeConfiguration(configuration, context) }),
  ConfigurationRestored: ({ configuration }, context) =>
    chooseEventText('ConfigurationRestored', { configuration: describeConfiguration(configuration, context) }),
  CatchUpStarted: ({ servers, endIndex }, context) =>
    chooseEventText('CatchUpStarted', { servers: formatHostList(servers, context), endIndex }),
  CatchUpRoundEnded: ({ round, tookUs, decision }) =>
    chooseEventText('CatchUpRoundEnded', {
      round,
      rounds: decision.values.rounds,
      duration: formatDurationMs(tookUs),
    }),
  ChangeAnswered: ({ status, leaderHint }, { name }) => {
    if (status === 'RETRY' || status === 'REFUSED' || status === 'TIMEOUT') return chooseEventText(status, {});
    if (status === 'NOT_LEADER' && leaderHint !== null)
      return chooseEventText('ChangeAnswered', { status, leader: name(leaderHint) }, 'notLeaderButKnown');
    return chooseEventText('ChangeAnswered', { status }, status);
  },

  SnapshotInstalled: ({ lastIndex, retained }) =>
    retained === 0
      ? chooseEventText('SnapshotInstalled', { lastIndex })
      : chooseEventText('SnapshotInstalled', { lastIndex, count: retained }, 'entriesKept'),
} satisfies EventDescriberMap;

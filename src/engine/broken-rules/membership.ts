import { stepDownIfRemoved } from '#raft/extensions/membership.ts';
import { latestConfiguration } from '#raft/log.ts';
import { rules } from '#raft/rules.ts';
import type { BrokenRule, Electorate } from './broken-rule.ts';

const NO_EXTRA_VOTERS: Electorate['others'] = [];

/** Configurations and membership changes. */
export const BROKEN_MEMBERSHIP_RULES = {
  /** A server uses a configuration only when it is committed. */
  useCommittedConfiguration: {
    breaks: 'latestConfiguration',
    falls: ['onlyVotersCount', 'majorityElects', 'leaderCompleteness'],
    replaces: () => ({
      configurationOf: ({ configuration, configurationIndex, commitIndex, log, baseConfiguration }) =>
        configurationIndex <= commitIndex
          ? configuration
          : latestConfiguration(log, commitIndex, baseConfiguration).configuration,
    }),
  },

  /** While the configuration is joint, a majority of the new voters decides alone. */
  jointDecidesAlone: {
    breaks: 'jointConsensus',
    falls: ['majorityElects', 'onlyVotersCount', 'leaderCompleteness'],
    counts: (configuration) => ({ configuration: { ...configuration, old: null }, others: NO_EXTRA_VOTERS }),
  },

  /** A candidate forgets its own vote in the old half of a joint configuration. It may never win. */
  forgetOwnOldVote: {
    breaks: 'jointConsensus',
    decides: {
      electionRule: (v, { server }, wins) => {
        const isOld = server.configuration.old?.includes(server.id) ?? false;
        const hasOwn = server.role === 'candidate' && server.votesGranted.includes(server.id);
        return wins && (!isOld || !hasOwn || rules.electionRule({ ...v, oldVotes: (v.oldVotes ?? 0) - 1 }));
      },
    },
  },

  /** Learners count toward a majority. */
  countLearners: {
    breaks: 'learners',
    falls: ['onlyVotersCount', 'leaderCompleteness'],
    counts: (configuration) => ({ configuration, others: configuration.learners }),
  },

  /** A leader or candidate counts itself although it is not a voter. */
  leaderCountsItself: {
    breaks: 'removedServerElectionRule',
    falls: ['onlyVotersCount'],
    counts: (configuration, self) => ({ configuration, others: [self] }),
  },

  /** The voters change in one step, without a joint configuration. */
  directSwitch: {
    breaks: 'jointConsensus',
    falls: ['oneChangeAtATime', 'majoritiesOverlap', 'electionSafety'],
    decides: { configurationChangeRule: (v, _, isAllowed) => isAllowed || (v.changes && v.single) },
    around: (step) => (server, input, config) =>
      step(server, input, config.membership === 'joint' ? { ...config, membership: 'single' } : config),
  },

  /** A leader changes the configuration before the last change is committed. */
  stackChanges: {
    breaks: 'oneChangeAtATimeRule',
    falls: ['oneChangeAtATime'],
    decides: { oneChangeAtATimeRule: () => false },
  },

  /** A new leader that finds a joint configuration leaves it at once, committed or not. */
  leaveJointEarly: {
    breaks: 'finishJointChange',
    falls: ['oneChangeAtATime'],
    replaces: (raft) => ({
      appendFirstEntry: (turn) => {
        const { configuration } = turn.server;
        if (configuration.old === null) raft.appendFirstEntry(turn);
        else turn.protocol.appendConfiguration(turn, { ...configuration, old: null });
      },
    }),
  },

  /** A server keeps using a configuration whose entry was removed from its log. */
  forgetFallback: {
    breaks: 'previousConfiguration',
    falls: ['onlyVotersCount'],
    replaces: () => ({ configurationBefore: () => null }),
  },

  /**
   * A removed leader steps down as soon as it has appended C_new. There may be no server left that can commit the
   * change.
   */
  stepDownOnAppend: {
    breaks: 'removedLeaderRule',
    decides: { removedLeaderRule: (v) => !v.isVoter },
    replaces: (raft) => ({
      appendConfiguration: (turn, configuration) => {
        raft.appendConfiguration(turn, configuration);
        stepDownIfRemoved(turn);
      },
    }),
  },

  /**
   * A removed leader steps down without telling the others that C_new is committed. This causes an extra election
   * (openraft 598).
   */
  leaveWithoutAWord: {
    breaks: 'removedLeaderRule',
    recovers: true,
    replaces: () => ({ sendLastHeartbeat: () => undefined }),
  },
} as const satisfies { readonly [name: string]: BrokenRule };

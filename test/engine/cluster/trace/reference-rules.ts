import type { RuleId, RuleValue } from '#raft/rules.ts';

/**
 * An independent implementation of every decision rule, written from docs/reference/raft.md and using only the recorded
 * values. It shares no code with the engine, and both must decide the same.
 */

type Values = { readonly [name: string]: RuleValue };

class ValueReader {
  private readonly values: Values;

  constructor(values: Values) {
    this.values = values;
  }

  /** Returns a required number. */
  n(name: string): number {
    const value = this.values[name];
    if (typeof value !== 'number') throw new Error(`no number ${name}`);
    return value;
  }

  is(name: string): boolean {
    const value = this.values[name];
    if (typeof value !== 'boolean') throw new Error(`no flag ${name}`);
    return value;
  }

  /** Returns a nullable number. */
  maybe(name: string): number | null {
    const value = this.values[name];
    if (value !== null && typeof value !== 'number') throw new Error(`no number or none ${name}`);
    return value;
  }

  has(name: string): boolean {
    return this.values[name] !== undefined;
  }
}

/** Returns whether there is a majority, in both halves of a joint configuration. */
function hasMajority(v: ValueReader, count: string, all: string, oldCount: string, oldAll: string): boolean {
  if (2 * v.n(count) <= v.n(all)) return false;
  return !v.has(oldAll) || 2 * v.n(oldCount) > v.n(oldAll);
}

function voteIsFree(v: ValueReader): boolean {
  const given = v.maybe('votedFor');
  return given === null || given === v.n('candidateId');
}

function logIsUpToDate(v: ValueReader): boolean {
  const newer = v.n('candidateLastLogTerm') - v.n('lastLogTerm');
  return newer === 0 ? v.n('candidateLastLogIndex') >= v.n('lastLogIndex') : newer > 0;
}

function isSmallStep(v: ValueReader): boolean {
  return v.is('joint') || (v.is('single') && v.n('differing') < 2);
}

const REFERENCE_RULES: { readonly [R in RuleId]: (v: ValueReader) => boolean } = {
  completedWriteRule: (v) => {
    if (v.maybe('termThere') !== v.n('lastTerm')) return false;
    const from = v.maybe('replacedFrom');
    return from === null || v.n('lastIndex') < from || v.n('writeTerm') >= v.n('replacedInTerm');
  },
  newerTermRule: (v) => v.n('currentTerm') < v.n('messageTerm'),
  staleRequestRule: (v) => v.n('currentTerm') > v.n('requestTerm'),
  staleResponseRule: (v) => !(v.is('roleExpected') && v.n('responseTerm') >= v.n('currentTerm')),
  currentLeaderRule: (v) => v.is('isCandidate') && v.n('leaderTerm') === v.n('currentTerm'),
  electionTimeoutRule: (v) => v.is('isVoter') && !v.is('isLeader'),
  voteRule: (v) => v.n('requestTerm') === v.n('currentTerm') && voteIsFree(v) && logIsUpToDate(v),
  electionRule: (v) => hasMajority(v, 'votes', 'voters', 'oldVotes', 'oldVoters'),
  logMatchingCheck: (v) => v.n('prevLogIndex') === 0 || v.maybe('termAtPrevLogIndex') === v.n('prevLogTerm'),
  conflictRule: (v) => v.n('existingTerm') !== (v.maybe('newTerm') ?? v.n('existingTerm')),
  followerCommitRule: (v) => v.n('leaderCommit') > v.n('commitIndex') && v.n('lastNewIndex') > v.n('commitIndex'),
  matchIndexRule: (v) => v.n('matchIndex') < v.n('acknowledgedIndex'),
  rejectionRule: (v) => v.n('prevLogIndex') + 1 === v.n('nextIndex') && v.n('matchIndex') < v.n('prevLogIndex'),
  pipelineRollbackRule: (v) => v.n('matchIndex') < v.n('prevLogIndex'),
  pipelineWindowRule: (v) => v.n('maxInFlight') > v.n('underWay'),
  commitRule: (v) =>
    v.n('entryTerm') === v.n('currentTerm') &&
    v.n('index') > v.n('commitIndex') &&
    hasMajority(v, 'stored', 'voters', 'oldStored', 'oldVoters'),
  checkQuorumRule: (v) => v.n('electionTimeoutUs') <= v.n('sinceContactUs'),
  preVoteMajorityRule: (v) => hasMajority(v, 'preVotes', 'voters', 'oldPreVotes', 'oldVoters'),
  preVoteRule: (v) => {
    const since = v.maybe('sinceContactUs');
    if (since !== null && since < v.n('electionTimeoutUs')) return false;
    const ahead = v.n('requestTerm') - v.n('currentTerm');
    return logIsUpToDate(v) && (ahead > 0 || (ahead === 0 && voteIsFree(v)));
  },
  emptiedServerRule: (v) => v.maybe('votesAfter') !== null && v.n('requestTerm') > v.n('votesAfter'),
  stickinessRule: (v) => v.n('requestTerm') >= v.n('currentTerm') && v.n('electionTimeoutUs') > v.n('sinceContactUs'),
  transferReadyRule: (v) => v.n('lastLogIndex') <= v.n('matchIndex'),
  transferTimeoutRule: (v) => v.n('electionTimeoutUs') <= v.n('sinceStartUs'),
  transferTargetRule: (v) =>
    ['enabled', 'isLeader', 'targetIsVoter'].every((name) => v.is(name)) && !v.is('targetIsSelf'),
  timeoutNowRule: (v) => !v.is('isLeader') && v.is('isVoter'),
  staleTimeoutNowRule: (v) =>
    v.n('currentTerm') > v.n('requestTerm') ||
    (v.n('lastLogIndex') !== v.n('leaderLastLogIndex') && !v.has('hasLeftovers')),
  transferPauseRule: (v) => v.maybe('transferTo') !== null,
  configurationChangeRule: (v) => v.is('changes') && isSmallStep(v),
  oneChangeAtATimeRule: (v) => v.is('isJoint') || v.is('catchingUp') || v.n('commitIndex') < v.n('configurationIndex'),
  commitBeforeChangeRule: (v) => v.n('currentTerm') !== v.n('committedTerm'),
  catchUpRule: (v) => {
    const limit = v.n('electionTimeoutUs');
    return v.n('sinceProgressUs') >= limit || (v.n('tookUs') >= limit && v.n('round') >= v.n('rounds'));
  },
  removedLeaderRule: (v) => v.n('commitIndex') >= v.n('configurationIndex') && !v.is('isVoter'),
  removedServerElectionRule: (v) => v.n('commitIndex') < v.n('configurationIndex') && v.is('wasVoter'),
  snapshotRule: (v) => v.n('snapshotIndex') < v.n('lastApplied'),
  snapshotSizeRule: (v) => {
    const enough = v.n('snapshotEntries');
    return enough !== 0 && v.n('applied') >= enough && v.n('applied') >= v.n('snapshotFactor') * v.n('previousSize');
  },
  snapshotNeededRule: (v) => v.n('discardedTo') >= v.n('nextIndex'),
  snapshotChunkRule: (v) => v.n('received') === v.n('offset'),
  oldSnapshotRule: (v) => v.n('commitIndex') < v.n('lastIndex'),
  retainedEntriesRule: (v) => v.maybe('termAtLastIndex') === v.n('lastTerm'),
  leaderOnlyRule: (v) => !v.is('isLeader'),
  sessionRule: (v) => v.is('sessionOpen') && v.n('firstKept') <= v.n('sequence'),
  duplicateCommandRule: (v) => v.maybe('copyAt') !== null,
  sessionExpiryRule: (v) => {
    const tooMany = v.n('sessionLimit') !== 0 && v.n('sessions') > v.n('sessionLimit');
    return tooMany || (v.n('sessionTimeoutUs') !== 0 && v.n('idleUs') > v.n('sessionTimeoutUs'));
  },
  readIndexRule: (v) =>
    v.n('termAtCommitIndex') === v.n('currentTerm') &&
    v.n('round') <= v.n('confirmedRound') &&
    v.n('readIndex') <= v.n('lastApplied'),
  followerReadRule: (v) => v.n('lastApplied') >= Math.max(v.n('readIndex'), v.n('minIndex')),
  leaseRule: (v) =>
    v.n('termAtCommitIndex') === v.n('currentTerm') &&
    v.n('leaseUntilUs') !== 0 &&
    v.n('leaseUntilUs') > v.n('localUs') &&
    !v.is('mayBeReplaced'),
  monotonicReadRule: (v) => v.n('minIndex') <= v.n('lastApplied'),
};

/** Evaluates the reference implementation of a rule on these values. */
export function evaluateReferenceRule(rule: RuleId, values: Values): boolean {
  return REFERENCE_RULES[rule](new ValueReader(values));
}

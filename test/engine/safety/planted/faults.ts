import type { InvariantName } from '#engine/safety/invariants.ts';
import type { Operation } from '#raft/command.ts';
import { jointChanges, singleChanges } from '../../../raft/extensions/membership-support.ts';
import { set } from '../../../raft/support.ts';
import { CLIENT, type ClusterOptions } from '../../../raft/test-cluster.ts';
import type { ScriptedCluster } from './scripted-cluster.ts';

export interface PlantedFault {
  readonly name: string;
  readonly options?: ClusterOptions;
  /** Starts with S1 as the leader of term 1, two commands applied on every server, and no message in flight. */
  readonly plant: (cluster: ScriptedCluster) => unknown;
}

const READ_X: Operation = { kind: 'get', key: 'x' };
const READ_Y: Operation = { kind: 'get', key: 'y' };

const overwrittenEntry: PlantedFault = {
  name: 'a leader overwrites its last entry',
  options: { brokenRules: { leaderOverwrites: true } },
  plant: (cluster) => cluster.command(1, set('x', 3)).command(1, set('x', 4)),
};

const staleLeader: PlantedFault = {
  name: 'a server without the last committed entry is elected',
  plant: (cluster) => cluster.commit(1, [2], set('x', 3)).electByForce(3, 2),
};

const heartbeatTakenForCopy: PlantedFault = {
  name: 'the response to a heartbeat is taken to acknowledge a later entry',
  options: { brokenRules: { matchWholeLog: true } },
  plant: (cluster) => cluster.heartbeat(1).deliver(1, 2).command(1).deliver(2, 1),
};

/** With instant disks and snapshots, the entry is appended, committed and compacted in a single step. */
const switchToLeaderAlone: PlantedFault = {
  name: 'the leader becomes the only one of three voters without a joint configuration',
  options: { raft: jointChanges, brokenRules: { directSwitch: true } },
  plant: (cluster) => cluster.change(1, { kind: 'setVoters', voters: [1] }),
};

function commitTwiceAtOneIndex(first: Operation, second: Operation): PlantedFault['plant'] {
  return (cluster) => cluster.commit(1, [2], first).electByForce(3, 2).commit(3, [2], second);
}

/** For each invariant, faults that violate it. */
export const PLANTED_FAULTS: Record<InvariantName, readonly [PlantedFault, ...PlantedFault[]]> = {
  electionSafety: [
    {
      name: 'a server votes for two candidates',
      options: { brokenRules: { voteTwice: true } },
      plant: (cluster) => cluster.timeOut(2).timeOut(3).exchange(2, 1).exchange(3, 1),
    },
  ],

  leaderAppendOnly: [overwrittenEntry],

  logMatching: [overwrittenEntry],

  leaderCompleteness: [staleLeader],

  stateMachineSafety: [
    { name: 'two leaders commit different writes', plant: commitTwiceAtOneIndex(set('x', 3), set('x', 4)) },
    // The snapshots are equal, so only the entries themselves show the violation.
    { name: 'two leaders commit different reads', plant: commitTwiceAtOneIndex(READ_X, READ_Y) },
  ],

  committedIsDurable: [heartbeatTakenForCopy],

  termsAndVotes: [
    {
      name: 'a restart forgets the vote',
      options: { brokenRules: { forgetVoteOnRestart: true } },
      plant: (cluster) => cluster.reboot(2),
    },
  ],

  commitIndexOrder: [
    {
      name: 'a delayed heartbeat lowers commitIndex',
      options: { brokenRules: { commitGoesBack: true } },
      plant: (cluster) =>
        cluster.heartbeat(1).commit(1, [3], set('x', 3)).heartbeat(1).deliverLatest(1, 2).deliver(1, 2),
    },
  ],

  logTermsOrder: [
    {
      name: 'an entry of an old term follows one of a newer term',
      plant: (cluster) =>
        cluster
          .elect(2, 3)
          .commit(2, [3], set('x', 3))
          .edit(2, { field: 'log', index: 4, value: { term: 1, command: { kind: 'noop' } } }),
    },
  ],

  matchIndexIsTrue: [
    heartbeatTakenForCopy,
    {
      name: 'matchIndex names an old entry that the follower lacks',
      plant: (cluster) =>
        cluster
          .commit(1, [2], set('x', 3))
          .commit(1, [2], set('x', 4))
          .edit(1, { field: 'nextIndex', of: 3, value: 4 })
          .edit(1, { field: 'matchIndex', of: 3, value: 3 }),
    },
  ],

  majorityElects: [
    {
      name: 'a duplicated vote counts twice',
      options: { servers: 5, brokenRules: { countRepeatedVotes: true } },
      plant: (cluster) => cluster.timeOut(2).deliver(2, 3).duplicate(3, 2).deliver(3, 2).deliver(3, 2),
    },
  ],

  commitOwnTerm: [
    {
      name: "a leader counts the copies of its predecessor's entry",
      options: { brokenRules: { commitOldTerm: true } },
      plant: (cluster) => cluster.command(1).deliver(1, 2).dropAll().elect(2, 3).settle(2, 3),
    },
  ],

  oneChangeAtATime: [
    {
      name: 'a second change begins before the first is committed',
      options: { servers: 5, raft: singleChanges, brokenRules: { stackChanges: true } },
      plant: (cluster) =>
        cluster.change(1, { kind: 'removeServer', server: 5 }).change(1, { kind: 'removeServer', server: 4 }),
    },
    switchToLeaderAlone,
  ],

  majoritiesOverlap: [
    {
      name: 'three of five voters are removed without a joint configuration',
      options: { servers: 5, raft: jointChanges, brokenRules: { directSwitch: true } },
      plant: (cluster) => cluster.change(1, { kind: 'setVoters', voters: [1, 2] }),
    },
    switchToLeaderAlone,
  ],

  exactlyOnce: [
    {
      name: 'both copies of a duplicated command run',
      options: { raft: { sessions: 'sessions' }, brokenRules: { filterWhenProposed: true } },
      plant: (cluster) =>
        cluster.ask(1, { kind: 'add', key: 'x', amount: 1 }).duplicate(CLIENT, 1).settle(CLIENT, 1, 2),
    },
  ],

  durableBeforeReply: [
    {
      name: 'a follower acknowledges an entry that it lacks',
      options: { brokenRules: { trustHeartbeats: true } },
      plant: (cluster) => cluster.commit(1, [2], set('x', 3)).dropAll().elect(2, 1).deliverLatest(2, 3),
    },
  ],

  acknowledgedStays: [staleLeader],

  onlyVotersCount: [
    {
      name: "a learner's copy completes the majority",
      options: { servers: 4, configuration: [1, 2, 3], raft: singleChanges, brokenRules: { countLearners: true } },
      plant: (cluster) =>
        cluster.change(1, { kind: 'addLearner', server: 4 }).settle(1, 2, 3, 4).commit(1, [4], set('x', 3)),
    },
  ],

  committedStays: [
    {
      // Raising commitIndex by an edit applies nothing, so no snapshot takes the entry out of the log.
      name: 'a committed entry is replaced',
      plant: (cluster) =>
        cluster
          .command(1)
          .deliver(1, 2)
          .edit(2, { field: 'commitIndex', value: 3 })
          .edit(2, { field: 'log', index: 3, value: { term: 1, command: { kind: 'noop' } } }),
    },
  ],

  linearizability: [
    {
      name: 'a deposed leader answers a read',
      options: { brokenRules: { answerBeforeRound: true } },
      plant: (cluster) => cluster.elect(2, 3).commit(2, [3], set('x', 3)).read(1, 'readIndex').settle(CLIENT, 1),
    },
    {
      name: 'a read through the log returns a value that nobody wrote',
      plant: (cluster) => cluster.edit(1, { field: 'contents', key: 'x', value: 99 }).commit(1, [2], READ_X),
    },
  ],
};

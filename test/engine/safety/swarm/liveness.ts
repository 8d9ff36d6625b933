import { listRaftStates } from '#engine/cluster/hosts.ts';
import { findCurrentLeader } from '#engine/cluster/leader.ts';
import type { Operation } from '#raft/command.ts';
import { type ConfigurationChange, membersOf, type ServerId } from '#raft/configuration.ts';
import type { Leader } from '#raft/server.ts';
import { CLIENT, Outage } from './outage.ts';

/**
 * Liveness with faults that stay: a majority alone must serve every kind of request. docs/reference/limits.md lists the
 * preconditions under which Raft promises that.
 */

/** The time for each goal, in multiples of the longest election timeout. */
export const GOAL_LIMIT_IN_TIMEOUTS = 100;

interface Goal {
  /** Makes the request. It is repeated after each election timeout, as a client or an administrator would. */
  request?(leader: Leader): void;
  isReached(leader: Leader): boolean;
}

/** Returns null if the goal does not apply to this cluster. */
type CreateGoal = (outage: Outage, leader: Leader) => Goal | null;

const READ: Operation = { kind: 'get', key: 'x' };
const WRITE: Operation = { kind: 'set', key: 'x', value: 1 };

/** In the order in which they are tried. A new leader would hide one that is stuck, so the transfer comes late. */
const GOALS: Record<string, CreateGoal> = {
  'answer the waiting reads': (outage) => ({
    request: (leader) => writeIfNoOpIsMissing(outage, leader),
    isReached: ({ reads }) => reads.length === 0,
  }),
  'read at the leader': (outage) => serve(outage, READ, ({ id }) => id),
  write: (outage) => serve(outage, WRITE, ({ id }) => id),
  'read at a follower': readAtFollower,
  'change the membership': changeMembership,
  'read after the change': (outage) =>
    outage.spec.raft.membership === 'off' ? null : serve(outage, READ, ({ id }) => id),
  'transfer the leadership': transferLeadership,
  'update all members': updateMembers,
};

export const GOAL_NAMES = Object.keys(GOALS);

export interface LivenessResult {
  /** How many election timeouts each goal took, of those that apply and were reached. */
  readonly timeoutsByGoal: ReadonlyMap<string, number>;
  /** The first missed goal or violated invariant, or null. */
  readonly failure: string | null;
}

export function checkLiveness(seed: number): LivenessResult {
  const outage = new Outage(seed);
  const timeoutsByGoal = new Map<string, number>();

  let reached = pursue(outage, { isReached: () => true });
  if (reached === null) return { timeoutsByGoal, failure: describeFailure(outage, 'elect a leader') };

  for (const [name, createGoal] of Object.entries(GOALS)) {
    const goal = createGoal(outage, reached.leader);
    if (goal === null) continue;

    reached = pursue(outage, goal);
    if (reached === null) return { timeoutsByGoal, failure: describeFailure(outage, name) };
    timeoutsByGoal.set(name, reached.timeouts);
  }

  const [violation] = outage.violations;
  return { timeoutsByGoal, failure: violation === undefined ? null : JSON.stringify(violation) };
}

/** Returns null if the time runs out. */
function pursue(outage: Outage, goal: Goal): { leader: Leader; timeouts: number } | null {
  for (let timeouts = 0; timeouts <= GOAL_LIMIT_IN_TIMEOUTS; timeouts++) {
    const leader = findCurrentLeader({ hosts: outage.repaired.map((id) => outage.run.host(id)) })?.raft;
    if (leader !== undefined) {
      if (goal.isReached(leader)) return { leader, timeouts };
      goal.request?.(leader);
    }
    outage.wait();
  }
  return null;
}

function getClient({ run }: Outage) {
  const { state } = run.host(CLIENT);
  if (state.kind !== 'client') throw new Error('every random cluster has a client');
  return state;
}

function isClientIdle(outage: Outage): boolean {
  const { pending, queued } = getClient(outage);
  return [...pending, ...queued].length === 0;
}

/** Reads, membership changes and older entries wait until the leader has committed an entry of its own term. */
function writeIfNoOpIsMissing(outage: Outage, leader: Leader): void {
  const needsEntry = !outage.spec.raft.noOpOnElection && leader.log.lastTerm < leader.currentTerm;
  if (needsEntry && isClientIdle(outage)) outage.submit(WRITE, leader.id);
}

function serve(outage: Outage, operation: Operation, chooseServer: (leader: Leader) => ServerId): Goal {
  const requests = new Set<number>();
  return {
    request(leader) {
      writeIfNoOpIsMissing(outage, leader);
      if (!isClientIdle(outage)) return;
      requests.add(getClient(outage).requestCount + 1);
      outage.submit(operation, chooseServer(leader));
    },
    isReached() {
      const finished = getClient(outage).finished.toArray();
      return finished.some(({ request, outcome }) => requests.has(request) && outcome === 'ok');
    },
  };
}

function findRepairedFollower({ repaired }: Outage, leader: Leader): ServerId | undefined {
  return leader.configuration.voters.find((id) => id !== leader.id && repaired.includes(id));
}

function readAtFollower(outage: Outage, first: Leader): Goal | null {
  const follower = findRepairedFollower(outage, first);
  if (outage.spec.raft.reads === 'log' || follower === undefined) return null;

  return serve(outage, READ, (leader) => (leader.id === follower ? first.id : follower));
}

/** Removes a faulty member, or else adds a learner or removes a follower. Each leaves the repaired servers a majority. */
function changeMembership(outage: Outage, first: Leader): Goal | null {
  const members = membersOf(first.configuration);
  const server =
    members.find((id) => !outage.repaired.includes(id)) ??
    outage.listServers().find((id) => !members.includes(id)) ??
    members.find((id) => id !== first.id);
  if (outage.spec.raft.membership === 'off' || server === undefined) return null;

  const wasMember = members.includes(server);
  const change: ConfigurationChange = { kind: wasMember ? 'removeServer' : 'addLearner', server };
  return {
    request(leader) {
      writeIfNoOpIsMissing(outage, leader);
      outage.order(leader.id, { type: 'ChangeConfiguration', change });
    },
    isReached: ({ configuration, configurationIndex, commitIndex }) =>
      configurationIndex <= commitIndex && membersOf(configuration).includes(server) !== wasMember,
  };
}

function transferLeadership(outage: Outage, first: Leader): Goal | null {
  const to = findRepairedFollower(outage, first);
  if (!outage.spec.raft.leadershipTransfer || to === undefined) return null;

  return {
    request: ({ id }) => outage.order(id, { type: 'TransferLeadership', to }),
    isReached: ({ id }) => id === to,
  };
}

/** Each repaired member must store and apply the leader's whole log. */
function updateMembers(outage: Outage): Goal {
  return {
    request: (leader) => writeIfNoOpIsMissing(outage, leader),
    isReached: ({ configuration, log: { lastIndex } }) =>
      listRaftStates(outage.run)
        .filter(({ id }) => outage.repaired.includes(id) && membersOf(configuration).includes(id))
        .every(({ log, lastApplied }) => log.lastIndex === lastIndex && lastApplied === lastIndex),
  };
}

function describeFailure({ run, repaired }: Outage, goal: string): string {
  const lines = [`the majority does not ${goal}`];
  for (const { id, role, currentTerm, log, commitIndex, configuration } of listRaftStates(run)) {
    if (!repaired.includes(id)) continue;
    const entries = `last entry ${log.lastIndex} of term ${log.lastTerm}, commitIndex ${commitIndex}`;
    lines.push(`  S${id}: ${role} in term ${currentTerm}, ${entries}, ${JSON.stringify(configuration)}`);
  }
  return lines.join('\n');
}

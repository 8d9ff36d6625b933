import { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { generateScenario } from '../../../features/why-not/model/outages.ts';

/** Wrong rules that students write: too strict, too lax, or just different. */
const CUSTOM_RULES = {
  vote: [
    '(votedFor == none || votedFor == candidateId) && lastLogIndex > myLastLogIndex',
    'votedFor == none && lastLogTerm == myLastLogTerm',
    'lastLogTerm >= myLastLogTerm',
    'votedFor == none || votedFor == candidateId',
  ],
  win: ['votes == servers', 'votes >= servers / 2', 'votes > servers / 2 + 1'],
  commit: ['copies == servers && entryTerm == currentTerm', 'copies > servers / 2', 'copies >= 1'],
  accept: ['myPrevLogTerm == prevLogTerm && prevLogIndex < 6', 'prevLogIndex <= myLastLogIndex'],
  followerCommit: ['leaderCommit', 'commitIndex'],
  stepDown: ['term > currentTerm && isRequest'],
};

const BROKEN_RULES = ['voteTwice', 'longerLogWins', 'commitOldTerm', 'candidateWaits', 'voteInNewerTermOnly'];

/** Returns a scenario with random faults, settings and rules, and moments in milliseconds to ask about. */
export function generateRandomRun(seed: number) {
  const dice = new RandomStream(seed, 81);
  const base = generateScenario(seed, dice.pick(['plain', 'plain', 'plain', 'removed', 'lossy', 'flapping']), dice);
  const rules = Object.entries(CUSTOM_RULES).flatMap(([name, sources]) =>
    dice.chance(18) ? [[name, dice.pick(sources)] as const] : [],
  );
  const restarts = Array.from({ length: base.servers }, (_, index) => ({
    at: dice.between(1500, 2500),
    do: 'restart',
    server: `S${index + 1}`,
  }));
  const raft = {
    ...base.raft,
    maxEntriesPerAppend: dice.pick([1, 3, 100]),
    clientRetries: dice.pick([0, 3]),
    clientTimeoutMs: dice.pick([40, 300, 1000]),
    heartbeatMs: dice.pick([50, 50, 140]),
    snapshotEntries: dice.pick([0, 0, 5]),
    sessions: dice.pick(['off', 'off', 'sessions']),
    pipelining: dice.chance(20),
  };
  const scenario = {
    ...base,
    raft,
    disks: { writeMs: dice.pick([0, 0, 5]) },
    ...(rules.length > 0 && { rules: Object.fromEntries(rules) }),
    ...(dice.chance(15) && { broken: [dice.pick(BROKEN_RULES)] }),
    actions: [...base.actions, ...restarts.filter(() => dice.chance(40))],
  };
  return { scenario, momentsMs: [dice.between(150, 500), dice.between(1100, 1800), dice.between(1800, 3000)] };
}

/**
 * Returns a random run whose leaders crash just after a command, so that their successors inherit entries. Each command
 * sets x to another value, which identifies its entry.
 */
export function generateInterruptedRun(seed: number): object {
  const dice = new RandomStream(seed, 83);
  const { actions, raft, ...base } = generateRandomRun(seed).scenario;
  const rounds = [500, 1100, 1700, 2300].flatMap((ms, position) => [
    { at: ms, do: 'submit', client: 'C1', server: 'leader', command: `set x ${position + 1}` },
    { at: ms + dice.between(10, 60), do: 'crash', server: 'leader' },
    ...Array.from({ length: base.servers }, (_, index) => ({ at: ms + 450, do: 'restart', server: `S${index + 1}` })),
  ]);
  return {
    ...base,
    raft: { ...raft, noOpOnElection: dice.chance(15) },
    actions: [...actions.filter((action) => !('command' in action) && dice.chance(30)), ...rounds],
  };
}

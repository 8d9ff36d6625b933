import { expect, test } from 'vitest';
import { BROKEN_RULE_NAMES } from '#engine/broken-rules/broken-rules.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import type {
  ClusterAction,
  ClusterPlacedAction,
  ClusterRun,
  ClusterSpec,
  FinishedOperation,
} from '#engine/cluster/types.ts';
import {
  buildClientHistory,
  formatCallId,
  initialStateHistory,
  listClients,
  withUnknownOutcome,
} from '#engine/safety/history.ts';
import { checkLinearizable } from '#engine/safety/linearizability.ts';
import { createInvariantMonitor } from '#engine/safety/monitor.ts';
import { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { runSwarm } from '#engine/safety/swarm/swarm.ts';
import { CLIENT_ADDRESS_BASE } from '#engine/simulation/types.ts';
import { sampleSize } from '../../level.ts';
import { actionAtMs, createTestSpec, submitAtMs } from './spec.ts';

const HISTORIES = sampleSize(100, 600);
/** Seeds with wrong answers, caused by answerByIndex, answerOnAppend, voteTwice, leaderOverwrites and readBeforeApplied. */
const WRONG_ANSWER_SEEDS = [60, 123, 169, 185, 287];
const CLIENTS = 3;

/**
 * Broken rules that quickly give clients wrong answers. Half of the clusters break one of these, the others any rule.
 */
const NOTICEABLE = [
  ...(['answerBeforeRound', 'readBeforeApplied', 'forgetTailOnRestart', 'commitToLastLogIndex', 'voteTwice'] as const),
  ...(['answerByIndex', 'answerOnAppend', 'filterWhenProposed', 'keepLastResponseOnly', 'countUnwritten'] as const),
];

/**
 * Samples a cluster in which three clients use one or two keys while servers crash and are partitioned. Exactly-once
 * execution is enabled.
 */
function sampleSpec(seed: number): ClusterSpec {
  const random = new RandomStream(seed);
  const plain = createTestSpec({ seed, servers: random.pick([3, 5]), clients: CLIENTS, clientTimeoutUs: 300_000 });
  const sessions = random.pick(['off', 'sessions'] as const);
  const drawn = {
    ...{
      sessions,
      clientRetries: sessions === 'off' ? 0 : 2,
      reads: random.pick(['log', 'readIndex', 'lease'] as const),
    },
    ...{ noOpOnElection: true, stickiness: true, snapshotEntries: random.pick([0, 0, 4]) },
  };
  const commands = Array.from({ length: 40 }, () => sampleCommand(random, plain.servers));
  const faults = Array.from({ length: 5 }, () => sampleOutage(random, plain.servers)).flat();
  const broken = [random.chance(50) ? random.pick(NOTICEABLE) : random.pick(BROKEN_RULE_NAMES)];
  return { ...plain, raft: { ...plain.raft, ...drawn }, broken, actions: [...commands, ...faults] };
}

function sampleCommand(random: RandomStream, servers: number): ClusterPlacedAction {
  const key = random.pick(['x', 'x', 'y']);
  const value = random.between(1, 5);
  const text = random.pick([
    `set ${key} ${value}`,
    `add ${key} 1`,
    `cas ${key} ${value} 9`,
    `delete ${key}`,
    `get ${key}`,
  ]);
  const command = random.chance(40) ? `get ${key}` : text;
  const server = random.chance(70) ? random.between(1, servers) : null;
  return submitAtMs(random.between(250, 3000), CLIENT_ADDRESS_BASE + random.between(1, CLIENTS), command, server);
}

/** Isolates a server with a client for a while, or restarts it. */
function sampleOutage(random: RandomStream, servers: number): ClusterPlacedAction[] {
  const ms = random.between(300, 2700);
  const server = random.between(1, servers);
  const client = CLIENT_ADDRESS_BASE + random.between(1, CLIENTS);
  const all = [...Array(servers).keys()].map((place) => place + 1);
  const clients = [...Array(CLIENTS).keys()].map((place) => CLIENT_ADDRESS_BASE + place + 1);
  const alone = [server, client];
  const others = [...all, ...clients].filter((address) => !alone.includes(address));
  const begin: ClusterAction = random.chance(70)
    ? { do: 'partition', groups: [alone, others] }
    : { do: 'crash', server };
  const end: ClusterAction = begin.do === 'crash' ? { do: 'restart', server } : { do: 'healAll' };
  return [actionAtMs(ms, begin), actionAtMs(ms + random.between(20, 800), end)];
}

/** The answer that a client got in the last step. */
function lastAnswer({ record: { before, after } }: ClusterRun): { client: number; finished: FinishedOperation } | null {
  if (before?.state.kind !== 'client' || after?.state.kind !== 'client') return null;
  const finished = after.state.finished.get(before.state.finished.length);
  return finished?.outcome === 'ok' ? { client: after.address, finished } : null;
}

/**
 * Checks at each answer that the monitor agrees with a check of the whole history. Returns the number of reported
 * answers.
 */
function compare(seed: number): number {
  const spec = sampleSpec(seed);
  const run = openClusterRun(spec);
  const given = initialStateHistory(run.world());
  const monitor = createInvariantMonitor(spec, run.world());
  const reported = new Set<string>();
  while (run.advance(4_000_000)) {
    const found = monitor.observe(run).filter(({ invariant }) => invariant === 'linearizability');
    const answer = lastAnswer(run);
    const seen = answer === null ? [] : buildClientHistory(listClients(run.hosts));
    const counting = seen.map((call) => (reported.has(formatCallId(call)) ? withUnknownOutcome(call) : call));
    const { verdict } = checkLinearizable([...given, ...counting]);
    expect(found.length, `seed ${seed}, step ${run.step}: ${verdict}`).toBe(verdict === 'violated' ? 1 : 0);
    if (answer !== null && found.length > 0) {
      reported.add(formatCallId({ client: answer.client, request: answer.finished.request }));
    }
  }
  return reported.size;
}

test.each(WRONG_ANSWER_SEEDS)(
  'the monitor reports the wrong answers that a check of the whole history finds: seed %i',
  (seed) => {
    expect(compare(seed)).toBeGreaterThan(0);
  },
);

test('at every response the monitor agrees with a check of the whole history', () => {
  const counts = Array.from({ length: HISTORIES }, (_, place) => compare(place + 1));
  const runs = counts.filter((count) => count > 0).length;
  const answers = counts.reduce((sum, count) => sum + count, 0);
  if (HISTORIES >= 10_000) console.log(`${HISTORIES} histories, ${runs} of them with ${answers} wrong answers`);
  expect(runs).toBeGreaterThanOrEqual(Math.floor(HISTORIES / 100));
});

test('reports nothing for entries that were applied and compacted in one step', () => {
  // With these seeds, the sessions that would show which commands ran have already expired.
  for (const seed of [7013, 7875]) expect(runSwarm(seed).violations).toEqual([]);
});

import { expect, it } from 'vitest';
import { runToCompletion } from '#base/job.ts';
import { listRaftStates } from '#engine/cluster/hosts.ts';
import type { World } from '#engine/cluster/types.ts';
import type { Operation } from '#raft/command.ts';
import { findWriteDecision } from '#story/commands/decision.ts';
import { traceCommand } from '#story/commands/history.ts';
import { listRequestOutcomes, type RequestOutcome } from '#story/commands/outcome.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { firstSeed, sampleSize } from '../../level.ts';
import { runTimeline } from '../../run-timeline.ts';
import { type Call, isLinearizable } from '../../texts/describe/truth/linearizable.ts';
import { createClientScenario, drawActions, END_MS } from './random-clients.ts';

const listSeeds = (count: number): number[] => Array.from({ length: count }, (_, offset) => firstSeed() + offset);

/** Returns what the clients sent and were told, local reads included. It knows nothing of logs or of our verdicts. */
function listClientCalls({ hosts }: World): Call[] {
  return hosts.flatMap(({ address: client, state }) => {
    if (state.kind !== 'client') return [];
    const lastByRequest = new Map([...state.finished.toArray(), ...state.pending].map((call) => [call.request, call]));
    return [...lastByRequest.values()].map((call): Call => {
      const open = { client, operation: call.operation, startedStep: call.startedStep };
      if (!('result' in call) || call.result?.ok !== true) return open;
      return { ...open, answer: { step: call.finishedStep, atUs: call.finishedAtUs, value: call.result.value } };
    });
  });
}

/** Returns the committed commands by index, from the server that knows most of them. */
function listCommitted(world: World): (Operation | undefined)[] {
  const { log, commitIndex } = listRaftStates(world).reduce((a, b) => (b.commitIndex > a.commitIndex ? b : a));
  return Array.from({ length: commitIndex + 1 }, (_, index) => {
    const command = log.entryAt(index)?.command;
    return command?.kind === 'client' ? command.operation : undefined;
  });
}

function checkRefutation(
  { harm, told, sentStep }: RequestOutcome,
  committed: readonly (Operation | undefined)[],
): void {
  if (harm?.kind !== 'stale') return;
  const shown = harm.missed?.finished;
  expect(shown?.finishedStep, 'the refuting answer').toBeLessThan(sentStep);

  const isWriteOf = (value: unknown) => (write: Operation | undefined) =>
    write?.kind === 'set' && write.value === value;
  const read = told.kind === 'result' && told.result.ok ? told.result.value : undefined;
  const newer = shown?.result?.ok === true ? shown.result.value : undefined;
  expect(committed.findLastIndex(isWriteOf(newer))).toBeGreaterThan(committed.findIndex(isWriteOf(read)));
  expect(harm.write).toMatchObject({ value: newer });
}

it('marks a request in every run that an independent checker rejects', () => {
  const seeds = listSeeds(sampleSize(20, 600, 100));
  const rejected = { all: 0, byLocalRead: 0, withDeposedLeader: 0, withMixedReads: 0 };

  for (const seed of seeds) {
    const timeline = runTimeline(createClientScenario(seed).scenario, { atUs: END_MS * 1000 });
    const world = timeline.worldAt(timeline.steps);
    const outcomes = listRequestOutcomes(timeline, timeline.steps);
    const committed = timeline.commitments.at(timeline.steps);
    const writes = Array.from({ length: (committed?.index ?? 0) + 1 }, (_, index) => {
      const command = committed?.log.entryAt(index)?.command;
      return command?.kind === 'client' ? command.operation : undefined;
    });
    expect(timeline.violations, `seed ${seed}`).toEqual([]);
    for (const outcome of outcomes) checkRefutation(outcome, writes);
    if (isLinearizable(listClientCalls(world))) continue;

    const harms = outcomes.flatMap(({ harm }) => harm ?? []);
    expect(harms, `the marks of seed ${seed}`).not.toEqual([]);

    const readModes = outcomes.filter(({ fact }) => fact.kind === 'read').map(({ finished }) => finished?.read);
    rejected.all++;
    if (harms.every((harm) => harm.kind === 'stale' && harm.missed?.finished?.read === 'local')) rejected.byLocalRead++;
    if ((committed?.log.lastTerm ?? 0) > 1) rejected.withDeposedLeader++;
    if (new Set(readModes).size > 1) rejected.withMixedReads++;
  }

  console.info(`Of ${seeds.length} runs, the checker rejects:`, rejected);
  expect(rejected.all).toBeGreaterThan(seeds.length / 6);
});

/** Checks what rows and histories say for good at a step, against the end of a run that shares that step. */
function checkFinalClaims(timeline: Timeline, step: number, continuation: Timeline): number {
  const later = listRequestOutcomes(continuation, continuation.steps);
  const committed = listCommitted(continuation.worldAt(continuation.steps));
  let claims = 0;

  for (const outcome of listRequestOutcomes(timeline, step)) {
    const { fact, harm, entry, operation, sentStep } = outcome;
    const end = later.find((other) => other.sentStep === sentStep);
    const isCommittedThere = (index = 0): boolean => JSON.stringify(committed[index]) === JSON.stringify(operation);
    const decision = findWriteDecision(timeline, outcome, step);

    if (fact.kind === 'read') expect([end?.fact.kind, end?.harm?.kind]).toEqual(['read', harm?.kind]);
    if (fact.kind === 'unsent' && !fact.isWaiting) expect(end?.fact).toEqual(fact);
    if (fact.kind === 'stored' && fact.isDoomed) expect(outcome.finished).not.toBeNull();
    if (operation.kind === 'get') continue;

    if (fact.kind === 'stored' && fact.isDoomed) expect(isCommittedThere(entry?.index)).toBe(false);
    if (decision === null) continue;

    claims++;
    const history = runToCompletion(traceCommand(timeline, outcome, step));
    expect(history?.rows.filter((row) => row.decision).map((row) => row.step)).toEqual([decision.step]);
    if (decision.kind === 'ruledOut') {
      expect(isCommittedThere(decision.index)).toBe(false);
      continue;
    }

    expect(isCommittedThere(entry?.index)).toBe(true);
    const disks = timeline.worldAt(decision.step).hosts.flatMap(({ disk }) => disk ?? []);
    const copies = disks.filter(({ log }) => log.termAt(entry?.index ?? 0) === entry?.term).length;
    if (decision.kind === 'copy') expect(copies).toBe(Math.floor(disks.length / 2) + 1);
    else expect(copies).toBeGreaterThan(disks.length / 2);
  }
  return claims;
}

it('says nothing for good that a random continuation takes back', () => {
  let claims = 0;
  for (const seed of listSeeds(sampleSize(3, 300, 15))) {
    const { scenario, servers, random } = createClientScenario(seed);
    const forkMs = random.between(500, 1600);
    const past = scenario.actions.filter(({ at }) => at < forkMs);
    const timeline = runTimeline({ ...scenario, actions: past }, { atUs: forkMs * 1000 - 1 });

    // In the end the cluster is whole, and commits an entry of its leader's term.
    const ending = [
      { at: forkMs + 1800, do: 'healAll' },
      ...servers.map((server) => ({ at: forkMs + 1800, do: 'restart', server })),
      ...[2600, 2900].map((ms) => ({
        at: forkMs + ms,
        do: 'submit',
        client: 'C1',
        server: 'leader',
        command: 'set y 1',
      })),
    ];
    const actions = [...past, ...drawActions(random, servers, forkMs, forkMs + 800), ...ending];
    const continuation = runTimeline({ ...scenario, actions }, { atUs: (forkMs + 3500) * 1000 });
    try {
      claims += checkFinalClaims(timeline, timeline.steps, continuation);
    } catch (error) {
      (error as Error).message += ` (seed ${seed})`;
      throw error;
    }
  }
  console.info(`${claims} decisions were checked.`);
  expect(claims).toBeGreaterThan(0);
});

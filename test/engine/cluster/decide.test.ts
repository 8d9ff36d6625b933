import { describe, expect, it } from 'vitest';
import { stateHash } from '#engine/cluster/encode.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import { parseScenario } from '#scenario/parse.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario, ScheduledActionJson } from '#scenario/types.ts';
import { explainEvent } from '#texts/describe/events/decisions.ts';
import { en } from '#texts/en/index.ts';
import { listOverruledSteps } from '#timeline/editing/edit.ts';
import { Timeline } from '#timeline/timeline.ts';
import { runCliInMemory } from '../../package/cli/memory-io.ts';
import { runTimeline } from '../../run-timeline.ts';
import { anyOf } from '../../text-patterns.ts';

/** S1 asks for votes at 10 ms and leads at 30. Its entry arrives at 60, and the answers to that at 70. */
const BASE: Scenario = { raftlight: 1, servers: 5, network: { latencyMs: 10 }, timers: { frozen: true } };
const PLAN: readonly ScheduledActionJson[] = [
  { at: 10, do: 'fireTimer', server: 'S1', timer: 'election' },
  { at: 40, do: 'submit', client: 'C1', command: 'set x 1', server: 'S1' },
];

function simulate(...actions: readonly ScheduledActionJson[]): Timeline {
  const timeline = Timeline.of(scenarioToSpec({ ...BASE, actions: [...PLAN, ...actions] }));
  timeline.extendTo({ atUs: 200_000 });
  return timeline;
}

const decide = (at: number, message: string, answer: boolean) => ({ at, do: 'decide', message, answer }) as const;

function serverAt(timeline: Timeline, step: number, id: number) {
  const state = timeline.worldAt(step).hosts[id - 1]?.state;
  if (state?.kind !== 'server') throw new Error(`there is no server ${id}`);
  return state.raft;
}

describe('the action decide', () => {
  it('changes nothing if it agrees with Raft', () => {
    const raft = simulate();
    const forced = simulate(decide(20, 'S1>S2#1', true));
    expect(stateHash(forced.worldAt(forced.steps))).toBe(stateHash(raft.worldAt(raft.steps)));
    expect([forced.steps, listOverruledSteps(forced, forced.steps)]).toEqual([raft.steps, []]);
  });

  it('lasts through a restart, until another order names its rule', () => {
    const election = (at: number) => ({ at, do: 'fireTimer', server: 'S3', timer: 'election' }) as const;
    const order = { do: 'decide', server: 'S2', rule: 'voteRule' } as const;
    const timeline = simulate(
      { at: 0, ...order, answer: false, lasting: true },
      { at: 80, do: 'crash', server: 'S2' },
      { at: 85, do: 'restart', server: 'S2' },
      election(100),
      { at: 140, ...order, answer: true },
      { at: 150, do: 'fireTimer', server: 'S4', timer: 'election' },
    );
    const votes = [25, 115, 165].map((ms) => serverAt(timeline, timeline.index.stepAt(ms * 1000), 2).votedFor);
    expect(votes).toEqual([null, null, 4]);
  });

  it('stays quick while a repeated order piles up, and uses all its copies at once', () => {
    const timeline = simulate(
      { at: 50, every: 0.01, until: 100, do: 'decide', server: 'S2', rule: 'voteRule', answer: false },
      { at: 110, do: 'fireTimer', server: 'S3', timer: 'election' },
      { at: 150, do: 'fireTimer', server: 'S4', timer: 'election' },
    );
    const votes = [125, 165].map((ms) => serverAt(timeline, timeline.index.stepAt(ms * 1000), 2).votedFor);
    expect(votes).toEqual([null, 4]);
  });

  it('cannot last for one message', () => {
    const parsed = parseScenario({ ...BASE, actions: [{ ...decide(20, 'S1>S2#1', false), lasting: true }] });
    expect(JSON.stringify(parsed)).toContain('a message is answered once');
  });

  it('makes one server refuse one vote, and marks the run as not Raft', () => {
    const timeline = simulate(decide(20, 'S1>S2#1', false));
    const [step = 0] = listOverruledSteps(timeline, timeline.steps);
    expect([2, 3].map((id) => serverAt(timeline, timeline.steps, id).votedFor)).toEqual([null, 1]);
    const vote = timeline.eventsOf(step).find(({ fact }) => fact.type === 'VoteDecided');
    expect(vote && explainEvent(vote, formatAddress, en, null).ruling?.why).toMatch(
      anyOf(...Object.values(en.departures.behaviours)),
    );
  });

  it('makes a server refuse entries once, and accept them when they are resent', () => {
    const timeline = simulate(decide(60, 'S1>S2#3', false), {
      at: 100,
      do: 'fireTimer',
      server: 'S1',
      timer: 'heartbeat',
    });
    expect(serverAt(timeline, timeline.index.stepAt(99_000), 2).log.lastIndex).toBe(0);
    expect(serverAt(timeline, timeline.steps, 2).log.lastIndex).toBe(1);
  });

  it('makes a leader commit what only two of five servers store', () => {
    const timeline = simulate(decide(70, 'S2>S1#3', true));
    const [step = 0] = listOverruledSteps(timeline, timeline.steps);
    expect(serverAt(timeline, step, 1)).toMatchObject({
      commitIndex: 1,
      lastApplied: 1,
      matchIndex: [0, 0, 1, 0, 0, 0],
    });
  });

  it('makes a leader wait although it has a majority, until the next answer', () => {
    const timeline = simulate(decide(70, 'S2>S1#3', false), decide(70, 'S3>S1#3', false));
    const [step = 0, ...more] = listOverruledSteps(timeline, timeline.steps);
    expect([step, step + 1].map((after) => serverAt(timeline, after, 1).commitIndex)).toEqual([0, 1]);
    expect(more).toEqual([]);
  });

  it('produces an event with the reason if the message is not in flight', () => {
    const timeline = simulate(decide(5, 'S1>S2#1', true));
    expect(timeline.eventsOf(1).map(({ fact }) => fact.type)).toEqual(['ActionIgnored']);
  });

  it('requires an answer, and servers that run Raft', () => {
    expect(parseScenario({ ...BASE, actions: [{ at: 1, do: 'decide', message: 'S1>S2#1' }] }).ok).toBe(false);
    const lesson = { ...BASE, clients: 0, lesson: { protocol: 'bully' } };
    expect(parseScenario(lesson).ok).toBe(true);
    expect(parseScenario({ ...lesson, actions: [decide(1, 'S1>S2#1', true)] }).ok).toBe(false);
  });
});

describe('the action decide with a rule', () => {
  const tell = (server: string, rule: string, answer: boolean) => ({ at: 0, do: 'decide', server, rule, answer });

  it.each([
    [2, false, 0],
    [3, true, 2],
  ])('decides whether the entries behind a snapshot of term %i stay: %s', (lastTerm, answer, retained) => {
    const snapshot = { type: 'InstallSnapshotRequest', lastIndex: 2, lastTerm, contents: { y: 1 } };
    const scenario = {
      ...BASE,
      servers: [
        { id: 'S1', state: { currentTerm: 3 } },
        { id: 'S2', state: { currentTerm: 3, log: [1, 2, 2, 2] } },
        { id: 'S3' },
      ],
      messages: [{ from: 'S1', to: 'S2', term: 3, ...snapshot }],
      actions: [tell('S2', 'retainedEntriesRule', answer)],
    };
    const timeline = runTimeline(scenario, { atUs: 100_000 });
    expect(serverAt(timeline, timeline.steps, 2).log).toMatchObject({ baseIndex: 2, lastIndex: 2 + retained });
  });

  it('makes a leader append a command that it has in its log already', () => {
    const actions = [
      ...PLAN,
      tell('S1', 'duplicateCommandRule', false),
      { at: 45, do: 'duplicate', message: 'C1>S1#1' },
    ];
    const timeline = runTimeline({ ...BASE, raft: { sessions: 'scanLog' }, actions }, { atUs: 100_000 });
    expect(serverAt(timeline, timeline.steps, 1).log.lastIndex).toBe(2);
  });

  it('makes a leader change the configuration during a transfer', () => {
    const actions = [
      ...PLAN,
      tell('S1', 'transferPauseRule', false),
      { at: 90, do: 'transfer', server: 'S1', to: 'S2' },
      { at: 91, do: 'removeServer', server: 'S1', remove: 'S5' },
    ];
    const raft = { leadershipTransfer: true, membership: 'single' };
    const timeline = runTimeline({ ...BASE, raft, actions }, { atUs: 92_000 });
    expect(serverAt(timeline, timeline.steps, 1).configuration.voters).toEqual([1, 2, 3, 4]);
  });

  it.each([
    ['matchIndexRule', false, 'set matchIndex by hand'],
    ['readIndexRule', true, 'another read mode'],
    ['sessionRule', false, 'the state machine decides'],
    ['electionTimeoutRule', true, en.ignoredReasons.askedOnlyIfYes],
  ])('is refused for %s: %s', async (rule, answer, reason) => {
    const { exit, output } = await runCliInMemory('run a --steps 5 --strict', {
      a: { actions: [tell('S1', rule, answer)] },
    });
    expect([exit, output]).toEqual([5, expect.stringMatching(new RegExp(`^NOT DONE .*${reason}.*\\nS1 `))]);
  });

  it('is named by run if it changes no decision', async () => {
    const actions = [...PLAN, tell('S2', 'voteRule', false), tell('S2', 'preVoteRule', false)];
    const { output } = await runCliInMemory('run a --until 100ms --json', { a: { ...BASE, actions } });
    expect(JSON.parse(output)).toMatchObject({ unusedDecisions: [3] });
  });
});

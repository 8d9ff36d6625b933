import { SCENES } from 'virtual:scenes';
import { describe, expect, it } from 'vitest';
import type { ClusterSpec, Fact, FactType } from '#engine/cluster/types.ts';
import { runSwarm } from '#engine/safety/swarm/swarm.ts';
import type { Decision } from '#raft/rules.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { TriggerJson } from '#scenario/types.ts';
import { GOLDEN_LINK_SOURCES } from '../../../golden/links.ts';
import { sampleCases, sampleSize } from '../../../level.ts';
import { loadScene } from '../../../scenes/support.ts';
import { findUnexplainedChanges, type RecordedStep, visitRecordedSteps } from './walk.ts';

/**
 * Checks that every state change in every scenario has an event that names a rule, and that the rule yields the
 * recorded decision.
 */

const AFTERWARDS_MS = 2_000;
const SEEDS = Array.from({ length: sampleSize(1, 10) }, (_, place) => place + 1);
/** A step of edited code may follow none of Raft's rules. The lines that it ran explain it: see `test/languages/code`. */
const GOLDEN_RAFT_RUNS = GOLDEN_LINK_SOURCES.filter(({ scenario }) => scenario.code === undefined);

interface Found {
  readonly spec: ClusterSpec;
  readonly limit: { readonly untilUs?: number; readonly steps?: number };
}

async function sceneRun(id: string, variant: string | null): Promise<Found> {
  const scenario = await loadScene(id, variant);
  const places: readonly TriggerJson[] = [...(scenario.actions ?? []), ...(scenario.beats ?? [])];
  const untilUs = (Math.max(0, ...places.map((place) => place.at ?? 0)) + AFTERWARDS_MS) * 1000;
  return { spec: scenarioToSpec(scenario), limit: { untilUs } };
}

/** Returns all problems, and the number of decisions that were re-evaluated. */
function check({ spec, limit }: Found): { complaints: string[]; decisions: number; steps: number } {
  const problems: string[] = [];
  let decisions = 0;
  let steps = 0;
  visitRecordedSteps(spec, limit, (taken) => {
    problems.push(...findUnexplainedChanges(taken));
    decisions += taken.events.filter(({ fact }) => 'decision' in fact).length;
    steps++;
  });
  return { complaints: problems, decisions, steps };
}

const NAMES = SCENES.flatMap(({ id, variants = [] }) => [
  [id, null] as const,
  ...variants.map((variant) => [id, variant] as const),
]);

describe('every change is explained, and every decision follows from its values', () => {
  it.each(sampleCases(NAMES, 8, 'release'))('in the scene %s %s', async (id, variant) => {
    const found = await sceneRun(id, variant);
    const { complaints: problems, decisions } = check(found);
    expect(problems).toEqual([]);
    // Figure 3.6 only shows given states and has no activity, and a small protocol uses no Raft rule.
    expect(decisions > 0).toBe(id !== 'figure-3-6' && found.spec.smallProtocol === undefined);
  });

  it.each(GOLDEN_RAFT_RUNS)('in the golden run: $name', ({ scenario, step }) => {
    const { complaints: problems, steps } = check({ spec: scenarioToSpec(scenario), limit: { steps: step } });
    expect(problems).toEqual([]);
    expect(steps).toBe(step);
  });

  it.each(SEEDS)('in swarm seed %i', (seed) => {
    const { spec, faultySteps } = runSwarm(seed);
    const { complaints: problems, steps } = check({ spec, limit: { steps: faultySteps } });
    expect(problems).toEqual([]);
    expect(steps).toBe(faultySteps);
  });
});

describe('the check itself', () => {
  /** Returns the steps of an eventful scene. */
  async function stepsOf(id: string, variant: string | null = null): Promise<readonly RecordedStep[]> {
    const known = walked.get(`${id} ${variant}`);
    if (known !== undefined) return known;
    const { spec, limit } = await sceneRun(id, variant);
    const taken: RecordedStep[] = [];
    visitRecordedSteps(spec, limit, (step) => taken.push(step));
    walked.set(`${id} ${variant}`, taken);
    return taken;
  }
  const walked = new Map<string, readonly RecordedStep[]>();

  const without = (taken: RecordedStep, types: readonly FactType[]): RecordedStep => ({
    ...taken,
    events: taken.events.filter(({ fact }) => !types.includes(fact.type)),
  });

  /** The event types that no other event can replace as an explanation, each with a scene that contains it. */
  const ESSENTIAL_EVENTS: readonly (readonly [type: FactType, scene: string, variant: string | null])[] = [
    ['TermChanged', 'first-election', null],
    ['RoleChanged', 'first-election', null],
    ['VoteDecided', 'first-election', null],
    ['VoteCounted', 'first-election', null],
    ['LeaderHeard', 'first-election', null],
    ['TimerSet', 'first-election', null],
    ['MessageSent', 'first-election', null],
    ['MessageReceived', 'first-election', null],
    ['EntriesAppended', 'old-term-trap', null],
    ['LogTruncated', 'old-term-trap', null],
    ['EntriesDurable', 'old-term-trap', null],
    ['MatchAdvanced', 'old-term-trap', null],
    ['NextIndexLowered', 'old-term-trap', null],
    ['BatchSent', 'old-term-trap', null],
    ['CommitDecided', 'old-term-trap', 'stays'],
    ['Applied', 'old-term-trap', 'stays'],
    ['OperationFinished', 'old-term-trap', null],
    ['Crashed', 'old-term-trap', null],
    ['PreVoteCounted', 'connected-majority', 'settled'],
    ['ConfigurationAdopted', 'joint-consensus', null],
    ['ChangeAnswered', 'joint-consensus', null],
    ['SnapshotTaken', 'snapshot', null],
    ['SnapshotInstalled', 'snapshot', null],
    ['LogDiscarded', 'snapshot', null],
    ['SnapshotSendingStarted', 'snapshot', null],
    ['RoundBegun', 'lease', null],
    ['RoundAnswered', 'lease', null],
    ['FlowChanged', 'pipelining', null],
    ['SessionAsked', 'run-once', null],
    ['SessionGranted', 'run-once', null],
    ['WriteCompleted', 'disk-and-network', null],
    ['MessagesHeldBack', 'disk-and-network', null],
    ['TransferStarted', 'transfer', null],
    ['TargetCaughtUp', 'transfer', null],
  ];

  it.each(ESSENTIAL_EVENTS)('detects a %s that is removed from %s %s', async (type, id, variant) => {
    const steps = (await stepsOf(id, variant)).filter(({ events }) => events.some(({ fact }) => fact.type === type));
    expect(steps.flatMap((taken) => findUnexplainedChanges(without(taken, [type]))).length).toBeGreaterThan(0);
  });

  it('detects a decision that does not follow from its values, and a rule that is not broken', async () => {
    const steps = await stepsOf('old-term-trap');
    const seen = new Set<string>();
    for (const taken of steps) {
      for (const event of taken.events) {
        const decision = 'decision' in event.fact ? event.fact.decision : undefined;
        if (decision === undefined) continue;
        const wrong = (change: object): RecordedStep => {
          const fact = { ...event.fact, decision: { ...decision, ...change } } as Fact;
          return { ...taken, events: taken.events.map((other) => (other === event ? { ...event, fact } : other)) };
        };
        expect(findUnexplainedChanges(wrong({ outcome: !decision.outcome }))).toHaveLength(1);
        expect(findUnexplainedChanges(wrong({ brokenBy: 'voteTwice' }))).toHaveLength(1);
        seen.add(decision.rule);
      }
    }
    expect(seen.size).toBeGreaterThan(8);
  });

  it('detects a value that was not the one compared', async () => {
    const steps = await stepsOf('committing-own-term');
    const commit = steps.find(({ events }) =>
      events.some(({ fact }) => fact.type === 'CommitDecided' && fact.to > fact.from),
    );
    if (commit === undefined) throw new Error('nothing is committed');
    const flipped = commit.events.map((event) => {
      if (event.fact.type !== 'CommitDecided') return event;
      const { decision } = event.fact;
      return {
        ...event,
        fact: {
          ...event.fact,
          decision: {
            ...decision,
            values: { ...decision.values, entryTerm: 0, leaderCommit: 0 } as Decision['values'],
          },
        } as Fact,
      };
    });
    expect(findUnexplainedChanges({ ...commit, events: flipped })).toHaveLength(1);
    expect(findUnexplainedChanges(commit)).toEqual([]);
  });

  it('detects a log that contradicts its events, and a message that was never sent', async () => {
    const steps = await stepsOf('old-term-trap');
    const grows = steps.find(({ events }) => events.some(({ fact }) => fact.type === 'EntriesAppended'));
    if (grows === undefined) throw new Error('nothing is appended');
    const longer = grows.events.map((event) =>
      event.fact.type === 'EntriesAppended' ? { ...event, fact: { ...event.fact, count: 9 } } : event,
    );
    expect(findUnexplainedChanges({ ...grows, events: longer }).join()).toContain('has a log from');
    const messages = new Set([...grows.around.after.messages, 'S1>S2#99']);
    const around = { ...grows.around, after: { ...grows.around.after, messages } };
    expect(findUnexplainedChanges({ ...grows, around })).toEqual([`step ${grows.step}: S1>S2#99 comes from nowhere`]);
  });
});

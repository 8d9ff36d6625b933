import { describe, expect, it } from 'vitest';
import { at } from '#base/assert.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import type { TraceEvent } from '#engine/cluster/types.ts';
import { scenarioToSpec } from '#scenario/spec.ts';

describe('causes of a majority', () => {
  const run = openClusterRun(
    scenarioToSpec({ raftlight: 1, servers: 5, clients: 0, raft: { noOpOnElection: true } }),
    null,
    true,
  );
  const decided: { readonly event: TraceEvent; readonly receivedSteps: readonly number[] }[] = [];
  const receivedSteps: number[] = [];
  while (decided.length < 2 && run.advance()) {
    const [first] = run.events;
    if (first?.fact.type === 'MessageReceived') receivedSteps.push(run.step);
    for (const event of run.events) {
      const { fact } = event;
      const elects = fact.type === 'RoleChanged' && fact.to === 'leader';
      if (elects || (fact.type === 'CommitDecided' && fact.decision.outcome))
        decided.push({ event, receivedSteps: [...receivedSteps] });
    }
  }

  it.each([
    ['an election names the votes', 0],
    ['a commit names the acknowledgements', 1],
  ])('%s', (_, index) => {
    const { event, receivedSteps: until } = at(decided, index);
    const earlier = event.causes.filter(({ step }) => step !== event.step);
    // The response that completes the majority arrives in this step, and the server's own vote needs no message.
    expect(earlier.length).toBeGreaterThanOrEqual(1);
    for (const { step } of earlier) expect(until).toContain(step);
  });
});

describe('causes at the start of a run', () => {
  it('each server’s start has no cause, and is the cause of its timer', () => {
    const { events } = openClusterRun(scenarioToSpec({ raftlight: 1, servers: 3, clients: 0 }), null, true);
    const starts = events.filter((event) => event.fact.type === 'Started');
    expect(starts.map((event) => event.causes)).toEqual([[], [], []]);
    for (const event of events.filter((other) => other.fact.type === 'TimerSet')) {
      const [cause] = event.causes;
      expect(events[cause?.i ?? -1]).toMatchObject({ server: event.server, fact: { type: 'Started' } });
    }
  });
});

import { describe, expect, it } from 'vitest';
import { getRaftState } from '#engine/cluster/hosts.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario, ScheduledActionJson } from '#scenario/types.ts';
import { buildStory } from '#story/story.ts';
import { formatTranscript } from '#texts/describe/story/transcript.ts';
import { en } from '#texts/en/index.ts';
import { fillTemplate } from '#texts/template.ts';
import { Timeline } from '#timeline/timeline.ts';

const log = [1, 2, 3].map((value) => ({ term: 1, command: `set x ${value}` }));

/** At 1 ms, S1 sends its three entries to both followers. They arrive at 11 ms. */
const BASE: Scenario = {
  raftlight: 1,
  servers: [
    { id: 'S1', state: { currentTerm: 1, votedFor: 'S1', role: 'leader', log, nextIndex: { S2: 1, S3: 1 } } },
    { id: 'S2' },
    { id: 'S3' },
  ],
  network: { latencyMs: 10 },
};

function simulate(untilMs: number, ...actions: readonly ScheduledActionJson[]): Timeline {
  const heartbeat = { at: 1, do: 'fireTimer', server: 'S1', timer: 'heartbeat' } as const;
  const timeline = Timeline.of(scenarioToSpec({ ...BASE, actions: [heartbeat, ...actions] }));
  timeline.extendTo({ atUs: untilMs * 1000 });
  return timeline;
}

const shorten = (at: number, message: string, keep: number) => ({ at, do: 'shorten', message, keep }) as const;

function listLogLengths(timeline: Timeline): number[] {
  return timeline.worldAt(timeline.steps).hosts.flatMap((host) => getRaftState(host)?.log.lastIndex ?? []);
}

describe('the action shorten', () => {
  const both = [shorten(2, 'S1>S2#1', 1), shorten(2, 'S1>S3#1', 0)];

  it('leaves the first entries in a request, or none', () => {
    expect(listLogLengths(simulate(15, ...both))).toEqual([3, 1, 0]);
  });

  it('is still Raft: the leader sends the rest later, and no safety rule breaks', () => {
    const timeline = simulate(120, ...both);
    expect([listLogLengths(timeline), timeline.violations]).toEqual([[3, 3, 3], []]);
  });

  it('keeps a held request held', () => {
    const held = [{ at: 2, do: 'hold', message: 'S1>S2#1' }, shorten(3, 'S1>S2#1', 2)] as const;
    expect(listLogLengths(simulate(40, ...held))).toEqual([3, 0, 3]);
    expect(listLogLengths(simulate(40, ...held, { at: 20, do: 'release', message: 'S1>S2#1' }))).toEqual([3, 2, 3]);
  });

  it.each([
    ['a request that is no longer than that', shorten(2, 'S1>S2#1', 3)],
    ['a reply', shorten(12, 'S2>S1#1', 0)],
  ])('is ignored, with the reason, for %s', (_, action) => {
    const timeline = simulate(25, action);
    const facts = Array.from({ length: timeline.steps }, (_, index) => timeline.eventsOf(index + 1)[0]?.fact);
    expect(facts).toContainEqual({
      type: 'ActionIgnored',
      action: 'shorten',
      reason: 'it has no entries to leave out',
    });
    expect(listLogLengths(timeline)).toEqual([3, 3, 3]);
  });

  it('is told in the story', () => {
    const timeline = simulate(15, ...both);
    const story = buildStory(timeline, { lastStep: timeline.steps });
    const transcript = formatTranscript(story, { timeline, name: formatAddress, texts: en }).join('\n');
    expect(transcript).toContain(fillTemplate(en.story.messages.shortened, { from: 'S1', who: 'S2', entries: 'x=1' }));
    expect(transcript).toContain(fillTemplate(en.story.messages.emptied, { from: 'S1', who: 'S3' }));
  });
});

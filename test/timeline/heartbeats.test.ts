import { expect, it } from 'vitest';
import type { ServerMember } from '#engine/cluster/types.ts';
import { StepMark } from '#timeline/step-index.ts';
import { runTimeline } from '../run-timeline.ts';

const actions = [0, 1, 2, 3, 4, 5, 6, 7].map((nth) => {
  return { at: 400 + nth * 250, do: 'submit', client: 'C1', command: `set x ${nth}` };
});
const timeline = runTimeline({ raftlight: 1, seed: 10, servers: 5, clients: 1, actions }, { atUs: 3_000_000 });
const stops = Array.from({ length: timeline.steps + 1 }, (_, step) => step).filter(
  (step) => (timeline.index.marks(step) & StepMark.heartbeat) !== 0,
);

it('marks heartbeats and their responses, which are most of an idle run', () => {
  expect(stops.length).toBeGreaterThan(timeline.steps / 3);
  for (const step of stops) {
    const [first] = timeline.eventsOf(step);
    expect(['TimerFired', 'MessageReceived']).toContain(first?.fact.type);
    if (first?.fact.type !== 'MessageReceived') continue;
    const { message } = first.fact.envelope;
    expect(['AppendEntriesRequest', 'AppendEntriesResponse']).toContain(message.type);
    if (message.type === 'AppendEntriesRequest') expect(message.entries.count).toBe(0);
  }
});

it('marks none that changes a server’s state', () => {
  const facts = (member: ServerMember) => {
    const { currentTerm, votedFor, log, commitIndex, role } = member.raft;
    const match = member.raft.role === 'leader' ? [...member.raft.matchIndex] : null;
    return { currentTerm, votedFor, last: log.lastIndex, term: log.lastTerm, commitIndex, role, match };
  };
  for (const step of stops) {
    const place = (timeline.index.server(step) ?? 0) - 1;
    const [before, after] = [timeline.worldAt(step - 1), timeline.worldAt(step)].map(
      ({ hosts }) => hosts[place]?.state,
    );
    if (before?.kind !== 'server' || after?.kind !== 'server') throw new Error('expected a server');
    expect(facts(after)).toEqual(facts(before));
  }
});

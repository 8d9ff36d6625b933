import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { ClusterSpec } from '#engine/cluster/types.ts';
import { runSwarm } from '#engine/safety/swarm/swarm.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { getLaneState, listCutPairs } from '#timeline/changes.ts';
import {
  listMessageTransits,
  listMessageTransitsIncrementally,
  type MessageTransit,
} from '#timeline/history/message-transits.ts';
import { Timeline } from '#timeline/timeline.ts';
import { sampleSize } from '../../level.ts';
import { runTimeline } from '../../run-timeline.ts';

const STEPS = 900;
const SPECS = longSpecs(sampleSize(2, 4));

/**
 * Returns the first swarm clusters whose runs are long enough. Their seeds are not fixed, because every new feature
 * changes them.
 */
function longSpecs(count: number): ClusterSpec[] {
  const specs: ClusterSpec[] = [];
  for (let seed = 4; specs.length < count; seed++) {
    const { spec, faultySteps } = runSwarm(seed);
    if (spec.servers >= 3 && faultySteps > STEPS) specs.push(spec);
  }
  return specs;
}

const run = (spec: ClusterSpec) => runTimeline(spec, { steps: STEPS });

const nameOf = ({ envelope }: Pick<MessageTransit, 'envelope'>): string =>
  `${envelope.from}>${envelope.to}#${envelope.ordinal}.${envelope.copy}`;

const describePassage = (passage: MessageTransit): string => {
  const { endStep, endAtUs, fate, envelope } = passage;
  return [nameOf(passage), envelope.sentAtUs, envelope.message.type, endStep, endAtUs, fate].join(' ');
};

it('leaves out what a server had not sent when it crashed', () => {
  const spec = scenarioToSpec({
    raftlight: 1,
    servers: 3,
    raft: { entryWorkMs: 50 },
    actions: [
      { when: { type: 'RoleChanged', to: 'leader' }, do: 'submit', client: 'C1', command: 'set x 1', server: 'leader' },
      { when: { type: 'EntriesAppended' }, do: 'crash', server: 'leader' },
    ],
  });
  const timeline = runTimeline(spec, { steps: 60 });
  const entries = listMessageTransits(timeline, 0, 60).filter(
    ({ envelope: { message } }) => message.type === 'AppendEntriesRequest' && message.entries.count > 0,
  );
  expect(entries).toEqual([]);
});

describe('the message transits of an interval', () => {
  it.each(SPECS)('are the messages in its events, with their endpoints', (spec) => {
    const timeline = run(spec);
    const from = 200;
    const to = 700;
    const ends = new Map<string, string>();
    timeline.visitEvents(from + 1, to, (step, events) => {
      for (const { fact } of events) {
        if (fact.type === 'MessageSent') ends.set(nameOf(fact), 'open');
        if (fact.type === 'MessageReceived') ends.set(nameOf(fact), `arrived ${step}`);
        if (fact.type === 'MessageLost') ends.set(nameOf(fact), `lost ${step}`);
      }
    });
    const passages = listMessageTransits(timeline, from, to);
    const found = new Map(
      passages.map((passage) => [
        nameOf(passage),
        passage.endStep === null ? 'open' : `${passage.fate} ${passage.endStep}`,
      ]),
    );
    expect(ends.size).toBeGreaterThan(100);
    for (const [name, end] of ends) expect(`${name} ${found.get(name)}`).toBe(`${name} ${end}`);
  });
});

describe('the message transits of a moving interval', () => {
  const move = fc.record({ from: fc.integer({ min: -60, max: 90 }), to: fc.integer({ min: -30, max: 120 }) });

  it.each(SPECS)('equal those of the same interval computed from scratch', async (spec) => {
    await fc.assert(
      fc.property(fc.array(move, { minLength: 1, maxLength: 12 }), (moves) => {
        const timeline = Timeline.of(spec);
        let from = 0;
        let to = 60;
        for (const by of moves) {
          from = Math.min(STEPS, Math.max(0, from + by.from));
          to = Math.min(STEPS, Math.max(from, to + by.to));
          timeline.extendTo({ steps: to });
          expect(listMessageTransitsIncrementally(timeline, from, to).map(describePassage)).toEqual(
            listMessageTransits(timeline, from, to).map(describePassage),
          );
        }
      }),
      { numRuns: sampleSize(5, 10) },
    );
  });

  it('reuse completed transits, and do not revisit their steps', () => {
    const timeline = run(SPECS[0] as ClusterSpec);
    const before = listMessageTransitsIncrementally(timeline, 100, 500).filter(({ endStep }) => endStep !== null);
    const visited: number[] = [];
    const visitRuns = timeline.visitRuns.bind(timeline);
    timeline.visitRuns = (from, to, visit) =>
      visitRuns(from, to, (run) => {
        visited.push(run.step);
        return visit(run);
      });
    const after = new Set(listMessageTransitsIncrementally(timeline, 100, 520));
    expect(before.every((passage) => after.has(passage))).toBe(true);
    expect(visited).toEqual(Array.from({ length: 20 }, (_, index) => 501 + index));
  });
});

describe('lanes and cuts', () => {
  it.each(SPECS)('match the world at every step', (spec) => {
    const timeline = run(spec);
    const { servers } = timeline.spec;
    for (let step = 0; step <= STEPS; step += 13) {
      const world = timeline.worldAt(step);
      for (const host of world.hosts) {
        const lane = getLaneState(host, 0, 0);
        if (lane === null) continue;
        const last = timeline.laneChanges.findLast((change) => change.address === host.address && change.step <= step);
        expect({ ...last, step: 0, atUs: 0 }).toEqual(lane);
      }
      const cut = timeline.cutChanges.findLast((change) => change.step <= step)?.cut;
      expect(cut).toEqual(listCutPairs(world.links, world.hosts.length, servers));
    }
  });
});

import { describe, expect, it } from 'vitest';
import { runSwarm } from '#engine/safety/swarm/swarm.ts';
import { parseCondition } from '#scenario/conditions/compile.ts';
import { findHitsBetween, stepMayMatch } from '#timeline/query-scan.ts';
import { runTimeline } from '../../run-timeline.ts';

function read(source: string) {
  const parsed = parseCondition(source);
  if ('problem' in parsed) throw new Error(JSON.stringify(parsed.problem));
  return parsed.query;
}

const CONDITIONS = [
  'event.server == S3',
  'event.type == "MessageReceived" && event.server == S1',
  'S2 == event.server && event.type == "TimerFired"',
  'event.type == "MessageLost"',
  'event.type == "WriteCompleted" && S1.up',
  'event.type == "RoleChanged" && event.server == S2',
];

const TIMELINES = [2, 9, 17].map((seed) => runTimeline(runSwarm(seed).spec, { steps: 800 }));

describe('skipped steps', () => {
  it.each(CONDITIONS)('contain no event that matches %s', (source) => {
    const query = read(source);
    let passed = 0;
    for (const timeline of TIMELINES) {
      const hits: string[] = [];
      timeline.visitRuns(
        1,
        timeline.steps,
        ({ step, nowUs, hosts, events }): undefined => {
          if (!stepMayMatch(query.narrowed, timeline.index, step)) passed++;
          for (const event of events) {
            if (query.read({ nowUs, step, hosts, event, broken: [] }) === true) hits.push(`${step}.${event.i}`);
          }
        },
        () => true,
      );
      expect(findHitsBetween(timeline, query, 1, timeline.steps).map(({ step, i }) => `${step}.${i}`)).toEqual(hits);
    }
    expect(passed).toBeGreaterThan(100);
  });

  it('do not occur for disjunctions or negations', () => {
    for (const source of ['event.server == S1 || event.server == S2', '!(event.server == S1)', 'event.server != S1']) {
      expect(read(source).narrowed).toEqual({ server: null, kinds: null });
    }
  });
});

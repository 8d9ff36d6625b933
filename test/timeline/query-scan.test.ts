import { expect, it } from 'vitest';
import { parseClaim, parseQuery, type Query } from '#scenario/conditions/compile.ts';
import { defaultScenario } from '#scenario/defaults.ts';
import { type ClaimVerdict, getClaimScan, getWatchScan, type WatchReading } from '#timeline/query-scan.ts';
import { runTimeline } from '../run-timeline.ts';

const actions = [
  { at: 900, do: 'crash', server: 'S1' },
  { at: 1500, do: 'restart', server: 'S1' },
];
const run = () => runTimeline({ raftlight: 1, seed: 3, servers: 3, actions }, { atUs: 3_000_000 });

function claim(source: string): Query {
  const parsed = parseClaim(source, 3);
  if ('problem' in parsed) throw new Error(JSON.stringify(parsed.problem));
  return parsed.query;
}

const timeline = run();
const stepsWhere = (holds: (step: number) => boolean): number[] =>
  Array.from({ length: timeline.steps + 1 }, (_, step) => step).filter(holds);
const leaders = (step: number): number =>
  timeline.worldAt(step).hosts.filter(({ up, state }) => up && state.kind === 'server' && state.raft.role === 'leader')
    .length;
const isUp = (step: number): boolean => timeline.worldAt(step).hosts[0]?.up === true;
const types = (step: number): string[] => timeline.eventsOf(step).map(({ fact }) => fact.type);

function verdictOf(source: string): ClaimVerdict {
  const scan = getClaimScan(timeline, claim(source));
  scan.scanTo(timeline.steps);
  return scan.verdict;
}

it('always: violated at the first step where the condition does not hold', () => {
  expect(verdictOf('always count(up && role == "leader") <= 1')).toEqual({ type: 'holds' });
  expect(verdictOf('always S1.up')).toEqual({ type: 'broken', step: stepsWhere((step) => !isUp(step))[0] });
});

it('sometimes: seen at the first step where the condition holds', () => {
  expect(verdictOf('sometimes S1.currentTerm > 900')).toEqual({ type: 'notSeen' });
  const first = stepsWhere((step) => leaders(step) > 0)[0];
  expect(verdictOf('sometimes any(up && role == "leader")')).toEqual({ type: 'seen', step: first });
});

it('eventually: awaited from the step after the last one where the condition held', () => {
  expect(verdictOf('eventually S1.up')).toEqual({ type: 'reached', step: timeline.steps });
  const lastDown = stepsWhere((step) => !isUp(step)).at(-1) ?? 0;
  expect(verdictOf('eventually !S1.up')).toEqual({ type: 'awaited', step: lastDown + 1 });
  expect(verdictOf('eventually S1.currentTerm > 900')).toEqual({ type: 'awaited', step: 0 });
});

it('for events, always requires all events of a step to match, and the others any', () => {
  const crash = stepsWhere((step) => types(step).includes('Crashed'))[0];
  expect(verdictOf('always event.type != "Crashed"')).toEqual({ type: 'broken', step: crash });
  expect(verdictOf('sometimes event.type == "Crashed"')).toEqual({ type: 'seen', step: crash });
});

it('knows for every step whether its condition holds, in any scan order', () => {
  const inOneGo = getClaimScan(run(), claim('always S1.up'));
  inOneGo.scanTo(timeline.steps);
  const other = run();
  const inSlices = getClaimScan(other, claim('always S1.up'));
  while (!inSlices.scanTo(other.steps, 7));
  expect(inSlices.truths).toEqual(inOneGo.truths);
  const holds = (step: number): boolean => inOneGo.truths.findLast((truth) => truth.step <= step)?.holds === true;
  expect(stepsWhere(holds)).toEqual(stepsWhere(isUp));
});

it('a claim must begin with one of three keywords and have a condition', () => {
  expect(parseClaim('leader(S1)', 3)).toMatchObject({ problem: { type: 'noClaim' } });
  expect(parseClaim('always S1.commitIndex', 3)).toMatchObject({ problem: { type: 'wrongKind', found: 'number' } });
  expect(parseClaim('always', 3)).toMatchObject({ problem: { type: 'expected', what: 'value' } });
});

function query(source: string): Query {
  const parsed = parseQuery(source, 5);
  if ('problem' in parsed) throw new Error(JSON.stringify(parsed.problem));
  return parsed.query;
}

it('a watch has a reading for every step at which its value changed, including steps added later', () => {
  const timeline = runTimeline(defaultScenario, { steps: 60 });
  const terms = getWatchScan(timeline, query('max(currentTerm)'));
  expect(getWatchScan(timeline, query('max(currentTerm)'))).toBe(terms);
  terms.scanTo(40);
  timeline.extendTo({ steps: 300 });
  for (const source of ['max(currentTerm)', 'S1.role', 'leader(S1)', 'count(role == "leader")']) {
    const asked = query(source);
    const expected: WatchReading[] = [];
    for (let step = 0; step <= timeline.steps; step++) {
      const { nowUs, hosts } = timeline.worldAt(step);
      const value = asked.read({ step, nowUs, hosts, event: null, broken: [] });
      if (expected.at(-1)?.value !== value) expected.push({ step, atUs: nowUs, value });
    }
    const watch = getWatchScan(timeline, asked);
    if (watch !== terms) {
      expect(watch.scanTo(20, 15), source).toBe(false);
      expect(watch.scanTo(20, 15), source).toBe(true);
      expect(watch.readings, source).toEqual(expected.filter(({ step }) => step <= 20));
    }
    expect(watch.scanTo(timeline.steps), source).toBe(true);
    expect(watch.readings, source).toEqual(expected);
    expect(expected.length, source).toBeGreaterThan(1);
  }
});

import { expect, it } from 'vitest';
import type { BrokenRuleName } from '#engine/broken-rules/broken-rules.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import { runSwarm } from '#engine/safety/swarm/swarm.ts';
import { traceEventToJson } from '#scenario/json/trace-json.ts';
import { withBrokenRules } from '../../../test/engine/safety/spec.ts';
import { sampleSize } from '../../../test/level.ts';
import { checkLogsForViolations } from '../src/model/safety/check-safety.ts';
import type { LoggedViolationDetail } from '../src/model/safety/violations.ts';
import { parseSampleLogs } from './samples.ts';

/** The trace of a random run with faults, with these rules broken. */
function traceOf(seed: number, ...broken: BrokenRuleName[]): string[] {
  const { spec, faultySteps } = runSwarm(seed, (plain) => withBrokenRules(plain, ...broken));
  const run = openClusterRun(spec, null, true);
  const lines: string[] = [];
  do lines.push(...run.events.map((event) => JSON.stringify(traceEventToJson(event))));
  while (run.step < faultySteps && run.advance());
  return lines;
}

function violationsIn(lines: readonly string[]) {
  return checkLogsForViolations(parseSampleLogs([{ name: 'trace.jsonl', lines }])).violations;
}

it.each<readonly [BrokenRuleName, seed: number, LoggedViolationDetail['type']]>([
  ['voteTwice', 28, 'twoLeaders'],
  ['longerLogWins', 107, 'olderLogElected'],
  ['alwaysTruncate', 72, 'committedMissing'],
  ['leaderOverwrites', 6, 'leaderRemovedEntries'],
  ['commitOldTerm', 12, 'olderTermCommitted'],
  ['commitGoesBack', 12, 'commitFell'],
  ['commitToLastLogIndex', 5, 'twoCommitted'],
  ['stackChanges', 36, 'twoChanges'],
  ['answerOnAppend', 5, 'answerLost'],
])('finds the violation in the trace of a run with %s', (broken, seed, type) => {
  expect(violationsIn(traceOf(seed, broken)).map((violation) => violation.type)).toContain(type);
});

it('finds nothing in runs that follow all rules, even if lines are missing', () => {
  for (let seed = 1; seed <= sampleSize(1, 25); seed++) {
    const lines = traceOf(seed);
    const halves = [lines.filter((_, index) => (index * 7 + seed) % 5 > 0), lines.slice(lines.length / 3)];
    for (const some of [lines, ...halves]) expect(violationsIn(some), `seed ${seed}`).toEqual([]);
  }
});

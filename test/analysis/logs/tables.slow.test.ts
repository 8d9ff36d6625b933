import { expect, test } from 'vitest';
import { runToCompletion } from '#base/job.ts';
import { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { findEntryFateAt } from '#languages/driver/model/entry-fate.ts';
import { atLevel, sampleCases, sampleSize } from '../../level.ts';
import { isConsistent, listAllFutureWinners, listWinners, type Terms } from './naive-model.ts';
import { createMoment, drawTable, HARD_TABLES, listVerdicts, listVerdictsByWinners } from './tables.ts';

function expectNaiveVerdicts(logs: readonly Terms[], maxAppends: number): void {
  const winners = listAllFutureWinners(
    logs.map((log) => ({ log })),
    maxAppends,
  );
  expect(listVerdicts(logs), JSON.stringify(logs)).toEqual(listVerdictsByWinners(logs, winners));
}

function listLogs(length: number, lowestTerm: number): Terms[] {
  if (length === 0) return [[]];
  const terms = [1, 2, 3, 4].filter((term) => term >= lowestTerm);
  return [[], ...terms.flatMap((term) => listLogs(length - 1, term).map((rest) => [term, ...rest]))];
}

test.runIf(atLevel('release'))(
  'every table of three servers, up to three entries and four terms has the verdicts of the naive model',
  () => {
    const logs = listLogs(3, 1);
    let tables = 0;
    for (const [first, a] of logs.entries())
      for (const [second, b] of logs.slice(first).entries())
        for (const c of logs.slice(first + second)) {
          if (!isConsistent([a, b, c])) continue;
          expectNaiveVerdicts([c, a, b], 2);
          tables++;
        }
    expect(tables).toBeGreaterThan(2000);
  },
  900_000,
);

test('so have tables of five servers, many of which one election does not decide', () => {
  const dice = new RandomStream(88);
  const ordinary = Array.from({ length: sampleSize(10, 120) }, () => drawTable(dice, 5, 5, 3));

  const hard = [...HARD_TABLES];
  while (hard.length < sampleSize(12, 24)) {
    const logs = drawTable(dice, 5, 5, 3);
    if (String(listVerdicts(logs)) !== String(listVerdictsByWinners(logs, listWinners(logs)))) hard.push(logs);
  }
  for (const logs of [...ordinary, ...sampleCases(hard, 4, 'release')]) expectNaiveVerdicts(logs, 1);

  for (const logs of hard) {
    const moment = createMoment(logs);
    for (const [term] of logs) {
      const fate = runToCompletion(findEntryFateAt(moment, { index: 1, term: term ?? 1 }, false));
      if (fate.verdict === 'open') expect(Object.values(fate.endings), JSON.stringify(logs)).not.toContain(null);
    }
  }
}, 900_000);

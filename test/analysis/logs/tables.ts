import type { LogMoment } from '#analysis/logs/entry-copies.ts';
import { judgeEntry, surveyLogs } from '#analysis/logs/entry-verdict.ts';
import { runToCompletion } from '#base/job.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import type { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { judgeByWinners, type Terms } from './naive-model.ts';

export function createMoment(logs: readonly Terms[]): LogMoment {
  const currentTerm = Math.max(1, ...logs.flat());
  const servers = logs.map((log, index) => ({ id: `S${index + 1}`, state: { currentTerm, log: [...log] } }));
  const spec = scenarioToSpec({ raftlight: 1, servers });
  return { spec, world: openClusterRun(spec).world(), committed: null };
}

export function listVerdicts(logs: readonly Terms[], moment = createMoment(logs)): string[][] {
  const survey = runToCompletion(surveyLogs(moment));
  return logs.map((log) => log.map((term, position) => judgeEntry(survey, { index: position + 1, term })));
}

export function listVerdictsByWinners(logs: readonly Terms[], winners: readonly Terms[]): string[][] {
  return logs.map((log) => log.map((term, position) => judgeByWinners(winners, position + 1, term)));
}

/** Each term branches off some earlier log, and each server has a prefix of some branch. */
export function drawTable(dice: RandomStream, servers: number, terms: number, maxLength: number): Terms[] {
  const branches: Terms[] = [[]];
  for (let term = 1; term <= terms; term++) {
    const parent = dice.pick(branches);
    const kept = parent.slice(0, dice.between(0, Math.min(parent.length, maxLength - 1)));
    branches.push([...kept, ...Array.from({ length: dice.between(1, maxLength - kept.length) }, () => term)]);
  }

  return Array.from({ length: servers }, () => {
    const branch = dice.pick(branches.slice(1));
    return dice.chance(70) ? branch : branch.slice(0, dice.between(0, branch.length));
  });
}

/** Tables in which an entry that every winner of the next election has can still be lost. */
export const HARD_TABLES: readonly (readonly Terms[])[] = [
  [[1], [1, 1, 5, 5], [1, 1, 5, 5], [1, 4], [3, 3]],
  [[1, 1, 3], [1, 1, 3], [1, 1, 3], [1, 4], [2]],
];

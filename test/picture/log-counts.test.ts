import { expect, it } from 'vitest';
import { runToCompletion } from '#base/job.ts';
import { getRaftState } from '#engine/cluster/hosts.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import { compileIfValid } from '#languages/script/model/transcription/transcribe.ts';
import { countStoredEntries } from '#picture/logs/log-counts.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import { en } from '#texts/en/index.ts';
import { Timeline } from '#timeline/timeline.ts';

/** Counts the copies of the entry by which S1 removes itself, once S2 has stored it too. */
function countRemoval(...settings: string[]) {
  const lines = ['servers: 4', ...settings, 'S1 becomes leader', 'S1 removes S1', 'S1 replicates to S2, reply lost'];
  const timeline = Timeline.of(scenarioToSpec(runToCompletion(compileIfValid(lines.join('\n')))?.scenario as Scenario));
  timeline.extendTo({ steps: 60 });

  let step = 0;
  while (getRaftState(timeline.worldAt(step).hosts[1])?.log.lastIndex === 0) step++;

  const [count] = countStoredEntries(
    { timeline, world: timeline.worldAt(step), name: formatAddress, texts: en },
    null,
    [1],
  );
  return { counted: count?.tally.halves[0]?.counted.length, scope: count?.scope };
}

it('says that a removed leader’s copy is left out only if the rule in force leaves it out', () => {
  expect(countRemoval()).toEqual({ counted: 1, scope: 'besides S1' });
  expect(countRemoval('break: leaderCountsItself')).toEqual({ counted: 2, scope: null });
});

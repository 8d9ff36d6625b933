import { assert, expect, it } from 'vitest';
import { formatAddress } from '#engine/cluster/names.ts';
import type { FactType } from '#engine/cluster/types.ts';
import { readScript } from '#languages/script/describe/script.ts';
import { en } from '#languages/script/texts/english.ts';
import { describeEventInRun } from '#texts/describe/story/event-in-run.ts';
import { runTimeline } from '../../run-timeline.ts';
import { patternOf } from '../../text-patterns.ts';

const { eventSentences } = en;

function describeLast(type: FactType, ...lines: string[]): string {
  const script = readScript(lines.join('\n'), en);
  assert(script.ok);
  const timeline = runTimeline(script.value.scenario, { steps: script.value.compiled.world.step });

  const events = Array.from({ length: timeline.steps }, (_, index) => timeline.eventsOf(index + 1)).flat();
  const event = events.findLast(({ fact }) => fact.type === type);
  assert(event !== undefined);
  return describeEventInRun(timeline, event, formatAddress, en).sentence;
}

it('counts the entries of a repeated request towards how far the logs match', () => {
  const lines = [
    'S3 wins',
    'S3 commits a=1',
    'S3 appends b=2',
    'S3 replicates to S1, reply lost',
    'S3 replicates to S1',
  ];
  expect(describeLast('ConsistencyChecked', ...lines)).toMatch(
    patternOf(eventSentences.logsMatchWithEntries, { lastIndex: 2 }),
  );
});

it('names the index that the leader checks when a rejection arrives twice', () => {
  const lines = [
    'S1: 1',
    'S2: 1 1 1',
    'S3: 1',
    'S2 wins',
    'S2 sends a heartbeat to S1, reply duplicated',
    'the delayed reply arrives',
  ];
  expect(describeLast('StaleRejectionIgnored', ...lines)).toMatch(
    patternOf(eventSentences.StaleRejectionIgnored, { prevLogIndex: 3, checkedIndex: 2 }),
  );
});

it.each([1, 4])('does not call the rejection of a wiped follower old, with %i requests in flight', (window) => {
  const lines = ['S3 wins', 'S3 commits a=1', 'S1 loses its disk', 'S1 restarts', 'S3 sends a heartbeat to S1'];
  expect(describeLast('StaleRejectionIgnored', `with: maxInFlight=${window}`, ...lines)).toMatch(
    patternOf(eventSentences.confirmedEntryRejected, { who: 'S3', prevLogIndex: 1 }),
  );
});

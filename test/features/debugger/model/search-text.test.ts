import { expect, it } from 'vitest';
import { formatAddress } from '#engine/cluster/names.ts';
import { HEARTBEAT_TIMER } from '#engine/cluster/types.ts';
import { getSearchText } from '#features/debugger/model/search-text.ts';
import { en } from '../../../english.ts';
import { runTimeline } from '../../../run-timeline.ts';

it('finds a candidate’s resend timer under that name', () => {
  const actions = ['S2', 'S3'].map((server) => ({ at: 0, do: 'crash', server }));
  const timeline = runTimeline({ raftlight: 1, servers: 3, actions }, { steps: 12 });
  const events = Array.from({ length: 12 }, (_, index) => timeline.eventsOf(index + 1))
    .flat()
    .filter(({ fact }) => 'timer' in fact && fact.timer === HEARTBEAT_TIMER);

  expect(new Set(events.map(({ fact }) => fact.type))).toEqual(new Set(['TimerSet', 'TimerFired']));
  for (const event of events)
    expect(getSearchText(event, [], { timeline, texts: en, name: formatAddress })).toContain(en.timers.resend);
});

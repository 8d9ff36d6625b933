import { expect, it } from 'vitest';
import { listSends } from '#features/debugger/model/code-path.ts';
import { findDelivery, findSender } from '#features/debugger/model/message-jumps.ts';
import { findPathAt } from '#languages/code/model/paths/path.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { Timeline } from '#timeline/timeline.ts';

it.each([0, 4])('leads from each message to its handler and back, with writes of %i ms', (writeMs) => {
  const timeline = Timeline.of(
    scenarioToSpec({ raftlight: 1, servers: 3, seed: 5, disks: { writeMs }, network: { lossPercent: 20 } }),
  );
  timeline.extendTo({ steps: 300 });
  const fates = new Set<string>();

  for (let step = 1; step <= 30; step++) {
    const path = findPathAt(timeline, step);
    const sends = 'handlers' in path ? path.handlers.flatMap(({ visit }) => listSends(visit)) : [];

    for (const { to } of sends) {
      const delivery = findDelivery(timeline, { step, to, earlierSends: 0 });
      fates.add(delivery.fate);
      if (delivery.fate === 'arrived') expect(findSender(timeline, delivery.step)).toMatchObject({ step, to });
      if (delivery.fate === 'lost')
        expect(timeline.eventsOf(delivery.step)[0]?.fact).toMatchObject({ type: 'MessageLost', envelope: { to } });
    }
  }
  expect(fates).toEqual(new Set(['arrived', 'lost']));
});

import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { IntervalIndex, isFaultActiveAt, type ServerFault } from '../src/model/conclusions/server-faults.ts';

const time = fc.nat(100);
const faults = fc.array(
  fc.record({ fromUs: time, lengthUs: fc.option(time) }).map(
    ({ fromUs, lengthUs }): ServerFault => ({
      kind: 'vanished',
      server: 'n1',
      fromUs,
      toUs: lengthUs === null ? null : fromUs + lengthUs,
      peers: [],
      evidence: [],
    }),
  ),
  { maxLength: 60 },
);

it('finds the same faults by time as a linear search', async () => {
  await fc.assert(
    fc.property(faults, time, time, (mixed, us, laterUs) => {
      const times = new IntervalIndex(mixed);
      const all = mixed.toSorted((a, b) => a.fromUs - b.fromUs);
      expect(times.at(us)).toEqual(all.filter((fault) => isFaultActiveAt(fault, us)));
      expect(times.during(us, us + laterUs)).toEqual(
        all.filter(({ fromUs, toUs }) => fromUs <= us + laterUs && (toUs ?? Infinity) >= us),
      );
    }),
    { seed: 1 },
  );
});

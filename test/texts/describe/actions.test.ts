import { expect, it } from 'vitest';
import { formatAddress } from '#engine/cluster/names.ts';
import { LEADER_PLACEHOLDER } from '#engine/simulation/types.ts';
import { describeUserAction } from '#texts/describe/actions.ts';
import { en } from '#texts/en/index.ts';
import { fillTemplate } from '#texts/template.ts';

const describePartition = (...groups: number[][]) => describeUserAction({ do: 'partition', groups }, formatAddress, en);

it('lists the sides of a partition', () => {
  expect(describePartition([1], [2, 3])).toBe(fillTemplate(en.actions.partition.sentence, { sides: 'S1 | S2, S3' }));
});

it('does not put the leader on both sides of a partition', () => {
  const others = fillTemplate(en.actionTargets.exceptLeader, { servers: 'S1, S2, S3' });
  expect(describePartition([LEADER_PLACEHOLDER], [1, 2, 3])).toBe(
    fillTemplate(en.actions.partition.sentence, { sides: `${en.actionTargets.leader} | ${others}` }),
  );
});

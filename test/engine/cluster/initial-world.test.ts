import { expect, test } from 'vitest';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import { formatMessageRef } from '#engine/cluster/names.ts';
import { buildSpec } from '../../raft/test-cluster.ts';

test('simultaneous initial messages arrive by receiver and sender, however they are listed', () => {
  const message = { type: 'RequestVoteResponse', term: 0, voteGranted: false } as const;
  const messages = [
    { from: 2, to: 3, message },
    { from: 1, to: 3, message },
    { from: 3, to: 1, message },
  ];
  const run = openClusterRun({ ...buildSpec(), messages });
  const arrivals: string[] = [];
  while (run.advance(10_000)) if (run.record.envelope !== null) arrivals.push(formatMessageRef(run.record.envelope));

  expect(arrivals).toEqual(['S3>S1#1', 'S1>S3#1', 'S2>S3#1']);
});

import { describe, expect, it } from 'vitest';
import { bitsToRange, RandomPurpose, randomBits } from '#base/random.ts';
import { sampleSize } from '../../../test/level.ts';
import { checkLogsForViolations } from '../src/model/safety/check-safety.ts';
import {
  ETCD_INTERACTION_FILES,
  loadEtcdRaftTrace,
  loadSampleLogs,
  parseSampleLogs,
  SAMPLE_CLUSTERS,
  type SampleLogFile,
} from './samples.ts';

function violationsOf(logs: readonly SampleLogFile[]) {
  return checkLogsForViolations(parseSampleLogs(logs)).violations;
}

/** Drops some lines, duplicates others and truncates one end of the logs. */
function damaged(logs: readonly SampleLogFile[], seed: number): SampleLogFile[] {
  let nth = 0;
  const draw = (count: number): number => bitsToRange(randomBits(seed, RandomPurpose.swarm, 1, 0, nth++), 0, count - 1);
  const percent = [2, 10, 40][draw(3)] ?? 0;
  return logs.map(({ name, lines }) => {
    const from = draw(4) === 0 ? draw(lines.length) : 0;
    const kept = lines.slice(from).flatMap((line) => {
      const isHit = draw(100) < percent;
      return isHit ? (draw(2) === 0 ? [] : [line, line]) : [line];
    });
    return { name, lines: kept };
  });
}

describe.each([
  ...SAMPLE_CLUSTERS.map((cluster) => [cluster, loadSampleLogs(cluster)] as const),
  ...[...ETCD_INTERACTION_FILES, 'trace.ndjson'].map((name) => [name, [loadEtcdRaftTrace(name)]] as const),
])('%s is judged legal', (_, logs) => {
  it('as it is, and each file alone', () => {
    for (const some of [logs, ...logs.map((log) => [log])]) expect(violationsOf(some)).toEqual([]);
  });

  it('with missing, duplicated and truncated lines', () => {
    for (let seed = 0; seed < sampleSize(1, 60); seed++)
      expect(violationsOf(damaged(logs, seed)), `seed ${seed}`).toEqual([]);
  });
});

/** Builds an etcd log for a cluster of the servers a, b and c. */
function etcd(...texts: string[]): SampleLogFile {
  const lines = ['a switched to configuration voters=(10 11 12)', ...texts].map((text, second) =>
    JSON.stringify({ level: 'info', ts: `2026-01-02T03:04:${String(second + 10)}.000Z`, msg: text }),
  );
  return { name: 'all.log', lines };
}

describe('a log shows', () => {
  it.each([
    [
      'two leaders in one term',
      ['a became leader at term 4', 'b became leader at term 4'],
      { type: 'twoLeaders', term: 4, servers: ['a', 'b'] },
      [2, 3],
    ],
    [
      'two votes in one term, one of them counted by the candidate',
      [
        'c [logterm: 1, index: 5, vote: 0] cast MsgVote for a [logterm: 1, index: 5] at term 4',
        'b received MsgVoteResp from c at term 4',
      ],
      { type: 'twoVotes', term: 4, server: 'c', candidates: ['a', 'b'] },
      [2, 3],
    ],
    [
      'a leader for whom too few can have voted',
      [
        'b became candidate at term 4',
        'c [logterm: 1, index: 5, vote: 0] cast MsgVote for b [logterm: 1, index: 5] at term 4',
        'a became leader at term 4',
      ],
      { type: 'noMajority', server: 'a', term: 4 },
      [3, 4],
    ],
    [
      'a vote for a log that is behind',
      ['c [logterm: 3, index: 5, vote: 0] cast MsgVote for a [logterm: 2, index: 9] at term 4'],
      { type: 'olderLogElected', term: 4, server: 'c', peer: 'a' },
      [2],
    ],
    [
      'a term that fell although the log was still there',
      [
        'a became candidate at term 7',
        'a received MsgVoteResp from b at term 7',
        'newRaft a [peers: [], term: 5, commit: 8, applied: 0, lastindex: 9, lastterm: 5]',
      ],
      { type: 'termFell', server: 'a', from: 7, to: 5 },
      [3, 4],
    ],
    [
      'a leader without an entry that had been committed',
      [
        'newRaft a [peers: [], term: 5, commit: 8, applied: 0, lastindex: 9, lastterm: 5]',
        'b [logterm: 5, index: 7] sent MsgVote request to c at term 6',
        'b became leader at term 6',
      ],
      { type: 'committedMissing', server: 'b', term: 6, index: 8 },
      [2, 3],
    ],
    [
      'a committed entry that is removed',
      [
        'newRaft a [peers: [], term: 5, commit: 8, applied: 0, lastindex: 9, lastterm: 5]',
        'found conflict at index 8 [existing term: 5, conflicting term: 4]',
      ],
      { type: 'committedRemoved', server: 'a', index: 8 },
      [2, 3],
    ],
  ])('%s', (_, texts, violation, lines) => {
    const found = violationsOf([etcd(...texts)]);
    expect(found).toMatchObject([violation]);
    expect(found[0]?.evidence).toEqual(lines.map((line) => ({ file: 0, line })));
  });

  it('nothing wrong when a cluster was set up again with the same servers', () => {
    const fresh = 'newRaft a [peers: [], term: 0, commit: 0, applied: 0, lastindex: 0, lastterm: 0]';
    expect(violationsOf([etcd('a became leader at term 4', fresh, 'b became leader at term 4')])).toEqual([]);
  });

  it('nothing wrong when the same log is given under two names', () => {
    const lines = ['entering leader state', 'vote granted: from=v term=3 tally=2'].map(
      (text, second) => `2026-01-02T03:04:1${second}.000Z [INFO]  raft: ${text}`,
    );
    const logs = ['one.log', 'two.log'].map((name) => ({ name, lines }));
    expect(violationsOf(logs)).toEqual([]);
  });
});

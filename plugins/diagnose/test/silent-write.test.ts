import { expect, it } from 'vitest';
import { consecutive, patternOf } from '../../../test/text-patterns.ts';
import { listOutages } from '../src/model/conclusions/report.ts';
import { analyzeSampleLogs, listFindingSentences } from './samples.ts';
import { en } from './texts.ts';

/** Model-written lines in the style of etcd 3.4, whose Raft lines have whole seconds only. */
const [A, B, C] = ['a1a1a1a1a1a1a1a1', 'b2b2b2b2b2b2b2b2', 'c3c3c3c3c3c3c3c3'];
const raft = (time: string, text: string): string => `raft2026/04/02 09:00:${time} INFO: ${text}`;
const warning = (time: string, text: string): string => `2026-04-02 09:00:${time} W | ${text}`;
const follows = (time: string, id: string, leader: string, term: number): string[] => [
  raft(time, `${id} became follower at term ${term}`),
  raft(time, `raft.node: ${id} elected leader ${leader} at term ${term}`),
];
const wins = (time: string, id: string, term: number): string[] => [
  raft(time, `${id} is starting a new election at term ${term - 1}`),
  raft(time, `${id} became candidate at term ${term}`),
  raft(time, `${id} became leader at term ${term}`),
];

/** The leader's write begins at 09:00:20.95, and another server is elected within the next second. */
function analyze(...duringWrite: readonly string[]) {
  const write = warning('32.950000', 'wal: sync duration of 12s, expected less than 1s');
  return analyzeSampleLogs([
    { name: 'a.log', lines: [...wins('02', A, 2), ...duringWrite, write, ...follows('32', A, B, 3)] },
    { name: 'b.log', lines: [...follows('02', B, A, 2), ...wins('21', B, 3)] },
    { name: 'c.log', lines: [...follows('02', C, A, 2), ...follows('21', C, B, 3)] },
  ]);
}

it('a leader that logs nothing during one long write was paused or its disk hung, and that is an outage', () => {
  const report = analyze();
  const text = listFindingSentences(report).join('\n');
  expect(text).toMatch(
    consecutive(
      /09:00:2[01]\.\d/,
      patternOf(en.clusterLogs.found.noLeader, { duration: /.*1\.1 s/ }),
      en.clusterLogs.causes.pausedOrHung,
    ),
  );
  expect(text).not.toMatch(/slow/);
  expect(listOutages(report)).toHaveLength(1);
});

it('a leader that goes on logging during the write has a slow disk', () => {
  const late = `etcdserver: read-only range request "key:\\"k\\" " with result "error:context canceled" took too long (5s) to execute`;
  expect(listFindingSentences(analyze(warning('26.000000', late))).join('\n')).toMatch(
    patternOf(en.clusterLogs.causes.slowDisk),
  );
});

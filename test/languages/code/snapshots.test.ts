import { beforeAll, expect, it } from 'vitest';
import { listServerHosts } from '#engine/cluster/hosts.ts';
import { listGaps } from '#languages/code/model/gaps.ts';
import { traceEvent } from '#languages/code/model/paths/path.ts';
import { checkCode } from '#scenario/checks/check-code.ts';
import { interpreterPort } from '#scenario/code.ts';
import { parseScenario } from '#scenario/parse.ts';
import { PRESETS } from '#scenario/presets.ts';
import { runTimeline } from '../../run-timeline.ts';
import { listInputs } from './paths/random-inputs.ts';
import { editCode, editSnapshotCode, RAFT_CODE } from './programs.ts';

beforeAll(interpreterPort.load);

it('gives every event a path under mit-lab, and lets its code be edited', () => {
  const writes = Array.from({ length: 11 }, () => ({
    at: 400,
    do: 'submit',
    client: 'C1',
    command: 'add x 1',
    server: 'S1',
  }));
  const actions = [{ at: 1, do: 'crash', server: 'S3' }, ...writes, { at: 700, do: 'restart', server: 'S3' }];
  const raft = PRESETS.find(({ id }) => id === 'mit-lab')?.raft;
  const timeline = runTimeline(
    { raftlight: 1, servers: 3, raft, timers: { scriptMs: { S1: [10] } }, actions },
    { atUs: 900_000 },
  );

  const paths = listInputs(timeline).map((handled) => traceEvent([handled]));
  const handlers = paths.flatMap((path) => ('handlers' in path ? path.handlers : []));
  expect(paths.filter((path) => 'reason' in path)).toEqual([]);
  expect(handlers.map(({ visit }) => visit.block.id)).toEqual(expect.arrayContaining(['take', 'install', 'installed']));
  expect(listGaps(timeline.spec)).toEqual([]);
});

it.each([{ raft: { snapshotEntries: 5 } }, { actions: [{ at: 1, do: 'snapshot', server: 'S1' }] }])(
  'accepts %j only for code with snapshots',
  (members) => {
    const isValid = (code: string) => checkCode(parseScenario({ raftlight: 1, servers: 3, ...members, code })).ok;
    expect([RAFT_CODE, editSnapshotCode({})].map(isValid)).toEqual([false, true]);
  },
);

it('leaves the names of snapshots to a program without their handlers', () => {
  const code = editCode({
    'persistent.log': 'log = []\nsnapshot = 3\ninstalling = true',
    'persist.write': 'snapshot = disk.snapshot + 1\ndisk.write(currentTerm, votedFor, log, snapshot)',
  });
  const timeline = runTimeline({ raftlight: 1, servers: 3, code }, { steps: 30 });
  expect(listServerHosts(timeline.worldAt(30)).map(({ up }) => up)).toEqual([true, true, true]);
});

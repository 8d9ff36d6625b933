import { expect, it } from 'vitest';
import { describeSettingChanges } from '#page/dialogs/setting-changes.ts';
import type { Scenario } from '#scenario/types.ts';
import { en } from '#texts/en/index.ts';

it('gives each changed setting with its unit', () => {
  const before: Scenario = { raftlight: 1, servers: 3 };
  const raft = { heartbeatMs: 35, electionTimeoutMs: [400, 500] } as const;

  expect(describeSettingChanges(before, { ...before, seed: 7, raft, network: { lossPercent: 5 } }, en)).toEqual([
    'Seed: 7',
    'Election timeout: 400–500 ms',
    'Heartbeat interval: 35 ms',
    'Loss: 5 %',
  ]);
});

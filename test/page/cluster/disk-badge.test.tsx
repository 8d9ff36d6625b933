import { render, screen, waitFor } from '@testing-library/react';
import { beforeEach, expect, it } from 'vitest';
import { ClusterView } from '#page/cluster/cluster-view.tsx';
import type { Scenario } from '#scenario/types.ts';
import { en } from '#texts/en/index.ts';
import { drawFrame, openDefaultRun, seekToMs, timeline } from '../page.tsx';
import { stubElementSize } from '../stub-element-size.ts';

stubElementSize(620, 460);

/** S1 receives the command at 315 ms and writes it until 345 ms. */
const scenario: Scenario = {
  raftlight: 1,
  seed: 1,
  servers: 3,
  raft: { electionTimeoutMs: [600, 1200], heartbeatMs: 300 },
  network: { latencyMs: 15 },
  disks: { writeMs: 30 },
  timers: { scriptMs: { S1: [50], S2: [900], S3: [900] } },
  actions: [
    { at: 300, do: 'submit', client: 'C1', command: 'set x 3', server: 'S1' },
    { at: 302, do: 'submit', client: 'C1', command: 'set x 4', server: 'S1' },
  ],
};

const server = (name: string) => screen.getByRole('button', { name: new RegExp(`^${name}, `) });
const badge = (name: string) => document.querySelector(`.disk-badge[data-of="${name.slice(1)}"]`);
/** Returns how many of the first disk gauge's 12 px are filled. */
const filled = () =>
  Number(document.querySelector('.disk-fill')?.parentElement?.getAttribute('stroke-dasharray')?.split(' ')[0]);

/** The disk badge is loaded after the first render. */
beforeEach(async () => {
  openDefaultRun(scenario);
  render(<ClusterView />);
  seekToMs(320);
  await waitFor(() => expect(badge('S1')).not.toBeNull());
});

it('shows a disk only while a write is pending', () => {
  seekToMs(310);
  expect(badge('S1')).toBeNull();
  seekToMs(320);
  expect(badge('S1')).not.toBeNull();
  expect(badge('S2')).toBeNull();
  seekToMs(380);
  expect(badge('S1')).toBeNull();
  expect(badge('S2')).not.toBeNull();
});

it('fills with virtual time, frame by frame, reusing its DOM node', () => {
  seekToMs(320);
  const node = document.querySelector('.disk-fill');
  const shown = [315, 330, 345].map((ms) => {
    drawFrame(ms * 1000);
    return filled();
  });
  expect(shown).toEqual([0, 6, 12]);
  expect(document.querySelector('.disk-fill')).toBe(node);
});

it('shows the correct fill when it mounts after the last frame', () => {
  seekToMs(310);
  timeline().extendTo({ atUs: 330_000 });
  drawFrame(330_000, timeline().worldAt(timeline().steps));
  expect(badge('S1')).toBeNull();
  seekToMs(330);
  expect(filled()).toBe(6);
});

it('has a bar for each queued write, and shows the messages that wait for the disk', () => {
  seekToMs(316);
  expect(server('S1')).toHaveAccessibleName(
    en.cluster.server('S1', en.common.roles.leader, 1, `, ${en.cluster.writes(1, 2)}`),
  );
  expect(badge('S1')?.querySelectorAll('.disk-queued')).toHaveLength(0);
  expect(badge('S1')).toHaveTextContent('2×');
  seekToMs(320);
  expect(server('S1')).toHaveAccessibleName(
    en.cluster.server('S1', en.common.roles.leader, 1, `, ${en.cluster.writes(2, 2)}`),
  );
  expect(badge('S1')?.querySelectorAll('.disk-queued')).toHaveLength(1);
  seekToMs(361);
  expect(server('S2')).toHaveAccessibleName(
    en.cluster.server('S2', en.common.roles.follower, 1, `, ${en.cluster.writes(1, 1)}`),
  );
  expect(badge('S2')).not.toHaveTextContent('×');
});

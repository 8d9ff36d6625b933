import { render, screen, within } from '@testing-library/react';
import { beforeEach, expect, it } from 'vitest';
import Inspector from '#features/debugger/inspector/inspector.tsx';
import { en } from '../../english.ts';
import { drawFrame, openSceneAt, seekToMs, select } from '../../page/page.tsx';

async function open(id: string, variant: string | null, atMs: number, server: number): Promise<void> {
  await openSceneAt(id, variant, atMs);
  select({ kind: 'server', id: server });
}

const values = (region: HTMLElement) =>
  within(region)
    .getAllByRole('definition')
    .map(({ textContent, previousElementSibling }) => `${previousElementSibling?.textContent ?? ''}: ${textContent}`);

beforeEach(() => {
  render(<Inspector />);
});

it('lists pending writes, their completion times, and what waits for them', async () => {
  await open('disk-and-network', null, 330, 1);
  const queue = screen.getByRole('region', { name: en.inspector.diskQueue });
  expect(queue).toHaveTextContent(`${en.inspector.writeOf(2, 1, 1)}${en.inspector.durableAt('345')}`);
  expect(within(queue).getByText(en.inspector.waitsForDisk('AppendEntries', 'S2'))).toBeInTheDocument();
  expect(within(queue).getByText(en.inspector.waitsForDisk('AppendEntries', 'S3'))).toBeInTheDocument();
  const bar = queue.querySelector('progress');
  drawFrame(330_000);
  expect(bar?.value).toBe(0.5);
  drawFrame(345_000);
  expect(bar?.value).toBe(1);
  seekToMs(400);
  expect(screen.queryByRole('region', { name: en.inspector.diskQueue })).toBeNull();
});

it('shows nothing waiting for the disk of a leader that sends immediately', async () => {
  await open('disk-and-network', 'parallel', 330, 1);
  expect(screen.getByRole('region', { name: en.inspector.diskQueue })).not.toHaveTextContent('waits');
});

it('shows how a leader sends to its followers, and how full the window is', async () => {
  await open('pipelining', 'lost', 232, 1);
  const flows = () => values(screen.getByRole('region', { name: en.inspector.flows }));
  expect(flows()).toEqual(['S2: replicate 3/3', 'S3: replicate 3/3']);
  seekToMs(262);
  expect(flows()[0]).toBe('S2: probe, waiting');
});

it('shows no flow control on a follower or without pipelining', async () => {
  await open('pipelining', null, 232, 2);
  expect(screen.queryByRole('region', { name: en.inspector.flows })).toBeNull();
  await open('pipelining', 'one-at-a-time', 232, 1);
  expect(screen.getByRole('region', { name: en.inspector.followers })).toBeInTheDocument();
  expect(screen.queryByRole('region', { name: en.inspector.flows })).toBeNull();
});

import { act, render, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeEach, expect, it } from 'vitest';
import Inspector from '../../../src/page/debugger/inspector.tsx';
import { getLogicalClocks } from '../../../src/run/timeline/causality.ts';
import { en } from '../../../src/texts/en/index.ts';
import { app, applyActions, openDefaultRun, seekStep, select, timeline } from '../page.tsx';

const region = (): HTMLElement => screen.getByRole('region', { name: en.order.title });

beforeEach(() => {
  openDefaultRun();
  seekStep(40);
  act(() => app().setCompared(null));
  render(<Inspector />);
});

function show(step: number): void {
  seekStep(step);
  select({ kind: 'event', step, i: 0 });
}

/** Returns the first step from 2 on that has the given causal order relative to step 40. */
function findStep(verdict: string): number {
  const clocks = getLogicalClocks(timeline());
  for (let step = 2; step < 40; step++) if (clocks.compare(step, 40) === verdict) return step;
  throw new Error(`no step is ${verdict}`);
}

it('shows the clocks of an event', () => {
  show(40);
  const stamp = getLogicalClocks(timeline()).getTimestamp(40);
  expect(region()).toHaveTextContent(`Lamport ${stamp?.lamport}`);
  for (const [host, known] of stamp?.vector ?? []) {
    if (host > 100) continue;
    expect(within(region()).getByRole('row', { name: `S${host} ${known}` })).toBeInTheDocument();
  }
});

it('shows how two events are ordered, with a link to each event of the causal chain', async () => {
  show(40);
  await userEvent.click(screen.getByRole('button', { name: en.order.keep }));
  const before = findStep('before');
  show(before);
  expect(region()).toHaveTextContent(`#${before} happened before #40`);
  const way = within(region()).getAllByRole('listitem');
  expect(way.at(-1)).toHaveTextContent('#40');
  const apart = findStep('concurrent');
  show(apart);
  expect(region()).toHaveTextContent(`#${apart} and #40 are concurrent`);
  expect(within(region()).queryAllByRole('listitem')).toEqual([]);
  show(before);
  await userEvent.click(within(within(region()).getAllByRole('listitem').at(-1) as HTMLElement).getByRole('button'));
  expect(app().cursor.step).toBe(40);
  await userEvent.click(screen.getByRole('button', { name: en.order.stop(40) }));
  expect(region()).not.toHaveTextContent('happened before');
});

it('shows the differences between two moments, also across branches, and where their runs diverge', async () => {
  show(40);
  await userEvent.click(screen.getByRole('button', { name: en.order.keep }));
  seekStep(30);
  applyActions({ do: 'crash', server: 1 });
  act(() => app().stepForward());
  const { step } = app().cursor;
  show(step);
  const differs = (): HTMLElement => screen.getByRole('region', { name: en.order.differs });
  const up = within(differs()).getByRole('row', { name: /^S1 up/ });
  expect(
    within(up)
      .getAllByRole('cell')
      .map((cell) => cell.textContent),
  ).toEqual(['true', 'false']);
  await userEvent.click(within(differs()).getByRole('button', { name: en.order.part(31) }));
  expect(app().cursor.step).toBe(31);
  const { branchId } = app();
  act(() => app().setCompared({ branchId, step: 31 }));
  show(31);
  expect(screen.queryByRole('region', { name: en.order.differs })).not.toBeInTheDocument();
});

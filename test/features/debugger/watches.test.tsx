import { act, render, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeEach, expect, it } from 'vitest';
import WatchesPane from '#features/debugger/breakpoints/watches-pane.tsx';
import { setWatches } from '#page/store/breakpoints/debug-queries.ts';
import { en } from '../../english.ts';
import { app, openDefaultRun, seekStep } from '../../page/page.tsx';
import { ANY, exactly } from '../../text-patterns.ts';

beforeEach(() => {
  act(() => setWatches([]));
  openDefaultRun();
  seekStep(60);
  render(<WatchesPane />);
});

async function watch(source: string): Promise<void> {
  await userEvent.type(screen.getByLabelText(en.watches.condition), source);
  await userEvent.click(within(region()).getByRole('button', { name: en.dialogs.breakpoints.add }));
}

const region = (): HTMLElement => document.querySelector('.watches') as HTMLElement;

it('shows a value at every moment with its history, and jumps to its last change', async () => {
  await watch('max(currentTerm)');
  expect(screen.getByLabelText(en.watches.condition)).toHaveFocus();
  expect(within(region()).getByText('1', { selector: 'output' })).toBeInTheDocument();
  seekStep(0);
  expect(within(region()).getByText('0', { selector: 'output' })).toBeInTheDocument();
  expect(
    within(region()).getByRole('img', { name: en.watches.history('max(currentTerm)', 0, '') }),
  ).toBeInTheDocument();
  seekStep(60);
  const plot = within(region()).getByRole('img', {
    name: exactly(en.watches.history('max(currentTerm)', 1, en.watches.since(ANY))),
  });
  const since = Number(/\d+$/.exec(plot.getAttribute('aria-label') ?? '')?.[0]);
  await userEvent.click(within(region()).getByRole('button', { name: en.watches.toLast('max(currentTerm)') }));
  expect(app().cursor.step).toBe(since);
  await userEvent.click(screen.getByRole('button', { name: en.dialogs.breakpoints.removeThis('max(currentTerm)') }));
  expect(screen.queryByText('max(currentTerm)')).not.toBeInTheDocument();
});

it('rejects a query about events, with the reason', async () => {
  await userEvent.type(screen.getByLabelText(en.watches.condition), 'event.type == "Crashed"');
  expect(within(region()).getByRole('button', { name: en.dialogs.breakpoints.add })).toBeDisabled();
  expect(screen.getByText(en.watches.noEvents)).toBeInTheDocument();
});

import { screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeEach, expect, it } from 'vitest';
import { appStore } from '../../../src/page/store/store.ts';
import { openDefaultRun, renderRoute, replaceFieldText } from '../../../test/page/page.tsx';

beforeEach(() => openDefaultRun({}, 0));

it('recommends an election timeout for the displayed cluster', async () => {
  const place = await renderRoute('experiment');
  await waitFor(() => expect(place).toHaveTextContent(/Recommended: election timeouts from \d+ to \d+ ms/));
  // A recommendation based on only some of the runs is marked as preliminary.
  expect(place).toHaveTextContent('this recommendation may still change');
  await userEvent.click(screen.getByRole('button', { name: 'Stop' }));
  expect(place).not.toHaveTextContent('this recommendation may still change');
  await userEvent.selectOptions(screen.getByLabelText('Try another timeout'), '50 ms');
  expect(place).toHaveTextContent(/With timeouts of 50 to 100 ms .* and \d+ days if it takes 10 times as long\./);
});

it('compares a cluster with and without PreVote, and varies another parameter for the next question', async () => {
  const place = await renderRoute('experiment');
  await userEvent.click(screen.getByRole('button', { name: 'How PreVote helps when a server returns' }));
  await waitFor(() => expect(place).toHaveTextContent('PreVote would have prevented 100% of these elections.'));
  await userEvent.click(screen.getByRole('button', { name: 'Time to a new leader' }));
  expect(screen.getByLabelText('Setting to vary')).toHaveValue('timeoutMs');
});

it('measures the chosen metric, and opens the slowest run', async () => {
  const place = await renderRoute('experiment');
  await userEvent.click(screen.getByRole('button', { name: 'Time to a new leader' }));
  await userEvent.selectOptions(screen.getByLabelText('Setting to vary'), 'Crashed servers');
  await replaceFieldText(screen.getByLabelText('Values'), 'one');
  await userEvent.click(screen.getByRole('button', { name: 'Start' }));
  expect(screen.getByRole('alert')).toHaveTextContent('“Crashed servers” takes numbers from 0');
  await replaceFieldText(screen.getByLabelText('Values'), '0, 3');
  await replaceFieldText(screen.getByLabelText('Runs per value'), '10');
  await userEvent.click(screen.getByRole('button', { name: 'Start' }));
  expect(screen.getByRole('alert')).toHaveTextContent('are needed to elect a leader. Crash fewer servers.');
  await replaceFieldText(screen.getByLabelText('Values'), '0, 1');
  await userEvent.click(screen.getByRole('button', { name: 'Start' }));
  await waitFor(() => expect(screen.queryByRole('button', { name: 'Stop' })).toBeNull());
  const rows = [...place.querySelectorAll('tbody tr')].map((row) => Number(row.querySelector('td')?.textContent));
  expect(rows).toHaveLength(2);
  expect(rows.every((mean) => mean > 50 && mean < 2000)).toBe(true);
  await userEvent.click(screen.getByRole('button', { name: 'Show the slowest run' }));
  expect(appStore.getState().scenario.actions).toMatchObject([{ do: 'crash' }]);
});

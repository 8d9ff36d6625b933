import { screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeEach, expect, it } from 'vitest';
import { appStore } from '#page/store/store.ts';
import { fillTemplate } from '#texts/template.ts';
import { openDefaultRun, renderRoute, replaceFieldText } from '../../../test/page/page.tsx';
import { patternOf } from '../../../test/text-patterns.ts';
import { experimentStore, stopExperiment } from '../src/state/experiment-store.ts';
import { en } from './texts.ts';

beforeEach(() => openDefaultRun({}, 0));

it('recommends an election timeout for the displayed cluster', async () => {
  const place = await renderRoute('experiment');
  await waitFor(() =>
    expect(place).toHaveTextContent(patternOf(en.experiments.recommended, { low: /\d+/, high: /\d+/ })),
  );
  // A recommendation based on only some of the runs is marked as preliminary.
  expect(place).toHaveTextContent(en.experiments.notFinal);
  await userEvent.click(screen.getByRole('button', { name: en.experiments.stop }));
  expect(place).toHaveTextContent(en.experiments.notFinal);
  await userEvent.selectOptions(screen.getByLabelText(en.experiments.tryAnother), '50 ms');
  expect(place).toHaveTextContent(patternOf(en.experiments.costs, { low: 50, high: 100 }));
});

it('compares a cluster with and without PreVote, and varies another parameter for the next question', async () => {
  const place = await renderRoute('experiment');
  await userEvent.click(screen.getByRole('button', { name: en.experiments.measures.returningServer }));
  await waitFor(() => expect(place).toHaveTextContent(fillTemplate(en.experiments.preVoteSaves, { percent: 100 })));
  await userEvent.click(screen.getByRole('button', { name: en.experiments.measures.newLeader }));
  expect(screen.getByLabelText(en.experiments.vary)).toHaveValue('timeoutMs');
});

it('measures the chosen metric, and opens the slowest run', async () => {
  const place = await renderRoute('experiment');
  await userEvent.click(screen.getByRole('button', { name: en.experiments.measures.newLeader }));
  await userEvent.selectOptions(screen.getByLabelText(en.experiments.vary), en.experiments.settings.crashed);
  await replaceFieldText(screen.getByLabelText(en.experiments.values), 'one');
  await userEvent.click(screen.getByRole('button', { name: en.experiments.start }));
  expect(screen.getByRole('alert')).toHaveTextContent(
    patternOf(en.experiments.problems.badNumber, { name: en.experiments.settings.crashed, least: 0 }),
  );
  await replaceFieldText(screen.getByLabelText(en.experiments.values), '0, 3');
  await replaceFieldText(screen.getByLabelText(en.experiments.runs), '10');
  await userEvent.click(screen.getByRole('button', { name: en.experiments.start }));
  expect(screen.getByRole('alert')).toHaveTextContent(patternOf(en.experiments.problems.noMajority));
  await replaceFieldText(screen.getByLabelText(en.experiments.values), '0, 1');
  await userEvent.click(screen.getByRole('button', { name: en.experiments.start }));
  await waitFor(() => expect(screen.queryByRole('button', { name: en.experiments.stop })).toBeNull());
  const rows = [...place.querySelectorAll('tbody tr')].map((row) => Number(row.querySelector('td')?.textContent));
  expect(rows).toHaveLength(2);
  expect(rows.every((mean) => mean > 50 && mean < 2000)).toBe(true);
  await userEvent.click(screen.getByRole('button', { name: en.experiments.showSlowest }));
  expect(appStore.getState().scenario.actions).toMatchObject([{ do: 'crash' }]);
});

const RUNS = 333;

/** Stops the experiment as soon as this share of its runs is done, without waiting for the page to render. */
function stopAtShare(share: number): void {
  const unsubscribe = experimentStore.subscribe(({ now }) => {
    if (now?.experiment.runs !== RUNS || now.done < share * now.numbers.length * now.experiment.runs) return;
    unsubscribe();
    stopExperiment();
  });
}

it.each([0, 0.1, 0.5])('says that it was stopped at %f of its runs, and can start again', async (share) => {
  const place = await renderRoute('experiment');
  await userEvent.click(screen.getByRole('button', { name: en.experiments.measures.firstLeader }));
  await replaceFieldText(screen.getByLabelText(en.experiments.runs), String(RUNS));
  stopAtShare(share);
  await userEvent.click(screen.getByRole('button', { name: en.experiments.start }));

  const stopped = patternOf(en.experiments.stopped, { done: /\d+/, all: /\d+/ });
  await waitFor(() => expect(place).toHaveTextContent(stopped));

  await userEvent.click(screen.getByRole('button', { name: en.experiments.startAgain }));
  await waitFor(() => expect(experimentStore.getState().now?.state).toBe('complete'));
  expect(place).not.toHaveTextContent(stopped);
});

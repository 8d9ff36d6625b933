import { act, fireEvent, render, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it } from 'vitest';
import PicturePanel from '#page/diagrams/picture-panel.tsx';
import { showSceneDiagram } from '#page/layout/panes.ts';
import { en } from '../../english.ts';
import { ANY, anyOf, patternOf, startingWith } from '../../text-patterns.ts';
import { goToNextStop, openSceneAt } from '../page.tsx';
import { stubElementSize } from '../stub-element-size.ts';

stubElementSize(620, 180);

/** Returns the table's numbers, keyed by column header. */
function counts(): Record<string, string> {
  const [heads, runs] = screen.getAllByRole('row');
  const names = within(heads as HTMLElement).getAllByRole('columnheader');
  const cells = within(runs as HTMLElement).getAllByRole('cell');
  return Object.fromEntries(names.map((name, place) => [name.textContent, cells[place]?.textContent ?? '']));
}

const findSummary = () =>
  screen.findByText(anyOf(en.pictures.elections.half(ANY, ANY), en.pictures.elections.noneLed(ANY, ANY)));

it('hides the answer to its scene’s question, and then computes with the scene’s times', async () => {
  await openSceneAt('election-timeout', 't30');
  render(<PicturePanel />);
  expect(await screen.findByText(en.pictures.withheld.elections)).toBeInTheDocument();
  expect(screen.queryByRole('slider')).toBeNull();
  goToNextStop();
  expect(await findSummary()).toHaveTextContent(
    `${en.pictures.elections.half(200, '67')} ${en.pictures.elections.split(90)}`,
  );
  expect(screen.getByRole('slider')).toHaveAttribute('aria-valuetext', '30 to 60 ms');
  expect(counts()).toEqual({ 1: '110', 2: '75', 3: '11', 4: '3', 5: '1', 'no leader': '0' });
});

it('recomputes for another timeout and latency, and can be stopped and resumed', async () => {
  await openSceneAt('first-election');
  act(() => showSceneDiagram('elections'));
  render(<PicturePanel />);
  const slider = await screen.findByRole('slider');
  fireEvent.change(slider, { target: { value: '0' } });
  expect(slider).toHaveAttribute('aria-valuetext', '15 to 30 ms');
  await userEvent.click(screen.getByRole('button', { name: en.pictures.elections.stop }));
  const partly = screen.getByText(patternOf(en.pictures.elections.counting(ANY, 200))).textContent;
  expect(partly).not.toContain('200 of 200');
  await userEvent.click(screen.getByRole('button', { name: en.pictures.elections.goOn }));
  expect(await findSummary()).toHaveTextContent(en.pictures.elections.noneLed(200, '450'));
  await userEvent.click(screen.getByRole('button', { name: en.pictures.elections.ms('150') }));
  fireEvent.change(slider, { target: { value: '11' } });
  expect(slider).toHaveAttribute('aria-valuetext', '600 to 1200 ms');
  expect(await screen.findByText(startingWith(en.pictures.elections.half(200, ANY)))).toBeInTheDocument();
});

it('follows the network when it becomes faster, and keeps the time axis clear of the bar beside it', async () => {
  await openSceneAt('election-timeout', 't15', 600);
  render(<PicturePanel />);
  const { elections } = en.pictures;
  expect(await findSummary()).toHaveTextContent(elections.noneLed(200, '450'));
  expect(screen.queryByText('450')).toBeNull();
  goToNextStop();
  expect(screen.getByRole('button', { name: elections.ms('1'), pressed: true })).toBeInTheDocument();
  await findSummary();
  expect(counts()[elections.nobody]).toBe('0');
});

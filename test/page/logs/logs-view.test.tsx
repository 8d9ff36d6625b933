import { act, fireEvent, render, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeEach, expect, it, vi } from 'vitest';
import { LogsView } from '../../../src/page/logs/logs-view.tsx';
import { openMenuStore } from '../../../src/page/state/open-menu.ts';
import { openPanel } from '../../../src/page/state/panels.ts';
import { appStore } from '../../../src/page/state/store.ts';
import type { Scenario } from '../../../src/run/scenario/types.ts';
import { en } from '../../../src/texts/en/index.ts';
import { app, goToNextStop, openSceneAt, seekStep, seekToFirstEvent } from '../page.tsx';
import { stubElementSize } from '../stub-element-size.ts';

stubElementSize(888, 460);

const x3 = { term: 1, command: 'set x 3' };
const y7 = { term: 3, command: 'set y 7' };
const z2 = { term: 2, command: 'set z 2' };
const z9 = { term: 2, command: 'set z 9' };
const progress = { nextIndex: { S2: 3, S3: 2 }, matchIndex: { S2: 2, S3: 1 } };

/** S1 leads term 3. S3 has an entry of term 2 where the leader has one of term 3. */
const scenario: Scenario = {
  raftlight: 1,
  seed: 1,
  clients: 0,
  servers: [
    { id: 'S1', state: { currentTerm: 3, role: 'leader', log: [x3, y7], ...progress } },
    { id: 'S2', state: { currentTerm: 3, log: [x3, y7] } },
    { id: 'S3', state: { currentTerm: 3, log: [x3, z2, z9] } },
  ],
  raft: { electionTimeoutMs: [150, 300], heartbeatMs: 50 },
  network: { latencyMs: 10 },
};

const row = (name: string) => screen.getByRole('row', { name: new RegExp(`^${name}, `) });

beforeEach(() => {
  app().openScenario(scenario, { kind: 'custom' });
});

it('has a row per server with its numbers, and a cell per entry with its state', () => {
  render(<LogsView />);
  expect(row('S1')).toHaveAccessibleName('S1, leader, term 3: 2 entries, commit 2, applied 2');
  const cells = within(row('S3'));
  expect(cells.getByRole('gridcell', { name: 'index 1, term 1, x=3, committed' })).toBeInTheDocument();
  expect(cells.getByRole('gridcell', { name: 'index 2, term 2, z=2, not committed' })).toBeInTheDocument();
  expect(screen.getByText('committed up to 2: stored by 2 of 3')).toBeInTheDocument();
  expect(screen.getByRole('img', { name: en.logs.conflictsFrom(2) })).toBeInTheDocument();
  expect(screen.getByText('x=3 y=7', { selector: 'text' })).toBeInTheDocument();
});

it('shows the leader’s matchIndex and nextIndex', () => {
  render(<LogsView />);
  expect(screen.getByRole('img', { name: 'S1 knows match 2 and tries next 3' })).toBeInTheDocument();
  expect(screen.getByRole('img', { name: 'S1 knows match 1 and tries next 2' })).toBeInTheDocument();
});

it('shows removed entries as ghosts for one event, and the comparison that removed them', () => {
  render(<LogsView />);
  seekToFirstEvent('LogTruncated');
  expect(within(row('S3')).getByRole('gridcell', { name: /^index 3, term 2, z=9, removed/ })).toBeInTheDocument();
  expect(screen.getByRole('img', { name: /^S3 checks: it had term 2 here, and now has 3/ })).toBeInTheDocument();
  act(() => app().stepForward());
  seekStep(app().cursor.step + 1);
  expect(within(row('S3')).queryByRole('gridcell', { name: /removed/ })).toBeNull();
});

it('navigates the grid by arrow keys and selects the same entry in every row', async () => {
  render(<LogsView />);
  act(() =>
    within(row('S1'))
      .getByRole('gridcell', { name: /^index 1,/ })
      .focus(),
  );
  await userEvent.keyboard('{ArrowRight}{ArrowDown}');
  expect(within(row('S2')).getByRole('gridcell', { name: /^index 2,/ })).toHaveFocus();
  await userEvent.keyboard('{Enter}');
  expect(app().selection).toEqual({ kind: 'entry', index: 2, term: 3 });
  const selected = screen.getAllByRole('gridcell', { selected: true });
  expect(selected.map((cell) => cell.getAttribute('aria-label'))).toEqual([
    'index 2, term 3, y=7, committed',
    'index 2, term 3, y=7, committed',
  ]);
  await userEvent.keyboard('{End}');
  expect(within(row('S2')).getByRole('gridcell', { name: en.logs.empty(4) })).toHaveFocus();
});

it('renders one screenful of a log of ten thousand entries, starting at its end', () => {
  const log = Array.from({ length: 10_000 }, () => 1);
  const long = { ...scenario, servers: ['S1', 'S2', 'S3'].map((id) => ({ id, state: { currentTerm: 1, log } })) };
  render(<LogsView />);
  act(() => app().openScenario(long, { kind: 'custom' }));
  expect(screen.getAllByRole('gridcell').length).toBeLessThan(60);
  expect(within(row('S1')).getByRole('gridcell', { name: /^index 10000,/ })).toBeInTheDocument();
  fireEvent.change(screen.getByRole('slider', { name: en.logs.firstInSight }), { target: { value: 1 } });
  expect(within(row('S1')).getByRole('gridcell', { name: /^index 1,/ })).toBeInTheDocument();
});

it('selects a server by its name, and opens its small menu', async () => {
  render(<LogsView />);
  await userEvent.click(screen.getByRole('button', { name: 'S2, follower, term 3' }));
  expect(app().selection).toEqual({ kind: 'server', id: 2 });
  expect(openMenuStore.getState()).toMatchObject({ target: app().selection, isSmall: true });
});

it.each([
  [false, '2z=22z=9'],
  [true, undefined],
])('animates overwritten entries falling, unless motion is reduced (%s)', (isReduced, fallen) => {
  const motion = vi.spyOn(appStore.playhead, 'reducedMotion').mockReturnValue(isReduced);
  const { container } = render(<LogsView />);
  seekToFirstEvent('LogTruncated');
  expect(container.querySelector('.overwritten')?.textContent).toBe(fallen);
  motion.mockRestore();
});

it('hides what is committed while a question is open', async () => {
  await openSceneAt('two-leaders');
  const { container } = render(<LogsView />);
  goToNextStop(3);
  expect(container.innerHTML).toContain(en.logs.mayBeOverwritten);
  goToNextStop(2);
  expect(screen.getAllByRole('gridcell', { name: en.logs.entry(2, 1, 'x=8', en.logs.states.plain) })).toHaveLength(2);
  expect(container.innerHTML).not.toMatch(/commit|dasharray|overwritten/);
});

const badges = () => screen.queryAllByRole('img', { name: /^S1 sends to / });

it('shows in each follower’s row how the leader sends to it', async () => {
  render(<LogsView />);
  await openSceneAt('pipelining', 'lost', 90);
  expect(badges().map(({ textContent }) => textContent)).toEqual(['probe', 'probe']);
  await openSceneAt('pipelining', 'lost', 222);
  expect(badges().map(({ textContent }) => textContent)).toEqual(['replicate 2/3', 'replicate 2/3']);
  expect(badges()[0]).not.toHaveAttribute('font-weight');
  await openSceneAt('pipelining', 'lost', 232);
  expect(badges()[0]).toHaveAccessibleName('S1 sends to S2: replicate 3/3');
  expect(badges()[0]).toHaveAttribute('font-weight');
  await openSceneAt('pipelining', 'lost', 262);
  expect(badges()[0]).toHaveTextContent('probe, waiting');
});

it('shows nothing without pipelining', async () => {
  render(<LogsView />);
  await openSceneAt('pipelining', 'one-at-a-time', 232);
  expect(screen.getByRole('row', { name: /^S1, leader, term 1: 4 entries/ })).toBeInTheDocument();
  expect(badges()).toEqual([]);
});

it.each([
  ['two-leaders', en.logs.differSince(88, 2, 'S1', 'S3'), { kind: 'entry', index: 2, term: 2 }],
  ['figure-3-6', en.logs.differSince(0, 6, 'L', 'e'), { kind: 'entry', index: 6, term: 5 }],
  ['pipelining', en.logs.neverDiffer, null],
])('finds where two logs of %s first differ, also when they are equal again', async (scene, said, entry) => {
  await openSceneAt(scene, null, 3000);
  openPanel('details');
  render(<LogsView />);
  await userEvent.click(screen.getByRole('button', { name: en.logs.toDifference }));
  expect([app().notice?.text, app().selection]).toEqual([said, entry]);
});

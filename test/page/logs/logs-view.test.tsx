import { act, fireEvent, render, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeEach, expect, it, vi } from 'vitest';
import { ClusterView } from '#page/cluster/cluster-view.tsx';
import { runToFirstLogDivergence } from '#page/commands/log-divergence.ts';
import Legend from '#page/legend/legend.tsx';
import { LogsView } from '#page/logs/logs-view.tsx';
import { appStore } from '#page/store/store.ts';
import type { Scenario } from '#scenario/types.ts';
import { en } from '#texts/en/index.ts';
import { ANY, startingWith } from '../../text-patterns.ts';
import { app, applyActions, goToNextStop, openDefaultRun, openSceneAt, seekToFirstEvent } from '../page.tsx';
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

const cellAt = (index: number) => startingWith(en.logs.entry(index, ANY, ANY, ANY));
const row = (name: string) => screen.getByRole('row', { name: new RegExp(`^${name}, `) });

beforeEach(() => {
  appStore.setState({ columns: {} });
  app().openScenario(scenario, { kind: 'custom' });
});

it('has a row per server with its numbers, and a cell per entry with its state', () => {
  render(<LogsView />);
  expect(row('S1')).toHaveAccessibleName('S1, leader, term 3: 2 entries, commit 2, applied 2');
  const cells = within(row('S3'));
  expect(
    cells.getByRole('gridcell', { name: en.logs.entry(1, 1, 'x=3', en.logs.states.uncommitted) }),
  ).toBeInTheDocument();
  expect(
    cells.getByRole('gridcell', { name: en.logs.entry(2, 2, 'z=2', en.logs.states.uncommitted) }),
  ).toBeInTheDocument();
  expect(screen.getByRole('img', { name: en.table.stored(2, 3, en.table.counts.all(2, 3), true) })).toBeInTheDocument();
  expect(screen.getByText('x=3 y=7', { selector: 'text' })).toBeInTheDocument();
});

it('shows the columns that the viewer asks for, and the leader’s matchIndex and nextIndex', () => {
  const { container } = render(<LogsView />);
  render(<Legend />);
  const listValues = (column: string) =>
    [...container.querySelectorAll(`.column-${column}`)].map((cell) => cell.textContent);
  expect([listValues('term'), listValues('lastApplied')]).toEqual([['3', '3', '3'], []]);
  for (const label of ['term', 'lastApplied', en.table.columns.disk, en.table.columns.progress])
    fireEvent.click(screen.getByLabelText(label));
  expect([listValues('term'), listValues('lastApplied')]).toEqual([[], ['2', '0', '0']]);
  expect(listValues('disk')).toEqual([en.table.onDisk(3, 2), en.table.onDisk(3, 2), en.table.onDisk(3, 3)]);
  expect([listValues('nextIndex'), listValues('matchIndex')]).toEqual([
    ['', '3', '2'],
    ['', '2', '1'],
  ]);
  expect(screen.getByText(en.table.progressOf('S1'))).toBeInTheDocument();
});

it('has columns for role and term only while no ring shows them', () => {
  const countCells = () => document.querySelectorAll('.column-role, .column-term').length;
  render(<LogsView />);
  expect(countCells()).toBe(6);

  const ring = render(<ClusterView />);
  expect(countCells()).toBe(0);
  expect(document.querySelectorAll('[data-row="1"] .leader-badge')).toHaveLength(1);

  ring.unmount();
  expect(countCells()).toBe(6);
});

it('follows the rows in the order of a partition’s sides with the arrow keys', async () => {
  render(<LogsView />);
  applyActions({ do: 'partition', groups: [[1, 3], [2]] });
  act(() =>
    within(row('S1'))
      .getByRole('gridcell', { name: cellAt(1) })
      .focus(),
  );
  await userEvent.keyboard('{ArrowDown}');
  expect(within(row('S3')).getByRole('gridcell', { name: cellAt(1) })).toHaveFocus();
});

it('shows removed entries as ghosts only at their event, with the comparison that removed them', () => {
  render(<LogsView />);
  seekToFirstEvent('LogTruncated');
  expect(
    within(row('S3')).getByRole('gridcell', { name: en.logs.entry(3, 2, 'z=9', en.logs.states.removed) }),
  ).toBeInTheDocument();
  expect(
    screen.getByRole('img', { name: startingWith(en.logs.compares('S3', en.logs.verdicts.replaced(3, 2))) }),
  ).toBeInTheDocument();
  act(() => app().stepForward());
  expect(within(row('S3')).queryByRole('gridcell', { name: /removed/ })).toBeNull();
});

it('navigates the grid by arrow keys and selects the same entry in every row', async () => {
  render(<LogsView />);
  act(() =>
    within(row('S1'))
      .getByRole('gridcell', { name: cellAt(1) })
      .focus(),
  );
  await userEvent.keyboard('{ArrowRight}{ArrowDown}');
  expect(within(row('S2')).getByRole('gridcell', { name: cellAt(2) })).toHaveFocus();
  await userEvent.keyboard('{Enter}');
  expect(app().selection).toEqual({ kind: 'entry', index: 2, term: 3 });
  const selected = screen.getAllByRole('gridcell', { selected: true });
  expect(selected.map((cell) => cell.getAttribute('aria-label'))).toEqual([
    en.logs.entry(2, 3, 'y=7', en.logs.states.committed),
    en.logs.entry(2, 3, 'y=7', en.logs.states.uncommitted),
  ]);
  await userEvent.keyboard('{End}');
  expect(within(row('S2')).getByRole('gridcell', { name: en.logs.empty(3) })).toHaveFocus();
});

it('renders one screenful of a log of ten thousand entries, starting at its end', () => {
  const log = Array.from({ length: 10_000 }, () => 1);
  const long = { ...scenario, servers: ['S1', 'S2', 'S3'].map((id) => ({ id, state: { currentTerm: 1, log } })) };
  render(<LogsView />);
  act(() => app().openScenario(long, { kind: 'custom' }));
  expect(screen.getAllByRole('gridcell').length).toBeLessThan(60);
  expect(within(row('S1')).getByRole('gridcell', { name: cellAt(10_000) })).toBeInTheDocument();
  expect(screen.queryByRole('slider')).toBeNull();

  fireEvent.wheel(row('S1'), { deltaX: -1 });
  fireEvent.change(screen.getByRole('slider', { name: en.logs.firstInSight }), { target: { value: 1 } });
  expect(within(row('S1')).getByRole('gridcell', { name: cellAt(1) })).toBeInTheDocument();
});

it('selects a server by its name, which tells its vote, and opens its small menu', async () => {
  appStore.setState({ columns: { votedFor: true } });
  render(<LogsView />);
  const name = `${en.cluster.server('S2', en.common.roles.follower, 3, '')}, votedFor none`;
  await userEvent.click(screen.getByRole('button', { name }));
  expect(app().selection).toEqual({ kind: 'server', id: 2 });
  expect(appStore.getState().menu).toMatchObject({ target: app().selection, isSmall: true });
});

it.each([
  [false, ['2z=2', '2z=9']],
  [true, []],
])('animates overwritten entries falling, unless motion is reduced (%s)', (isReduced, fallen) => {
  const motion = vi.spyOn(appStore.playhead, 'reducedMotion').mockReturnValue(isReduced);
  const { container } = render(<LogsView />);
  seekToFirstEvent('LogTruncated');
  expect([...container.querySelectorAll('.leaving-entry')].map((cell) => cell.textContent)).toEqual(fallen);
  motion.mockRestore();
});

it('hides votedFor, but not commitIndex, while a question about a vote is open', async () => {
  await openSceneAt('one-vote-per-term');
  const { container } = render(<LogsView />);
  goToNextStop(7);
  const getFirst = (column: string) => container.querySelector(`.column-${column}`)?.textContent;
  expect([getFirst('votedFor'), getFirst('commitIndex')]).toEqual(['?', '0']);
});

it('dims the rows and highlights the index that a stop is about', async () => {
  await openSceneAt('two-leaders');
  const { container } = render(<LogsView />);
  goToNextStop(3);
  expect(container.querySelectorAll('.focused-index')).toHaveLength(1);
  expect(['S1', 'S2', 'S3'].map((name) => row(name).querySelectorAll('.dimmed').length)).toEqual([0, 0, 1]);
});

it('hides what is committed while a question is open', async () => {
  await openSceneAt('two-leaders');
  const { container } = render(<LogsView />);
  goToNextStop(3);
  expect(container.innerHTML).toMatch(/dasharray.*class="lock".*commit-bar/);
  goToNextStop(2);
  expect(screen.getAllByRole('gridcell', { name: en.logs.entry(2, 1, 'x=8', en.logs.states.neutral) })).toHaveLength(2);
  expect(container.innerHTML).not.toMatch(/\bcommit(ted|-bar| \d)|"lock"|stored by/);
  expect(container.querySelector('.log-cell [stroke-dasharray]')).toBeNull();
  for (const cell of container.querySelectorAll('.column-commitIndex, .column-state'))
    expect(cell).toHaveTextContent('?');
});

const badges = () => screen.queryAllByRole('img', { name: startingWith(en.logs.sendsTo('S1', ANY, ANY)) });

it('shows in each follower’s row how the leader sends to it', async () => {
  render(<LogsView />);
  await openSceneAt('pipelining', 'lost', 90);
  expect(badges().map(({ textContent }) => textContent)).toEqual(['probe', 'probe']);
  await openSceneAt('pipelining', 'lost', 222);
  expect(badges().map(({ textContent }) => textContent)).toEqual(['replicate 2/3', 'replicate 2/3']);
  expect(badges()[0]).not.toHaveAttribute('font-weight');
  await openSceneAt('pipelining', 'lost', 232);
  expect(badges()[0]).toHaveAccessibleName(en.logs.sendsTo('S1', 'S2', en.common.flow('replicate', 3, 3)));
  expect(badges()[0]).toHaveAttribute('font-weight');
  await openSceneAt('pipelining', 'lost', 262);
  expect(badges()[0]).toHaveTextContent(en.common.flow('probe', 1, 3));
});

it('shows nothing without pipelining', async () => {
  render(<LogsView />);
  await openSceneAt('pipelining', 'one-at-a-time', 232);
  expect(
    screen.getByRole('row', { name: startingWith(en.logs.row('S1', en.common.roles.leader, 1, 4)) }),
  ).toBeInTheDocument();
  expect(badges()).toEqual([]);
});

it.each([
  ['two-leaders', en.logs.differSince(88, 2, 'S1', 'S3'), { kind: 'entry', index: 2, term: 2 }],
  ['figure-3-6', en.logs.differSince(0, 6, 'L', 'e'), { kind: 'entry', index: 6, term: 5 }],
  ['pipelining', en.logs.neverDiffer, null],
])('finds where two logs of %s first differ, also when they are equal again', async (scene, said, entry) => {
  await openSceneAt(scene, null, 3000);
  runToFirstLogDivergence();
  await expect.poll(() => [app().notice?.text, app().selection]).toEqual([said, entry]);
});

it('shows in the first chapter that the entries which the servers have run are committed', async () => {
  await openSceneAt('same-log');
  goToNextStop(3);
  render(<LogsView />);
  expect(document.querySelectorAll('.stored-count')).toHaveLength(1);
  expect(document.querySelectorAll('.stored-count .lock')).toHaveLength(1);
});

it('says that a refused vote compared the terms of the last entries, which are not the servers’ terms', () => {
  openDefaultRun({
    servers: [
      { id: 'S1', state: { currentTerm: 2, log: [1] } },
      { id: 'S2', state: { currentTerm: 2 } },
    ],
  });
  applyActions({ do: 'fireTimer', server: 2, timer: 0 });
  seekToFirstEvent('VoteDecided');
  render(<LogsView />);
  const { compares, verdicts } = en.logs;
  expect(
    screen.getByRole('img', { name: compares('S1', verdicts.newerTerm(0, 1, verdicts.refuse)) }),
  ).toHaveTextContent(/last entry/);
});

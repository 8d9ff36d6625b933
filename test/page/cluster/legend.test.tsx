import { render, screen } from '@testing-library/react';
import { expect, it } from 'vitest';
import { messagesInFlight } from '../../../src/engine/simulation/world.ts';
import { ClusterView } from '../../../src/page/cluster/cluster-view.tsx';
import Legend from '../../../src/page/cluster/legend.tsx';
import { LogsView } from '../../../src/page/cluster/logs-view.tsx';
import StoryPane from '../../../src/page/debugger/story-pane.tsx';
import SpaceTimeView from '../../../src/page/diagrams/space-time-view.tsx';
import { TimelineScrubber } from '../../../src/page/timeline/scrubber.tsx';
import type { Scenario } from '../../../src/run/scenario/types.ts';
import { en } from '../../../src/texts/en/index.ts';
import {
  app,
  applyActions,
  openDefaultRun,
  openSceneAt,
  seekStep,
  seekToFirstEvent,
  seekToMs,
  timeline,
} from '../page.tsx';
import { stubElementSize } from '../stub-element-size.ts';

stubElementSize(620, 460);

const { items } = en.legend;

/** Returns the explanations in the legend of a view. */
function readLegend(change: Partial<Scenario>, hasTable = true): (string | null)[] {
  openDefaultRun({ actions: [{ at: 200, do: 'submit', client: 'C1', command: 'set x 1' }], ...change });
  seekToMs(400);
  render(<ClusterView />);
  if (hasTable) render(<LogsView />);
  render(<Legend />);
  return screen.getAllByRole('listitem').map((item) => item.lastChild?.textContent ?? null);
}

it('explains servers, messages and logs, and no extension that is off', () => {
  const shown = readLegend({});
  expect(shown).toEqual(expect.arrayContaining([items.leader, items.append, items.committed, items.lock]));
  for (const item of [
    items.preVote,
    items.lease,
    items.partition,
    items.lane,
    items.octagon,
    items.faded,
    items.seatPossible,
  ])
    expect(shown).not.toContain(item);
});

it('explains the marks of extensions that are on, and no table that is not shown', () => {
  const shown = readLegend({ raft: { preVote: true } }, false);
  expect(shown).toEqual(expect.arrayContaining([items.preVote, items.preCandidate]));
  expect(shown).not.toContain(items.committed);
});

it('explains a story and its cells', async () => {
  openDefaultRun();
  seekToMs(400);
  render(<StoryPane />);
  await screen.findByText(/term 1/, { selector: '.story-canvas *' });
  render(<Legend />);
  for (const item of [items.lane, items.election, items.sent, items.committed]) {
    expect(screen.getByText(item)).toBeInTheDocument();
  }
  // On the ring, a diamond is a RequestVote.
  expect(screen.queryByText(items.vote)).toBeNull();
});

it('explains the bars that are on the screen', () => {
  openDefaultRun({ raft: { reads: 'lease', stickiness: true } });
  seekToMs(400);
  render(<SpaceTimeView />);
  render(<Legend />);
  expect(screen.getByText(items.lease)).toBeInTheDocument();
  expect(screen.getByText(items.promise)).toBeInTheDocument();
  expect(screen.queryByText(items.write)).toBeNull();
});

it('explains the path of an arriving request, and the entries that the voter compares', async () => {
  await openSceneAt('up-to-date-log', null, 200);
  seekToFirstEvent('VoteDecided');
  render(<ClusterView />);
  render(<LogsView />);
  render(<Legend />);
  expect(screen.getByText(items.received)).toBeInTheDocument();
  expect(screen.getByText(items.compared)).toBeInTheDocument();
});

it.each([ClusterView, LogsView])('explains the octagon of a violation, view %#', async (View) => {
  await openSceneAt('old-term-trap', 'off', 5000);
  seekStep(timeline().violations.find(({ invariant }) => invariant === 'stateMachineSafety')?.step ?? 0);
  render(<View />);
  render(<Legend />);
  expect(screen.getByText(items.octagon)).toBeInTheDocument();
});

it('explains the halo of a selected server', () => {
  openDefaultRun();
  app().select({ kind: 'server', id: 2 });
  render(<ClusterView />);
  render(<Legend />);
  expect(screen.getByText(items.selected)).toBeInTheDocument();
});

it('explains the reply of a deposed leader that cannot tell the outcome', () => {
  openDefaultRun({
    clients: 2,
    actions: [
      { at: 200, do: 'partition', groups: [['S1'], ['S2', 'S3', 'S4', 'S5']] },
      { at: 200, do: 'submit', client: 'C1', server: 'S1', command: 'set x 1' },
      { at: 600, do: 'submit', client: 'C2', command: 'set x 2' },
      { at: 700, do: 'healAll' },
    ],
  });
  seekToMs(1000);
  const isUnknown = (step: number) =>
    messagesInFlight(timeline().worldAt(step)).some(
      ({ message }) => 'status' in message && message.status === 'unknown',
    );
  seekStep([...Array(timeline().steps).keys()].findIndex(isUnknown));
  render(<ClusterView />);
  render(<Legend />);
  expect(screen.getByText(items.unknown)).toBeInTheDocument();
});

it('explains what a stop fades', async () => {
  await openSceneAt('up-to-date-log', null, 0);
  seekStep(1);
  render(<ClusterView />);
  render(<LogsView />);
  render(<Legend />);
  expect(screen.getByText(items.faded)).toBeInTheDocument();
});

it('explains the votes that a server would get', async () => {
  await openSceneAt('last-trap', null, 0);
  seekStep(23);
  render(<LogsView />);
  render(<Legend />);
  expect(screen.getByText(items.seatPossible)).toBeInTheDocument();
});

it('explains snapshots and configurations where a run has them', () => {
  const actions = [
    { at: 200, do: 'submit', client: 'C1', command: 'set x 1' },
    { at: 350, do: 'snapshot', server: 'S1' },
  ] as const;
  const shown = readLegend({ raft: { membership: 'joint' }, actions: [...actions] });
  expect(shown).toEqual(expect.arrayContaining([items.compacted, items.members, items.configuration]));
  expect(shown).toEqual(expect.arrayContaining([items.jointMembers, items.jointEntry, items.appendMembers]));
});

it('explains the neutral cells and the highlighted index of a stop', async () => {
  await openSceneAt('last-trap', null, 1);
  render(<LogsView />);
  render(<Legend />);
  expect(screen.getByText(items.neutral)).toBeInTheDocument();
  expect(screen.getByText(items.focusedIndex)).toBeInTheDocument();
  expect(screen.queryByText(items.uncommitted)).toBeNull();
});

it('explains the question marks of a tally whose count a question hides', async () => {
  await openSceneAt('removed-but-running', null, 25);
  render(<LogsView />);
  render(<Legend />);
  expect(screen.getByText(items.seatHidden)).toBeInTheDocument();
});

it('explains the line of a waiting client, and the numbers of its commands', async () => {
  await openSceneAt('asked-twice', null, 250);
  render(<ClusterView />);
  render(<LogsView />);
  render(<Legend />);
  expect(screen.getByText(items.awaited)).toBeInTheDocument();
  expect(screen.getByText(items.sessionEntry)).toBeInTheDocument();
});

it('explains the cross ahead of a message while a connection is cut', () => {
  expect(readLegend({ actions: [{ at: 200, do: 'cut', from: 'S1', to: 'S2' }] })).toContain(items.stopped);
});

it('does not promise that a committed entry stays if a rule is broken', () => {
  const shown = readLegend({ broken: ['voteTwice'] });
  expect(shown).toContain(items.lockNotRaft);
  expect(shown).not.toContain(items.lock);
});

it.each([true, false])('promises that a committed entry stays only with the 2015 fix: %s', (commitBeforeChange) => {
  const shown = readLegend({ raft: { membership: 'single', commitBeforeChange } });
  expect(shown).toContain(commitBeforeChange ? items.lock : items.lockNotRaft);
});

it('explains the marks on the timeline once it has them', async () => {
  const explained = () => {
    const { unmount } = render(<Legend />);
    const found = [items.terms, items.fork, items.violation].filter((item) => screen.queryByText(item) !== null);
    unmount();
    return found;
  };

  openDefaultRun();
  seekToMs(400);
  render(<TimelineScrubber plan={null} />);
  expect(explained()).toEqual([items.terms]);

  seekToMs(300);
  applyActions({ do: 'crash', server: 1 });
  expect(explained()).toEqual([items.terms, items.fork]);

  await openSceneAt('old-term-trap', 'off', 5000);
  expect(explained()).toEqual([items.terms, items.violation]);
});

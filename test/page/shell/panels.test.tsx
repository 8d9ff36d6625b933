import { act, render, screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it } from 'vitest';
import { openPane, showListInStrip, toggleDebugger } from '#page/layout/panes.ts';
import { openUrlHash } from '#page/sharing/open-link.ts';
import { buildLinkHash } from '#page/sharing/share.ts';
import LivePicture from '#page/shell/live-picture.tsx';
import { appStore } from '#page/store/store.ts';
import { reloadStoredView } from '#page/store/view/page-actions.ts';
import { appendLinkScreen } from '#scenario/links/link.ts';
import type { LinkScreen } from '#scenario/links/link-screen.ts';
import { deflateCompression } from '#scheduler/compression.ts';
import { en } from '#texts/en/index.ts';
import { openDefaultRun, openSceneAt, seekToFirstEvent, select } from '../page.tsx';

const { cluster, logs, spaceTime, story, code, details } = en.shell;
const WORKBENCH = [story, cluster, logs];

const shown = () =>
  [...document.querySelectorAll('.region:not([style*="display: none"])')].map((region) =>
    region.getAttribute('aria-label'),
  );
const press = (name: string) => userEvent.click(screen.getByRole('button', { name }));

it('shows the table unless the scene folds it, and one click brings it back', async () => {
  await openSceneAt('connected-majority');
  render(<LivePicture />);
  expect(shown()).toEqual([cluster]);
  await press(en.table.unfold);
  expect(shown()).toEqual([cluster, logs]);
  await openSceneAt('split-vote');
  expect(shown()).toEqual([cluster, logs]);
  await openSceneAt('connected-majority');
  expect(shown()).toEqual([cluster]);
});

it.each(['details', 'spaceTime', 'code'] as const)(
  'opens %s in the debugger, and closes it with that',
  async (pane) => {
    openDefaultRun();
    render(<LivePicture />);
    act(() => openPane(pane));
    await waitFor(() => expect(shown()).toEqual([pane === 'details' ? code : en.shell[pane], cluster, logs]));
    act(toggleDebugger);
    expect(shown()).toEqual([cluster, logs]);
    await openSceneAt('two-leaders');
    expect(shown()).toEqual([cluster, logs]);
  },
);

async function reopenWithScreen(linked: LinkScreen): Promise<void> {
  await openUrlHash(await appendLinkScreen(await buildLinkHash(), linked, deflateCompression));
}

it('keeps the panes of a link beside the picture, until they are closed or another scene opens', async () => {
  openDefaultRun();
  await reopenWithScreen({
    panes: { isOpen: false, tabs: ['spaceTime', 'details'], maximised: null },
    whyNot: { kind: 'anyLeader' },
  });
  render(<LivePicture />);
  expect(shown()).toEqual([cluster, spaceTime, details]);
  await press(en.shell.closePane(spaceTime));
  expect(shown()).toEqual([cluster, logs, details]);
  await openSceneAt('two-leaders');
  expect(shown()).toEqual([cluster, logs]);
});

it('neither reads nor writes the saved panes in a frame', () => {
  act(() => openPane('code'));
  const saved = localStorage.getItem('raftlight.panels');
  appStore.setState({ linkOptions: { mode: 'embed' } });
  openDefaultRun();
  render(<LivePicture />);
  act(() => openPane('details'));
  expect(shown()).toEqual([cluster, logs, details]);
  expect(localStorage.getItem('raftlight.panels')).toBe(saved);
});

it('stacks cluster and table on a phone, and leaves out the cluster where logs are the subject', async () => {
  await openSceneAt('two-leaders');
  const { rerender } = render(<LivePicture screen="phone" />);
  expect([shown(), screen.queryAllByRole('tab')]).toEqual([[cluster, logs], []]);
  await openSceneAt('repairing-logs');
  expect(shown()).toEqual([logs]);
  rerender(<LivePicture screen="projector" />);
  expect(shown()).toEqual([logs]);
  rerender(<LivePicture screen="tablet" />);
  expect(shown()).toEqual([cluster, logs]);
});

it('opens the debugger with one press, keeps them for the next scene, and hides them in presentation mode', async () => {
  openDefaultRun();
  render(<LivePicture />);
  act(toggleDebugger);
  await openSceneAt('two-leaders');
  act(() => appStore.setState({ linkOptions: { mode: 'presentation' } }));
  expect(shown()).toEqual([cluster, logs]);
  act(() => appStore.setState({ linkOptions: {} }));
  await waitFor(() => expect(shown()).toEqual(WORKBENCH));
  act(toggleDebugger);
  expect(shown()).toEqual([cluster, logs]);
});

it('brings a panel to the front of the slot that it shares with another', () => {
  appStore.setState({ linkOptions: { mode: 'embed' } });
  openDefaultRun();
  render(<LivePicture screen="laptop" />);
  act(() => openPane('details'));
  act(() => openPane('spaceTime'));
  expect(shown()).toEqual([cluster, spaceTime, details]);
  act(() => openPane('logs'));
  expect(shown()).toEqual([cluster, logs, details]);
});

it.each([
  [{ open: ['events'] }, story],
  [{ open: ['details', 'events'] }, code],
  [{ closed: ['details'] }, story],
  [{ closed: ['spaceTime'] }, code],
  [{ closed: [], first: 'details' }, code],
])('opens the debugger for the stored choice %j, at %s', async (kept, tab) => {
  localStorage.setItem('raftlight.panels', JSON.stringify(kept));
  reloadStoredView();
  await openSceneAt('first-election');
  render(<LivePicture screen="laptop" />);
  await waitFor(() => expect(shown()).toEqual([tab, cluster, logs]));
});

it('ignores a damaged stored choice', () => {
  localStorage.setItem('raftlight.panels', JSON.stringify({ open: 7 }));
  reloadStoredView();
  openDefaultRun();
  render(<LivePicture />);
  expect(shown()).toEqual([cluster, logs]);
});

it('tells the current event below the details, and returns to the tab that they covered', async () => {
  openDefaultRun();
  seekToFirstEvent('VoteDecided');
  openPane('spaceTime');
  render(<LivePicture />);

  select({ kind: 'server', id: 2 });
  await userEvent.click(await screen.findByRole('tab', { name: details }));
  expect(shown()).toEqual([details, cluster, logs]);
  await waitFor(() => expect(document.querySelector('.event-card')).toHaveTextContent('RequestVote'));

  select(null);
  expect(shown()).toEqual([spaceTime, cluster, logs]);
});

it('opens a list at the foot, where it stays while the tabs change', async () => {
  const { breakpoints, watches } = en.shell;
  openDefaultRun();
  await reopenWithScreen({ panes: { isOpen: true, tabs: ['logs'] } });
  showListInStrip('list-breakpoints');
  render(<LivePicture />);

  await userEvent.click(await screen.findByRole('tab', { name: code }));
  expect(shown()).toEqual([code, breakpoints, cluster, logs]);
  await press(watches);
  expect(shown()).toEqual([code, watches, cluster, logs]);
  await press(watches);
  expect(shown()).toEqual([code, cluster, logs]);
});

it('has Event in place of Code, and no watches, for a small protocol', async () => {
  await openSceneAt('global-state');
  openPane('story');
  render(<LivePicture />);

  const tabs = await screen.findAllByRole('tab');
  expect(tabs.map((tab) => tab.textContent)).toEqual([story, en.shell.event, spaceTime]);
  expect(screen.queryByRole('button', { name: en.shell.watches })).toBeNull();
});

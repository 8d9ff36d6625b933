import { act, render, screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it } from 'vitest';
import { openPane } from '#page/layout/panes.ts';
import { showScreen } from '#page/sharing/link-screen.ts';
import LivePicture from '#page/shell/live-picture.tsx';
import { appStore } from '#page/store/store.ts';
import { readStoredView } from '#page/store/view/view.ts';
import { en } from '#texts/en/index.ts';
import { openDefaultRun, openSceneAt } from '../page.tsx';

const { cluster, logs, spaceTime, story, details } = en.shell;
const WORKBENCH = [story, cluster, logs, details];
const all = en.actionBar.debugger;

const shown = () => [...document.querySelectorAll('.region')].map((region) => region.getAttribute('aria-label'));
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

it.each(['details', 'spaceTime', 'rules'] as const)(
  'opens %s in the debugger, and closes it with that',
  async (pane) => {
    openDefaultRun();
    render(<LivePicture />);
    act(() => openPane(pane));
    await waitFor(() => expect(shown()).toEqual([pane === 'details' ? story : en.shell[pane], cluster, logs, details]));
    await press(all);
    expect(shown()).toEqual([cluster, logs]);
    await openSceneAt('two-leaders');
    expect(shown()).toEqual([cluster, logs]);
  },
);

it('keeps the panes of a link beside the picture, until they are closed or another scene opens', async () => {
  openDefaultRun();
  showScreen({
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
  act(() => openPane('rules'));
  const saved = localStorage.getItem('raftlight.panels');
  appStore.setState({ view: { mode: 'embed' } });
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
  await press(all);
  await openSceneAt('two-leaders');
  act(() => appStore.setState({ view: { mode: 'presentation' } }));
  expect(shown()).toEqual([cluster, logs]);
  act(() => appStore.setState({ view: {} }));
  await waitFor(() => expect(shown()).toEqual(WORKBENCH));
  await press(all);
  expect(shown()).toEqual([cluster, logs]);
});

it('brings a panel to the front of the slot that it shares with another', () => {
  appStore.setState({ view: { mode: 'embed' } });
  openDefaultRun();
  render(<LivePicture screen="laptop" />);
  act(() => openPane('details'));
  act(() => openPane('spaceTime'));
  expect(shown()).toEqual([cluster, spaceTime, details]);
  act(() => openPane('logs'));
  expect(shown()).toEqual([cluster, logs, details]);
});

it.each([{ open: ['events'] }, { closed: ['logs'] }, { closed: ['spaceTime'] }, { closed: [], first: 'details' }])(
  'opens the workbench for the stored choice %j',
  async (kept) => {
    localStorage.setItem('raftlight.panels', JSON.stringify(kept));
    appStore.setState(readStoredView());
    openDefaultRun();
    render(<LivePicture screen="laptop" />);
    await waitFor(() => expect(shown()).toEqual(WORKBENCH));
  },
);

it('ignores a damaged stored choice', () => {
  localStorage.setItem('raftlight.panels', JSON.stringify({ open: 7 }));
  appStore.setState(readStoredView());
  openDefaultRun();
  render(<LivePicture />);
  expect(shown()).toEqual([cluster, logs]);
});

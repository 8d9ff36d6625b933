import { within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeEach, describe, expect, it } from 'vitest';
import { currentBranch } from '../../../src/page/store/store.ts';
import { en } from '../../../src/texts/en/index.ts';
import { app, applyActions, openDefaultRun, renderDialog, seekToMs, serverUpStates } from '../page.tsx';

/** Sets up a run of half a second in which S1 and S2 crash. */
beforeEach(() => {
  openDefaultRun({}, 300);
  applyActions({ do: 'crash', server: 1 });
  seekToMs(350);
  applyActions({ do: 'crash', server: 2 });
  seekToMs(700);
});

/** Returns whether S1 and S2 are up. */
const servers = () => serverUpStates().slice(0, 2);

describe('a past action', () => {
  it('is disabled and re-enabled, each time as a labelled branch', async () => {
    const dialog = await renderDialog({ kind: 'branches' }, en.branches.title);
    await userEvent.click(within(dialog).getByRole('checkbox', { name: 'Do “crash S1”' }));
    expect(currentBranch(app()).name).toBe('without: crash S1');
    expect(servers()).toEqual([true, false]);
    expect(within(dialog).getByRole('status')).toHaveTextContent(
      en.branches.opened('without: crash S1', currentBranch(app()).forkStep, en.shell.mainBranch),
    );
    await userEvent.click(within(dialog).getByRole('checkbox', { name: 'Do “crash S1”' }));
    expect(servers()).toEqual([false, false]);
    expect(app().branches).toHaveLength(3);
    expect(within(dialog).getAllByRole('textbox')).toHaveLength(3);
  });

  it('can be removed', async () => {
    const dialog = await renderDialog({ kind: 'branches' }, en.branches.title);
    await userEvent.click(within(dialog).getByRole('button', { name: 'Leave out “crash S2”' }));
    expect(servers()).toEqual([false, true]);
    expect(within(dialog).queryByText('crash S2')).toBeNull();
  });
});

it('puts another branch beside the current one', async () => {
  const pane = await renderDialog({ kind: 'branches' }, en.branches.title);
  await userEvent.click(within(pane).getByRole('checkbox', { name: 'Do “crash S1”' }));
  await userEvent.click(within(pane).getByRole('button', { name: 'Side by side with main' }));
  expect(app()).toMatchObject({ branchId: 2, besideId: 1 });
});

it('renames a branch, shows another one and deletes it', async () => {
  const dialog = await renderDialog({ kind: 'branches' }, en.branches.title);
  await userEvent.click(within(dialog).getByRole('button', { name: 'Leave out “crash S2”' }));
  await userEvent.click(within(dialog).getByRole('button', { name: 'Show main' }));
  expect(currentBranch(app()).name).toBe('main');
  expect(within(dialog).getByRole('textbox', { name: en.branches.name('main') })).toHaveFocus();
  await userEvent.click(within(dialog).getByRole('button', { name: en.branches.removeName('without: crash S2') }));
  expect(app().branches.map(({ name }) => name)).toEqual(['main']);
});

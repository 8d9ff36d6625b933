import { act, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeEach, expect, it } from 'vitest';
import { editActions } from '#page/store/branches/action-edit.ts';
import { compareWith } from '#page/store/branches/comparison.ts';
import { getCurrentBranch } from '#page/store/current-run.ts';
import { en } from '#texts/en/index.ts';
import { app, applyActions, openDefaultRun, renderDialog, seekToMs, timeline } from '../../page/page.tsx';

/** Sets up a run of half a second in which S1 and S2 crash, and a what-if without the second crash. */
beforeEach(() => {
  openDefaultRun({}, 300);
  applyActions({ do: 'crash', server: 1 });
  seekToMs(350);
  applyActions({ do: 'crash', server: 2 });
  seekToMs(700);
  act(() =>
    editActions(
      new Map(
        timeline()
          .spec.actions.slice(1)
          .map((placed) => [placed, []]),
      ),
      'without: crash S2',
    ),
  );
});

it('puts another branch beside the current one', async () => {
  const pane = await renderDialog({ kind: 'branches' }, en.branches.title);
  await userEvent.click(within(pane).getByRole('button', { name: en.branches.compareName(en.shell.mainBranch) }));
  expect(app()).toMatchObject({ branchId: 2, besideId: 1 });
});

it('shows another branch alone, and closes', async () => {
  compareWith(1);
  const dialog = await renderDialog({ kind: 'branches' }, en.branches.title);
  await userEvent.click(within(dialog).getByRole('button', { name: en.branches.switchToName(en.shell.mainBranch) }));
  expect(getCurrentBranch(app()).name).toBe('original');
  expect(app()).toMatchObject({ dialog: null, besideId: null });
});

it('deletes a branch, and keeps the focus in the list', async () => {
  app().switchBranch(1);
  const dialog = await renderDialog({ kind: 'branches' }, en.branches.title);
  await userEvent.click(within(dialog).getByRole('button', { name: en.branches.removeName('without: crash S2') }));
  expect(app().branches.map(({ name }) => name)).toEqual(['original']);
  expect(within(dialog).getByRole('button', { name: en.branches.switchToName('original') })).toHaveFocus();
});

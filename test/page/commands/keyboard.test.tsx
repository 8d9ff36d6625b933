import { act, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { ClusterView } from '../../../src/page/cluster/cluster-view.tsx';
import { installKeyboardShortcuts } from '../../../src/page/commands/keyboard-shortcuts.ts';
import { closeDialog } from '../../../src/page/store/open-dialog.ts';
import { appStore } from '../../../src/page/store/store.ts';
import { app, openDefaultRun } from '../page.tsx';
import { stubElementSize } from '../stub-element-size.ts';

stubElementSize(620, 460);

let stop: () => void;
beforeEach(() => {
  openDefaultRun({}, 300);
  stop = installKeyboardShortcuts();
});
afterEach(() => {
  stop();
  closeDialog();
});

it('opens the palette from another search field, which keeps plain letter keys', async () => {
  render(<input type="search" />);
  await userEvent.type(screen.getByRole('searchbox'), 'k');
  expect(appStore.getState().dialog).toBeNull();
  await userEvent.keyboard('{Control>}k{/Control}');
  expect(appStore.getState().dialog).toEqual({ kind: 'palette' });
});

it('ignores letters typed for a dialog that is still loading', async () => {
  await userEvent.keyboard('{Control>}k{/Control}?');
  expect(appStore.getState().dialog).toEqual({ kind: 'palette' });
  closeDialog();
  await userEvent.keyboard('?');
  expect(appStore.getState().dialog).toEqual({ kind: 'help' });
});

it('steps through the events after a server was clicked', async () => {
  render(<ClusterView />);
  const { step } = app().cursor;
  await userEvent.click(screen.getByRole('button', { name: /^S2, / }));
  await userEvent.keyboard('{ArrowRight}');
  await act(() => Promise.resolve(appStore.playhead.settle()));
  expect(app().selection).toEqual({ kind: 'server', id: 2 });
  expect(app().cursor.step).toBe(step + 1);
});

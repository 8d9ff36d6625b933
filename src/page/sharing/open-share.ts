import { getLayout } from '../layout/use-layout.ts';
import { appStore } from '../store/store.ts';
import { openDialog } from '../store/view/open-dialog.ts';
import { dockShare, requestFieldFocus } from '../store/view/view-actions.ts';

/** Opens *Share* beside the run where the screen has room for that, and otherwise as a dialog. */
export function openShare(): void {
  const state = appStore.getState();
  if (!getLayout(state).canDockShare) return openDialog({ kind: 'share' });

  state.pause();
  dockShare(true);
}

/** Opens *Share* with the focus in the note about the current moment. */
export function openShareAtNote(): void {
  openShare();
  requestFieldFocus('note');
}

import { lazyModule } from '#base/lazy-module.ts';
import { getCurrentRun } from '#page/store/current-run.ts';
import { watchStore } from '#page/store/page-store.ts';
import { loadWithRetry } from '#page/store/resource-loading.ts';
import { isPresentationMode, isProjectorWindow } from '#page/store/selectors.ts';
import { appStore } from '#page/store/store.ts';
import type { AppState } from '#page/store/types.ts';
import { pageState } from '#scheduler/page-lifetime.ts';

/** Notices the what-ifs of a presented lecture. The code that records them loads with the first one. */

const recorder = lazyModule(() => import('./record.ts'));
const presentation = pageState(() => ({ hasWhatIfs: false }));

/**
 * Whether this window presents a what-if that it should record. The speaker's window follows the projector's, and
 * records for both.
 */
function showsClassWhatIf(state: AppState): boolean {
  if (!isPresentationMode(state) || state.linkOptions.list === undefined || isProjectorWindow(state)) return false;
  return getCurrentRun(state).kind === 'whatIf';
}

function record(state: AppState): void {
  presentation().hasWhatIfs = true;
  void loadWithRetry('rest', recorder.load).then(({ recordWhatIf }) => recordWhatIf(state));
}

watchStore(appStore, (state, before) => {
  const hasEnded = isPresentationMode(before) && !isPresentationMode(state);
  const hasLeft = hasEnded || state.branchId !== before.branchId || state.runId !== before.runId;
  if (hasLeft && before.playing && showsClassWhatIf(before)) record(before);

  const hasChanged = before.playing || state.cursor !== before.cursor || state.branches !== before.branches;
  if (hasChanged && !state.playing && showsClassWhatIf(state)) record(state);

  if (!hasEnded || !presentation().hasWhatIfs) return;
  presentation().hasWhatIfs = false;
  void loadWithRetry('rest', recorder.load).then(({ announceWhatIfs }) => announceWhatIfs(before.isAtClosingScreen));
});

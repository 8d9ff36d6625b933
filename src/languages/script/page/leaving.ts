import { isDeepEqual } from '#base/deep-equal.ts';
import { findReceivedBranch, getCurrentRun } from '#page/store/current-run.ts';
import { pickShareDrafts } from '#page/store/place.ts';
import { closeScriptEditor } from '#page/store/script/script.ts';
import { appStore } from '#page/store/store.ts';
import type { AppState } from '#page/store/types.ts';
import { takeWayBack } from '#page/store/ways-back.ts';
import { pageState } from '#scheduler/page-lifetime.ts';

/** Closes the editor without losing its text, or the run that its script has replaced. */

/** Whether the script has replaced a run, and the user has made nothing of it: no edit, what-if, stop or reply. */
function returnsToRun(state: AppState): boolean {
  const { wayBack, scriptDraft, branches } = state;
  if (wayBack?.reason !== 'script' || wayBack.text !== scriptDraft || getCurrentRun(state).kind !== 'script')
    return false;
  if (findReceivedBranch(state) === null) return branches.length === 1;

  // A run under discussion has stayed among the branches.
  const { place } = wayBack;
  const hasReplied = !isDeepEqual([state.notes, pickShareDrafts(state)], [place.notes, pickShareDrafts(place)]);
  return branches.length === place.branches.length + 1 && !hasReplied;
}

/** The editor's text when it closed. The run lacks a line that was half typed. */
const closed = pageState<{ editor: Pick<AppState, 'scenario' | 'source' | 'scriptDraft'> | null }>(() => ({
  editor: null,
}));

/** Returns the text that the editor had when it closed on this script, or null. */
export function findClosedDraft({ scenario, source }: AppState): string | null {
  const { editor } = closed();
  const isSameScript = editor?.source === source && editor.scenario.script === scenario.script;
  return isSameScript ? editor.scriptDraft : null;
}

/** Closes the editor, and then calls `onLeft`. An untouched script gives way to the run that it has replaced. */
export function leaveEditor(onLeft?: () => void): void {
  const state = appStore.getState();
  if (returnsToRun(state)) takeWayBack('script');
  else {
    closed().editor = state;
    closeScriptEditor();
  }
  onLeft?.();
}

import { isDeepEqual } from '#base/deep-equal.ts';
import type { StopJson } from '#scenario/types.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { withNewBranch } from '../branches/branching.ts';
import type { FieldName } from '../fields.ts';
import { appStore } from '../store.ts';
import type { AppState, Branch, GuessesByStop, RunCursor, ScenarioOrigin } from '../types.ts';
import type { LeaderBet } from '../view/view-types.ts';
import { getStopSelection } from './stop-selection.ts';

/** Actions that change a scene, its playback and its answers. None of them adds an undo step. */

/** What the two windows of a presentation share, apart from the mode and the motion of the cursor. */
type PresentationProgress = Omit<
  Pick<AppState, FieldName<'document' | 'view' | 'transient', 'projector'>>,
  'cursor' | 'linkOptions' | 'glide'
>;

/** Makes playback pause when it reaches a position. */
export function schedulePause({ step, atUs }: RunCursor): void {
  appStore.setState({ playUntil: { step, atUs } });
}

/** Plays at half the speed, and pauses at a position. */
export function replayUntil(playUntil: RunCursor): void {
  appStore.getState().play();
  appStore.setState({ playUntil, isReplaying: true });
}

export function showClosingScreen(isAtClosingScreen: boolean): void {
  appStore.setState({ isAtClosingScreen });
}

export function pauseWithNotice(text: string): void {
  appStore.setState({ playing: false, notice: { kind: 'info', text } });
}

export function recordBet(bet: LeaderBet): void {
  appStore.setState({ bet });
}

export function storeGuess(stopIndex: number, guess: GuessesByStop[number]): void {
  appStore.setState(({ guesses, firstGuesses }) => ({
    guesses: { ...guesses, [stopIndex]: guess },
    firstGuesses: { [stopIndex]: guess, ...firstGuesses },
  }));
}

export function withdrawGuess(stopIndex: number): void {
  const { [stopIndex]: _, ...guesses } = appStore.getState().guesses;
  appStore.setState({ guesses, dismissedStop: null });
}

export function dismissAnswer(stopIndex: number): void {
  appStore.setState({ dismissedStop: stopIndex });
}

export function showAnswerAgain(): void {
  appStore.setState({ dismissedStop: null });
}

export function followOtherWindow(progress: PresentationProgress): void {
  appStore.setState(progress);
}

/**
 * Sets the run's origin, and clears the guesses if that changes the kept stops, because guesses are stored by the index
 * of their stop.
 */
export function changeOrigin(source: ScenarioOrigin): void {
  const hasSameStops = isDeepEqual(getStopSelection(source), getStopSelection(appStore.getState().source));
  appStore.setState(hasSameStops ? { source } : { source, guesses: {}, firstGuesses: {}, dismissedStop: null });
}

export function replaceBranchTimeline(id: number, timeline: Timeline): void {
  appStore.setState(({ branches }) => ({
    branches: branches.map((branch) => (branch.id === id ? { ...branch, timeline } : branch)),
  }));
}

/** Switches to a new child of the current branch without interrupting playback. */
export function continueOnNewBranch(fresh: Omit<Branch, 'id' | 'parent' | 'stops'>, stops?: readonly StopJson[]): void {
  appStore.setState((state) => ({ ...withNewBranch(state, fresh, stops), editId: state.editId + 1, undoGroup: null }));
}

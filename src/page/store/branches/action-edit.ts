import type { ClusterAction, ClusterPlacedAction } from '#engine/cluster/types.ts';
import { runJob } from '#scheduler/run-job.ts';
import { describeLapsedAction } from '#texts/describe/actions.ts';
import { getHostNamer } from '#texts/host-namer.ts';
import { getTexts } from '#texts/index.ts';
import { type ActionReplacements, replaceActionsInRun } from '#timeline/editing/edit.ts';
import { findLapsedActions, toLeftOutLapse } from '#timeline/editing/lapsed-actions.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { getCurrentBranch } from '../current-run.ts';
import { currentTimeline } from '../selectors.ts';
import { appStore } from '../store.ts';

/** The notice names this many lapsed actions. The pins mark all of them. */
const MAX_NAMED_LAPSES = 3;

/**
 * An edit of the current run's actions that may be revised many times, as while a pin is dragged. All revisions start
 * from the same original run, and together they make one what-if and one undo step.
 */
export class ActionEdit {
  readonly original: Timeline = currentTimeline(appStore.getState());
  private shown: Timeline = this.original;

  /** False once the page shows a run that this edit did not produce, for example after an undo. */
  get isCurrent(): boolean {
    return currentTimeline(appStore.getState()) === this.shown;
  }

  /** Replays the original run with these replacements, and shows the result at the same time as before. */
  apply(replacements: ActionReplacements, name: string, added: readonly ClusterPlacedAction[] = []): void {
    const state = appStore.getState();
    const { timeline, sharedStep } = replaceActionsInRun(this.original, replacements, added);
    if (this.shown === this.original) state.openBranch(timeline, sharedStep, name, []);
    else state.reviseBranch(timeline, sharedStep, name);
    this.shown = timeline;
  }

  /** Returns to the original run, leaving neither a what-if nor anything to redo. */
  cancel(): void {
    if (this.shown === this.original || !this.isCurrent) return;
    const { editId, undo } = appStore.getState();
    undo();
    appStore.setState(({ redoStack }) => ({ redoStack: redoStack.slice(0, -1), editId }));
    this.shown = this.original;
  }

  /** Tells the user which of the other actions do not do what they did in the original run. */
  async reportLapses(): Promise<void> {
    const { original, shown } = this;
    if (shown === original) return;
    const sentences = await describeLapses(original, shown, getCurrentBranch(appStore.getState()).forkStep);
    const state = appStore.getState();
    if (sentences.length === 0 || currentTimeline(state) !== shown) return;
    state.setNotice({ kind: 'info', text: sentences.join(getTexts(state.language).betweenSentences) });
  }
}

/** Returns the sentences of a notice about the lapsed actions of an edited run. Empty if there are none. */
export async function describeLapses(
  original: Timeline,
  edited: Timeline,
  sharedStep: number,
  leftOut: readonly ClusterAction[] = [],
): Promise<readonly string[]> {
  // The user wrote lines, and not their actions. The editor shows which lines no longer apply.
  if (original.spec.script !== undefined) return [];

  const found = await runJob(findLapsedActions(original, edited, sharedStep));
  const lapsed = [...leftOut.map(toLeftOutLapse), ...found];
  if (lapsed.length === 0) return [];
  const { language, scenario } = appStore.getState();
  const texts = getTexts(language);
  const named = lapsed
    .slice(0, MAX_NAMED_LAPSES)
    .map((lapse) => describeLapsedAction(lapse, getHostNamer(scenario), texts));

  // The sentence about a steering command says it all.
  const needsCount = lapsed.length > named.length || lapsed.some(({ instead }) => !('failed' in instead));
  return needsCount ? [texts.pins.lapsed(lapsed.length), ...named] : named;
}

/** Replaces, removes or adds actions of the current run in a new what-if. */
export function editActions(
  replacements: ActionReplacements,
  name: string,
  added: readonly ClusterPlacedAction[] = [],
): void {
  const edit = new ActionEdit();
  edit.apply(replacements, name, added);
  void edit.reportLapses();
}

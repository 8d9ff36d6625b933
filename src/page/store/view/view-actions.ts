import type { PanelQuestion } from '#analysis/preconditions/question.ts';
import type { ColumnChoices } from '#picture/logs/table-types.ts';
import type { RuleName } from '#raft/rules/catalog.ts';
import type { LogicalClockKind, PictureName } from '#scenario/types.ts';
import { currentTimeline } from '../selectors.ts';
import { appStore } from '../store.ts';
import type { Place } from '../types.ts';
import type { PaneChoice } from './pane-choice.ts';
import type { ViewState } from './view.ts';
import type { JumpSubject, QueryKind } from './view-types.ts';

/** Actions that change which panes are open and what they show. */

/** The order of the tabs. The server table and the diagram stay as they are unless they are given. */
export type PaneContents = Pick<ViewState, 'tabs'> & Partial<Pick<ViewState, 'table' | 'diagram'>>;

/** Shows the panes that the user has chosen, which ends the first visit and leaves the reader. */
export function choosePanes(panes: PaneChoice, contents: PaneContents): void {
  appStore.setState({ panes, firstVisit: false, arePanesCovered: false, ...contents });
}

/**
 * Sets whether the reader covers the panes. It does so instead of closing them, so that *Debug* returns to those of the
 * link's sender.
 */
export function coverPanes(arePanesCovered: boolean): void {
  appStore.setState({ arePanesCovered });
}

export function chooseOpenNote(openNote: number): void {
  appStore.setState({ openNote });
}

export function showContents(areContentsOpen: boolean): void {
  appStore.setState({ areContentsOpen });
}

export function dockShare(isShareDocked: boolean): void {
  appStore.setState({ isShareDocked });
}

export function showEveryEvent(everyEvent: boolean): void {
  appStore.setState({ everyEvent });
}

export function followServers(followedServers: readonly number[]): void {
  appStore.setState({ followedServers });
}

export function reorderTabs(tabs: readonly string[]): void {
  appStore.setState({ tabs });
}

export function foldTable(): void {
  appStore.setState({ table: 'folded' });
}

export function unfoldTable(): void {
  appStore.setState({ table: 'unfolded' });
}

export function chooseColumns(columns: ColumnChoices): void {
  appStore.setState({ columns });
}

export function chooseDiagram(diagram: PictureName): void {
  appStore.setState({ diagram });
}

export function chooseTimestamps(timestamps: LogicalClockKind): void {
  appStore.setState({ timestamps });
}

export function chooseStorySubject(step: number): void {
  appStore.setState((state) => ({ storySubject: { timeline: currentTimeline(state), step } }));
}

export function clearStorySubject(): void {
  appStore.setState({ storySubject: null });
}

export function markFirstDifference(atUs: number | null): void {
  appStore.setState({ firstDifferenceUs: atUs });
}

export function showWhyNotAnswer(question: PanelQuestion): void {
  appStore.setState({ whyNot: question });
}

export function hideWhyNotAnswer(): void {
  appStore.setState({ whyNot: null });
}

export function startChoosingEvents(): void {
  appStore.setState({ isChoosing: true });
}

export function stopChoosingEvents(): void {
  appStore.setState({ isChoosing: false, hover: null });
}

export function requestRule(requestedRule: RuleName | null): void {
  appStore.setState({ requestedRule });
}

export function requestFieldFocus(field: QueryKind | 'eventSearch' | 'note'): void {
  appStore.setState({ requestedField: field });
}

export function clearFocusRequest(): void {
  appStore.setState({ requestedField: null });
}

export function editCommandDraft(commandDraft: string): void {
  appStore.setState({ commandDraft });
}

export function editShareDraft(change: Partial<Pick<Place, 'noteDrafts' | 'titleDraft' | 'recordIds'>>): void {
  appStore.setState(change);
}

export function clearCommandDraft(): void {
  // Every update of the store runs all selectors, and most commands are sent without a draft.
  if (appStore.getState().commandDraft !== null) appStore.setState({ commandDraft: null });
}

/** The name of a view field that a feature adds. Only those fields are optional. */
type FeatureField = { [Name in keyof ViewState]-?: undefined extends ViewState[Name] ? Name : never }[keyof ViewState];

/** Creates the action for a field that a feature has added to the store. */
export function createFeatureFieldAction<Name extends FeatureField>(name: Name): (value: ViewState[Name]) => void {
  return (value) => appStore.setState({ [name]: value });
}

export function unfoldActions(): void {
  appStore.setState({ areActionsUnfolded: true });
}

export function setEditingCode(isEditingCode: boolean): void {
  if (appStore.getState().isEditingCode !== isEditingCode) appStore.setState({ isEditingCode });
}

/** Opens or closes the code editor. Opening it folds the action bar again. */
export function setCodeEditorOpen(isCodeEditorOpen: boolean): void {
  appStore.setState({ isCodeEditorOpen });
  if (isCodeEditorOpen) appStore.setState({ areActionsUnfolded: false });
}

export function setLegendOpen(isLegendOpen: boolean): void {
  appStore.setState({ isLegendOpen });
}

/** Follows a link to an event of the run. Unlike a seek, the browser's Back button undoes it. */
export function jumpToStep(step: number, subject: JumpSubject | null = null): void {
  appStore.setState(({ jumpCount }) => ({ jumpCount: jumpCount + 1, lastJump: { step, subject }, selection: null }));
  appStore.getState().seekStep(step);
}

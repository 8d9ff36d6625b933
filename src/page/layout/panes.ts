import type { PanelQuestion } from '#analysis/preconditions/question.ts';
import type { RuleName } from '#raft/rules/catalog.ts';
import type { PictureName } from '#scenario/types.ts';
import { pageState } from '#scheduler/page-lifetime.ts';
import { hasReceivedNotes, isPlainRun } from '../store/current-run.ts';
import { isPresentationMode } from '../store/selectors.ts';
import { appStore, updateStoredField } from '../store/store.ts';
import type { AppState } from '../store/types.ts';
import { restoreFocusTo } from '../store/view/open-menu.ts';
import type { PaneChoice, PaneId } from '../store/view/pane-choice.ts';
import { LIST_PANES, PICTURE_PANES, SIDE_PANES } from '../store/view/pane-choice.ts';
import { updateOverlay } from '../store/view/presentation-overlay.ts';
import {
  chooseDiagram,
  choosePanes,
  chooseStorySubject,
  coverPanes,
  hideWhyNotAnswer,
  type PaneContents,
  reorderTabs,
  requestFieldFocus,
  requestRule,
  showWhyNotAnswer,
  startChoosingEvents,
  stopChoosingEvents,
} from '../store/view/view-actions.ts';
import type { QueryKind } from '../store/view/view-types.ts';
import { getPaneChoice } from './layout-inputs.ts';
import { DEBUGGER_PANES } from './slots.ts';
import { getLayout } from './use-layout.ts';

/** The ways in which the user opens and closes panes. */

/** Changes the panes of this scene and the saved ones alike, and ends the first visit. */
function editPanes(edit: (choice: PaneChoice) => PaneChoice, contents: PaneContents): void {
  const panes = edit(getPaneChoice(appStore.getState(), false));
  choosePanes(panes, contents);
  updateStoredField('savedPanes', edit);
}

function withTabsInFront(...names: readonly string[]): readonly string[] {
  return [...new Set([...names, ...appStore.getState().tabs])];
}

export function bringTabToFront(name: string): void {
  reorderTabs(withTabsInFront(name));
}

/**
 * Brings one of the debugger's tabs to the front. Leaving the details or the code closes that pane, so that the next
 * scene does not open with it.
 */
export function selectDebuggerTab(pane: PaneId): void {
  const { sidePanes } = getPaneChoice(appStore.getState(), false);
  for (const open of sidePanes) if (open === 'details' || open === 'code') closePane(open);
  bringTabToFront(pane);
}

/** Opens a list at the foot of the debugger in place of the other, and focuses its field. Null closes both. */
export function showListInStrip(list: PaneId | null): void {
  const others = appStore.getState().tabs.filter((name) => !LIST_PANES.some((pane) => pane === name));
  reorderTabs(list === null ? others : [list, ...others]);
  if (list !== null) requestFieldFocus(list === 'list-breakpoints' ? 'breakpoints' : 'watches');
}

/** Shows a pane, and opens the debugger if the pane belongs to it. */
export function openPane(pane: PaneId): void {
  const state = appStore.getState();
  if (pane === 'code' && isPresentationMode(state)) return updateOverlay({ showsCode: true, showsStory: false });

  const { shell, screen } = getLayout(state);
  const tabs = withTabsInFront(pane);
  const withPane = ({ isDebuggerOpen, sidePanes }: PaneChoice): PaneChoice => ({
    isDebuggerOpen,
    sidePanes: SIDE_PANES.filter((other) => other === pane || sidePanes.includes(other)),
  });

  // An embed keeps its own panes, and on a phone each pane is a tab. There the pane is added for this scene only.
  // The code needs the debugger's stepping buttons and breakpoints on a phone too.
  const isPhone = screen === 'phone' || screen === 'sideways';
  const keepsPicture = shell === 'embed' || (isPhone && pane !== 'code');
  if (PICTURE_PANES.includes(pane)) editPanes(withPane, { tabs, table: pane === 'logs' ? 'unfolded' : state.table });
  else if (keepsPicture && SIDE_PANES.includes(pane)) choosePanes(withPane(getPaneChoice(state, false)), { tabs });
  else editPanes((choice) => ({ ...withPane(choice), isDebuggerOpen: true }), { tabs });
}

export function closePane(pane: PaneId): void {
  const tabs = appStore.getState().tabs.filter((name) => name !== pane);
  editPanes((choice) => ({ ...choice, sidePanes: choice.sidePanes.filter((other) => other !== pane) }), {
    tabs,
    ...(pane === 'picture' && { diagram: null }),
    ...(pane === 'logs' && { table: null }),
  });
}

/** Returns whether a pane is the active one of its slot. */
export function isPaneInView(state: AppState, pane: PaneId): boolean {
  const { main, beside, tabs } = getLayout(state);
  return [main, ...beside, tabs].some((slot) => slot?.active === pane);
}

/** Closing the debugger closes its panes too, except for those that the scene shows. The reader only covers them. */
export function toggleDebugger(): void {
  const state = appStore.getState();
  const { isDebugging, screen } = getLayout(state);
  if (isDebugging && hasReceivedNotes(state) && isPlainRun(state)) return coverPanes(true);
  if (state.arePanesCovered && getPaneChoice(state, false).isDebuggerOpen) return coverPanes(false);

  const isDebuggerOpen = !isDebugging;
  // A phone shows one pane at a time. Elsewhere the story is in front unless the scene has a diagram of its own.
  const first = screen === 'phone' || screen === 'sideways' ? 'story' : 'logs';
  const isOwn = (name: string): boolean => [...DEBUGGER_PANES, ...LIST_PANES, 'code'].includes(name);
  editPanes(({ sidePanes }) => ({ isDebuggerOpen, sidePanes: sidePanes.filter((pane) => !isOwn(pane)) }), {
    tabs: isDebuggerOpen ? withTabsInFront(first) : state.tabs.filter((name) => !isOwn(name)),
    table: null,
  });
}

export function togglePresentedCode(): void {
  if (getLayout(appStore.getState()).column === 'code') updateOverlay({ showsCode: false });
  else openPane('code');
}

/** Opens the story with an event as its subject. */
export function showStoryAbout(step: number): void {
  openPane('story');
  chooseStorySubject(step);
}

/** Opens the story and focuses its search field. */
export function openEventSearch(): void {
  openPane('story');
  requestFieldFocus('eventSearch');
}

/** Opens a list of queries and focuses its input field. */
export function openQueryList(kind: QueryKind): void {
  openPane(kind === 'breakpoints' ? 'list-breakpoints' : 'list-watches');
  requestFieldFocus(kind);
}

export function showRuleInCode(rule: RuleName): void {
  openPane('code');
  requestRule(rule);
}

/** Shows a diagram in place of the server table, or the table again. */
export function showSceneDiagram(diagram: PictureName): void {
  chooseDiagram(diagram);
  openPane(diagram === 'none' ? 'logs' : 'picture');
}

/** The elements that get the focus back when the answer or the list of next events closes. */
const openers = pageState<Record<'whyNot' | 'choices', Element | null>>(() => ({ whyNot: null, choices: null }));

/** Pauses playback and shows in the Details pane why something has not happened. */
export function askWhyNot(whyNot: PanelQuestion): void {
  const { playing, pause } = appStore.getState();
  if (playing) pause();
  openPane('details');
  openers().whyNot = document.activeElement;
  showWhyNotAnswer(whyNot);
}

export function closeWhyNotPanel(): void {
  hideWhyNotAnswer();
  restoreFocusTo(openers().whyNot);
}

/** Pauses playback and lists all possible next events at the end of the story. */
export function startManualScheduling(): void {
  const { playing, pause } = appStore.getState();
  if (playing) pause();
  openPane('story');
  openers().choices = document.activeElement;
  startChoosingEvents();
}

export function stopManualScheduling(): void {
  stopChoosingEvents();
  restoreFocusTo(openers().choices);
}

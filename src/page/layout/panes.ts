import type { RuleName } from '../../raft/rules/catalog.ts';
import type { PictureName } from '../../run/scenario/types.ts';
import type { WhyNotQuestion } from '../../run/why-not/why-not.ts';
import { openDialog } from '../store/open-dialog.ts';
import { restoreFocusTo } from '../store/open-menu.ts';
import type { ListPaneId, PaneChoice, PaneId } from '../store/pane-choice.ts';
import { SIDE_PANES } from '../store/pane-choice.ts';
import { appStore, isPresentationMode, updateStoredField } from '../store/store.ts';
import type { AppState } from '../store/types.ts';
import type { ViewState } from '../store/view.ts';
import type { QueryKind } from '../store/view-types.ts';
import { DEBUGGER_PANES, getPaneChoice } from './layout.ts';
import { getLayout } from './use-layout.ts';

/** The ways in which the user opens and closes panes. */

/** Changes the panes of this scene and the saved ones alike, and ends the first visit. */
function editPanes(edit: (choice: PaneChoice) => PaneChoice, changes: Partial<ViewState>): void {
  const panes = edit(getPaneChoice(appStore.getState(), false));
  appStore.setState({ panes, maximised: null, firstVisit: false, ...changes });
  updateStoredField('savedPanes', edit);
}

function withTabsInFront(...names: readonly string[]): readonly string[] {
  return [...new Set([...names, ...appStore.getState().tabs])];
}

export function bringTabToFront(name: string): void {
  appStore.setState({ tabs: withTabsInFront(name) });
}

/** Shows a pane: in the debugger if that is open, else beside the picture. The event list opens the debugger. */
export function openPane(pane: PaneId): void {
  editPanes(
    ({ isDebuggerOpen, sidePanes }) => ({
      isDebuggerOpen: isDebuggerOpen || pane === 'events',
      sidePanes: SIDE_PANES.filter((other) => other === pane || sidePanes.includes(other)),
    }),
    { tabs: withTabsInFront(pane), ...(pane === 'logs' && { table: 'unfolded' }) },
  );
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
  const { main, beside, debugger: areas } = getLayout(state);
  return (areas === null ? [main, ...beside] : [areas.servers, areas.time]).some(({ active }) => active === pane);
}

/** Closing the debugger closes its panes too, except for those that the scene shows. */
export function toggleDebugger(): void {
  const state = appStore.getState();
  const isDebuggerOpen = !getLayout(state).isDebugging;
  const isOwn = (name: string): boolean => DEBUGGER_PANES.some((pane) => pane === name);
  editPanes(({ sidePanes }) => ({ isDebuggerOpen, sidePanes: sidePanes.filter((pane) => !isOwn(pane)) }), {
    tabs: isDebuggerOpen ? withTabsInFront(...DEBUGGER_PANES) : state.tabs.filter((name) => !isOwn(name)),
    table: null,
  });
}

/** Opens the debugger at one of the tabs of its list pane. */
export function openListPane(pane: ListPaneId): void {
  openPane('events');
  bringTabToFront(`list-${pane}`);
}

/** Presentation mode has no debugger, so it shows the what-ifs in a dialog. */
export function openWhatIfs(): void {
  if (isPresentationMode(appStore.getState())) openDialog({ kind: 'branches' });
  else openListPane('whatIfs');
}

/** Opens the event list and focuses its search field. */
export function openEventSearch(): void {
  openListPane('events');
  appStore.setState({ requestedField: 'eventSearch' });
}

/** Opens a list of queries and focuses its input field. */
export function openQueryList(kind: QueryKind): void {
  openListPane(kind === 'properties' ? 'watches' : kind);
  appStore.setState({ requestedField: kind });
}

export function showRuleInSummary(rule: RuleName): void {
  openPane('rules');
  appStore.setState({ requestedRule: { rule } });
}

/** Shows a diagram in place of the server table, or the table again. */
export function showSceneDiagram(diagram: PictureName): void {
  appStore.setState({ diagram });
  openPane(diagram === 'none' ? 'logs' : 'picture');
}

/** The elements that get the focus back when the answer or the list of next events closes. */
const openers: Record<'whyNot' | 'choices', Element | null> = { whyNot: null, choices: null };

/** Pauses playback and shows in the Details pane why something has not happened. */
export function askWhyNot(whyNot: WhyNotQuestion): void {
  const { playing, pause } = appStore.getState();
  if (playing) pause();
  openPane('details');
  openers.whyNot = document.activeElement;
  appStore.setState({ whyNot });
}

export function closeWhyNotPanel(): void {
  appStore.setState({ whyNot: null });
  restoreFocusTo(openers.whyNot);
}

/** Pauses playback and lists all possible next events in the debugger. */
export function startManualScheduling(): void {
  const { playing, pause } = appStore.getState();
  if (playing) pause();
  openPane('events');
  openPane('details');
  openers.choices = document.activeElement;
  appStore.setState({ isChoosing: true });
}

export function stopManualScheduling(): void {
  appStore.setState({ isChoosing: false, hover: null });
  restoreFocusTo(openers.choices);
}

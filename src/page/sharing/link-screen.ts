import { omit } from '#base/omit.ts';
import { isSameMessage } from '#engine/simulation/choice.ts';
import { messagesInFlight } from '#engine/simulation/world.ts';
import { isAboutExistingHosts, type LinkScreen } from '#scenario/links/link-screen.ts';
import type { LinkViewOptions } from '#scenario/links/scene-link.ts';
import { getPaneChoice } from '../layout/layout.ts';
import { bringTabToFront } from '../layout/panes.ts';
import { getLayout } from '../layout/use-layout.ts';
import { findPointedMark } from '../scene/note-moments.ts';
import type { FieldName } from '../store/fields.ts';
import { getWorldAtCursor } from '../store/hooks.ts';
import { chooseScriptLine, getScriptLine, showScriptDraft } from '../store/script/script.ts';
import {
  appStore,
  chooseStopAtMoment,
  currentTimeline,
  isPresentationMode,
  MAX_SYNC_SEEK_STEPS,
} from '../store/store.ts';
import type { AppState } from '../store/types.ts';
import { type PaneId, SIDE_PANES, STRIP_PANES } from '../store/view/pane-choice.ts';
import {
  chooseColumns,
  reorderTabs,
  showLinkedPanes,
  showWhyNotAnswer,
  unfoldTable,
} from '../store/view/view-actions.ts';

/** Converts between the page's state and what a link says about the screen. */

type LinkedPanes = NonNullable<LinkScreen['panes']>;
type LinkedView = Pick<AppState, FieldName<'view', 'audience' | 'recipient'>>;

/** Returns the panes, the selection and the open question, leaving out whatever is in its initial state. */
function getScreen(): LinkScreen {
  const state = appStore.getState();
  const { tie } = state.cursor;
  const screen = {
    ...toLinkScreen({ ...state, panes: getPaneChoice(state, state.firstVisit) }),
    ...(tie !== undefined && { tie }),
  };
  return state.scriptDraft === null ? screen : { ...screen, scriptLine: getScriptLine(state) ?? 0 };
}

/** A frame has none of the sender's panes. A link from a presentation has only the code, if the audience sees it. */
export function getSharedScreen(state: AppState, view: LinkViewOptions): LinkScreen {
  const isFrame = view.mode === 'embed';
  if (!isFrame && !isPresentationMode(state)) return getScreen();

  const screen = omit(getScreen(), 'panes');
  if (isFrame || getLayout(state).column !== 'code') return screen;
  return { ...omit(screen, 'scriptLine'), panes: { isOpen: true, tabs: ['code'], maximised: null } };
}

/** In a link, a pane is open if it is among the tabs. A frame names its panes in `view` instead. */
function toLinkScreen({ view, panes, tabs, selection, whyNot, columns }: LinkedView): LinkScreen {
  const isOpen = panes?.isDebuggerOpen === true;
  const hasPanes = view.mode !== 'embed' && (isOpen || tabs.length > 0);
  return {
    ...(hasPanes && { panes: { isOpen, tabs: [...tabs], maximised: null } }),
    ...(selection !== null && { selection }),
    ...(whyNot !== null && { whyNot }),
    ...(Object.keys(columns).length > 0 && { columns }),
  };
}

/** Released links may name a maximised area. Those of the picture need no tab, because it is always in sight. */
const TABS_BY_MAXIMISED_AREA = new Map<string | null, string>([
  ['event', 'details'],
  ['time', 'spaceTime'],
]);

/**
 * The story succeeds the event list of version 0.2. That version showed Space and time beside the list, so the diagram
 * comes to the front only if the link puts it first or maximises it.
 */
function toCurrentTabs(tabs: readonly string[], maximised: string | null): readonly string[] {
  const renamed = [...new Set(tabs.map((name) => (name === 'events' || name === 'list-events' ? 'story' : name)))];
  const others = renamed.filter((name) => name !== 'spaceTime');
  const successor = TABS_BY_MAXIMISED_AREA.get(maximised);
  if (successor !== undefined) return [...new Set([successor, ...renamed])];
  if (maximised === 'story') return [...new Set([...renamed.filter((name) => name !== 'details'), 'story'])];
  if (!tabs.includes('events') || tabs[0] === 'spaceTime') return renamed;
  // A list was in front of the events regardless of their order.
  const list = tabs.find((name) => name.startsWith('list-'));
  return list === undefined || list === 'list-events' ? others : [...new Set([list, ...others])];
}

/** Returns the fields that show a link's panes, together with the side panes that are open already. */
export function toPaneFields({ isOpen, tabs: linkedTabs, maximised }: LinkedPanes, open: readonly PaneId[]) {
  // Released links name the code by its predecessor, the summary of the rules.
  const tabs = linkedTabs.map((name) => (name === 'rules' ? 'code' : name));
  return {
    panes: { isDebuggerOpen: isOpen, sidePanes: SIDE_PANES.filter((pane) => [...tabs, ...open].includes(pane)) },
    tabs: toCurrentTabs(tabs, maximised),
    ...(tabs.includes('logs') && { table: 'unfolded' as const }),
  };
}

/** Shows a link's panes in the current scene, without changing the saved ones. */
function showPanes(panes: LinkedPanes): void {
  const state = appStore.getState();
  showLinkedPanes(toPaneFields(panes, getPaneChoice(state, state.firstVisit).sidePanes));
}

/** A link is about its event. Its empty lists close, and the others go behind the event's tab, which a phone then shows. */
export function putEventBeforeLists(): void {
  const { tabs, breakpoints, watches } = appStore.getState();
  const others = tabs.filter((name) => !STRIP_PANES.some((list) => list === name));
  const openList = tabs.find((name) => !others.includes(name));
  if (openList === undefined) return;

  const items = openList === 'list-watches' ? watches : breakpoints;
  const front = [...new Set([...others.filter((name) => name !== 'logs'), 'story', ...others])];
  reorderTabs(items.length > 0 ? [...front, openList] : front);
}

/** Brings the ring or the table into sight if a note points into it. A phone shows only one pane at a time. */
export function revealPointedMark(): void {
  const state = appStore.getState();
  const mark = findPointedMark(state);
  if (mark === undefined) return;

  const isInTable = mark.kind === 'entry' || mark.kind === 'value';
  if (isInTable) unfoldTable();
  if (!['phone', 'sideways'].includes(getLayout(state).screen)) return;

  // Where the table is no tab of its own, it stands below the cluster.
  bringTabToFront('cluster');
  if (isInTable) bringTabToFront('logs');
}

/** A phone's debugger shows one pane in place of the picture, so only the details can show a selected message. */
function isMessageOutOfSight(selection: LinkScreen['selection'], { isOpen }: LinkedPanes): boolean {
  const state = appStore.getState();
  if (selection?.kind !== 'message' || !isOpen || !['phone', 'sideways'].includes(getLayout(state).screen))
    return false;
  return messagesInFlight(getWorldAtCursor(state)).some((envelope) => isSameMessage(envelope, selection.ref));
}

function withDetailsInFront(panes: LinkedPanes): LinkedPanes {
  return { ...panes, tabs: ['details', ...panes.tabs], maximised: null };
}

/** Shows the panes, the selection and the question. Returns false if one of them names something that the run lacks. */
export function showScreen({ panes, selection, whyNot, scriptLine, tie, columns }: LinkScreen): boolean {
  const isValid = (selection === undefined || existsInRun(selection)) && (whyNot === undefined || existsInRun(whyNot));
  if (isValid && selection !== undefined) appStore.getState().select(selection);
  if (isValid && whyNot !== undefined) {
    showWhyNotAnswer(whyNot);
    showPanes({ isOpen: false, tabs: ['details'], maximised: null });
  }
  if (panes !== undefined)
    showPanes(isValid && isMessageOutOfSight(selection, panes) ? withDetailsInFront(panes) : panes);
  if (columns !== undefined) chooseColumns(columns);
  if (scriptLine !== undefined) showScript(scriptLine);
  if (tie !== undefined) chooseStopAtMoment(tie);
  return isValid;
}

function showScript(line: number): void {
  const { script } = appStore.getState().scenario;
  if (script === undefined) return;
  showScriptDraft(script.text);
  chooseScriptLine(Math.min(line, script.text.split('\n').length));
}

function existsInRun(item: NonNullable<LinkScreen['selection' | 'whyNot']>): boolean {
  const state = appStore.getState();
  if (item.kind !== 'event') return isAboutExistingHosts(item, getWorldAtCursor(state).hosts);

  const timeline = currentTimeline(state);
  timeline.extendTo({ steps: item.step, maxSteps: MAX_SYNC_SEEK_STEPS });
  return item.step <= timeline.steps && item.i < timeline.eventsOf(item.step).length;
}

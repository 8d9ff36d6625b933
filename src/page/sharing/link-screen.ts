import { isSameMessage } from '#engine/simulation/choice.ts';
import { messagesInFlight } from '#engine/simulation/world.ts';
import { isAboutExistingHosts, type LinkScreen } from '#scenario/links/link-screen.ts';
import { toCursor } from '#timeline/stop-finder.ts';
import { getPaneChoice } from '../layout/layout-inputs.ts';
import { getCurrentBranch } from '../store/current-run.ts';
import { toPlaceUpdate } from '../store/place.ts';
import { MAX_SYNC_SEEK_STEPS } from '../store/playback/look-ahead.ts';
import type { AppState, Place } from '../store/types.ts';
import { LIST_PANES, type PaneId, SIDE_PANES } from '../store/view/pane-choice.ts';
import type { FieldReader, FieldWriter } from './link-parts.ts';

/** The `show` part of a link. The writers leave out whatever is in its initial state. */

type LinkedPanes = NonNullable<LinkScreen['panes']>;

export function isPhone({ viewport }: AppState): boolean {
  return viewport.screen === 'phone' || viewport.screen === 'sideways';
}

export const writeTie: FieldWriter = ({ state: { cursor } }) =>
  cursor.tie === undefined ? {} : { screen: { tie: cursor.tie } };

export const readTie: FieldReader = (place, { screen }) =>
  screen?.tie === undefined ? place : { ...place, cursor: toCursor({ ...place.cursor, tie: screen.tie }) };

export const writeColumns: FieldWriter = ({ state: { columns } }) =>
  Object.keys(columns).length === 0 ? {} : { screen: { columns } };

export const readColumns: FieldReader = (place, { screen }) => ({
  ...place,
  columns: screen?.columns ?? place.columns,
});

export const writeScriptLine: FieldWriter = ({ scriptLine }) => (scriptLine === null ? {} : { screen: { scriptLine } });

/** Opens the script editor at the link's line, with the text that the run was made from. An embed has no editor. */
export const readScriptLine: FieldReader = (place, { screen }) => {
  const { script } = place.scenario;
  if (screen?.scriptLine === undefined || script === undefined) return place;

  const line = Math.min(screen.scriptLine, script.text.split('\n').length);
  return { ...place, scriptDraft: place.linkOptions.mode === 'embed' ? null : script.text, chosenLine: { line } };
};

export const writeSelection: FieldWriter = ({ state: { selection } }) =>
  selection === null ? {} : { screen: { selection } };

export const readSelection: FieldReader = (place, { screen }, { report }) => {
  if (screen?.selection === undefined) return place;
  if (existsInRun(screen.selection, place)) return { ...place, selection: screen.selection };

  report({ kind: 'badScreen' });
  return place;
};

export const writeWhyNot: FieldWriter = ({ state: { whyNot } }) => (whyNot === null ? {} : { screen: { whyNot } });

/** Restores a link's "why not?" question, and opens the details, in which its answer stands. */
export const readWhyNot: FieldReader = (place, { screen }, { page, report }) => {
  if (screen?.whyNot === undefined) return place;
  if (existsInRun(screen.whyNot, place))
    return withPanes({ ...place, whyNot: screen.whyNot }, { isOpen: false, tabs: ['details'] }, page);

  report({ kind: 'badScreen' });
  return place;
};

function existsInRun(item: NonNullable<LinkScreen['selection' | 'whyNot']>, place: Place): boolean {
  const { timeline } = getCurrentBranch(place);
  if (item.kind !== 'event') return isAboutExistingHosts(item, timeline.worldAt(place.cursor.step).hosts);

  timeline.extendTo({ steps: item.step, maxSteps: MAX_SYNC_SEEK_STEPS });
  return item.step <= timeline.steps && item.i < timeline.eventsOf(item.step).length;
}

/**
 * Writes the open panes into a link. In a link, a pane is open if it is among the tabs. An embed names its panes in
 * `view` instead.
 */
export const writePanes: FieldWriter = ({ state: { panes, tabs, linkOptions } }, { mode }) => {
  const isOpen = panes?.isDebuggerOpen === true;
  const hasPanes = mode !== 'embed' && linkOptions.mode !== 'embed' && (isOpen || tabs.length > 0);
  return hasPanes ? { screen: { panes: { isOpen, tabs: [...tabs] } } } : {};
};

export const readPanes: FieldReader = (place, { screen }, { page }) => {
  const linked = screen?.panes;
  if (linked === undefined) return place;

  // A phone's debugger shows one pane in place of the picture, so only the details can show a selected message.
  const needsDetails = linked.isOpen && isPhone(page) && hasSelectedMessageInFlight(place);
  const panes = needsDetails ? { isOpen: true, tabs: ['details', ...linked.tabs] } : linked;
  return putEventBeforeLists(withPanes(place, panes, page), page);
};

function hasSelectedMessageInFlight(place: Place): boolean {
  const { selection, cursor } = place;
  if (selection?.kind !== 'message') return false;

  const world = getCurrentBranch(place).timeline.worldAt(cursor.step);
  return messagesInFlight(world).some((envelope) => isSameMessage(envelope, selection.ref));
}

function withPanes(place: Place, panes: LinkedPanes, page: AppState): Place {
  return { ...place, ...toPaneFields(panes, getPaneChoice({ ...page, ...place }, false).sidePanes) };
}

/**
 * Reorders a link's tabs, since a link is about its event. Its empty lists close, and the others go behind the event's
 * tab, which a phone then shows.
 */
function putEventBeforeLists(place: Place, page: AppState): Place {
  const { tabs, breakpoints, watches } = toPlaceUpdate(page, place);
  const others = tabs.filter((name) => !LIST_PANES.some((list) => list === name));
  const openList = tabs.find((name) => !others.includes(name));
  if (openList === undefined) return place;

  const items = openList === 'list-watches' ? watches : breakpoints;
  const front = [...new Set([...others.filter((name) => name !== 'logs'), 'story', ...others])];
  return { ...place, tabs: items.length > 0 ? [...front, openList] : front };
}

/**
 * The tab for each maximised area that released links may name. Those of the picture need no tab, because it is always
 * in sight.
 */
const TABS_BY_MAXIMISED_AREA = new Map<string | null, string>([
  ['event', 'details'],
  ['time', 'spaceTime'],
]);

/**
 * Translates the tabs of an older link. The story succeeds the event list of version 0.2. That version showed Space and
 * time beside the list, so the diagram comes to the front only if the link puts it first or maximises it.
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
export function toPaneFields({ isOpen, tabs: linkedTabs, maximised = null }: LinkedPanes, open: readonly PaneId[]) {
  // Released links name the code by its predecessor, the summary of the rules.
  const tabs = linkedTabs.map((name) => (name === 'rules' ? 'code' : name));
  return {
    panes: { isDebuggerOpen: isOpen, sidePanes: SIDE_PANES.filter((pane) => [...tabs, ...open].includes(pane)) },
    tabs: toCurrentTabs(tabs, maximised),
    ...(tabs.includes('logs') && { table: 'unfolded' as const }),
  };
}

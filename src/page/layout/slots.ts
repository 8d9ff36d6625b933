import { LIST_PANES, type PaneId } from '../store/view/pane-choice.ts';
import type { PaneSlot, SceneFacts } from './layout.ts';
import { type Inputs, isQuiz, type LayoutView, showsReader } from './layout-inputs.ts';

/** Distributes the open panes over the slots of the picture and the debugger's tabs. */

/** The panes of each slot, the main slot first. */
export type Slots = readonly (readonly PaneId[])[];

export const DEBUGGER_PANES = ['logs', 'story', 'spaceTime', 'details'] as const;

/** The panes that share a slot when more than two stand beside the main one. */
const TAB_GROUPS: readonly (readonly PaneId[])[] = [
  ['picture', 'logs', 'spaceTime'],
  ['details', 'story', 'code'],
];

export function listOfferedPanes({ isSmallProtocol, hasDiagram }: SceneFacts): readonly PaneId[] {
  return [
    ...(hasDiagram ? (['picture'] as const) : []),
    ...DEBUGGER_PANES,
    ...(isSmallProtocol ? [] : (['code'] as const)),
  ];
}

export function listOpenPanes({ view, scene, choice, wanted }: Inputs): readonly PaneId[] {
  return listOfferedPanes(scene).filter((pane) => {
    if (pane === 'logs' && view.table !== null) return view.table === 'unfolded';
    const isInDebugger = choice.isDebuggerOpen && DEBUGGER_PANES.some((other) => other === pane);
    return isInDebugger || wanted.includes(pane) || choice.sidePanes.includes(pane);
  });
}

/** Returns the debugger's lists that can be opened. The small protocols have no values to watch. */
function listOfferedLists({ scene, choice }: Inputs): readonly PaneId[] {
  return LIST_PANES.filter((pane) => choice.isDebuggerOpen && !(scene.isSmallProtocol && pane === 'list-watches'));
}

function hasDetailsSubject({ whyNot, selection }: LayoutView): boolean {
  return whyNot !== null || (selection !== null && selection.kind !== 'event');
}

/**
 * Returns the slot with the debugger's tabs. The details are a tab while there is a selection or a question. Otherwise
 * they mean the current event, in Code.
 */
export function arrangeDebuggerTabs({ view, scene, choice, screen, fitsThreePanes }: Inputs): PaneSlot {
  const hasSubject = hasDetailsSubject(view);
  const panes: PaneId[] = choice.isDebuggerOpen ? ['story', 'code', 'spaceTime'] : ['story', 'spaceTime'];
  if (choice.isDebuggerOpen && hasSubject) panes.push('details');

  // Beside a script, the picture shares their pane unless there is room for another, which *Share* may have taken.
  const hasRoomForPicture = view.isShareDocked ? screen === 'wide' : fitsThreePanes;
  const holdsPicture = scene.isScriptOpen && !hasRoomForPicture;
  if (holdsPicture) panes.unshift('cluster');
  const first = holdsPicture && (!choice.isDebuggerOpen || view.isShareDocked) ? 'cluster' : 'story';

  const leftOpen = choice.sidePanes.filter((pane) => pane === 'details' || pane === 'code');
  const [active = first] = [...view.tabs, scene.primaryPane === 'cluster' ? '' : scene.primaryPane, ...leftOpen]
    .map((name) => (name === 'details' && !hasSubject ? 'code' : name))
    .flatMap((name) => panes.filter((pane) => pane === name));
  return { panes, active, isClosable: false };
}

/** Distributes the open panes of the plain picture over slots, the main slot first. */
export function arrangePicture(open: readonly PaneId[], inputs: Inputs): Slots {
  const { scene, isSmall, given } = inputs;
  if (scene.showsFigure === true && !inputs.choice.isDebuggerOpen) return [['figure']];
  if (scene.isSmallProtocol && given.length === 0) return arrangeProtocol(open, inputs);
  const [main = 'cluster'] = given.includes('cluster') ? [] : given;
  const beside = open.filter((pane) => pane !== main);
  const hasOwnTable = given.length === 0;
  if (hasOwnTable && beside.join() === 'logs' && isTableAlone(inputs)) return [['logs']];
  if (isSmall) return arrangePhone(main, beside, hasOwnTable, inputs);
  // The code needs the full height, so it shares a slot with one other pane instead of being stacked.
  if (beside.length === 2 && beside.includes('code')) return [[main], beside];
  const groups = beside.length > 2 ? TAB_GROUPS : beside.map((pane) => [pane]);
  const slots = groups.map((panes) => panes.filter((pane) => beside.includes(pane)));
  return [[main], ...slots.filter((panes) => panes.length > 0)];
}

/** Whether the table takes the cluster's place, because only one of them fits and it matters more. */
function isTableAlone(inputs: Inputs): boolean {
  const { view, scene, screen, isSmall, isVeryTall, isPresenting } = inputs;

  // On a phone, a script's answer and its logs come first.
  if (scene.isScriptOpen && isSmall && !isVeryTall && !isPresenting) return true;
  // The ring comes with the action bar, because it shows what the actions do.
  if (isQuiz(inputs)) return scene.isOnlyAboutLogs && !view.areActionsUnfolded;
  return scene.isTableAlone && (screen === 'phone' || screen === 'projector');
}

/**
 * Distributes the open panes of a small protocol over slots. A drawing has the cluster beside it where there is space,
 * because that is where the user acts on a process.
 */
function arrangeProtocol(open: readonly PaneId[], inputs: Inputs): Slots {
  const { scene, screen, isSmall, isTall, isPresenting, isEmbed } = inputs;
  const main = scene.mainPane;
  const beside = open.filter((pane) => pane !== main);
  if (!isSmall) {
    const panes: readonly PaneId[] = beside.length === 0 && main === 'picture' && !isPresenting ? ['cluster'] : beside;
    return panes.length === 0 ? [[main]] : [[main], panes];
  }
  const offered = isPresenting || isEmbed ? beside : [...listOfferedPanes(scene), ...listOfferedLists(inputs)];
  const tabs = [...new Set<PaneId>([main, 'cluster', ...offered])];
  const stacks = screen === 'phone' && isTall && scene.primaryPane === 'logs' && beside.includes('logs');
  if (!stacks || scene.needsFullHeight === true) return [tabs];
  const others = tabs.filter((pane) => pane !== 'logs');
  return createSlot(others, inputs).active === main ? [others, ['logs']] : [others];
}

/** A sideways phone has the height for this many of the table's rows below its headline. */
const MAX_ROWS_BELOW_HEADLINE = 5;

/**
 * Distributes the panes over slots on a phone, which has tabs. If it is tall, the table goes below the cluster, and
 * tabs appear only once another pane is open. In landscape, the table fits beside the cluster in free play.
 */
function arrangePhone(main: PaneId, beside: readonly PaneId[], hasOwnTable: boolean, inputs: Inputs): Slots {
  const { scene, screen, isTall, isPresenting, isEmbed } = inputs;
  const offersAll = !isPresenting && !isEmbed;
  const offered = listPhoneTabs(inputs);
  const others = beside.filter((pane) => pane !== 'logs');

  const hasOnlyTable = others.length === 0 && beside.length > 0;
  const hasSpace =
    screen === 'phone'
      ? isTall
      : scene.isFreePlay && offersAll && hasOnlyTable && (scene.rows ?? 0) <= MAX_ROWS_BELOW_HEADLINE;
  const canStack = hasSpace && hasOwnTable && others.every((pane) => offersAll && pane !== 'picture');
  if (!canStack) {
    const otherTabs = offersAll ? offered : beside;
    return [[main, ...otherTabs]];
  }

  const tabs: PaneId[] = ['cluster'];
  if (others.length > 0) tabs.push(...offered.filter((pane) => pane !== 'logs'));

  const showsTable = beside.includes('logs') && createSlot(tabs, inputs).active === 'cluster';
  return showsTable ? [tabs, ['logs']] : [tabs];
}

/** Returns a phone's tabs. The debugger's begin with those that stay in sight beside *More*. */
function listPhoneTabs(inputs: Inputs): readonly PaneId[] {
  if (showsReader(inputs)) return ['logs'];

  const panes = listOfferedPanes(inputs.scene);
  if (!inputs.choice.isDebuggerOpen) return panes;

  const tabs: PaneId[] = [
    'story',
    'code',
    ...panes.filter((pane) => pane === 'picture' || pane === 'logs'),
    'spaceTime',
  ];
  if (hasDetailsSubject(inputs.view)) tabs.push('details');
  return [...tabs, ...listOfferedLists(inputs)];
}

/**
 * Groups panes into a slot and chooses the active one: the pane that was requested last or, before any request, the one
 * that the embed or the scene needs.
 */
export function createSlot(panes: readonly PaneId[], { view, scene, choice, given, wanted }: Inputs): PaneSlot {
  // Words can stand in for the ring, but not for the logs.
  const needsLogs = scene.asksForTap || scene.premises?.hasLogs === true;
  const isPrimaryNeeded = !scene.isSmallProtocol && (scene.primaryPane !== 'logs' || needsLogs);
  const needed = given[0] ?? (isPrimaryNeeded ? scene.primaryPane : undefined);
  // A small protocol has no code, and without the debugger's column its events are in the details.
  const requested = view.tabs.map((name) => {
    if (scene.isSmallProtocol) return name === 'code' ? 'details' : name;
    // Details that are no tab mean the current event, in Code.
    return name === 'details' && choice.isDebuggerOpen && !panes.includes(name) ? 'code' : name;
  });
  const [active = 'cluster'] = [...requested, needed, ...panes].flatMap((name) =>
    panes.filter((pane) => pane === name),
  );
  const isUsers = active === 'picture' ? view.diagram !== null : !wanted.includes(active);
  return { panes, active, isClosable: isUsers && !choice.isDebuggerOpen && choice.sidePanes.includes(active) };
}

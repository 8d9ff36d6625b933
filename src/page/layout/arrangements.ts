import type { PaneId } from '../store/view/pane-choice.ts';
import type { Layout, PaneSlot } from './layout.ts';
import { hasRoomForColumn, type Inputs, keepsOneArrangement, showsReader } from './layout-inputs.ts';
import {
  arrangeDebuggerTabs,
  arrangePicture,
  createSlot,
  listOfferedPanes,
  listOpenPanes,
  type Slots,
} from './slots.ts';
import { arrangeStage } from './stage.ts';
import { isLargeScreen } from './viewport.ts';

/** What differs between the five arrangements. */
export type Arrangement = Pick<
  Layout,
  'column' | 'tabs' | 'main' | 'beside' | 'stage' | 'hasHeadline' | 'hasEventCard' | 'foldsActions'
> & { readonly canUnfoldTable: boolean };

const RING_AND_TABLE: Slots = [['cluster'], ['logs']];

/** The first arrangement that applies wins. An embed, a script's editor and a comparison go with several of them. */
export function arrange(inputs: Inputs): Arrangement {
  if (inputs.isPresenting) return arrangePresentation(inputs);
  if (inputs.choice.isDebuggerOpen) return inputs.isSmall ? arrangePhoneDebugger(inputs) : arrangeWorkbench(inputs);
  if (hasStoryBesideScript(inputs)) return arrangeWorkbench(inputs);
  if (inputs.scene.hasReceivedNotes === true && showsReader(inputs)) return arrangeNotes(inputs);
  return arrangePlainPicture(inputs);
}

/** The scene's own panes, or else the story so far or the code, if the speaker asks for them. */
function arrangePresentation(inputs: Inputs): Arrangement {
  const { view, scene } = inputs;
  if (view.overlay.showsStory) return { ...toArrangement([['story']], inputs), hasHeadline: scene.hasOwnHeadline };
  if (view.overlay.showsCode === true && !scene.isSmallProtocol && scene.isAwaitingAnswer !== true)
    return { ...toArrangement(RING_AND_TABLE, inputs), column: 'code', stage: null };

  // One pane stands beside the cluster, so the table can be unfolded only where the scene has none.
  const pane = scene.primaryPane === 'cluster' && view.table === 'unfolded' ? 'logs' : scene.primaryPane;
  const open = listOfferedPanes(scene).filter((other) => other === pane);
  const base = toArrangement(arrangePicture(open, inputs), inputs);
  return { ...base, canUnfoldTable: pane === 'cluster' && canUnfoldTable(open, base.main, inputs) };
}

/** A link's notes, beside or above the ring and the table. They need the action bar's row. */
function arrangeNotes(inputs: Inputs): Arrangement {
  const foldsActions = !inputs.view.areActionsUnfolded;
  return { ...toArrangement(RING_AND_TABLE, inputs), column: 'notes', stage: null, foldsActions };
}

/** The debugger's tabs in a column beside the picture. The story says what the headline would. */
function arrangeWorkbench(inputs: Inputs): Arrangement {
  const { scene } = inputs;
  const tabs = arrangeDebuggerTabs(inputs);
  const hasDiagram = listOpenPanes(inputs).includes('picture') && !scene.isSmallProtocol;
  return {
    ...toArrangement([['cluster'], hasDiagram ? ['picture', 'logs'] : ['logs']], inputs),
    column: 'debugger',
    tabs,
    stage: null,
    hasHeadline: scene.hasOwnHeadline,
    hasEventCard: needsEventCard(tabs.active, inputs),
    foldsActions: false,
  };
}

/** The debugger's panes as tabs of the picture. The event card takes the place of the headline and of the actions. */
function arrangePhoneDebugger(inputs: Inputs): Arrangement {
  const { view, scene } = inputs;
  const base = arrangePlainPicture(inputs);
  if (!needsEventCard(base.main.active, inputs)) return { ...base, foldsActions: false };
  return {
    ...base,
    stage: null,
    hasHeadline: scene.hasOwnHeadline,
    hasEventCard: true,
    foldsActions: !view.areActionsUnfolded,
  };
}

/** Free play, a scene or an exercise: the picture, with its words above it or in a column. */
function arrangePlainPicture(inputs: Inputs): Arrangement {
  const { scene, isSmall } = inputs;
  const open = listOpenPanes(inputs);
  const base = toArrangement(arrangePicture(open, inputs), inputs);
  const showsCode = base.main.active === 'code';
  // On a phone, the code pane hides a stop's text to gain space, unless that text is a question or a task's goal.
  const isCodeAlone = isSmall && showsCode && scene.needs !== null && !scene.showsQuestion && !scene.isExercise;
  return {
    ...base,
    column: hasReadingColumn(inputs) && base.beside.length <= 1 ? 'reading' : null,
    stage: isCodeAlone ? null : base.stage,
    hasHeadline: !isCodeAlone && (scene.hasOwnHeadline || !(showsCode || (isSmall && scene.isScriptOpen))),
    canUnfoldTable: canUnfoldTable(open, base.main, inputs),
  };
}

/** Returns what every arrangement begins with: these slots below a headline. */
function toArrangement([mainPanes = [], ...others]: Slots, inputs: Inputs): Arrangement {
  const { view, scene, screen } = inputs;
  const main = createSlot(mainPanes, inputs);
  const beside = others.map((panes) => createSlot(panes, inputs));
  const activePanes = [main, ...beside].map(({ active }) => active);
  const answers = scene.features?.card === 'wideAnswers' ? 'wide' : 'plain';
  // In a scene, the actions would compete with "Continue", although its author needs them.
  const isSceneRead = scene.needs !== null && !scene.isScriptOpen && scene.features?.side === undefined;
  return {
    column: null,
    tabs: null,
    main,
    beside,
    stage: scene.needs && arrangeStage(scene.needs, activePanes, screen, scene.showsQuestion ? answers : null),
    hasHeadline: true,
    hasEventCard: false,
    foldsActions: isSceneRead && !view.areActionsUnfolded,
    canUnfoldTable: false,
  };
}

/** Whether the story stands beside the script editor. On a large screen it does, unless a link asks for the details. */
function hasStoryBesideScript({ scene, screen, choice }: Inputs): boolean {
  return scene.isScriptOpen && isLargeScreen(screen) && !choice.sidePanes.includes('details');
}

function hasReadingColumn(inputs: Inputs): boolean {
  if (keepsOneArrangement(inputs)) return true;
  return hasRoomForColumn(inputs) && (inputs.scene.showsQuestion || inputs.scene.isExercise);
}

/**
 * Whether the event card is shown with this tab. The editors, an answer to "why not" and a phone's details need its
 * room.
 */
function needsEventCard(tab: PaneId, { view, scene, choice, isSmall }: Inputs): boolean {
  if (!choice.isDebuggerOpen || scene.isComparing || scene.showsVerdicts === true) return false;
  // A small screen needs the card's room for the script, or for the events to choose from.
  if (isSmall && (scene.isScriptOpen || (tab === 'story' && view.isChoosing))) return false;
  if (tab === 'code') return !view.isCodeEditorOpen;
  if (tab === 'details') return !isSmall && view.whyNot === null;
  return tab === 'story' || tab === 'spaceTime';
}

function canUnfoldTable(open: readonly PaneId[], main: PaneSlot, { scene, given }: Inputs): boolean {
  return !open.includes('logs') && main.active !== 'figure' && !scene.isSmallProtocol && given.length === 0;
}

import { type PaneChoice, type PaneId, PLAIN_PICTURE } from '../store/view/pane-choice.ts';
import type { ViewState } from '../store/view/view.ts';
import type { Viewport } from '../store/view/view-types.ts';
import type { Layout, SceneFacts } from './layout.ts';
import { isLargeScreen, isSmallScreen } from './viewport.ts';

export type LayoutView = Pick<
  ViewState,
  | 'linkOptions'
  | 'route'
  | 'isOpeningLink'
  | 'panes'
  | 'savedPanes'
  | 'tabs'
  | 'table'
  | 'diagram'
  | 'selection'
  | 'whyNot'
  | 'overlay'
  | 'areActionsUnfolded'
  | 'isCodeEditorOpen'
  | 'isChoosing'
  | 'arePanesCovered'
  | 'isShareDocked'
>;

/** Maps the names that embeds and scenes use to panes. */
export const PANES_BY_LINK_NAME = new Map<string | undefined, PaneId>([
  ['cluster', 'cluster'],
  ['logs', 'logs'],
  ['spacetime', 'spaceTime'],
  ['events', 'story'],
  ['inspector', 'details'],
]);

/** Returns the user's choice of panes for this scene. Embeds and the first visit ignore the saved one. */
export function getPaneChoice(
  view: Pick<ViewState, 'linkOptions' | 'panes' | 'savedPanes'>,
  isFirstVisit: boolean,
): PaneChoice {
  return view.panes ?? (view.linkOptions.mode === 'embed' || isFirstVisit ? PLAIN_PICTURE : view.savedPanes);
}

/** The arguments of `computeLayout`, with what follows directly from them. */
export interface Inputs extends Viewport {
  readonly view: LayoutView;
  readonly scene: SceneFacts;
  readonly shell: Layout['shell'];
  readonly side: Layout['side'];
  readonly isPresenting: boolean;
  readonly isEmbed: boolean;
  readonly isSmall: boolean;
  /** The presentation and the reader have none of the user's panes. They return afterwards. */
  readonly choice: PaneChoice;
  /** The panes that an embed's link names, at most two. */
  readonly given: readonly PaneId[];
  /** The panes that the embed or else the scene asks for. */
  readonly wanted: readonly PaneId[];
}

export function gatherInputs(view: LayoutView, scene: SceneFacts, viewport: Viewport): Inputs {
  const { mode, panels = [] } = view.linkOptions;
  const isPresenting = mode === 'presentation' || mode === 'speaker';
  const isEmbed = mode === 'embed';
  // The tabs in front are those of the covered panes.
  const tabs = view.arePanesCovered ? view.tabs.filter((name) => name === 'cluster' || name === 'logs') : view.tabs;
  const given = isEmbed ? panels.flatMap((name) => PANES_BY_LINK_NAME.get(name) ?? []).slice(0, 2) : [];
  const showsScript = scene.isScriptOpen && (!isPresenting || view.overlay.showsEditor === true);
  return {
    ...viewport,
    view: { ...view, tabs },
    scene,
    shell: chooseShell(view, scene),
    side: scene.features?.side ?? (showsScript ? 'script' : null),
    isPresenting,
    isEmbed,
    isSmall: isSmallScreen(viewport.screen),
    choice: isPresenting || view.arePanesCovered ? PLAIN_PICTURE : getPaneChoice(view, scene.isFirstVisit),
    given,
    wanted: given.length > 0 ? given : [scene.primaryPane],
  };
}

function chooseShell({ route, isOpeningLink, linkOptions }: LayoutView, scene: SceneFacts): Layout['shell'] {
  if (route !== null) return 'place';
  if (isOpeningLink) return 'opening';
  if (scene.features?.hasOwnScreen === true) return 'feature';
  return linkOptions.mode === 'presentation' || linkOptions.mode === 'speaker' || linkOptions.mode === 'embed'
    ? linkOptions.mode
    : 'app';
}

/** Whether the page shows the reader. Received notes bring it back whenever no pane is open. */
export function showsReader({ view, scene, shell, side, choice, isSmall }: Inputs): boolean {
  if (scene.isPlainRun !== true || scene.isComparing || side !== null || shell !== 'app') return false;
  if (scene.hasReceivedNotes !== true) return isSmall && view.arePanesCovered;
  return !choice.isDebuggerOpen && choice.sidePanes.every((pane) => pane === 'logs');
}

export function hasRoomForColumn({ screen, isPresenting, isEmbed }: Inputs): boolean {
  return isLargeScreen(screen) && !isPresenting && !isEmbed;
}

/**
 * Whether a scene with questions can keep its two columns at every stop. In a low window, the column of words makes the
 * ring small, which is not worth it for the sentence of an ordinary stop.
 */
export function hasRoomForOneArrangement(
  { linkOptions: { mode } }: Pick<ViewState, 'linkOptions'>,
  { isSpacious }: Viewport,
): boolean {
  return isSpacious && mode !== 'presentation' && mode !== 'speaker' && mode !== 'embed';
}

export function keepsOneArrangement(inputs: Inputs): boolean {
  return isQuiz(inputs) && hasRoomForOneArrangement(inputs.view, inputs);
}

/** Whether a reader goes through a scene with questions on a large screen. */
export function isQuiz(inputs: Inputs): boolean {
  return hasRoomForColumn(inputs) && inputs.scene.needs?.hasQuestions === true;
}

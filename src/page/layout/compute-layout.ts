import type { Viewport } from '../store/view/view-types.ts';
import { arrange } from './arrangements.ts';
import type { Layout, PaneSlot, SceneFacts } from './layout.ts';
import { gatherInputs, type Inputs, keepsOneArrangement, type LayoutView, showsReader } from './layout-inputs.ts';
import { isLargeScreen } from './viewport.ts';

/** Decides what is on the screen. Pure, so that a table test covers every mode and screen. */
export function computeLayout(view: LayoutView, scene: SceneFacts, viewport: Viewport): Layout {
  const inputs = gatherInputs(view, scene, viewport);
  const { shell, screen, side, choice, isEmbed, isSmall } = inputs;
  const { canUnfoldTable, ...arrangement } = arrange(inputs);
  const { column, main, beside, stage, hasHeadline } = arrangement;

  const verdicts = placeVerdicts(beside.length, stage, inputs);
  const showsOnlyLogs = verdicts !== null || (beside.length === 0 && main.panes.join() === 'logs');
  const showsRun = shell === 'app' && side !== 'cover' && scene.isSlide !== true;
  const canDockShare = showsRun && isLargeScreen(screen);
  const isDetailed = !scene.isFirstVisit && (choice.isDebuggerOpen || choice.sidePanes.includes('details'));

  return {
    ...arrangement,
    ...describeControls(column, inputs),
    shell,
    screen,
    side,
    verdicts,
    card: scene.features?.card ?? null,
    notices: showsRun ? placeNotices(arrangement, inputs) : 'page',
    isScriptDominant: side === 'script' && isSmall && showsOnlyLogs,
    isReader: showsReader(inputs),
    isComparison: scene.isComparing,
    isDebugging: choice.isDebuggerOpen,
    canDockShare,
    hasDockedShare: canDockShare && view.isShareDocked,
    hasOneArrangement: column === 'reading' && keepsOneArrangement(inputs),
    requestDemand: scene.isFirstVisit ? undefined : scene.requestDemand,
    premiseNote: placePremiseNote(main, inputs),
    // The debugger needs the height, unless a scene's stops need their row.
    hasLowTimeline: isEmbed || (column === 'debugger' && !hasHeadline && screen !== 'wide' && scene.needs === null),
    table: {
      isDetailed,
      canScale: !isDetailed && !isEmbed,
      canFold: !isEmbed && !choice.isDebuggerOpen && column !== 'notes',
      canUnfold: canUnfoldTable,
    },
  };
}

type Controls = Pick<
  Layout,
  | 'isEnlarged'
  | 'hasPaneControls'
  | 'hasCompactActionBar'
  | 'hasSafetyStatus'
  | 'hasLegendButton'
  | 'hasImproviseButton'
  | 'hasSettingsButton'
  | 'hasSwitch'
>;

function describeControls(
  column: Layout['column'],
  { view, scene, choice, isPresenting, isEmbed, isSmall }: Inputs,
): Controls {
  const hasSpace = !isPresenting && !isSmall;
  return {
    isEnlarged: isPresenting,
    hasPaneControls: !isPresenting,
    hasCompactActionBar: !hasSpace || scene.isScriptOpen,
    hasSafetyStatus: hasSpace ? !scene.isScriptOpen || choice.isDebuggerOpen : column === 'notes',
    hasLegendButton: hasSpace,
    hasSettingsButton: hasSpace && !isEmbed,
    hasImproviseButton: !scene.isSmallProtocol && !scene.isScriptOpen && !isEmbed && !isSmall,
    hasSwitch: hasSpace && !(isEmbed && view.linkOptions.panels !== undefined),
  };
}

/** A phone has no row to spare for notices, but its headline or its event card reserves more than it mostly needs. */
function placeNotices(
  { column, hasHeadline, hasEventCard }: Pick<Layout, 'column' | 'hasHeadline' | 'hasEventCard'>,
  { scene, side, isSmall }: Inputs,
): Layout['notices'] {
  if (!isSmall) return 'foot';
  if (side !== null) return 'page';
  if (hasEventCard) return scene.isAwaitingAnswer === true ? 'page' : 'card';
  return hasHeadline && column !== 'notes' && !scene.isComparing ? 'headline' : 'page';
}

function placePremiseNote(main: PaneSlot, { scene, screen }: Inputs): Layout['premiseNote'] {
  if (scene.premises === null) return null;
  if (main.active !== 'cluster') return 'main';
  // On a projector, the style sheet can give the ring's place to the answers or to long logs.
  return screen === 'projector' ? 'beside' : null;
}

/**
 * Decides whether the table of verdicts stands alone or beside the ring. A phone spends its height on the ring only for
 * cuts, which no table shows.
 */
function placeVerdicts(besideCount: number, stage: Layout['stage'], { scene, screen }: Inputs): Layout['verdicts'] {
  if (scene.showsVerdicts !== true || scene.isComparing) return null;
  if (stage === null || besideCount !== 1) return 'alone';

  const keepsRing = screen === 'phone' ? scene.premises?.hasCuts === true : !stage.hasLongLogs;
  return keepsRing ? 'besideRing' : 'alone';
}

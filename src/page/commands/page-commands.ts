import { encodeWorld } from '#engine/cluster/encode.ts';
import { defaultScenario } from '#scenario/defaults.ts';
import { isSmallProtocol } from '#scenario/types.ts';
import { requestPageFrame, setPageTimeout } from '#scheduler/page-lifetime.ts';
import { type Language, listLanguages } from '#texts/index.ts';
import { LANGUAGE_NAMES } from '#texts/languages.ts';
import { pickPrincipalEvent } from '#texts/principal.ts';
import { loadTextsForLanguage } from '#texts/protocols/load.ts';
import { isContinueInBar } from '../layout/continue-in-bar.ts';
import {
  closePane,
  closeWhyNotPanel,
  isPaneInView,
  openEventSearch,
  openPane,
  openQueryList,
  showSceneDiagram,
  startManualScheduling,
  stopManualScheduling,
  toggleDebugger,
  togglePresentedCode,
} from '../layout/panes.ts';
import { DEBUGGER_PANES } from '../layout/slots.ts';
import { getLayout } from '../layout/use-layout.ts';
import { getSceneDiagram, getTimestampMode } from '../scene/diagram-options.ts';
import { playNextEvent, playPreviousEvent } from '../scene/played-step.ts';
import { getAdjacentItem, getPlaylistPosition, openItem } from '../scene/playlist.ts';
import { exitPresentationMode } from '../scene/presentation-exit.ts';
import { isAtSceneEnd, togglePresentationMode } from '../scene/presenting.ts';
import { isAwaitingAnswer } from '../scene/quiz.ts';
import { canReplay, replayWayToStop } from '../scene/replay.ts';
import { startScriptFromLogs, toggleScriptEditor } from '../script/open.ts';
import { openShare } from '../sharing/open-share.ts';
import { findOtherVersion } from '../store/branches/branching.ts';
import { MAX_UNDO_DEPTH } from '../store/change-place.ts';
import {
  type CommandContext,
  createCommand,
  replayBlockedReason,
  type UiCommand,
  withOptions,
} from '../store/command.ts';
import { getOpenSlide, hasStops } from '../store/current-run.ts';
import { getFeatures, isPaneProvided } from '../store/feature.ts';
import { DEFAULT_SPEED, PLAYBACK_SPEEDS } from '../store/playback/playback-speed.ts';
import { withLoadError } from '../store/resource-loading.ts';
import { currentTimeline, isEmbedded, isPresentationMode } from '../store/selectors.ts';
import { appStore } from '../store/store.ts';
import type { AppStore } from '../store/types.ts';
import { openDialog } from '../store/view/open-dialog.ts';
import { openMenu } from '../store/view/open-menu.ts';
import { leavePlaylist } from '../store/view/page-actions.ts';
import { toggleAnnotationTool, toggleBlank, updateOverlay } from '../store/view/presentation-overlay.ts';
import { closeRoute } from '../store/view/route.ts';
import { chooseTimestamps, setLegendOpen } from '../store/view/view-actions.ts';
import type { QueryKind } from '../store/view/view-types.ts';
import { advanceByKey, navigateByArrowKey, returnToOriginal } from './arrow-keys.ts';
import { createHealAllCommand, createPartitionCommand } from './bar-commands.ts';
import {
  createSettingsCommand,
  listClusterChanges,
  listNewClusterCommands,
  listWaitingServerCommands,
  MORE_MENU_KEY,
  openImproviseMenu,
  startNewCluster,
} from './improvise-commands.ts';
import { runToBreakpointHit, stepOut, stepOver } from './stepping.ts';
import { askWhyNotAboutSelection } from './why-not.ts';
import { findScriptBlockedReason } from './workspace.ts';

/** The commands that concern the page or the whole cluster. A new one is one more record in this file. */

/** Returns these commands and those of the features. One that has keys must always be listed, so that the help has it. */
export function listPageCommands(context: CommandContext): readonly UiCommand[] {
  return [...generatePageCommands(context)];
}

/** Builds each group only when it is reached, so that a key for stepping does not pay for all menus. */
export function* generatePageCommands(context: CommandContext): Generator<UiCommand> {
  yield* withOptions({ keySection: 'time', palette: 'hidden' }, playbackCommands(context));
  yield* clusterCommands(context);
  yield* appCommands(context);
  yield* playlistCommands(context);
  yield* withOptions({ keySection: 'panels' }, paneCommands(context));
  yield* stampCommands(context);
  yield* pictureCommands(context);
  yield* jumpCommands(context);
  yield* withOptions({ keySection: 'time' }, steppingCommands(context));
  yield* withOptions({ keySection: 'presentation', palette: 'hidden' }, presentationCommands(context));
  yield* languageCommands(context);
  yield* scriptCommands(context);
  yield* getFeatures().flatMap(({ commands }) => commands?.({ kind: 'cluster' }, context) ?? []);
}

function playbackCommands({ store, texts, item }: CommandContext): readonly UiCommand[] {
  return [
    item('play', togglePlay, { keys: ['Space', 'K'] }),
    item('nextStop', advanceByKey, { keys: ['→', 'PageDown'] }),
    item('previousStop', () => navigateByArrowKey(-1), { keys: ['←', 'PageUp'] }),
    item('nextEvent', playNextEvent, { keys: ['Shift →'] }),
    item('previousEvent', playPreviousEvent, { keys: ['Shift ←'] }),
    item('toScene', returnToOriginal, { keys: ['R'] }),
    item('otherBranch', switchToOtherBranch, { keys: ['O'] }),
    item('toStart', () => store.seekStep(0), { keys: ['Home'] }),
    item('toEnd', () => store.seekStep(Number.MAX_SAFE_INTEGER), { keys: ['End'] }),
    item('slower', () => changeSpeed(-1), { keys: ['['] }),
    item('faster', () => changeSpeed(1), { keys: [']'] }),
    item('automaticPace', () => store.setSpeed(null), { keys: ['0'] }),
    // Continue takes the place of the speed's button.
    ...(isContinueInBar(store)
      ? [createCommand('speed', texts.transport.speed, openSpeedMenu, { mainMenu: ['run', 3] })]
      : []),
  ];
}

function clusterCommands(context: CommandContext): readonly UiCommand[] {
  const { store, texts, item } = context;
  const network = [createPartitionCommand(context), createHealAllCommand(context)];
  const newCluster = item('newCluster', () => startNewCluster(defaultScenario, texts.menus.newCluster, true), {
    mainMenu: ['run'],
  });

  return [
    ...withOptions({ contextMenu: 'compact' }, network),
    ...(isSmallProtocol(store.scenario) ? [newCluster] : raftCommands(context)),
    createMoreCommand(context),
    ...historyCommands(context),
    item('copyState', () => void copyStateToClipboard(context)),
  ];
}

/**
 * Returns the commands on a Raft cluster for the palette and the background's menu. They include those of *More*, but
 * without their keys, which work only in that menu.
 */
function raftCommands(context: CommandContext): readonly UiCommand[] {
  const commands = withOptions({ contextMenu: 'full' }, [
    context.item('sendCommand', () => openDialog({ kind: 'command', client: null, server: null })),
    ...listWaitingServerCommands(context),
    ...listClusterChanges(context),
    ...withOptions({ group: 'newCluster' }, listNewClusterCommands(context)),
    createSettingsCommand(context),
  ]);
  return commands.map(({ keys: _, ...command }) =>
    command.id === 'newServer' ? { ...command, contextMenu: 'compact' } : command,
  );
}

/**
 * Returns the command that opens *More*. The main menu has it only where the action bar has no space for its button.
 */
function createMoreCommand({ store, texts, item, why }: CommandContext): UiCommand {
  const isRaft = !isSmallProtocol(store.scenario);
  const lacksButton = isRaft && store.route === null && !getLayout(store).hasImproviseButton;

  return item('improvise', openImproviseMenu, {
    keys: [MORE_MENU_KEY],
    description: texts.menus.descriptions.improvise,
    reasonIfNot: isRaft ? null : why.onlyRaft,
    ...(lacksButton && { mainMenu: ['run', 0] }),
  });
}

function historyCommands(context: CommandContext): readonly UiCommand[] {
  const { store, item, why } = context;
  const reasonIfNot = replayBlockedReason(context);
  const noUndo = store.hasForgottenUndo ? why.undoLimit(MAX_UNDO_DEPTH) : why.nothingToUndo;

  return withOptions({ mainMenu: ['run', 4], group: 'whatIfs' }, [
    item('branches', () => openDialog({ kind: 'branches' })),
    item('undo', store.undo, {
      keys: ['Ctrl Z'],
      reasonIfNot: store.undoStack.length > 0 ? null : noUndo,
    }),
    item('redo', store.redo, {
      keys: ['Ctrl Y', 'Ctrl Shift Z'],
      reasonIfNot: store.redoStack.length > 0 ? null : why.nothingToRedo,
    }),
    item('startAgain', store.restartRun, { reasonIfNot }),
  ]);
}

function appCommands({ item, store, texts }: CommandContext): readonly UiCommand[] {
  // All that one can write is about Raft, and a small protocol's menu is long enough.
  const listsWork = !isSmallProtocol(store.scenario) || store.route !== null;
  const { shell, hasLegendButton } = getLayout(store);
  const legendPlace: Partial<UiCommand> = shell === 'app' && !hasLegendButton ? { mainMenu: ['run', 3] } : {};

  return [
    item('present', () => openDialog({ kind: 'present' }), { mainMenu: ['run', 1] }),
    item('togglePresentation', togglePresentationMode, { keys: ['F'], palette: 'hidden' }),
    item('blank', toggleBlank, { keys: ['B', '.'], palette: 'hidden' }),
    ...withOptions({ keepsRoute: true }, [
      item('share', openShare, { mainMenu: ['run', 3] }),
      createCommand('legend', texts.marks.legend, () => setLegendOpen(!store.isLegendOpen), legendPlace),
      item('work', () => openDialog({ kind: 'work' }), listsWork ? { mainMenu: ['app', 0] } : {}),
      item('palette', () => openDialog({ kind: 'palette' }), { keys: ['Ctrl K'], mainMenu: ['app', 1] }),
      item('theme', toggleTheme, { mainMenu: ['app', 2] }),
      item('help', () => openDialog({ kind: 'help' }), { keys: ['?'], mainMenu: ['app', 4] }),
      item('escape', closeOrLeave, { keys: ['Esc'], palette: 'hidden' }),
    ]),
  ];
}

function scriptCommands({ store, texts: { actionBar }, why }: CommandContext): readonly UiCommand[] {
  if (isEmbedded(store) || !isPaneProvided('script')) return [];

  return [
    createCommand('script', actionBar.script, toggleScriptEditor, {
      keys: ['J'],
      reasonIfNot: findScriptBlockedReason(store, why),
      mainMenu: ['run', 0],
    }),
    createCommand('scriptFromLogs', actionBar.fromLogs, startScriptFromLogs, {
      reasonIfNot: isSmallProtocol(store.scenario) ? why.onlyRaft : null,
    }),
  ];
}

function paneCommands({ store, texts, item }: CommandContext): readonly UiCommand[] {
  if (!isPaneProvided('story')) return [];

  const { shell, choices, actionBar } = texts;
  const queries = isSmallProtocol(store.scenario) ? [] : (['watches', 'properties'] as const);

  return [
    item('debugger', toggleDebugger, { keys: ['P'] }),
    isPaneInView(store, 'code')
      ? createCommand('code', shell.closePane(shell.code), () => closePane('code'), { keys: ['S'] })
      : item('code', () => openPane('code'), { keys: ['S'] }),
    ...DEBUGGER_PANES.map((pane) =>
      createCommand(`panel.${pane}`, actionBar.showPanel(shell[pane]), () => openPane(pane)),
    ),
    item('whyNot', () => askWhyNotAboutSelection(store), { keys: ['W'], palette: 'hidden' }),
    item('lightCones', () => toggleCurrentEventSelection(store), { keys: ['L'] }),
    item('searchEvents', openEventSearch, { keys: ['E'] }),
    store.isChoosing
      ? createCommand('choose', choices.leave, stopManualScheduling, { keys: ['N'] })
      : item('choose', startManualScheduling, { keys: ['N'] }),
    ...(['breakpoints', ...queries] as const).map((kind) => item(kind, () => showQueries(kind))),
  ];
}

function steppingCommands({ store, item, why }: CommandContext): readonly UiCommand[] {
  const reasonIfNot = store.breakpoints.some(({ isOn }) => isOn) ? null : why.noBreakpoint;
  return [
    item('runOn', () => runToBreakpointHit(1), { keys: ['F8'], reasonIfNot }),
    item('runBack', () => runToBreakpointHit(-1), { keys: ['Shift F8'], reasonIfNot }),
    item('stepOver', stepOver, { keys: ['F10'] }),
    item('stepOut', stepOut, { keys: ['Shift F11'] }),
  ];
}

function presentationCommands({ store, item, why }: CommandContext): readonly UiCommand[] {
  const questionReason = isAwaitingAnswer(store) ? why.questionIsOpen : null;
  const reasonIfNot = isSmallProtocol(store.scenario) ? why.onlyRaft : questionReason;

  return [
    item('goOn', () => navigateByArrowKey(1), { keys: ['Enter'] }),
    item('goBack', () => navigateByArrowKey(-1), { keys: ['Backspace'] }),
    item('again', replayWayToStop, { keys: ['A'], reasonIfNot: canReplay(store) ? null : why.nothingToReplay }),
    item('pen', () => toggleAnnotationTool('pen'), { keys: ['I'] }),
    item('pointer', () => toggleAnnotationTool('pointer'), { keys: ['L'] }),
    item('storySoFar', () => updateOverlay({ showsStory: !store.overlay.showsStory }), { keys: ['T'] }),
    item('presentCode', togglePresentedCode, { keys: ['S', 'P'], reasonIfNot }),
    item('leavePresentation', exitPresentationMode, { keys: ['Q'] }),
  ];
}

/** Commands that switch the logical timestamps shown in the space-time diagram. */
function stampCommands({ store, texts }: CommandContext): readonly UiCommand[] {
  const { stamps, stampNames } = texts.spacetime;
  const current = getTimestampMode(store);
  return (['none', 'lamport', 'vector'] as const)
    .filter((name) => name !== current)
    .map((name) => createCommand(`stamps.${name}`, stamps(stampNames[name]), () => chooseTimestamps(name)));
}

/** Commands that switch which diagram is displayed in place of the logs. */
function pictureCommands({ store, texts }: CommandContext): readonly UiCommand[] {
  const { names, show, toLogs } = texts.pictures;
  const current = getSceneDiagram(store);
  if (isSmallProtocol(store.scenario)) return [];
  const pictures = (['elections', 'vote', 'clocks', 'roles'] as const)
    .filter((picture) => picture !== current)
    .map((picture) => createCommand(`picture.${picture}`, show(names[picture]), () => showSceneDiagram(picture)));
  if (current === 'none') return pictures;
  return [...pictures, createCommand('picture.none', toLogs, () => showSceneDiagram('none'))];
}

function showQueries(kind: QueryKind): void {
  if (isPresentationMode(appStore.getState())) exitPresentationMode();
  openQueryList(kind);
}

/** The kinds of event that the "jump to next/previous" commands can seek to. */
const JUMP_EVENT_KINDS = ['roleChanged', 'delivered', 'committed', 'clientAnswered', 'violation'] as const;

function jumpCommands({ store, texts: { transport, logs } }: CommandContext): readonly UiCommand[] {
  const jumps = JUMP_EVENT_KINDS.flatMap((mark) => [
    createCommand(`jump.${mark}.1`, transport.jumpNext(transport.kinds[mark]), () => store.jump([mark], 1)),
    createCommand(`jump.${mark}.-1`, transport.jumpPrevious(transport.kinds[mark]), () => store.jump([mark], -1)),
  ]);
  if (isSmallProtocol(store.scenario)) return jumps;
  return [...jumps, createCommand('jump.logsDiffer', logs.toDifference, () => void jumpToLogDivergence())];
}

/**
 * Loads and runs `runToFirstLogDivergence`. It is lazy because it needs the scans of conditions, for which a link
 * should not wait.
 */
async function jumpToLogDivergence(): Promise<void> {
  const { runToFirstLogDivergence } = await withLoadError('rest', import('./log-divergence.ts'));
  runToFirstLogDivergence();
}

/** Commands for navigating and leaving a playlist. */
function playlistCommands({ store, texts }: CommandContext): readonly UiCommand[] {
  const { playlists } = texts;
  const isIn = getPlaylistPosition(store) !== null;
  const navigate = (direction: 1 | -1, label: string, atEnd: string): UiCommand => {
    const target = isIn ? getAdjacentItem(store, direction) : null;
    const reasonIfNot = target === null ? (isIn ? atEnd : playlists.notIn) : null;
    return createCommand(`playlist.${direction}`, label, () => target !== null && void openItem(target), {
      reasonIfNot,
    });
  };
  return [
    navigate(1, playlists.nextScene, playlists.noNext),
    navigate(-1, playlists.previousScene, playlists.noPrevious),
    createCommand('playlist.leave', playlists.leave, () => leavePlaylist(), {
      reasonIfNot: store.linkOptions.list === undefined ? playlists.notIn : null,
    }),
  ];
}

/** Commands that switch the UI language. Each language is labelled with its native name. */
function languageCommands({ store, texts }: CommandContext): readonly UiCommand[] {
  const commands = listLanguages()
    .filter((language) => language !== store.language)
    .map((language) =>
      createCommand(
        `language.${language}`,
        texts.menus.language(LANGUAGE_NAMES[language]),
        () => void switchLanguage(language),
      ),
    );
  return withOptions({ mainMenu: ['app', 3], group: 'languages', keepsRoute: true }, commands);
}

async function switchLanguage(language: Language): Promise<void> {
  await withLoadError('language', loadTextsForLanguage(language));
  // Setting `lang` triggers a font lookup. Switch the texts one frame later, since both are too slow for one frame.
  document.documentElement.lang = language;
  requestPageFrame(() => setPageTimeout(() => appStore.getState().setPreferences({ language })));
}

/** Copies the current state as indented JSON. This is the input of `stateHash` (see docs/reference/traces.md). */
export async function copyStateToClipboard({ world, store, texts }: CommandContext): Promise<void> {
  const { menus } = texts;
  try {
    await navigator.clipboard.writeText(`${JSON.stringify(encodeWorld(world), null, 2)}\n`);
    store.setNotice({ kind: 'info', text: menus.stateCopied(world.step) });
  } catch {
    store.setNotice({ kind: 'problem', text: menus.stateNotCopied });
  }
}

/** Selects the current event, which highlights its causes and effects, or deselects it if it is already selected. */
export function toggleCurrentEventSelection(store: AppStore): void {
  const { selection, cursor } = store;
  const event = pickPrincipalEvent(currentTimeline(store).eventsOf(cursor.step));
  const isSelected = selection?.kind === 'event' && selection.step === cursor.step;
  store.pause();
  store.select(isSelected || event === null ? null : { kind: 'event', step: event.step, i: event.i });
}

/** Toggles playback. In a paused scene, advances like the right arrow key, so that no answer is skipped. */
function togglePlay(): void {
  const state = appStore.getState();
  if (state.playing) state.pause();
  else if (isPresentationMode(state) ? !hasStops(state) : isAtSceneEnd(state) && !getOpenSlide(state)) state.play();
  else navigateByArrowKey(1);
}

function openSpeedMenu(): void {
  openMenu({ kind: 'speed' }, { x: innerWidth, y: innerHeight });
}

function changeSpeed(direction: 1 | -1): void {
  const { speed, setSpeed } = appStore.getState();
  const index = PLAYBACK_SPEEDS.findIndex((other) => other >= (speed ?? DEFAULT_SPEED));
  const next = PLAYBACK_SPEEDS[Math.max(0, index) + direction];
  if (next !== undefined) setSpeed(next);
}

/** Switches to the parent branch or, from a root branch, to another version of its script or the newest branch. */
function switchToOtherBranch(): void {
  const { branches, branchId, switchBranch } = appStore.getState();
  const current = branches.find((branch) => branch.id === branchId);
  const target = current?.parent ?? findOtherVersion({ branches, branchId })?.id ?? branches.at(-1)?.id;
  if (target !== undefined) switchBranch(target);
}

function closeOrLeave(): void {
  if (appStore.getState().route !== null) closeRoute();
  else if (appStore.getState().overlay.blank) toggleBlank();
  else if (isPresentationMode(appStore.getState())) exitPresentationMode();
  else appStore.getState().select(null);
  if (appStore.getState().whyNot !== null) closeWhyNotPanel();
}

function toggleTheme(): void {
  appStore
    .getState()
    .setPreferences({ theme: document.documentElement.dataset['theme'] === 'dark' ? 'light' : 'dark' });
}

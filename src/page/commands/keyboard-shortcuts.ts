import { loadMessages } from '../../texts/index.ts';
import type { Messages } from '../../texts/table.ts';
import {
  closeWhyNotPanel,
  openEventSearch,
  startManualScheduling,
  stopManualScheduling,
  toggleDebugger,
  togglePane,
} from '../layout/panes.ts';
import {
  exitPresentationMode,
  isAtSceneEnd,
  navigateByArrowKey,
  returnToOriginalScene,
  togglePresentationMode,
} from '../scene/presenting.ts';
import { getAnswerKeyHandler } from '../scene/quiz.ts';
import { openDialog } from '../store/open-dialog.ts';
import { PLAYBACK_SPEEDS } from '../store/playback-speed.ts';
import { toggleAnnotationTool, updateOverlay } from '../store/presentation-overlay.ts';
import { closeRoute } from '../store/route.ts';
import { appStore, isAudienceWindow, isPresentationMode } from '../store/store.ts';
import { toggleCurrentEventSelection } from './commands.ts';
import { runToBreakpointHit, stepOut, stepOver } from './stepping.ts';
import { askWhyNotAboutSelection } from './why-not.ts';

type Help = Messages['dialogs']['help'];
type Handler = () => void;

/** One row of the shortcut list: the keys that trigger one action. */
interface ShortcutRow {
  /** 'panels' shortcuts work only outside presentation mode, 'room' shortcuts only in it, and the rest everywhere. */
  readonly group: keyof Help['groups'];
  readonly what: keyof Help['rows'];
  /** Handlers by key label, such as `Shift F8` or `K`. Null if the key is handled elsewhere. */
  readonly keys: { readonly [key: string]: Handler | null };
}

const row = (group: ShortcutRow['group'], what: ShortcutRow['what'], keys: ShortcutRow['keys']): ShortcutRow => ({
  group,
  what,
  keys,
});

const forward: Handler = () => navigateByArrowKey(1);
const back: Handler = () => navigateByArrowKey(-1);
const redo: Handler = () => appStore.getState().redo();
const toggleBlank: Handler = () => updateOverlay({ blank: !appStore.getState().overlay.blank });

/** All global keyboard shortcuts, in the order in which the help dialog lists them. */
export const KEYBOARD_SHORTCUTS: readonly ShortcutRow[] = [
  row('time', 'play', { Space: togglePlay, K: togglePlay }),
  row('time', 'forward', { '→': forward, PageDown: forward }),
  row('time', 'back', { '←': back, PageUp: back }),
  row('time', 'event', {
    'Shift →': () => appStore.getState().stepForward(),
    'Shift ←': () => appStore.getState().stepBack(),
  }),
  row('time', 'answer', { 'A … E': null, '1 … 5': null }),
  row('time', 'toScene', { R: returnToOriginalScene }),
  row('time', 'branch', { O: switchToOtherBranch }),
  row('time', 'start', { Home: () => appStore.getState().seekStep(0) }),
  row('time', 'end', { End: () => appStore.getState().seekStep(Number.MAX_SAFE_INTEGER) }),
  row('time', 'speed', { '[': changeSpeed(-1), ']': changeSpeed(1) }),
  row('time', 'breakpoint', { F8: runToBreakpoint(1), 'Shift F8': runToBreakpoint(-1) }),
  row('time', 'over', { F10: stepOver }),
  row('time', 'out', { 'Shift F11': stepOut }),

  row('page', 'present', { F: togglePresentationMode }),
  row('page', 'blank', { B: toggleBlank, '.': toggleBlank }),
  row('page', 'around', { Tab: null, '← ↑ → ↓': null }),
  row('page', 'menu', { 'Shift F10': null }),
  row('page', 'undo', { 'Ctrl Z': () => appStore.getState().undo(), 'Ctrl Y': redo, 'Ctrl Shift Z': redo }),
  row('page', 'palette', { 'Ctrl K': () => openDialog({ kind: 'palette' }) }),
  row('page', 'help', { '?': () => openDialog({ kind: 'help' }) }),
  row('page', 'escape', { Esc: closeOrLeave }),

  row('panels', 'panels', { P: () => toggleDebugger() }),
  row('panels', 'summary', { S: () => togglePane('rules') }),
  row('panels', 'whyNot', {
    W: () => void loadMessages(appStore.getState().language).then(() => askWhyNotAboutSelection(appStore.getState())),
  }),
  row('panels', 'searchEvents', { E: openEventSearch }),
  row('panels', 'choose', {
    N: () => (appStore.getState().isChoosing ? stopManualScheduling() : startManualScheduling()),
  }),
  row('panels', 'lightCones', { L: () => toggleCurrentEventSelection(appStore.getState()) }),
  row('panels', 'compare', { '=': toggleComparedEvent }),

  row('room', 'clicker', { Enter: forward, Backspace: back }),
  row('room', 'pen', { I: () => toggleAnnotationTool('pen'), L: () => toggleAnnotationTool('pointer') }),
  row('room', 'leave', { Q: exitPresentationMode }),
];

/**
 * Installs the global shortcuts and returns a cleanup function. A view that handles a key itself (such as the arrow
 * keys in the cluster, the logs or the timeline) opts out by calling preventDefault.
 */
export function installKeyboardShortcuts(): () => void {
  const onKeyDown = (event: KeyboardEvent): void => {
    const key = formatKey(event);
    const handle =
      event.defaultPrevented || event.altKey || isHandledByTarget(key, event.target) ? null : findHandler(key);
    if (handle === null) return;
    // Keep the default action of Esc, so that the browser can close its own popups.
    if (key !== 'Esc') event.preventDefault();
    // In presentation mode, ignore auto-repeat from a clicker button that is held down.
    if (!event.repeat || !isPresentationMode(appStore.getState())) handle();
  };
  document.addEventListener('keydown', onKeyDown);
  return () => document.removeEventListener('keydown', onKeyDown);
}

const KEY_LABELS: { readonly [key: string]: string } = { ' ': 'Space', ArrowRight: '→', ArrowLeft: '←', Escape: 'Esc' };

const isCharacter = (key: string): boolean => /^[!-~]$/.test(key);

function formatKey({ key: pressed, ctrlKey, metaKey, shiftKey }: KeyboardEvent): string {
  const key = KEY_LABELS[pressed] ?? (isCharacter(pressed) ? pressed.toUpperCase() : pressed);
  // Ignore Shift for symbols such as "?", since only some keyboard layouts need it.
  const isShifted = shiftKey && (!isCharacter(key) || /[A-Z]/.test(key));
  return `${ctrlKey || metaKey ? 'Ctrl ' : ''}${isShifted ? 'Shift ' : ''}${key}`;
}

/** Returns whether the key belongs to a dialog (even one that is still loading), an input field or a button. */
function isHandledByTarget(key: string, target: EventTarget | null): boolean {
  const isIn = (what: string): boolean => target instanceof Element && target.closest(what) !== null;
  // The target is outside the open dialog if the button that had the focus has just gone away.
  if (isIn('dialog[open]') || document.querySelector('dialog[open]') !== null) return true;
  if (key === 'Ctrl K') return false;
  if (isIn('textarea, select, input:not([type="button"], [type="checkbox"], [type="radio"], [type="range"])'))
    return true;
  if (
    (isCharacter(key) || key === 'Space') &&
    (appStore.getState().dialog !== null || appStore.getState().requestedField === 'eventSearch')
  )
    return true;
  return (key === 'Space' || key === 'Enter') && isIn('button, [role="button"], a, summary, input');
}

function findHandler(key: string): Handler | null {
  const state = appStore.getState();
  const isPresenting = isPresentationMode(state);
  // Single-character shortcuts can be disabled (WCAG 2.1.4).
  if (isCharacter(key) && !state.preferences.singleKeys) return null;
  if (appStore.getState().route !== null && !['Ctrl K', '?', 'Esc'].includes(key)) return null;
  // A clicker's start button sends F5, which must not reload a full-screen presentation.
  if (key === 'F5' && isPresenting && document.fullscreenElement !== null) return () => undefined;
  if (isAudienceWindow(state) && appStore.getState().overlay.frozen && key !== 'F') return null;
  const answer = getAnswerKeyHandler(isCharacter(key) ? 'ABCDEFGHI'.indexOf(key) + 1 || Number(key) : 0);
  const found = KEYBOARD_SHORTCUTS.find(
    ({ group, keys }) => group !== (isPresenting ? 'panels' : 'room') && key in keys,
  );
  return answer ?? found?.keys[key] ?? null;
}

/** Toggles playback. In a paused scene, advances like the right arrow key, so that no answer is skipped. */
function togglePlay(): void {
  const state = appStore.getState();
  if (state.playing) state.pause();
  else if (isPresentationMode(state) ? state.scenario.beats === undefined : isAtSceneEnd(state)) state.play();
  else navigateByArrowKey(1);
}

function changeSpeed(direction: 1 | -1) {
  return (): void => {
    const { speed, setSpeed } = appStore.getState();
    const next =
      PLAYBACK_SPEEDS[
        Math.max(
          0,
          PLAYBACK_SPEEDS.findIndex((other) => other >= speed),
        ) + direction
      ];
    if (next !== undefined) setSpeed(next);
  };
}

function runToBreakpoint(direction: 1 | -1) {
  return (): void => void loadMessages(appStore.getState().language).then(() => runToBreakpointHit(direction));
}

/** Switches to the parent branch or, from the root branch, to the newest one. */
function switchToOtherBranch(): void {
  const { branches, branchId, switchBranch } = appStore.getState();
  const current = branches.find((branch) => branch.id === branchId);
  const target = current?.parent ?? branches.at(-1)?.id;
  if (target !== undefined) switchBranch(target);
}

/** Makes the current event the comparison reference, or clears the reference if it already is. */
export function toggleComparedEvent(): void {
  const { compared, branchId, cursor, setCompared } = appStore.getState();
  const isCurrent = compared?.branchId === branchId && compared.step === cursor.step;
  setCompared(isCurrent ? null : { branchId, step: cursor.step });
}

function closeOrLeave(): void {
  if (appStore.getState().route !== null) closeRoute();
  else if (appStore.getState().overlay.blank) toggleBlank();
  else if (isPresentationMode(appStore.getState())) exitPresentationMode();
  else appStore.getState().select(null);
  if (appStore.getState().whyNot !== null) closeWhyNotPanel();
}

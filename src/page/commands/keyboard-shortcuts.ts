import { getPageSignal } from '#scheduler/page-lifetime.ts';
import { getTexts } from '#texts/index.ts';
import { getShortcutKey, isSymbolTypedWithAlt } from '../input/keyboard-layout.ts';
import { getAnswerKeyHandler } from '../scene/quiz.ts';
import { createCommandContext, type UiCommand } from '../store/command.ts';
import { getWorldAtCursor } from '../store/hooks.ts';
import { appStore, isAudienceWindow, isPresentationMode } from '../store/store.ts';
import type { AppStore } from '../store/types.ts';
import { listPageCommands } from './page-commands.ts';

/**
 * Installs the global shortcuts. A view that handles a key itself (such as the arrow keys in the cluster, the logs
 * or the timeline) opts out by calling preventDefault.
 */
export function installKeyboardShortcuts(): void {
  const signal = getPageSignal();
  const isFocusFromPointer = trackFocusOrigin(signal);
  const onKeyDown = (event: KeyboardEvent): void => {
    const key = formatKey(event);
    const handle =
      event.defaultPrevented || isHandledByTarget(key, event.target, isFocusFromPointer()) ? null : findHandler(key);
    if (handle === null) return;
    // Keep the default action of Esc, so that the browser can close its own popups.
    if (key !== 'Esc') event.preventDefault();
    // In presentation mode, ignore auto-repeat from a clicker button that is held down.
    if (!event.repeat || !isPresentationMode(appStore.getState())) handle();
  };
  document.addEventListener('keydown', onKeyDown, { signal });
}

/** Tracks whether the pointer has placed the focus. `:focus-visible` cannot tell, since any key press turns it on. */
function trackFocusOrigin(signal: AbortSignal): () => boolean {
  let lastInput = 'keydown';
  let isFromPointer = false;
  const record = ({ type }: Event): void => {
    if (type !== 'focusin') lastInput = type;
    if (type !== 'keydown') isFromPointer = lastInput === 'pointerdown';
  };
  for (const type of ['pointerdown', 'keydown', 'focusin'])
    document.addEventListener(type, record, { capture: true, signal });
  return () => isFromPointer;
}

const KEY_LABELS: { readonly [key: string]: string } = { ' ': 'Space', ArrowRight: '→', ArrowLeft: '←', Escape: 'Esc' };

const isCharacter = (key: string): boolean => /^[!-~]$/.test(key);

function formatKey(event: KeyboardEvent): string {
  if (isSymbolTypedWithAlt(event)) return event.key;

  const { altKey, ctrlKey, metaKey, shiftKey } = event;
  const pressed = getShortcutKey(event);
  const key = KEY_LABELS[pressed] ?? (isCharacter(pressed) ? pressed.toUpperCase() : pressed);
  // Ignore Shift for symbols such as "?", since only some keyboard layouts need it.
  const isShifted = shiftKey && (!isCharacter(key) || /[A-Z]/.test(key));
  return `${ctrlKey || metaKey ? 'Ctrl ' : ''}${altKey ? 'Alt ' : ''}${isShifted ? 'Shift ' : ''}${key}`;
}

/** Returns whether the key belongs to a dialog (even one that is still loading), an input field or a button. */
function isHandledByTarget(key: string, target: EventTarget | null, isFocusFromPointer: boolean): boolean {
  const isIn = (what: string): boolean => target instanceof Element && target.closest(what) !== null;
  // The target is outside the open dialog if the button that had the focus has just gone away.
  if (isIn('dialog[open]') || document.querySelector('dialog[open]') !== null) return true;
  // The browser closes a popover on Esc, wherever the focus is.
  if (key === 'Esc' && document.querySelector('[popover]:popover-open') !== null) return true;
  // No field has a use for these.
  if (key === 'Ctrl K' || /^(Shift )?F\d+$/.test(key)) return false;
  if (
    isIn(
      '[contenteditable], textarea, select, input:not([type="button"], [type="checkbox"], [type="radio"], [type="range"])',
    )
  )
    return true;
  const { dialog, requestedField } = appStore.getState();
  if ((isCharacter(key) || key === 'Space') && (dialog !== null || requestedField === 'eventSearch')) return true;
  if (key === 'Space' && isFocusFromPointer && !isIn('[role="menu"], [popover]')) return false;
  return (key === 'Space' || key === 'Enter') && isIn('button, [role="button"], a, summary, input');
}

function findHandler(key: string): (() => void) | null {
  const state = appStore.getState();
  const isPresenting = isPresentationMode(state);
  // Single-character shortcuts can be disabled (WCAG 2.1.4).
  if (isCharacter(key) && !state.preferences.singleKeys) return null;
  if (state.route !== null) return findCommandHandler(key, state);
  // A clicker's start button sends F5, which must not reload a full-screen presentation.
  if (key === 'F5' && isPresenting && document.fullscreenElement !== null) return () => undefined;
  if (isAudienceWindow(state) && state.overlay.frozen && key !== 'F') return null;
  const answer = getAnswerKeyHandler(isCharacter(key) ? 'ABCDEFGHI'.indexOf(key) + 1 || Number(key) : 0);
  return answer ?? findCommandHandler(key, state);
}

function findCommand(key: string, state: AppStore): UiCommand | undefined {
  const context = createCommandContext(getWorldAtCursor(state), state);
  const inactiveSection = isPresentationMode(state) ? 'panels' : 'presentation';
  return listPageCommands(context).find(
    ({ keys = [], keySection }) => keys.includes(key) && keySection !== inactiveSection,
  );
}

/** The key of a disabled command says why it is disabled. */
function findCommandHandler(key: string, state: AppStore): (() => void) | null {
  const command = findCommand(key, state);
  if (command === undefined || (state.route !== null && command.keepsRoute !== true)) return null;
  const { run, reasonIfNot } = command;
  if (reasonIfNot === null) return run;
  const text = getTexts(state.language).actionBar.unavailable(reasonIfNot);
  const holds = (): boolean => findCommand(key, appStore.getState())?.reasonIfNot === reasonIfNot;
  return () => state.setNotice({ kind: 'info', text, holds });
}

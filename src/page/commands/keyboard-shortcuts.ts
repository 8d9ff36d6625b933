import { getPageSignal } from '#scheduler/page-lifetime.ts';
import { getShortcutKey, isSymbolTypedWithAlt } from '../input/keyboard-layout.ts';
import { isPresentationMode } from '../store/selectors.ts';
import { appStore } from '../store/store.ts';

export interface KeyPress {
  /** The key's name, in the form in which a command names its shortcut. */
  readonly key: string;
  /** What the key would type. */
  readonly typed: string;
}

type FindKeyHandler = (press: KeyPress) => (() => void) | null;

/**
 * Installs the global shortcuts. A view that handles a key itself (such as the arrow keys in the cluster, the logs
 * or the timeline) opts out by calling preventDefault.
 *
 * The commands load after the first picture. Keys are queued until the returned function has been given their handlers.
 */
export function installKeyboardShortcuts(): (find: FindKeyHandler) => void {
  const signal = getPageSignal();
  const isFocusFromPointer = trackFocusOrigin(signal);
  const queue: KeyPress[] = [];
  let findHandler: FindKeyHandler | null = null;

  const onKeyDown = (event: KeyboardEvent): void => {
    const press = { key: formatKey(event), typed: event.key };
    if (event.defaultPrevented || isHandledByTarget(press.key, event.target, isFocusFromPointer())) return;

    if (findHandler === null) {
      if (hasHarmfulDefault(press.key)) event.preventDefault();
      if (!event.repeat) queue.push(press);
      return;
    }

    const handle = findHandler(press);
    if (handle === null) return;
    // Keep the default action of Esc, so that the browser can close its own popups.
    if (press.key !== 'Esc') event.preventDefault();
    if (!isUnwantedRepeat(event)) handle();
  };
  document.addEventListener('keydown', onKeyDown, { signal });

  return (find) => {
    findHandler = find;
    for (const press of queue.splice(0)) find(press)?.();
  };
}

/** A repeat that has waited longer than this was queued behind an earlier one. */
const MAX_REPEAT_DELAY_MS = 50;

/**
 * Whether to ignore the repeat of a held key. In a presentation, a clicker's button may be held by accident. Elsewhere,
 * a held key goes only as fast as the page can follow it.
 */
function isUnwantedRepeat({ repeat, timeStamp }: KeyboardEvent): boolean {
  return repeat && (isPresentationMode(appStore.getState()) || performance.now() - timeStamp > MAX_REPEAT_DELAY_MS);
}

/**
 * Whether the browser's default action for a key must be prevented. Ctrl K would focus the browser's search field, and
 * Space would also press the button that was clicked last.
 */
function hasHarmfulDefault(key: string): boolean {
  return key === 'Ctrl K' || (key === 'Space' && appStore.getState().route === null);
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

export const isCharacter = (key: string): boolean => /^[!-~]$/.test(key);

function formatKey(event: KeyboardEvent): string {
  if (isSymbolTypedWithAlt(event)) return event.key;

  const { altKey, ctrlKey, metaKey, shiftKey } = event;
  const pressed = getShortcutKey(event);
  const key = KEY_LABELS[pressed] ?? (isCharacter(pressed) ? pressed.toUpperCase() : pressed);
  // Ignore Shift for symbols such as "?", since only some keyboard layouts need it.
  const isShifted = shiftKey && (!isCharacter(key) || /[A-Z]/.test(key));
  return `${ctrlKey || metaKey ? 'Ctrl ' : ''}${altKey ? 'Alt ' : ''}${isShifted ? 'Shift ' : ''}${key}`;
}

/** Returns whether the key belongs to a dialog, an input field or a button. */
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
  if (key === 'Space' && isFocusFromPointer && !isIn('[role="menu"], [popover]')) return false;
  return (key === 'Space' || key === 'Enter') && isIn('button, [role="button"], a, summary, input');
}

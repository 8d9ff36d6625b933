import { pageState } from '#scheduler/page-lifetime.ts';
import { getTexts } from '#texts/index.ts';
import { typeAhead } from '../input/type-ahead.ts';
import { toggleFullScreen } from '../scene/presentation-exit.ts';
import { startPresenting } from '../scene/presenting.ts';
import { getAnswerKeyHandler } from '../scene/quiz.ts';
import { createCommandContext, hasKey, type UiCommand } from '../store/command.ts';
import { getWorldAtCursor } from '../store/hooks.ts';
import { isPresentationMode, isProjectorWindow } from '../store/selectors.ts';
import { appStore } from '../store/store.ts';
import type { AppStore } from '../store/types.ts';
import { isCharacter, type KeyPress } from './keyboard-shortcuts.ts';
import { generatePageCommands } from './page-commands.ts';

const lastKey = pageState(() => ({ hasEndedPresentation: false }));

/**
 * Handles F5, which starts the presentation or goes to full screen, and never reloads in front of a class. A clicker's
 * start button sends F5 and Esc in turn.
 */
function pressStartButton(): void {
  const state = appStore.getState();
  if (!isPresentationMode(state)) startPresenting('presentation');
  else if (state.linkOptions.mode !== 'speaker' && !document.fullscreenElement) toggleFullScreen();
}

/** Returns what a key does at present, or null if it is left to the browser. */
export function findKeyHandler({ key, typed }: KeyPress): (() => void) | null {
  const state = appStore.getState();

  // Text belongs to a dialog or field that has been requested, even while that is still loading.
  if (typed.length === 1 && !/^(Ctrl|Alt) /.test(key)) {
    const isSearchLoading = state.dialog?.kind === 'palette' || state.requestedField === 'eventSearch';
    if (isSearchLoading) return () => typeAhead(typed);
    if (state.dialog !== null) return null;
  }

  const isPresenting = isPresentationMode(state);
  const followsEscape = lastKey().hasEndedPresentation;
  lastKey().hasEndedPresentation = key === 'Esc' && state.linkOptions.mode === 'presentation';

  // Single-character shortcuts can be disabled (WCAG 2.1.4).
  if (isCharacter(key) && !state.preferences.singleKeys) return null;
  if (state.route !== null) return findCommandHandler(key, state);
  if (key === 'F5' && (isPresenting || followsEscape)) return pressStartButton;
  if (isProjectorWindow(state) && state.overlay.frozen && key !== 'F') return null;
  // A clicker's blank button sends B, so only digits answer in a presentation.
  const letters = isPresenting ? '' : 'ABCDEFGHI';
  const answer = getAnswerKeyHandler(isCharacter(key) ? letters.indexOf(key) + 1 || Number(key) : 0);
  return answer ?? findCommandHandler(key, state);
}

function findCommand(key: string, state: AppStore): UiCommand | undefined {
  const context = createCommandContext(getWorldAtCursor(state), state);
  const inactiveSection = isPresentationMode(state) ? 'panels' : 'presentation';

  for (const command of generatePageCommands(context))
    if (hasKey(command, key) && command.keySection !== inactiveSection) return command;
  return undefined;
}

/** Returns the handler for a command's key, or null. For a disabled command, the handler says why it is disabled. */
function findCommandHandler(key: string, state: AppStore): (() => void) | null {
  const command = findCommand(key, state);
  if (command === undefined || (state.route !== null && command.keepsRoute !== true)) return null;
  const { run, reasonIfNot } = command;
  if (reasonIfNot === null) return run;
  const text = getTexts(state.language).actionBar.unavailable(reasonIfNot);
  const holds = (): boolean => findCommand(key, appStore.getState())?.reasonIfNot === reasonIfNot;
  return () => state.setNotice({ kind: 'info', text, holds });
}

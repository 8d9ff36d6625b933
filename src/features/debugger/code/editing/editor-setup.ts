import {
  acceptCompletion,
  autocompletion,
  type CompletionSource,
  moveCompletionSelection,
} from '@codemirror/autocomplete';
import { defaultKeymap } from '@codemirror/commands';
import { EditorState, type Extension } from '@codemirror/state';
import type { EditorView } from '@codemirror/view';
import { focusInSight } from '#page/input/scrolling.ts';
import type { Texts } from '#texts/texts.ts';

/** What the editors of programs and of scripts share. */

/** On macOS, CodeMirror binds Control-K to deleting the rest of the line. The page opens the palette with it. */
export const EDITING_KEYS = defaultKeymap.filter(({ mac }) => mac !== 'Ctrl-k');

/** Tells the key that toggles a comment how one begins. */
export const HASH_COMMENTS: Extension = EditorState.languageData.of(() => [{ commentTokens: { line: '#' } }]);

/** Nothing is selected at first, so that Enter ends the line as it was typed. */
export function offerCompletions(source: CompletionSource): Extension {
  return autocompletion({ override: [source], selectOnOpen: false, icons: false, interactionDelay: 0 });
}

export function acceptFirstCompletion(view: EditorView): boolean {
  return acceptCompletion(view) || (moveCompletionSelection(true)(view) && acceptCompletion(view));
}

/** Gives the keys back to the page. */
export function leaveEditor({ dom }: EditorView): boolean {
  focusInSight(dom.closest('section'));
  return true;
}

export function translatePhrases({ scriptEditor }: Texts): Extension {
  return EditorState.phrases.of({
    Completions: scriptEditor.completions,
    'Selection deleted': scriptEditor.selectionDeleted,
    'Control character': scriptEditor.controlCharacter,
  });
}

import type { CompletionContext, CompletionResult } from '@codemirror/autocomplete';
import { history, historyKeymap } from '@codemirror/commands';
import type { Diagnostic } from '@codemirror/lint';
import type { Extension, Text } from '@codemirror/state';
import {
  Decoration,
  drawSelection,
  EditorView,
  keymap,
  MatchDecorator,
  ViewPlugin,
  type ViewUpdate,
} from '@codemirror/view';
import { clamp } from '#base/clamp.ts';
import type { Position } from '#languages/code/model/language/problems.ts';
import { PROVIDED_FUNCTIONS, PROVIDED_VALUES } from '#languages/code/model/runtime/builtins.ts';
import type { ListingTexts } from '#languages/code/texts/listing.ts';
import { KEYWORD } from '../code-text.tsx';
import {
  acceptFirstCompletion,
  EDITING_KEYS,
  HASH_COMMENTS,
  leaveEditor,
  offerCompletions,
  translatePhrases,
} from './editor-setup.ts';
import { pythonIndentation } from './indentation.ts';
import type { ProvidedNames } from './provided-names.ts';
import { runMarks } from './run-marks.ts';

/** Offers the provided names and those in the text. It reads words, since a half-typed program does not parse. */
export function completeName(
  context: CompletionContext,
  provided: readonly ProvidedNames[] = [],
): CompletionResult | null {
  const typed = context.matchBefore(/[A-Za-z_][\w.]*/);
  if (typed === null || context.matchBefore(/#.*/) !== null) return null;

  const code = context.state.doc.toString().replace(/#.*/g, '');
  const written = code.match(/[A-Za-z_][\w.]*\w/g) ?? [];
  const names = new Set([...PROVIDED_VALUES.keys(), ...PROVIDED_FUNCTIONS.keys(), ...written]);
  names.delete(typed.text);
  return {
    from: typed.from,
    options: [...names].map((label) => ({
      label,
      detail: provided.find((each) => each.names.includes(label))?.meaning ?? '',
    })),
  };
}

function explainName(name: string, provided: readonly ProvidedNames[]): string | undefined {
  const found = provided.find(({ names }) => names.includes(name));
  return found && `${found.code}  # ${found.meaning}`;
}

/** Marks keywords and comments as the reading view does, and gives the provided names a tooltip. */
function highlightWords(provided: readonly ProvidedNames[]): Extension {
  const decorator = new MatchDecorator({
    regexp: /#.*|[A-Za-z_][\w.]*/g,
    decoration: ({ 0: word, index, input }) => {
      if (word.startsWith('#')) return Decoration.mark({ class: 'program-comment' });
      if (KEYWORD.exec(input.slice(index))?.index === 0) return Decoration.mark({ class: 'program-keyword' });

      const title = explainName(word, provided);
      return title === undefined ? null : Decoration.mark({ attributes: { title } });
    },
  });

  return ViewPlugin.define(
    (view) => ({
      words: decorator.createDeco(view),
      update(update: ViewUpdate) {
        this.words = decorator.updateDeco(update, this.words);
      },
    }),
    { decorations: ({ words }) => words },
  );
}

/**
 * Takes over several lines that arrive as typed input, as from a phone keyboard's clipboard. If the browser inserts them
 * itself, reading them back from the DOM can drop a line break elsewhere in a long program.
 */
function insertSeveralLines({ inputType, data, cancelable }: InputEvent, view: EditorView): boolean {
  if (!cancelable || inputType !== 'insertText' || data === null || data.length < 2 || !data.includes('\n'))
    return false;

  view.dispatch(view.state.replaceSelection(data), { userEvent: 'input.paste', scrollIntoView: true });
  return true;
}

/**
 * Tab indents, so the editor would trap a user who tabs through the page. After Escape, Tab moves the focus instead,
 * until the user types or clicks in the editor. CodeMirror ends the mode on a key press only if it has a duration.
 */
function leaveAndReleaseTab(view: EditorView): boolean {
  view.setTabFocusMode(Infinity);
  return leaveEditor(view);
}

/** Returns the word or the sign at a position, or the next one in its row. */
export function findRange(doc: Text, { line, column }: Position): Pick<Diagnostic, 'from' | 'to'> {
  const row = doc.line(clamp(line, 1, doc.lines));
  const rest = row.text.slice(column - 1).trimStart();
  const from = row.to - rest.length;
  return { from, to: from + (/^([\w.]+|.)/.exec(rest)?.[0].length ?? 0) };
}

export function createProgramExtensions(provided: readonly ProvidedNames[], texts: ListingTexts): Extension {
  return [
    runMarks,
    // A match of the search stays visible while its field has the focus.
    drawSelection({ cursorBlinkRate: 0 }),
    EditorView.lineWrapping,
    highlightWords(provided),
    history(),
    offerCompletions((context) => completeName(context, provided)),
    keymap.of([
      { key: 'Tab', run: acceptFirstCompletion },
      { key: 'Escape', run: leaveAndReleaseTab },
    ]),
    EditorView.domEventObservers({ mousedown: (_, view) => view.setTabFocusMode(false) }),
    pythonIndentation,
    EditorView.domEventHandlers({ beforeinput: insertSeveralLines }),
    keymap.of([...EDITING_KEYS, ...historyKeymap]),
    HASH_COMMENTS,
    EditorView.contentAttributes.of({ 'aria-label': texts.listing.editing.editor, tabindex: '0' }),
    translatePhrases(texts),
  ];
}

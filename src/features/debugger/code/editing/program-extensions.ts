import { autocompletion, type CompletionContext, type CompletionResult } from '@codemirror/autocomplete';
import { history, historyKeymap, indentWithTab } from '@codemirror/commands';
import type { Diagnostic } from '@codemirror/lint';
import { unifiedMergeView } from '@codemirror/merge';
import { EditorState, type Extension, type Text } from '@codemirror/state';
import { EditorView, keymap, lineNumbers } from '@codemirror/view';
import { clamp } from '#base/clamp.ts';
import type { Position } from '#code/language/problems.ts';
import { PROVIDED_FUNCTIONS, PROVIDED_VALUES } from '#code/runtime/builtins.ts';
import type { ListingTexts } from '#texts/listing.ts';
import { acceptFirstCompletion, EDITING_KEYS, leaveEditor, translatePhrases } from './editor-setup.ts';

/** Offers the provided names and those in the text. It reads words, since a half-typed program does not parse. */
export function completeName(context: CompletionContext): CompletionResult | null {
  const typed = context.matchBefore(/[A-Za-z_][\w.]*/);
  if (typed === null || context.matchBefore(/#.*/) !== null) return null;

  const code = context.state.doc.toString().replace(/#.*/g, '');
  const written = code.match(/[A-Za-z_][\w.]*\w/g) ?? [];
  const names = new Set([...PROVIDED_VALUES.keys(), ...PROVIDED_FUNCTIONS.keys(), ...written]);
  names.delete(typed.text);
  return { from: typed.from, options: [...names].map((label) => ({ label })) };
}

/** Keeps the indentation, and deepens it after a colon. */
function insertIndentedLine(view: EditorView): boolean {
  const { state } = view;
  const { from } = state.selection.main;
  const before = state.sliceDoc(state.doc.lineAt(from).from, from);
  const indent = before.replace(/\S.*/, '');
  const step = indent.includes('\t') ? '\t' : '  ';
  const opensBlock = /^[^#]*:\s*(#|$)/.test(before);

  const inserted = `\n${opensBlock ? indent + step : indent}`;
  view.dispatch(state.replaceSelection(inserted), { userEvent: 'input', scrollIntoView: true });
  return true;
}

/** Returns the word or the sign at a position, or the next one in its row. */
export function findRange(doc: Text, { line, column }: Position): Pick<Diagnostic, 'from' | 'to'> {
  const row = doc.line(clamp(line, 1, doc.lines));
  const rest = row.text.slice(column - 1).trimStart();
  const from = row.to - rest.length;
  return { from, to: from + (/^([\w.]+|.)/.exec(rest)?.[0].length ?? 0) };
}

/** Long lines scroll sideways, because wrapping would hide their indentation. */
export function createProgramExtensions(raftText: string, texts: ListingTexts): Extension {
  return [
    lineNumbers(),
    history(),
    unifiedMergeView({ original: raftText, mergeControls: false, gutter: false, highlightChanges: false }),
    // Nothing is selected at first, so that Enter ends the line as it was typed.
    autocompletion({ override: [completeName], selectOnOpen: false, icons: false, interactionDelay: 0 }),
    keymap.of([
      { key: 'Enter', run: insertIndentedLine },
      { key: 'Tab', run: acceptFirstCompletion },
      { key: 'Escape', run: leaveEditor },
      indentWithTab,
      ...EDITING_KEYS,
      ...historyKeymap,
    ]),
    EditorState.languageData.of(() => [{ commentTokens: { line: '#' } }]),
    EditorView.contentAttributes.of({ 'aria-label': texts.listing.editing.editor, tabindex: '0' }),
    translatePhrases(texts),
  ];
}

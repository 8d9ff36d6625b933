import type { Completion, CompletionContext, CompletionResult } from '@codemirror/autocomplete';
import { history, historyKeymap, insertNewline, isolateHistory } from '@codemirror/commands';
import { type Annotation, type EditorState, type Extension, Transaction } from '@codemirror/state';
import { BlockType, EditorView, keymap, lineNumbers, placeholder, type ViewUpdate } from '@codemirror/view';
import { useLayoutEffect, useRef } from 'react';
import { clamp } from '#base/clamp.ts';
import { findChange } from '#base/find-change.ts';
import {
  acceptFirstCompletion,
  EDITING_KEYS,
  HASH_COMMENTS,
  leaveEditor,
  offerCompletions,
  translatePhrases,
} from '#features/debugger/code/editing/editor-setup.ts';
import { searchRuleLines } from '#languages/script/describe/rule-search.ts';
import { normalizeLineBreaks } from '#languages/script/model/source-lines.ts';
import { editScriptRecord, endTypedEdit } from '#languages/script/page/editing.ts';
import { getMoment } from '#languages/script/page/inserting.ts';
import { finishPendingEdit, followCaret, hasPendingEdit, scheduleEdit } from '#languages/script/page/typing.ts';
import { useElementSize } from '#page/hooks/use-size.ts';
import { getScriptLine } from '#page/store/script/script.ts';
import { isPresentationMode } from '#page/store/selectors.ts';
import { appStore } from '#page/store/store.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import { type Annotations, annotate, annotationField, hasAnnotations } from './decorations.ts';
import { listCompletions } from './model/completion.ts';
import { type EditorTexts, getEditorTexts } from './texts/index.ts';

/** Receives the line that is being typed, or null once the caret has left it. */
type TypingListener = (line: number | null) => void;

const getCaretLine = ({ doc, selection }: EditorState): number => doc.lineAt(selection.main.head).number;

function complete({ state, pos, explicit }: CompletionContext, texts: EditorTexts): CompletionResult | null {
  const { text, number, to } = state.doc.lineAt(pos);
  const typed = text.trimStart();
  if (pos < to || (typed === '' && !explicit)) return null;

  // The lines above the caret are the same in the store's text, which is compiled already.
  const before = getMoment(appStore.getState().scriptDraft ?? '', number - 1);
  const options = before.isInSetup ? completeRule(typed, texts) : [];
  if (options.length === 0) options.push(...listCompletions(typed, before).map((label) => ({ label })));
  return { from: to - typed.length, options, filter: false };
}

/** Returns the completions for a `break:` line, in which the user may also type what the rule does. */
function completeRule(typed: string, texts: EditorTexts): Completion[] {
  const words = /^(?:br|bre|brea|break(?::(.*))?)$/i.exec(typed);
  if (words === null) return [];

  const rules = searchRuleLines(words[1] ?? '', texts);
  if (rules.some(({ line }) => line === typed)) return [];
  return rules.map(({ line, description }) => ({ label: line, detail: description }));
}

/**
 * Next to a note, the browser misplaces line breaks when it replaces a selection or inserts several lines, as the
 * clipboard of an on-screen keyboard does. So the editor makes these changes itself.
 */
function insertAcrossLines({ inputType, data }: InputEvent, view: EditorView): boolean {
  if (inputType !== 'insertText' || data === null || view.composing) return false;
  const text = normalizeLineBreaks(data);
  if (view.state.selection.main.empty && !text.includes('\n')) return false;

  view.dispatch(view.state.replaceSelection(text), { userEvent: 'input.type', scrollIntoView: true });
  return true;
}

function changesOnlyLine({ changes, startState, state }: ViewUpdate, line: number): boolean {
  const { from, to } = startState.doc.line(line);
  let isWithinLine = state.doc.lines === startState.doc.lines;
  changes.iterChangedRanges((start, end) => {
    if (start < from || end > to) isWithinLine = false;
  });
  return isWithinLine;
}

function reportUpdate(update: ViewUpdate, onTyping: TypingListener): void {
  const { state, startState, transactions } = update;
  if (transactions.some((transaction) => transaction.annotation(Transaction.remote) === true)) return;

  const line = getCaretLine(state);
  const lineBefore = getCaretLine(startState);
  if (update.docChanged) {
    const text = state.doc.toString();
    const isTyping = line === lineBefore && changesOnlyLine(update, line);
    const isEnter = line === lineBefore + 1 && text.length === startState.doc.length + 1;
    onTyping(isTyping ? line : null);
    // The edit joins an undo step once it has been compiled, which a reload or another run may prevent.
    editScriptRecord(startState.doc.toString(), text, 'skip');
    void scheduleEdit({ text, line, isTyping, playFrom: isEnter ? lineBefore : undefined });
  } else if (update.selectionSet && (line !== lineBefore || getScriptLine(appStore.getState()) === null)) {
    onTyping(null);
    followCaret(line);
  }
}

/** How long leaving the editor may block, so that what the user does next sees the whole text. */
const MAX_FINISH_MS = 100;

/** Ends the typed edit when the user leaves a half-typed line, so that a link has the whole text. */
function finishTyping({ state }: EditorView): void {
  finishPendingEdit(MAX_FINISH_MS);
  const { scriptDraft, scenario } = appStore.getState();
  const isBehind = hasPendingEdit() || (scriptDraft !== null && scriptDraft.trimEnd() !== scenario.script?.text);
  if (isBehind) followCaret(getCaretLine(state));
  if (!hasPendingEdit()) endTypedEdit();
}

/** Returns the scroll margin that reveals the notes below the caret's line too, as far as they fit into the editor. */
function getNoteMargin(view: EditorView): { readonly bottom: number } {
  const { type } = view.lineBlockAt(view.state.selection.main.head);
  const notes = typeof type === 'number' ? [] : type.filter((block) => block.type === BlockType.WidgetAfter);
  const noteHeight = notes.reduce((sum, { height }) => sum + height, 0);
  return { bottom: clamp(view.scrollDOM.clientHeight - 1.5 * view.defaultLineHeight, 0, noteHeight) };
}

function createExtensions(texts: EditorTexts, onTyping: TypingListener): Extension {
  const { actionBar, scriptEditor } = texts;
  return [
    lineNumbers(),
    history(),
    annotationField,
    // The editor must count lines as the parser does, or verdicts would stand beside the wrong ones.
    EditorView.clipboardInputFilter.of(normalizeLineBreaks),
    placeholder(scriptEditor.placeholder),
    offerCompletions((context) => complete(context, texts)),
    keymap.of([
      { key: 'Enter', run: insertNewline },
      { key: 'Tab', run: acceptFirstCompletion },
      { key: 'Escape', run: leaveEditor },
      ...EDITING_KEYS,
      ...historyKeymap,
    ]),
    HASH_COMMENTS,
    EditorView.lineWrapping,
    EditorView.scrollMargins.of(getNoteMargin),
    EditorView.contentAttributes.of({ 'aria-label': actionBar.script, tabindex: '0' }),
    translatePhrases(texts),
    EditorView.updateListener.of((update) => reportUpdate(update, onTyping)),
    EditorView.domEventHandlers({
      beforeinput: insertAcrossLines,
      // The page opens dropped files.
      drop: ({ dataTransfer }) => (dataTransfer?.files.length ?? 0) > 0,
      blur: (_, view) => {
        onTyping(null);
        finishTyping(view);
      },
    }),
  ];
}

/**
 * Brings the editor's text and annotations up to date. Each transaction makes the browser lay out the page, so this
 * dispatches at most one.
 */
function showInEditor(view: EditorView, text: string, annotations: Annotations): void {
  const { state } = view;
  const shown = state.doc.toString();
  if (shown === text && hasAnnotations(state, annotations)) return;

  const changes = state.changes(findChange(shown, text));
  const doc = changes.apply(state.doc);
  const line = clamp(annotations.currentLine ?? getCaretLine(state), 1, doc.lines);
  const keepsCaret = shown === text && view.hasFocus;

  const transactionAnnotations: Annotation<unknown>[] = [Transaction.remote.of(true)];
  if (shown !== text) transactionAnnotations.push(isolateHistory.of('full'));
  view.dispatch({
    changes,
    effects: annotate.of(annotations),
    selection: keepsCaret ? undefined : { anchor: doc.line(line).to },
    annotations: transactionAnnotations,
    scrollIntoView: true,
  });
}

interface Props extends Annotations {
  readonly text: string;
  readonly onTyping: TypingListener;
}

/** CodeMirror, connected to the store. */
export function ScriptEditor({ text, onTyping, ...annotations }: Props) {
  const texts = useFeatureTexts(getEditorTexts);
  const [box, { height }] = useElementSize<HTMLDivElement>();
  const editor = useRef<EditorView>(null);

  useLayoutEffect(() => {
    if (box.current === null) return;
    const state = appStore.getState();
    const extensions = createExtensions(texts, onTyping);
    const view = new EditorView({ parent: box.current, doc: state.scriptDraft ?? '', extensions });
    editor.current = view;

    // A phone's keyboard would cover the picture, and in a presentation or a playlist the keys belong to the clicker. The
    // caret is placed first.
    const isLecture = isPresentationMode(state) || state.source.kind === 'own';
    if (!isLecture && !matchMedia('(pointer: coarse)').matches) queueMicrotask(() => view.focus());
    return () => view.destroy();
  }, [box, texts, onTyping]);

  useLayoutEffect(() => {
    if (editor.current !== null && !hasPendingEdit()) showInEditor(editor.current, text, annotations);
  });

  // The suggestions below the editor take their space from it.
  useLayoutEffect(() => {
    if (height > 0) editor.current?.dispatch({ scrollIntoView: true });
  }, [height]);

  return <div ref={box} className="script-editor" />;
}

import { isolateHistory } from '@codemirror/commands';
import { type Diagnostic, linter } from '@codemirror/lint';
import { Annotation, EditorState, StateEffect } from '@codemirror/state';
import { EditorView, type ViewUpdate } from '@codemirror/view';
import { findChange } from '#base/find-change.ts';
import { describeGaps } from '#languages/code/describe/code-lines.ts';
import { listGaps } from '#languages/code/model/gaps.ts';
import type { Position } from '#languages/code/model/language/problems.ts';
import { compileProgram } from '#languages/code/model/program.ts';
import type { ListingTexts } from '#languages/code/texts/listing.ts';
import { currentTimeline } from '#page/store/selectors.ts';
import { appStore } from '#page/store/store.ts';
import { pageState } from '#scheduler/page-lifetime.ts';
import { describeCodeProblem } from '#texts/describe/edits.ts';
import { findDraft } from './edit-store.ts';
import { TYPING_PAUSE_MS, typeIntoDraft } from './follow-program.ts';
import { createProgramExtensions, findRange } from './program-extensions.ts';
import type { ProvidedNames } from './provided-names.ts';

/** Connects CodeMirror to a program's record. */

export interface DraftProblem extends Diagnostic, Position {
  /** Whether the program is valid, but has no lines for something that the run uses. */
  readonly isGap?: boolean;
}

/** Each program's editor state, and so its undo history, by ID. It outlives the view. */
const editorStates = pageState(() => new Map<string, EditorState>());

/** Marks a change that comes from the record, and so is not written to it. */
const fromRecord = Annotation.define<boolean>();

/** Returns the errors of the editor's text, and then its warnings. */
function listProblems({ state: { doc } }: EditorView, texts: ListingTexts): DraftProblem[] {
  const text = doc.toString();
  const { spec } = currentTimeline(appStore.getState());
  const compiled = compileProgram(text, spec.raft);

  const gaps = compiled.ok ? listGaps({ ...spec, code: compiled.value }) : [];
  if (gaps.length > 0)
    return [{ line: 1, column: 1, from: 0, to: 0, severity: 'error', message: describeGaps(gaps, texts), isGap: true }];

  const errors = compiled.ok ? [] : compiled.error;
  return [...errors, ...compiled.warnings].map((problem) => ({
    ...problem,
    ...findRange(doc, problem),
    severity: errors.includes(problem) ? 'error' : 'warning',
    message: describeCodeProblem(problem, texts),
  }));
}

function saveTyping({ docChanged, transactions, startState, state: { doc, selection } }: ViewUpdate): void {
  if (!docChanged || transactions.some((transaction) => transaction.annotation(fromRecord))) return;
  typeIntoDraft(doc.toString(), doc.lineAt(selection.main.head).number, startState.doc.toString());
}

/** Takes over a text that a tool or another tab has written, as a change that can be undone. */
export function showText(view: EditorView, text: string): void {
  const shown = view.state.doc.toString();
  if (text !== shown)
    view.dispatch({ changes: findChange(shown, text), annotations: [isolateHistory.of('full'), fromRecord.of(true)] });
}

function placeCaret(view: EditorView, position: Position): void {
  const { from } = findRange(view.state.doc, position);
  view.dispatch({ selection: { anchor: from }, effects: EditorView.scrollIntoView(from, { y: 'center' }) });
}

export function moveCaret(view: EditorView, position: Position): void {
  placeCaret(view, position);
  view.focus();
}

/** Puts the caret into a row. If it is there already, it keeps its column. */
export function showRow(view: EditorView, row: number): void {
  const { head } = view.state.selection.main;
  const caretLine = view.state.doc.lineAt(head);
  placeCaret(view, { line: row, column: caretLine.number === row ? head - caretLine.from + 1 : 1 });
}

export function keepCaretInSight(view: EditorView): void {
  if (view.hasFocus) view.dispatch({ scrollIntoView: true });
}

/** Selects the first match from a position on, and starts over at the top if there is none. */
export function selectMatch(view: EditorView, query: string, start: number): void {
  const text = view.state.doc.toString().toLowerCase();
  const later = text.indexOf(query.toLowerCase(), start);
  const anchor = later >= 0 ? later : text.indexOf(query.toLowerCase());
  if (anchor < 0) return;

  view.dispatch({
    selection: { anchor, head: anchor + query.length },
    effects: EditorView.scrollIntoView(anchor, { y: 'center' }),
  });
}

interface EditorOptions {
  readonly programId: string;
  readonly texts: ListingTexts;
  readonly provided: readonly ProvidedNames[];
  readonly onChecked: (firstProblem: DraftProblem | undefined) => void;
}

export function mountEditor(
  parent: HTMLElement,
  { programId, texts, provided, onChecked }: EditorOptions,
): { readonly view: EditorView; readonly unmount: () => void } {
  const lint = (linted: EditorView): Diagnostic[] => {
    const problems = listProblems(linted, texts);
    onChecked(problems[0]);
    return problems;
  };
  const extensions = [
    createProgramExtensions(provided, texts),
    linter(lint, { delay: TYPING_PAUSE_MS }),
    EditorView.updateListener.of(saveTyping),
  ];

  const { text = '', row = 1 } = findDraft() ?? {};
  const resumed = editorStates()
    .get(programId)
    ?.update({ effects: StateEffect.reconfigure.of(extensions) }).state;
  const view = new EditorView({ parent, state: resumed ?? EditorState.create({ doc: text, extensions }) });
  showText(view, text);
  showRow(view, row);

  // An error or a verdict below takes rows from the editor.
  const resizes = new ResizeObserver(() => keepCaretInSight(view));
  resizes.observe(parent);

  const unmount = (): void => {
    resizes.disconnect();
    editorStates().set(programId, view.state);
    view.destroy();
  };
  return { view, unmount };
}

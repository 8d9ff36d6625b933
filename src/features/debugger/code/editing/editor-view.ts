import { isolateHistory } from '@codemirror/commands';
import { type Diagnostic, linter } from '@codemirror/lint';
import { EditorState, StateEffect } from '@codemirror/state';
import { EditorView, type ViewUpdate } from '@codemirror/view';
import { listGaps } from '#code/gaps.ts';
import type { Position } from '#code/language/problems.ts';
import { compileProgram } from '#code/program.ts';
import type { ClusterSpec } from '#engine/cluster/types.ts';
import { findChange } from '#page/store/saved-work.ts';
import { appStore, currentTimeline } from '#page/store/store.ts';
import { pageState } from '#scheduler/page-lifetime.ts';
import { describeGaps } from '#texts/describe/code-lines.ts';
import { describeCodeProblem } from '#texts/describe/edits.ts';
import type { ListingTexts } from '#texts/listing.ts';
import { equalsIgnoringBlankLines, getProgramText } from '../../model/text-edits.ts';
import { editStore, typeIntoDraft } from './edit-store.ts';
import { createProgramExtensions, findRange } from './program-extensions.ts';
import type { ProvidedNames } from './provided-names.ts';
import { cancelPendingRun, runCode } from './run-code.ts';

/** Connects CodeMirror to the draft, and runs what is typed. */

/** A text is checked and run once typing has paused for this long. */
const TYPING_PAUSE_MS = 500;

export interface DraftProblem extends Diagnostic, Position {
  /** Whether the program is valid, but has no lines for something that the run uses. */
  readonly isGap?: boolean;
}

/** The editor's state outlives its view, so that undo still works after a visit to another tab. */
const closedEditor = pageState<{ state: EditorState | null }>(() => ({ state: null }));

export function isRunning(text: string, spec: ClusterSpec): boolean {
  // Under edited code, even an empty row counts, because a crash names its line by number.
  return spec.code === undefined ? equalsIgnoringBlankLines(text, getProgramText(spec)) : text === getProgramText(spec);
}

/** Runs the editor's text if it is valid, and returns its errors and then its warnings. */
function checkAndRun({ state: { doc } }: EditorView, texts: ListingTexts): DraftProblem[] {
  const text = doc.toString();
  const { spec } = currentTimeline(appStore.getState());
  const compiled = compileProgram(text, spec.raft);

  const gaps = compiled.ok ? listGaps({ ...spec, code: compiled.value }) : [];
  if (gaps.length > 0)
    return [{ line: 1, column: 1, from: 0, to: 0, severity: 'error', message: describeGaps(gaps, texts), isGap: true }];

  if (isRunning(text, spec)) cancelPendingRun();
  else if (compiled.ok) void runCode(text, { isTyped: true });

  const errors = compiled.ok ? [] : compiled.error;
  return [...errors, ...compiled.warnings].map((problem) => ({
    ...problem,
    ...findRange(doc, problem),
    severity: errors.includes(problem) ? 'error' : 'warning',
    message: describeCodeProblem(problem, texts),
  }));
}

function saveTyping({ docChanged, state: { doc, selection } }: ViewUpdate): void {
  if (docChanged) typeIntoDraft(doc.toString(), doc.lineAt(selection.main.head).number);
}

/** Takes over a text that a tool has put into the draft, as a change that can be undone. */
function showDraft(view: EditorView): void {
  const shown = view.state.doc.toString();
  const text = editStore.getState().draft?.text ?? shown;
  if (text !== shown) view.dispatch({ changes: findChange(shown, text), annotations: isolateHistory.of('full') });
}

export function moveCaret(view: EditorView, position: Position): void {
  const { from } = findRange(view.state.doc, position);
  view.dispatch({ selection: { anchor: from }, effects: EditorView.scrollIntoView(from, { y: 'center' }) });
  view.focus();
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
  readonly texts: ListingTexts;
  readonly provided: readonly ProvidedNames[];
  readonly onChecked: (firstProblem: DraftProblem | undefined) => void;
}

export function mountEditor(
  parent: HTMLElement,
  { texts, provided, onChecked }: EditorOptions,
): { readonly view: EditorView; readonly unmount: () => void } {
  const lint = (linted: EditorView): Diagnostic[] => {
    const problems = checkAndRun(linted, texts);
    onChecked(problems[0]);
    return problems;
  };
  const extensions = [
    createProgramExtensions(provided, texts),
    linter(lint, { delay: TYPING_PAUSE_MS }),
    EditorView.updateListener.of(saveTyping),
  ];

  const { text = '', row = 1 } = editStore.getState().draft ?? {};
  const resumed = closedEditor().state?.update({ effects: StateEffect.reconfigure.of(extensions) }).state;
  const view = new EditorView({ parent, state: resumed ?? EditorState.create({ doc: text, extensions }) });
  showDraft(view);

  const { head } = view.state.selection.main;
  const caretLine = view.state.doc.lineAt(head);
  moveCaret(view, { line: row, column: caretLine.number === row ? head - caretLine.from + 1 : 1 });

  const unsubscribe = editStore.subscribe(() => showDraft(view));
  // An error or a verdict below takes rows from the editor.
  const resizes = new ResizeObserver(() => keepCaretInSight(view));
  resizes.observe(parent);

  const unmount = (): void => {
    unsubscribe();
    resizes.disconnect();
    closedEditor().state = view.state;
    view.destroy();
  };
  return { view, unmount };
}

import './program-editor.css';
import { type Diagnostic, linter } from '@codemirror/lint';
import { EditorView, type ViewUpdate } from '@codemirror/view';
import { useLayoutEffect, useRef, useState } from 'react';
import type { Position } from '#code/language/problems.ts';
import { compileProgram } from '#code/program.ts';
import { Button } from '#page/controls/button.tsx';
import { appStore, currentTimeline } from '#page/store/store.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import { describeCodeProblem } from '#texts/describe/edits.ts';
import { getListingTexts, type ListingTexts } from '#texts/listing.ts';
import { equalsIgnoringBlankLines, getProgramText, getRaftText } from '../../model/text-edits.ts';
import { discardDraft, finishEditing } from './edit-actions.ts';
import { EditStatus } from './edit-status.tsx';
import { editStore, updateDraft } from './edit-store.ts';
import { createProgramExtensions, findRange } from './program-extensions.ts';
import { cancelPendingRun, runCode } from './run-code.ts';
import { VerdictSlot } from './verdict-slot.tsx';

/** A text is checked and run once typing has paused for this long. */
const TYPING_PAUSE_MS = 500;

type PlacedDiagnostic = Diagnostic & Position;

/** Runs the editor's text if it is valid, and returns its errors and then its warnings. */
function checkAndRun({ state: { doc } }: EditorView, texts: ListingTexts): PlacedDiagnostic[] {
  const text = doc.toString();
  const { spec } = currentTimeline(appStore.getState());
  const compiled = compileProgram(text, spec.raft);

  // Under edited code, even an empty row counts, because a crash names its line by number.
  const isRunning =
    spec.code === undefined ? equalsIgnoringBlankLines(text, getProgramText(spec)) : text === getProgramText(spec);
  if (isRunning) cancelPendingRun();
  else if (compiled.ok) void runCode(text, { isTyped: true });

  const errors = compiled.ok ? [] : compiled.error;
  return [...errors, ...compiled.warnings].map((problem) => ({
    ...problem,
    ...findRange(doc, problem),
    severity: errors.includes(problem) ? 'error' : 'warning',
    message: describeCodeProblem(problem, texts),
  }));
}

function saveDraft({ docChanged, state: { doc, selection } }: ViewUpdate): void {
  if (docChanged) updateDraft({ text: doc.toString(), row: doc.lineAt(selection.main.head).number });
}

function moveCaret(view: EditorView, position: Position): void {
  const { from } = findRange(view.state.doc, position);
  view.dispatch({ selection: { anchor: from }, effects: EditorView.scrollIntoView(from, { y: 'center' }) });
  view.focus();
}

/** The program as text, with its differences from Raft. Its first problem also stands below, since a phone has no hover. */
export default function ProgramEditor() {
  const texts = useFeatureTexts(getListingTexts);
  const { editing } = texts.listing;
  const box = useRef<HTMLElement>(null);
  const editor = useRef<EditorView>(null);
  const [problem, setProblem] = useState<PlacedDiagnostic>();
  const isInvalid = problem?.severity === 'error';

  useLayoutEffect(() => {
    const { draft } = editStore.getState();
    if (box.current === null || draft === null) return;

    const lint = (linted: EditorView): Diagnostic[] => {
      const diagnostics = checkAndRun(linted, texts);
      setProblem(diagnostics[0]);
      return diagnostics;
    };
    const extensions = [
      createProgramExtensions(getRaftText(currentTimeline(appStore.getState()).spec), texts),
      linter(lint, { delay: TYPING_PAUSE_MS }),
      EditorView.updateListener.of(saveDraft),
    ];

    const view = new EditorView({ parent: box.current, doc: draft.text, extensions });
    editor.current = view;
    moveCaret(view, { line: draft.row, column: 1 });
    return () => view.destroy();
  }, [texts]);

  const showProblem = (): void => {
    if (editor.current !== null && problem !== undefined) moveCaret(editor.current, problem);
  };

  return (
    <>
      <section ref={box} className="program-editor" tabIndex={-1} />
      <p aria-live="polite" className="program-problem" data-severity={problem?.severity}>
        {problem !== undefined && (
          <Button onClick={showProblem}>{editing.atLine(problem.line, problem.message)}</Button>
        )}
      </p>
      <VerdictSlot />
      <div className="text-buttons code-tools">
        {isInvalid ? <span className="code-status">{editing.lastValidRuns}</span> : <EditStatus />}
        {isInvalid && <Button onClick={discardDraft}>{editing.discard}</Button>}
        <Button className="code-mode" disabled={isInvalid} onClick={finishEditing}>
          {editing.done}
        </Button>
      </div>
    </>
  );
}

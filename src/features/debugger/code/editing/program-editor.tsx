import '#page/styles/editor.css';
import './program-editor.css';
import { EditorView } from '@codemirror/view';
import { type ReactNode, useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { useStore } from 'zustand';
import { getListingTexts } from '#languages/code/texts/listing.ts';
import { Button } from '#page/controls/button.tsx';
import { PopoverMenu } from '#page/controls/popover-menu.tsx';
import { VerdictRow } from '#page/controls/verdict-row.tsx';
import { useAppState } from '#page/store/hooks.ts';
import { currentTimeline } from '#page/store/selectors.ts';
import { appStore } from '#page/store/store.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import { setCodeEditorOpen } from '#page/store/view/view-actions.ts';
import { useCurrentEvent } from '../../event/current-event.ts';
import { listEditedRows } from '../../model/text-edits.ts';
import { CodeSearchField } from '../code-search-field.tsx';
import { closeCodeEditor, moveDraftToBasicRaft } from './edit-actions.ts';
import { editStore, findDraft, setWantsFocus, useDraft } from './edit-store.ts';
import {
  type DraftProblem,
  keepCaretInSight,
  mountEditor,
  moveCaret,
  selectMatch,
  showRow,
  showText,
} from './editor-view.ts';
import { isRunning } from './follow-program.ts';
import { ProgramTools } from './program-tools.tsx';
import { listProvidedNames, type ProvidedNames } from './provided-names.ts';
import type { RowMarks } from './run-marks.ts';
import { setRunMarks } from './run-marks.ts';
import { useRunMarks } from './use-run-marks.ts';

interface Props {
  readonly programId: string;
  readonly verdict: ReactNode;
}

/**
 * A program with the current event drawn into it, one row for its error or its verdict, and one row of tools. Give it the
 * program's ID as its key.
 */
export default function ProgramEditor({ programId, verdict }: Props) {
  const texts = useFeatureTexts(getListingTexts);
  const box = useRef<HTMLElement>(null);
  const [view, setView] = useState<EditorView | null>(null);
  const [problem, setProblem] = useState<DraftProblem>();
  const provided = useMemo(() => listProvidedNames(currentTimeline(appStore.getState()).spec.raft, texts), [texts]);

  useLayoutEffect(() => {
    if (box.current === null) return;

    const editor = mountEditor(box.current, { programId, texts, provided, onChecked: setProblem });
    setView(editor.view);
    setCodeEditorOpen(true);
    return () => {
      editor.unmount();
      setCodeEditorOpen(false);
    };
  }, [programId, texts, provided]);

  const wantsFocus = useStore(editStore, (state) => state.wantsFocus);
  useEffect(() => {
    if (view === null || !wantsFocus) return;

    setWantsFocus(false);
    showRow(view, findDraft()?.row ?? 1);
    view.focus();
  }, [view, wantsFocus]);

  return (
    <>
      <section ref={box} className="program-editor" tabIndex={-1} />
      {view !== null && <RunInEditor view={view} />}
      <div aria-live="polite" className="program-problem">
        {view !== null && problem !== undefined && (
          <Problem view={view} problem={problem} onSolved={() => setProblem(undefined)} />
        )}
      </div>
      {problem?.severity !== 'error' && verdict}
      {view !== null && <EditorTools view={view} provided={provided} />}
    </>
  );
}

/** Keeps the editor's text and marks up to date, and scrolls to each event unless the user is typing. */
function RunInEditor({ view }: { readonly view: EditorView }) {
  const { timeline, step } = useCurrentEvent();
  const isPlaying = useAppState((state) => state.playing);
  const draftText = useDraft()?.text;
  useLayoutEffect(() => {
    if (draftText !== undefined) showText(view, draftText);
  }, [view, draftText]);

  const text = draftText !== undefined && isRunning(draftText, timeline.spec) ? draftText : null;
  const { marks, keyRow, unplacedFault } = useRunMarks(text);

  const moment = isPlaying ? null : step;
  const shown = useRef({ timeline, moment });

  useEffect(() => {
    const isNewEvent = shown.current.timeline !== timeline || shown.current.moment !== moment;
    const isStep = isNewEvent && shown.current.timeline === timeline;
    shown.current = { timeline, moment };

    // While the text is ahead of the run, its unchanged rows keep their marks until the event changes.
    const isCurrent = text === view.state.doc.toString();
    if (isCurrent || isNewEvent) view.dispatch({ effects: setRunMarks.of(isCurrent ? marks : []) });
    if (!isNewEvent) return;

    if (view.hasFocus && !isStep) keepCaretInSight(view);
    else if (isCurrent && keyRow !== undefined)
      view.dispatch({ effects: EditorView.scrollIntoView(view.state.doc.line(keyRow).from, { y: 'center' }) });
  });

  return (
    <>
      {unplacedFault !== undefined && <p className="program-fault">{unplacedFault}</p>}
      {text !== null && keyRow !== undefined && <DistantEdit view={view} text={text} marks={marks} keyRow={keyRow} />}
    </>
  );
}

/** The editor centres the key row, and shows at least this many rows on each side of it. */
const ROWS_IN_SIGHT = 5;

interface DistantEditProps {
  readonly view: EditorView;
  readonly text: string;
  readonly marks: readonly RowMarks[];
  readonly keyRow: number;
}

/** Repeats the edited line below the text, if a wrong step that it caused is in another part of the program. */
function DistantEdit({ view, text, marks, keyRow }: DistantEditProps) {
  const { editing } = useFeatureTexts(getListingTexts).listing;
  const rows = marks.filter(({ attributes = {} }) => 'data-changed' in attributes).map(({ row }) => row);
  const isFault = marks.some(({ below }) => below?.kind === 'fault');
  const [row] = rows;
  if (row === undefined || !isFault || rows.some((each) => Math.abs(each - keyRow) <= ROWS_IN_SIGHT)) return null;

  const code = text.split('\n')[row - 1]?.trim() ?? '';
  return (
    <div className="program-problem">
      <Button onClick={() => moveCaret(view, { line: row, column: 1 })}>{editing.editedLine(row, code)}</Button>
    </div>
  );
}

interface ProblemProps {
  readonly view: EditorView;
  readonly problem: DraftProblem;
  readonly onSolved: () => void;
}

/** Repeats the first problem below the text, since a phone has no hover. */
function Problem({ view, problem, onSolved }: ProblemProps) {
  const { editing } = useFeatureTexts(getListingTexts).listing;
  const link = (
    <Button onClick={() => moveCaret(view, problem)}>{editing.atLine(problem.line, problem.message)}</Button>
  );
  if (problem.severity !== 'error') return link;
  if (problem.isGap !== true) return <VerdictRow tone="failed">{link}</VerdictRow>;

  const move = (): void => {
    moveDraftToBasicRaft();
    onSolved();
  };
  return (
    <VerdictRow
      tone="failed"
      actions={
        <Button variant="secondary" onClick={move}>
          {editing.openBasicRaft}
        </Button>
      }
    >
      {problem.message}
    </VerdictRow>
  );
}

function EditorTools({ view, provided }: { readonly view: EditorView; readonly provided: readonly ProvidedNames[] }) {
  const { editing } = useFeatureTexts(getListingTexts).listing;

  return (
    <div className="text-buttons code-tools">
      <CodeSearchField
        onChange={({ target }) => selectMatch(view, target.value, view.state.selection.main.from)}
        onKeyDown={({ key, currentTarget }) => {
          if (key === 'Enter') selectMatch(view, currentTarget.value, view.state.selection.main.to);
        }}
      />
      <Button className="code-mode" onClick={switchToReading}>
        {editing.read}
      </Button>
      <PopoverMenu label={editing.provided} button={{ children: editing.provided }} width={460}>
        {provided.map(({ code, names: [name = ''], meaning }) => (
          <Button key={code} className="program-provided" onClick={() => insertName(view, name)}>
            <code>{code}</code> <span>{meaning}</span>
          </Button>
        ))}
      </PopoverMenu>
      <ProgramTools />
      <NextEditButton view={view} />
    </div>
  );
}

/** Moves the caret to each of the user's changes in turn, since the editor scrolls to the event and away from them. */
function NextEditButton({ view }: { readonly view: EditorView }) {
  const { showChange } = useFeatureTexts(getListingTexts).listing;
  const spec = useAppState((state) => currentTimeline(state).spec);
  if (spec.code === undefined || spec.code.isOwn || spec.code.isUnchanged) return null;

  const showNext = (): void => {
    const rows = listEditedRows(spec);
    const caretRow = view.state.doc.lineAt(view.state.selection.main.head).number;
    showRow(view, rows.find((row) => row > caretRow) ?? rows[0] ?? 1);
    view.focus();
  };
  return <Button onClick={showNext}>{showChange}</Button>;
}

/** Closes the editor and focuses the reading view, because the pressed button disappears with the editor. */
function switchToReading(): void {
  flushSync(closeCodeEditor);
  document.querySelector<HTMLElement>('.code-view')?.focus({ preventScroll: true });
}

function insertName(view: EditorView, name: string): void {
  view.dispatch(view.state.replaceSelection(name), { scrollIntoView: true });
  view.focus();
}

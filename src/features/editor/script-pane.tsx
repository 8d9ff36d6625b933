import { writeStartingLogs } from '#languages/script/model/writing/from-run.ts';
import { hidesAnswers } from '#languages/script/page/log-answer-state.ts';
import { FIRST_SLICE_MS, getDraft, prepareDraft, tryGetDraft } from '#languages/script/page/script-drafts.ts';
import { PaneHeader } from '#page/controls/pane-header.tsx';
import { isAwaitingAnswer } from '#page/scene/quiz.ts';
import { getInheritedScenario } from '#page/scene/tools.ts';
import { getWorldAtCursor } from '#page/store/hooks.ts';
import { openDialog } from '#page/store/view/open-dialog.ts';
import '#page/styles/editor.css';
import './script.css';
import { useEffect, useLayoutEffect, useMemo, useReducer, useState } from 'react';
import { findChange } from '#base/find-change.ts';
import { runToCompletion } from '#base/job.ts';
import { EMPTY_SCRIPT, EXAMPLE_SCRIPTS, type ExampleName } from '#languages/script/model/writing/examples.ts';
import { listPossibleLines } from '#languages/script/model/writing/next-lines.ts';
import { editScript, getExample, openText } from '#languages/script/page/editing.ts';
import { findInsertion, getMoment, insertAtCurrentLine } from '#languages/script/page/inserting.ts';
import { waitForPaint } from '#languages/script/page/typing.ts';
import { Button } from '#page/controls/button.tsx';
import { useLayout } from '#page/layout/use-layout.ts';
import { FeatureSlot } from '#page/loading/feature-slot.tsx';
import { leaveScriptEditor } from '#page/script/open.ts';
import { useAppState } from '#page/store/hooks.ts';
import { closeScriptEditor, getScriptLine } from '#page/store/script/script.ts';
import { isPresentationMode } from '#page/store/selectors.ts';
import { appStore } from '#page/store/store.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import type { AppState } from '#page/store/types.ts';
import { whileBusy } from '#scheduler/busy.ts';
import { runJob } from '#scheduler/run-job.ts';
import { listLineExamples } from './model/completion.ts';
import { ScriptEditor } from './script-editor.tsx';
import { ScriptPlaceholder } from './script-placeholder.tsx';
import { getEditorTexts } from './texts/index.ts';
import { useNotes } from './use-notes.ts';

const SHEETS = ['examples', 'help'] as const;

/** Returns the last line whose verdict is shown. The audience sees a verdict only when its line has been played. */
function getLastRevealedLine(state: AppState): number {
  const current = isPresentationMode(state) ? getScriptLine(state) : null;
  if (current === null) return Infinity;
  return isAwaitingAnswer(state) || state.playing ? current - 1 : current;
}

/** A mistake in the line that is being typed shows only after a pause this long. */
const TYPING_PAUSE_MS = 1500;

/**
 * Shows the script editor once its text is compiled. A script that arrives with a scenario is not compiled yet, and a
 * long one takes a while.
 */
export default function ScriptPane({ text }: { readonly text: string }) {
  const language = useAppState((state) => state.language);
  const [, rerender] = useReducer((count: number) => count + 1, 0);
  const isCompiled = tryGetDraft(text, FIRST_SLICE_MS, language) !== null;

  useEffect(() => {
    if (isCompiled) return;
    const controller = new AbortController();
    void prepareDraft(text, controller.signal).then(rerender);
    return () => controller.abort();
  }, [text, isCompiled]);

  return isCompiled ? <CompiledPane text={text} /> : <ScriptPlaceholder />;
}

/** The script editor, beside the run. */
function CompiledPane({ text }: { readonly text: string }) {
  const { actionBar, scriptEditor: labels } = useFeatureTexts(getEditorTexts);
  const isPresenting = useAppState(isPresentationMode);
  const { hasSwitch } = useLayout();
  const close = (): void => (isPresenting ? closeScriptEditor() : leaveScriptEditor());
  const currentLine = useAppState(getScriptLine);
  const lastRevealed = useAppState(getLastRevealedLine);
  const [sheet, setSheet] = useState<(typeof SHEETS)[number] | null>(null);
  const [typedLine, setTypedLine] = useState<number | null>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: each new text restarts the pause
  useEffect(() => {
    const timer = setTimeout(() => setTypedLine(null), TYPING_PAUSE_MS);
    return () => clearTimeout(timer);
  }, [text]);

  const script = getDraft(text).script?.compiled ?? null;
  const isExercise = useAppState(() => hidesAnswers(script));
  const isSecret = (line: number): boolean =>
    line > lastRevealed ||
    (isExercise && script?.lines.some((played) => played.line === line && played.asksAboutLogs) === true);
  const [textWithOutcome, askForOutcome] = useState<string | null>(null);
  const revealed = useNotes(text, askForOutcome).filter(({ kind, line }) =>
    kind === 'mistake' ? line !== typedLine : !isSecret(line),
  );
  // In a presentation, the headline has the verdict.
  const notes = revealed.map((note) =>
    isPresenting && note.kind !== 'mistake' && note.kind !== 'departed' ? { ...note, message: '' } : note,
  );
  const spoken = revealed.findLast(({ line }) => line <= (currentLine ?? 0));
  const names = script?.names ?? [];

  return (
    <section className="pane side-pane script-pane" aria-label={actionBar.script} tabIndex={-1}>
      <PaneHeader title={actionBar.script} onClose={hasSwitch ? undefined : close}>
        {SHEETS.map((name) => (
          <Button
            key={name}
            variant="quiet"
            aria-expanded={sheet === name}
            onClick={() => setSheet(sheet === name ? null : name)}
          >
            {labels[name]}
          </Button>
        ))}
      </PaneHeader>
      {sheet === 'examples' && <Examples onChosen={() => setSheet(null)} />}
      {sheet === 'help' && <LineHelp names={getMoment(text, 0).writtenNames} />}
      <ScriptEditor text={text} notes={notes} names={names} currentLine={currentLine} onTyping={setTypedLine} />
      <p className="visually-hidden" role="status">
        {spoken &&
          [
            actionBar.lineOf(spoken.line, Math.max(spoken.line, text.trimEnd().split('\n').length)),
            spoken.title,
            spoken.message || labels.done,
          ].join(' ')}
      </p>
      {!isPresenting && sheet === null && text === getExample('takeover') && (
        <p className="script-hint">{labels.typeLogs}</p>
      )}
      {!isExercise && (
        <>
          <FeatureSlot at="scriptEnd" text={text} asksForOutcome={text === textWithOutcome} edit={editScript} />
          {!isPresenting && <PossibleLines text={text} currentLine={currentLine ?? Infinity} />}
        </>
      )}
    </section>
  );
}

function Examples({ onChosen }: { readonly onChosen: () => void }) {
  const { actionBar, menus, scriptEditor: labels } = useFeatureTexts(getEditorTexts);
  const logs = writeStartingLogs(getWorldAtCursor(appStore.getState()));

  const renderChoice = (label: string, text: string) => {
    const choose = async (): Promise<void> => {
      onChosen();
      await prepareDraft(text, undefined, getInheritedScenario('otherScript'));
      openText(text);
    };
    return (
      <Button key={text} variant="quiet" onClick={() => void choose()}>
        {label}
      </Button>
    );
  };

  return (
    <div className="script-sheet">
      {renderChoice(labels.empty, EMPTY_SCRIPT)}
      {logs !== null && renderChoice(actionBar.fromLogs, logs)}
      {(Object.keys(EXAMPLE_SCRIPTS) as ExampleName[]).map((name) =>
        renderChoice(labels.titles[name], getExample(name)),
      )}
      <Button
        variant="quiet"
        onClick={() => {
          onChosen();
          openDialog({ kind: 'work' });
        }}
      >
        {menus.work}
      </Button>
    </div>
  );
}

function LineHelp({ names }: { readonly names: readonly string[] }) {
  const { help, aboutLines, meanings } = useFeatureTexts(getEditorTexts).scriptEditor;
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it
    <section className="script-sheet" aria-label={help} tabIndex={0}>
      <p>{aboutLines}</p>
      {listLineExamples(names).map(({ kind, examples }) => (
        <figure key={kind}>
          <figcaption>{meanings[kind]}</figcaption>
          <pre>{examples.join('\n')}</pre>
        </figure>
      ))}
    </section>
  );
}

interface Suggestions {
  /** The script for which the lines were found. */
  readonly text: string;
  readonly lines: readonly string[];
}

/**
 * Returns the lines that could be written at a position. Trying them must not delay the run, so the earlier ones stay
 * until it has been painted, unless `isUrgent`.
 */
function usePossibleLines(text: string, position: number, isUrgent: boolean): Suggestions {
  const [suggestions, setSuggestions] = useState<Suggestions>({ text, lines: [] });
  const urgent = useMemo(
    () => (isUrgent ? { text, lines: runToCompletion(listPossibleLines(getMoment(text, position))) } : null),
    [text, position, isUrgent],
  );
  if (urgent !== null && urgent !== suggestions) setSuggestions(urgent);

  useLayoutEffect(() => {
    if (isUrgent) return;

    const work = listPossibleLines(getMoment(text, position));
    const controller = new AbortController();
    const search = async (): Promise<void> => {
      await waitForPaint();
      const lines = await runJob(work, { signal: controller.signal });
      if (lines !== undefined) setSuggestions({ text, lines });
    };
    void whileBusy(search());
    return () => controller.abort();
  }, [text, position, isUrgent]);

  return suggestions;
}

/** Returns whether two texts differ in several lines, as after a paste. */
function isRewritten(before: string, after: string): boolean {
  const { from, to, insert } = findChange(before, after);
  return [before.slice(from, to), insert].some((part) => part.trim().includes('\n'));
}

function PossibleLines({ text, currentLine }: { readonly text: string; readonly currentLine: number }) {
  const labels = useFeatureTexts(getEditorTexts).scriptEditor;
  const insertion = findInsertion(text, currentLine);
  // After a click the next one may follow at once, and the line must not change under the pointer.
  const [textAfterClick, setTextAfterClick] = useState<string | null>(null);
  const { text: searchedText, lines: possible } = usePossibleLines(text, insertion.position, text === textAfterClick);
  // Lines for another script are hidden. They keep their space, so that the editor keeps its height.
  const visibility = isRewritten(searchedText, text) ? 'hidden' : undefined;
  const correction = getDraft(text).corrections.get(insertion.position + 1);
  const lines = insertion.isInstead && correction !== undefined ? [...new Set([correction, ...possible])] : possible;

  const choose = (line: string): void => {
    insertAtCurrentLine(line);
    setTextAfterClick(appStore.getState().scriptDraft);
  };

  return (
    <fieldset className="script-next">
      <legend>{insertion.isInstead ? labels.instead : labels.next}</legend>
      <div className="live-buttons" style={{ visibility }}>
        {lines.map((line, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: the focus stays on a button when its line changes
          <Button key={index} variant="secondary" translate="no" onClick={() => choose(line)}>
            {line}
          </Button>
        ))}
      </div>
    </fieldset>
  );
}

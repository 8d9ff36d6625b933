import { useEffect, useState } from 'react';
import type { Job } from '#base/job.ts';
import { allowsRuleChanges } from '#engine/cluster/run-traits.ts';
import { checkStateReachability, type ReachabilityResult } from '#languages/driver/model/reachability/reachability.ts';
import { type DescribedLine, type DescribedScript, VERDICT_MARKS } from '#languages/script/describe/script.ts';
import { describeLineViolations } from '#languages/script/describe/script-draft.ts';
import { splitLines } from '#languages/script/model/source-lines.ts';
import { writeTermPlans } from '#languages/script/model/writing/from-plan.ts';
import { editScript, findFirstDepartedLine, openStepsToLogs, returnToScript } from '#languages/script/page/editing.ts';
import { findOutdatedLine } from '#languages/script/page/outdated.ts';
import { getDraft } from '#languages/script/page/script-drafts.ts';
import { getFeatures } from '#page/store/feature.ts';
import { useAppState, useAppStateShallow, useCurrentTimeline } from '#page/store/hooks.ts';
import { withProgressBar } from '#page/store/resource-loading.ts';
import { currentTimeline } from '#page/store/selectors.ts';
import { useFeatureTexts, useHostNamer } from '#page/store/texts.ts';
import { whileBusy } from '#scheduler/busy.ts';
import { delay, runJob } from '#scheduler/run-job.ts';
import { fillTemplate } from '#texts/template.ts';
import type { LineNote, NoteAction } from './decorations.ts';
import { type ChangedScript, findAllowingRule, findForcedLine } from './model/allow-line.ts';
import { type EditorTexts, getEditorTexts } from './texts/index.ts';

/** Returns what stands at the lines of a text: mistakes, and the verdicts of the lines that the picture is running. */
export function useNotes(text: string, onOutcomeAsked: OutcomeListener): readonly LineNote[] {
  const departedLine = useAppState((state) => findFirstDepartedLine(text, state));
  const outdatedLine = useAppState(findOutdatedLine);
  const texts = useFeatureTexts(getEditorTexts);
  const { script } = getDraft(text);
  const overrides = useOverrides(text);
  const logNotes = useLogNotes(text, script);
  const violationNotes = useViolationNotes();

  const verdicts = (script?.lines ?? []).map((line) => toVerdictNote(line, overrides, texts, onOutcomeAsked));
  const notes = [
    ...logNotes,
    ...(script?.notes ?? []).map(
      ({ line, message }): LineNote => ({
        line: line ?? 1,
        kind: 'answered',
        message,
        actions: listManualActions(text, line ?? 1, texts.scriptEditor.openManual),
      }),
    ),
    ...verdicts,
    ...violationNotes,
  ].filter(({ line }) => line < (departedLine ?? outdatedLine ?? Infinity));

  if (outdatedLine !== null && outdatedLine <= (departedLine ?? Infinity)) {
    const line = outdatedLine;
    const actions = [{ label: texts.scriptEditor.playAnew, key: text, run: () => editScript({ text, line }) }];
    notes.push({ line, kind: 'departed', message: fillTemplate(texts.scriptEditor.outdated, { line }), actions });
  } else if (departedLine !== null) {
    const actions = [{ label: texts.scenePlayback.toScript, key: 'back', run: returnToScript }];
    notes.push({ line: departedLine, kind: 'departed', message: texts.scriptEditor.departed, actions });
  }
  return [...notes, ...listMistakeNotes(text, texts)];
}

/** Receives the text in which a broken rule lets the last line happen. */
type OutcomeListener = (text: string) => void;

/** Returns a note for each mistake in a script. The first also says why the lines below it have no verdict. */
function listMistakeNotes(text: string, { scriptEditor }: EditorTexts): LineNote[] {
  const { script, problems } = getDraft(text);
  const isRefused = script?.lines.at(-1)?.status === 'refused';
  const lastLine = text.trimEnd().split('\n').length;

  return problems.map(({ line, message }, index) => {
    const actions = [
      ...listCorrectActions(text, line ?? 1, scriptEditor.correct),
      ...listSetupActions(text, line ?? 1, scriptEditor),
      ...listManualActions(text, line ?? 1, scriptEditor.openManual),
    ];
    const note: LineNote = { line: line ?? 1, kind: 'mistake', mark: '?', message, actions };
    const stopsScript = index === 0 && !isRefused && note.line < lastLine;
    return stopsScript ? { ...note, title: scriptEditor.stops } : note;
  });
}

function listManualActions(text: string, line: number, label: string): NoteAction[] {
  const path = getDraft(text).manualPaths.get(line);
  const openManual = getFeatures().find((feature) => feature.openManual !== undefined)?.openManual;
  if (path === undefined || openManual === undefined) return [];

  return [{ label, key: path, run: () => openManual(path) }];
}

/**
 * Returns the action that corrects a line, if there is one. It keeps what stands around the step, such as a list marker
 * or a comment.
 */
function listCorrectActions(text: string, line: number, label: string): NoteAction[] {
  const meant = getDraft(text).corrections.get(line);
  if (meant === undefined) return [];

  const typed = splitLines(text).lines.find((source) => source.line === line)?.text;
  const lines = text.split('\n');
  const written = lines[line - 1] ?? '';
  if (typed === undefined || !written.includes(typed)) return [];

  const corrected = lines.with(line - 1, written.split(typed).join(meant)).join('\n');
  return [{ label, key: corrected, run: () => editScript({ text: corrected, line }) }];
}

/**
 * Returns the action that adds a missing setup line. That goes before the first step or narration, so a title and a
 * code fence stay above it.
 */
function listSetupActions(text: string, line: number, labels: EditorTexts['scriptEditor']): NoteAction[] {
  const setup = getDraft(text).missingSetup.get(line);
  if (setup === undefined) return [];

  const { lines, narration } = splitLines(text);
  const firstLine = Math.min(lines[0]?.line ?? line, narration[0]?.line ?? line);
  const completed = text
    .split('\n')
    .toSpliced(firstLine - 1, 0, setup)
    .join('\n');
  const label = fillTemplate(labels.addSetup, { setup });
  return [{ label, key: completed, run: () => editScript({ text: completed, line: line + 1 }) }];
}

function toVerdictNote(
  played: DescribedLine,
  overrides: readonly Override[],
  { scriptEditor }: EditorTexts,
  onOutcomeAsked: OutcomeListener,
): LineNote {
  const { line, status, verdict } = played;
  const note: LineNote = { line, kind: status, mark: VERDICT_MARKS[status], message: verdict };
  if (status !== 'refused') return note;

  const actions = overrides.map(({ label, changed }) => ({
    label: scriptEditor[label],
    key: changed.text,
    run: () => applyOverride({ label, changed }, onOutcomeAsked),
  }));
  return { ...note, title: scriptEditor.refused, actions };
}

/** A change of the script with which its refused line happens. */
interface Override {
  readonly label: 'whatIf' | 'anyway';
  readonly changed: ChangedScript;
}

/**
 * Replaces the script by a text in which a broken rule lets the refused line happen. If nothing follows the line that a
 * broken rule lets happen, a feature may show what comes of it.
 */
function applyOverride({ label, changed }: Override, onOutcomeAsked: OutcomeListener): void {
  editScript(changed);
  if (label !== 'whatIf' || splitLines(changed.text).lines.at(-1)?.line !== changed.line) return;
  onOutcomeAsked(changed.text);
}

function* findOverrides(text: string, { compiled }: DescribedScript): Job<Override[]> {
  const overrides: Override[] = [];
  const allowed = yield* findAllowingRule(text, compiled);
  if (allowed !== null) overrides.push({ label: 'whatIf', changed: allowed });

  const forced = yield* findForcedLine(text, compiled);
  if (forced !== null) overrides.push({ label: 'anyway', changed: forced });
  return overrides;
}

/**
 * How long typing must rest before the search for a broken rule starts, since that plays the script once for each rule.
 */
const SEARCH_DELAY_MS = 150;

function useOverrides(text: string): readonly Override[] {
  const [found, setFound] = useState<{ readonly text: string; readonly overrides: readonly Override[] } | null>(null);

  useEffect(() => {
    const { script } = getDraft(text);
    if (script?.lines.at(-1)?.status !== 'refused' || !allowsRuleChanges(script.scenario)) return;

    const controller = new AbortController();
    const search = async (): Promise<void> => {
      await delay(SEARCH_DELAY_MS);
      const overrides = await runJob(findOverrides(text, script), { signal: controller.signal });
      if (overrides !== undefined) setFound({ text, overrides });
    };
    void whileBusy(search());
    return () => controller.abort();
  }, [text]);

  return found?.text === text ? found.overrides : [];
}

/** Tells of the first violation in each line, or of a stale read that the settings allow. */
function useViolationNotes(): LineNote[] {
  const texts = useFeatureTexts(getEditorTexts);
  const name = useHostNamer();
  const { spec } = useCurrentTimeline();
  const violations = useAppStateShallow((state) => {
    const timeline = currentTimeline(state);
    return [...timeline.violations, ...timeline.staleReads];
  });

  const repeatedCommands = useAppStateShallow((state) => [...currentTimeline(state).repeatedCommands]);

  const byLine = describeLineViolations({ spec, violations, repeatedCommands }, name, texts);
  return [...byLine].map(([line, message]) => ({ line, kind: 'violation', message }));
}

/** Says below the set-up whether a run of Raft leads to the starting logs. */
function useLogNotes(text: string, script: DescribedScript | null): LineNote[] {
  const texts = useFeatureTexts(getEditorTexts);
  const [longer, setLonger] = useState<{ readonly key: string; readonly result: ReachabilityResult } | null>(null);
  const hasLogMistake = script?.lines.length === 0 && getDraft(text).problems.length > 0;
  if (script === null || script.compiled.reachability === null || hasLogMistake) return [];

  const labels = texts.scriptEditor.logs;
  const { startingState, names, setup } = script.compiled;
  const key = JSON.stringify([startingState, names]);
  const result = longer?.key === key ? longer.result : script.compiled.reachability;
  const line = setup.at(-1)?.line ?? 1;

  if (result.possible === null) {
    const note: LineNote = { line, kind: 'answered', message: labels.undecided };
    const search = async (): Promise<void> =>
      setLonger({ key, result: await withProgressBar(runJob(checkStateReachability(startingState))) });
    const run = (): void => void search();
    return [longer?.key === key ? note : { ...note, actions: [{ label: labels.searchLonger, key, run }] }];
  }
  if (result.possible) {
    const run = (): void => openStepsToLogs(writeTermPlans(result.terms, startingState, names));
    return [{ line, kind: 'answered', message: labels.possible, actions: [{ label: labels.show, key, run }] }];
  }

  const message = describeUnreachable(result, texts);
  return [{ line, kind: 'refused', title: texts.scriptTexts.problems.unreachable, message }];
}

/**
 * Says why no run of Raft leads to the given logs. Logs that contradict each other are mistakes in the text, and do not
 * get here.
 */
function describeUnreachable(
  { why }: Extract<ReachabilityResult, { possible: false }>,
  { scriptEditor: { logs } }: EditorTexts,
): string {
  if (why.because === 'noMajority') return fillTemplate(logs.noMajority, why);
  return why.because === 'committedIsLost' || why.because === 'leaderCannotWin' ? logs[why.because] : '';
}

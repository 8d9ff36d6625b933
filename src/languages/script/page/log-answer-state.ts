import { isAwaitingAnswer } from '#page/scene/quiz.ts';
import { hasStops } from '#page/store/current-run.ts';
import { getScriptLine, getStepAfterLine } from '#page/store/script/script.ts';
import type { AppState } from '#page/store/types.ts';
import { refreshViews } from '#page/store/view/page-actions.ts';
import { pageState } from '#scheduler/page-lifetime.ts';
import type { CompiledScript } from '../model/compile.ts';
import { answersLaterQuestion, isAnsweredByVerdicts, type VerdictPart } from '../model/verdict-questions.ts';
import { getDraft } from './script-drafts.ts';

/** Decides when the table of logs takes the place of the picture, and whether it shows its answers. */

/** The script of the run, which lags behind the editor while a line is half typed. */
export function getRunScript({ scenario, language }: AppState): CompiledScript | null {
  return scenario.script === undefined
    ? null
    : (getDraft(scenario.script.text, language, scenario).script?.compiled ?? null);
}

/** Whether the editor has a line that cannot be read. It may be meant as a log, without which the table would be wrong. */
export function hasUnreadLine({ scriptDraft, language }: AppState): boolean {
  return scriptDraft !== null && getDraft(scriptDraft, language).problems.length > 0;
}

export function showsLogAnswer(state: AppState): boolean {
  const line = getScriptLine(state);
  if (line === null || state.playing || state.whyNot !== null || state.cursor.step !== getStepAfterLine(state, line))
    return false;

  const script = getRunScript(state);
  // A stop that only says something shows the cluster.
  const isNarration = script?.narration.some((each) => each.line === line) === true && hasStops(state);
  return script !== null && !isNarration && isAnsweredByVerdicts(script, line);
}

/** The starting logs of the exercise whose answers the student has asked for. */
const revealed = pageState<{ logs: string | null }>(() => ({ logs: null }));

export function hidesAnswers(script: CompiledScript | null): boolean {
  return script?.hidesAnswers === true && revealed().logs !== JSON.stringify(script.startingState);
}

export function revealAnswers(script: CompiledScript): void {
  revealed().logs = JSON.stringify(script.startingState);
  refreshViews();
}

export function isLogAnswerHidden(state: AppState): boolean {
  // In a scene, every answer is hidden until it is revealed.
  return hasStops(state) ? isAwaitingAnswer(state) : hidesAnswers(getRunScript(state));
}

/** Whether a part of the table of verdicts is hidden. A scene also hides the part that a later question asks for. */
export function isVerdictPartHidden(state: AppState, part: VerdictPart): boolean {
  if (isLogAnswerHidden(state)) return true;

  const script = getRunScript(state);
  return script !== null && hasStops(state) && answersLaterQuestion(script, getScriptLine(state) ?? 0, part);
}

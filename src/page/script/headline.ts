import { type DescribedLine, VERDICT_MARKS } from '../../texts/describe/script.ts';
import { getMessages } from '../../texts/index.ts';
import { findLatestViolation } from '../store/hooks.ts';
import { getScriptLine, getStepAfterLine, isScriptLineAsked } from '../store/script.ts';
import { getDraft } from '../store/script-drafts.ts';
import type { AppState } from '../store/types.ts';
import { isRunOf } from './editing.ts';
import { getRunScript, hidesAnswers } from './log-answer-state.ts';

interface ScriptHeadline {
  readonly kind?: 'question' | 'stop';
  readonly above: string;
  readonly main?: string;
  readonly below?: string;
}

export function getScriptHeadline(state: AppState): ScriptHeadline | null {
  const current = getScriptLine(state);
  const { script, title } = state.scenario;
  if (current === null || script === undefined || !isRunOf(script.text, state)) return null;

  const labels = getMessages(state.language).scriptEditor;
  const played = getDraft(script.text, state.language).script?.lines.findLast(({ line }) => line <= current);
  if (played === undefined) return title === undefined ? null : { main: title, above: '', below: '' };

  const { text, lastStep } = played;
  const isSecret = played.asksAboutLogs && hidesAnswers(getRunScript(state));
  if (isScriptLineAsked(state) || isSecret) return { kind: 'question', main: text, above: '', below: labels.predict };
  // A violation is the outcome of its own line only, so that later lines still show theirs.
  const violation = findLatestViolation(state);
  if (violation !== null && violation.step > getStepAfterLine(state, played.line - 1)) return { above: text };

  const below = state.cursor.step < lastStep ? '' : formatOutcome(played, labels.done);
  return { kind: 'stop', main: text, above: '', below };
}

/** Returns what the speaker needs to know before the room: the outcome of the current line, and the next line. */
export function getScriptPreview(state: AppState): { readonly answer: string; readonly next: string } | null {
  const current = getScriptLine(state);
  const { scenario, language } = state;
  if (current === null || scenario.script === undefined) return null;

  const lines = getDraft(scenario.script.text, language).script?.lines ?? [];
  const played = lines.findLast(({ line }) => line <= current);
  const answer = played === undefined ? '' : formatOutcome(played, getMessages(language).scriptEditor.done);
  return { answer, next: lines.find(({ line }) => line > current)?.text ?? '' };
}

/** A step that nobody could doubt needs no confirmation. */
function formatOutcome({ status, verdict, invitesPrediction }: DescribedLine, done: string): string {
  if (status === 'answered') return verdict;
  return verdict === '' && !invitesPrediction ? '' : `${VERDICT_MARKS[status]} ${verdict || done}`;
}

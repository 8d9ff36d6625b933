import { type CompiledScript, isAnsweredByLogs, type PlayedLine } from './compile.ts';

/** The server table answers these, once a run has given it commit indexes and roles. */
const QUESTIONS_ABOUT_STATE: readonly PlayedLine['question'][] = ['canWin', 'isCommitted', 'listCommitted'];

/** Whether the picture after this line is the table of verdicts, and not the server table. */
export function isAnsweredByVerdicts(script: CompiledScript, line: number): boolean {
  if (!isAnsweredByLogs(script, line)) return false;

  const played = script.lines.filter((each) => each.line <= line);
  const hasOnlyQuestions = played.every(({ status }) => status === 'answered');
  // Typed logs have no history, and an exercise needs the table that can hide its answers.
  if (hasOnlyQuestions || script.hidesAnswers) return true;
  return !QUESTIONS_ABOUT_STATE.includes(played.at(-1)?.question ?? null);
}

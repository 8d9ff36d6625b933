import { type CompiledScript, isAnsweredByLogs, type PlayedLine } from './compile.ts';

/** The server table answers these, once a run has given it commit indexes and roles. */
const QUESTIONS_ABOUT_STATE: readonly PlayedLine['question'][] = ['canWin', 'isCommitted', 'listCommitted'];

/** Whether the picture after this line is the table of verdicts, and not the server table. */
export function isAnsweredByVerdicts(script: CompiledScript, line: number): boolean {
  if (!isAnsweredByLogs(script, line)) return false;

  const played = script.lines.findLast((each) => each.line <= line);
  // Typed logs have no history, and an exercise needs the table that can hide its answers.
  if (played === undefined || played.lastStep === 0 || script.hidesAnswers) return true;
  return !QUESTIONS_ABOUT_STATE.includes(played.question);
}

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

/** The two answers in the table of verdicts: who can win, and what becomes of each entry. */
export type VerdictPart = 'winners' | 'entries';

const QUESTIONS_BY_PART: Record<VerdictPart, readonly PlayedLine['question'][]> = {
  winners: ['whoCanWin', 'canWin'],
  entries: ['listSafe', 'listCommitted', 'canBeLost', 'isCommitted'],
};

/** These ask for all that their part shows. */
const QUESTIONS_ABOUT_WHOLE_PART: readonly PlayedLine['question'][] = ['whoCanWin', 'listSafe'];

/** Whether a part of the table that answers this line would give away the answer to a later one. */
export function answersLaterQuestion({ lines }: CompiledScript, line: number, part: VerdictPart): boolean {
  const asksAboutPart = ({ status, question }: PlayedLine): boolean =>
    status === 'answered' && QUESTIONS_BY_PART[part].includes(question);
  const current = lines.findLast((played) => played.line <= line);
  const later = lines.filter((played) => played.line > line);
  if (current === undefined || !asksAboutPart(current)) return later.some(asksAboutPart);
  if (QUESTIONS_ABOUT_WHOLE_PART.includes(current.question)) return false;

  // The part explains this line's own answer, so it gives way only to a question about the very same logs.
  const nextStep = later.find(({ status }) => status !== 'answered');
  return later.some((played) => asksAboutPart(played) && played.line < (nextStep?.line ?? Infinity));
}

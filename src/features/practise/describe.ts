import { formatAddress } from '#engine/cluster/names.ts';
import { majorityOf } from '#raft/configuration.ts';
import { fillTemplateUnchecked } from '#texts/template.ts';
import {
  formatLogTerms,
  type LogAnswerChoice,
  type RandomQuestion,
  type RandomQuestionTexts,
} from './model/random/question.ts';
import type { PractiseTexts } from './texts/index.ts';

/** Builds the texts of a random question in one language. */
export function buildRandomQuestionTexts(
  question: RandomQuestion,
  { randomQuestions: texts }: PractiseTexts,
): RandomQuestionTexts {
  const { logs, leader, term } = question.moment;
  const values = {
    majority: majorityOf(logs.length),
    term,
    nextTerm: term + 1,
    leader: formatAddress(leader),
    leaderLog: formatLogTerms(logs[leader - 1] ?? []),
    ...getPlaceholderValues(question),
  };
  const format = (text: string): string => fillTemplateUnchecked(text, values);

  const own = texts[question.kind];
  const replies =
    'choices' in question
      ? question.choices.map(({ why }) =>
          why === null
            ? ''
            : fillTemplateUnchecked(texts.impossible[why.because], { ...values, ...getOffendingEntry(why) }),
        )
      : question.beliefs.map(({ name }) => format(texts.beliefs[name]));

  return {
    text: format(own.text),
    question: format(own.question),
    replies,
    because: format(own.because),
    after: 'after' in own ? format(own.after) : '',
  };
}

function getPlaceholderValues(question: RandomQuestion): { readonly [name: string]: string | number } {
  if ('choices' in question) return { who: formatAddress(question.server) };
  const candidate = formatAddress(question.candidate);
  return question.kind === 'winners'
    ? { candidate }
    : { candidate, answer: question.answer, next: question.answer + 1 };
}

/** Returns the entry that shows why a log is impossible. */
function getOffendingEntry(why: NonNullable<LogAnswerChoice['why']>): {
  readonly index: number;
  readonly entryTerm: number;
} {
  const { index } = 'cells' in why ? (why.cells.at(-1) ?? { index: 0 }) : why;
  return { index, entryTerm: 'term' in why ? why.term : 0 };
}

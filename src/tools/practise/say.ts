import { formatAddress } from '../../engine/cluster/names.ts';
import { majorityOf } from '../../raft/configuration.ts';
import { formatHostList } from '../../texts/say/event-context.ts';
import { fillTemplate, fillTemplateUnchecked } from '../../texts/text.ts';
import type { TextTemplates } from '../../texts/texts.ts';
import type { HostNamer } from '../../texts/types.ts';
import type { TermPlan, Unreachable } from './model/possible/possible.ts';
import type { Contradiction } from './model/possible/tree.ts';
import { type LogChoice, logText, type RandomQuestion, type RandomTexts } from './model/random/question.ts';

/** Why logs that somebody has drawn cannot come about. */
export function impossibleText(
  why: Contradiction | Unreachable,
  name: HostNamer,
  { drawnLogs }: TextTemplates,
): string {
  const text = drawnLogs.impossible[why.because];
  if (!('cells' in why)) return text.replace('{term}', 'term' in why ? String(why.term) : '');
  const [first, second] = why.cells;
  const values = {
    other: name(first.server),
    otherIndex: first.index,
    server: name(second.server),
    index: second.index,
  };
  return fillTemplate(text, { ...values, term: 'term' in why ? why.term : 0 });
}

/** What happens in one term of the run that leads there. */
export function termText(
  { term, leader, voters, appends, followers }: TermPlan,
  name: HostNamer,
  texts: TextTemplates,
): string {
  const { elected, appends: appended, sends } = texts.drawnLogs;
  return [
    fillTemplate(elected, { leader: name(leader), term, voters: formatHostList(voters, { name, texts }) }),
    ...(appends === 0 ? [] : [fillTemplate(appended, { count: appends })]),
    ...followers.map(({ server, lastIndex }) => fillTemplate(sends, { server: name(server), index: lastIndex })),
  ].join(' ');
}

/** What is said about a random question. */
export function randomTexts(question: RandomQuestion, { randomQuestions: texts }: TextTemplates): RandomTexts {
  const { logs, leader, term } = question.moment;
  const values = {
    majority: majorityOf(logs.length),
    term,
    nextTerm: term + 1,
    leader: formatAddress(leader),
    leaderLog: logText(logs[leader - 1] ?? []),
    ...valuesOf(question),
  };
  const say = (text: string): string => fillTemplateUnchecked(text, values);
  const own = texts[question.kind];
  const replies =
    'choices' in question
      ? question.choices.map(({ why }) =>
          why === null ? '' : fillTemplateUnchecked(texts.impossible[why.because], { ...values, ...placeOf(why) }),
        )
      : question.beliefs.map(({ name }) => say(texts.beliefs[name]));
  return {
    text: say(own.text),
    question: say(own.question),
    replies,
    because: say(own.because),
    after: 'after' in own ? say(own.after) : '',
  };
}

function valuesOf(question: RandomQuestion): { readonly [name: string]: string | number } {
  if ('choices' in question) return { who: formatAddress(question.server) };
  const candidate = formatAddress(question.candidate);
  return question.kind === 'winners'
    ? { candidate }
    : { candidate, answer: question.answer, next: question.answer + 1 };
}

/** The entry that shows why a log is impossible. */
function placeOf(why: NonNullable<LogChoice['why']>): { readonly index: number; readonly entryTerm: number } {
  const { index } = 'cells' in why ? (why.cells.at(-1) ?? { index: 0 }) : why;
  return { index, entryTerm: 'term' in why ? why.term : 0 };
}

import type { RunStop } from '#analysis/questions/answer.ts';
import { formatCommandLabel, formatOperation } from '#engine/cluster/command-text.ts';
import { listRaftStates } from '#engine/cluster/hosts.ts';
import { entriesOf } from '#raft/log.ts';
import { isSmallProtocol } from '#scenario/types.ts';
import type { MomentView } from '#story/moment/moment-view.ts';
import { findNarratedFact } from '#story/narrated-fact.ts';
import { describeEventInRun } from '#texts/describe/story/event-in-run.ts';
import { describeFact } from '#texts/describe/story/facts.ts';
import { describeHeadline } from '#texts/describe/story/headline.ts';
import { pickPrincipalEvent } from '#texts/principal.ts';
import type { TextContext } from '#texts/types.ts';
import { WORD } from '../layout/mentions.ts';

/** Commands are looked up only this far from a log's end, which is more than a table shows at once. */
const SEARCHED_ENTRIES = 64;
/** Matches "entry 3", "indexes 1 and 2", "entries up to 5" and "commitIndex is 4", in English and Chinese. */
const INDEXES =
  /(?:entry|entries|index|indexes|条目|索引)\s(?:up to |is |是 )?(\d+)(?:\s?(?:–|to|and|到|至|和)\s?(\d+))?/gi;
const TERM = /(?:terms?|任期)\s(\d+)/gi;

export interface NamedEntries {
  /** Inclusive ranges of indexes. */
  readonly ranges: { readonly first: number; readonly last: number }[];
  readonly terms: number[];
}

/** Finds what a moment's sentences name: entries by their command or index, and whole terms. */
export function findNamedEntries(view: MomentView, context: TextContext): NamedEntries {
  const text = listSentences(view, context).join('\n');
  const terms = [...text.matchAll(TERM)].map(([, term]) => Number(term));
  const ranges = [...text.matchAll(INDEXES)].map(([, first, last = first]) => ({
    first: Number(first),
    last: Number(last),
  }));
  if (text === '') return { ranges, terms };

  const words = new Set(text.split(WORD));
  for (const { id, log } of listRaftStates(view.timeline.worldAt(view.step))) {
    if (view.hidden.log.includes(id)) continue;

    const start = Math.max(log.baseIndex, log.lastIndex - SEARCHED_ENTRIES) + 1;
    for (const [offset, { command }] of entriesOf(log.range(start, SEARCHED_ENTRIES)).entries()) {
      const isQuoted = command.kind === 'client' && text.includes(`“${formatOperation(command.operation)}”`);
      const isJoint = command.kind === 'configuration' && command.configuration.old !== null;
      const isNamedJoint = isJoint && text.includes(context.texts.table.changes.joint);
      if (isQuoted || isNamedJoint || words.has(formatCommandLabel(command)))
        ranges.push({ first: start + offset, last: start + offset });
    }
  }
  return { ranges, terms };
}

export function listSentences(
  { timeline, step, topic, subject, hidden }: MomentView,
  { name, texts }: TextContext,
): string[] {
  const sentences: string[] = [];

  if ('stop' in topic) {
    const { text, question, because, outcome = '' }: RunStop = topic.stop;
    // An open question must not be drawn from the words of its answer.
    const shown =
      topic.kind === 'answer' && !hidden.outcomes ? [question, because] : [text, question ?? { en: outcome }];
    for (const part of shown) sentences.push(...Object.values(part ?? {}));
  }

  const event = topic.kind === 'event' ? pickPrincipalEvent(timeline.eventsOf(step)) : null;
  if (event !== null) sentences.push(describeEventInRun(timeline, event, name, texts).sentence);

  // A fact has a short form for the headline and a long one for the story, which the debugger shows beside an event.
  const hasStory = event !== null && timeline.spec.recorded === undefined && !isSmallProtocol(timeline.spec);
  const fact = hasStory ? findNarratedFact(timeline, step)?.fact : subject?.fact;
  if (fact !== undefined) {
    const context = { timeline, name, texts };
    const { main, reason = '' } = describeHeadline(fact, context);
    sentences.push(main, reason, describeFact(fact, context));
  }
  return sentences;
}

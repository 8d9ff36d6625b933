import { groupBy } from '#base/arrays.ts';
import { at } from '#base/assert.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import type { Fact, TraceEvent } from '#engine/cluster/types.ts';
import { describeReason, explainEventInRun } from '#features/debugger/event/explain-event.ts';
import { listNotes } from '#story/facts/notes.ts';
import { findStoryStep } from '#story/rows.ts';
import { describeEventInRun, findEventLead } from '#texts/describe/story/event-in-run.ts';
import { describeFact } from '#texts/describe/story/facts.ts';
import { describeLead } from '#texts/describe/story/headline.ts';
import { pickPrincipalEvent } from '#texts/principal.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { en } from '../../../../english.ts';
import type { History } from '../history.ts';
import { ROW_CLAIMS } from '../rows/row-claims.ts';
import { type Claim, SentenceChecker } from '../sentences.ts';
import type { Step } from '../step.ts';
import { isTrueNote } from '../story/note-checks.ts';
import { EVENT_CLAIMS, type EventTruth } from './event-claims.ts';
import { isOrder, REASON_CLAIMS } from './reason-claims.ts';

const { endangered, endangeredSomehow, underRaft } = en.departures;

/** A card leads with the words of its row. */
const LEAD_CLAIMS = ROW_CLAIMS.map(
  ([message, holds]): Claim<EventTruth> => [
    message,
    ({ history, step }, sentence) => holds({ history, steps: [step] }, sentence),
  ],
);
const BLAME: Claim<EventTruth> = [
  endangered,
  ({ history }, { text }) => history.spec.broken.some((rule) => text.includes(en.brokenRules[rule])),
];
/** This repeats a violation, whose finding truth.slow.test.ts checks. */
const FACTLESS = [endangeredSomehow];

const checker = new SentenceChecker([...EVENT_CLAIMS, ...REASON_CLAIMS, ...LEAD_CLAIMS, BLAME], FACTLESS);
const RAFTS_LEAD_IN = underRaft.replace(/\{\w+\}/g, '').trim();

export interface CardCheck {
  readonly problems: readonly string[];
  /** The messages that the cards have shown. */
  readonly messages: ReadonlySet<string>;
}

/** Steps with the same signature have cards of the same kind. */
function getSignature({ facts, received, is }: Step): string {
  const summarize = (fact: Fact): unknown[] => [
    ...Object.values(fact).filter((value) => typeof value === 'string' || typeof value === 'boolean'),
    'decision' in fact ? fact.decision.outcome : null,
  ];
  const distinct = new Set(facts.map((fact) => summarize(fact).join()));
  return [is?.role, received?.message.type, ...distinct].join(' ');
}

/** Most steps are heartbeats, so a run has only this many cards of each kind checked. */
const MAX_STEPS_OF_A_KIND = 4;

/** A step that appends a client's command is about that command, whatever else its server considers. */
function leadsWithSubject({ received, was, is }: Step, title: string): boolean {
  const appendsCommand =
    received?.message.type === 'ClientRequest' && (is?.log.lastIndex ?? 0) > (was?.log.lastIndex ?? 0);
  const commits = (is?.commitIndex ?? 0) > (was?.commitIndex ?? 0);
  return !appendsCommand || commits || title.includes(' appends ');
}

/** A lead is the first part of its row's sentence, or of the event's own. Returns the text with each made whole. */
function listReadings(text: string, timeline: Timeline, event: TraceEvent): string[] {
  const fact = findEventLead(timeline, event);
  if (fact === null) return [text];

  const context = { timeline, name: formatAddress, texts: en };
  const { main, reason = '' } = describeLead(fact, context);
  // These count the steps of a whole row, whose check covers them.
  const whole = fact.kind === 'linksChanged' || fact.kind === 'links' ? '' : describeFact(fact, context);
  const rest = text.replace(main, '').trim();
  return [text, `${whole} ${rest.startsWith(reason) ? rest.slice(reason.length) : rest}`];
}

/** Checks the card of each kind of step, and those of the events within it. */
export function checkCards(timeline: Timeline, history: History): CardCheck {
  const problems: string[] = [];
  const messages = new Set<string>();

  const check = (step: Step, event: TraceEvent, isSelected: boolean): void => {
    const card = describeReason(timeline, event, { name: formatAddress, texts: en });
    const texts = [`${card.title}. ${card.isAgainstRaft ? '' : card.reason} ${card.background}`];
    // This sentence stands in for the reason wherever a rule's verdict is not the subject.
    if (isSelected && !card.isAgainstRaft) texts.push(describeEventInRun(timeline, event, formatAddress, en).sentence);
    // The command line and the search have the event's own words.
    const own = explainEventInRun(timeline, event, formatAddress, en);
    if (isSelected) texts.push(card.isAgainstRaft ? `${own.title}.` : `${own.title}. ${own.sentence}`);

    const found = texts.flatMap((text) => {
      const readings = listReadings(text.replace(`${RAFTS_LEAD_IN} `, ''), timeline, event).map((each) =>
        checker.read(each.replace(/ +/g, ' ').trim()),
      );
      for (const { message } of readings.flat()) messages.add(message);
      const verdicts = readings.map((sentences) => checker.findProblems(sentences, { history, step }));
      return verdicts.sort((a, b) => a.length - b.length)[0] ?? [];
    });
    if (!isSelected && !leadsWithSubject(step, card.title)) found.push(`leads with a side issue: ${card.title}`);
    // A replay under Raft’s rules would still make a forced decision.
    const isForced = history.spec.actions.some(({ action }) => action.do === 'decide' || isOrder(action, 'Decide'));
    if (!isSelected && card.isAgainstRaft && !isForced) {
      // Such a reason consists of the step's notes.
      const notes = listNotes([findStoryStep(timeline, step.number) ?? []].flat(), timeline);
      if (!notes.every((note) => isTrueNote(note, step, timeline, history))) found.push(`false: ${card.reason}`);
    }
    problems.push(...found.map((problem) => `${problem} (card of event ${step.number})`));
  };

  const kinds = groupBy(history.steps, getSignature);
  const sample = kinds.flatMap((steps) => {
    const stride = Math.ceil(steps.length / MAX_STEPS_OF_A_KIND);
    return steps.filter((_, position) => position % stride === 0);
  });
  for (const { number } of sample.sort((a, b) => a.number - b.number)) {
    const step = at(history.steps, number - 1);
    const events = timeline.eventsOf(number);
    const principal = pickPrincipalEvent(events);
    if (principal !== null) check(step, principal, false);
    for (const [event] of groupBy(events, ({ fact }) => fact.type)) check(step, event, true);
  }
  return { problems: [...new Set(problems)], messages };
}

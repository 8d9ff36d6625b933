import { formatHostList, formatListWithAnd } from '#texts/describe/events/event-context.ts';
import { describeLeaders, describeUnavailable } from '#texts/describe/leadership.ts';
import { formatDurationMs, formatLineOf, getVariantValues, toTemplateValues } from '#texts/describe/template-values.ts';
import { fillTemplate, fillTemplateUnchecked } from '#texts/template.ts';
import type { ClusterFacts } from '../model/facts.ts';
import type { WhyNotFinding } from '../model/finding.ts';
import type { PredictedOutcome, WhyNotForecast } from '../model/forecast.ts';
import type { EndedLeadership } from '../model/history.ts';
import type { WhyNotTextContext } from '../texts/index.ts';
import { describeCause, quoteActions } from './causes.ts';
import { describeFirstViolation } from './first-violation.ts';

/**
 * Gives the evidence in paragraphs: each violated safety rule, what is true now, the cause, and what will
 * happen. It leaves out what the short `answer` has said.
 */
export function describeWhyNotDetails(
  finding: WhyNotFinding,
  answer: readonly string[],
  context: WhyNotTextContext,
): string[] {
  const { question, happened, outlook } = finding;
  const { outages, betweenSentences } = context.texts;
  const join = (sentences: readonly string[]): string =>
    [...new Set(sentences)].filter((sentence) => sentence !== '' && !answer.includes(sentence)).join(betweenSentences);

  const violations = finding.violations
    .map((violation) => describeFirstViolation(violation, context))
    .filter((sentence) => !answer.includes(sentence));
  if (happened && question.kind !== 'anyLeader') return violations;

  // Causes act together, so they are listed in full unless the answer has the only one.
  const found = (outlook?.causes ?? []).map((cause) => describeCause(cause, context));
  const causes = join(found) === '' ? '' : [...new Set(found)].join(betweenSentences);
  const isExplained = causes !== '' && outlook?.causes.some(({ key }) => key !== 'unexplained') === true;
  const facts = describeFacts(finding, context).filter((sentence) => !causes.includes(sentence));
  const hasRemedy = outlook?.experiment?.hasFound === true;
  const unexplained = hasRemedy ? '' : causes;
  return [
    ...violations,
    join([...facts, ...describeStuckFollowers(finding, context)]),
    isExplained ? fillTemplate(outages.causes[getCauseLabel(outlook)], { causes }) : unexplained,
    outlook?.isKnown === true ? join(describeFuture(finding, outlook, context)) : '',
  ].filter((paragraph) => paragraph !== '');
}

/** Chooses the label for the causes. They can explain the present wait, later commands, or how a request ends. */
function getCauseLabel({
  isAboutLaterCommands,
  waiting,
}: WhyNotForecast): 'found' | 'foundForLater' | 'foundForEnding' {
  if (isAboutLaterCommands) return 'foundForLater';
  return (waiting?.outcome ?? 'ok') === 'ok' ? 'found' : 'foundForEnding';
}

/** Says who leads, who is down, who is behind, and what clients have got. */
function describeFacts({ facts, question, outlook }: WhyNotFinding, context: WhyNotTextContext): string[] {
  if (question.kind === 'vote' || question.kind === 'stand') return [];
  const { name, texts } = context;
  const labels = texts.outages.facts;
  const { leaders, candidates, unavailable, nonVoters, behind, clients, overdue } = facts;
  const ended = outlook?.lastLeadership ?? null;
  // The sentence about a leader says what is wrong with it.
  const isNoLeader = (id: number): boolean => leaders.every(({ server }) => server !== id);
  const hanging = unavailable.hanging.filter(isNoLeader);

  return [
    leaders.length === 0 ? texts.leadership.none : '',
    ...describeLeaders(sortTroubledFirst(leaders), context),
    candidates.length === 0 ? '' : texts.narration.candidates(candidates.map(name)),
    ...describeUnavailable({ ...unavailable, frozen: unavailable.frozen.filter(isNoLeader), hanging: [] }, context),
    ...(hanging.length === 0
      ? []
      : [fillTemplate(labels.hanging, { names: formatHostList(hanging, context), count: hanging.length })]),
    ended === null ? '' : describeEndedLeadership(ended, context),
    nonVoters.length === 0
      ? ''
      : fillTemplate(labels.nonVoters, { names: formatHostList(nonVoters, context), count: nonVoters.length }),
    ...behind.map((lag) => fillTemplate(labels.behind, toTemplateValues(lag, name))),
    ...(clients === null ? [] : [describeClientResults(clients, context)]),
    overdue === null ? '' : fillTemplate(labels.overdue, toTemplateValues(overdue, name)),
  ];
}

export function describeStuckFollowers(
  { stuckFollowers }: WhyNotFinding,
  { name, texts }: WhyNotTextContext,
): string[] {
  return stuckFollowers.map(({ server, leader, matchIndex }) =>
    fillTemplate(texts.outages.facts.stuck, { server: name(server), leader: name(leader), index: matchIndex }),
  );
}

function sortTroubledFirst(leaders: ClusterFacts['leaders']): ClusterFacts['leaders'] {
  return leaders.toSorted((a, b) => Number(a.state === 'followed') - Number(b.state === 'followed'));
}

function describeEndedLeadership(ended: EndedLeadership, context: WhyNotTextContext): string {
  return fillTemplateUnchecked(context.texts.outages.facts.ledUntil[ended.by], {
    ...toTemplateValues(ended, context.name),
    line: formatLineOf(ended.step, context.name),
    ...(ended.by === 'action' && { action: quoteActions([ended.action], context) }),
  });
}

export function describeClientResults(
  { sinceUs, ended, failures }: NonNullable<ClusterFacts['clients']>,
  { name, texts }: WhyNotTextContext,
): string {
  const { clients, reasons } = texts.outages.facts;
  return fillTemplate(clients, {
    ...getVariantValues(name),
    time: formatDurationMs(sinceUs),
    ended,
    failed: failures.reduce((sum, { count }) => sum + count, 0),
    reasons: formatListWithAnd(
      failures.map(({ reason, count }) => fillTemplate(reasons[reason], { count })),
      texts,
    ),
  });
}

/** Says in one sentence what waiting brings. Null if there is nothing to wait for. */
export function describeWaiting(finding: WhyNotFinding, context: WhyNotTextContext): string | null {
  if (finding.outlook === null) return null;
  return describeFuture(finding, finding.outlook, context).find((sentence) => sentence !== '') ?? null;
}

function describeFuture(finding: WhyNotFinding, outlook: WhyNotForecast, context: WhyNotTextContext): string[] {
  const { futures } = context.texts.outages;
  const { waiting, horizonUs, isPrevented, outage, experiment } = outlook;
  const never = horizonUs === null ? [] : [isPrevented ? futures.prevented : futures.never];
  const forecast = waiting === null ? never : describeOutcome(waiting, finding, context);
  // Where no leader ever works, it goes without saying that commands fail.
  if (outage === null || (waiting === null && outage.failed === outage.sent)) return forecast;
  const { failed, sent, depositions: count } = outage;
  return [
    ...forecast,
    failed > 0 ? fillTemplate(futures.failures, { failed, sent }) : '',
    count > 0 ? fillTemplate(failed > 0 ? futures.alsoDepositions : futures.depositions, { count }) : '',
    experiment?.isChance === true ? futures.chance : '',
  ];
}

/** Describes what will happen without intervention, and when. */
function describeOutcome(waiting: PredictedOutcome, finding: WhyNotFinding, context: WhyNotTextContext): string[] {
  const { question, conditions } = finding;
  const { futures } = context.texts.outages;
  const timedGiven = waiting.isPlanned ? futures.planned : futures.unplanned;
  const given = context.name.script === undefined ? timedGiven : futures.afterScript;
  const server = context.name(waiting.server ?? 0);
  const values = { ...getVariantValues(context.name), given, server, time: formatDurationMs(waiting.atUs) };

  if ('index' in question) return [fillTemplate(futures[finding.isCommitted ? 'commitKnown' : question.kind], values)];
  if (question.kind === 'answer')
    return [fillTemplate(futures[waiting.outcome ?? 'ok'], { ...values, client: context.name(question.client) })];
  if (waiting.leads !== 'now')
    return [
      fillTemplate(waiting.leads === 'later' ? futures.followedLater : futures.leader, values),
      waiting.comesAfterOthers === true ? futures.othersBefore : '',
      ...describeEnd(waiting, context),
    ];

  const isHeld = question.kind === 'lead' && waiting.isHeard === true && conditions.slice(0, 2).every((c) => c.holds);
  return [
    isHeld ? fillTemplate(futures.hearsLeader, { leader: server, server: context.name(question.server) }) : '',
    ...describeEnd(waiting, context),
  ];
}

function describeEnd(
  { server, untilUs, leftAtIndex, successor }: PredictedOutcome,
  { name, texts }: WhyNotTextContext,
): string[] {
  if (untilUs === undefined) return [];
  const { futures } = texts.outages;
  const values = { ...getVariantValues(name), server: name(server ?? 0), time: formatDurationMs(untilUs) };
  if (leftAtIndex === undefined) return [fillTemplate(futures.leadsUntil, values)];
  const leaves = fillTemplate(futures.leaves, { ...values, index: leftAtIndex });
  if (successor === undefined) return [leaves];
  const next = { ...values, server: name(successor.server), time: formatDurationMs(successor.atUs) };
  return [leaves, fillTemplate(futures.successor, next)];
}

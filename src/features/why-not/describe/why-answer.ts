import { describeWhyNotSubject } from '#languages/driver/describe/why-not.ts';
import { describeCopies, describeProspect, formatListWithOr } from '#languages/script/describe/entry-fate.ts';
import { describeLeaders, describeUnavailable } from '#texts/describe/leadership.ts';
import { nameOperation } from '#texts/describe/phrases.ts';
import { describeRequest } from '#texts/describe/story/requests.ts';
import { toTemplateValues } from '#texts/describe/template-values.ts';
import { fillTemplate, fillTemplateUnchecked } from '#texts/template.ts';
import type { OutageCause } from '../model/causes.ts';
import type { WhyNotFinding } from '../model/finding.ts';
import { getWantedCandidate } from '../model/moves.ts';
import type { PastOutage } from '../model/past-outage.ts';
import type { WhyNotTextContext } from '../texts/index.ts';
import { describeCause, quoteActions, quoteAll } from './causes.ts';
import { describeFirstViolation } from './first-violation.ts';
import { describeObstacle } from './obstacle.ts';
import { describeClientResults, describeStuckFollowers, describeWaiting } from './outlook.ts';
import { describePlan } from './plan.ts';
import { describeExperiment, toClause } from './repairs.ts';

const MAX_SENTENCES = 3;
const MAX_NAMED_REPAIRS = 3;

/** Says what is the case, which rule holds things up, and what would help. The trouble comes first. */
export function describeWhyNotAnswer(finding: WhyNotFinding, context: WhyNotTextContext): string[] {
  const { question, facts, command } = finding;
  const situation = describeSituation(finding, context);
  const reasons = describeReasons(finding, context);
  const isGoodNews = question.kind === 'anyLeader' && facts.leaders[0]?.state === 'followed' && command === undefined;

  const sentences = isGoodNews ? [...reasons, situation] : [situation, ...reasons];
  const [violation] = finding.violations;
  if (violation !== undefined) sentences.unshift(describeFirstViolation(violation, context));
  return sentences.filter((sentence) => sentence !== null).slice(0, MAX_SENTENCES);
}

function describeSituation(finding: WhyNotFinding, context: WhyNotTextContext): string {
  const { question, happened, entry, isCommitted, facts, command, request } = finding;
  const { name, texts } = context;

  if (request !== null) return describeRequest(request, context).join(texts.betweenSentences);
  if (entry !== null && !happened) {
    if (!isCommitted) return describeCopies(entry, context);
    const isSafe = facts.isCommitSafe && finding.violations.length === 0;
    const template = isSafe ? texts.outages.committedUnknown : texts.outages.committedForgotten;
    return fillTemplateUnchecked(template, toTemplateValues(question, name));
  }
  if (question.kind !== 'anyLeader') return describeWhyNotSubject(question, happened, context);

  const [leader] = facts.leaders;
  if (leader === undefined || command === undefined)
    return describeLeaders(facts.leaders, context)[0] ?? texts.leadership.none;
  return fillTemplate(texts.whyAnswers.unserved, {
    server: name(leader.server),
    term: leader.term,
    client: name(command.client),
    operation: nameOperation(command.operation),
  });
}

function describeReasons(finding: WhyNotFinding, context: WhyNotTextContext): (string | null)[] {
  const { question, happened, outlook, facts, entry } = finding;
  if ((happened && question.kind !== 'anyLeader') || entry?.holders.length === 0) return [];

  const mechanism = describeMechanism(finding, context);
  if (mechanism !== null) return [mechanism, describeHelp(finding, context)];
  if (question.kind !== 'anyLeader' && question.kind !== 'answer') return [context.texts.whyNot.nothingMissing];

  const stuck = question.kind === 'anyLeader' ? describeStuckFollowers(finding, context) : [];
  if (stuck.length > 0) return stuck.slice(0, 1);

  // Nothing is in the way now.
  const pastOutage = outlook?.isComplete === true && finding.violations.length === 0 ? outlook.pastOutage : null;
  if (pastOutage !== null) return describePastOutage(pastOutage, context);
  return [facts.clients && describeClientResults(facts.clients, context)];
}

/** These causes restate in several sentences what the conditions say. */
const RESTATING_CAUSES: readonly OutageCause['key'][] = ['tooFewRun', 'split', 'outdated', 'heldBack', 'alsoCut'];
/** These causes name something to change, but not what it does. */
const BARE_CAUSES: readonly OutageCause['key'][] = ['factor', 'stops', 'cuts', 'unexplained'];

/** An obstacle that would pass but keeps coming back, such as one election after another, is explained by its cause. */
function describeMechanism(finding: WhyNotFinding, context: WhyNotTextContext): string | null {
  const { question, obstacle, outlook, facts } = finding;
  if (obstacle !== null && (obstacle.isLasting || isAboutCandidate(question)))
    return describeObstacle(obstacle, finding, context);

  const causes = (outlook?.causes ?? []).filter(({ key }) => !RESTATING_CAUSES.includes(key));
  const telling = causes.find(({ key }) => !BARE_CAUSES.includes(key));
  if (telling !== undefined) return describeCause(telling, context);
  if (obstacle !== null) return describeObstacle(obstacle, finding, context);

  // No server is left whose election could be explained.
  const [stopped] = describeUnavailable(facts.unavailable, context);
  if (stopped !== undefined && facts.leaders.length === 0) return stopped;

  // How commands fail says more than the name of a setting.
  const [cause] = causes;
  const isSetting = cause?.key === 'factor' && cause.factor.kind === 'setting';
  if (isSetting && facts.clients !== null) return describeClientResults(facts.clients, context);
  return cause === undefined ? null : describeCause(cause, context);
}

/** Trial runs look for any leader, so they do not explain why one particular server is not elected. */
function isAboutCandidate(question: WhyNotFinding['question']): boolean {
  return getWantedCandidate(question) !== null;
}

function describeHelp(finding: WhyNotFinding, context: WhyNotTextContext): string | null {
  const { question, obstacle } = finding;
  const { help } = context.texts.whyAnswers;
  if (isAboutCandidate(question)) return describePlanHelp(finding, context);

  const claim = obstacle?.kind === 'condition' ? obstacle.condition.claim : null;
  // What helps the cluster does nothing for a server that is outside it.
  if (obstacle?.kind === 'nonMember' || claim?.key === 'isSentTo') return null;
  if (claim?.key === 'ownTermEntry' || claim?.key === 'termCommitted')
    return fillTemplate(help.newEntry, { server: context.name(claim.server) });
  return describeClientHelp(finding, context) ?? describeTriedHelp(finding, context);
}

/** No repair helps a client that waits for a leader which has been replaced. */
function describeClientHelp(
  { question, command, obstacle, facts }: WhyNotFinding,
  { name, texts }: WhyNotTextContext,
): string | null {
  if (question.kind !== 'answer' && command === undefined) return null;

  const [leader] = facts.leaders;
  if (leader?.state !== 'followed' || obstacle?.kind !== 'quorum') return null;
  const asked = facts.leaders.find(({ server }) => server === obstacle.quorum.tally.server);
  if (asked === undefined || asked.term === leader.term) return null;
  return fillTemplate(texts.whyAnswers.help.newerLeader, { server: name(leader.server) });
}

/** Says what has helped when the run was played on. */
function describeTriedHelp(finding: WhyNotFinding, context: WhyNotTextContext): string | null {
  const { outlook } = finding;
  if (outlook?.isKnown !== true) return null;

  const { fate } = outlook;
  // After a violation, only endings that were played say anything.
  const holds = fate !== null && !finding.isCommitted && (finding.violations.length === 0 || 'endings' in fate);
  const prospect = holds ? describeProspect(fate, context) : null;
  if (prospect !== null) return prospect;

  const needsAction = outlook.plan?.some(({ kind }) => kind !== 'wait') === true;
  const planned = needsAction ? describePlanHelp(finding, context) : null;
  return describeRepairs(finding, context) ?? planned ?? describeWaiting(finding, context);
}

function describeRepairs(finding: WhyNotFinding, context: WhyNotTextContext): string | null {
  const { question, outlook } = finding;
  const { help } = context.texts.whyAnswers;
  const helping = describeExperiment(finding, context)?.helping.filter(({ isReplay }) => !isReplay) ?? [];
  if (outlook?.isKnown !== true || helping.length === 0) return null;

  // One sentence can name only one remedy that takes several changes.
  const areSingle = outlook.experiment?.sets.every(({ members }) => members.length === 1) === true;
  const labels = helping.slice(0, areSingle ? MAX_NAMED_REPAIRS : 1).map(({ text }) => toClause(text));
  const repairs = formatListWithOr(labels, context);

  const isForLater = question.kind === 'answer' && outlook.horizonUs === null && outlook.isAboutLaterCommands;
  return fillTemplate(isForLater ? help.repairsForLater : help.repairs, { repairs });
}

/** Gives the steps that lead to the event, or says that none were found. Null while the search is running. */
function describePlanHelp(finding: WhyNotFinding, context: WhyNotTextContext): string | null {
  const { help } = context.texts.whyAnswers;
  const { outlook, obstacle } = finding;
  if (outlook?.plan === undefined) return null;
  if (outlook.plan !== null) return fillTemplate(help.plan, { steps: toClause(describePlan(outlook.plan, context)) });

  const [present, remaining] = [obstacle, outlook.remainingObstacle].map(
    (each) => each && describeObstacle(each, finding, context),
  );
  return typeof remaining !== 'string' || remaining === present
    ? help.noPlan
    : fillTemplate(help.stillBlocked, { obstacle: remaining });
}

function describePastOutage(outage: PastOutage, context: WhyNotTextContext): string[] {
  const { name, texts } = context;
  const { past } = texts.whyAnswers;
  const { shortage, beganWith, endedWith, leader } = outage;
  const fromLine = name.script?.findLine(Math.max(1, outage.fromStep)) ?? 0;
  const untilLine = name.script?.findLine(outage.untilStep) ?? 0;
  const span = { ...toTemplateValues(outage, name), fromLine, untilLine };
  const what =
    shortage === null
      ? fillTemplate(past.noLeader, span)
      : fillTemplate(past.noMajority, { ...span, ...shortage, voters: past.voters[shortage.half ?? 'all'] });

  if (name.script !== undefined) {
    // A line may hold several steps, so an outage can begin and end in it.
    if (fromLine === untilLine) return [];
    const end = fillTemplate(past.byActions, { actions: quoteAll([name.script.getText(untilLine)], context) });
    if (outage.fromStep === 0) return [what, fillTemplate(past.ended, { end })];
    return [
      what,
      fillTemplate(past.beganAndEnded, { actions: quoteAll([name.script.getText(fromLine)], context), end }),
    ];
  }
  if (endedWith.length === 0 && leader === null) return [what];

  const end =
    endedWith.length > 0
      ? fillTemplate(past.byActions, { actions: quoteActions(endedWith, context) })
      : fillTemplate(past.byLeader, { server: context.name(leader ?? 0) });
  if (beganWith.length === 0) return [what, fillTemplate(past.ended, { end })];
  return [what, fillTemplate(past.beganAndEnded, { actions: quoteActions(beganWith, context), end })];
}

import type { ClusterAction } from '../../engine/cluster/types.ts';
import { majorityOf, type ServerId } from '../../raft/configuration.ts';
import { type CommitPoint, isCoveredByCommitPoint } from '../../run/timeline/commitments.ts';
import { filterUnmetConditions, type WhyNotCondition } from '../../run/why-not/condition.ts';
import { listBlockingFaults, listDecisiveConditions } from '../../run/why-not/display.ts';
import type { PredictedOutcome, WhyNotForecast } from '../../run/why-not/forecast.ts';
import type { InstabilityCause } from '../../run/why-not/instability-causes.ts';
import type { ServerPair } from '../../run/why-not/run-observation.ts';
import type {
  LeadershipStatus,
  StallCause,
  UnavailableVoters,
  VoterUnavailableReason,
} from '../../run/why-not/stall.ts';
import type { WhyNotAnswer } from '../../run/why-not/why-not.ts';
import { fillTemplate, fillTemplateUnchecked } from '../text.ts';
import { describeUserAction } from './actions.ts';
import { type EventTextContext, formatHostList, formatListWithAnd } from './event-context.ts';
import { formatDurationMs, formatDurationRange, toTemplateValues } from './template-values.ts';
import { describeConditionClaim, describeWhyNotSubject } from './why-not.ts';

type FormatContext = Pick<EventTextContext, 'name' | 'texts'>;

const STOPPED: readonly VoterUnavailableReason[] = ['crashed', 'frozen', 'neverStarted', 'hanging', 'emptied'];

/** The findings for a "why not?" question, and the leader at the moment that it asks about. */
export interface WhyNotFinding extends WhyNotAnswer {
  readonly outlook: Pick<WhyNotForecast, 'waiting' | 'causes' | 'lasting' | 'isPrevented'>;
  readonly leader: ServerId | null;
  /** What is actually committed at that moment, whether or not any server knows it. */
  readonly committed: CommitPoint | null;
}

/**
 * Builds the full answer: what has not happened, why, and what happens next. A leader without a majority does not
 * count.
 */
export function describeWhyNotAnswer(finding: WhyNotFinding, context: FormatContext): string {
  const { question, happened, outlook } = finding;
  const { waiting, causes, lasting, isPrevented } = outlook;
  if (happened && question.kind !== 'anyLeader') return describeWhyNotSubject(question, true, context);
  const why = causes.map((cause) => causeText(cause, context));
  const sentences = buildOpeningSentences(finding, context);
  if (isPrevented) sentences.push(context.texts.whyNotTexts.futures.prevented);
  if (waiting === null) sentences.push(...(why.length === 0 ? [lastingText(lasting, context)] : why));
  else if (waiting.leads === 'now')
    sentences.push(...leaderTexts(waiting, finding, context), ...why, endText(waiting, context));
  else sentences.push(...why, ...futureTexts(waiting, finding, context));
  return sentences.filter((sentence) => sentence !== '').join(context.texts.betweenSentences);
}

function buildOpeningSentences(finding: WhyNotFinding, context: FormatContext): string[] {
  const { question, happened, conditions, leader, outlook } = finding;
  const { leadsAlone, leadsAloneNow, leadsBriefly, committedUnknown } = context.texts.whyNotTexts;
  const { waiting, isPrevented } = outlook;
  if (happened) {
    const isHopeless = waiting === null && !isPrevented;
    if (waiting?.leads === 'now' || (waiting === null && isPrevented)) return [];
    // A leader that a removed server is about to depose may still get responses until then.
    const isDeposed = waiting?.leads === undefined && outlook.causes.some(({ key }) => key === 'removed');
    return [
      fillTemplate(isHopeless ? leadsAlone : isDeposed ? leadsBriefly : leadsAloneNow, {
        server: context.name(leader ?? 0),
      }),
    ];
  }
  if (isUnknownCommit(finding))
    return [fillTemplateUnchecked(committedUnknown, toTemplateValues(question, context.name))];
  const stopped = conditions.find(({ claim, holds }) => claim.key === 'running' && !holds);
  const mentionsStoppedServer = question.kind === 'lead' && waiting !== null && stopped !== undefined;
  return [
    describeWhyNotSubject(question, false, context),
    ...(mentionsStoppedServer ? [describeConditionClaim(stopped.claim, false, context)] : []),
    ...describeMainReasons(finding, context),
  ];
}

/** Describes what decides the matter, which would otherwise be buried in the list of conditions. */
function describeMainReasons({ question, conditions, outlook }: WhyNotFinding, context: FormatContext): string[] {
  const { waiting, causes } = outlook;
  if (question.kind === 'anyLeader' || waiting === null) return [];
  const failsUnexplained = (waiting.outcome ?? 'ok') !== 'ok' && causes.length === 0;
  const reasons = [...listDecisiveConditions(conditions), ...(failsUnexplained ? listBlockingFaults(conditions) : [])];
  const { cannotWin } = context.texts.whyNotTexts;
  const sentences = reasons.flatMap(({ claim }) => [
    ...(claim.key === 'upToDate' ? [fillTemplate(cannotWin, { server: context.name(claim.candidate) })] : []),
    describeConditionClaim(claim, false, context),
  ]);
  return [...new Set(sentences)];
}

function isUnknownCommit({ question, committed }: WhyNotFinding): boolean {
  return question.kind === 'commit' && isCoveredByCommitPoint(committed, question.index, question.term);
}

/** Names the established leader, and says what that means for a server that is not leader. */
function leaderTexts(
  waiting: PredictedOutcome,
  { question, conditions }: WhyNotFinding,
  context: FormatContext,
): string[] {
  const { futures } = context.texts.whyNotTexts;
  const leader = context.name(waiting.server ?? 0);
  const isHeld = question.kind === 'lead' && waiting.isHeard === true && conditions.slice(0, 2).every((c) => c.holds);
  return [
    fillTemplate(futures.leads, { server: leader }),
    isHeld ? fillTemplate(futures.hearsLeader, { leader, server: context.name(question.server) }) : '',
  ];
}

function endText(
  { server, untilUs, leftAtIndex, successor }: PredictedOutcome,
  { name, texts }: FormatContext,
): string {
  if (untilUs === undefined) return '';
  const { futures } = texts.whyNotTexts;
  const values = { server: name(server ?? 0), time: formatDurationMs(untilUs) };
  if (leftAtIndex === undefined) return fillTemplate(futures.leadsUntil, values);
  const leaves = fillTemplate(futures.leaves, { ...values, index: leftAtIndex });
  if (successor === undefined) return leaves;
  const next = { server: name(successor.server), time: formatDurationMs(successor.atUs) };
  return leaves + texts.betweenSentences + fillTemplate(futures.successor, next);
}

/** Describes what will happen without intervention, and when. */
function futureTexts(waiting: PredictedOutcome, finding: WhyNotFinding, context: FormatContext): string[] {
  const { question } = finding;
  const { futures } = context.texts.whyNotTexts;
  const given = waiting.isPlanned ? futures.planned : futures.unplanned;
  const values = { given, server: context.name(waiting.server ?? 0), time: formatDurationMs(waiting.atUs) };
  switch (question.kind) {
    case 'commit':
    case 'store':
    case 'apply':
      return [fillTemplate(futures[isUnknownCommit(finding) ? 'commitKnown' : question.kind], values)];
    case 'answer':
      return [fillTemplate(futures[waiting.outcome ?? 'ok'], { ...values, client: context.name(question.client) })];
    default:
      return [
        fillTemplate(waiting.leads === 'later' ? futures.followedLater : futures.leader, values),
        waiting.comesAfterOthers === true ? futures.othersBefore : '',
        endText(waiting, context),
      ];
  }
}

/** Describes the first unmet condition and its root cause. */
function lastingText(lasting: readonly WhyNotCondition[], context: FormatContext): string {
  const [first] = lasting;
  if (first === undefined) return '';
  let last = first;
  for (
    let inner = filterUnmetConditions(last.parts)[0];
    inner !== undefined;
    inner = filterUnmetConditions(inner.parts)[0]
  )
    last = inner;
  const reported = [first, ...(last === first ? [] : [last])];
  return reported
    .map(({ claim, holds }) => describeConditionClaim(claim, holds, context))
    .join(context.texts.betweenSentences);
}

/** Describes which servers lead and whether they can make progress. */
export function describeLeadership({ leaders, candidates, cause }: LeadershipStatus, context: FormatContext): string {
  const { whyNotTexts: labels, narration, betweenSentences } = context.texts;
  const sentences = leaders.map(({ server, term, answers, state }) =>
    fillTemplate(labels.leaders[state], {
      server: context.name(server),
      term,
      answers: formatHostList(answers, context),
    }),
  );
  if (leaders.length === 0) sentences.push(labels.notHappened.anyLeader);
  // If there are leaders, omit causes about connectivity: their sentences already say which servers they reach.
  if (cause !== null && (leaders.length === 0 || cause.key === 'tooFewRun')) sentences.push(causeText(cause, context));
  else if (candidates.length > 0) sentences.push(narration.candidates(candidates.map(context.name)));
  return sentences.join(betweenSentences);
}

function causeText(cause: InstabilityCause, context: FormatContext): string {
  const { whyNotTexts, betweenSentences } = context.texts;
  const text = describeCause(cause, context);
  if (!('joint' in cause)) return text;
  const halves = { old: formatHostList(cause.joint.old, context), voters: formatHostList(cause.joint.voters, context) };
  return fillTemplate(whyNotTexts.causes.joint, halves) + betweenSentences + text;
}

function describeCause(cause: InstabilityCause, context: FormatContext): string {
  const { causes } = context.texts.whyNotTexts;
  const names = (ids: readonly ServerId[]): string => formatHostList(ids, context);
  switch (cause.key) {
    case 'tooFewRun': {
      const { half, voters } = cause;
      const values = { needed: majorityOf(voters.length), all: voters.length, voters: names(voters) };
      const template = half === null ? causes.tooFewRun : half === 'new' ? causes.tooFewNew : causes.tooFewOld;
      return [fillTemplateUnchecked(template, values), ...describeUnavailable(cause, context)].join(
        context.texts.betweenSentences,
      );
    }
    case 'split': {
      const sentences = cause.reach.flatMap(({ server: id, others, unheard }) => {
        const values = { server: context.name(id), others: names(others), unheard: names(unheard) };
        const oneWay =
          unheard.length === 0 ? [] : [fillTemplate(causes.reachesOneWay, { ...values, count: unheard.length })];
        if (others.length > 0) return [fillTemplate(causes.reaches, values), ...oneWay];
        return oneWay.length > 0 ? oneWay : [fillTemplate(causes.reachesNobody, values)];
      });
      return [causes.split, ...describeUnavailable(cause, context), ...sentences].join(context.texts.betweenSentences);
    }
    case 'outdated': {
      const { able, newer } = cause;
      const values = { able: names(able), count: able.length, newer: names(newer), others: newer.length };
      return fillTemplate(causes.outdated, values);
    }
    case 'heldBack': {
      const { leader, hears, answers } = cause;
      const values = {
        leader: context.name(leader),
        hears: names(hears),
        count: hears.length,
        answers: names(answers),
      };
      return answers.length === 0 ? fillTemplate(causes.heldBackAlone, values) : fillTemplate(causes.heldBack, values);
    }
    case 'leaderHangs':
      return fillTemplate(causes.leaderHangs, { leader: context.name(cause.leader) });
    case 'timersStopped':
    case 'fastClocks':
      return fillTemplate(causes[cause.key], { names: names(cause.servers), count: cause.servers.length });
    default:
      return describeDynamicCause(cause, context);
  }
}

function describeUnavailable(voters: UnavailableVoters, context: FormatContext): string[] {
  return STOPPED.filter((state) => voters[state].length > 0).map((state) =>
    fillTemplate(context.texts.whyNotTexts.causes[state], {
      names: formatHostList(voters[state], context),
      count: voters[state].length,
    }),
  );
}

const PPM_PER_PERCENT = 10_000;
/** Above this many links, only their number is given. */
const MAX_NAMED_LINKS = 6;

/** Describes a cause that becomes apparent only by simulating ahead. */
function describeDynamicCause(
  cause: Exclude<InstabilityCause, StallCause | { key: 'fastClocks' }>,
  context: FormatContext,
): string {
  const { name, texts } = context;
  const { causes } = texts.whyNotTexts;
  switch (cause.key) {
    case 'removed': {
      const { server, sinceUs } = cause;
      return fillTemplate(sinceUs === null ? causes.removed : causes.removedAt, {
        server: name(server),
        time: formatDurationMs(sinceUs ?? 0),
      });
    }
    case 'deaf':
      return fillTemplate(causes.deaf, { server: name(cause.server), leaders: formatHostList(cause.leaders, context) });
    case 'flapping': {
      const values = {
        connections: connectionsText(cause.pairs, context),
        every: formatDurationMs(cause.everyUs ?? 0),
      };
      const sentence = fillTemplate(cause.everyUs === null ? causes.flapping : causes.flappingEvery, values);
      return cause.commits
        ? sentence + texts.betweenSentences + fillTemplate(causes.whileWhole, { count: cause.pairs.length })
        : sentence;
    }
    case 'endlessTransfer': {
      const values = { leader: name(cause.leader), to: name(cause.to) };
      const reason = cause.target === 'running' ? [] : [fillTemplate(causes.transferTarget[cause.target], values)];
      return [fillTemplate(causes.endlessTransfer, values), ...reason].join(texts.betweenSentences);
    }
    case 'overload':
      return fillTemplateUnchecked(causes.overload, {
        ...toTemplateValues(cause, name),
        times: Math.round((10 * cause.workUs) / cause.everyUs) / 10,
      });
    case 'cuts':
    case 'alsoCut':
      return fillTemplate(causes[cause.key], {
        connections: connectionsText(cause.pairs, context),
        count: cause.pairs.length,
      });
    case 'loss': {
      const percent = `${cause.lossPpm / PPM_PER_PERCENT} %`;
      const share = cause.isEven ? percent : fillTemplate(causes.upTo, { share: percent });
      if (cause.pairs === null) return fillTemplate(causes.loss, { share });
      return fillTemplate(causes.lossOn, { share, connections: connectionsText(cause.pairs, context) });
    }
    case 'broken': {
      const labels = formatListWithAnd(
        cause.rules.map((rule) => `“${texts.brokenRules[rule]}”`),
        texts,
      );
      return labels === '' ? causes.broken : fillTemplate(causes.brokenRules, { labels });
    }
    case 'customRules':
      return fillTemplate(causes.customRules, { names: formatListWithAnd(cause.rules, texts) });
    case 'slowDisks': {
      const { servers } = cause;
      return fillTemplate(causes.slowDisks, {
        ...toTemplateValues(cause, name),
        names: formatHostList(servers, context),
        count: servers.length,
      });
    }
    case 'evenTimeouts':
      return fillTemplate(causes.evenTimeouts, { range: formatDurationRange(cause) });
    default:
      return fillTemplateUnchecked(causes[cause.key], toTemplateValues(cause, name));
  }
}

function connectionsText(pairs: readonly ServerPair[], { name, texts }: FormatContext): string {
  const { causes } = texts.whyNotTexts;
  if (pairs.length > MAX_NAMED_LINKS) return fillTemplate(causes.manyConnections, { count: pairs.length });
  const named = pairs.map(([a, b]) => ({ one: name(a), other: name(b) }));
  const [first] = named;
  if (first !== undefined && named.length === 1) return fillTemplate(causes.oneConnection, first);
  const all = named.map((pair) => fillTemplate(causes.pair, pair));
  return fillTemplate(causes.connections, { pairs: formatListWithAnd(all, texts) });
}

/** Returns the button label of a repair. Healing both directions of a link counts as one repair. */
export function getRepairLabel(actions: readonly ClusterAction[], context: FormatContext): string {
  const labels = actions.flatMap((action, index) => {
    const before = actions[index - 1];
    const after = actions[index + 1];
    if (isReverseHeal(action, before)) return [];
    return isReverseHeal(action, after) ? [connectionText(action, context)] : [getActionLabel(action, context)];
  });
  return [...new Set(labels)].join(context.texts.betweenNames);
}

function isReverseHeal(action: ClusterAction, other: ClusterAction | undefined): boolean {
  return action.do === 'heal' && other?.do === 'heal' && action.from === other.to && action.to === other.from;
}

function connectionText(action: ClusterAction, { name, texts }: FormatContext): string {
  if (action.do !== 'heal') return '';
  return fillTemplate(texts.whyNotTexts.repairs.healBoth, { from: name(action.from), to: name(action.to) });
}

function getActionLabel(action: ClusterAction, { name, texts }: FormatContext): string {
  const { repairs } = texts.whyNotTexts;
  switch (action.do) {
    case 'restart':
    case 'resume':
    case 'unfreezeTimer':
    case 'setDisk':
    case 'crash':
      return fillTemplate(repairs[action.do], { server: name(action.server) });
    case 'setSwitches': {
      const which = 'preVote' in action.switches ? 'PreVote' : 'CheckQuorum';
      return fillTemplate(repairs.setSwitches, { server: name(action.server), name: which });
    }
    case 'setLink':
      return repairs.setLink;
    case 'heal':
      return fillTemplate(repairs.heal, { from: name(action.from), to: name(action.to) });
    case 'tell': {
      const { order } = action;
      if ('operation' in order) return repairs.command;
      const isRemoval = order.type === 'ChangeConfiguration' && order.change.kind === 'removeServer';
      if (isRemoval) return fillTemplate(repairs.removeServer, { server: name(order.change.server) });
      return describeUserAction(action, name, texts);
    }
    default:
      return describeUserAction(action, name, texts);
  }
}

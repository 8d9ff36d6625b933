import { describeCondition } from '#languages/driver/describe/why-not.ts';
import type { WhyNotCondition } from '#languages/driver/model/preconditions/condition.ts';
import { formatHostList } from '#texts/describe/events/event-context.ts';
import { getTallyValues } from '#texts/describe/tally.ts';
import { formatDurationMs, toTemplateValues } from '#texts/describe/template-values.ts';
import { fillTemplate, fillTemplateUnchecked } from '#texts/template.ts';
import type { WhyNotFinding } from '../model/finding.ts';
import type { Obstacle } from '../model/obstacle.ts';
import type { MissingQuorum } from '../model/quorum.ts';
import type { WhyNotTextContext } from '../texts/index.ts';

/** Says in one sentence which rule holds things up, and with which values. */
export function describeObstacle(obstacle: Obstacle, finding: WhyNotFinding, context: WhyNotTextContext): string {
  if (obstacle.kind === 'quorum') return describeQuorum(obstacle.quorum, finding, context);
  if (obstacle.kind === 'leaderDisk') return describeLeaderDisk(obstacle.server, finding, context);

  const { rules } = context.texts.whyAnswers;
  if (obstacle.kind === 'committedRival') {
    const { index, term } = obstacle.rival;
    return fillTemplate(rules.committedRival, { index, term });
  }
  if (obstacle.kind === 'nonMember') return fillTemplate(rules.nonMember, { server: context.name(obstacle.server) });
  if (obstacle.kind === 'stoppedHolders') {
    const { holders } = obstacle;
    return fillTemplate(rules.stoppedHolders, { names: formatHostList(holders, context), count: holders.length });
  }

  const { condition } = obstacle;
  const rule = chooseRule(condition, finding, context);
  if (rule === null) return describeCondition(condition, context);
  return fillTemplateUnchecked(rule, toTemplateValues(condition.claim, context.name));
}

function describeQuorum(
  missing: MissingQuorum,
  { question, isCommitted }: WhyNotFinding,
  context: WhyNotTextContext,
): string {
  const { tally, index = 0, absences } = missing;
  const { quorum } = context.texts.whyAnswers;
  const server = context.name(tally.server);

  const share = fillTemplateUnchecked(
    tally.halves.length > 1 ? quorum.jointShare : quorum.share,
    getTallyValues(tally),
  );
  const clauses = absences.map(({ reason, servers }) =>
    fillTemplate(quorum.absences[reason], { names: formatHostList(servers, context), count: servers.length, server }),
  );

  const isForLaterEntry = 'index' in question && index > question.index;
  // The copies of a committed entry exist, and the leader lacks only the replies.
  const need = isCommitted && tally.of === 'copies' ? quorum.knownCopies : quorum[tally.of];
  return fillTemplate(isForLaterEntry ? quorum.laterCopies : need, {
    server,
    index,
    share,
    absences: clauses.join(quorum.betweenAbsences),
  });
}

function describeLeaderDisk(id: number, { outlook }: WhyNotFinding, { name, texts }: WhyNotTextContext): string {
  const { rules } = texts.whyAnswers;
  const server = name(id);
  const silentSinceUs = outlook?.leaderSilentSinceUs ?? null;
  if (silentSinceUs === null) return fillTemplate(rules.leaderDisk, { server });
  return fillTemplate(rules.silentLeaderDisk, { server, time: formatDurationMs(silentSinceUs) });
}

/** Returns null where the condition's own sentence says enough. */
function chooseRule({ claim }: WhyNotCondition, finding: WhyNotFinding, { texts }: WhyNotTextContext): string | null {
  const { rules } = texts.whyAnswers;
  const { question, facts, command } = finding;

  switch (claim.key) {
    case 'timerOut':
      if (claim.isLast === true) return null;
      if (claim.dueAtUs === null) return rules.timerStopped;
      if (claim.isOverdue === true) return rules.timerOverdue;
      if (facts.leaders.some(({ state }) => state === 'followed')) return rules.timerReset;
      if (question.kind === 'commit') return rules.noLeader;
      return 'index' in question || question.kind === 'answer' ? rules.leaderFirst : rules.timerRuns;
    case 'running':
      if (
        question.kind === 'apply' &&
        question.server === claim.server &&
        facts.unavailable.crashed.includes(claim.server)
      )
        return rules.appliesAgain;
      if (question.kind !== 'answer' && command === undefined) return null;
      if (claim.state === 'paused') return rules.askedFrozen;
      return finding.conditions.some(isLastAttempt) ? rules.askedCrashedOnce : rules.askedCrashed;
    case 'upToDate':
      return claim.candidateLastIndex === 0 ? rules.emptyLog : rules.upToDate;
    case 'voteFree':
    case 'holdsEntry':
    case 'ownTermEntry':
    case 'termCommitted':
    case 'told':
      return rules[claim.key];
    default:
      return null;
  }
}

function isLastAttempt({ claim }: WhyNotCondition): boolean {
  return claim.key === 'asked' && claim.state === 'never';
}

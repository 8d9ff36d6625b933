import type { WhyNotQuestion } from '#analysis/preconditions/question.ts';
import type { World } from '#engine/cluster/types.ts';
import type { Server } from '#raft/server.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { en } from '../../../english.ts';
import { anyOf, patternOf } from '../../../text-patterns.ts';
import { ANSWER_FACTS, checkAnswer } from '../../../texts/describe/truth/answers/check-answer.ts';
import { OBSTACLE_FACTS } from '../../../texts/describe/truth/answers/obstacle-facts.ts';
import {
  checkFacts,
  fact,
  type MessageFact,
  mergeChecks,
  splitStatements,
} from '../../../texts/describe/truth/facts.ts';
import { Moment } from '../../../texts/describe/truth/moment.ts';
import { listPairs, PRESENT_FACTS, readConnectionCount } from '../../../texts/describe/truth/present-facts.ts';
import type { Values } from '../../../texts/describe/truth/reading.ts';
import { parseHosts } from '../../../texts/describe/truth/reading.ts';
import {
  electionTimeoutsToUs,
  getMomentAfterActions,
  getMomentAtStep,
  isMajorityOfVoters,
  type ObservedLeaderPeriod,
  type ObservedRunContinuation,
  observeRunContinuation,
  probeForNewCommits,
  type RunMoment,
} from './observed.ts';

const { futures, causes, factors, trials } = en.outages;
const { ledUntil } = en.outages.facts;
const { past, help } = en.whyAnswers;

type OutcomeFinder = (forUs: number) => { readonly atUs: number; readonly outcome: string } | null;

/** The observed facts about a moment and the 20 election timeouts after it, against which an answer is checked. */
export class AnswerGroundTruth {
  readonly timeline: Timeline;
  readonly question: WhyNotQuestion;
  readonly answer: string;
  readonly happensAt: OutcomeFinder;
  readonly now: RunMoment;
  readonly forUs: number;
  readonly seen: ObservedRunContinuation;
  readonly commits: ReturnType<typeof probeForNewCommits>;
  /**
   * The moment that the stated causes refer to: without further faults or repairs.
   */
  readonly lasting: RunMoment;
  readonly ahead: ObservedRunContinuation;
  readonly isLossy: boolean;

  constructor(timeline: Timeline, question: WhyNotQuestion, answer: string, happensAt: OutcomeFinder) {
    this.timeline = timeline;
    this.question = question;
    this.answer = answer;
    this.happensAt = happensAt;
    this.now = getMomentAtStep(timeline);
    this.forUs = electionTimeoutsToUs(this.now, 20);
    this.seen = observeRunContinuation(this.now, this.forUs);
    this.commits = probeForNewCommits(this.now, this.forUs);
    const isFlapping = [...this.seen.changes.values()].some(({ size }) => size > 2);
    this.lasting = isFlapping ? this.now : getMomentAfterActions(timeline, []);
    this.ahead = observeRunContinuation(this.lasting, this.forUs);
    this.isLossy = this.now.world.links.some(({ lossPpm }) => lossPpm > 0);
  }

  link(from: number, to: number): World['links'][number] | undefined {
    const { links, hosts } = this.lasting.world;
    return links[(from - 1) * hosts.length + to - 1];
  }

  /** Whether the link works at least some of the time. */
  reaches(from: number, to: number): boolean {
    const changes = this.ahead.changes.get(`${Math.min(from, to)}–${Math.max(from, to)}`)?.size ?? 0;
    return from !== to && (this.link(from, to)?.cut === false || changes > 2);
  }

  /** Returns this server's periods as leader. `untilUs` extends the observation to a time that may be far ahead. */
  listLeaderPeriods(id: number, untilUs = 0): ObservedLeaderPeriod[] {
    const forUs = untilUs - this.now.world.nowUs + this.forUs;
    const { leaderPeriods } = untilUs === 0 ? this.seen : observeRunContinuation(this.now, forUs);
    return leaderPeriods.filter(({ server }) => server.id === id);
  }

  electsBefore(atUs: number): boolean {
    const { nowUs } = this.now.world;
    return observeRunContinuation(this.now, atUs - nowUs).leaderPeriods.some(
      ({ fromUs }) => fromUs > nowUs && fromUs < atUs,
    );
  }

  /** The premise that nobody intervenes is correct only if the scenario has no actions before `atUs` either. */
  isPremiseTrue(premise: string, atUs: number): boolean {
    const { actions } = observeRunContinuation(this.now, atUs - this.now.world.nowUs);
    return premise !== futures.unplanned || actions.every((action) => action.atUs >= atUs);
  }
}

const isFollowed = ({ server, followers }: ObservedLeaderPeriod) => isMajorityOfVoters(server, followers);

const happens =
  (outcome: string) =>
  (truth: AnswerGroundTruth, { time }: { readonly time: number }, { given }: { readonly given: string }): boolean => {
    const found = truth.happensAt(time - truth.now.world.nowUs);
    return found?.atUs === time && found.outcome === outcome && truth.isPremiseTrue(given, time);
  };

/** If a leadership ends soon, the answer must say so, unless a scenario action ends it. */
function isEndMentioned(truth: AnswerGroundTruth, { untilUs, isEndedByAction, server }: ObservedLeaderPeriod): boolean {
  return (
    untilUs > truth.now.world.nowUs + truth.forUs ||
    isEndedByAction ||
    [futures.leadsUntil, futures.leaves].some((message) =>
      patternOf(message, { server: `S${server.id}` }).test(truth.answer),
    )
  );
}

function deposes(truth: AnswerGroundTruth, id: number, isApart: (leader: Server) => boolean): boolean {
  return (
    truth.ahead.leaderPeriods.filter(({ server, deposedBy }) => deposedBy.includes(id) && isApart(server)).length >= 2
  );
}

const isOutside = (id: number) => (leader: Server) => !JSON.stringify(leader.configuration).includes(String(id));

function flaps(truth: AnswerGroundTruth, connections: string, everyUs?: number): boolean {
  const flapping = [...truth.ahead.changes].filter(([, times]) => times.size > 2);
  const isEvery = flapping.every(([, times]) =>
    [...times].every((atUs, index, all) => index === 0 || atUs - (all[index - 1] ?? 0) === everyUs),
  );
  const names = flapping.map(([pair]) => pair).sort();
  const count = readConnectionCount(connections);
  const named = listPairs(connections).map(({ one, other }) => `${one}–${other}`);
  const areNamed = count === undefined ? names.join() === named.join() : names.length === count;
  return areNamed && (everyUs === undefined || isEvery);
}

/** Returns the event that ended a server's last leadership, if that was of this term and ended at this time. */
function findEnd({ timeline }: AnswerGroundTruth, { server: id, term, atUs }: Values<typeof ledUntil.crash>) {
  const led = timeline.laneChanges.findLast(
    ({ address, role, state }) => address === id && role === 'leader' && state !== 'down',
  );
  const end = timeline.laneChanges.find(({ address, step }) => address === id && step > (led?.step ?? Infinity));
  return led?.term === term && end?.atUs === atUs ? end : undefined;
}

/** In the middle of the named time, no leader reached a majority that was still in its term. */
function wasOutage({ timeline }: AnswerGroundTruth, { fromUs, untilUs }: Values<typeof past.noLeader>): boolean {
  const then = new Moment({
    spec: timeline.spec,
    world: timeline.worldAt(timeline.index.stepAt((fromUs + untilUs) / 2)),
  });
  return then.servers.every((server) => {
    const loyal = then.listAnswering(server.id).filter((id) => then.termOf(id) <= server.currentTerm);
    return server.role !== 'leader' || !then.works(server.id) || !isMajorityOfVoters(server, [server.id, ...loyal]);
  });
}

function hasSetting({ now: { spec } }: AnswerGroundTruth, name: string, value: string): boolean {
  const { lowUs, highUs } = spec.electionTimeout;
  const settings = {
    ...spec.raft,
    heartbeatMs: spec.heartbeatUs / 1000,
    clientTimeoutMs: spec.clientTimeoutUs / 1000,
    electionTimeoutMs: `${lowUs / 1000}–${highUs / 1000}`,
    timeoutStepMs: (spec.timeoutStepUs ?? 0) / 1000,
    commandWorkMs: (spec.work?.commandUs ?? 0) / 1000,
    entryWorkMs: (spec.work?.entryUs ?? 0) / 1000,
  };
  return Object.entries(settings).some(([setting, actual]) => setting === name && `${actual}` === value);
}

function becomesLeader(truth: AnswerGroundTruth, { server, time }: Values<typeof futures.successor>): boolean {
  return (
    truth.electsBefore(time) === truth.answer.includes(futures.othersBefore) &&
    truth
      .listLeaderPeriods(server, time)
      .some((period) => period.fromUs === time && isFollowed(period) && isEndMentioned(truth, period))
  );
}

/** These report a trial run, or what it has confirmed. The judge tries each repair in a run of its own. */
const TRIAL_REPORTS = [
  ...[futures.never, futures.failures, futures.depositions, futures.alsoDepositions, futures.chance],
  ...[trials.goal, trials.service, trials.earlier, help.repairs, help.plan, causes.hopeless, causes.unexplained],
  ...[factors.scriptedTimeouts, factors.recurring, factors.clientTarget, factors.noWrites],
];

/** What answers say about the future, the past, or what goes on. */
const FORECAST_FACTS: readonly MessageFact<AnswerGroundTruth>[] = [
  fact(futures.prevented, (truth) => {
    if (observeRunContinuation(truth.now, 60_000_000).actions.length === 0) return false;
    if (truth.question.kind !== 'anyLeader') return truth.happensAt(truth.forUs) === null;
    // Commands change which messages are lost, so on a lossy network a probe may be luckier than the run.
    return truth.isLossy || truth.commits.length === 0;
  }),
  fact([futures.leader, futures.successor], becomesLeader),
  fact([futures.leader, futures.followedLater], (truth, { time }, { given }) => truth.isPremiseTrue(given, time)),
  fact(futures.followedLater, ({ now }, { server, time }) =>
    observeRunContinuation(now, time - now.world.nowUs).leaderPeriods.some(
      (period) => period.server.id === server && isFollowed(period),
    ),
  ),
  fact(futures.othersBefore, ({ answer }) =>
    anyOf(futures.leader, futures.successor, futures.followedLater).test(answer),
  ),
  fact([futures.leadsUntil, futures.leaves], (truth, { server, time }) =>
    truth.listLeaderPeriods(server, time).some(({ untilUs }) => untilUs === time),
  ),
  fact([futures.commit, futures.commitKnown], happens('committed')),
  fact(futures.ok, happens('ok')),
  fact(futures.failed, happens('failed')),
  fact(futures.unknown, happens('unknown')),

  fact([causes.removed, causes.removedAt], (truth, { server }) => deposes(truth, server, isOutside(server))),
  fact(causes.removedAt, ({ timeline }, { server, time }) =>
    timeline.appliedActions.some(
      ({ action, step }) =>
        JSON.stringify(action).includes(`"removeServer","server":${server}`) && timeline.index.atUs(step) === time,
    ),
  ),
  fact([ledUntil.action, ledUntil.itself], (truth, values) => findEnd(truth, values) !== undefined),
  fact(ledUntil.crash, (truth, values) => findEnd(truth, values)?.state === 'down'),
  fact(ledUntil.newerTerm, (truth, values) => findEnd(truth, values)?.term === values.newTerm),
  fact([past.noMajority, past.noLeader], wasOutage),
  fact([past.beganAndEnded, past.ended], ({ answer }) => anyOf(past.noMajority, past.noLeader).test(answer)),
  fact(causes.deaf, (truth, { server }, { leaders }) =>
    deposes(truth, server, (leader) => parseHosts(leaders).includes(leader.id) && !truth.reaches(leader.id, server)),
  ),
  fact(causes.flapping, (truth, _, { connections }) => flaps(truth, connections)),
  fact(causes.flappingEvery, (truth, { every }, { connections }) => flaps(truth, connections, every)),
  fact(factors.setting, (truth, _, { name, value }) => hasSetting(truth, name, value)),
  fact(TRIAL_REPORTS, () => true),
];

/**
 * Returns the false sentences of an answer. In answers about an entry or a client, sentences about individual
 * conditions are skipped; `npm run more -- why-not` checks those.
 */
export function findFalseSentences(answer: string, evidence: AnswerGroundTruth): string[] {
  const { now, question } = evidence;
  const isAllJudged = question.kind === 'anyLeader';
  return splitStatements(answer, [...ANSWER_FACTS, ...FORECAST_FACTS]).filter((statement) => {
    const present = isAllJudged
      ? checkAnswer([statement], now, question)
      : checkFacts(statement, new Moment(now), [...PRESENT_FACTS, ...OBSTACLE_FACTS]);
    const { checked, wrong } = mergeChecks([present, checkFacts(statement, evidence, FORECAST_FACTS)]);
    return wrong.length > 0 || (isAllJudged && checked === 0);
  });
}

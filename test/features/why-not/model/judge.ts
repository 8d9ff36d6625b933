import type { WhyNotQuestion } from '#analysis/preconditions/question.ts';
import { runToCompletion } from '#base/job.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import type { ClusterAction, ClusterRun, World } from '#engine/cluster/types.ts';
import { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { describeWhyNotDetails } from '#features/why-not/describe/outlook.ts';
import { describeExperiment } from '#features/why-not/describe/repairs.ts';
import { describeWhyNotAnswer } from '#features/why-not/describe/why-answer.ts';
import { getVisibleSubconditions } from '#features/why-not/model/display.ts';
import { diagnoseWhyNotAt } from '#features/why-not/model/finding.ts';
import { WhyNotForecast } from '#features/why-not/model/forecast.ts';
import { describeCondition } from '#languages/driver/describe/why-not.ts';
import type { WhyNotCondition } from '#languages/driver/model/preconditions/condition.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { en as texts } from '../../../english.ts';
import { anyOf } from '../../../text-patterns.ts';
import { withoutViolationFinding } from '../../../texts/describe/truth/answers/obstacle-facts.ts';
import {
  electionTimeoutsToUs,
  getMomentAfterActions,
  getMomentAtStep,
  listRaftServerStates,
  observeRunContinuation,
  probeForNewCommits,
  type RunMoment,
} from './observed.ts';
import { listAllOpenWhyNotQuestions } from './questions.ts';
import { AnswerGroundTruth, findFalseSentences } from './sentences.ts';

/**
 * Checks an answer as a user reads it: each sentence and each suggested repair is compared with what the run then does.
 */

const CONTEXT = { name: formatAddress, texts };
const NAMES_CAUSE = anyOf(
  texts.outages.causes.found,
  texts.whyAnswers.help.repairs,
  texts.outages.causes.unexplained,
  texts.outages.futures.chance,
);
const ANY_LEADER = { kind: 'anyLeader' } as const;

export interface AnswerVerdict {
  readonly answer: string;
  readonly repairs: number;
  /** The errors in the answer. Empty if it is correct. */
  readonly misses: readonly string[];
}

/**
 * Returns the question why there is no leader, plus one about an uncommitted entry and one about a waiting client, if
 * any.
 */
export function pickQuestionsToJudge(timeline: Timeline, seed: number): WhyNotQuestion[] {
  const open = listAllOpenWhyNotQuestions(getMomentAtStep(timeline).world);
  const oneOf = (kind: WhyNotQuestion['kind']): WhyNotQuestion[] => {
    const some = open.filter((question) => question.kind === kind);
    return some.length === 0 ? [] : [new RandomStream(seed, 80).pick(some)];
  };
  return [ANY_LEADER, ...oneOf('commit'), ...oneOf('answer')];
}

/** Returns the answer as the page and the command line word it. Without `isForecast`, only what appears at once. */
export function answerInWords(timeline: Timeline, question: WhyNotQuestion, isForecast = true) {
  const { spec, world } = getMomentAtStep(timeline);
  const outlook = isForecast ? new WhyNotForecast(spec, world, question) : null;
  if (outlook !== null) runToCompletion(outlook.work);
  const finding = { ...diagnoseWhyNotAt(timeline, timeline.steps, question), outlook };
  const sentences = describeWhyNotAnswer(finding, CONTEXT);
  const describe = (condition: WhyNotCondition): string[] => [
    describeCondition(condition, CONTEXT),
    ...getVisibleSubconditions(condition).flatMap(describe),
  ];
  return {
    finding,
    paragraphs: [...sentences, ...describeWhyNotDetails(finding, sentences, CONTEXT)],
    conditions: finding.conditions.flatMap(describe),
    report: describeExperiment(finding, CONTEXT),
  };
}

export function judgeWhyNotAnswer(timeline: Timeline, question: WhyNotQuestion): AnswerVerdict {
  const now = getMomentAtStep(timeline);
  const { finding, paragraphs, report } = answerInWords(timeline, question);
  const answer = paragraphs.map(withoutViolationFinding).join(' ');
  const evidence = new AnswerGroundTruth(timeline, question, answer, (forUs) => whenItHappens(now, question, forUs));
  const repairs = report?.helping ?? [];
  const asked = finding.outlook?.outage === null ? question : ANY_LEADER;
  const bad = repairs.filter(
    ({ actions }) => actions !== null && !repairHelps(getMomentAfterActions(timeline, actions), asked),
  );
  const misses = [
    ...findFalseSentences(answer, evidence),
    ...bad.map(({ text }) => `does not help: ${text}`),
    ...(question.kind === 'anyLeader' ? findOmissions(timeline, evidence, repairs.length) : []),
  ];
  return { answer, repairs: repairs.length, misses };
}

/** Reports what an answer about the cluster should have mentioned. */
function findOmissions(timeline: Timeline, evidence: AnswerGroundTruth, repairs: number): string[] {
  const { answer, seen, commits, forUs, now, isLossy } = evidence;
  const isUnstable =
    commits.length === 0 || seen.leaderPeriods.filter(({ isEndedByAction }) => !isEndedByAction).length > 4;
  const isPlanned = seen.actions.some(({ action }) => action.do !== 'tell');
  if (isUnstable && !NAMES_CAUSE.test(answer) && !isPlanned) return ['no cause is named'];
  if (commits.length > 0 || repairs > 0 || isLossy || isPlanned) return [];
  const isEnough = (actions: readonly ClusterAction[]): boolean => {
    const late = probeForNewCommits(getMomentAfterActions(timeline, actions), forUs);
    return late.filter(({ atUs }) => atUs > now.world.nowUs + forUs / 2).length >= 10;
  };
  return listSingleRepairs(now.world).some(isEnough) ? ['a single repair is enough'] : [];
}

function repairHelps(moment: RunMoment, question: WhyNotQuestion): boolean {
  const forUs = electionTimeoutsToUs(moment, 20);
  if (question.kind !== 'anyLeader') return whenItHappens(moment, question, forUs) !== null;
  // Commands sent immediately can change which servers are electable, so also try sending them only after half the
  // time.
  const commitsLater = () =>
    probeForNewCommits({ ...moment, world: observeRunContinuation(moment, forUs / 2).world }, forUs / 2);
  return probeForNewCommits(moment, forUs).length > 0 || commitsLater().length > 0;
}

/**
 * Returns the time and outcome when the entry is committed or the client stops waiting. Null if that does not happen
 * within `forUs`.
 */
function whenItHappens({ spec, world }: RunMoment, question: WhyNotQuestion, forUs: number) {
  const run = openClusterRun(spec, world);
  while (run.advance(world.nowUs + forUs)) {
    const outcome = outcomeIn(run, question);
    if (outcome !== null) return { atUs: run.nowUs, outcome };
  }
  return null;
}

function outcomeIn(run: ClusterRun, question: WhyNotQuestion): string | null {
  if (question.kind === 'commit') {
    const { index, term } = question;
    const knows = listRaftServerStates(run).some(
      ({ commitIndex, log }) => commitIndex >= index && (log.termAt(index) ?? term) === term,
    );
    return knows ? 'committed' : null;
  }
  if (question.kind !== 'answer' || run.record.address !== question.client) return null;
  const { state } = run.host(question.client);
  if (state.kind !== 'client') return null;
  return state.finished.toArray().find(({ request }) => request === question.request)?.outcome ?? null;
}

/**
 * Lists every single repair: restarting or resuming a server, fixing a disk, or restoring both directions of a link.
 */
function listSingleRepairs({ hosts, links }: World): ClusterAction[][] {
  const repairs: ClusterAction[][] = hosts.flatMap(({ address: server, up, paused, diskSpeed }) => [
    ...(up ? [] : [[{ do: 'restart', server } as const]]),
    ...(paused ? [[{ do: 'resume', server } as const]] : []),
    ...(diskSpeed === null ? [] : [[{ do: 'setDisk', server, speed: null } as const]]),
  ]);
  hosts.forEach(({ address: from }, fromIndex) => {
    hosts.slice(fromIndex + 1).forEach(({ address: to }, rest) => {
      const other = fromIndex + 1 + rest;
      const there = links[fromIndex * hosts.length + other]?.cut === true;
      const back = links[other * hosts.length + fromIndex]?.cut === true;
      if (there || back) {
        repairs.push([
          ...(there ? [{ do: 'heal', from, to } as const] : []),
          ...(back ? [{ do: 'heal', from: to, to: from } as const] : []),
        ]);
      }
    });
  });
  return repairs;
}

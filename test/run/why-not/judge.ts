import { runToCompletion } from '../../../src/base/work.ts';
import { openClusterRun } from '../../../src/engine/cluster/cluster.ts';
import { findCurrentLeader } from '../../../src/engine/cluster/leader.ts';
import { formatAddress } from '../../../src/engine/cluster/names.ts';
import type { ClusterAction, ClusterRun, World } from '../../../src/engine/cluster/types.ts';
import { RandomStream } from '../../../src/engine/safety/swarm/random-stream.ts';
import type { Timeline } from '../../../src/run/timeline/timeline.ts';
import { getRepairsHeadingKey } from '../../../src/run/why-not/display.ts';
import { WhyNotForecast } from '../../../src/run/why-not/forecast.ts';
import { answerWhyNotQuestion, type WhyNotQuestion } from '../../../src/run/why-not/why-not.ts';
import { texts } from '../../../src/texts/en/texts.ts';
import { createTextFormatters } from '../../../src/texts/formatters.ts';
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

const formatter = createTextFormatters(texts);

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
  return [{ kind: 'anyLeader' }, ...oneOf('commit'), ...oneOf('answer')];
}

export function judgeWhyNotAnswer(timeline: Timeline, question: WhyNotQuestion): AnswerVerdict {
  const { spec, world } = getMomentAtStep(timeline);
  const outlook = new WhyNotForecast(spec, world, question);
  runToCompletion(outlook.work);
  const leader = findCurrentLeader(world)?.raft.id ?? null;
  const committed = timeline.commitments.getActualCommitPoint(spec, world);
  const answer = formatter.answerText(
    { ...answerWhyNotQuestion(spec, world, question), outlook, leader, committed },
    formatAddress,
  );
  const evidence = new AnswerGroundTruth(timeline, answer, (forUs) => whenItHappens({ spec, world }, question, forUs));
  const helps = (actions: readonly ClusterAction[]) =>
    repairHelps(getMomentAfterActions(timeline, actions), question, outlook);
  const bad = outlook.repairs.filter(({ actions }) => !helps(actions));
  const misses = [
    ...findFalseSentences(answer, evidence, question.kind === 'anyLeader'),
    ...bad.map(({ actions }) => `does not help: ${formatter.repairText(actions, formatAddress)}`),
    ...findOmissions(timeline, question, outlook, evidence),
  ];
  return { answer, repairs: outlook.repairs.length, misses };
}

/** Checks the advice shown below the answer, and reports anything that the answer should have mentioned. */
function findOmissions(
  timeline: Timeline,
  question: WhyNotQuestion,
  outlook: WhyNotForecast,
  evidence: AnswerGroundTruth,
): string[] {
  const help = getRepairsHeadingKey(outlook);
  const isHopeless = help === 'repairs' || help === 'noRepair';
  const isAboutLeader = question.kind === 'anyLeader';
  const comes = isAboutLeader ? evidence.commits.length > 0 : evidence.happensAt(evidence.forUs) !== null;
  if (isHopeless && comes) return ['waiting helps'];
  if (!isAboutLeader) return [];
  const isUnstable = !comes || evidence.seen.leaderPeriods.filter(({ isEndedByAction }) => !isEndedByAction).length > 4;
  const isPlanned = evidence.seen.actions.some(({ action }) => action.do !== 'tell');
  if (isUnstable && outlook.causes.length === 0 && !isPlanned) return ['no cause is named'];
  if (!isHopeless || outlook.repairs[0]?.size === 1 || evidence.isLossy) return [];
  const { world } = evidence.now;
  const isEnough = (actions: readonly ClusterAction[]): boolean => {
    const late = probeForNewCommits(getMomentAfterActions(timeline, actions), evidence.forUs);
    return late.filter(({ atUs }) => atUs > world.nowUs + evidence.forUs / 2).length >= 10;
  };
  return listSingleRepairs(world).some(isEnough) ? ['a single repair is enough'] : [];
}

function repairHelps(moment: RunMoment, question: WhyNotQuestion, { aim }: WhyNotForecast): boolean {
  const forUs = electionTimeoutsToUs(moment, 20);
  if (question.kind !== 'anyLeader') return whenItHappens(moment, question, forUs) !== null;
  const stays = () =>
    observeRunContinuation(moment, forUs).leaderPeriods.some(
      ({ fromUs, untilUs }) => fromUs <= moment.world.nowUs + forUs / 2 && untilUs === Infinity,
    );
  // Commands sent immediately can change which servers are electable, so also try sending them only after half the
  // time.
  const commitsLater = () =>
    probeForNewCommits({ ...moment, world: observeRunContinuation(moment, forUs / 2).world }, forUs / 2);
  return (probeForNewCommits(moment, forUs).length > 0 || commitsLater().length > 0) && (aim !== 'stays' || stays());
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

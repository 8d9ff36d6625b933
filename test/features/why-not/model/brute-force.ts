import type { WhyNotQuestion } from '#analysis/preconditions/question.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import type { ClusterSpec, World } from '#engine/cluster/types.ts';
import { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { runSwarm } from '#engine/safety/swarm/swarm.ts';
import { answerWhyNotQuestion } from '#features/why-not/model/why-not.ts';
import type { WhyNotCondition } from '#languages/driver/model/preconditions/condition.ts';
import {
  areConditionsFulfillable,
  ConditionFulfiller,
  canOmitCondition,
  listMissingLeafConditions,
} from './condition-fulfiller.ts';
import { getConditionId } from './condition-id.ts';
import { ManuallyDrivenCluster } from './manual-cluster.ts';
import { hasQuestionOutcomeHappened, listAllOpenWhyNotQuestions } from './questions.ts';

/** The result of asking one "why not" question in a random reachable state and testing the answer. */
export interface WhyNotTrial {
  readonly seed: number;
  readonly step: number;
  readonly question: WhyNotQuestion;
  /** Whether, according to the answer, all missing conditions can be fulfilled. */
  readonly inReach: boolean;
  /** Whether the outcome happened once the missing conditions were fulfilled. */
  readonly happened: boolean;
  /**
   * The condition omitted in a second attempt, and whether the outcome happened anyway. Null if no condition can be
   * omitted.
   */
  readonly without: { readonly id: string; readonly happened: boolean } | null;
  readonly missing: readonly string[];
}

/** Returns the state at a random step of the swarm run with this seed. */
export function sampleReachableState(seed: number): { readonly spec: ClusterSpec; readonly world: World } {
  const { spec, faultySteps } = runSwarm(seed);
  const run = openClusterRun(spec);
  const step = new RandomStream(seed, 77).between(Math.floor(faultySteps / 10), faultySteps);
  while (run.step < step && run.advance());
  return { spec, world: run.world() };
}

/**
 * Asks a random question about a random state, with all question kinds equally likely. Null if there is nothing to ask.
 */
export function runWhyNotTrial(seed: number): WhyNotTrial | null {
  const { spec, world } = sampleReachableState(seed);
  const dice = new RandomStream(seed, 78);
  const all = listAllOpenWhyNotQuestions(world);
  if (all.length === 0) return null;
  const kind = dice.pick([...new Set(all.map((question) => question.kind))]);
  const question = dice.pick(all.filter((candidate) => candidate.kind === kind));
  const { conditions } = answerWhyNotQuestion(spec, world, question);
  const leaves = listMissingLeafConditions(conditions);
  const left = leaves.filter(canOmitCondition);
  const without = left.length === 0 ? null : dice.pick(left);
  return {
    seed,
    step: world.step,
    question,
    inReach: leaves.length > 0 && areConditionsFulfillable(conditions),
    happened: happensWhenFulfilled(spec, world, question, conditions, null),
    without:
      without === null
        ? null
        : { id: getConditionId(without), happened: happensWhenFulfilled(spec, world, question, conditions, without) },
    missing: leaves.map(getConditionId),
  };
}

function happensWhenFulfilled(
  spec: ClusterSpec,
  world: World,
  question: WhyNotQuestion,
  conditions: readonly WhyNotCondition[],
  without: WhyNotCondition | null,
): boolean {
  const lab = new ManuallyDrivenCluster(spec, world);
  new ConditionFulfiller(lab, without).fulfillAll(conditions);
  return hasQuestionOutcomeHappened(lab, question);
}

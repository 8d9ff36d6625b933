import { openClusterRun } from '../../../src/engine/cluster/cluster.ts';
import type { ClusterSpec, World } from '../../../src/engine/cluster/types.ts';
import { RandomStream } from '../../../src/engine/safety/swarm/random-stream.ts';
import { runSwarm } from '../../../src/engine/safety/swarm/swarm.ts';
import { getConditionId, type WhyNotCondition } from '../../../src/run/why-not/condition.ts';
import { answerWhyNotQuestion, type WhyNotQuestion } from '../../../src/run/why-not/why-not.ts';
import {
  areConditionsFulfillable,
  ConditionFulfiller,
  canOmitCondition,
  listMissingLeafConditions,
} from './condition-fulfiller.ts';
import { ManuallyDrivenCluster } from './manual-cluster.ts';
import { hasQuestionOutcomeHappened, listAllOpenWhyNotQuestions } from './questions.ts';

/** One question in one random reachable state, answered, and the answer tried out. */
export interface WhyNotTrial {
  readonly seed: number;
  readonly step: number;
  readonly question: WhyNotQuestion;
  /** Whether the answer says that what is missing can be brought about at all. */
  readonly inReach: boolean;
  /** It happened when what the answer says is missing was made true. */
  readonly happened: boolean;
  /** What was left out in a second try, and whether it happened all the same; null where nothing can be left out. */
  readonly without: { readonly id: string; readonly happened: boolean } | null;
  readonly missing: readonly string[];
}

/** A state that a cluster of the swarm was in, some time on its way. */
export function sampleReachableState(seed: number): { readonly spec: ClusterSpec; readonly world: World } {
  const { spec, faultySteps } = runSwarm(seed);
  const run = openClusterRun(spec);
  const step = new RandomStream(seed, 77).between(Math.floor(faultySteps / 10), faultySteps);
  while (run.step < step && run.advance());
  return { spec, world: run.world() };
}

/** Asks a random question of a random state, of a kind that is as likely as any other. Null where there is none. */
export function runWhyNotTrial(seed: number): WhyNotTrial | null {
  const { spec, world } = sampleReachableState(seed);
  const dice = new RandomStream(seed, 78);
  const all = listAllOpenWhyNotQuestions(world);
  if (all.length === 0) return null;
  const kind = dice.pick([...new Set(all.map((question) => question.kind))]);
  const question = dice.pick(all.filter((one) => one.kind === kind));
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

import { hasEntry } from '#analysis/logs/entry-copies.ts';
import type { WhyNotQuestion } from '#analysis/preconditions/question.ts';
import type { PlannedInstruction } from '#analysis/questions/instructions.ts';
import type { Job } from '#base/job.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import { listRaftStates } from '#engine/cluster/hosts.ts';
import type { ClusterAction, World } from '#engine/cluster/types.ts';
import type { ServerId } from '#raft/configuration.ts';
import { ClusterView } from '#timeline/cluster-view.ts';
import { type Intervention, listFaultRepairs } from './factors.ts';
import { createReachTest, MAX_TRIAL_STEPS, TRIAL_STEPS_PER_SLICE } from './future.ts';
import { getWantedCandidate, LONG_WAIT_TIMEOUTS, listActions, listWaits, type Move, toRepairMove } from './moves.ts';
import { findObstacle, type Obstacle } from './obstacle.ts';
import { branchWith, type TrialStartState } from './trial-start.ts';
import { answerWhyNotQuestion } from './why-not.ts';

/** The most clicks that a plan may take. */
const MAX_MOVES = 8;
/** The events that one search may simulate. Opening a run costs about as much as `EVENTS_PER_MOVE` of them. */
const SEARCH_BUDGET = 500_000;
const EVENTS_PER_MOVE = 30;

/** A state, and the time at which the user acts in it. That can be later than its last event. */
export interface PlanStart extends TrialStartState {
  readonly atUs: number;
}

export type PlanStep =
  | (Exclude<Move, { kind: 'wait' }> & { readonly atUs: number })
  | { readonly kind: 'line'; readonly instruction: PlannedInstruction }
  /** `caughtUp` is the server in question, if it receives entries meanwhile. */
  | { readonly kind: 'wait'; readonly untilUs: number; readonly caughtUp: ServerId | null };

interface Node extends PlanStart {
  readonly moves: readonly Move[];
  readonly steps: readonly PlanStep[];
  readonly isReached: boolean;
}

/** Searches, breadth first, for the fewest clicks after which the event in question happens in a trial run. */
export class Planner {
  private readonly root: Node;
  private readonly question: WhyNotQuestion;
  private readonly repairs: readonly Intervention[];
  private events = 0;

  constructor(start: PlanStart, question: WhyNotQuestion) {
    this.root = { ...start, moves: [], steps: [], isReached: false };
    this.question = question;
    this.repairs = listFaultRepairs(start);
  }

  /** Returns the steps in order, or null if no trial run has reached the goal. */
  *findPlan(): Job<readonly PlanStep[] | null> {
    let best = yield* this.search(this.root, MAX_MOVES);

    // Leave out each repair that the goal does not need.
    for (const repair of this.repairs.toReversed()) {
      const first = best?.moves[0];
      if (best === null || first?.kind !== 'repair' || first.repairs.length === 1) break;
      const fewer = yield* this.take(this.root, toRepairMove(first.repairs.filter((other) => other !== repair)));
      best = (yield* this.search(fewer, best.moves.length)) ?? best;
    }
    return best === null ? null : joinWaits(best.steps);
  }

  /** Whether the goal can be reached within `maxMoves` clicks, if the first takes these actions. */
  *canBeginWith(actions: readonly ClusterAction[], maxMoves: number): Job<boolean> {
    const first = yield* this.take(this.root, { kind: 'other', actions });
    return (yield* this.search(first, maxMoves)) !== null;
  }

  /** Returns what is still in the way when every fault has been repaired and the cluster has had time to recover. */
  *findRemainingObstacle(): Job<Obstacle | null> {
    if (this.repairs.length === 0) return null;

    const repaired = yield* this.take(this.root, toRepairMove(this.repairs));
    const { spec, world } = yield* this.wait(repaired, LONG_WAIT_TIMEOUTS * repaired.spec.electionTimeout.highUs);
    const { conditions } = answerWhyNotQuestion(spec, world, this.question);
    const obstacle = findObstacle(new ClusterView(spec, world), conditions);
    return obstacle?.isLasting === true ? obstacle : null;
  }

  private *search(from: Node, maxMoves: number): Job<Node | null> {
    if (from.isReached) return from;
    const limit = this.events + SEARCH_BUDGET;

    let level = [from];
    for (let count = from.moves.length; count < maxMoves; count++) {
      const nextLevel: Node[] = [];
      for (const node of level) {
        for (const move of this.listMoves(node)) {
          if (this.events > limit) return null;
          const next = yield* this.take(node, move);
          if (next.isReached) return next;
          if (this.isOpen(next.world)) nextLevel.push(next);
        }
      }
      level = nextLevel;
    }
    return null;
  }

  /**
   * Returns the moves that can extend a plan. Only the long wait is worth repeating, and an action needs time, or a
   * delivery, to take effect.
   */
  private listMoves(node: Node): Move[] {
    const last = node.moves.at(-1);
    const waits = node.spec.freezeTimers && node.spec.holdMessages ? [] : listWaits(node);
    const actions = listActions(node, this.question);

    if (last === undefined)
      return [...waits, ...actions, ...(this.repairs.length === 0 ? [] : [toRepairMove(this.repairs)])];
    if (last.kind === 'repair' || last.kind === 'deliver') return [...actions, ...waits];
    if (last.kind !== 'wait') return [...waits, ...actions.filter(({ kind }) => kind === 'deliver')];

    const isLong = last.forUs > node.spec.electionTimeout.highUs;
    return [...actions, ...(isLong ? waits.slice(-1) : [])];
  }

  /**
   * Whether the goal can still be reached. False once no server has the entry in question, or the request in question
   * has ended.
   */
  private isOpen(world: World): boolean {
    const { question } = this;
    if ('index' in question) return listRaftStates(world).some(({ log }) => hasEntry(log, question));
    if (question.kind !== 'answer') return true;

    const client = new ClusterView(this.root.spec, world).client(question.client);
    const isQueued = client?.queued.some(({ request }) => request === question.request) === true;
    return isQueued || client?.pending.get(question.request) !== undefined;
  }

  private *take(node: Node, move: Move): Job<Node> {
    yield;
    this.events += EVENTS_PER_MOVE;
    const moves = [...node.moves, move];
    if (move.kind === 'wait') return { ...(yield* this.wait(node, move.forUs)), moves };

    const { spec, world } = branchWith(node, move.actions, node.atUs);
    const run = openClusterRun(spec, world);
    const reaches = createReachTest(this.question, world);
    let isReached = false;
    for (let count = 0; count < move.actions.length && run.advance(node.atUs); count++)
      isReached ||= isSuccess(reaches(run));

    const steps = [...node.steps, { ...move, atUs: node.atUs }];
    return { spec, world: run.world(), atUs: node.atUs, moves, steps, isReached };
  }

  /** Ends early if the goal is reached. */
  private *wait(node: Node, forUs: number): Job<Node> {
    const run = openClusterRun(node.spec, node.world);
    const reaches = createReachTest(this.question, node.world);
    let untilUs = node.atUs + forUs;
    let isReached = false;

    while (!isReached && run.advance(untilUs)) {
      isReached = isSuccess(reaches(run));
      if (isReached || run.step >= node.world.step + MAX_TRIAL_STEPS) untilUs = run.nowUs;
      if (run.step % TRIAL_STEPS_PER_SLICE === 0) yield;
    }
    this.events += run.step - node.world.step;

    const world = run.world();
    const step = { kind: 'wait', untilUs, caughtUp: this.findCaughtUp(node.world, world) } as const;
    return { ...node, world, atUs: untilUs, steps: [...node.steps, step], isReached };
  }

  private findCaughtUp(before: World, after: World): ServerId | null {
    const wanted = getWantedCandidate(this.question);
    const [was, is] = [before, after].map((world) => listRaftStates(world).find(({ id }) => id === wanted));
    return is?.role === 'follower' && is.log !== was?.log ? wanted : null;
  }
}

function isSuccess(reached: { readonly outcome?: string } | null): boolean {
  return reached !== null && (reached.outcome ?? 'ok') === 'ok';
}

function joinWaits(steps: readonly PlanStep[]): PlanStep[] {
  const joined: PlanStep[] = [];
  for (const step of steps) {
    const last = joined.at(-1);
    if (step.kind === 'wait' && last?.kind === 'wait')
      joined[joined.length - 1] = { ...step, caughtUp: step.caughtUp ?? last.caughtUp };
    else joined.push(step);
  }
  return joined;
}

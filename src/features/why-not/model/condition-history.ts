import { hasEntry } from '#analysis/logs/entry-copies.ts';
import type { WhyNotQuestion } from '#analysis/preconditions/question.ts';
import type { Work } from '#base/work.ts';
import type { World } from '#engine/cluster/types.ts';
import {
  type ConditionClaim,
  getConditionId,
  type WhyNotCondition,
} from '#languages/driver/model/preconditions/condition.ts';
import { isVoter } from '#raft/configuration.ts';
import { ClusterView } from '#timeline/cluster-view.ts';
import { type Timeline, WAYPOINT_INTERVAL_STEPS } from '#timeline/timeline.ts';
import { answerWhyNotQuestion, type WhyNotAnswer } from './why-not.ts';

/** All conditions by ID, including their parts. */
type ConditionsById = ReadonlyMap<string, WhyNotCondition>;

function indexConditions({ conditions }: WhyNotAnswer): ConditionsById {
  const all = new Map<string, WhyNotCondition>();
  const add = (some: readonly WhyNotCondition[]): void => {
    for (const condition of some) {
      all.set(getConditionId(condition), condition);
      add(condition.parts);
    }
  };
  add(conditions);
  return all;
}

/**
 * Finds the step since which each condition of an answer has been unchanged, going back one state at a time.
 * Self-contained claims are evaluated directly in earlier states. For the rest the question is asked again, and the
 * search ends where a condition is absent from that answer.
 */
export class ConditionLastChangeFinder {
  /** The step of each condition's last change, by condition ID. 0 is the start of the run. */
  readonly found = new Map<string, number>();
  /** IDs whose search ended because the condition was absent from an earlier answer. The real change may be earlier. */
  readonly untraced = new Set<string>();
  private readonly timeline: Timeline;
  private readonly question: WhyNotQuestion;
  private readonly current: ConditionsById;
  private readonly unresolved: Set<string>;
  /** No unresolved condition has changed since this step. */
  private from: number;
  /** The worlds just before step `from`, back to the checkpoint from which they were replayed. */
  private readonly before: World[] = [];

  constructor(timeline: Timeline, step: number, answer: WhyNotAnswer) {
    this.timeline = timeline;
    this.question = answer.question;
    this.current = indexConditions(answer);
    this.unresolved = new Set(this.current.keys());
    this.from = step;
  }

  /** Fills in `found`, yielding after each state. */
  *search(): Work {
    while (this.unresolved.size > 0 && this.from > 0) {
      this.examinePreviousState();
      yield;
    }
    for (const id of this.unresolved) this.resolve(id, 0);
  }

  private examinePreviousState(): void {
    const { spec } = this.timeline;
    const world = this.worldBefore();
    const view = new ClusterView(spec, world);
    let then: ConditionsById | null = null;
    for (const id of this.unresolved) {
      const now = this.current.get(id);
      let held = now === undefined ? null : evaluateCondition(view, now);
      if (held === null) {
        then ??= indexConditions(answerWhyNotQuestion(spec, world, this.question));
        const earlier = then.get(id);
        if (earlier === undefined) this.untraced.add(id);
        // A condition that was evaluated for a hypothetical leader is not comparable with one about the actual leader.
        if (earlier !== undefined && earlier.onceLeader === now?.onceLeader) held = earlier.holds;
      }
      if (held !== now?.holds || namesOtherEntry(view, now.claim)) this.resolve(id, this.from);
    }
    this.from--;
  }

  private worldBefore(): World {
    const { timeline, before } = this;
    const last = this.from - 1;
    if (before.length === 0) {
      timeline.visitRuns(
        last - ((last - 1) % WAYPOINT_INTERVAL_STEPS),
        last,
        (run): undefined => void before.push(run.world()),
      );
    }
    return before.pop() ?? timeline.worldAt(0);
  }

  private resolve(id: string, step: number): void {
    this.found.set(id, step);
    this.unresolved.delete(id);
  }
}

/**
 * Evaluates a condition in a state, independently of any question. Null for claims that only make sense within an
 * answer, such as a majority voting for a server.
 */
function evaluateCondition(view: ClusterView, { claim, holds }: WhyNotCondition): boolean | null {
  const server = 'server' in claim && claim.server !== null ? view.server(claim.server) : null;
  switch (claim.key) {
    case 'running':
      return view.isRunning(claim.server);
    case 'leads':
      // An unmet claim is about the next leader, whom the answer chooses.
      return holds ? server?.role === 'leader' : null;
    case 'linked':
      return view.isOpen(claim.from, claim.to);
    case 'mayStand':
      return server !== null && server.role !== 'leader' && isVoter(view.configurationOf(server), claim.server);
    case 'termNotOlder':
      return server !== null && server.currentTerm <= claim.askedTerm;
    case 'holdsEntry':
    case 'stores':
      return server !== null && hasEntry(server.log, claim);
    case 'committed':
    case 'told':
      return server !== null && server.commitIndex >= claim.index;
    case 'written':
      return server !== null && server.durableIndex >= claim.index;
    case 'applied':
      return server !== null && server.lastApplied >= claim.index;
    case 'replyKept':
      return view.world.nowUs < claim.atUs;
    default:
      return null;
  }
}

/** An unmet claim names the entry that the server has instead, so it dates from that entry's arrival. */
function namesOtherEntry(view: ClusterView, claim: ConditionClaim | undefined): boolean {
  if (claim?.key !== 'holdsEntry') return false;
  const log = view.server(claim.server)?.log;
  const isCompacted = log === undefined || claim.index < log.baseIndex;
  return !isCompacted && !hasEntry(log, claim) && (log.termAt(claim.index) ?? null) !== claim.termThere;
}

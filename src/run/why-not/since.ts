import type { World } from '../../engine/cluster/types.ts';
import { isVoter } from '../../raft/configuration.ts';
import { type Timeline, WAYPOINT_EVERY } from '../timeline/timeline.ts';
import { type Condition, type ConditionClaim, idOf } from './condition.ts';
import { hasEntry } from './replication.ts';
import { Sight } from './sight.ts';
import { type WhyNot, type WhyNotQuestion, whyNot } from './why-not.ts';

/** Each condition by its name. Parts are included. */
type Conditions = ReadonlyMap<string, Condition>;

function allOf({ conditions }: WhyNot): Conditions {
  const all = new Map<string, Condition>();
  const add = (some: readonly Condition[]): void => {
    for (const one of some) {
      all.set(idOf(one), one);
      add(one.parts);
    }
  };
  add(conditions);
  return all;
}

/**
 * Finds the step since which each condition of an answer has not changed, one earlier state at a time. What is true
 * or not by itself is looked up in earlier states. For the rest the same question is asked there, and a condition that was
 * no part of the answer then has changed since.
 */
export class SinceWhen {
  /** The step for each condition, by its name. 0 is the start of the run. */
  readonly found = new Map<string, number>();
  private readonly timeline: Timeline;
  private readonly question: WhyNotQuestion;
  private readonly now: Conditions;
  private readonly open: Set<string>;
  /** No condition in `open` has changed since this step. */
  private from: number;
  /** The states right before that step, as far back as the waypoint from which they were played. */
  private readonly before: World[] = [];

  constructor(timeline: Timeline, step: number, answer: WhyNot) {
    this.timeline = timeline;
    this.question = answer.question;
    this.now = allOf(answer);
    this.open = new Set(this.now.keys());
    this.from = step;
  }

  get isComplete(): boolean {
    return this.open.size === 0;
  }

  /** Goes back one step. */
  look(): void {
    if (this.isComplete) return;
    if (this.from === 0) return this.end();
    const { spec } = this.timeline;
    const world = this.worldBefore();
    const sight = new Sight(spec, world);
    let then: Conditions | null = null;
    for (const id of this.open) {
      const now = this.now.get(id);
      let held = now === undefined ? null : isTrueIn(sight, now.claim);
      if (held === null) {
        then ??= allOf(whyNot(spec, world, this.question));
        held = then.get(id)?.holds ?? null;
      }
      if (held !== now?.holds) this.settle(id, this.from);
    }
    this.from--;
  }

  private worldBefore(): World {
    const { timeline, before } = this;
    const last = this.from - 1;
    if (before.length === 0) {
      timeline.visitRuns(last - ((last - 1) % WAYPOINT_EVERY), last, (run): undefined => void before.push(run.world()));
    }
    return before.pop() ?? timeline.worldAt(0);
  }

  private end(): void {
    for (const id of this.open) this.settle(id, 0);
  }

  private settle(id: string, step: number): void {
    this.found.set(id, step);
    this.open.delete(id);
  }
}

/**
 * Whether a claim holds at a moment, whatever was asked about. Null for claims that only mean something within an answer,
 * such as that a majority would vote for a server.
 */
function isTrueIn(sight: Sight, claim: ConditionClaim): boolean | null {
  const server = 'server' in claim && claim.server !== null ? sight.server(claim.server) : null;
  switch (claim.key) {
    case 'running':
      return sight.runs(claim.server);
    case 'linked':
      return !sight.isCut(claim.from, claim.to);
    case 'mayStand':
      return server !== null && server.role !== 'leader' && isVoter(server.configuration, claim.server);
    case 'termNotOlder':
      return server !== null && server.currentTerm <= claim.askedTerm;
    case 'holdsEntry':
    case 'stores':
      return server !== null && hasEntry(server, claim.index, claim.term);
    case 'committed':
    case 'told':
      return server !== null && server.commitIndex >= claim.index;
    case 'written':
      return server !== null && server.durableIndex >= claim.index;
    case 'applied':
      return server !== null && server.lastApplied >= claim.index;
    default:
      return null;
  }
}

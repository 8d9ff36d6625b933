import { US_PER_SECOND } from '../../base/time.ts';
import type { ClusterSpec, World } from '../../engine/cluster/types.ts';
import { getActionPlan, listTakenActions } from '../../engine/simulation/plan.ts';
import { type Condition, missingOf } from './condition.ts';
import { Course, Health } from './course.ts';
import { isGoal, type Outset, type Playing, playOn, type Reached, replanned, takenOver } from './future.ts';
import { type Repair, repairsIn, trialsOf } from './repairs.ts';
import { leadershipIn } from './standstill.ts';
import { type Trouble, troublesOf } from './troubles.ts';
import { type WhyNotQuestion, whyNot } from './why-not.ts';

/** Whether the client has stopped waiting for what was asked about: nothing that is done later changes that. */
function isOver([first]: readonly Condition[]): boolean {
  return first?.claim.key === 'waiting' && first.claim.outcome !== null;
}

/** How long the future is played when everybody waits. */
const WAITING = { electionTimeouts: 60, leastUs: 60 * US_PER_SECOND };
/** Within so many election timeouts a repair has to help. */
const REPAIRED_TIMEOUTS = 20;
/** What takes more election timeouts than these is late, and has a cause. */
const LATE_TIMEOUTS = 3;
/** Only few cuts and crashes at once need more than two repairs, and trying them all would take minutes. */
const MOST_TRIALS = 1500;
/** So many repairs are offered, of one thing or of two. */
const ENOUGH = [Infinity, 8, 3];

/** What comes about. Of a leader: `atUs` is its election, or if it leads already, when a majority answers it. */
export interface Waiting extends Reached {
  /** The server leads already, and a majority answers it at once or `later`. */
  readonly leads?: 'now' | 'later';
  /** The server that was asked about gets the heartbeats of this leader. */
  readonly isHeard?: boolean;
  /** Leaders are elected before it that no majority answers. */
  readonly comesAfterOthers?: boolean;
  /** When another term or a lost majority ends its leadership, if that is soon. */
  readonly untilUs?: number;
}

/**
 * What happens when the run goes on, with all that its scenario plans. If what was asked about does not come about, or no
 * leader stays: why, and the smallest repairs. The run is played to find out, so the answer is what would happen.
 */
export class Outlook {
  /** Whether the run has been played on. Until then the other members say nothing. */
  isKnown = false;
  /** Null if it does not come about by itself. */
  waiting: Waiting | null = null;
  /** Why no leader stays. Empty if one does, or if a leader alone would not be enough. */
  causes: readonly Trouble[] = [];
  /** What is still missing when everybody has waited. */
  lasting: readonly Condition[] = [];
  /** It would come about, but actions that the scenario plans prevent it. Causes are then those after these actions. */
  isPrevented = false;
  /** What repairs are for: that it comes about at all, or that a leader stays. Null if none is needed, or can help. */
  aim: 'comes' | 'stays' | null = null;
  /** The smallest repairs, each of which is enough alone. Empty until they are found. */
  readonly repairs: Repair[] = [];
  isComplete = false;
  private readonly question: WhyNotQuestion;
  private readonly work: Playing<void>;

  constructor(spec: ClusterSpec, world: World, question: WhyNotQuestion) {
    this.question = question;
    this.work = this.findOut({ spec, world });
  }

  /** Plays a few hundred steps more. */
  look(): void {
    this.isComplete = this.work.next().done === true;
  }

  private *findOut(planned: Outset): Playing<void> {
    const { spec, world } = planned;
    // The moment as it is for somebody who acts.
    const own = takenOver(planned);
    yield;
    const now = whyNot(spec, world, this.question).conditions;
    if (isOver(now)) this.lasting = missingOf(now);
    else yield* this.wait(planned, own);
    this.isKnown = true;
    if (this.aim === null) return;
    const repairs = repairsIn(spec, world, this.question, this.causes);
    yield* this.tryOut(this.aim === 'comes' ? trialsOf(repairs) : repairs, own);
  }

  private *wait(planned: Outset, taken: Outset): Playing<void> {
    const { question } = this;
    const { spec } = planned;
    const { waiting, later } = yield* foresee(planned, question);
    this.waiting = waiting;
    if (waiting === null) {
      const own = hasMoreActions(planned) ? yield* foresee(taken, question) : { waiting, later };
      this.isPrevented = own.waiting !== null;
      this.lasting = missingOf(whyNot(spec, this.isPrevented ? later : own.later, question).conditions);
      const course = yield* courseAt(this.isPrevented ? { spec, world: later } : planned);
      // Where leaders come and go, that none leads in the end is chance, and no reason.
      const isLeaderless = this.lasting[0]?.claim.key === 'leads';
      this.causes = isGoal(question) && course.works && !isLeaderless ? [] : yield* troublesOf(course);
      this.aim = this.isPrevented ? null : 'comes';
    } else {
      this.causes = (yield* isWell(waiting, planned, question)) ? [] : yield* troublesOf(yield* courseAt(planned));
      this.aim = this.causes.length > 0 && !isGoal(question) ? 'stays' : null;
    }
  }

  /** Single repairs come first, and two together only count if none is enough alone. */
  private *tryOut(trials: Iterable<Repair>, own: Outset): Playing<void> {
    let tried = 0;
    for (const repair of trials) {
      const size = this.repairs[0]?.size ?? 0;
      if (this.repairs.length === ENOUGH[size] || ++tried > MOST_TRIALS || (size > 0 && repair.size > size)) return;
      yield;
      if (yield* this.helps(replanned(own, () => true, repair.actions))) this.repairs.push(repair);
    }
  }

  /** Where messages are lost, a repair may help by luck. It has to help with other luck, too. */
  private *helps({ spec, world }: Outset): Playing<boolean> {
    for (const more of world.links.some(({ lossPpm }) => lossPpm > 0) ? [0, 1, 2] : [0]) {
      if (!(yield* this.isReached({ spec: { ...spec, seed: spec.seed + more }, world }))) return false;
    }
    return true;
  }

  private *isReached(outset: Outset): Playing<boolean> {
    const { question, aim } = this;
    if (!isGoal(question)) return (yield* Course.of(outset)).health >= (aim === 'stays' ? Health.calm : Health.works);
    const { reached } = yield* playOn(outset, question, REPAIRED_TIMEOUTS * outset.spec.electionTimeout.highUs);
    return reached !== null && (reached.outcome ?? 'ok') === 'ok';
  }
}

function hasMoreActions({ spec, world }: Outset): boolean {
  const plan = getActionPlan(spec.actions);
  return (
    listTakenActions(plan, world.actionsDone).length < plan.byTime.length + plan.byStep.length + plan.byEvent.length
  );
}

/** What comes soon and well needs no cause. */
function* isWell(
  { outcome = 'ok', atUs, leads }: Waiting,
  planned: Outset,
  question: WhyNotQuestion,
): Playing<boolean> {
  if (!isGoal(question)) return leads === 'now' && (yield* Course.of(planned)).health === Health.calm;
  return outcome === 'ok' && atUs <= planned.world.nowUs + LATE_TIMEOUTS * planned.spec.electionTimeout.highUs;
}

/**
 * The run in which causes are looked for. A single fault that is yet to come is no cause of what is now, so it is left out.
 * But a connection that comes and goes may be written as many single actions.
 */
function* courseAt(planned: Outset): Playing<Course> {
  const course = yield* Course.of(planned);
  if (course.flapping.length > 0 || course.firstActionUs === Infinity) return course;
  return yield* Course.of(takenOver(planned));
}

/** What comes about in this run, and its world by then or after a long time. */
function* foresee(outset: Outset, question: WhyNotQuestion): Playing<{ waiting: Waiting | null; later: World }> {
  const { spec, world } = outset;
  const timeoutUs = spec.electionTimeout.highUs;
  const forUs = Math.max(WAITING.leastUs, WAITING.electionTimeouts * timeoutUs);
  if (isGoal(question)) {
    const { reached, world: later } = yield* playOn(outset, question, forUs);
    return { waiting: reached, later };
  }
  const course = yield* Course.of(outset);
  yield* course.awaitLeader(world.nowUs + forUs);
  if (course.first === null) return { waiting: leaderWithoutTime(outset), later: course.world };
  const { server, electedAtUs, rounds, end, asked } = course.first;
  const atUs = electedAtUs ?? rounds[0] ?? world.nowUs;
  const leads = atUs <= world.nowUs + timeoutUs + spec.heartbeatUs ? 'now' : 'later';
  const waiting: Waiting = {
    atUs,
    server,
    isPlanned: course.firstActionUs <= atUs,
    ...(electedAtUs === null && { leads }),
    ...(question.kind === 'lead' && { isHeard: asked.has(question.server) }),
    ...(course.tenures.some((other) => (other.electedAtUs ?? atUs) < atUs) && { comesAfterOthers: true }),
    ...(end?.isByAction === false && { untilUs: end.atUs }),
  };
  return { waiting, later: course.world };
}

/** In a run that is stepped by hand no heartbeat goes out by itself, so the moment alone tells whether a leader works. */
function leaderWithoutTime({ spec, world }: Outset): Waiting | null {
  if (!spec.holdMessages && !spec.freezeTimers) return null;
  const leader = leadershipIn(spec, world).leaders.find(({ state }) => state === 'followed');
  return leader === undefined ? null : { atUs: world.nowUs, server: leader.server, isPlanned: false, leads: 'now' };
}

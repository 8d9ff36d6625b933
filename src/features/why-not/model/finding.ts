import { type EntryCopies, findEntryCopies, isCommitted } from '#analysis/logs/entry-copies.ts';
import type { WhyNotQuestion } from '#analysis/preconditions/question.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import { findCurrentLeader } from '#engine/cluster/leader.ts';
import type { PendingOperation } from '#engine/cluster/types.ts';
import type { Violation } from '#engine/safety/invariants.ts';
import type { Address } from '#engine/simulation/types.ts';
import { type ObservedMoment, observeMoment } from '#languages/driver/model/observed-moment.ts';
import {
  clientResponseConditions,
  takesCommandsCondition,
} from '#languages/driver/model/preconditions/client-answer.ts';
import type { WhyNotCondition } from '#languages/driver/model/preconditions/condition.ts';
import { findCurrentOrNextLeader } from '#languages/driver/model/preconditions/leadership.ts';
import { leaderCommitConditions, nextEntryStoredCondition } from '#languages/driver/model/preconditions/replication.ts';
import { judgeRequest, listCalls, type RequestOutcome } from '#story/commands/outcome.ts';
import { ClusterView, isLeader } from '#timeline/cluster-view.ts';
import { isWithinScript } from '#timeline/source-map.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { type ClusterFacts, getClusterFacts } from './facts.ts';
import type { WhyNotForecast } from './forecast.ts';
import { findElectionObstacle, findObstacle, type Obstacle } from './obstacle.ts';
import { WATCHED_UNITS } from './service.ts';
import { toSteadyState, withImmediateActions } from './steady-state.ts';
import { findStoreOrApplyObstacle } from './store-or-apply-obstacle.ts';
import { listStuckFollowers, type StuckFollower } from './stuck-followers.ts';
import { leaveScript } from './trial-start.ts';
import { listUnservedCommands } from './unserved.ts';
import { answerWhyNotAt, type WhyNotAnswer } from './why-not.ts';

/** All that an answer knows without playing the run on. */
export interface PresentFinding extends WhyNotAnswer, Holdup {
  readonly facts: ClusterFacts;
  /** The first violation of each safety rule up to this moment, the gravest first. */
  readonly violations: readonly Violation[];
  readonly stuckFollowers: readonly StuckFollower[];
  /** The entry that a `commit` question is about. */
  readonly entry: EntryCopies | null;
  /** Whether that entry is committed, although no server may know it. */
  readonly isCommitted: boolean;
  /** The outcome of the request that an `answer` question is about. */
  readonly request: RequestOutcome | null;
}

export interface WhyNotFinding extends PresentFinding {
  /** As far as it has been computed. Null for a question that needs none. */
  readonly outlook: WhyNotForecast | null;
}

interface Holdup {
  readonly obstacle: Obstacle | null;
  /** The command that meets the obstacle, if the question names none that still waits. */
  readonly command?: { readonly client: Address; readonly operation: PendingOperation['operation'] };
}

export function diagnoseWhyNotAt(timeline: Timeline, step: number, question: WhyNotQuestion): PresentFinding {
  const request = findAskedRequest(timeline, step, question);
  return createFinding(observeMoment(timeline, step), answerWhyNotAt(timeline, step, question), request);
}

export function findAskedRequest(timeline: Timeline, step: number, question: WhyNotQuestion): RequestOutcome | null {
  if (question.kind !== 'answer') return null;
  const call = listCalls(timeline.worldAt(step)).find(
    ({ client, request }) => client === question.client && request === question.request,
  );
  return call === undefined ? null : judgeRequest(timeline, call, step);
}

export function createFinding(
  moment: ObservedMoment,
  answer: WhyNotAnswer,
  request: RequestOutcome | null,
): PresentFinding {
  const { spec, world } = leaveScript(moment);
  const view = new ClusterView(spec, world);
  const entry = answer.question.kind === 'commit' ? findEntryCopies(moment, answer.question) : null;
  const facts = getClusterFacts(spec, world, isWithinScript(moment.spec, moment.world.step));
  return {
    ...answer,
    ...findHoldup(moment, view, answer, entry),
    facts,
    violations: moment.violations,
    stuckFollowers: listStuckFollowers(view, facts.leaders),
    entry,
    request,
    isCommitted: entry !== null && isCommitted(moment, entry),
  };
}

function findHoldup(
  moment: ObservedMoment,
  view: ClusterView,
  answer: WhyNotAnswer,
  entry: EntryCopies | null,
): Holdup {
  const { question, happened, conditions } = answer;
  if (question.kind === 'anyLeader') return findClusterHoldup(view, null);
  if (happened) return { obstacle: null };

  // Unfreezing or restarting a server does not help if it may not stand anyway.
  const eligibility = conditions.filter(({ claim }) => claim.key === 'mayStand' && claim.role === 'follower');
  const ineligible = question.kind === 'stand' ? findObstacle(view, eligibility) : null;
  if (ineligible !== null) return { obstacle: ineligible };

  // No election helps a request that waits at a frozen server.
  const asked = question.kind === 'answer' ? view.client(question.client)?.pending.get(question.request) : undefined;
  if (asked !== undefined && view.host(asked.server)?.paused === true) {
    const isFrozen = ({ claim }: WhyNotCondition): boolean => claim.key === 'running' && claim.server === asked.server;
    const frozen = findObstacle(view, conditions.filter(isFrozen));
    if (frozen !== null) return { obstacle: frozen };
  }

  const obstacle = (entry && findAuthorObstacle(view, entry)) ?? findObstacle(view, conditions);
  if (obstacle === null && question.kind === 'answer') return findClusterHoldup(view, question.client);

  const isStoreOrApply = question.kind === 'store' || question.kind === 'apply';
  const leaderLacksEntry = obstacle?.kind === 'condition' && obstacle.condition.claim.key === 'holdsEntry';
  if (isStoreOrApply && !leaderLacksEntry)
    return { obstacle: findStoreOrApplyObstacle(moment, view, question) ?? obstacle };
  return { obstacle };
}

/** The leader that created an entry may still be trying to commit it, although it has been replaced. */
function findAuthorObstacle(view: ClusterView, { holders, index, term }: EntryCopies): Obstacle | null {
  const servers = holders.filter((id) => view.isRunning(id)).map((id) => view.server(id));
  const leader = servers.filter(isLeader).find(({ currentTerm }) => currentTerm === term);
  if (leader === undefined) return null;

  const conditions = leaderCommitConditions(view, { conditions: [], leader, isActual: true }, index, term);
  const obstacle = findObstacle(view, conditions);
  return obstacle?.isLasting === true ? obstacle : null;
}

/** Asks about the election, or else the leader's next entry, and then about the commands of one client or of all. */
function findClusterHoldup(view: ClusterView, client: Address | null): Holdup {
  const leader = findCurrentLeader(view.world)?.raft;
  if (leader === undefined || !view.isRunning(leader.id)) return { obstacle: findElectionObstacle(view) };

  const storing = findObstacle(view, [takesCommandsCondition(leader), nextEntryStoredCondition(view, leader)]);
  if (storing?.isLasting === true) return { obstacle: storing };

  const staying = findObstacle(view, findCurrentOrNextLeader(view).conditions);
  if (staying !== null) return { obstacle: staying };
  return (
    findBlockedCommand(view, client) ?? findBlockedCommand(resendFailedCommands(view), client) ?? { obstacle: null }
  );
}

/** Looks at the oldest waiting command of each client. */
function findBlockedCommand(view: ClusterView, only: Address | null): Holdup | null {
  for (const { address: client, state } of view.world.hosts) {
    if (state.kind !== 'client' || client !== (only ?? client)) continue;
    const [oldest] = state.pending;
    if (oldest === undefined) continue;

    const obstacle = findObstacle(view, clientResponseConditions(view, client, oldest.request));
    // One lost request is no obstacle for the cluster.
    const isLost = obstacle?.kind === 'condition' && obstacle.condition.claim.key === 'asked';
    if (obstacle?.isLasting === true && !isLost) return { obstacle, command: { client, operation: oldest.operation } };
  }
  return null;
}

/** A command that its client has given up has no conditions, so it is sent again in a copy of this moment. */
function resendFailedCommands(view: ClusterView): ClusterView {
  const { spec, world } = view;
  const unserved = listUnservedCommands(view, world.nowUs - WATCHED_UNITS * spec.electionTimeout.highUs);
  const actions = unserved.filter(({ isWaiting }) => !isWaiting).map(({ action }) => action);
  if (actions.length === 0 || spec.recorded !== undefined) return view;

  const trial = withImmediateActions(toSteadyState(view, world.nowUs), actions);
  const run = openClusterRun(trial.spec, trial.world);
  for (const _ of actions) run.advance(world.nowUs);
  return new ClusterView(spec, run.world());
}

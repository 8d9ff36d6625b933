import type { EntryId } from '#analysis/logs/entry-copies.ts';
import type { TaggedUnion } from '#base/variants.ts';
import { analyzeVoteMajority } from '#languages/driver/model/preconditions/ballot.ts';
import {
  type ConditionClaimKey,
  filterUnmetConditions,
  type WhyNotCondition,
} from '#languages/driver/model/preconditions/condition.ts';
import { type ElectionProspect, rankElectionProspects } from '#languages/driver/model/preconditions/election.ts';
import type { ServerId } from '#raft/configuration.ts';
import { cloneServer } from '#raft/server.ts';
import type { ClusterView } from '#timeline/cluster-view.ts';
import { type MissingQuorum, summarizeQuorum } from './quorum.ts';

/** The one condition that an answer names. It `isLasting` unless the next messages or timeouts remove it. */
export type Obstacle = { readonly isLasting: boolean } & TaggedUnion<
  'kind',
  {
    condition: { readonly condition: WhyNotCondition };
    quorum: { readonly quorum: MissingQuorum };
    /** The leader's own disk hangs, and it may not commit without it. */
    leaderDisk: { readonly server: ServerId };
    /** The entry in question conflicts with this committed one. */
    committedRival: { readonly rival: EntryId };
    /** This server is not in the configuration of any server that has the entry in question. */
    nonMember: { readonly server: ServerId };
    /** The entry in question is only on these servers, all of which have crashed or are frozen. */
    stoppedHolders: { readonly holders: readonly ServerId[] };
  }
>;

interface HeldUpElection {
  readonly conditions: readonly WhyNotCondition[];
  readonly obstacle: Obstacle;
}

const LASTING_CLAIMS: readonly ConditionClaimKey[] = [
  ...(['running', 'linked', 'mayStand', 'allowed', 'hasDisk', 'upToDate', 'noContact'] as const),
  ...(['holdsEntry', 'ownTermEntry', 'reconsidered', 'isSentTo', 'takesCommands'] as const),
];

/** Returns the first lasting obstacle among the conditions, or else the first one. */
export function findObstacle(view: ClusterView, conditions: readonly WhyNotCondition[]): Obstacle | null {
  const obstacles: Obstacle[] = [];
  for (const condition of filterUnmetConditions(conditions)) {
    const obstacle = toObstacle(view, condition);
    if (obstacle !== null) obstacles.push(obstacle);

    // The remaining conditions are about a leader that has yet to be elected.
    const { claim } = condition;
    if (claim.key === 'leads' && claim.server !== claim.deposed) break;
  }
  return obstacles.find(({ isLasting }) => isLasting) ?? obstacles[0] ?? null;
}

/** Returns what holds up the running server that is closest to being elected. */
export function findElectionObstacle(view: ClusterView): Obstacle | null {
  return findClosestElection(view)?.obstacle ?? null;
}

/** Returns the election that an answer about the missing leader is about, with what holds it up. */
export function findClosestElection(view: ClusterView): HeldUpElection | null {
  const mayStand = ({ starting }: ElectionProspect): boolean =>
    starting.every(({ claim, holds }) => holds || claim.key !== 'mayStand');
  const isFollower = ({ id }: ElectionProspect): number => Number(view.server(id)?.role === 'follower');
  const getDueUs = ({ id }: ElectionProspect): number => view.electionDueUs(id) ?? Number.MAX_SAFE_INTEGER;

  const elections = rankElectionProspects(view, ({ id }) => view.isRunning(id))
    .filter(mayStand)
    .sort((a, b) => isFollower(a) - isFollower(b) || a.effort - b.effort || getDueUs(a) - getDueUs(b))
    .flatMap(({ starting, winning }): HeldUpElection[] => {
      const conditions = [...starting, ...winning];
      const obstacle = findObstacle(view, conditions);
      return obstacle === null ? [] : [{ conditions, obstacle }];
    });

  // A voter that has just restarted delays the candidate by less than anybody's timeout.
  const isBrief = ({ obstacle }: HeldUpElection): boolean => !obstacle.isLasting || hasAbsence(obstacle, 'restarted');
  return elections.find(isBrief) ?? elections[0] ?? null;
}

function hasAbsence(obstacle: Obstacle | null, reason: MissingQuorum['absences'][number]['reason']): boolean {
  return obstacle?.kind === 'quorum' && obstacle.quorum.absences.some((absence) => absence.reason === reason);
}

function toObstacle(view: ClusterView, condition: WhyNotCondition): Obstacle | null {
  const { claim, parts } = condition;
  const itself = (isLasting: boolean): Obstacle => ({ kind: 'condition', condition, isLasting });

  switch (claim.key) {
    case 'waiting':
      return null;
    case 'leads': {
      if (claim.deposed === null)
        return claim.needsEntry === true ? findObstacle(view, parts) : findElectionObstacle(view);
      if (claim.deposed === claim.server) return itself(false);
      // That the leader has to step down matters less than what keeps a successor from being elected.
      const election = findObstacle(view, parts);
      return election?.isLasting === true ? election : findObstacle(view, parts.slice(0, 1));
    }
    case 'timerOut':
      if (claim.dueAtUs === null || claim.isLast === true) return itself(true);
      return findLostElection(view, claim.server) ?? itself(false);
    case 'termCommitted':
      if (view.server(claim.server)?.log.lastTerm !== claim.term) return itself(true);
      return findObstacle(view, parts) ?? itself(false);
    case 'replyKept':
      return itself(true);
    case 'asked':
      return itself(claim.state === 'never');
    case 'stored':
      if (waitsForOwnDisk(view, claim.server, parts))
        return { kind: 'leaderDisk', server: claim.server, isLasting: true };
      return toQuorumObstacle(view, condition) ?? itself(true);
    case 'majority':
    case 'confirmed':
      return toQuorumObstacle(view, condition) ?? itself(true);
    case 'committed':
      return findObstacle(view, parts) ?? itself(false);
    default: {
      const inner = findObstacle(view, parts);
      return inner?.isLasting === true ? inner : itself(LASTING_CLAIMS.includes(claim.key));
    }
  }
}

function waitsForOwnDisk(view: ClusterView, leader: ServerId, parts: readonly WhyNotCondition[]): boolean {
  if (view.host(leader)?.diskSpeed !== 'hangs' || view.config(leader).parallelLeaderWrite) return false;
  return parts.some(({ claim, holds }) => claim.key === 'written' && !holds);
}

function toQuorumObstacle(view: ClusterView, condition: WhyNotCondition): Obstacle | null {
  const { claim } = condition;
  const isUnderWay = claim.key === 'majority' && claim.isUnderWay;
  const quorum = isUnderWay ? recountVotes(view, claim.server) : summarizeQuorum(view, condition);
  if (quorum === null || quorum.absences.length === 0) return null;
  return { kind: 'quorum', quorum, isLasting: quorum.isBlocked };
}

/** A candidate that waits for its next timeout is better explained by the votes that it did not get. */
function findLostElection(view: ClusterView, id: ServerId): Obstacle | null {
  const quorum = recountVotes(view, id);
  return quorum === null || quorum.absences.length === 0 ? null : { kind: 'quorum', quorum, isLasting: false };
}

/** Sums up a server's open election. A refusal does not say why, so those who have refused are asked again. */
function recountVotes(view: ClusterView, id: ServerId): MissingQuorum | null {
  const server = view.server(id);
  if (server?.role !== 'candidate' && server?.role !== 'pre-candidate') return null;

  const asker = cloneServer(server);
  if (asker.role === 'candidate') asker.votesRefused = [];
  else asker.preVotesRefused = [];
  return summarizeQuorum(view, analyzeVoteMajority(view, asker).majority);
}

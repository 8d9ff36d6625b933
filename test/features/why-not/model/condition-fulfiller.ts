import {
  type ConditionClaim,
  filterUnmetConditions,
  type WhyNotCondition,
} from '#languages/driver/model/preconditions/condition.ts';
import { getConditionId } from './condition-id.ts';
import type { ManuallyDrivenCluster } from './manual-cluster.ts';

type ClaimOfKind<K extends ConditionClaim['key']> = Extract<ConditionClaim, { readonly key: K }>;

/** Conditions that no action can fulfill directly. */
const UNFULFILLABLE: readonly ConditionClaim['key'][] = [
  'holdsEntry',
  'upToDate',
  'mayStand',
  'isSentTo',
  'undisputed',
  'quorumContact',
  'hasSession',
  'waiting',
];
/** Pending writes all become durable as time passes, so these conditions cannot be omitted. */
const SELF_FULFILLING: readonly ConditionClaim['key'][] = ['ownVote', 'written'];

/** Returns the missing conditions of an answer that have no sub-conditions. */
export function listMissingLeafConditions(conditions: readonly WhyNotCondition[]): WhyNotCondition[] {
  return filterUnmetConditions(conditions).flatMap((condition) =>
    condition.parts.length === 0 ? [condition] : listMissingLeafConditions(getRequiredParts(condition)),
  );
}

/**
 * Returns the sub-conditions to fulfill. For a majority, these are only the voters that the answer names as sufficient.
 */
function getRequiredParts({ claim, parts }: WhyNotCondition): readonly WhyNotCondition[] {
  if (!('chosen' in claim)) return claim.key === 'leads' ? parts.filter((part) => !isLost(part)) : parts;
  const { chosen } = claim;
  return parts.filter(({ claim: part }) => chosen?.includes(getClaimServer(part)) === true);
}

/** Whether this is a condition that a leader has lost. The next leader regains it. */
function isLost({ claim: { key } }: WhyNotCondition): boolean {
  return key === 'undisputed' || key === 'quorumContact';
}

function getClaimServer(claim: ConditionClaim): number {
  return claim.key === 'ballot' ? claim.voter : 'server' in claim && claim.server !== null ? claim.server : 0;
}

/** Whether, according to the answer, all missing conditions can be fulfilled. */
export function areConditionsFulfillable(conditions: readonly WhyNotCondition[]): boolean {
  return filterUnmetConditions(conditions).every((condition) => {
    const { claim } = condition;
    if ('chosen' in claim && claim.chosen === null) return false;
    if (claim.key === 'leads' && claim.server === null) return false;
    if (claim.key === 'asked' && claim.state === 'never') return false;
    if (claim.key === 'forwarded' && claim.isGone) return false;
    if (UNFULFILLABLE.includes(claim.key)) return false;
    if (claim.key === 'termNotOlder') return claim.asksFor === 'vote';
    return areConditionsFulfillable(getRequiredParts(condition));
  });
}

export function canOmitCondition({ claim }: WhyNotCondition): boolean {
  return !SELF_FULFILLING.includes(claim.key) && !UNFULFILLABLE.includes(claim.key);
}

/** Fulfills exactly the conditions that an answer lists as missing, in order, except for `without`. */
export class ConditionFulfiller {
  private readonly lab: ManuallyDrivenCluster;
  private readonly without: WhyNotCondition | null;

  constructor(lab: ManuallyDrivenCluster, without: WhyNotCondition | null) {
    this.lab = lab;
    this.without = without;
  }

  fulfillAll(conditions: readonly WhyNotCondition[]): void {
    for (const condition of filterUnmetConditions(conditions)) if (!this.isOmitted(condition)) this.fulfill(condition);
  }

  /**
   * Omitting one condition also omits related ones: time passes for all servers at once, and replicating an entry also
   * replicates all earlier ones.
   */
  private isOmitted(condition: WhyNotCondition): boolean {
    const { without } = this;
    if (without === null) return false;
    const claim = condition.claim;
    const other = without.claim;
    if (claim.key === 'noContact') return other.key === 'noContact';
    if (claim.key !== 'arrived' || other.key !== 'arrived')
      return getConditionId(condition) === getConditionId(without);
    return claim.server === other.server && claim.leader === other.leader;
  }

  private fulfill(condition: WhyNotCondition): void {
    const { lab } = this;
    const { claim } = condition;
    switch (claim.key) {
      case 'running':
        return lab.wake(claim.server);
      case 'linked':
        return lab.act({ do: 'heal', from: claim.from, to: claim.to });
      case 'timerOut':
        return lab.fireTimer(claim.server);
      case 'voteFree':
        return lab.fireTimer(claim.candidate);
      case 'ownVote':
      case 'written':
        return lab.settle();
      case 'noContact':
        return this.wait(condition, claim);
      case 'majority':
        return this.collectVotes(condition, claim);
      case 'termNotOlder':
        return this.learnNewerTerm(claim);
      case 'voteArrived':
        return lab.askForVote(claim.candidate, claim.voter);
      case 'ownTermEntry':
        return lab.command(claim.server);
      case 'arrived':
        return lab.replicate(claim.leader, claim.server, () => this.hasEntry(claim));
      case 'acknowledged':
        return this.acknowledge(condition, claim);
      case 'told':
        return this.propagateCommit(condition, claim);
      case 'takesCommands':
        return lab.act({ do: 'tell', address: claim.server, order: { type: 'TransferLeadership', to: claim.server } });
      case 'knowsLeader':
        this.fulfillAll(condition.parts);
        return this.announceLeader(claim);
      case 'asked':
        return this.deliverRequest(claim);
      case 'answers':
        return this.exchangeHeartbeats(condition, claim);
      case 'forwarded':
        lab.deliver(claim.server, claim.leader, ({ type }) => type === 'ReadIndexRequest');
        return;
      case 'indexGiven':
        lab.deliver(claim.leader, claim.server, ({ type }) => type === 'ReadIndexResponse');
        return;
      case 'replied':
        lab.deliver(claim.server, claim.client);
        return;
      default:
        return this.fulfillAll(getRequiredParts(condition));
    }
  }

  /** Waits as long as the answer says, and longer if the voter restarted in the meantime. */
  private wait({ next }: WhyNotCondition, { voter, electionTimeoutUs }: ClaimOfKind<'noContact'>): void {
    for (const step of next) if (step.kind === 'wait') this.lab.waitUntil(step.untilUs);
    this.lab.waitForSilence(voter, electionTimeoutUs);
  }

  private hasEntry({ server, leader, index }: ClaimOfKind<'arrived'>): boolean {
    const { log } = this.lab.server(server);
    return index <= log.baseIndex || log.termAt(index) === this.lab.server(leader).log.termAt(index);
  }

  /**
   * A candidate in an older term learns the newer term from the rejection, and starts a new election before it asks
   * other voters.
   */
  private collectVotes(condition: WhyNotCondition, { server }: ClaimOfKind<'majority'>): void {
    const needed = getRequiredParts(condition);
    const rest = (ballot: WhyNotCondition): readonly WhyNotCondition[] => ballot.parts;
    const older = needed.flatMap(rest).filter(({ claim, holds }) => claim.key === 'termNotOlder' && !holds);
    for (const ballot of needed) {
      this.fulfillAll(rest(ballot).filter(({ claim }) => claim.key !== 'termNotOlder' && claim.key !== 'voteArrived'));
    }
    this.fulfillAll(older);
    if (older.length > 0) this.lab.fireTimer(server);
    for (const ballot of needed) this.fulfillAll(rest(ballot).filter(({ claim }) => claim.key === 'voteArrived'));
  }

  private learnNewerTerm({ asker, server }: ClaimOfKind<'termNotOlder'>): void {
    this.lab.askForVote(asker, server);
  }

  private acknowledge(condition: WhyNotCondition, { leader, server, index }: ClaimOfKind<'acknowledged'>): void {
    const { lab } = this;
    this.fulfillAll(condition.parts.filter(({ claim }) => claim.key !== 'arrived'));
    const arrives = condition.parts.find(({ claim }) => claim.key === 'arrived');
    if (arrives !== undefined && this.isOmitted(arrives)) return;
    lab.replicate(leader, server, () => {
      const is = lab.server(leader);
      return is.role === 'leader' && (is.matchIndex[server] ?? 0) >= index;
    });
  }

  private propagateCommit(condition: WhyNotCondition, { leader, server, index }: ClaimOfKind<'told'>): void {
    this.fulfillAll(condition.parts.filter(({ claim }) => claim.key !== 'arrived'));
    const arrives = condition.parts.find(({ claim }) => claim.key === 'arrived');
    if (arrives !== undefined && this.isOmitted(arrives)) return;
    this.lab.replicate(leader, server, () => this.lab.server(server).commitIndex >= index);
  }

  private announceLeader({ leader, server }: ClaimOfKind<'knowsLeader'>): void {
    this.lab.replicate(leader, server, () => this.lab.server(server).leaderId === leader);
  }

  private exchangeHeartbeats(condition: WhyNotCondition, { leader, server }: ClaimOfKind<'answers'>): void {
    this.fulfillAll(condition.parts.filter(({ claim }) => claim.key !== 'arrived'));
    const arrives = condition.parts.find(({ claim }) => claim.key === 'arrived');
    if (arrives !== undefined && this.isOmitted(arrives)) return;
    let rounds = 0;
    this.lab.replicate(leader, server, () => rounds++ > 12);
  }

  private deliverRequest({ client, request, state }: ClaimOfKind<'asked'>): void {
    const { lab } = this;
    if (state === 'again') {
      const { state: member } = lab.run.host(client);
      const pending = member.kind === 'client' ? member.pending.get(request) : undefined;
      lab.waitUntil(pending?.deadlineUs ?? 0);
      lab.fireTimer(client, 0);
    }
    lab.routeClientRequest(client, request);
  }
}

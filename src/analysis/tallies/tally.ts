import type { Electorate } from '#engine/broken-rules/broken-rule.ts';
import { BROKEN_RULE_NAMES, getBrokenRule } from '#engine/broken-rules/broken-rules.ts';
import { countVotes } from '#raft/basic/candidate.ts';
import { majorityOf, type ServerId } from '#raft/configuration.ts';
import { countPreVotes } from '#raft/extensions/pre-vote.ts';
import type { Decision } from '#raft/rules.ts';
import {
  type Candidate,
  type Leader,
  MutableCandidate,
  MutablePreCandidate,
  type PreCandidate,
  type Server,
} from '#raft/server.ts';
import type { ClusterView } from '#timeline/cluster-view.ts';

/**
 * Counts votes, copies and confirmations as the rules in force do. Sentences and pictures take their numbers from here.
 * The safety monitor counts for itself, because it judges those rules.
 */

/** The count among all voters, or among one half of a joint configuration. */
export interface TallyHalf {
  readonly side: 'all' | 'old' | 'new';
  readonly voters: readonly ServerId[];
  /** Under a broken rule, a server can be counted twice, or without being a voter. */
  readonly counted: readonly ServerId[];
  /** The least count that is enough. Null if a custom rule accepts none. */
  readonly needed: number | null;
}

export interface Tally {
  readonly of: 'votes' | 'preVotes' | 'copies' | 'confirmations';
  /** The candidate or leader for which the count is made. */
  readonly server: ServerId;
  /** The term of the election, of the entry, or of the leader that has the read. */
  readonly term: number;
  /** One, or the old and then the new half. */
  readonly halves: readonly TallyHalf[];
  readonly refused: readonly ServerId[];
  /** Whether the number is enough. An entry of an older term can have enough copies and still not be committed. */
  readonly isEnough: boolean;
}

/** A custom rule's answer to whether `count` of `voters` are enough. */
type Threshold = (count: number, voters: number) => boolean;

const RULES_WITH_ELECTORATE = BROKEN_RULE_NAMES.filter((name) => getBrokenRule(name).counts !== undefined);

/** As in the engine, only the first broken rule that redefines the voters takes effect, and a custom rule overrides it. */
function getElectorate(view: ClusterView, server: Server, isCustom: boolean): Electorate {
  const configuration = view.configurationOf(server);
  const name = isCustom ? undefined : RULES_WITH_ELECTORATE.find((rule) => view.spec.broken.includes(rule));
  const redefine = name && getBrokenRule(name).counts;
  return redefine?.(configuration, server.id) ?? { configuration, others: [] };
}

function findNeeded(voters: number, threshold: Threshold | undefined): number | null {
  if (threshold === undefined) return majorityOf(voters);
  for (let count = 0; count <= voters; count++) if (threshold(count, voters)) return count;
  return null;
}

function countHalves(
  view: ClusterView,
  server: Server,
  supporters: readonly ServerId[],
  threshold?: Threshold,
): TallyHalf[] {
  const { configuration, others } = getElectorate(view, server, threshold !== undefined);
  const count = (side: TallyHalf['side'], voters: readonly ServerId[]): TallyHalf => ({
    side,
    voters,
    counted: supporters.filter((id) => voters.includes(id) || others.includes(id)),
    needed: findNeeded(voters.length, threshold),
  });

  const { voters, old } = configuration;
  return old === null ? [count('all', voters)] : [count('old', old), count('new', voters)];
}

export function meetsThreshold({ counted, needed }: TallyHalf): boolean {
  return needed !== null && counted.length >= needed;
}

/** Whether the counted servers are more than half of the voters in each half, whatever the rule in force accepts. */
export function isMajority({ halves }: Tally, isValid: (id: ServerId) => boolean = () => true): boolean {
  return halves.every(({ voters, counted }) => {
    const valid = voters.filter((id) => counted.includes(id) && isValid(id));
    return valid.length >= majorityOf(voters.length);
  });
}

/** Lists the servers that are counted in any half, once each and in ascending order. */
export function listCounted({ halves }: Tally): ServerId[] {
  return [...new Set(halves.flatMap(({ counted }) => counted))].sort((a, b) => a - b);
}

/** Lists the voters of all halves, once each and in ascending order. */
export function listVoters({ halves }: Tally): ServerId[] {
  return [...new Set(halves.flatMap(({ voters }) => voters))].sort((a, b) => a - b);
}

/** The answers that a server has received in an election, or would receive. */
export interface Poll {
  readonly of: 'votes' | 'preVotes';
  readonly term: number;
  /** In the order of arrival. */
  readonly granted: readonly ServerId[];
  readonly refused: readonly ServerId[];
}

/** Returns the answers that a candidate or pre-candidate has so far, or null for other roles. */
export function getPoll(server: Candidate | PreCandidate): Poll;
export function getPoll(server: Server): Poll | null;
export function getPoll(server: Server): Poll | null {
  const { role, currentTerm: term } = server;
  if (role === 'candidate') return { of: 'votes', term, granted: server.votesGranted, refused: server.votesRefused };
  if (role !== 'pre-candidate') return null;
  return { of: 'preVotes', term: term + 1, granted: server.preVotesGranted, refused: server.preVotesRefused };
}

/** Asks the rule in force whether the server wins with these answers. */
export function decidePoll(view: ClusterView, server: Server, { of, granted }: Poll): Decision {
  const configuration = view.configurationOf(server);
  if (of === 'preVotes') {
    const asker = new MutablePreCandidate(server, { preVotesGranted: granted, preVotesRefused: [] });
    return view.decide(asker, 'preVoteMajorityRule', countPreVotes(configuration, granted));
  }

  const candidate = new MutableCandidate(server, {
    votesGranted: granted,
    votesRefused: [],
    byTransfer: false,
  });
  return view.decide(candidate, 'electionRule', countVotes(configuration, granted));
}

export function tallyVotes(view: ClusterView, server: Server, poll: Poll): Tally {
  const { of, term, granted, refused } = poll;
  const win = of === 'votes' ? view.spec.rules?.win : undefined;
  const threshold: Threshold | undefined = win && ((votes, servers) => win({ votes, servers }) === true);

  // This broken rule changes the count without changing the voters.
  const forgetsOwnVote = of === 'votes' && win === undefined && view.spec.broken.includes('forgetOwnOldVote');
  const halves = countHalves(view, server, granted, threshold).map((half) => {
    if (!forgetsOwnVote || half.side !== 'old') return half;
    return { ...half, counted: half.counted.filter((id) => id !== server.id) };
  });

  return { of, server: server.id, term, halves, refused, isEnough: decidePoll(view, server, poll).outcome };
}

/** Lists the servers that store the leader's log up to an index, as far as it knows. More disks may have the entry. */
export function listKnownHolders(view: ClusterView, leader: Leader, index: number): ServerId[] {
  return view.serverIds.filter((id) => view.behaviour.protocol.storedBy(leader, id) >= index);
}

/** Counts `holders` among the server's voters. An index past its log stands for the entry that it appends next. */
export function tallyCopies(view: ClusterView, server: Server, index: number, holders: readonly ServerId[]): Tally {
  const { id, log, currentTerm, commitIndex } = server;
  const term = log.termAt(index) ?? currentTerm;
  const entry = { index, commitIndex, currentTerm, entryTerm: term };
  const commits: Threshold = (stored, voters) =>
    view.decide(server, 'commitRule', { ...entry, stored, voters }).outcome;

  const isCustom = view.spec.rules?.commit !== undefined;
  const halves = countHalves(view, server, holders, isCustom ? commits : undefined);
  const isEnough = halves.every((half) =>
    isCustom ? commits(half.counted.length, half.voters.length) : meetsThreshold(half),
  );
  return { of: 'copies', server: id, term, halves, refused: [], isEnough };
}

/** Lists the other servers whose reply to a round of heartbeats the leader has counted. */
export function listRoundResponders(view: ClusterView, { id, rounds }: Leader, round: number): ServerId[] {
  return view.serverIds.filter((other) => other !== id && (rounds.answered[other] ?? 0) >= round);
}

/** Counts the servers that confirm a leader: `responders` and the leader itself. */
export function tallyConfirmations(view: ClusterView, leader: Leader, responders: readonly ServerId[]): Tally {
  const { id, currentTerm: term } = leader;
  const halves = countHalves(view, leader, [id, ...responders]);
  return { of: 'confirmations', server: id, term, halves, refused: [], isEnough: halves.every(meetsThreshold) };
}

/** Edited code may count its votes in a variable of its own, so an empty `votes` says nothing about them. */
export function getShownPoll(server: Server, { code }: ClusterView['spec']): ReturnType<typeof getPoll> {
  const poll = getPoll(server);
  return code !== undefined && poll?.granted.length === 0 ? null : poll;
}

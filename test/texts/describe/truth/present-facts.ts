import { en } from '../../../english.ts';
import { listRunningLeaders, type RunMoment } from '../../../features/why-not/model/observed.ts';
import { checkFacts, type FactCheck, fact, factAboutEach, type MessageFact } from './facts.ts';
import { Moment } from './moment.ts';
import { namesExactly, nest, parseHosts, readMessage } from './reading.ts';

/** What headlines and why-not answers say about the cluster as a whole. */

const { leadership, outages, whyAnswers } = en;
const { leaders, causes } = leadership;
const { conditions, happened, notHappened } = en.whyNotTexts;
const { rules } = whyAnswers;
const { absences } = whyAnswers.quorum;
const { transferTarget } = outages.causes;

const HELD_BACK = [causes.heldBack, causes.heldBackAlone] as const;
const CUTS = [outages.causes.cuts, outages.causes.alsoCut] as const;
/** The verb's form depends on the length of the list, so there is one message for one candidate and one for several. */
export const ASK_FOR_VOTES = [['S1'], ['S1', 'S2']].map((ids) =>
  en.narration.candidates(ids).replace(/S1(?:.+S2)?/, '{names}'),
);
export const ELECTION_TIMER_FROZEN = nest(outages.factors.timerFrozen, 'timer', en.timers.election);

const hasCrashed = (at: Moment, id: number): boolean => at.host(id)?.up === false;
const isFrozen = (at: Moment, id: number): boolean => at.host(id)?.paused === true;
const hasStalledDisk = (at: Moment, id: number): boolean => at.host(id)?.diskSpeed === 'hangs';
const hasLostDisk = (at: Moment, id: number): boolean => at.servers[id - 1]?.mayVote !== 'always';
const isNonVoter = (at: Moment, id: number): boolean => at.servers[id - 1]?.configuration.voters.includes(id) === false;
const isTimerStopped = ({ world }: Moment, id: number): boolean => world.timerDueUs[2 * (id - 1)] === Infinity;

/** Returns the ends of the connections that a phrase names. */
export function listPairs(connections: string): { readonly one: number; readonly other: number }[] {
  // Each pair is read alone, because "S2, S1" in "S1–S2, S1–S3" would pass for a list of servers.
  const pairs = connections.split(' ').flatMap((word) => readMessage(outages.causes.pair, word));
  return [...readMessage(outages.causes.oneConnection, connections), ...pairs].map(({ values }) => values);
}

/** Returns the number of connections in a phrase that counts them instead of naming them. */
export function readConnectionCount(connections: string): number | undefined {
  return readMessage(outages.causes.manyConnections, connections)[0]?.values.count;
}

const isCut = (at: Moment, a: number, b: number): boolean => at.link(a, b)?.cut === true || at.link(b, a)?.cut === true;

function lacksMajority(at: Moment, needed: number, all: number): boolean {
  const halves = at.servers.flatMap(({ configuration: { voters, old } }) => [voters, old ?? voters]);
  const isAble = (id: number): boolean => at.works(id) && at.servers[id - 1]?.mayVote !== 'onceCaughtUp';
  const isShort = (half: readonly number[]): boolean => half.length === all && half.filter(isAble).length < needed;
  return at.needsMajority && needed <= all && needed === Math.floor(all / 2) + 1 && halves.some(isShort);
}

function isShortHalf(at: Moment, half: 'voters' | 'old', ids: readonly number[], needed: number): boolean {
  const isHalf = at.servers.some(
    ({ configuration }) => configuration.old !== null && configuration[half]?.join() === ids.join(),
  );
  return isHalf && lacksMajority(at, needed, ids.length);
}

function countsFailures(at: Moment, sinceUs: number, list: string): boolean {
  const items = Object.entries(outages.facts.reasons).flatMap(([reason, message]) =>
    readMessage(message, list).map(({ values }) => ({ reason, count: values.count })),
  );
  const endings = at.listEndings(sinceUs);
  return (
    items.length === list.match(/\d+/g)?.length &&
    items.every(({ reason, count }) => endings.filter((ending) => ending.reason === reason).length === count)
  );
}

export const PRESENT_FACTS: readonly MessageFact<Moment>[] = [
  // Who leads which term
  fact(
    [leadership.none, notHappened.anyLeader, conditions.noneCanLead, conditions.noneLeads, conditions.holderMustLead],
    (at) => listRunningLeaders(at.world).length === 0,
  ),
  fact(
    [
      leaders.followed,
      leaders.outnumbered,
      leaders.minority,
      leaders.alone,
      leaders.hanging,
      leaders.frozen,
      whyAnswers.unserved,
    ],
    (at, { server, term }) => at.leader(server)?.currentTerm === term,
  ),
  fact(
    [rules.ownTermEntry, conditions.oldTermEntry],
    (at, { server, currentTerm }) => at.leader(server)?.currentTerm === currentTerm,
  ),
  fact([happened.lead, conditions.leads], (at, { server }) => at.leader(server) !== undefined),
  fact(conditions.leaderContact, (at, { voter }) => at.leader(voter) !== undefined),
  fact(notHappened.lead, (at, { server }) => at.leader(server) === undefined),
  fact(
    leaders.replaced,
    (at, { server, term }) => at.leader(server)?.currentTerm === term && at.servers.some((s) => s.currentTerm > term),
  ),
  factAboutEach(ASK_FOR_VOTES, (at, id) => at.servers[id - 1]?.role === 'candidate' && at.host(id)?.up),

  // Who is down
  factAboutEach([causes.crashed, absences.crashed], hasCrashed),
  fact([rules.askedCrashed, conditions.down], (at, { server }) => hasCrashed(at, server)),
  fact(transferTarget.crashed, (at, { to }) => hasCrashed(at, to)),
  factAboutEach(
    [causes.neverStarted, absences.neverStarted],
    (at, id) => at.host(id)?.life === 0 && at.termOf(id) === 0,
  ),
  factAboutEach([causes.frozen, absences.frozen], isFrozen),
  fact([rules.askedFrozen, conditions.paused], (at, { server }) => isFrozen(at, server)),
  fact(transferTarget.frozen, (at, { to }) => isFrozen(at, to)),
  fact(conditions.running, (at, { server }) => at.host(server)?.up === true && at.host(server)?.paused === false),
  factAboutEach([causes.hanging, outages.facts.hanging], hasStalledDisk),
  fact(causes.leaderHangs, (at, { leader }) => hasStalledDisk(at, leader)),
  fact(transferTarget.hanging, (at, { to }) => hasStalledDisk(at, to)),
  factAboutEach([causes.emptied, absences.emptied], hasLostDisk),
  fact(conditions.hasDisk, (at, { voter }) => hasLostDisk(at, voter)),

  // Who answers
  fact(leaders.followed, (at, { server }) => at.reachesMajority(server)),
  fact([leaders.outnumbered, outages.causes.hopeless], (at, { server }) => !at.reachesMajority(server)),
  fact([leaders.minority, leaders.alone], (at, { server }) => !at.reachesMajority(server) && at.needsMajority),
  fact(leaders.minority, (at, { server }, { answers }) => namesExactly(answers, at.listReplyingMembers(server))),
  fact(leaders.alone, (at, { server }) => at.listReplyingMembers(server).length === 0),
  fact(
    HELD_BACK,
    (at, { leader }) => at.leader(leader) !== undefined && !at.reachesMajority(leader) && at.needsMajority,
  ),
  fact(HELD_BACK, (at, _, { hears }) =>
    listRunningLeaders(at.world).some((leader) => parseHosts(hears).every((id) => at.reaches(leader.id, id))),
  ),
  fact(causes.heldBack, (at, { leader }, { answers }) => namesExactly(answers, at.listReplyingMembers(leader))),
  fact(HELD_BACK, (at, _, { hears }) => parseHosts(hears).every((id) => at.servers[id - 1]?.role !== 'candidate')),
  fact(causes.reaches, (at, { server }, { others }) => namesExactly(others, at.listVoting(server))),
  fact(causes.reachesNobody, (at, { server }) => at.listVoting(server).length === 0),
  fact(causes.split, (at) =>
    at.servers.every(
      ({ id, configuration }) => !configuration.voters.includes(id) || !at.works(id) || !at.reachesMajority(id),
    ),
  ),
  fact(causes.reachesOneWay, (at, { server }, { unheard }) =>
    parseHosts(unheard).every((other) => at.reaches(server, other) && !at.reaches(other, server)),
  ),
  fact(conditions.linkCut, (at, { from, to }) => at.link(from, to)?.cut === true),
  fact(conditions.linked, (at, { from, to }) => at.reaches(from, to)),
  fact(conditions.linkLosesAll, (at, { from, to }) => at.link(from, to)?.lossPpm === 1_000_000),
  fact(transferTarget.cutOff, (at, { leader, to }) => !at.reaches(leader, to) || !at.reaches(to, leader)),
  fact(CUTS, (at, _, { connections }) => listPairs(connections).every(({ one, other }) => isCut(at, one, other))),
  fact(
    CUTS,
    (at, _, { connections }) =>
      at.world.links.filter(({ cut }) => cut).length >= (readConnectionCount(connections) ?? 0),
  ),
  fact([outages.causes.loss, outages.causes.lossOn], (at, _, { share }) =>
    at.world.links.some((link) => link.lossPpm === Number(/[\d.]+(?=%)/.exec(share)) * 10_000),
  ),
  fact(
    [outages.causes.unsteady, outages.causes.unsteadyOn, outages.causes.latency, outages.causes.latencyOn],
    (at, { slowestUs }) => at.world.links.some((link) => link.highUs === slowestUs),
  ),
  fact(
    [outages.causes.rareHeartbeats, outages.causes.unsteady, outages.causes.unsteadyOn, outages.causes.slowDisks],
    (at, { electionTimeoutUs }) => at.spec.electionTimeout.lowUs === electionTimeoutUs,
  ),

  // Counts
  fact(
    causes.tooFewNew,
    (at, { needed, all }, { voters }) =>
      isShortHalf(at, 'voters', parseHosts(voters), needed) && parseHosts(voters).length === all,
  ),
  fact(
    causes.tooFewOld,
    (at, { needed, all }, { voters }) =>
      isShortHalf(at, 'old', parseHosts(voters), needed) && parseHosts(voters).length === all,
  ),
  fact(causes.tooFewRun, (at, { needed, all }) => lacksMajority(at, needed, all)),
  fact(causes.joint, (at, _, { old, voters }) =>
    at.servers.some(
      ({ configuration }) => namesExactly(old, configuration.old) && namesExactly(voters, configuration.voters),
    ),
  ),
  fact(
    outages.facts.behind,
    ({ servers }, { server, entries, leader }) =>
      (servers[leader - 1]?.log.lastIndex ?? 0) - (servers[server - 1]?.log.lastIndex ?? 0) === entries,
  ),
  fact(outages.facts.stuck, (at, { server, leader, index }) => {
    const state = at.leader(leader);
    const isBelieved = state?.role === 'leader' && state.matchIndex[server] === index;
    return isBelieved && (at.servers[server - 1]?.log.lastIndex ?? 0) < index;
  }),
  fact(leadership.rivals, (at, { term }, { names }) =>
    parseHosts(names).every((server) => at.leader(server)?.currentTerm === term),
  ),
  fact(outages.facts.clients, (at, { time, failed, ended }) => {
    const endings = at.listEndings(time);
    return endings.length === ended && endings.filter(({ outcome }) => outcome !== 'ok').length === failed;
  }),
  fact(outages.facts.clients, (at, { time }, { reasons }) => countsFailures(at, time, reasons)),
  fact(outages.facts.overdue, ({ world }, { count, sinceUs }) => {
    const waiting = world.hosts.flatMap(({ state }) =>
      state.kind === 'client' ? [...state.pending, ...state.queued].map(({ startedAtUs }) => startedAtUs) : [],
    );
    return waiting.length === count && Math.min(...waiting) === sinceUs;
  }),
  factAboutEach(outages.facts.nonVoters, isNonVoter),
  fact(conditions.hasNoVote, (at, { server }) => isNonVoter(at, server)),
  factAboutEach(causes.timersStopped, isTimerStopped),
  fact([conditions.timerStopped, conditions.noNextElection], (at, { server }) => isTimerStopped(at, server)),
  fact(ELECTION_TIMER_FROZEN, (at, { server = 0 }) => isTimerStopped(at, server)),

  // Who would vote
  fact(causes.outdated, (at, _, { able, newer }) =>
    parseHosts(able).every(
      (id) => at.reachesMajority(id) && parseHosts(newer).some((other) => at.hasNewerLog(other, id)),
    ),
  ),
  fact(causes.outdated, (at, _, { able, newer }) =>
    parseHosts(newer).every((voter) => parseHosts(able).some((id) => !at.grantsVote(voter, id, at.termOf(voter) + 1))),
  ),
];

export function checkPresentFacts(text: string, moment: RunMoment): FactCheck {
  return checkFacts(text, new Moment(moment), PRESENT_FACTS);
}

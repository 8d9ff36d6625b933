import { createServerBehaviour } from '../../../src/engine/broken-rules/behaviour.ts';
import { getServerRaftConfig } from '../../../src/engine/cluster/cluster.ts';
import type { ClusterHost, FinishedOperation } from '../../../src/engine/cluster/types.ts';
import { readClockAt } from '../../../src/engine/simulation/clock.ts';
import { CLIENT_ADDRESS_BASE, type NetworkLink } from '../../../src/engine/simulation/types.ts';
import type { Server } from '../../../src/raft/server.ts';
import { isMajorityOfVoters, listRaftServerStates, listRunningLeaders, type RunMoment } from '../why-not/observed.ts';

/**
 * Reads English sentences in the present tense as a student would, and compares each fact with the state of the run. It
 * shares no code with what writes them.
 */

export interface FactCheck {
  /** How many facts were recognised. */
  readonly checked: number;
  readonly wrong: readonly string[];
}

/** A list of hosts, such as `S1, S2 and S3`. */
const HOSTS = '((?:[SC]\\d(?:, | and )?)+)';

function parseHosts(text = ''): number[] {
  return [...text.matchAll(/([SC])(\d)/g)].map(([, kind, id]) => Number(id) + (kind === 'C' ? CLIENT_ADDRESS_BASE : 0));
}

/** A pattern, in which `@` stands for a list of hosts and `#` for a number, and the test of what it captures. */
export type FactPattern<Truth> = readonly [pattern: string, isTrue: (truth: Truth, ...found: number[][]) => boolean];

export function checkFacts<Truth>(text: string, truth: Truth, patterns: readonly FactPattern<Truth>[]): FactCheck {
  const results = patterns.flatMap(([pattern, isTrue]) =>
    [...text.matchAll(new RegExp(pattern.replaceAll('@', HOSTS).replaceAll('#', '(\\d+(?:\\.\\d+)?)'), 'g'))].map(
      ([fact, ...groups]) => {
        const found = groups.map((group) => (/^\d/.test(group) ? [Number(group)] : parseHosts(group)));
        return { fact, holds: isTrue(truth, ...found) };
      },
    ),
  );
  return { checked: results.length, wrong: results.filter(({ holds }) => !holds).map(({ fact }) => fact) };
}

class Moment {
  readonly spec: RunMoment['spec'];
  readonly world: RunMoment['world'];
  readonly servers: readonly Server[];
  /** The server whose election the text is about. */
  readonly candidate: number;

  constructor({ spec, world }: RunMoment, candidate: number) {
    this.spec = spec;
    this.world = world;
    this.servers = listRaftServerStates(world);
    this.candidate = candidate;
  }

  host(address: number): ClusterHost | undefined {
    return this.world.hosts.find((host) => host.address === address);
  }

  leader(id: number): Server | undefined {
    return listRunningLeaders(this.world).find((leader) => leader.id === id);
  }

  link(from: number, to: number): NetworkLink | undefined {
    const { hosts, links } = this.world;
    const [a = 0, b = 0] = [from, to].map((address) => hosts.findIndex((host) => host.address === address));
    return links[a * hosts.length + b];
  }

  reaches(from: number, to: number): boolean {
    const link = this.link(from, to);
    return link?.cut === false && link.lossPpm < 1_000_000;
  }

  works(id: number): boolean {
    const host = this.host(id);
    return host?.up === true && !host.paused && host.diskSpeed !== 'hangs';
  }

  listAnswering(id: number): number[] {
    const others = this.servers.map((server) => server.id).filter((other) => other !== id);
    return others.filter((other) => this.works(other) && this.reaches(id, other) && this.reaches(other, id));
  }

  /** Answers that count towards an election: a server that has lost its disk gives none. */
  listVoting(id: number): number[] {
    return this.listAnswering(id).filter((other) => this.servers[other - 1]?.mayVote !== 'onceCaughtUp');
  }

  reachesMajority(id: number): boolean {
    const server = this.servers[id - 1];
    return server !== undefined && isMajorityOfVoters(server, [id, ...this.listAnswering(id)]);
  }

  /** Whether a majority is what the rules of the run ask for. */
  get needsMajority(): boolean {
    return this.spec.rules?.win === undefined && this.spec.rules?.commit === undefined;
  }

  /** Hands the voter a request of the candidate, for the candidate's term or for a later one. */
  grantsVote(voter: number, id: number, term: number, isPreVote = false): boolean {
    const [server, candidate, host] = [this.servers[voter - 1], this.servers[id - 1], this.host(voter)];
    if (server === undefined || candidate === undefined || host === undefined) return false;
    const { lastIndex: lastLogIndex, lastTerm: lastLogTerm } = candidate.log;
    const request = { term, candidateId: id, lastLogIndex, lastLogTerm };
    const message = isPreVote
      ? ({ type: 'PreVoteRequest', ...request } as const)
      : ({ type: 'RequestVoteRequest', ...request, byTransfer: false } as const);
    const input = {
      type: 'MessageReceived',
      from: id,
      message,
      localUs: readClockAt(host.clock, this.world.nowUs),
    } as const;
    const config = getServerRaftConfig(this.spec, voter, false, host.switches);
    const { effects } = createServerBehaviour(this.spec).step(server, input, config);
    return effects.some(
      (effect) => effect.type === 'Send' && 'voteGranted' in effect.message && effect.message.voteGranted,
    );
  }

  listEndings(sinceMs: number): FinishedOperation[] {
    const all = this.world.hosts.flatMap(({ state }) => (state.kind === 'client' ? state.finished.toArray() : []));
    return all.filter(({ finishedAtUs }) => finishedAtUs >= toUs(sinceMs));
  }
}

const toUs = (ms: number): number => Math.round(ms * 1000);
const termOf = (at: Moment, id: number): number => at.servers[id - 1]?.currentTerm ?? 0;
const isCut = (at: Moment, a: number, b: number): boolean => at.link(a, b)?.cut === true || at.link(b, a)?.cut === true;

function hasNewerLog({ servers }: Moment, id: number, than: number): boolean {
  const [a, b] = [servers[id - 1]?.log, servers[than - 1]?.log];
  return a !== undefined && b !== undefined && (a.lastTerm - b.lastTerm || a.lastIndex - b.lastIndex) > 0;
}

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

const listNewer = (at: Moment, id: number): number[] =>
  at.servers.filter(({ currentTerm }) => currentTerm > termOf(at, id)).map((server) => server.id);

/** A candidate's question is about its current election or its next one, and any other server's about its next one. */
function cannotVote(at: Moment, voter: number, isPreVote: boolean): boolean {
  const { candidate: id } = at;
  if (id === 0 || !at.listAnswering(id).includes(voter)) return true;
  const terms = at.servers[id - 1]?.role === 'candidate' && !isPreVote ? [0, 1] : [1];
  return terms.some((later) => !at.grantsVote(voter, id, termOf(at, id) + later, isPreVote));
}

function listAnswers({ servers }: Moment, id: number, answer: 'granted' | 'refused'): readonly number[] {
  const server = servers[id - 1];
  if (server?.role === 'candidate') return answer === 'granted' ? server.votesGranted : server.votesRefused;
  if (server?.role === 'pre-candidate') return answer === 'granted' ? server.preVotesGranted : server.preVotesRefused;
  return server?.role === 'leader' && answer === 'granted' ? server.votesGranted : [];
}

function hasRecentMajority(at: Moment, id: number, withinUs = at.spec.electionTimeout.lowUs): boolean {
  const [leader, host] = [at.servers[id - 1], at.host(id)];
  if (leader?.role !== 'leader' || host === undefined) return false;
  const nowUs = readClockAt(host.clock, at.world.nowUs);
  const getAgeUs = (other: number): number => (other === id ? 0 : nowUs - (leader.heardUs[other] ?? -Infinity));
  return isMajorityOfVoters(
    leader,
    at.servers.map((server) => server.id).filter((other) => getAgeUs(other) < withinUs),
  );
}

function getMatchIndex(at: Moment, id: number, follower: number): number {
  const leader = at.leader(id);
  return leader?.role === 'leader' ? (leader.matchIndex[follower] ?? 0) : 0;
}

const getCommitIndex = (at: Moment, id: number): number => at.servers[id - 1]?.commitIndex ?? 0;

const PRESENT_FACTS: readonly FactPattern<Moment>[] = [
  // Who leads which term
  ['No server leads', (at) => listRunningLeaders(at.world).length === 0],
  ['(S\\d) leads term #', (at, [id = 0], [term]) => at.leader(id)?.currentTerm === term],
  ['(S\\d), the leader of term #', (at, [id = 0], [term]) => at.leader(id)?.currentTerm === term],
  ['(?:^|\\. )(S\\d) (?:leads[.,]|still has the role of leader)', (at, [id = 0]) => at.leader(id) !== undefined],
  ['(S\\d) does not lead', (at, [id = 0]) => at.leader(id) === undefined],
  [
    '(S\\d) has not yet heard that its term # is over',
    (at, [id = 0], [term = 0]) => at.leader(id)?.currentTerm === term && at.servers.some((s) => s.currentTerm > term),
  ],
  ['@ asks? for votes', (at, ids) => ids.every((id) => at.servers[id - 1]?.role === 'candidate' && at.host(id)?.up)],
  ['(S\\d) is in term #', (at, [id = 0], [term]) => termOf(at, id) === term],
  [
    '(S\\d) is not a candidate',
    (at, [id = 0]) => at.servers[id - 1]?.role !== 'candidate' || at.host(id)?.up === false,
  ],
  ['(S\\d) is not in a newer term than (S\\d)', (at, [id = 0], [other = 0]) => termOf(at, id) <= termOf(at, other)],
  [
    '@ (?:is|are) in a newer term than (S\\d)',
    (at, ids, [id = 0]) => ids.every((other) => listNewer(at, id).includes(other)),
  ],
  [
    'No majority is in a newer term than (S\\d)',
    (at, [id = 0]) => at.servers.some((server) => server.id === id && !isMajorityOfVoters(server, listNewer(at, id))),
  ],
  ['(S\\d) knows that (S\\d) leads', (at, [id = 0], [leader]) => at.servers[id - 1]?.leaderId === leader],
  ['(S\\d) has not heard yet that (S\\d) leads', (at, [id = 0], [leader]) => at.servers[id - 1]?.leaderId !== leader],

  // Who is down
  ['@ (?:has|have) crashed', (at, ids) => ids.every((id) => at.host(id)?.up === false)],
  ['@ (?:was|were) never started', (at, ids) => ids.every((id) => at.host(id)?.life === 0 && termOf(at, id) === 0)],
  ['@ (?:is|are) frozen', (at, ids) => ids.every((id) => at.host(id)?.paused)],
  ['(S\\d) is running', (at, [id = 0]) => at.host(id)?.up === true && at.host(id)?.paused === false],
  ['The disks? of @ hangs?', (at, ids) => ids.every((id) => at.host(id)?.diskSpeed === 'hangs')],
  ['@ lost (?:its disk|their disks)', (at, ids) => ids.every((id) => at.servers[id - 1]?.mayVote !== 'always')],

  // Who answers
  ['(S\\d) leads term \\d+ and reaches a majority', (at, [id = 0]) => at.reachesMajority(id)],
  ['(S\\d)[^.]*no majority (?:answers|can answer) it', (at, [id = 0]) => !at.reachesMajority(id)],
  ['(S\\d) leads term \\d+ but cannot commit', (at, [id = 0]) => !at.reachesMajority(id) && at.needsMajority],
  ['(S\\d) leads term [^.]*only @ can answer it', (at, [id = 0], ids) => ids.join() === at.listAnswering(id).join()],
  ['(S\\d) leads term [^.]*no server can answer it', (at, [id = 0]) => at.listAnswering(id).length === 0],
  ['(S\\d) leads, but (?:only|no answer)', (at, [id = 0]) => !at.reachesMajority(id) && at.needsMajority],
  [
    'Its heartbeats still reach @,',
    (at, ids) => listRunningLeaders(at.world).some((leader) => ids.every((id) => at.reaches(leader.id, id))),
  ],
  ['As long as its heartbeats arrive', (at) => listRunningLeaders(at.world).length > 0],
  ['(S\\d) gets answers only from @', (at, [id = 0], ids) => ids.join() === at.listVoting(id).join()],
  ['(S\\d) gets no answer from any server', (at, [id = 0]) => at.listVoting(id).length === 0],
  [
    'No server gets answers from a majority',
    (at) =>
      at.servers.every(
        ({ id, configuration }) => !configuration.voters.includes(id) || !at.works(id) || !at.reachesMajority(id),
      ),
  ],
  [
    '(S\\d) reaches @, but does not hear',
    (at, [id = 0], ids) => ids.every((other) => at.reaches(id, other) && !at.reaches(other, id)),
  ],
  ['The connection from @ to @ is cut', (at, [from = 0], [to = 0]) => at.link(from, to)?.cut === true],
  ['Messages get from @ to @', (at, [from = 0], [to = 0]) => at.link(from, to)?.cut === false],
  ['connection between @ is cut', (at, [a = 0, b = 0]) => isCut(at, a, b)],
  ['([SC]\\d)–([SC]\\d)(?=[^.]* are cut)', (at, [a = 0], [b = 0]) => isCut(at, a, b)],
  ['# connections are cut', (at, [count = 0]) => at.world.links.filter(({ cut }) => cut).length >= count],
  [
    'The network loses (?:up to )?# %',
    (at, [share = 0]) => at.world.links.some((link) => link.lossPpm === share * 10_000),
  ],
  [
    '[Aa] message (?:between the servers )?can take # ms',
    (at, [ms = 0]) => at.world.links.some((link) => link.highUs === toUs(ms)),
  ],
  ['the shortest election timeout is # ms', (at, [ms = 0]) => at.spec.electionTimeout.lowUs === toUs(ms)],
  ['A majority has answered (S\\d) within', (at, [id = 0]) => hasRecentMajority(at, id)],
  ['No majority has answered (S\\d) for', (at, [id = 0]) => !hasRecentMajority(at, id)],
  [
    '(S\\d) leads, and heard from a majority # ms ago',
    (at, [id = 0], [ms = 0]) => hasRecentMajority(at, id, toUs(ms) + 1) && !hasRecentMajority(at, id, toUs(ms)),
  ],
  [
    '(S\\d) heard from a leader # ms ago',
    (at, [id = 0], [ms = 0]) => {
      const [server, host] = [at.servers[id - 1], at.host(id)];
      if (server === undefined || host === undefined) return false;
      const agoUs = readClockAt(host.clock, at.world.nowUs) - (server.heardLeaderUs ?? -Infinity);
      return server.role !== 'leader' && agoUs === toUs(ms);
    },
  ],
  [
    '(S\\d) has no answer from (S\\d) yet',
    (at, [id = 0], [voter = 0]) => !listAnswers(at, id, 'granted').includes(voter),
  ],
  [
    '(S\\d) knows only that (S\\d) stores everything up to index #',
    (at, [id = 0], [follower = 0], [index]) => getMatchIndex(at, id, follower) === index,
  ],
  [
    '(S\\d) does not know yet what (S\\d) stores',
    (at, [id = 0], [follower = 0]) => getMatchIndex(at, id, follower) === 0,
  ],

  // Counts
  [
    'its new half \\(@\\) has no majority: it takes # of #',
    (at, ids, [needed = 0], [all = 0]) => isShortHalf(at, 'voters', ids, needed) && ids.length === all,
  ],
  [
    'its old half \\(@\\) has no majority: it takes # of #',
    (at, ids, [needed = 0], [all = 0]) => isShortHalf(at, 'old', ids, needed) && ids.length === all,
  ],
  [
    '(S\\d) would need # of # (?:pre-)?votes',
    (at, [id = 0], [needed], [all = 0]) =>
      at.servers[id - 1]?.configuration.voters.length === all &&
      (needed === Math.floor(all / 2) + 1 || !at.needsMajority),
  ],
  [
    '(S\\d) has # of # pre-votes',
    (at, [id = 0], [held], [all]) => {
      const voters = at.servers[id - 1]?.configuration.voters ?? [];
      const given = [id, ...listAnswers(at, id, 'granted')];
      return voters.length === all && voters.filter((voter) => given.includes(voter)).length === held;
    },
  ],
  ['(S\\d) knows only that everything up to index #', (at, [id = 0], [index]) => getCommitIndex(at, id) === index],
  ['(S\\d) has committed index #', (at, [id = 0], [index = 0]) => getCommitIndex(at, id) >= index],
  ['(S\\d) does not know yet that index # is', (at, [id = 0], [index = 0]) => getCommitIndex(at, id) < index],
  ['no majority: # of (?:its )?# servers', (at, [needed = 0], [all = 0]) => lacksMajority(at, needed, all)],
  [
    'The configuration is joint, so it takes a majority of @, and also one of @',
    (at, old, voters) =>
      at.servers.some(
        ({ configuration: c }) => `${c.old?.join()}|${c.voters.join()}` === `${old.join()}|${voters.join()}`,
      ),
  ],
  [
    'As far as (S\\d) knows, # of # voters store index #',
    (at, [id = 0], [held], [all], [index = 0]) => {
      const leader = at.leader(id);
      if (leader?.role !== 'leader') return false;
      const { voters } = leader.configuration;
      const holders = voters.filter(
        (voter) => (voter === id ? leader.durableIndex : (leader.matchIndex[voter] ?? 0)) >= index,
      );
      return voters.length === all && holders.length === held;
    },
  ],
  [
    '(S\\d) has # of # votes',
    (at, [id = 0], [held], [all]) => {
      const server = at.servers[id - 1];
      if (server?.role !== 'candidate') return false;
      const { voters } = server.configuration;
      return (
        voters.length === all &&
        voters.filter((voter) => voter === id || server.votesGranted.includes(voter)).length === held
      );
    },
  ],
  [
    'The log of (S\\d) is # entries behind that of (S\\d)',
    ({ servers }, [id = 0], [entries], [leader = 0]) =>
      (servers[leader - 1]?.log.lastIndex ?? 0) - (servers[id - 1]?.log.lastIndex ?? 0) === entries,
  ],
  [
    'Since # ms, # of # commands? ha(?:s|ve) ended without success',
    (at, [ms = 0], [failed], [ended]) =>
      at.listEndings(ms).length === ended &&
      at.listEndings(ms).filter(({ outcome }) => outcome !== 'ok').length === failed,
  ],
  [
    '# commands? (?:is|are) still waiting for an answer(?:, the oldest)? since # ms',
    ({ world }, [count = 0], [ms = 0]) => {
      const waiting = world.hosts.flatMap(({ state }) =>
        state.kind === 'client' ? [...state.pending, ...state.queued].map(({ startedAtUs }) => startedAtUs) : [],
      );
      return waiting.length === count && Math.min(...waiting) === toUs(ms);
    },
  ],
  [
    '@ (?:is not a voter|are not voters)',
    (at, ids) => ids.every((id) => at.servers[id - 1]?.configuration.voters.includes(id) === false),
  ],
  [
    'The election timer of (S\\d) runs until # ms',
    ({ world }, [id = 0], [ms = 0]) => world.timerDueUs[2 * (id - 1)] === toUs(ms),
  ],
  [
    'election timers? of @ do(?:es)? not run',
    ({ world }, ids) => ids.every((id) => world.timerDueUs[2 * (id - 1)] === Infinity),
  ],

  // Who would vote
  [
    '(S\\d) would give its pre-vote',
    (at, [voter = 0]) => at.candidate === 0 || at.grantsVote(voter, at.candidate, termOf(at, at.candidate) + 1, true),
  ],
  ['(S\\d) cannot give its vote', (at, [voter = 0]) => cannotVote(at, voter, false)],
  ['(S\\d) cannot give its pre-vote', (at, [voter = 0]) => cannotVote(at, voter, true)],
  ['(S\\d) has given (S\\d) its', (at, [voter = 0], [id = 0]) => listAnswers(at, id, 'granted').includes(voter)],
  ['(S\\d) has refused (S\\d) its', (at, [voter = 0], [id = 0]) => listAnswers(at, id, 'refused').includes(voter)],
  [
    '(S\\d) does not have the vote of (S\\d)',
    (at, [id = 0], [voter = 0]) =>
      at.servers[id - 1]?.role === 'pre-candidate' || !listAnswers(at, id, 'granted').includes(voter),
  ],
  [
    '(S\\d) has not voted in term #',
    (at, [voter = 0], [term = 0]) =>
      termOf(at, voter) < term || (termOf(at, voter) === term && at.servers[voter - 1]?.votedFor === null),
  ],
  [
    'The last entry of (S\\d) is index # of term #, that of (S\\d) is index # of term #. So',
    (at, [id = 0], [index], [term], [voter = 0], [ownIndex], [ownTerm]) => {
      const ends = [id, voter].flatMap((of) => [at.servers[of - 1]?.log.lastIndex, at.servers[of - 1]?.log.lastTerm]);
      return ends.join() === [index, term, ownIndex, ownTerm].join() && hasNewerLog(at, voter, id);
    },
  ],
  [
    '(S\\d) would give its vote\\.',
    (at, [voter = 0]) => at.candidate === 0 || at.grantsVote(voter, at.candidate, termOf(at, at.candidate) + 1),
  ],
  [
    '(S\\d) would give its vote, but (S\\d) has no answer',
    (at, [voter = 0], [id = 0]) => at.grantsVote(voter, id, termOf(at, id)),
  ],
  [
    '(S\\d) refuses (S\\d) its vote because of a (?:custom|broken) rule',
    (at, [voter = 0], [id = 0]) => [0, 1].some((later) => !at.grantsVote(voter, id, termOf(at, id) + later)),
  ],
  [
    '(S\\d) voted for (S\\d) in term #',
    (at, [voter = 0], [id], [term]) => termOf(at, voter) === term && at.servers[voter - 1]?.votedFor === id,
  ],
  [
    'The log of (S\\d) is at least as up to date as the log of (S\\d)',
    (at, [id = 0], [voter = 0]) => !hasNewerLog(at, voter, id),
  ],
  [
    'Only @ gets? answers from a majority, and @ ha(?:s|ve) a newer log',
    (at, able, newer) =>
      able.every((id) => at.reachesMajority(id) && newer.some((other) => hasNewerLog(at, other, id))),
  ],
  [
    'So @ do(?:es)? not vote for @',
    (at, voters, ids) => voters.every((voter) => ids.some((id) => !at.grantsVote(voter, id, termOf(at, voter) + 1))),
  ],
];

/** Checks a text about a moment. A sentence that says that it is about a later one is left out. */
export function checkPresentFacts(text: string, moment: RunMoment, candidate = 0): FactCheck {
  return checkFacts(text.replaceAll(/Once S\d is elected: .*/g, ''), new Moment(moment, candidate), PRESENT_FACTS);
}

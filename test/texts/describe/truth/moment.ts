import { createServerBehaviour } from '#engine/broken-rules/behaviour.ts';
import { getServerRaftConfig } from '#engine/cluster/cluster.ts';
import type { ClusterHost, ClusterSpec, FinishedOperation } from '#engine/cluster/types.ts';
import { readClockAt } from '#engine/simulation/clock.ts';
import type { NetworkLink } from '#engine/simulation/types.ts';
import type { Input } from '#raft/inputs-and-effects.ts';
import type { Server } from '#raft/server.ts';
import type { Flags } from '#raft/switches.ts';
import {
  isMajorityOfVoters,
  listRaftServerStates,
  listRunningLeaders,
  type RunMoment,
} from '../../../features/why-not/model/observed.ts';

type UntimedInput<Each = Input> = Each extends unknown ? Omit<Each, 'localUs'> : never;

interface TrialOptions {
  /** Follows Raft instead of the run's custom and broken rules. */
  readonly isRaft?: boolean;
  readonly laterUs?: number;
  readonly switches?: Partial<Flags>;
}

export function withRaftRules({ rules: _, code: __, ...spec }: ClusterSpec): ClusterSpec {
  return { ...spec, broken: [] };
}

/** The state of a run at one moment, and what its servers would do next. */
export class Moment {
  readonly spec: RunMoment['spec'];
  readonly world: RunMoment['world'];
  readonly servers: readonly Server[];

  constructor({ spec, world }: RunMoment) {
    this.spec = spec;
    this.world = world;
    this.servers = listRaftServerStates(world);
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

  /** A leader sends requests only to its members and to servers that catch up, so no other can reply to it. */
  listReplyingMembers(leader: number): number[] {
    const server = this.servers[leader - 1];
    const { voters = [], learners = [], old } = server?.configuration ?? {};
    const newcomers = server?.role === 'leader' ? (server.change?.catchUp?.servers ?? []) : [];
    const members = [...voters, ...learners, ...(old ?? []), ...newcomers];
    return this.listAnswering(leader).filter((other) => members.includes(other));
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

  termOf(id: number): number {
    return this.servers[id - 1]?.currentTerm ?? 0;
  }

  hasNewerLog(id: number, than: number): boolean {
    const [a, b] = [this.servers[id - 1]?.log, this.servers[than - 1]?.log];
    return a !== undefined && b !== undefined && (a.lastTerm - b.lastTerm || a.lastIndex - b.lastIndex) > 0;
  }

  /** Hands a server an input, and returns its next state and the messages that it sends. */
  step(server: Server, input: UntimedInput, { isRaft = false, laterUs = 0, switches }: TrialOptions = {}) {
    const host = this.host(server.id);
    const localUs = readClockAt(host?.clock ?? null, this.world.nowUs) + laterUs;
    const config = { ...getServerRaftConfig(this.spec, server.id, false, host?.switches), ...switches };
    const behaviour = createServerBehaviour(isRaft ? withRaftRules(this.spec) : this.spec);
    const { server: next, effects } = behaviour.step(server, { ...input, localUs }, config);
    return { next, sent: effects.filter((effect) => effect.type === 'Send') };
  }

  /** Hands the voter a request of the candidate, for the candidate's term or for a later one. */
  grantsVote(voter: number, id: number, term: number, isPreVote = false, options?: TrialOptions): boolean {
    const [server, candidate] = [this.servers[voter - 1], this.servers[id - 1]];
    if (server === undefined || candidate === undefined) return false;
    const { lastIndex: lastLogIndex, lastTerm: lastLogTerm } = candidate.log;
    const request = { term, candidateId: id, lastLogIndex, lastLogTerm };
    const message = isPreVote
      ? ({ type: 'PreVoteRequest', ...request } as const)
      : ({ type: 'RequestVoteRequest', ...request, byTransfer: false } as const);
    const { sent } = this.step(server, { type: 'MessageReceived', from: id, message }, options);
    return sent.some((send) => 'voteGranted' in send.message && send.message.voteGranted);
  }

  listEndings(sinceUs: number): FinishedOperation[] {
    const all = this.world.hosts.flatMap(({ state }) => (state.kind === 'client' ? state.finished.toArray() : []));
    return all.filter(({ finishedAtUs }) => finishedAtUs >= sinceUs);
  }
}

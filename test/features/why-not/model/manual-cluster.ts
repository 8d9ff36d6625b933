import { openClusterRun } from '#engine/cluster/cluster.ts';
import {
  type ClusterAction,
  type ClusterEnvelope,
  type ClusterRun,
  type ClusterSpec,
  ELECTION_TIMER,
  HEARTBEAT_TIMER,
  TIMER_NAMES,
  type WireMessage,
  type World,
} from '#engine/cluster/types.ts';
import { runActionNow } from '#engine/simulation/actions.ts';
import { localToVirtualTime } from '#engine/simulation/clock.ts';
import { type Address, CLIENT_ADDRESS_BASE } from '#engine/simulation/types.ts';
import { INITIAL_PLAN_PROGRESS } from '#engine/simulation/world.ts';
import type { Server } from '#raft/server.ts';

type MessageFilter = (message: WireMessage) => boolean;
const ANY_MESSAGE: MessageFilter = () => true;

/**
 * A cluster in which nothing happens unless the test triggers it: all messages are held and all timers are frozen. It
 * uses only actions available to a user, so any state reached here is also reachable in the real run.
 */
export class ManuallyDrivenCluster {
  run: ClusterRun;
  private readonly spec: ClusterSpec;

  constructor(spec: ClusterSpec, world: World) {
    this.spec = { ...spec, actions: [], holdMessages: true };
    this.run = openClusterRun(this.spec, world);
    this.holdMessagesAndTimers();
  }

  server(id: number): Server {
    const { state } = this.run.host(id);
    if (state.kind !== 'server') throw new Error(`${id} is no server`);
    return state.raft;
  }

  get servers(): readonly Server[] {
    return this.run.hosts.flatMap(({ state }) => (state.kind === 'server' ? [state.raft] : []));
  }

  act(action: ClusterAction): void {
    runActionNow(this.run, action);
  }

  isCut(from: Address, to: Address): boolean {
    return this.run.links[this.run.linkIndex(from, to)]?.cut === true;
  }

  /** Holds all in-flight messages and freezes all timers. Only disk writes continue. */
  private holdMessagesAndTimers(): void {
    for (const item of this.run.queue.sorted()) {
      if (item.kind === 'envelope') this.act({ do: 'hold', message: item });
    }
    for (const { address, up, paused, frozen } of this.run.hosts) {
      if (!up || paused) continue;
      for (let timer = 0; timer < TIMER_NAMES.length; timer++) {
        if (frozen[timer] !== true) this.act({ do: 'freezeTimer', server: address, timer });
      }
    }
  }

  /** Runs until all pending disk writes have completed. */
  settle(): void {
    while (this.run.advance());
  }

  wake(server: number): void {
    const { up, paused } = this.run.host(server);
    if (!up) this.act({ do: 'restart', server });
    else if (paused) this.act({ do: 'resume', server });
    this.holdMessagesAndTimers();
    this.settle();
  }

  fireTimer(server: number, timer: number = ELECTION_TIMER): void {
    this.act({ do: 'fireTimer', server, timer });
    this.settle();
  }

  /** Advances time until the server has not heard from a leader for one election timeout. */
  waitForSilence(id: number, electionTimeoutUs: number): void {
    const { clock } = this.run.host(id);
    const { heardLeaderUs } = this.server(id);
    if (heardLeaderUs !== null) this.waitUntil(localToVirtualTime(clock, heardLeaderUs + electionTimeoutUs));
  }

  /** Advances time to `atUs` without triggering any timer or message. */
  waitUntil(atUs: number): void {
    if (atUs <= this.run.nowUs) return;
    // A no-op action (the server has already joined), which only forces a step at that time.
    const nothing = { place: { atUs }, action: { do: 'join', server: 1 } as const };
    this.run = openClusterRun(
      { ...this.spec, actions: [nothing] },
      { ...this.run.world(), actionsDone: INITIAL_PLAN_PROGRESS },
    );
    this.settle();
    this.run = openClusterRun(this.spec, { ...this.run.world(), actionsDone: INITIAL_PLAN_PROGRESS });
  }

  /** Delivers the matching held messages in sending order, unless the link is cut. Returns how many were delivered. */
  deliver(
    from: Address,
    to: Address,
    matches: MessageFilter = ANY_MESSAGE,
    excluded: readonly ClusterEnvelope[] = [],
  ): number {
    if (this.isCut(from, to)) return 0;
    const matching = this.run.held.filter((envelope: ClusterEnvelope) => {
      return envelope.from === from && envelope.to === to && matches(envelope.message) && !excluded.includes(envelope);
    });
    for (const envelope of matching.sort((a, b) => a.ordinal - b.ordinal))
      this.act({ do: 'deliver', message: envelope });
    this.settle();
    return matching.length;
  }

  /** Exchanges replication messages between a leader and a follower until `done`, for at most 200 rounds. */
  replicate(leader: number, follower: number, done: () => boolean): void {
    const { currentTerm } = this.server(leader);
    const request: MessageFilter = ({ type, ...message }) =>
      (type === 'AppendEntriesRequest' || type === 'InstallSnapshotRequest') &&
      'term' in message &&
      message.term === currentTerm;
    const answer: MessageFilter = ({ type }) => type === 'AppendEntriesResponse' || type === 'InstallSnapshotResponse';
    for (let round = 0; round < 200 && !done(); round++) {
      const moved = this.deliver(leader, follower, request) + this.deliver(follower, leader, answer);
      if (done() || moved > 0) continue;
      if (this.server(leader).role !== 'leader' || this.server(leader).currentTerm !== currentTerm) return;
      this.fireTimer(leader, HEARTBEAT_TIMER);
    }
  }

  /** Delivers a candidate's or pre-candidate's vote request to a voter, and the response back. */
  askForVote(candidate: number, voter: number): void {
    const { role, currentTerm } = this.server(candidate);
    if (role !== 'candidate' && role !== 'pre-candidate') return;
    const asks: MessageFilter = (message) =>
      (message.type === 'RequestVoteRequest' && message.term === currentTerm && role === 'candidate') ||
      (message.type === 'PreVoteRequest' && message.term === currentTerm + 1 && role === 'pre-candidate');
    const isVoteResponse: MessageFilter = ({ type }) => type === 'RequestVoteResponse' || type === 'PreVoteResponse';
    this.deliver(
      voter,
      candidate,
      (message) => isVoteResponse(message) && 'voteGranted' in message && message.voteGranted,
    );
    const is = this.server(candidate);
    if (is.role !== role || is.currentTerm !== currentTerm) return;
    // Exclude responses to earlier requests, because the voter may answer differently this time.
    const old = this.run.held.slice();
    if (this.deliver(candidate, voter, asks) === 0) {
      this.fireTimer(candidate, HEARTBEAT_TIMER);
      this.deliver(candidate, voter, asks);
    }
    this.deliver(voter, candidate, isVoteResponse, old);
  }

  /** Delivers a client's request and any responses that redirect it, until it reaches its destination. */
  routeClientRequest(client: Address, request: number): void {
    const asks: MessageFilter = (message) => message.type === 'ClientRequest' && message.request === request;
    const isRedirect: MessageFilter = (message) =>
      message.type === 'ClientResponse' && message.request === request && message.status !== 'ok';
    for (let round = 0; round < 8; round++) {
      let moved = 0;
      for (const { id } of this.servers) {
        moved += this.deliver(client, id, asks);
        moved += this.deliver(id, client, isRedirect);
      }
      if (moved === 0) return;
    }
  }

  /** Submits a command to the leader from the first client that can reach it. */
  command(leader: number): void {
    for (const { address } of this.run.hosts) {
      if (address <= CLIENT_ADDRESS_BASE || this.isCut(address, leader)) continue;
      const operation = { kind: 'set', key: 'more', value: 1 } as const;
      this.act({ do: 'tell', address, order: { operation, server: leader } });
      this.settle();
      this.deliver(address, leader);
      return;
    }
  }
}

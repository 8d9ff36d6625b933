import { openClusterRun } from '../../../src/engine/cluster/cluster.ts';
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
} from '../../../src/engine/cluster/types.ts';
import { runActionNow } from '../../../src/engine/simulation/actions.ts';
import { localToVirtualTime } from '../../../src/engine/simulation/clock.ts';
import { type Address, CLIENT_ADDRESS_BASE } from '../../../src/engine/simulation/types.ts';
import { INITIAL_PLAN_PROGRESS } from '../../../src/engine/simulation/world.ts';
import type { Server } from '../../../src/raft/server.ts';

type MessageFilter = (message: WireMessage) => boolean;
const ANY_MESSAGE: MessageFilter = () => true;

/**
 * A world in which nothing happens but what is done to it: all messages are held, all timers frozen. What is done are
 * actions that anybody can take, so whatever comes about here can come about in the run.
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

  /** Everything that moves by itself stands still: writes alone go on. */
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

  /** All writes come to their end. */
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

  /** So much time goes by that a server has heard from no leader for an election timeout. */
  waitForSilence(id: number, electionTimeoutUs: number): void {
    const { clock } = this.run.host(id);
    const { heardLeaderUs } = this.server(id);
    if (heardLeaderUs !== null) this.waitUntil(localToVirtualTime(clock, heardLeaderUs + electionTimeoutUs));
  }

  /** Time goes by, and nothing else. */
  waitUntil(atUs: number): void {
    if (atUs <= this.run.nowUs) return;
    // An action that is ignored, as its server is there already: a step at that time, and no more.
    const nothing = { place: { atUs }, action: { do: 'join', server: 1 } as const };
    this.run = openClusterRun(
      { ...this.spec, actions: [nothing] },
      { ...this.run.world(), actionsDone: INITIAL_PLAN_PROGRESS },
    );
    this.settle();
    this.run = openClusterRun(this.spec, { ...this.run.world(), actionsDone: INITIAL_PLAN_PROGRESS });
  }

  /** What is on its way there arrives, in the order of sending, unless the link is cut. Tells how much that was. */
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

  /** A leader and a follower talk, until `done` or for so long. */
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

  /** A candidate, or pre-candidate, asks a voter and hears from it. */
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
    // What the voter said when it was asked before is not what it says now.
    const old = this.run.held.slice();
    if (this.deliver(candidate, voter, asks) === 0) {
      this.fireTimer(candidate, HEARTBEAT_TIMER);
      this.deliver(candidate, voter, asks);
    }
    this.deliver(voter, candidate, isVoteResponse, old);
  }

  /** A client's question gets where it goes, and so do the answers that send it on. */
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

  /** A command for a leader, from the first client that reaches it. */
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

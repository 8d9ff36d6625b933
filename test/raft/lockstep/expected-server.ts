import type { Operation, Value } from '#raft/command.ts';
import type { ChoiceName } from './choices.ts';
import { execute } from './expected-store.ts';
import type { ClientCall, Incoming, Outgoing, PairedAppendResponse, PeerMessage } from './messages.ts';
import * as reference from './reference.ts';

export type ServerInput =
  Incoming | { readonly type: 'electionTimeout' | 'heartbeatTimeout' | 'writeCompleted' | 'crash' | 'restart' };

export interface StepEffects {
  /** The messages that leave the server in this step. */
  readonly sent: Outgoing[];
  resetsElectionTimer: boolean;
  resetsHeartbeatTimer: boolean;
}

interface PendingWrite {
  readonly state: reference.PersistentState;
  /** The messages that leave when the write completes. */
  readonly held: Outgoing[];
}

interface ClientCommand {
  readonly kind: 'client';
  readonly operation: Operation;
}

function createEffects(): StepEffects {
  return { sent: [], resetsElectionTimer: false, resetsHeartbeatTimer: false };
}

/**
 * Predicts what one server of the engine does: the reference, with a disk, clients and the choices in `CHOICES`. It gets
 * the same inputs as that server and never reads its state.
 */
export class ExpectedServer {
  state: reference.Server;
  disk: reference.PersistentState;
  writes: PendingWrite[] = [];
  isUp = true;
  /** The leader of the current term, if the server knows it (P28). */
  leaderId: string | null = null;
  readonly store = new Map<string, Value>();

  /** The calls that wait for their entries to be applied, by log index. */
  private readonly waitingCalls = new Map<number, ClientCall>();
  /** For each follower with a batch of entries in flight, the last index of that batch. */
  private readonly batchEnds = new Map<string, number>();
  private effects = createEffects();
  private isDiskInstant = true;

  private readonly maxEntries: number;
  private readonly countChoice: (name: ChoiceName) => void;

  constructor(id: string, peers: readonly string[], maxEntries: number, countChoice: (name: ChoiceName) => void) {
    this.state = reference.initialServer(id, peers);
    this.disk = reference.persistentState(this.state);
    this.maxEntries = maxEntries;
    this.countChoice = countChoice;
  }

  /** `input` is null for a step that the server does not notice, such as being paused. */
  step(input: ServerInput | null, isDiskInstant: boolean): StepEffects {
    this.effects = createEffects();
    this.isDiskInstant = isDiskInstant;
    if (input === null) return this.effects;

    const before = this.state;
    this.handle(input);
    if (!this.isUp) return this.effects;

    this.adopt(reference.becomeLeader(this.state));
    this.handleRoleChange(before);
    this.advanceCommitIndex();
    this.sendRequests(before, input.type === 'heartbeatTimeout');
    return this.effects;
  }

  private handle(input: ServerInput): void {
    switch (input.type) {
      case 'electionTimeout':
        return this.startElection();
      case 'heartbeatTimeout':
        this.effects.resetsHeartbeatTimer = true;
        return;
      case 'writeCompleted':
        return this.completeWrite();
      case 'crash':
        return this.crash();
      case 'restart':
        this.isUp = true;
        return this.adopt(reference.restart(this.state.id, this.state.peers, this.disk));
      case 'clientCall':
        return this.receiveCall(input);
      default:
        return this.receive(input);
    }
  }

  /** Takes over the outcome of an action of the reference, except for its response. */
  private adopt({ server, resetsElectionTimer, applied }: reference.Outcome): void {
    const before = this.state;
    this.state = server;
    this.effects.resetsElectionTimer ||= resetsElectionTimer;

    const hasNewTerm = server.currentTerm !== before.currentTerm;
    if (hasNewTerm) this.leaderId = null;
    if (hasNewTerm || server.votedFor !== before.votedFor || server.log !== before.log) this.startWrite();

    if (before.role === 'leader' && server.role !== 'leader') this.stepDown();
    for (const entry of applied) this.apply(entry);
  }

  // Roles

  private startElection(): void {
    this.adopt(reference.timeout(this.state));
    if (this.state.role !== 'candidate' || this.writes.length === 0) return;

    this.countChoice('ownVoteCountsWhenDurable');
    this.state = { ...this.state, votesResponded: [], votesGranted: [] };
  }

  private handleRoleChange(before: reference.Server): void {
    const { id, role, currentTerm } = this.state;
    if (role === before.role && currentTerm === before.currentTerm) return;

    this.batchEnds.clear();
    this.effects.resetsHeartbeatTimer = true;
    if (role === 'leader') this.leaderId = id;
  }

  private stepDown(): void {
    if (!this.effects.resetsElectionTimer) this.countChoice('stepDownResetsTimer');
    this.effects.resetsElectionTimer = true;

    for (const { from, request } of this.waitingCalls.values()) {
      this.countChoice('deposedLeaderAnswersUnknown');
      this.send({ type: 'ClientResponse', to: from, request, status: 'unknown' });
    }
    this.waitingCalls.clear();
  }

  private crash(): void {
    this.isUp = false;
    this.state = reference.restart(this.state.id, this.state.peers, this.disk).server;
    this.leaderId = null;
    this.writes = [];
    this.store.clear();
    this.waitingCalls.clear();
  }

  // Messages from other servers

  private receive(message: PeerMessage): void {
    const isCurrentResponse =
      message.type === 'appendResponse' && this.state.role === 'leader' && message.term === this.state.currentTerm;
    if (isCurrentResponse) return this.receiveAppendResponse(message);

    const outcome = reference.receive(this.state, message);
    this.adopt(outcome);

    const { response } = outcome;
    if (response?.type === 'voteResponse') this.send(response);
    if (response?.type === 'appendResponse' && message.type === 'appendRequest') {
      if (message.term === this.state.currentTerm) this.leaderId = message.from;
      this.send({ ...response, prevLogIndex: message.prevLogIndex });
    }
  }

  private receiveAppendResponse(response: PairedAppendResponse): void {
    const { from: peer, success, prevLogIndex } = response;
    const { nextIndex, matchIndex } = this.state;
    if (!success && prevLogIndex + 1 !== nextIndex[peer]) return this.countChoice('outdatedRejectionIsIgnored');
    if (!success && prevLogIndex === matchIndex[peer]) {
      // The reference does not go below 1 either.
      if (prevLogIndex > 0) this.countChoice('nextIndexStaysAboveMatchIndex');
      return;
    }

    this.adopt(reference.receive(this.state, response));
    if (!success || response.matchIndex >= (this.batchEnds.get(peer) ?? 0)) this.batchEnds.delete(peer);
  }

  // Clients

  private receiveCall(call: ClientCall): void {
    const command: ClientCommand = { kind: 'client', operation: call.operation };
    this.adopt(reference.clientRequest(this.state, command));

    const answer = { type: 'ClientResponse', to: call.from, request: call.request } as const;
    if (this.state.role === 'leader') {
      this.waitingCalls.set(this.state.log.length, call);
    } else if (this.leaderId === null) {
      this.countChoice('clientIsRefused');
      this.send({ ...answer, status: 'refused' });
    } else {
      this.countChoice('clientIsRedirected');
      this.send({ ...answer, status: 'redirect', leaderHint: Number(this.leaderId) });
    }
  }

  private advanceCommitIndex(): void {
    const { state } = this;
    const unrestricted = reference.advanceCommitIndex(state);
    if (unrestricted.server.commitIndex === state.commitIndex) return;

    // Writes complete in order and a leader's vote is durable, so its disk holds a prefix of its log.
    const durable = reference.advanceCommitIndex({ ...state, log: this.disk.log });
    if (durable.server.commitIndex < unrestricted.server.commitIndex) this.countChoice('ownEntriesCountWhenDurable');
    this.adopt({ ...durable, server: { ...durable.server, log: state.log } });
  }

  private apply({ index, term, command }: reference.AppliedEntry): void {
    const result = execute(this.store, (command as ClientCommand).operation);
    const call = this.waitingCalls.get(index);
    if (call === undefined) return;

    this.waitingCalls.delete(index);
    this.send({ type: 'ClientResponse', to: call.from, request: call.request, status: 'ok', result, index, term });
  }

  // Sending

  private sendRequests(before: reference.Server, isHeartbeat: boolean): void {
    for (const peer of this.state.peers) {
      const isRequired = reference.mustSend(before, this.state, peer);
      if (!isRequired && !isHeartbeat) continue;

      if (this.state.role === 'candidate') this.sendVoteRequest(peer, isHeartbeat);
      else if (this.batchEnds.has(peer) && !isHeartbeat) this.countChoice('oneBatchInFlight');
      else this.sendAppendRequest(peer, isHeartbeat);
    }
  }

  private sendVoteRequest(peer: string, isHeartbeat: boolean): void {
    const request = reference.voteRequest(this.state, peer);
    if (request === null) return;

    if (isHeartbeat) this.countChoice('voteRequestsAreRepeated');
    this.send(request);
  }

  private sendAppendRequest(peer: string, isHeartbeat: boolean): void {
    const request = reference.appendRequest(this.state, peer, this.maxEntries);
    if (request === null) return;

    const hasEntries = request.entries.length > 0;
    const lastIndex = request.prevLogIndex + request.entries.length;
    if (isHeartbeat) this.countChoice(hasEntries ? 'heartbeatRepeatsEntries' : 'idleHeartbeat');
    if (lastIndex < this.state.log.length) this.countChoice('batchesAreLimited');

    if (hasEntries) this.batchEnds.set(peer, lastIndex);
    this.send(request);
  }

  private send(message: Outgoing): void {
    const lastWrite = this.writes.at(-1);
    if (lastWrite !== undefined) this.countChoice('messagesWaitForDisk');
    (lastWrite?.held ?? this.effects.sent).push(message);
  }

  // The disk

  /** Even on an instant disk, a write cannot overtake those that began while the disk was slow. */
  private startWrite(): void {
    const state = reference.persistentState(this.state);
    if (this.isDiskInstant && this.writes.length === 0) this.disk = state;
    else this.writes.push({ state, held: [] });
  }

  private completeWrite(): void {
    const write = this.writes.shift();
    if (write === undefined) return;

    this.disk = write.state;
    this.effects.sent.push(...write.held);

    // As in raft.tla, the candidate's own vote arrives like any other. The reference ignores it if it is stale.
    const { id } = this.state;
    const { currentTerm: term, votedFor } = write.state;
    if (votedFor !== id) return;
    this.adopt(reference.receive(this.state, { type: 'voteResponse', from: id, to: id, term, voteGranted: true }));
  }
}

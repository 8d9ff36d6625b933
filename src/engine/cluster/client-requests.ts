import type { Command, DirectRead } from '#raft/command.ts';
import type { Input } from '#raft/inputs-and-effects.ts';
import type { Server } from '#raft/server.ts';
import type { RaftConfig } from '#raft/switches.ts';
import type { Address } from '../simulation/types.ts';
import { EMPTY_STATE_MACHINE, machineFromSnapshotData, StateMachineDraft } from './machine.ts';
import type { CommandResult } from './sessions.ts';
import type { ClientRequest, ClientResponse, RequestFromClient, ServerMember, WireMessage } from './types.ts';

export function isRequestFromClient(message: Exclude<WireMessage, ClientResponse>): message is RequestFromClient {
  return (
    message.type === 'ClientRequest' || message.type === 'RegisterClientRequest' || message.type === 'KeepAliveRequest'
  );
}

/** Builds the log command for a client's request, including the data needed to detect duplicates. */
export function requestToCommand(
  incoming: RequestFromClient,
  client: number,
  localUs: number,
  config: RaftConfig,
): Command {
  // Entries carry a timestamp only if sessions expire by time.
  const timed = config.sessionTimeoutMs > 0 && config.sessions === 'sessions' ? { leaderUs: localUs } : null;

  switch (incoming.type) {
    case 'RegisterClientRequest':
      return { kind: 'register', ...timed };
    case 'KeepAliveRequest':
      return { kind: 'keepAlive', session: incoming.session, ...timed };
    case 'ClientRequest': {
      const { operation, request, session, firstUnanswered } = incoming;
      if (config.sessions === 'scanLog') return { kind: 'client', operation, tag: { client, request } };
      if (session === undefined)
        return timed === null ? { kind: 'client', operation } : { kind: 'client', operation, ...timed };

      const stamp = { session, sequence: request, firstUnanswered: firstUnanswered ?? request };
      return timed === null ? { kind: 'client', operation, stamp } : { kind: 'client', operation, stamp, ...timed };
    }
  }
}

/** Returns the result of the entry at `index`, computed by replaying the server's log from its snapshot. */
export function replayResultAt({ log, snapshot }: Server, index: number): CommandResult {
  const draft = new StateMachineDraft(snapshot === null ? EMPTY_STATE_MACHINE : machineFromSnapshotData(snapshot.data));
  let result: CommandResult = { ok: true, value: null };
  for (let next = (snapshot?.lastIndex ?? 0) + 1; next <= index; next++) {
    const entry = log.entryAt(next);
    if (entry !== undefined) result = draft.apply(next, entry.command);
  }
  return result;
}

/** Returns the response cached in the client's session, or null if there is none or the server is not the leader. */
export function findCachedResponse({ raft, machine }: ServerMember, message: WireMessage): ClientResponse | null {
  if (raft.role !== 'leader' || message.type !== 'ClientRequest' || message.session === undefined) return null;
  const { request } = message;
  const stored = machine.sessions.get(message.session)?.responses.get(request);
  if (stored === undefined) return null;
  const { result, index } = stored;
  return { type: 'ClientResponse', request, status: 'ok', result, index, term: raft.log.termAt(index) ?? 0 };
}

/** Builds the Raft input for a read that bypasses the log. */
export function createReadInput(message: ClientRequest, mode: DirectRead, from: Address, localUs: number): Input {
  const { request, operation, minIndex = 0 } = message;
  const tag = { client: from, request };
  return { type: 'ReadReceived', mode, command: { kind: 'client', operation }, tag, minIndex, localUs };
}

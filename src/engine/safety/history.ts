import type { DirectRead, Operation } from '#raft/command.ts';
import { isServerHost } from '../cluster/hosts.ts';
import type { CommandResult } from '../cluster/sessions.ts';
import type { ClientMember, FinishedOperation, World } from '../cluster/types.ts';

/** One operation as its client saw it: when it was called, when it returned, and with what. */
export interface HistoryCall {
  readonly client: number;
  readonly request: number;
  readonly operation: Operation;
  readonly calledAtUs: number;
  /** Infinity if the call has not returned or its outcome is unknown. It may then take effect at any later time. */
  readonly returnedAtUs: number;
  /**
   * The call and return as step numbers. These define the order, because no time passes when the user steps manually.
   */
  readonly calledStep: number;
  readonly returnedStep: number;
  /** The result, or null if it is unknown whether the operation took effect. */
  readonly result: CommandResult | null;
  /** How a read that bypassed the log was served. Absent for operations that went through the log. */
  readonly read?: DirectRead | undefined;
}

export function formatCallId({ client, request }: Pick<HistoryCall, 'client' | 'request'>): string {
  return `${client}#${request}`;
}

const UNKNOWN_OUTCOME = { returnedAtUs: Infinity, returnedStep: Infinity, result: null };

/** Returns a copy of the call as if it had never returned. */
export function withUnknownOutcome(call: HistoryCall): HistoryCall {
  return { ...call, ...UNKNOWN_OUTCOME };
}

export function listClients(hosts: World['hosts']): ClientMember[] {
  return hosts.map(({ state }) => state).filter((state) => state.kind === 'client');
}

/** Timestamps before the start of the run, so that the initial state precedes every client call. */
const BEFORE_RUN = { calledAtUs: -2, returnedAtUs: -1, calledStep: -2, returnedStep: -1 };

/**
 * Converts the initial logs and state machines of a run into synthetic calls. An entry that is not yet applied may take
 * effect later, or never.
 */
export function initialStateHistory({ hosts }: Pick<World, 'hosts'>): HistoryCall[] {
  const servers = hosts.filter(isServerHost).map(({ state }) => state);
  const [first, ...others] = servers;
  if (first === undefined) return [];

  const ahead = others.reduce(
    (most, server) => (server.raft.lastApplied > most.raft.lastApplied ? server : most),
    first,
  );
  const applied = [...ahead.machine.contents].map(([key, value], request): HistoryCall => {
    const operation = { kind: 'set', key, value } as const;
    return { client: 0, request, operation, ...BEFORE_RUN, result: { ok: true, value } };
  });

  const open = new Map<string, HistoryCall>();
  for (const { raft } of servers) {
    for (let index = ahead.raft.lastApplied + 1; index <= raft.log.lastIndex; index++) {
      const entry = raft.log.entryAt(index);
      if (entry?.command.kind !== 'client') continue;
      // Negative request numbers keep these calls apart from the applied ones.
      const started = { request: -index, operation: entry.command.operation, startedAtUs: -1, startedStep: -1 };
      open.set(`${index} ${entry.term}`, toUnfinishedCall(0, started));
    }
  }

  return [...applied, ...open.values()];
}

/** Returns the calls of all clients so far, optionally filtered. Pending calls may or may not have taken effect. */
export function buildClientHistory(
  clients: readonly ClientMember[],
  matches: (operation: Operation) => boolean = () => true,
): HistoryCall[] {
  const calls: HistoryCall[] = [];
  for (const { address, pending, finished } of clients) {
    // A retry continues its request, so a later ending or a new attempt replaces an unknown outcome.
    const byRequest = new Map<number, HistoryCall>();
    for (let index = 0; index < finished.length; index++) {
      const operation = finished.get(index);
      const call = operation !== undefined && matches(operation.operation) ? toHistoryCall(address, operation) : null;
      if (call !== null) byRequest.set(call.request, call);
    }
    for (const asked of pending)
      if (matches(asked.operation)) byRequest.set(asked.request, toUnfinishedCall(address, asked));
    for (const call of byRequest.values()) calls.push(call);
  }
  return calls;
}

/**
 * Converts a finished operation into a call, or null if it was never sent. A failed operation may still have taken
 * effect: its client knows that the request was not appended, but not whether the network delivered a duplicate.
 */
export function toHistoryCall(client: number, finished: FinishedOperation): HistoryCall | null {
  const { finishedAtUs: returnedAtUs, finishedStep: returnedStep, outcome, reason, result, read } = finished;
  if (reason === 'noSession') return null;
  const call = toUnfinishedCall(client, finished);
  return outcome !== 'ok' || result === null ? call : { ...call, returnedAtUs, returnedStep, result, read };
}

type Started = Pick<FinishedOperation, 'request' | 'operation' | 'startedAtUs' | 'startedStep'>;

function toUnfinishedCall(client: number, { request, operation, startedAtUs, startedStep }: Started): HistoryCall {
  return { client, request, operation, calledAtUs: startedAtUs, calledStep: startedStep, ...UNKNOWN_OUTCOME };
}

import type { FinishedOperation, World } from '#engine/cluster/types.ts';
import { listClients } from '#engine/safety/history.ts';
import { messagesInFlight } from '#engine/simulation/world.ts';
import type { Operation } from '#raft/command.ts';
import { toLabel } from './entry-namer.ts';

type Cluster = Pick<World, 'hosts'>;

/** What the clients have heard by the end of a run. A script has one client, which stands for all of them. */
export class ClientAnswers {
  private readonly end: World;
  private readonly heard: readonly FinishedOperation[];
  /** The keys of the answers that a script may give. */
  private readonly allowed: string[];

  constructor(end: World) {
    this.end = end;
    this.heard = listAnswers(end);
    this.allowed = this.heard.map(toKey);

    // A script's client neither times out nor retries. It learns from the deposed leader that an outcome is unknown.
    for (const { finished, pending } of listClients(end.hosts)) {
      for (const { operation, reason, retries } of finished.toArray())
        if (reason === 'timeout' || retries > 0) this.allowed.push(toUnknownKey(operation));
      pending.forEach(({ operation, uncertain }) => {
        if (uncertain) this.allowed.push(toUnknownKey(operation));
      });
    }
  }

  /** Lists the answers that a script has given and the run has not. */
  listInvented(script: Cluster): FinishedOperation[] {
    return subtract(listAnswers(script), this.allowed);
  }

  listMissing(script: Cluster): FinishedOperation[] {
    return subtract(this.heard, listAnswers(script).map(toKey));
  }

  /** Whether such an answer is on its way when the run ends. */
  isInFlight({ server, outcome, index }: FinishedOperation): boolean {
    return messagesInFlight(this.end).some(({ from, doomed, message }) => {
      if (doomed || from !== server || message.type !== 'ClientResponse') return false;
      return message.status === 'ok' ? message.index === index : message.status === outcome;
    });
  }
}

function listAnswers({ hosts }: Cluster): FinishedOperation[] {
  const finished = listClients(hosts).flatMap((client) => client.finished.toArray());
  return finished.filter(({ reason }) => reason !== 'timeout');
}

/** A read is identified by its value, and any other command by its entry. */
function toKey({ operation, outcome, index, result }: FinishedOperation): string {
  if (outcome === 'unknown') return toUnknownKey(operation);
  return JSON.stringify([toLabel(operation), outcome, operation.kind === 'get' ? result : index]);
}

function toUnknownKey(operation: Operation): string {
  return JSON.stringify([toLabel(operation), 'unknown']);
}

/** Each key cancels one answer, because a command can be sent several times. */
function subtract(answers: readonly FinishedOperation[], keys: readonly string[]): FinishedOperation[] {
  const counts = new Map<string, number>();
  for (const key of keys) counts.set(key, (counts.get(key) ?? 0) + 1);

  const rest: FinishedOperation[] = [];
  for (const answer of answers) {
    const key = toKey(answer);
    const count = counts.get(key) ?? 0;
    if (count === 0) rest.push(answer);
    else counts.set(key, count - 1);
  }
  return rest;
}

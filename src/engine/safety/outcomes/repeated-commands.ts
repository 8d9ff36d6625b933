import type { ServerChange } from '../change.ts';
import type { MonitorFacts } from '../facts/facts.ts';
import type { AppendedRequest, RepeatedCommand } from '../facts/settings.ts';

/**
 * Finds the commands that run more than once. Without sessions, an entry does not say which request it is for, and equal
 * commands may be different requests. So each request is recorded when a leader appends it.
 */

/** Counts commands rather than runs. */
export function countRepeatedCommands(repeats: readonly RepeatedCommand[]): number {
  return repeats.filter(({ runs }) => runs === 2).length;
}

export function recordAppendedRequest({ was, is, firstNew, step }: ServerChange, facts: MonitorFacts): void {
  const envelope = step?.envelope ?? null;
  if (step === null || envelope?.message.type !== 'ClientRequest') return;

  // Under a broken rule, a leader can write the command over its last entry.
  const index = Math.min(firstNew, was.log.lastIndex + 1);
  const entry = is.log.entryAt(index);
  if (entry?.command.kind !== 'client') return;

  const client = envelope.from;
  const { request } = envelope.message;
  const key = `${client}#${request}`;
  const earlier = facts.appendedRequests.at(key) ?? null;
  const appended = { client, request, index, term: entry.term, command: entry.command, step: step.step, earlier };
  facts.appendedRequests.set(key, appended);
  if (earlier === null) return;

  facts.reappendedRequests.add(appended);
  facts.reappendedByEntry.set(`${appended.index}:${appended.term}`, appended);
}

/** Records the repeats among the entries from `firstIndex` on, which the step's server is the first to apply. */
export function recordRepeatedCommands({ is, step }: ServerChange, firstIndex: number, facts: MonitorFacts): void {
  if (step === null || facts.reappendedRequests.count === 0 || facts.sessions !== 'off') return;

  for (let index = firstIndex; index <= facts.applied.count; index++) {
    const entry = facts.applied.at(index - 1)?.entry;
    // A read changes nothing, however often it runs.
    if (entry?.command.kind !== 'client' || entry.command.operation.kind === 'get') continue;

    const appended = facts.reappendedByEntry.at(`${index}:${entry.term}`);
    const earlierIndexes = appended === undefined ? [] : listEarlierRuns(appended, facts);
    if (appended === undefined || earlierIndexes.length === 0) continue;

    facts.repeatedCommands.add({
      client: appended.client,
      request: appended.request,
      operation: entry.command.operation,
      runs: earlierIndexes.length + 1,
      firstIndex: Math.min(...earlierIndexes),
      index,
      server: is.id,
      step: step.step,
      atUs: step.atUs,
      allowedBy: 'noSessions',
    });
  }
}

/** Returns the indexes at which the request's earlier entries have been applied. The others were overwritten. */
function listEarlierRuns(appended: AppendedRequest, { applied }: MonitorFacts): number[] {
  const indexes: number[] = [];
  for (let other = appended.earlier; other !== null; other = other.earlier) {
    if (other.index < appended.index && applied.at(other.index - 1)?.entry.term === other.term)
      indexes.push(other.index);
  }
  return indexes;
}

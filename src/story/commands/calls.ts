import { weakMemoize } from '#base/memoize.ts';
import type { ClientMember, FinishedOperation, World } from '#engine/cluster/types.ts';
import { entriesEqual } from '#engine/safety/facts/entries.ts';
import type { AppliedEntry, RequestFacts } from '#engine/safety/facts/facts.ts';
import type { AppendedRequest } from '#engine/safety/facts/settings.ts';
import { formatCallId, listClients } from '#engine/safety/history.ts';
import type { RequestTag } from '#raft/command.ts';
import type { SentCommand } from './tracker.ts';

/** Looks up requests in the clients' states and in the monitor's facts. Nothing here replays a step. */

/** A request as its client sees it. */
export interface ClientCall extends SentCommand {
  /** The client's latest conclusion. Null while it waits, which it does again after a retry. */
  readonly finished: FinishedOperation | null;
}

/** Keeps each request's last ending, in the order of arrival. Only a retried request can have ended before. */
const listLastEndings = weakMemoize((finished: ClientMember['finished']): readonly FinishedOperation[] => {
  const retried = new Set<number>();
  const endings: FinishedOperation[] = [];
  for (const ending of finished.toArray().reverse()) {
    if (retried.has(ending.request)) continue;
    if (ending.retries > 0) retried.add(ending.request);
    endings.push(ending);
  }
  return endings.reverse();
});

/** Lists the requests that have ended and match, client by client. */
export function listEndedCalls(
  world: World,
  matches: (ending: FinishedOperation, client: ClientMember) => boolean,
): ClientCall[] {
  const calls: ClientCall[] = [];
  for (const member of listClients(world.hosts)) {
    const { address: client, finished: endings, pending } = member;
    for (const finished of listLastEndings(endings)) {
      const { request, operation, startedStep: sentStep } = finished;
      if (matches(finished, member) && pending.get(request) === undefined)
        calls.push({ client, request, operation, sentStep, finished });
    }
  }
  return calls;
}

/** Lists the requests whose clients still wait, including those that wait for a session. */
export function listWaitingCalls(world: World): ClientCall[] {
  const calls: ClientCall[] = [];
  for (const { address: client, pending, queued } of listClients(world.hosts)) {
    for (const { request, operation, startedStep } of pending)
      calls.push({ client, request, operation, sentStep: startedStep, finished: null });
    for (const { request, order, startedStep } of queued)
      calls.push({ client, request, operation: order.operation, sentStep: startedStep, finished: null });
  }
  return calls;
}

export function compareBySending(a: Pick<ClientCall, 'sentStep'>, b: Pick<ClientCall, 'sentStep'>): number {
  return a.sentStep - b.sentStep;
}

/** Lists the entries that leaders have appended for a request up to a step, oldest first. */
export function listAppendedEntries(facts: RequestFacts, tag: RequestTag, step: number): AppendedRequest[] {
  const entries: AppendedRequest[] = [];
  for (let entry = facts.appendedRequests.at(formatCallId(tag)) ?? null; entry !== null; entry = entry.earlier)
    if (entry.step <= step) entries.unshift(entry);
  return entries;
}

/** Returns the first application of an entry up to a step. It takes a violation for that not to be its index's first. */
export function findApplication(facts: RequestFacts, entry: AppendedRequest, step: number): AppliedEntry | undefined {
  const isOwn = (applied: AppliedEntry): boolean => applied.step <= step && entriesEqual(applied.entry, entry);
  const first = facts.applied.at(entry.index - 1);
  if (first !== undefined && first !== null && isOwn(first)) return first;
  return facts.appliedInConflict.all.find((applied) => applied.index === entry.index && isOwn(applied));
}

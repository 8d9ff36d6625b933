import type { ClientMember, FinishedOperation, PendingOperation } from './types.ts';

/**
 * Returns the request that a retry sends again: the latest that is pending, or whose last ending is unknown. One that
 * has ended is returned as it was during its last attempt.
 */
export function findUnconfirmedRequest({ pending, finished }: ClientMember): PendingOperation | null {
  let latest = [...pending].at(-1) ?? null;
  const superseded = new Set<number>();

  for (let index = finished.length - 1; index >= 0; index--) {
    const ending = finished.get(index);
    // What has ended before a request started is an earlier request, and so is everything before it in the list.
    if (ending === undefined || (latest !== null && ending.finishedAtUs < latest.startedAtUs)) break;

    const isUnconfirmed = ending.outcome === 'unknown' && !superseded.has(ending.request);
    if (isUnconfirmed && ending.request > (latest?.request ?? 0)) latest = toLastAttempt(ending);
    superseded.add(ending.request);
  }
  return latest;
}

function toLastAttempt(ending: FinishedOperation): PendingOperation {
  const { request, server, retries, finishedAtUs, operation, startedAtUs, startedStep, session, read } = ending;
  const attempt = { request, server, deadlineUs: finishedAtUs, redirects: 0, retries, resting: false, uncertain: true };
  return { ...attempt, operation, startedAtUs, startedStep, session, read };
}

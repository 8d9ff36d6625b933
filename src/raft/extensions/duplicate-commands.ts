import { weakMemoize } from '#base/memoize.ts';
import type { Command, RequestTag } from '../command.ts';
import type { Entry } from '../log.ts';
import type { Leader } from '../server.ts';
import { decideBy, note, type Turn } from '../turn.ts';

/**
 * With `sessions: scanLog` the leader looks for a copy of the command in its log before it appends it. If the copy is
 * applied, the leader repeats the response. If not, the response follows when the copy is applied. The leader only finds
 * what its log still holds, and a copy of an older term waits until an entry of the current term is committed.
 */
export function handleDuplicateInLog(turn: Turn, leader: Leader, command: Command): boolean {
  const tag = tagOf(command);
  if (tag === undefined) return false;
  const index = indexOfCopy(leader, tag);
  if (index === null) return false;
  const decision = decideBy(turn, 'duplicateCommandRule', { copyAt: index });
  if (!decision.outcome) return false;
  note(turn, () => ({ type: 'CopyFound', tag, index, decision }));
  const term = leader.log.termAt(index) ?? 0;
  turn.effects.push({ type: index <= leader.lastApplied ? 'Repeat' : 'Track', index, term, tag });
  return true;
}

function tagOf(command: Command): RequestTag | undefined {
  return command.kind === 'client' ? command.tag : undefined;
}

function indexOfCopy({ log, snapshot }: Leader, { client, request }: RequestTag): number | null {
  return log.lastIndexOf(
    snapshot?.lastIndex ?? log.baseIndex,
    ({ command }) => tagOf(command)?.client === client && tagOf(command)?.request === request,
    (entries) => request <= (highestRequests(entries).get(client) ?? -1),
  );
}

/**
 * The highest request number of each client in a chunk of the log. A new request is usually higher than all earlier
 * ones, so most of a long log can be skipped.
 */
const highestRequests = weakMemoize((entries: readonly Entry[]) => {
  const highest = new Map<number, number>();
  for (const { client, request } of entries.flatMap(({ command }) => tagOf(command) ?? [])) {
    highest.set(client, Math.max(request, highest.get(client) ?? request));
  }
  return highest;
});

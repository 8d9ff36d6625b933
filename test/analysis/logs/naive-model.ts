/**
 * What becomes of entries, by trying all moves. It shares no code with `src`. Any server that a majority would vote for
 * can be elected, and any leader can append an entry and copy any prefix of its log to any server that accepts its term.
 */

export type Terms = readonly number[];

export interface NaiveServer {
  readonly log: Terms;
  /** Only the servers of a live moment need these. */
  readonly term?: number;
  readonly leads?: boolean;
}

interface State {
  readonly servers: readonly Required<NaiveServer>[];
  readonly appended: number;
}

/** Elections use terms above those of any table. */
const NEW_TERM = 100;

function wouldVote(voter: Terms, candidate: Terms): boolean {
  const [own, theirs] = [voter.at(-1) ?? 0, candidate.at(-1) ?? 0];
  return theirs > own || (theirs === own && candidate.length >= voter.length);
}

export function listWinners(logs: readonly Terms[]): Terms[] {
  return logs.filter((log) => 2 * logs.filter((voter) => wouldVote(voter, log)).length > logs.length);
}

function listSubsets(items: readonly number[], size: number): number[][] {
  if (size === 0) return [[]];
  return items.flatMap((item, index) => listSubsets(items.slice(index + 1), size - 1).map((rest) => [item, ...rest]));
}

function* listLeaderMoves(
  { servers, appended }: State,
  leader: number,
  term: number,
  maxAppends: number,
): Generator<State> {
  const own = servers[leader] as Required<NaiveServer>;
  if (appended < maxAppends)
    yield { servers: servers.with(leader, { ...own, log: [...own.log, term] }), appended: appended + 1 };

  for (const [index, other] of servers.entries()) {
    if (index === leader || other.term > term) continue;
    for (let length = 1; length <= own.log.length; length++) {
      const sent = own.log.slice(0, length);
      if (sent.some((entry, position) => other.log[position] !== entry))
        yield { servers: servers.with(index, { log: sent, term: Math.min(term, NEW_TERM), leads: false }), appended };
    }
  }
}

function* listMoves(state: State, maxAppends: number): Generator<State> {
  const { servers, appended } = state;
  const winners = listWinners(servers.map(({ log }) => log));
  const hasOldLeader = servers.some(({ leads }) => leads);

  for (const [index, { log, term, leads }] of servers.entries()) {
    if (leads) yield* listLeaderMoves(state, index, term, maxAppends);
    if (!winners.includes(log)) continue;

    // Who votes matters only while an old leader could still write to the others.
    const willing = [...servers.keys()].filter((other) => other !== index && wouldVote(servers[other]?.log ?? [], log));
    for (const voters of hasOldLeader ? listSubsets(willing, Math.floor(servers.length / 2)) : [[]]) {
      const after = servers.map((server, other) =>
        other === index || voters.includes(other) ? { ...server, term: NEW_TERM, leads: false } : server,
      );
      yield* listLeaderMoves({ servers: after, appended }, index, NEW_TERM + appended, maxAppends);
    }
  }
}

export function listAllFutureWinners(start: readonly NaiveServer[], maxAppends: number): Terms[] {
  const queue: State[] = [{ servers: start.map((server) => ({ term: 0, leads: false, ...server })), appended: 0 }];
  const seen = new Set<string>();
  const winners = new Map<string, Terms>();

  for (const state of queue) {
    for (const log of listWinners(state.servers.map((server) => server.log))) winners.set(log.join(), log);
    for (const next of listMoves(state, maxAppends)) {
      const hasOldLeader = next.servers.some(({ leads }) => leads);
      const parts = next.servers.map(({ log, term, leads }) =>
        hasOldLeader ? `${log.join()} ${term} ${leads}` : log.join(),
      );
      const key = `${next.appended}|${parts.sort().join('|')}`;
      if (!seen.has(key)) queue.push(next);
      seen.add(key);
    }
  }
  return [...winners.values()];
}

export function judgeByWinners(winners: readonly Terms[], index: number, term: number): 'safe' | 'open' | 'doomed' {
  const keeping = winners.filter((log) => log[index - 1] === term).length;
  if (keeping === 0) return 'doomed';
  return keeping === winners.length ? 'safe' : 'open';
}

/** Whether each term has one leader: its entries are consecutive in one chain. */
export function isConsistent(logs: readonly Terms[]): boolean {
  const before = new Map<number, string>();
  return logs.every((log) =>
    log.every((term) => {
      const prefix = log.slice(0, log.indexOf(term)).join();
      if (!before.has(term)) before.set(term, prefix);
      return before.get(term) === prefix;
    }),
  );
}

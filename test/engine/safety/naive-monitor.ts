import { formatCommand } from '#engine/cluster/command-text.ts';
import type { ClusterRun } from '#engine/cluster/types.ts';
import type { InvariantName } from '#engine/safety/invariants.ts';
import type { Entry } from '#raft/log.ts';
import { isReplicationTarget, type Server } from '#raft/server.ts';

/**
 * A brute-force version of some invariants that checks every entry of every log after every step. It shares no code
 * with src/engine/safety, so it can show whether the incremental checks miss anything.
 */
export class NaiveMonitor {
  private readonly leaders = new Map<number, Set<number>>();
  private readonly applied = new Map<number, string>();
  private readonly appliedBy = new Map<number, number>();
  /** The first term in which each entry was committed, keyed by index and entry. */
  private readonly committed = new Map<string, { index: number; entry: string; since: number }>();

  observe(run: ClusterRun): Set<InvariantName> {
    const servers = run.hosts.flatMap(({ state, up }) => (state.kind === 'server' && up ? [state.raft] : []));
    const broken = new Set<InvariantName>();
    if (servers.some((server) => this.electionUnsafe(server))) broken.add('electionSafety');
    if (servers.some((a) => servers.some((b) => !logsMatch(a, b)))) broken.add('logMatching');
    if (servers.some((server) => this.incomplete(server))) broken.add('leaderCompleteness');
    if (servers.some((server) => this.appliedOther(server))) broken.add('stateMachineSafety');
    if (servers.some(({ log, commitIndex, lastApplied }) => lastApplied > commitIndex || commitIndex > log.lastIndex)) {
      broken.add('commitIndexOrder');
    }
    if (servers.some((server) => !termsInOrder(server))) broken.add('logTermsOrder');
    if (servers.some((leader) => servers.some((follower) => !matchHolds(leader, follower))))
      broken.add('matchIndexIsTrue');
    return broken;
  }

  private electionUnsafe(server: Server): boolean {
    if (server.role !== 'leader') return false;
    const ids = this.leaders.get(server.currentTerm) ?? new Set();
    this.leaders.set(server.currentTerm, ids.add(server.id));
    return ids.size > 1;
  }

  private incomplete(server: Server): boolean {
    const entries = server.log.toArray();
    for (let index = 1; index <= Math.min(server.commitIndex, entries.length); index++) {
      const entry = formatEntry(entries[index - 1]);
      const key = `${index} ${entry}`;
      const since = Math.min(server.currentTerm, this.committed.get(key)?.since ?? Infinity);
      this.committed.set(key, { index, entry, since });
    }
    if (server.role !== 'leader') return false;
    return [...this.committed.values()].some(
      ({ index, entry, since }) => since < server.currentTerm && formatEntry(entries[index - 1]) !== entry,
    );
  }

  private appliedOther(server: Server): boolean {
    const entries = server.log.toArray();
    const before = Math.min(this.appliedBy.get(server.id) ?? 0, server.lastApplied);
    this.appliedBy.set(server.id, server.lastApplied);
    let other = false;
    for (let index = before + 1; index <= Math.min(server.lastApplied, entries.length); index++) {
      const entry = formatEntry(entries[index - 1]);
      const known = this.applied.get(index) ?? entry;
      this.applied.set(index, known);
      if (known !== entry) other = true;
    }
    return other;
  }
}

const texts = new WeakMap<Entry, string>();

function formatEntry(entry: Entry | undefined): string {
  if (entry === undefined) return '';
  const text = texts.get(entry) ?? `${entry.term} ${formatCommand(entry.command)}`;
  texts.set(entry, text);
  return text;
}

/** Checks that the logs are equal up to the last index at which their terms match. */
function logsMatch(a: Server, b: Server): boolean {
  const left = a.log.toArray();
  const right = b.log.toArray();
  let index = Math.min(left.length, right.length) - 1;
  while (index >= 0 && left[index]?.term !== right[index]?.term) index--;
  for (; index >= 0; index--) if (formatEntry(left[index]) !== formatEntry(right[index])) return false;
  return true;
}

function termsInOrder({ log, currentTerm }: Server): boolean {
  const terms = [0, ...log.toArray().map((entry) => entry.term), currentTerm];
  return terms.every((term, index) => index === 0 || term >= (terms[index - 1] ?? 0));
}

function matchHolds(leader: Server, follower: Server): boolean {
  if (leader.role !== 'leader' || leader.id === follower.id || follower.currentTerm > leader.currentTerm) return true;
  if (!isReplicationTarget(leader, follower.id)) return true;
  const matchIndex = leader.matchIndex[follower.id] ?? 0;
  const nextIndex = leader.nextIndex[follower.id] ?? 0;
  if (matchIndex >= nextIndex || nextIndex > leader.log.lastIndex + 1) return false;
  for (let index = 1; index <= matchIndex; index++) {
    if (formatEntry(leader.log.entryAt(index)) !== formatEntry(follower.log.entryAt(index))) return false;
  }
  return true;
}

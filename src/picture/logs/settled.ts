import { listRaftStates } from '#engine/cluster/hosts.ts';
import { membersOf } from '#raft/configuration.ts';
import { configurationAt, type Log } from '#raft/log.ts';
import type { MomentView } from '#story/moment/moment-view.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { type CommittedPrefix, findCommittedTerm, findNewestLeaderRow, listLogRows } from './log-facts.ts';
import type { NamedEntries } from './named-entries.ts';

/**
 * Returns the term below which entries recede, or 0 if none do. An entry is settled if it is committed, every member
 * stores it, and a later entry exists. A term recedes only as a whole, since two shades would look like two terms.
 * `markedIndexes` are those that the table compares or annotates.
 */
export function findFirstActiveTerm(view: MomentView, markedIndexes: readonly number[], named: NamedEntries): number {
  if (!mayRecede(view)) return 0;

  const { timeline, step, topic } = view;
  const logs = listRaftStates(timeline.worldAt(step)).map(({ log }) => log);
  const activeIndexes = [
    findFirstUnsettledIndex(timeline, step),
    ...markedIndexes,
    ...named.ranges.map(({ first }) => first),
  ];
  if ('stop' in topic) activeIndexes.push(findFirstImpliedIndex(view, logs));

  const firstIndex = Math.min(...activeIndexes.filter((index) => index > 0));
  const terms = logs.flatMap((log) => log.termAt(Math.max(firstIndex, log.baseIndex)) ?? []);
  return terms.length === 0 ? 0 : Math.min(...terms, ...named.terms);
}

function mayRecede({ timeline: { spec, violations }, step, hidden, emphasis }: MomentView): boolean {
  // Receding would show what is committed, which an open question may ask.
  if (hidden.outcomes) return false;
  // A scene that chooses its own focus has already said what recedes.
  if ((emphasis.servers ?? emphasis.entries ?? emphasis.ranges) !== undefined) return false;
  // In someone else's Raft, or after a violation, any old entry may be the evidence of a bug.
  return (spec.recorded ?? spec.code) === undefined && violations.every((violation) => violation.step > step);
}

/** Returns the first entry to which a stop's text may refer without naming it, as in "this command" or "C_new". */
function findFirstImpliedIndex({ timeline, step, sinceStep }: MomentView, logs: readonly Log[]): number {
  // If the running servers have equal logs, no entry stands out, and the text may mean any of them.
  const running = listLogRows(timeline.worldAt(step)).filter(({ isUp }) => isUp);
  if (new Set(running.map(({ disk }) => `${disk.lastIndex} ${disk.lastTerm}`)).size <= 1) return 1;

  // Otherwise it tells of where a log ends, of what was not settled at the previous stop, or of a configuration.
  const lastIndexes = running.map(({ disk }) => disk.lastIndex).filter((index) => index > 0);
  const first = Math.min(findFirstUnsettledIndex(timeline, sinceStep), ...lastIndexes);
  for (let index = 1; index < first; index++) {
    if (logs.some((log) => configurationAt(log, index) !== null)) return index;
  }
  return first;
}

function findFirstUnsettledIndex(timeline: Timeline, step: number): number {
  const world = timeline.worldAt(step);
  const rows = listLogRows(world);
  const committed = timeline.commitments.getActualCommitPoint(timeline.spec, world);
  const leader = findNewestLeaderRow(rows)?.member.raft;
  if (committed === null || leader === undefined) return 1;

  const members = membersOf(leader.configuration);
  let first = Math.max(...rows.map(({ member }) => member.raft.log.lastIndex));
  for (const { address, disk, isUp, member } of rows) {
    // A leader that is cut off still answers from its last entry, and knows of no later one.
    if (isUp && member.raft.role === 'leader') first = Math.min(first, member.raft.log.lastIndex);

    const length = countCommittedEntries(disk, committed);
    // A server outside the cluster may lack entries, but one that conflicts is still worth seeing.
    if (members.includes(address) || length < disk.lastIndex) first = Math.min(first, length + 1);
  }
  return Math.max(1, first);
}

/** Returns the length of the prefix that a log, with its snapshot, shares with the committed entries. */
function countCommittedEntries(log: Log, committed: CommittedPrefix): number {
  let index = Math.min(log.lastIndex, committed.index);
  while (index > log.baseIndex && log.termAt(index) !== findCommittedTerm(committed, index)) index--;
  return index;
}

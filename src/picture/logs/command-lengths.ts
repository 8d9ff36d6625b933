import { clamp } from '#base/clamp.ts';
import { weakMemoize } from '#base/memoize.ts';
import type { Entry, Log } from '#raft/log.ts';
import type { Server } from '#raft/server.ts';
import { countDisplayColumns } from '../layout/text-metrics.ts';
import { MAX_COMMAND_LETTERS } from './entry-cell.ts';
import { MIN_COMMAND_LETTERS } from './log-cell.ts';
import type { LogRowData } from './log-facts.ts';
import { type LogGridRequirements, PREFERRED_VISIBLE_ENTRIES } from './log-grid.ts';

const COMPACT_COMMAND_LETTERS = 5;
/** The commands of this many latest entries decide the width of the cells. */
const MEASURED_ENTRIES = 16;

const listRecentEntries = weakMemoize((log: Log): [entry: Entry, index: number][] => {
  const indexes = Array.from({ length: MEASURED_ENTRIES }, (_, back) => log.lastIndex - back);
  return indexes.flatMap((index) => {
    const entry = log.entryAt(index);
    return entry === undefined ? [] : [[entry, index]];
  });
});

/** Measures the commands at each index. Only the latest entries decide how much width the logs ask for. */
export function measureCommands(
  rows: readonly LogRowData[],
  getLabel: (server: Server, index: number, entry: Entry) => string,
  isWhole: boolean,
): Pick<LogGridRequirements, 'getLetters' | 'holdsConfigurations' | 'letters' | 'minLetters'> {
  const servers = [...new Map(rows.map(({ member: { raft } }) => [raft.log, raft])).values()];
  const measure = (server: Server, index: number, entry: Entry): number => {
    // The round ends of a configuration take the width of a letter.
    const length = countDisplayColumns(getLabel(server, index, entry)) + Number(entry.command.kind === 'configuration');
    return clamp(length, MIN_COMMAND_LETTERS, MAX_COMMAND_LETTERS);
  };

  const byIndex = new Map<number, number>();
  const seen = new Set<Entry>();
  for (const server of servers) {
    for (const [entry, index] of listRecentEntries(server.log)) {
      if (seen.has(entry) && byIndex.has(index)) continue;
      seen.add(entry);
      byIndex.set(index, Math.max(byIndex.get(index) ?? 0, measure(server, index, entry)));
    }
  }

  const lengths = [...byIndex.values()].sort((a, b) => b - a);
  const measureOlder = (index: number): number => {
    const older = servers.flatMap((server) => {
      const entry = server.log.entryAt(index);
      return entry === undefined ? [] : measure(server, index, entry);
    });
    // An empty slot expects a command like the shortest, so that a run of similar ones moves no column.
    return older.length > 0 ? Math.max(...older) : (lengths.at(-1) ?? MIN_COMMAND_LETTERS);
  };
  const getLetters = (index: number): number => {
    const length = byIndex.get(index) ?? measureOlder(index);
    byIndex.set(index, length);
    return length;
  };

  const longest = isWhole ? lengths : lengths.slice(0, PREFERRED_VISIBLE_ENTRIES);
  const letters = longest.reduce((total, length) => total + length, 0) / longest.length || MIN_COMMAND_LETTERS;
  // A configuration cannot be cut.
  const hasConfiguration = [...seen].some(({ command }) => command.kind === 'configuration');
  const holdsConfigurations = (index: number): boolean =>
    servers.every(({ log }) => (log.entryAt(index)?.command.kind ?? 'configuration') === 'configuration');
  return {
    getLetters,
    holdsConfigurations,
    letters,
    minLetters: hasConfiguration ? letters : Math.min(COMPACT_COMMAND_LETTERS, letters),
  };
}

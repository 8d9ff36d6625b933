import { lowerBound } from '#base/arrays.ts';
import type { Configuration } from '#raft/configuration.ts';
import { type Log, latestConfiguration } from '#raft/log.ts';
import type { LogEnd } from '#raft/rules/votes.ts';
import type { Durable } from '#raft/server.ts';

export type LogSource = Pick<Durable, 'log' | 'configuration' | 'configurationIndex' | 'baseConfiguration'>;

/** The first `lastIndex` entries of a log: what a server has, or could come to have. */
export interface LogPrefix extends LogEnd {
  readonly id: number;
  readonly source: LogSource;
  readonly configuration: Configuration;
  /** Whether an entry holds that configuration, so that the server cannot know after a restart that it is committed. */
  readonly hasConfigurationEntry: boolean;
}

/**
 * Returns how many entries two logs share, or null if they part inside the snapshot of one. By Log Matching, logs that
 * agree at an index agree before it.
 */
export function countSharedEntries(a: Log, b: Log, upTo = Math.min(a.lastIndex, b.lastIndex)): number | null {
  const first = Math.max(a.baseIndex, b.baseIndex);
  if (upTo < first || a.termAt(first) !== b.termAt(first)) return null;
  return lowerBound(first, upTo + 1, (index) => a.termAt(index) === b.termAt(index)) - 1;
}

export function countSharedByPrefixes(a: LogPrefix, b: LogPrefix): number | null {
  return countSharedEntries(a.source.log, b.source.log, Math.min(a.lastIndex, b.lastIndex));
}

/** Creates one object for each distinct prefix. Its last index and term identify it. */
export class PrefixTable {
  private readonly byEnd = new Map<string, LogPrefix>();
  private readonly overwrites = new Map<string, LogPrefix | null>();

  get(source: LogSource, lastIndex = source.log.lastIndex): LogPrefix {
    const { log, configurationIndex, baseConfiguration } = source;
    const lastTerm = log.termAt(lastIndex) ?? 0;
    const key = `${lastIndex} ${lastTerm}`;
    const known = this.byEnd.get(key);
    if (known !== undefined) return known;

    const { configuration, index } =
      configurationIndex <= lastIndex
        ? { configuration: source.configuration, index: configurationIndex }
        : latestConfiguration(log, lastIndex, baseConfiguration);
    const hasConfigurationEntry = index > log.baseIndex;
    const prefix = { id: this.byEnd.size, source, lastIndex, lastTerm, configuration, hasConfigurationEntry };
    this.byEnd.set(key, prefix);
    return prefix;
  }

  /** Returns a follower's log after a leader has replaced its first conflicting entry. Null if there is no conflict. */
  overwrite(leader: LogPrefix, follower: LogPrefix): LogPrefix | null {
    const key = `${leader.id} ${follower.id}`;
    let result = this.overwrites.get(key);
    if (result === undefined) {
      result = this.computeOverwrite(leader, follower);
      this.overwrites.set(key, result);
    }
    return result;
  }

  private computeOverwrite(leader: LogPrefix, follower: LogPrefix): LogPrefix | null {
    const shared = countSharedByPrefixes(leader, follower);
    const { baseIndex } = leader.source.log;
    if (shared === null) return baseIndex > follower.source.log.baseIndex ? this.get(leader.source, baseIndex) : null;
    return shared < Math.min(leader.lastIndex, follower.lastIndex) ? this.get(leader.source, shared + 1) : null;
  }
}

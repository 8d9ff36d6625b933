import { type Configuration, isVoter } from '../configuration.ts';
import { configurationAt, type IndexedConfiguration, type Log, latestConfiguration } from '../log.ts';
import type { Server } from '../server.ts';
import { note, replaceByCopy, type Turn } from '../turn.ts';
import type { PendingChange } from './state.ts';

/** A server always uses the latest configuration in its log, committed or not (§4.1). */

/** The configuration whose voters elect and commit. */
export function configurationOf({ configuration }: { readonly configuration: Configuration }): Configuration {
  return configuration;
}

/**
 * The server gets a log that differs from its own from `from` on, and with it perhaps another configuration. This is the one
 * place where a running server changes its configuration.
 */
export function replaceLog(turn: Turn, log: Log, from: number): void {
  const { server } = turn;
  const latest = newConfiguration(log, from) ?? restoredConfiguration(turn, log, from);
  if (latest === null) {
    replaceByCopy(turn, server).log = log;
    return;
  }
  const { configuration, index } = latest;
  const next = replaceByCopy(turn, server);
  next.log = log;
  next.configuration = configuration;
  next.configurationIndex = index;
  const type = index < from ? 'ConfigurationRestored' : 'ConfigurationAdopted';
  note(turn, () => ({ type, index, configuration }));
}

function newConfiguration(log: Log, from: number): IndexedConfiguration | null {
  for (let index = log.lastIndex; index >= from; index--) {
    const configuration = configurationAt(log, index);
    if (configuration !== null) return { configuration, index };
  }
  return null;
}

/** If the entry of the server's configuration was removed, the one before it counts again. */
function restoredConfiguration({ server, protocol }: Turn, log: Log, from: number): IndexedConfiguration | null {
  return server.configurationIndex < from ? null : protocol.configurationBefore(server, log, from);
}

export function configurationBefore(
  { baseConfiguration }: Server,
  log: Log,
  index: number,
): IndexedConfiguration | null {
  return latestConfiguration(log, index - 1, baseConfiguration);
}

interface LostVote {
  readonly wasVoter: boolean;
  readonly configurationIndex: number;
  readonly commitIndex: number;
}

/**
 * Returns the values that decide whether a server starts an election although it is not a voter in its own
 * configuration. A removed or demoted server does, until it knows that the change is committed, because perhaps no
 * other log can win (figure 4.6). Other learners, and servers without a configuration, do not.
 */
export function nonVoterElectionValues(server: Server): LostVote {
  const { log, configurationIndex, commitIndex, baseConfiguration, id } = server;
  const { configuration: before } = latestConfiguration(log, configurationIndex - 1, baseConfiguration);
  return { wasVoter: isVoter(before, id), configurationIndex, commitIndex };
}

/**
 * Answers a pending configuration change when its leader steps down. If it was never appended, it has definitely
 * failed; otherwise a later leader may still commit it.
 */
export function abandonChange(turn: Turn, change: PendingChange): void {
  const status = change.catchUp === null ? 'UNKNOWN' : 'NOT_LEADER';
  note(turn, () => ({ type: 'ChangeAnswered', status, leaderHint: null }));
}

import { listRaftStates } from '../../engine/cluster/hosts.ts';
import type { World } from '../../engine/cluster/types.ts';
import type { ServerId } from '../../raft/configuration.ts';
import type { Server } from '../../raft/server.ts';

/** What a script that has the logs and commits of a run has not kept of it. */
export interface RunDifference {
  /** `startingCommands`: starting logs have only terms, so their commands have become no-ops. */
  readonly kind: 'role' | 'termOrder' | 'commitIndex' | 'startingCommands';
  readonly servers: readonly ServerId[];
}

/** Compares the ends of a run and of its script. `start` is the beginning of the run. */
export function listRunDifferences(start: World, end: World, scriptEnd: World): RunDifference[] {
  // A server that never joins is not in the script.
  const written = listRaftStates(scriptEnd);
  const original = listRaftStates(end).slice(0, written.length);
  const listDiffering = (read: (server: Server, all: readonly Server[]) => unknown): ServerId[] =>
    written
      .filter((server, position) => read(server, written) !== read(original[position] ?? server, original))
      .map(({ id }) => id);

  const countOlderTerms = (server: Server, all: readonly Server[]): number =>
    all.filter((other) => other.currentTerm < server.currentTerm).length;
  const withCommands = listRaftStates(start).filter(({ log }) =>
    log.toArray().some(({ command }) => command.kind !== 'noop'),
  );

  const differences: RunDifference[] = [
    { kind: 'startingCommands', servers: withCommands.map(({ id }) => id) },
    { kind: 'role', servers: listDiffering(({ role }) => role) },
    { kind: 'termOrder', servers: listDiffering(countOlderTerms) },
    { kind: 'commitIndex', servers: listDiffering(({ commitIndex }) => commitIndex) },
  ];
  return differences.filter(({ servers }) => servers.length > 0);
}

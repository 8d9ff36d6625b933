import { openClusterRun } from '#engine/cluster/cluster.ts';
import type { ClusterSpec, World } from '#engine/cluster/types.ts';
import type { Entry } from '#raft/log.ts';
import type { Server } from '#raft/server.ts';
import { listRaftServerStates, listRunningLeaders } from '../../../features/why-not/model/observed.ts';
import { readStep, type Step } from './step.ts';

export interface IndexedEntry extends Entry {
  readonly index: number;
}

export function listEntries({ log }: Pick<Server, 'log'>): IndexedEntry[] {
  return Array.from({ length: log.lastIndex - log.baseIndex }, (_, position) => log.baseIndex + position + 1).flatMap(
    (index) => {
      const entry = log.entryAt(index);
      return entry === undefined ? [] : { ...entry, index };
    },
  );
}

/** An entry that a snapshot has replaced counts as stored. */
export function stores({ log }: Pick<Server, 'log'>, { index, term, command }: IndexedEntry): boolean {
  const own = log.entryAt(index);
  return index <= log.baseIndex || (own?.term === term && JSON.stringify(own.command) === JSON.stringify(command));
}

/** Replays a run and records who led and what was committed, from server states alone. It uses no monitor or timeline. */
export class History {
  readonly spec: ClusterSpec;
  /** Step `n` is at index `n - 1`. */
  readonly steps: Step[] = [];
  /** Each leader, as it was when it won. */
  readonly leaders: Server[] = [];
  /** Every log that a server has had. */
  readonly logs: Pick<Server, 'log'>[] = [];
  /** The entries that a server's commitIndex has covered. */
  readonly committed: IndexedEntry[] = [];
  /** The state before and after the last step of each server that it changed. */
  lastChanges: readonly { readonly was: Server; readonly is: Server }[] = [];
  private readonly run: ReturnType<typeof openClusterRun>;

  constructor(spec: ClusterSpec) {
    this.spec = spec;
    this.run = openClusterRun(spec, null, true);
    this.leaders.push(...listRunningLeaders(this.run));
    this.logs.push(...this.servers);
    for (const server of this.servers) this.recordCommits(server, 0);
  }

  get world(): World {
    return this.run.world();
  }

  get servers(): readonly Server[] {
    return listRaftServerStates(this.run);
  }

  advanceTo(step: number): this {
    while (this.run.step < step && this.run.advance()) {
      const { before, after } = this.run.record;
      this.steps.push(readStep(this.run));
      this.lastChanges = [];
      if (before?.state.kind !== 'server' || after?.state.kind !== 'server') continue;
      const [was, is] = [before.state.raft, after.state.raft];
      this.lastChanges = [{ was, is }];
      if (is.role === 'leader' && was.role !== 'leader') this.leaders.push(is);
      if (is.log !== was.log) this.logs.push(is);
      if (is.commitIndex > was.commitIndex) this.recordCommits(is, was.commitIndex);
    }
    return this;
  }

  private recordCommits(server: Server, known: number): void {
    this.committed.push(...listEntries(server).filter(({ index }) => index > known && index <= server.commitIndex));
  }
}

import { getRaftState } from '#engine/cluster/hosts.ts';
import type { ClusterAction, ClusterEnvelope, ClusterHost, ClusterRun } from '#engine/cluster/types.ts';
import { runActionNow } from '#engine/simulation/actions.ts';
import { CLIENT_ADDRESS_BASE } from '#engine/simulation/types.ts';
import { toMessageRef } from '#engine/simulation/world.ts';
import type { Operation, ReadMode } from '#raft/command.ts';
import type { Server } from '#raft/server.ts';

/** The address of the client that sends the commands in scripted runs. */
export const SCRIPTED_CLIENT_ADDRESS = CLIENT_ADDRESS_BASE + 1;

/** With a broken rule, two servers can answer each other forever. */
export const MAX_EXCHANGE_EVENTS = 30;

/** Drives a run for a script or a search. Every event is a recorded action, so nothing happens by itself. */
export abstract class RunDriver {
  readonly actions: ClusterAction[] = [];
  readonly run: ClusterRun;
  /** Once this is set, further actions are skipped. */
  protected isStopped = false;

  constructor(run: ClusterRun) {
    this.run = run;
  }

  /** Called after every action. */
  protected abstract observe(): void;

  protected abstract listDeliverable(): readonly ClusterEnvelope[];

  protected listWrites(address: number): ClusterHost['writes'] {
    return this.run.host(address).writes;
  }

  perform(action: ClusterAction): void {
    if (this.isStopped) return;
    runActionNow(this.run, action);
    this.actions.push(action);
    this.observe();
  }

  deliver(envelope: ClusterEnvelope): void {
    this.perform({ do: 'takeMessage', message: toMessageRef(envelope) });
  }

  /**
   * Delivers, in order, the messages sent between this server and the others after step `since`, including the
   * responses.
   */
  exchangeMessages(server: number, others: readonly number[], since: number, isOver = (): boolean => false): void {
    for (let left = MAX_EXCHANGE_EVENTS; left > 0 && !this.isStopped && !isOver(); left--) {
      const [write] = [server, ...others].flatMap((address) => this.listWrites(address));
      if (write !== undefined) {
        this.perform({ do: 'takeWrite', server: write.owner, write: write.ordinal });
        continue;
      }
      const next = this.findNextMessage(server, others, since);
      if (next === null) return;
      this.deliver(next);
    }
  }

  /** Returns the oldest message between this server and the others that was sent after step `since`, or null. */
  findNextMessage(server: number, others: readonly number[], since: number): ClusterEnvelope | null {
    const { run } = this;
    const isBetween = ({ from, to, sentStep }: ClusterEnvelope): boolean =>
      sentStep > since && run.host(to).up && (from === server || to === server) && others.includes(from + to - server);
    const possible = this.listDeliverable().filter(isBetween);
    return possible.length === 0 ? null : possible.reduce((a, b) => (b.sentStep < a.sentStep ? b : a));
  }

  /** Sends a client command to this server and delivers it, along with any immediate response. */
  submitCommand(server: number, operation: Operation, read?: ReadMode): void {
    const since = this.run.step;
    this.perform({
      do: 'tell',
      address: SCRIPTED_CLIENT_ADDRESS,
      order: { operation, server, ...(read !== undefined && { read }) },
    });
    this.exchangeMessages(server, [SCRIPTED_CLIENT_ADDRESS], since);
  }

  serverAt(address: number): Server | null {
    const host = this.run.host(address);
    return host.up ? getRaftState(host) : null;
  }
}

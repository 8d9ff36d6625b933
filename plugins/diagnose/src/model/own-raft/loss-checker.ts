import type { Entry } from '#raft/log.ts';
import type { DataLoss } from './findings.ts';
import { areLogEntriesEqual, type TraceStepComparison } from './steps.ts';

/** Finds the first line at which a run loses a committed entry. Most broken rules only make that possible. */
export class DataLossChecker {
  loss: DataLoss | null = null;
  /** True once Raft's invariants have failed, after which even correct code takes steps that look wrong. */
  isBroken = false;
  private readonly committed: (Entry | undefined)[] = [];
  /** The term in which the last of the committed entries was committed. */
  private commitTerm = 0;
  private readonly leaders = new Map<number, number>();

  checkStep({ line, before, own }: TraceStepComparison): void {
    if (this.loss !== null) return;
    const { committed } = this;
    const { log, id, currentTerm } = own;
    const lose = (index: number): void => {
      this.loss ??= { place: line.place, server: id, index };
      this.isBroken = true;
    };

    if (own.role === 'leader' && before.role !== 'leader') {
      this.isBroken ||= (this.leaders.get(currentTerm) ?? id) !== id;
      this.leaders.set(currentTerm, id);
      const last = committed.length - 1;
      const isLacking = last > log.baseIndex && !areLogEntriesEqual(committed[last], log.entryAt(last));
      if (isLacking && currentTerm > this.commitTerm) lose(last);
    }

    const end = Math.min(own.commitIndex, log.lastIndex);
    for (let index = Math.max(before.commitIndex, log.baseIndex) + 1; index <= end; index++) {
      if (index >= committed.length) this.commitTerm = currentTerm;
      committed[index] ??= log.entryAt(index);
      if (!areLogEntriesEqual(committed[index], log.entryAt(index))) lose(index);
    }
  }
}

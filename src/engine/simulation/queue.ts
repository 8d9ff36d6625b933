import type { Address, Envelope, PendingWrite } from './types.ts';

export type QueueItem<Disk, Message> = Envelope<Message> | PendingWrite<Disk, Message>;

/**
 * Orders items by due time, and breaks ties by identity: writes first, then messages by receiver, sender, ordinal and
 * copy. Insertion order never matters, so an extra event elsewhere changes nothing. Timers come last and are not in
 * this queue.
 */
function comesBefore<Disk, Message>(a: QueueItem<Disk, Message>, b: QueueItem<Disk, Message>): boolean {
  if (a.dueAtUs !== b.dueAtUs) return a.dueAtUs < b.dueAtUs;
  if (a.kind === 'write') {
    if (b.kind !== 'write') return true;
    return a.owner !== b.owner ? a.owner < b.owner : a.ordinal < b.ordinal;
  }
  if (b.kind === 'write') return false;
  if (a.to !== b.to) return a.to < b.to;
  if (a.from !== b.from) return a.from < b.from;
  return a.ordinal !== b.ordinal ? a.ordinal < b.ordinal : a.copy < b.copy;
}

export function compareItems<Disk, Message>(a: QueueItem<Disk, Message>, b: QueueItem<Disk, Message>): number {
  if (a === b) return 0;
  return comesBefore(a, b) ? -1 : 1;
}

/**
 * A binary heap of in-flight messages and pending writes, owned by one simulation. Worlds store copies of its `items`.
 */
export class EventQueue<Disk, Message> {
  private heap: QueueItem<Disk, Message>[];

  constructor(items: readonly QueueItem<Disk, Message>[]) {
    this.heap = items.slice();
  }

  get size(): number {
    return this.heap.length;
  }

  /** Returns when the sender's last message leaves. The sender is busy until then. */
  lastLeavesUs(from: Address): number {
    let lastUs = 0;
    for (const item of this.heap) {
      if (item.kind === 'envelope' && item.from === from && item.sentAtUs > lastUs) lastUs = item.sentAtUs;
    }
    return lastUs;
  }

  /** Returns a copy of the items in heap order, from which the same queue can be rebuilt. */
  items(): readonly QueueItem<Disk, Message>[] {
    return this.heap.slice();
  }

  peek(): QueueItem<Disk, Message> | undefined {
    return this.heap[0];
  }

  push(item: QueueItem<Disk, Message>): void {
    const { heap } = this;
    let index = heap.length;
    heap.push(item);
    while (index > 0) {
      const parent = (index - 1) >> 1;
      const above = heap[parent] as QueueItem<Disk, Message>;
      if (!comesBefore(item, above)) break;
      heap[index] = above;
      index = parent;
    }
    heap[index] = item;
  }

  /** Replaces an item with one that has the same due time, owner and ordinal, so that the heap order is unaffected. */
  replace(old: QueueItem<Disk, Message>, item: QueueItem<Disk, Message>): void {
    const index = this.heap.indexOf(old);
    if (index >= 0) this.heap[index] = item;
  }

  pop(): QueueItem<Disk, Message> | undefined {
    const { heap } = this;
    const first = heap[0];
    const last = heap.pop();
    if (last !== undefined && heap.length > 0) this.siftDown(last);
    return first;
  }

  private siftDown(item: QueueItem<Disk, Message>): void {
    const { heap } = this;
    const { length } = heap;
    let index = 0;
    for (;;) {
      let child = 2 * index + 1;
      if (child >= length) break;
      if (
        child + 1 < length &&
        comesBefore(heap[child + 1] as QueueItem<Disk, Message>, heap[child] as QueueItem<Disk, Message>)
      )
        child++;
      const below = heap[child] as QueueItem<Disk, Message>;
      if (!comesBefore(below, item)) break;
      heap[index] = below;
      index = child;
    }
    heap[index] = item;
  }

  /** Removes all matching items and returns them in the order in which they would have happened. */
  removeWhere(matches: (item: QueueItem<Disk, Message>) => boolean): QueueItem<Disk, Message>[] {
    const removed = this.heap.filter(matches);
    if (removed.length === 0) return removed;
    const all = this.heap;
    this.heap = [];
    // The remaining items are almost in heap order already, so reinserting them is cheap.
    for (const item of all) if (!matches(item)) this.push(item);
    return removed.sort(compareItems);
  }

  /** All items in the order in which they will happen. */
  sorted(): QueueItem<Disk, Message>[] {
    return this.heap.slice().sort(compareItems);
  }
}

import { replacedAt } from '#base/arrays.ts';
import { at } from '#base/assert.ts';
import { clamp } from '#base/clamp.ts';
import { bitsToChance, bitsToRange, RandomPurpose, randomBits } from '#base/random.ts';
import type { SimulationCore } from './simulation-core.ts';
import type { Address, DiskSpeed, Host, PendingWrite, SimSettings } from './types.ts';

/** Returns the host's current disk write latency. */
export function getDiskSpeed<State, Disk, Message>(
  { settings }: { readonly settings: SimSettings },
  { address, diskSpeed }: Host<State, Disk, Message>,
): DiskSpeed {
  return diskSpeed ?? settings.writeLatency[address - 1] ?? settings.newcomer.writeLatency;
}

/** Updates a pending write: the data that it stores, or the messages that wait for it. */
export function updatePendingWrite<State, Disk, Message, Note, Order>(
  sim: SimulationCore<State, Disk, Message, Note, Order>,
  host: Host<State, Disk, Message>,
  index: number,
  change: Partial<PendingWrite<Disk, Message>>,
): PendingWrite<Disk, Message> {
  const write = at(host.writes, index);
  const changed = { ...write, ...change };
  sim.replace({ ...host, writes: replacedAt(host.writes, index, changed) });
  sim.queue.replace(write, changed);
  return changed;
}

/**
 * Group commit: makes the last pending write store `disk`, provided that it is still queued behind another write.
 * Returns false if there is no such write.
 */
export function mergeIntoQueuedWrite<State, Disk, Message, Note, Order>(
  sim: SimulationCore<State, Disk, Message, Note, Order>,
  host: Host<State, Disk, Message>,
  disk: Disk,
): boolean {
  const last = host.writes.length - 1;
  if (last < 1 || at(host.writes, last - 1).dueAtUs <= sim.nowUs) return false;
  const { ordinal } = updatePendingWrite(sim, host, last, { disk });
  sim.emit(host.address, { type: 'WriteJoined', ordinal }, []);
  return true;
}

/**
 * Changes the speed of a server's disk, or makes it hang. Pending writes keep their order and finish no later than if
 * they were started now.
 */
export function setDiskSpeed<State, Disk, Message, Note, Order>(
  sim: SimulationCore<State, Disk, Message, Note, Order>,
  server: Address,
  diskSpeed: DiskSpeed | null,
): void {
  sim.emit(server, { type: 'DiskChanged', speed: diskSpeed }, []);
  const host = { ...sim.host(server), diskSpeed };
  const speed = getDiskSpeed(sim, host);

  let { nowUs: earliestUs } = sim;
  const writes = host.writes.map((write): PendingWrite<Disk, Message> => {
    if (host.inbox.includes(write)) return write;
    const restartedUs = earliestUs + sampleWriteLatencyUs(sim.settings.seed, speed, server, write.ordinal);
    const dueAtUs = speed === 'hangs' ? Infinity : clamp(write.dueAtUs, earliestUs, restartedUs);
    earliestUs = dueAtUs;
    return rescheduleWrite(sim, write, dueAtUs);
  });

  sim.replace({ ...host, writes });
}

/** Queues a copy of the write for a new time. The host must get that copy too: a write is identified by reference. */
export function rescheduleWrite<State, Disk, Message, Note, Order>(
  sim: SimulationCore<State, Disk, Message, Note, Order>,
  write: PendingWrite<Disk, Message>,
  dueAtUs: number,
): PendingWrite<Disk, Message> {
  const changed = { ...write, dueAtUs };
  sim.queue.removeWhere((item) => item === write);
  sim.queue.push(changed);
  return changed;
}

/** Samples the duration of a write. Whether it is a slow write is decided by a separate random value. */
export function sampleWriteLatencyUs(seed: number, speed: DiskSpeed, owner: Address, ordinal: number): number {
  if (speed === 'hangs') return Infinity;
  const bits = (purpose: RandomPurpose): number => randomBits(seed, purpose, owner, 0, ordinal);
  const { lowUs, highUs, slow } = speed;
  if (slow !== undefined && bitsToChance(bits(RandomPurpose.slowWrite), slow.ppm)) {
    return bitsToRange(bits(RandomPurpose.slowWriteLatency), slow.lowUs, slow.highUs);
  }
  return bitsToRange(bits(RandomPurpose.writeLatency), lowUs, highUs);
}

/** Creates a write that starts now. A host completes its writes one at a time, in the order in which they started. */
export function createPendingWrite<State, Disk, Message>(
  host: Host<State, Disk, Message>,
  disk: Disk,
  ordinal: number,
  takesUs: number,
  { nowUs, step: startedStep }: { readonly nowUs: number; readonly step: number },
  startedI: number,
): PendingWrite<Disk, Message> {
  const previous = host.writes[host.writes.length - 1]?.dueAtUs ?? 0;
  const dueAtUs = Math.max(nowUs, previous) + takesUs;
  const owner = host.address;
  return { kind: 'write', owner, ordinal, disk, startedAtUs: nowUs, dueAtUs, startedStep, startedI, sends: [] };
}

/** Returns the index of the last write that started before `step`, or -1 if there is none. */
export function findLastWriteBeforeStep(writes: readonly { readonly startedStep: number }[], step: number): number {
  let index = writes.length - 1;
  while (index >= 0 && writes[index]?.startedStep === step) index--;
  return index;
}

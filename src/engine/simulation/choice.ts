import { at } from '#base/assert.ts';
import { localToVirtualTime, readClockAt } from './clock.ts';
import { targetsUnknownServer } from './join.ts';
import type { QueueItem } from './queue.ts';
import type { SimulationCore } from './simulation-core.ts';
import type { Address, MessageRef, SimAction, StepChoice } from './types.ts';
import { type SimWorld, toMessageRef } from './world.ts';

/**
 * Lets the user choose the next step. The chosen step runs at its due time, or now if that has passed. Everything that
 * was due earlier is delayed and nothing happens early, so slow networks, disks and machines could have produced the
 * same run, and all invariants apply to it.
 */

export function isStepChoice<Order>(action: SimAction<Order>): action is StepChoice {
  return action.do === 'takeMessage' || action.do === 'takeTimer' || action.do === 'takeWrite';
}

/** Returns the time at which a step chosen at `nowUs` runs, or null if that message, timer or write is not pending. */
export function getChoiceTime<State, Disk, Message, Note, Order>(
  sim: SimulationCore<State, Disk, Message, Note, Order>,
  choice: StepChoice,
  nowUs: number,
): number | null {
  if (targetsUnknownServer(sim.serverCount, choice)) return null;
  const dueUs =
    choice.do === 'takeTimer' ? timerDueTime(sim, choice, nowUs) : itemDueTime(findItem(sim, choice), nowUs);
  return dueUs === null ? null : Math.max(nowUs, dueUs);
}

/** The write of a hanging disk is never due, so it cannot be chosen. */
function itemDueTime<Disk, Message>(item: QueueItem<Disk, Message> | null, nowUs: number): number | null {
  if (item === null || item.dueAtUs === Infinity) return null;
  return item.kind === 'envelope' && item.held ? nowUs + item.dueAtUs : item.dueAtUs;
}

function timerDueTime<State, Disk, Message, Note, Order>(
  sim: SimulationCore<State, Disk, Message, Note, Order>,
  { server, timer }: Extract<StepChoice, { readonly do: 'takeTimer' }>,
  nowUs: number,
): number | null {
  const index = sim.timerIndex(server, timer);
  const dueUs = sim.timers.dueUs[index] ?? Infinity;
  if (dueUs !== Infinity) return dueUs;
  const { clock, frozen, paused } = sim.host(server);
  const remainingUs = sim.timers.parkedUs[index] ?? -1;
  // Of the timers that are not running, only a frozen one can be chosen, and not while its host is paused.
  if (remainingUs < 0 || paused || frozen[timer] !== true) return null;
  return localToVirtualTime(clock, readClockAt(clock, nowUs) + remainingUs);
}

function findItem<State, Disk, Message, Note, Order>(
  sim: SimulationCore<State, Disk, Message, Note, Order>,
  choice: Exclude<StepChoice, { readonly do: 'takeTimer' }>,
): QueueItem<Disk, Message> | null {
  if (choice.do === 'takeWrite') {
    // A disk completes its writes in order, so only the first can be chosen.
    const [write] = sim.host(choice.server).writes.filter((other) => !sim.host(choice.server).inbox.includes(other));
    return write?.ordinal === choice.write ? write : null;
  }
  const matches = (item: QueueItem<Disk, Message>): boolean =>
    item.kind === 'envelope' && isSameMessage(item, choice.message);
  return sim.held.find(matches) ?? sim.queue.items().find(matches) ?? null;
}

export function isSameMessage(a: MessageRef, b: MessageRef): boolean {
  return a.from === b.from && a.to === b.to && a.ordinal === b.ordinal && a.copy === b.copy;
}

/** Runs the chosen step at `atUs`. Returns false and does nothing if it is not pending. */
export function runChosenStep<State, Disk, Message, Note, Order>(
  sim: SimulationCore<State, Disk, Message, Note, Order>,
  choice: StepChoice,
  atUs: number,
): boolean {
  if (getChoiceTime(sim, choice, sim.nowUs) === null) return false;
  if (choice.do === 'takeTimer') {
    sim.fireTimer(sim.timerIndex(choice.server, choice.timer), atUs, false);
    return true;
  }
  const item = findItem(sim, choice);
  if (item === null) return false;
  sim.takeItem(dequeue(sim, item, atUs), atUs);
  return true;
}

function dequeue<State, Disk, Message, Note, Order>(
  sim: SimulationCore<State, Disk, Message, Note, Order>,
  item: QueueItem<Disk, Message>,
  atUs: number,
): QueueItem<Disk, Message> {
  if (item.kind === 'envelope' && item.held) {
    sim.held = sim.held.filter((other) => other !== item);
    return { ...item, held: false, dueAtUs: atUs, arriveAtUs: atUs + item.arriveAtUs - item.dueAtUs };
  }
  sim.queue.removeWhere((other) => other === item);
  return item;
}

/**
 * Lists every possible next step in a canonical order: by host, and for each host its first write, then its incoming
 * messages by sender, ordinal and copy, then its timers. Includes held messages and frozen timers.
 */
export function listStepChoices<State, Disk, Message>(world: SimWorld<State, Disk, Message>): StepChoice[] {
  const messages = messagesByReceiver(world);
  const perHost = world.timerDueUs.length / Math.max(1, world.hosts.length);
  return world.hosts.flatMap((host, hostIndex): StepChoice[] => {
    const server = host.address;
    const [write] = host.writes.filter((other) => !host.inbox.includes(other));
    const choices: StepChoice[] = write === undefined ? [] : [{ do: 'takeWrite', server, write: write.ordinal }];
    for (const message of messages.get(server) ?? []) choices.push({ do: 'takeMessage', message });
    for (let timer = 0; timer < perHost; timer++) {
      const isArmed = at(world.timerDueUs, hostIndex * perHost + timer) !== Infinity;
      const isFrozen = host.frozen[timer] === true && at(world.timerParkedUs, hostIndex * perHost + timer) >= 0;
      if (isArmed || (isFrozen && !host.paused)) choices.push({ do: 'takeTimer', server, timer });
    }
    return choices;
  });
}

function messagesByReceiver<State, Disk, Message>({
  held,
  queue,
}: SimWorld<State, Disk, Message>): ReadonlyMap<Address, MessageRef[]> {
  const found = new Map<Address, MessageRef[]>();
  for (const item of [...held, ...queue]) {
    if (item.kind !== 'envelope') continue;
    const others = found.get(item.to);
    if (others === undefined) found.set(item.to, [toMessageRef(item)]);
    else others.push(toMessageRef(item));
  }
  for (const refs of found.values()) {
    refs.sort((a, b) => a.from - b.from || a.ordinal - b.ordinal || a.copy - b.copy);
  }
  return found;
}

export function isSameChoice(a: StepChoice, b: StepChoice): boolean {
  if (a.do === 'takeMessage') return b.do === 'takeMessage' && isSameMessage(a.message, b.message);
  if (a.do === 'takeTimer') return b.do === 'takeTimer' && a.server === b.server && a.timer === b.timer;
  return b.do === 'takeWrite' && a.server === b.server && a.write === b.write;
}

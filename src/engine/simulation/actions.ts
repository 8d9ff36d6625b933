import { replacedAt } from '#base/arrays.ts';
import { assertNever, at } from '#base/assert.ts';
import { getChoiceTime, isSameMessage, isStepChoice, runChosenStep } from './choice.ts';
import { clockWithRate, getClockRate, readClockAt } from './clock.ts';
import { rescheduleWrite, setDiskSpeed } from './disk.ts';
import { refToSendEvent } from './events.ts';
import { IGNORED_REASONS, type IgnoredReason } from './ignored-reasons.ts';
import { addServerToNetwork, targetsUnknownServer } from './join.ts';
import { holdEnvelope, releaseEnvelope, removeUnsentMessages } from './network.ts';
import { type SimulationCore, StepKind } from './simulation-core.ts';
import {
  type Address,
  CLIENT_ADDRESS_BASE,
  type Envelope,
  type Host,
  type MessageRef,
  type NetworkLink,
  type SimAction,
} from './types.ts';

/**
 * Returns the time at which an action happens. An action that selects a pending message, timer or write may have to
 * wait until that is due.
 */
export function getActionTime<State, Disk, Message, Note, Order>(
  sim: SimulationCore<State, Disk, Message, Note, Order>,
  action: SimAction<Order>,
  nowUs: number,
): number {
  return isStepChoice(action) ? (getChoiceTime(sim, action, nowUs) ?? nowUs) : nowUs;
}

/** Executes an action as a step of its own. An impossible action emits an ActionIgnored event instead of throwing. */
export function runActionStep<State, Disk, Message, Note, Order>(
  sim: SimulationCore<State, Disk, Message, Note, Order>,
  action: SimAction<Order>,
  atUs: number,
): void {
  const isTaken = isStepChoice(action) && runChosenStep(sim, action, atUs);
  if (!isTaken) sim.beginStep(StepKind.action, atUs, sim.step + 1);
  sim.record.action = action;
  if (isTaken) return;
  const resolved = sim.protocol.resolveLeader === undefined ? action : sim.protocol.resolveLeader(action, sim.hosts);
  if (resolved === null) ignore(sim, null, action.do, 'noLeader');
  else takeAction(sim, resolved);
}

/**
 * Executes an action immediately as its own step, exactly as if it had been scheduled right after the current step. For
 * runs whose actions are chosen on the fly.
 */
export function runActionNow<State, Disk, Message, Note, Order>(
  sim: SimulationCore<State, Disk, Message, Note, Order>,
  action: SimAction<Order>,
): void {
  runActionStep(sim, action, getActionTime(sim, action, sim.nowUs));
}

/** Executes an action within the current step. */
function takeAction<State, Disk, Message, Note, Order>(
  sim: SimulationCore<State, Disk, Message, Note, Order>,
  action: SimAction<Order>,
): void {
  if (targetsUnknownServer(sim.serverCount, action)) return ignore(sim, null, action.do, 'noSuchServer');

  switch (action.do) {
    case 'crash':
    case 'restart':
    case 'pause':
    case 'resume':
    case 'wipe':
      return takeServerAction(sim, action.do, action.server);
    case 'join':
      if (action.server === sim.serverCount + 1) return addServerToNetwork(sim, action.server);
      return ignore(sim, null, 'join', 'notNextServer');
    case 'cut':
    case 'heal':
      return setCut(sim, action.from, action.to, action.do === 'cut');
    case 'partition':
      return partition(sim, action.groups);
    case 'healAll':
      sim.emit(null, { type: 'NetworkHealed' }, []);
      sim.links = sim.links.map((link) => (link.cut ? { ...link, cut: false } : link));
      return;
    case 'setLink': {
      const link: NetworkLink = { ...getLink(sim, action.from, action.to), ...action.change };
      sim.links = replacedAt(sim.links, sim.linkIndex(action.from, action.to), link);
      sim.emit(null, { type: 'LinkChanged', from: action.from, to: action.to, link }, []);
      return;
    }
    case 'drop':
    case 'hold':
    case 'release':
    case 'deliver':
    case 'decide':
    case 'duplicate':
    case 'delay':
    case 'shorten':
      return takeMessageAction(sim, action);
    case 'fireTimer':
    case 'freezeTimer':
    case 'unfreezeTimer':
      return takeTimerAction(sim, action.do, action.server, action.timer);
    case 'setClock':
      return setClock(sim, action);
    case 'setDisk':
      sim.record.address = action.server;
      return setDiskSpeed(sim, action.server, action.speed);
    case 'setSwitches':
      return setSwitches(sim, action);
    case 'takeMessage':
      return ignore(sim, null, action.do, 'notInFlight');
    case 'takeTimer':
      return ignore(sim, action.server, action.do, 'timerNotRunning');
    case 'takeWrite':
      return ignore(sim, action.server, action.do, 'notNextWrite');
    case 'tell':
      return giveOrder(sim, action.address, action.order);
    default:
      return assertNever(action);
  }
}

function ignore<State, Disk, Message, Note, Order>(
  sim: SimulationCore<State, Disk, Message, Note, Order>,
  server: Address | null,
  action: string,
  reason: IgnoredReason,
): void {
  sim.emit(server, { type: 'ActionIgnored', action, reason: IGNORED_REASONS[reason] }, []);
}

function takeServerAction<State, Disk, Message, Note, Order>(
  sim: SimulationCore<State, Disk, Message, Note, Order>,
  what: 'crash' | 'restart' | 'pause' | 'resume' | 'wipe',
  server: Address,
): void {
  const host = sim.host(server);
  sim.record.address = server;

  switch (what) {
    case 'crash':
      return host.up ? crash(sim, server) : ignore(sim, server, what, 'alreadyCrashed');
    case 'wipe':
      if (host.up) crash(sim, server);
      sim.emit(server, { type: 'DiskWiped' }, []);
      return wipe(sim, server);
    case 'restart':
      return host.up ? ignore(sim, server, what, 'running') : restart(sim, server);
    case 'pause':
      return host.up && !host.paused ? pause(sim, server) : ignore(sim, server, what, 'notRunning');
    case 'resume':
      return host.paused ? resume(sim, server) : ignore(sim, server, what, 'notPaused');
    default:
      return assertNever(what);
  }
}

/** Delivers a user's order to a host. A crashed or paused host ignores it. */
function giveOrder<State, Disk, Message, Note, Order>(
  sim: SimulationCore<State, Disk, Message, Note, Order>,
  address: Address,
  order: Order,
): void {
  const host = sim.host(address);
  sim.record.address = address;
  if (!host.up || host.paused) return ignore(sim, address, 'tell', host.up ? 'paused' : 'crashed');
  const refusal = sim.protocol.refuseOrder?.(order, host.state) ?? null;
  if (refusal !== null) return ignore(sim, address, 'tell', refusal);
  sim.emit(address, { type: 'OrderGiven', order }, []);
  sim.stepHost(address, { type: 'OrderReceived', order, localUs: readClockAt(host.clock, sim.nowUs), step: sim.step });
}

/** Crashes a host: it loses its memory, its pending writes and its unsent messages. Messages in flight survive. */
export function crash<State, Disk, Message, Note, Order>(
  sim: SimulationCore<State, Disk, Message, Note, Order>,
  server: Address,
): void {
  const host = sim.host(server);
  sim.emit(server, { type: 'Crashed', lostWrites: host.writes.length }, []);
  // Messages that were waiting while the host was paused are lost with its memory.
  for (const item of [...host.inbox, ...removeUnsentMessages(sim, server)]) {
    if (item.kind === 'write') continue;
    const reason = item.from === server ? 'unsent' : 'down';
    sim.emit(server, { type: 'MessageLost', envelope: item, reason }, [refToSendEvent(item)]);
  }
  sim.queue.removeWhere((item) => item.kind === 'write' && item.owner === server);
  for (let timer = 0; timer < sim.timers.perHost; timer++) sim.timers.stop(sim.timerIndex(server, timer));
  const state = sim.protocol.restart(server, host.disk, host.state);
  sim.replace({ ...host, state, writes: [], up: false, paused: false, inbox: [] });
}

/** Erases a server's disk, which is outside Raft's failure model. */
function wipe<State, Disk, Message, Note, Order>(
  sim: SimulationCore<State, Disk, Message, Note, Order>,
  server: Address,
): void {
  const { protocol } = sim;
  const host = sim.host(server);
  const disk = protocol.wipedDisk?.(server, host.switches) ?? protocol.blankDisk(server);
  sim.replace({ ...host, disk, state: protocol.restart(server, disk) });
}

function restart<State, Disk, Message, Note, Order>(
  sim: SimulationCore<State, Disk, Message, Note, Order>,
  server: Address,
): void {
  const host = sim.host(server);
  sim.emit(server, { type: 'Restarted' }, []);
  sim.replace({ ...host, state: sim.protocol.restart(server, host.disk, host.state), up: true, life: host.life + 1 });
  sim.stepHost(server, { type: 'Started', localUs: readClockAt(host.clock, sim.nowUs), step: sim.step });
}

/** Pauses the process. Its timers keep running and may be overdue when it resumes. */
function pause<State, Disk, Message, Note, Order>(
  sim: SimulationCore<State, Disk, Message, Note, Order>,
  server: Address,
): void {
  const host = sim.host(server);
  sim.emit(server, { type: 'Paused' }, []);
  sim.timers.pause(sim.timerIndex(server, 0), host);
  const inbox = removeUnsentMessages(sim, server).map((envelope) => holdEnvelope(envelope, sim.nowUs));
  sim.replace({ ...host, paused: true, inbox });
}

function resume<State, Disk, Message, Note, Order>(
  sim: SimulationCore<State, Disk, Message, Note, Order>,
  server: Address,
): void {
  const host = sim.host(server);
  sim.emit(server, { type: 'Resumed' }, []);
  sim.timers.resume(sim.timerIndex(server, 0), host);

  for (const item of host.inbox) {
    if (item.kind === 'write') continue;
    sim.queue.push(item.held ? resumeUnsent(sim, item) : { ...item, dueAtUs: sim.nowUs });
  }

  // The writes that waited complete now. A later write may be overdue, and must not overtake them.
  const hasWaitingWrite = host.inbox.some(({ kind }) => kind === 'write');
  const writes = host.writes.map((write) => {
    const isDue = host.inbox.includes(write) || (hasWaitingWrite && write.dueAtUs < sim.nowUs);
    return isDue ? rescheduleWrite(sim, write, sim.nowUs) : write;
  });

  sim.replace({ ...host, paused: false, writes, inbox: [] });
}

/** Reschedules a message whose sender was paused before it had finished sending. Its link may be cut by now. */
function resumeUnsent<State, Disk, Message, Note, Order>(
  sim: SimulationCore<State, Disk, Message, Note, Order>,
  envelope: Envelope<Message>,
): Envelope<Message> {
  const later = releaseEnvelope(envelope, sim.nowUs);
  const doomed = later.doomed || getLink(sim, later.from, later.to).cut;
  return { ...later, sentAtUs: later.arriveAtUs - later.roadUs, doomed };
}

function getLink<State, Disk, Message, Note, Order>(
  sim: SimulationCore<State, Disk, Message, Note, Order>,
  from: Address,
  to: Address,
): NetworkLink {
  return at(sim.links, sim.linkIndex(from, to));
}

/** Cuts or heals a link. Cutting it loses the messages in flight on it. */
function setCut<State, Disk, Message, Note, Order>(
  sim: SimulationCore<State, Disk, Message, Note, Order>,
  from: Address,
  to: Address,
  cut: boolean,
): void {
  const link = getLink(sim, from, to);
  if (link.cut === cut) return ignore(sim, null, cut ? 'cut' : 'heal', cut ? 'alreadyCut' : 'notCut');
  sim.emit(null, { type: cut ? 'LinkCut' : 'LinkHealed', from, to }, []);
  sim.links = replacedAt(sim.links, sim.linkIndex(from, to), { ...link, cut });
  if (cut) loseInFlight(sim, (envelope) => envelope.from === from && envelope.to === to);
}

function loseInFlight<State, Disk, Message, Note, Order>(
  sim: SimulationCore<State, Disk, Message, Note, Order>,
  matches: (envelope: Envelope<Message>) => boolean,
): void {
  const dead = sim.queue.removeWhere((item) => item.kind === 'envelope' && matches(item));
  for (const item of dead) if (item.kind === 'envelope') sim.lose(item, 'cut');
}

function partition<State, Disk, Message, Note, Order>(
  sim: SimulationCore<State, Disk, Message, Note, Order>,
  groups: readonly (readonly Address[])[],
): void {
  sim.emit(null, { type: 'Partitioned', groups }, []);

  const groupOf = (address: Address): number => groups.findIndex((group) => group.includes(address));
  const links = sim.links.slice();
  const isSeparated = (from: Address, to: Address): boolean =>
    from <= CLIENT_ADDRESS_BASE && to <= CLIENT_ADDRESS_BASE && groupOf(from) !== groupOf(to);
  for (const from of sim.hosts) {
    for (const to of sim.hosts) {
      const index = sim.linkIndex(from.address, to.address);
      const link = at(links, index);
      const cut = isSeparated(from.address, to.address);
      if (link.cut !== cut) links[index] = { ...link, cut };
    }
  }
  sim.links = links;

  loseInFlight(sim, (envelope) => isSeparated(envelope.from, envelope.to));
}

/** Removes and returns an in-flight message, or null if it is not in flight. */
function removeInFlight<State, Disk, Message, Note, Order>(
  sim: SimulationCore<State, Disk, Message, Note, Order>,
  ref: MessageRef,
): Envelope<Message> | null {
  const held = sim.held.find((envelope) => isSameMessage(envelope, ref));
  if (held !== undefined) {
    sim.held = sim.held.filter((envelope) => envelope !== held);
    return held;
  }
  const [item] = sim.queue.removeWhere((other) => other.kind === 'envelope' && isSameMessage(other, ref));
  return item?.kind === 'envelope' ? item : null;
}

function takeMessageAction<State, Disk, Message, Note, Order>(
  sim: SimulationCore<State, Disk, Message, Note, Order>,
  action: Exclude<Extract<SimAction<Order>, { readonly message: MessageRef }>, { readonly do: 'takeMessage' }>,
): void {
  const envelope = removeInFlight(sim, action.message);
  if (envelope === null) return ignore(sim, null, action.do, 'notInFlight');

  switch (action.do) {
    case 'drop':
      return sim.lose(envelope, 'dropped');
    case 'deliver':
      return sim.deliver({ ...envelope, doomed: false, held: false, dueAtUs: sim.nowUs }, true);
    case 'decide':
      // This step replaces the one in which the message would have arrived.
      sim.record.kind = StepKind.delivery;
      return sim.deliver({ ...envelope, doomed: false, held: false, dueAtUs: sim.nowUs }, false, action.answer);
    case 'hold':
      return hold(sim, envelope);
    case 'release':
      return release(sim, envelope);
    case 'delay':
      sim.emit(null, { type: 'MessageDelayed', envelope, byUs: action.byUs }, []);
      return requeue(sim, delayed(envelope, action.byUs, sim.nowUs));
    case 'duplicate':
      return duplicate(sim, envelope);
    case 'shorten':
      return shorten(sim, envelope, action.keep);
    default:
      return assertNever(action);
  }
}

function requeue<State, Disk, Message, Note, Order>(
  sim: SimulationCore<State, Disk, Message, Note, Order>,
  envelope: Envelope<Message>,
): void {
  if (envelope.held) sim.held.push(envelope);
  else sim.queue.push(envelope);
}

/** Delays the arrival by `byUs`. The message slows down from its current position on the link. */
function delayed<Message>(envelope: Envelope<Message>, byUs: number, nowUs: number): Envelope<Message> {
  const remainingUs = envelope.arriveAtUs - (envelope.held ? 0 : nowUs);
  const roadUs =
    remainingUs > 0 ? Math.round((envelope.roadUs * (remainingUs + byUs)) / remainingUs) : envelope.roadUs + byUs;
  return { ...envelope, roadUs, dueAtUs: envelope.dueAtUs + byUs, arriveAtUs: envelope.arriveAtUs + byUs };
}

function hold<State, Disk, Message, Note, Order>(
  sim: SimulationCore<State, Disk, Message, Note, Order>,
  envelope: Envelope<Message>,
): void {
  if (envelope.held) {
    requeue(sim, envelope);
    return ignore(sim, null, 'hold', 'alreadyHeld');
  }
  sim.emit(null, { type: 'MessageHeld', envelope }, []);
  sim.held.push(holdEnvelope(envelope, sim.nowUs));
}

function release<State, Disk, Message, Note, Order>(
  sim: SimulationCore<State, Disk, Message, Note, Order>,
  envelope: Envelope<Message>,
): void {
  if (!envelope.held) {
    requeue(sim, envelope);
    return ignore(sim, null, 'release', 'notHeld');
  }
  sim.emit(null, { type: 'MessageReleased', envelope }, []);
  sim.queue.push(releaseEnvelope(envelope, sim.nowUs));
}

function duplicate<State, Disk, Message, Note, Order>(
  sim: SimulationCore<State, Disk, Message, Note, Order>,
  envelope: Envelope<Message>,
): void {
  requeue(sim, envelope);
  let copy = envelope.copy + 1;
  const { from, to, ordinal } = envelope;
  const items = [...sim.held, ...sim.queue.items(), ...sim.hosts.flatMap(({ inbox }) => inbox)];
  const exists = (ref: MessageRef): boolean =>
    items.some((other) => other.kind === 'envelope' && isSameMessage(other, ref));
  while (exists({ from, to, ordinal, copy })) copy++;
  const twin: Envelope<Message> = { ...envelope, copy };
  sim.emit(null, { type: 'MessageDuplicated', envelope: twin }, []);
  requeue(sim, twin);
}

function shorten<State, Disk, Message, Note, Order>(
  sim: SimulationCore<State, Disk, Message, Note, Order>,
  envelope: Envelope<Message>,
  keep: number,
): void {
  const message = sim.protocol.shorten?.(envelope.message, keep) ?? null;
  if (message === null) {
    requeue(sim, envelope);
    return ignore(sim, null, 'shorten', 'nothingToShorten');
  }
  const shortened = { ...envelope, message };
  sim.emit(null, { type: 'MessageShortened', envelope: shortened, keep }, []);
  requeue(sim, shortened);
}

function takeTimerAction<State, Disk, Message, Note, Order>(
  sim: SimulationCore<State, Disk, Message, Note, Order>,
  what: 'fireTimer' | 'freezeTimer' | 'unfreezeTimer',
  server: Address,
  timer: number,
): void {
  const host = sim.host(server);
  sim.record.address = server;
  if (!host.up || host.paused) return ignore(sim, server, what, host.up ? 'paused' : 'crashed');
  const index = sim.timerIndex(server, timer);
  if (what === 'fireTimer') return sim.fireTimer(index, sim.nowUs, true);
  const freeze = what === 'freezeTimer';
  if ((host.frozen[timer] === true) === freeze) return ignore(sim, server, what, 'noChange');
  sim.emit(server, { type: freeze ? 'TimerFrozen' : 'TimerUnfrozen', timer }, []);
  if (freeze) sim.timers.freeze(index, sim.nowUs, host.clock);
  else sim.timers.unfreeze(index, sim.nowUs, host.clock);
  sim.replace({ ...host, frozen: replacedAt(host.frozen, timer, freeze) });
}

/**
 * Changes a clock's rate or makes it jump, even on a crashed host. The clock continues from its current reading, and
 * running timers follow the new rate.
 */
function setClock<State, Disk, Message, Note, Order>(
  sim: SimulationCore<State, Disk, Message, Note, Order>,
  { server, ratePpm, jumpUs = 0 }: Extract<SimAction<Order>, { readonly do: 'setClock' }>,
): void {
  const host = sim.host(server);
  sim.record.address = server;
  const rateNow = getClockRate(host.clock);
  const rate = ratePpm ?? rateNow;
  if (rateNow === rate && jumpUs === 0) return ignore(sim, server, 'setClock', 'sameClockRate');
  if (rateNow !== rate) sim.emit(server, { type: 'ClockSet', ratePpm: rate }, []);
  if (jumpUs !== 0) sim.emit(server, { type: 'ClockJumped', byUs: jumpUs }, []);
  // Timers measure elapsed time, so a jump of the clock does not affect them.
  const timerClock = clockWithRate(host.clock, sim.nowUs, rate);
  sim.timers.changeClock(sim.timerIndex(server, 0), host, host.clock, timerClock);
  reconfigureHost(sim, host, { ...host, clock: clockWithRate(host.clock, sim.nowUs, rate, jumpUs) });
}

function setSwitches<State, Disk, Message, Note, Order>(
  sim: SimulationCore<State, Disk, Message, Note, Order>,
  { server, switches }: Extract<SimAction<Order>, { readonly do: 'setSwitches' }>,
): void {
  const host = sim.host(server);
  sim.record.address = server;
  sim.emit(server, { type: 'SwitchesSet', switches }, []);
  reconfigureHost(sim, host, { ...host, switches: { ...host.switches, ...switches } });
}

function reconfigureHost<State, Disk, Message, Note, Order>(
  sim: SimulationCore<State, Disk, Message, Note, Order>,
  before: Host<State, Disk, Message>,
  after: Host<State, Disk, Message>,
): void {
  sim.replace({ ...after, state: sim.protocol.adaptState?.(before, after, sim.nowUs) ?? after.state });
}

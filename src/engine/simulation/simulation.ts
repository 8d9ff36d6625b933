import { assert, at } from '#base/assert.ts';
import { KeyedRandom, RandomPurpose } from '#base/random.ts';
import { crash, getActionTime, runActionStep } from './actions.ts';
import { readClockAt, virtualTimeAfterDelay } from './clock.ts';
import {
  createPendingWrite,
  findLastWriteBeforeStep,
  getDiskSpeed,
  mergeIntoQueuedWrite,
  sampleWriteLatencyUs,
  updatePendingWrite,
} from './disk.ts';
import { computeEventCauses, type LossReason, refsToFirstEvents, refToSendEvent, type SimFact } from './events.ts';
import {
  computeDepartureUs,
  createEnvelope,
  sampleDuplicateLatencyUs,
  sampleIsLost,
  sampleLatencyUs,
} from './network.ts';
import { type ActionPlan, ActionScheduler } from './plan.ts';
import { EventQueue, type QueueItem } from './queue.ts';
import { createStepRecord, type SimulationCore, StepKind, type StepRecord } from './simulation-core.ts';
import { HostTimers } from './timers.ts';
import {
  type Address,
  CLIENT_ADDRESS_BASE,
  type Envelope,
  type EventRef,
  type Host,
  MutableHost,
  type NetworkLink,
  type PendingWrite,
  type ScheduledAction,
  type SimEffect,
  type SimInput,
  type SimProtocol,
  type SimSettings,
  type SimTraceEvent,
} from './types.ts';
import type { SimWorld } from './world.ts';

/**
 * A run in progress. Its queue and counters are mutable for speed, but everything that it returns is immutable. A
 * `world()` takes a few hundred bytes, and the run can be resumed from it.
 */
export class Simulation<State, Disk, Message, Note, Order>
  implements SimulationCore<State, Disk, Message, Note, Order>
{
  readonly record: StepRecord<State, Disk, Message, Order> = createStepRecord();
  /** The events of the last step. Empty unless `explaining`. */
  readonly events: SimTraceEvent<SimFact<Message> | Note>[] = [];
  /** Whether steps emit trace events. Off by default, for speed. */
  explaining = false;
  private lastAction: ScheduledAction<Order> | null = null;

  nowUs: number;
  step: number;
  hosts: Host<State, Disk, Message>[];
  links: readonly NetworkLink[];
  held: Envelope<Message>[];
  readonly queue: EventQueue<Disk, Message>;
  readonly timers: HostTimers;
  sentCounts: number[];
  readonly writeCounts: number[];
  private readonly schedule: ActionScheduler<Order>;
  private readonly latencies: KeyedRandom;
  /** Server addresses run from 1 to serverCount. */
  serverCount: number;

  readonly protocol: SimProtocol<State, Disk, Message, Note, Order>;
  readonly settings: SimSettings;

  constructor(
    protocol: SimProtocol<State, Disk, Message, Note, Order>,
    settings: SimSettings,
    plan: ActionPlan<Order>,
    world: SimWorld<State, Disk, Message>,
  ) {
    this.protocol = protocol;
    this.settings = settings;

    this.nowUs = world.nowUs;
    this.step = world.step;
    this.hosts = world.hosts.slice();
    this.links = world.links;
    this.held = world.held.slice();
    this.queue = new EventQueue(world.queue);
    this.timers = new HostTimers(protocol.timers.length, settings, world);
    this.sentCounts = world.sentCounts.slice();
    this.writeCounts = world.writeCounts.slice();

    this.schedule = new ActionScheduler(plan, world.actionsDone);
    this.latencies = new KeyedRandom(settings.seed, RandomPurpose.latency);
    this.serverCount = world.hosts.filter((host) => host.address <= CLIENT_ADDRESS_BASE).length;
  }

  /** Returns an immutable copy of the state between two steps. */
  world(): SimWorld<State, Disk, Message> {
    return {
      nowUs: this.nowUs,
      step: this.step,
      hosts: this.hosts.slice(),
      links: this.links,
      queue: this.queue.items(),
      held: this.held.slice(),
      ...this.timers.toTables(),
      sentCounts: this.sentCounts.slice(),
      writeCounts: this.writeCounts.slice(),
      actionsDone: this.schedule.progress(),
    };
  }

  /** Returns the index in `hosts`, which lists the servers and then the clients. */
  indexOf(address: Address): number {
    return address <= CLIENT_ADDRESS_BASE ? address - 1 : this.serverCount + address - CLIENT_ADDRESS_BASE - 1;
  }

  host(address: Address): Host<State, Disk, Message> {
    return this.hosts[this.indexOf(address)] as Host<State, Disk, Message>;
  }

  linkIndex(from: Address, to: Address): number {
    return this.indexOf(from) * this.hosts.length + this.indexOf(to);
  }

  timerIndex(address: Address, timer: number): number {
    return this.indexOf(address) * this.protocol.timers.length + timer;
  }

  /** Starts all hosts. This is step 0, before anything else happens. */
  start(): void {
    this.beginStep(StepKind.start, this.nowUs, 0);
    for (const host of this.hosts) {
      if (!host.up) continue;
      this.record.address = host.address;
      this.emit(host.address, { type: 'Started' }, []);
      this.stepHost(host.address, { type: 'Started', localUs: readClockAt(host.clock, this.nowUs), step: 0 });
    }
    this.record.address = null;
  }

  /** Returns the time of the next step, or Infinity if nothing will ever happen again. */
  nextAtUs(): number {
    const action = this.nextAction();
    return action === null ? this.nextItemAtUs() : this.actionTime(action);
  }

  /** Returns the next action, or null if the next step is not an action. */
  nextAction(): ScheduledAction<Order> | null {
    return this.schedule.next(this.step, this.nextItemAtUs());
  }

  /** Returns the next action if it has the same trigger as the one that the last step took, else null. */
  nextActionOfSameTrigger(): ScheduledAction<Order> | null {
    const { lastAction } = this;
    const next = lastAction?.action === this.record.action ? this.nextAction() : null;
    return next !== null && JSON.stringify(next.place) === JSON.stringify(lastAction?.place) ? next : null;
  }

  protected nextItemAtUs(): number {
    const itemAtUs = this.queue.peek()?.dueAtUs ?? Infinity;
    const timer = this.timers.firstBefore(itemAtUs);
    return Math.max(this.nowUs, timer < 0 ? itemAtUs : at(this.timers.dueUs, timer));
  }

  private actionTime({ place, action }: ScheduledAction<Order>): number {
    return getActionTime(this, action, 'atUs' in place ? Math.max(place.atUs, this.nowUs) : this.nowUs);
  }

  /** Takes one step: the next action, write, message or timer. Returns false if none is due by `limitUs`. */
  advance(limitUs: number = Infinity): boolean {
    if (!this.schedule.isEmpty) {
      const action = this.nextAction();
      if (action !== null) return this.advanceAction(action, limitUs);
    }

    const item = this.queue.peek();
    const itemAtUs = item === undefined ? Infinity : item.dueAtUs;
    const timer = this.timers.firstBefore(itemAtUs);
    const dueUs = timer < 0 ? itemAtUs : at(this.timers.dueUs, timer);
    if (dueUs > limitUs || dueUs === Infinity) return false;

    const atUs = Math.max(dueUs, this.nowUs);
    if (timer >= 0) this.fireTimer(timer, atUs, false);
    else this.takeItem(this.queue.pop() as QueueItem<Disk, Message>, atUs);
    if (this.schedule.watches) this.checkActionTriggers();
    return true;
  }

  private advanceAction(scheduled: ScheduledAction<Order>, limitUs: number): boolean {
    const atUs = this.actionTime(scheduled);
    if (atUs > limitUs) return false;

    this.schedule.take(scheduled);
    this.lastAction = scheduled;
    runActionStep(this, scheduled.action, atUs);
    if (this.schedule.watches) this.checkActionTriggers();
    return true;
  }

  private checkActionTriggers(): void {
    assert(this.explaining, 'actions scheduled by event require a simulation with explanations enabled');
    this.schedule.watch(this.events);
  }

  beginStep(kind: StepKind, atUs: number, step: number): void {
    const { record } = this;
    this.nowUs = atUs;
    this.step = step;
    if (this.explaining) this.events.length = 0;

    record.step = step;
    record.atUs = atUs;
    record.kind = kind;
    record.address = null;
    record.before = null;
    record.after = null;
    while (record.midway.length > 0) record.midway.pop();
    record.envelope = null;
    while (record.sent.length > 0) record.sent.pop();
    record.action = null;
  }

  takeItem(item: QueueItem<Disk, Message>, atUs: number): void {
    if (item.kind === 'write') {
      this.beginStep(StepKind.write, atUs, this.step + 1);
      this.completeWrite(item);
    } else if (item.doomed) {
      this.beginStep(StepKind.loss, atUs, this.step + 1);
      this.lose(item, this.links[this.linkIndex(item.from, item.to)]?.cut === true ? 'cut' : 'loss');
    } else {
      this.beginStep(StepKind.delivery, atUs, this.step + 1);
      this.deliver(item, false);
    }
  }

  /** Delivers a message. A crashed host loses it, and a paused one receives it when it resumes. */
  deliver(envelope: Envelope<Message>, byHand: boolean, answer?: boolean): void {
    const host = this.host(envelope.to);
    this.record.envelope = envelope;
    if (!host.up) {
      this.record.kind = StepKind.loss;
      return this.lose(envelope, 'down');
    }

    this.record.address = host.address;
    if (host.paused) {
      this.replace(host).inbox = [...host.inbox, envelope];
      if (this.explaining) this.emit(host.address, { type: 'MessageWaits', envelope }, [refToSendEvent(envelope)]);
      return;
    }

    if (this.explaining) {
      this.emit(host.address, { type: 'MessageReceived', envelope, byHand }, [refToSendEvent(envelope)]);
    }
    const { from, message } = envelope;
    const localUs = readClockAt(host.clock, this.nowUs);
    const input = { type: 'Received', from, message, localUs, step: this.step } as const;
    this.stepHost(host.address, answer === undefined ? input : { ...input, answer });
  }

  lose(envelope: Envelope<Message>, reason: LossReason): void {
    this.record.envelope = envelope;
    if (this.explaining) {
      this.emit(envelope.to, { type: 'MessageLost', envelope, reason }, [refToSendEvent(envelope)]);
    }
  }

  fireTimer(index: number, atUs: number, byHand: boolean): void {
    const { perHost } = this.timers;
    const host = at(this.hosts, Math.floor(index / perHost));
    const timer = index % perHost;
    if (!byHand) this.beginStep(StepKind.timer, atUs, this.step + 1);
    this.record.address = host.address;
    if (this.explaining) {
      const cause: EventRef = { ...this.timers.armedBy(index), find: `timer:${host.address}.${timer}` };
      const causes = byHand ? [] : [cause];
      this.emit(host.address, { type: 'TimerFired', timer, byHand }, causes);
    }

    this.timers.stop(index);
    const localUs = readClockAt(host.clock, this.nowUs);
    this.stepHost(host.address, { type: 'TimerFired', timer, localUs, step: this.step });
  }

  private completeWrite(write: PendingWrite<Disk, Message>): void {
    const host = this.host(write.owner);
    this.record.address = host.address;
    if (host.paused) {
      this.replace(host).inbox = [...host.inbox, write];
      return this.emit(host.address, { type: 'WriteWaits', ordinal: write.ordinal }, []);
    }

    const next = this.replace(host);
    next.disk = write.disk;
    next.writes = host.writes.filter((other) => other !== write);
    if (this.explaining) {
      const { ordinal, startedStep: step, startedI: i } = write;
      const cause: EventRef = { step, i, find: `write:${write.owner}.${ordinal}` };
      this.emit(host.address, { type: 'WriteCompleted', ordinal }, [cause]);
    }

    for (const send of write.sends) this.sendMessage(write.owner, send.to, send.message);
    const localUs = readClockAt(host.clock, this.nowUs);
    this.stepHost(host.address, { type: 'Written', disk: write.disk, localUs, step: this.step });
  }

  /** Passes an input to a host's protocol and applies the resulting effects. */
  stepHost(address: Address, input: SimInput<Disk, Message, Order>): void {
    const index = this.indexOf(address);
    const host = this.hosts[index] as Host<State, Disk, Message>;
    if (this.record.before === null) this.record.before = host;
    const outcome = this.protocol.step(host.state, input, this.explaining, host.switches, this);
    if (outcome.state !== host.state) this.replace(host).state = outcome.state;
    else this.record.after = host;
    if (outcome.effects.length > 0) this.applyEffects(address, outcome.effects);
  }

  /** Replaces the host with a copy, which the caller may mutate immediately. */
  replace(host: Host<State, Disk, Message>): MutableHost<State, Disk, Message> {
    const index = this.indexOf(host.address);
    const draft = new MutableHost(host);
    if (this.record.before === null) this.record.before = this.hosts[index] as Host<State, Disk, Message>;
    this.hosts[index] = draft;
    this.record.after = draft;
    return draft;
  }

  private applyEffects(address: Address, effects: readonly SimEffect<Message, Note, Disk>[]): void {
    let persisted: Disk | null = null;
    // Messages that must wait for the disk: a vote, for example, may only be sent once it is saved.
    let waiting: { to: Address; message: Message }[] | null = null;
    // Hot loops use indexes: before the JIT compiler optimizes them, iterators make a first run 8% slower.
    for (let index = 0; index < effects.length; index++) {
      const effect = effects[index] as SimEffect<Message, Note, Disk>;
      switch (effect.type) {
        case 'Send':
          if (waiting === null && this.settings.sendsWaitForDisk && this.host(address).writes.length > 0) waiting = [];
          if (effect.leaves !== undefined) this.sendEarly(address, effect);
          else if (waiting !== null) waiting.push(effect);
          else this.sendMessage(address, effect.to, effect.message);
          break;
        case 'Persist':
          persisted = this.persist(address, effect.joins === true, effect.disk);
          break;
        case 'SetTimer':
          this.setTimer(address, effect.timer, effect.lowUs, effect.highUs);
          break;
        case 'StopTimer':
          this.timers.stop(this.timerIndex(address, effect.timer));
          break;
        case 'Note':
          if (this.explaining) this.emit(address, effect.note, refsToFirstEvents(effect.causes));
          break;
        case 'StartTimer':
          this.startTimer(address, effect.timer, effect.delayUs);
          break;
        case 'ConsumeDelays':
          this.timers.consumeDelays(this.timerIndex(address, effect.timer), effect.count);
          break;
        case 'Crash':
          return crash(this, address);
      }
    }

    if (waiting !== null && waiting.length > 0)
      this.sendAfterWrite(address, this.host(address).writes.length - 1, waiting);

    if (persisted === null) return;
    const host = this.host(address);
    this.record.midway.push(host);
    const localUs = readClockAt(host.clock, this.nowUs);
    this.stepHost(address, { type: 'Written', disk: persisted, localUs, step: this.step });
  }

  /** Starts a write. Returns the written state if it completes at once, and null if the write is pending. */
  private persist(address: Address, joins: boolean, contents: Disk | undefined): Disk | null {
    const index = this.indexOf(address);
    const host = this.host(address);
    const disk = contents ?? this.protocol.getDurableState(host.state);
    const speed = getDiskSpeed(this, host);
    const isInstant = speed !== 'hangs' && speed.highUs === 0 && speed.slow === undefined;
    // Writes from before the disk became instant may still be pending, and would overwrite this one.
    if (isInstant && host.writes.length === 0) {
      this.replace(host).disk = disk;
      return disk;
    }
    if (joins && mergeIntoQueuedWrite(this, host, disk)) return null;

    const ordinal = (this.writeCounts[index] ?? 0) + 1;
    this.writeCounts[index] = ordinal;
    const latencyUs = sampleWriteLatencyUs(this.settings.seed, speed, address, ordinal);
    const write = createPendingWrite(host, disk, ordinal, latencyUs, this, this.explaining ? this.events.length : -1);
    this.replace(host).writes = [...host.writes, write];
    this.queue.push(write);
    if (this.explaining) this.emit(address, { type: 'WriteStarted', ordinal, dueAtUs: write.dueAtUs }, []);
    return null;
  }

  /** Sends a message without waiting for this step's write. It may still wait for the writes of earlier steps. */
  private sendEarly(address: Address, send: Extract<SimEffect<Message, Note>, { type: 'Send' }>): void {
    const { writes } = this.host(address);
    const { leaves } = send;

    let writeIndex = -1;
    if (typeof leaves === 'object') writeIndex = writes.length - 1 - leaves.ignoredWrites;
    else if (leaves !== 'atOnce' && this.settings.sendsWaitForDisk)
      writeIndex = findLastWriteBeforeStep(writes, this.step);

    if (writeIndex < 0) this.sendMessage(address, send.to, send.message);
    else this.sendAfterWrite(address, writeIndex, [send]);
  }

  /** Holds the messages back until the write at `writeIndex` has completed. */
  private sendAfterWrite(
    address: Address,
    writeIndex: number,
    sends: readonly { to: Address; message: Message }[],
  ): void {
    const host = this.host(address);
    const { ordinal } = updatePendingWrite(this, host, writeIndex, {
      sends: [...at(host.writes, writeIndex).sends, ...sends],
    });
    this.emit(address, { type: 'MessagesHeldBack', ordinal, count: sends.length }, []);
  }

  protected setTimer(address: Address, timer: number, lowUs: number, highUs: number): void {
    const delayUs = this.timers.nextDelay(address, this.timerIndex(address, timer), timer, lowUs, highUs);
    this.startTimer(address, timer, delayUs);
  }

  private startTimer(address: Address, timer: number, delayUs: number): void {
    const host = this.indexOf(address);
    const index = host * this.timers.perHost + timer;
    const { clock, frozen } = this.hosts[host] as Host<State, Disk, Message>;
    const dueAtUs = virtualTimeAfterDelay(clock, this.nowUs, delayUs);
    const i = this.explaining ? this.events.length : -1;
    this.timers.arm(index, dueAtUs, delayUs, frozen[timer] === true, this.step, i);
    if (this.explaining) this.emit(address, { type: 'TimerSet', timer, dueAtUs, delayUs }, []);
  }

  /** Puts a message on the network. Its latency, loss and duplication are sampled now. */
  private sendMessage(from: Address, to: Address, message: Message): void {
    if (to > this.serverCount && to <= CLIENT_ADDRESS_BASE) return; // That server has not joined yet.
    const index = this.linkIndex(from, to);
    const link = this.links[index] as NetworkLink;
    const ordinal = (this.sentCounts[index] ?? 0) + 1;
    this.sentCounts[index] = ordinal;

    const { seed } = this.settings;
    const latencyUs = sampleLatencyUs(this.latencies, link, from, to, ordinal);
    const lost = link.cut || (link.lossPpm > 0 && sampleIsLost(seed, link, from, to, ordinal));
    const departureUs = computeDepartureUs(this, from, message);
    this.dispatch(createEnvelope(this, departureUs, from, to, ordinal, 0, message, latencyUs, lost));

    if (link.duplicatePpm === 0) return;
    const duplicateUs = sampleDuplicateLatencyUs(seed, link, from, to, ordinal);
    if (duplicateUs !== null)
      this.dispatch(createEnvelope(this, departureUs, from, to, ordinal, 1, message, duplicateUs, link.cut));
  }

  protected dispatch(envelope: Envelope<Message>): void {
    if (envelope.held) this.held.push(envelope);
    else this.queue.push(envelope);
    this.record.sent.push(envelope);
    if (this.explaining) this.emit(envelope.from, { type: 'MessageSent', envelope }, []);
  }

  /** Records an event of this step. */
  emit(server: Address | null, fact: SimFact<Message> | Note, causes: readonly EventRef[]): void {
    if (!this.explaining) return;
    const { events, step, nowUs: atUs } = this;
    events.push({ step, i: events.length, atUs, server, causes: computeEventCauses(events, step, fact, causes), fact });
  }
}

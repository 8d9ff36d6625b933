import { assert, at } from '../../base/assert.ts';
import { Draws, Purpose } from '../../base/draw.ts';
import { carryOut, timeOfAction } from './actions.ts';
import { readingAt, timeAfter } from './clock.ts';
import { changeWrite, diskSpeedOf, joinWrite, lastBefore, writeOf, writeTimeUs } from './disk.ts';
import { causeOfSending, causesOf, firstEvents, type LossReason, type SimFact } from './events.ts';
import { duplicateLatencyUs, envelopeOf, isLost, latencyUs, leavesAtUs } from './network.ts';
import { type Plan, Schedule } from './plan.ts';
import { Queue, type QueueItem } from './queue.ts';
import { blankRecord, type Stage, StepKind, type StepRecord } from './stage.ts';
import { Timers } from './timers.ts';
import {
  type Address,
  CLIENT_BASE,
  type Envelope,
  type EventRef,
  type Host,
  HostShape,
  type Link,
  type PendingWrite,
  type PlacedAction,
  type SimEffect,
  type SimInput,
  type SimProtocol,
  type SimSettings,
  type SimTraceEvent,
} from './types.ts';
import type { SimWorld } from './world.ts';

/**
 * A run in progress. Its own queue and counters are mutable, which is fast. Everything that it hands out is immutable. A
 * `world()` costs some hundred bytes, and the run can be continued from it.
 */
export class Simulation<S, D, M, N, O> implements Stage<S, D, M, N, O> {
  readonly record: StepRecord<S, D, M, O> = blankRecord();
  /** The events of the last step. Empty unless `explaining`. */
  readonly events: SimTraceEvent<SimFact<M> | N>[] = [];
  explaining = false;

  nowUs: number;
  step: number;
  hosts: Host<S, D, M>[];
  links: readonly Link[];
  held: Envelope<M>[];
  readonly queue: Queue<D, M>;
  readonly timers: Timers;
  sentCounts: number[];
  readonly writeCounts: number[];
  private readonly schedule: Schedule<O>;
  private readonly latencies: Draws;
  /** Server addresses run from 1 to serverCount. */
  serverCount: number;

  readonly protocol: SimProtocol<S, D, M, N, O>;
  readonly settings: SimSettings;

  constructor(protocol: SimProtocol<S, D, M, N, O>, settings: SimSettings, plan: Plan<O>, world: SimWorld<S, D, M>) {
    this.protocol = protocol;
    this.settings = settings;
    this.nowUs = world.nowUs;
    this.step = world.step;
    this.hosts = world.hosts.slice();
    this.links = world.links;
    this.held = world.held.slice();
    this.queue = new Queue(world.queue);
    this.timers = new Timers(protocol.timers.length, settings, world);
    this.sentCounts = world.sentCounts.slice();
    this.writeCounts = world.writeCounts.slice();
    this.schedule = new Schedule(plan, world.actionsDone);
    this.latencies = new Draws(settings.seed, Purpose.latency);
    this.serverCount = world.hosts.filter((host) => host.address <= CLIENT_BASE).length;
  }

  /** The state between two steps. */
  world(): SimWorld<S, D, M> {
    return {
      nowUs: this.nowUs,
      step: this.step,
      hosts: this.hosts.slice(),
      links: this.links,
      queue: this.queue.items(),
      held: this.held.slice(),
      ...this.timers.kept(),
      sentCounts: this.sentCounts.slice(),
      writeCounts: this.writeCounts.slice(),
      actionsDone: this.schedule.done(),
    };
  }

  indexOf(address: Address): number {
    return address <= CLIENT_BASE ? address - 1 : this.serverCount + address - CLIENT_BASE - 1;
  }

  host(address: Address): Host<S, D, M> {
    return this.hosts[this.indexOf(address)] as Host<S, D, M>;
  }

  linkIndex(from: Address, to: Address): number {
    return this.indexOf(from) * this.hosts.length + this.indexOf(to);
  }

  timerIndex(address: Address, timer: number): number {
    return this.indexOf(address) * this.protocol.timers.length + timer;
  }

  /** Starts all hosts. This is step 0, before anything else happens. */
  start(): void {
    this.begin(StepKind.start, this.nowUs, 0);
    for (const host of this.hosts) {
      if (!host.up) continue;
      this.record.address = host.address;
      this.emit(host.address, { type: 'Started' }, []);
      this.tell(host.address, { type: 'Started', localUs: readingAt(host.clock, this.nowUs), step: 0 });
    }
    this.record.address = null;
  }

  /** When the next step comes. Infinity if nothing will ever happen again. */
  nextAtUs(): number {
    const action = this.nextAction();
    return action === null ? this.nextItemAtUs() : this.timeOf(action);
  }

  /** The action that comes next. Null if something else does. */
  nextAction(): PlacedAction<O> | null {
    return this.schedule.next(this.step, this.nextItemAtUs());
  }

  protected nextItemAtUs(): number {
    const top = this.queue.peek()?.dueAtUs ?? Infinity;
    const timer = this.timers.firstBefore(top);
    return Math.max(this.nowUs, timer < 0 ? top : at(this.timers.dueUs, timer));
  }

  private timeOf({ place, action }: PlacedAction<O>): number {
    return timeOfAction(this, action, 'atUs' in place ? Math.max(place.atUs, this.nowUs) : this.nowUs);
  }

  /** Takes one step. False if nothing is left to happen until `limitUs`. */
  advance(limitUs: number = Infinity): boolean {
    if (!this.schedule.isEmpty) {
      const action = this.nextAction();
      if (action !== null) return this.advanceAction(action, limitUs);
    }
    const top = this.queue.peek();
    const topAtUs = top === undefined ? Infinity : top.dueAtUs;
    const timer = this.timers.firstBefore(topAtUs);
    const dueUs = timer < 0 ? topAtUs : at(this.timers.dueUs, timer);
    if (dueUs > limitUs || dueUs === Infinity) return false;
    const atUs = dueUs < this.nowUs ? this.nowUs : dueUs;
    if (timer >= 0) this.fireTimer(timer, atUs, false);
    else this.takeItem(this.queue.pop() as QueueItem<D, M>, atUs);
    if (this.schedule.watches) this.watch();
    return true;
  }

  private advanceAction(placed: PlacedAction<O>, limitUs: number): boolean {
    const atUs = this.timeOf(placed);
    if (atUs > limitUs) return false;
    this.schedule.take(placed);
    carryOut(this, placed.action, atUs);
    if (this.schedule.watches) this.watch();
    return true;
  }

  private watch(): void {
    assert(this.explaining, 'a plan with actions placed by event needs a simulation that explains');
    this.schedule.watch(this.events);
  }

  begin(kind: StepKind, atUs: number, step: number): void {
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
    record.envelope = null;
    while (record.sent.length > 0) record.sent.pop();
    record.action = null;
  }

  takeItem(item: QueueItem<D, M>, atUs: number): void {
    if (item.kind === 'write') {
      this.begin(StepKind.write, atUs, this.step + 1);
      this.completeWrite(item);
    } else if (item.doomed) {
      this.begin(StepKind.loss, atUs, this.step + 1);
      this.lose(item, this.links[this.linkIndex(item.from, item.to)]?.cut === true ? 'cut' : 'loss');
    } else {
      this.begin(StepKind.delivery, atUs, this.step + 1);
      this.deliver(item, false);
    }
  }

  /** The message arrives. A crashed host loses it, a frozen one gets it later. */
  deliver(envelope: Envelope<M>, byHand: boolean, answer?: boolean): void {
    const host = this.host(envelope.to);
    this.record.envelope = envelope;
    if (!host.up) {
      this.record.kind = StepKind.loss;
      return this.lose(envelope, 'down');
    }
    this.record.address = host.address;
    if (host.paused) {
      this.replace(host).inbox = [...host.inbox, envelope];
      if (this.explaining) this.emit(host.address, { type: 'MessageWaits', envelope }, [causeOfSending(envelope)]);
      return;
    }
    if (this.explaining) {
      this.emit(host.address, { type: 'MessageReceived', envelope, byHand }, [causeOfSending(envelope)]);
    }
    const { from, message } = envelope;
    const localUs = readingAt(host.clock, this.nowUs);
    const input = { type: 'Received', from, message, localUs, step: this.step } as const;
    this.tell(host.address, answer === undefined ? input : { ...input, answer });
  }

  lose(envelope: Envelope<M>, reason: LossReason): void {
    this.record.envelope = envelope;
    if (this.explaining) {
      this.emit(envelope.to, { type: 'MessageLost', envelope, reason }, [causeOfSending(envelope)]);
    }
  }

  fireTimer(index: number, atUs: number, byHand: boolean): void {
    const { perHost } = this.timers;
    const host = at(this.hosts, Math.floor(index / perHost));
    const timer = index % perHost;
    if (!byHand) this.begin(StepKind.timer, atUs, this.step + 1);
    this.record.address = host.address;
    if (this.explaining) {
      const cause: EventRef = { ...this.timers.armedBy(index), find: `timer:${host.address}.${timer}` };
      const causes = byHand ? [] : [cause];
      this.emit(host.address, { type: 'TimerFired', timer, byHand }, causes);
    }
    this.timers.stop(index);
    const localUs = readingAt(host.clock, this.nowUs);
    this.tell(host.address, { type: 'TimerFired', timer, localUs, step: this.step });
  }

  private completeWrite(write: PendingWrite<D, M>): void {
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
    for (const order of write.sends) this.launch(write.owner, order.to, order.message);
    const localUs = readingAt(host.clock, this.nowUs);
    this.tell(host.address, { type: 'Written', disk: write.disk, localUs, step: this.step });
  }

  /** Tells the protocol something and carries out its orders. */
  tell(address: Address, input: SimInput<D, M, O>): void {
    const index = this.indexOf(address);
    const host = this.hosts[index] as Host<S, D, M>;
    if (this.record.before === null) this.record.before = host;
    const outcome = this.protocol.step(host.state, input, this.explaining, host.switches);
    if (outcome.state !== host.state) this.replace(host).state = outcome.state;
    else this.record.after = host;
    if (outcome.effects.length > 0) this.honour(address, outcome.effects);
  }

  /** Replaces the host by a copy, which the caller may change at once. */
  replace(host: Host<S, D, M>): HostShape<S, D, M> {
    const index = this.indexOf(host.address);
    const draft = new HostShape(host);
    if (this.record.before === null) this.record.before = this.hosts[index] as Host<S, D, M>;
    this.hosts[index] = draft;
    this.record.after = draft;
    return draft;
  }

  private honour(address: Address, effects: readonly SimEffect<M, N>[]): void {
    let persisted: D | null = null;
    let waiting: { to: Address; message: M }[] | null = null;
    // Loops that run in every step count by hand: before the compiler helps, iterators make a first run 8 % slower.
    for (let nth = 0; nth < effects.length; nth++) {
      const effect = effects[nth] as SimEffect<M, N>;
      switch (effect.type) {
        case 'Send':
          if (waiting === null && this.settings.sendsWaitForDisk && this.host(address).writes.length > 0) waiting = [];
          if (effect.leaves !== undefined) this.sendEarly(address, effect);
          else if (waiting !== null) waiting.push(effect);
          else this.launch(address, effect.to, effect.message);
          break;
        case 'Persist':
          persisted = this.persist(address, effect.joins === true);
          break;
        case 'SetTimer':
          this.setTimer(address, effect.timer, effect.lowUs, effect.highUs);
          break;
        case 'StopTimer':
          this.timers.stop(this.timerIndex(address, effect.timer));
          break;
        case 'Note':
          if (this.explaining) this.emit(address, effect.note, firstEvents(effect.causes));
          break;
      }
    }
    if (waiting !== null && waiting.length > 0) this.holdBack(address, this.host(address).writes.length - 1, waiting);
    if (persisted === null) return;
    const localUs = readingAt(this.host(address).clock, this.nowUs);
    this.tell(address, { type: 'Written', disk: persisted, localUs, step: this.step });
  }

  /** Starts a write. Without write latency it is finished at once, and this returns what was written. */
  private persist(address: Address, joins: boolean): D | null {
    const index = this.indexOf(address);
    const host = this.host(address);
    const disk = this.protocol.durableOf(host.state);
    const speed = diskSpeedOf(this, host);
    if (speed !== 'hangs' && speed.highUs === 0 && speed.slow === undefined) {
      this.replace(host).disk = disk;
      return disk;
    }
    if (joins && joinWrite(this, host, disk)) return null;
    const ordinal = (this.writeCounts[index] ?? 0) + 1;
    this.writeCounts[index] = ordinal;
    const takesUs = writeTimeUs(this.settings.seed, speed, address, ordinal);
    const write = writeOf(host, disk, ordinal, takesUs, this, this.explaining ? this.events.length : -1);
    this.replace(host).writes = [...host.writes, write];
    this.queue.push(write);
    if (this.explaining) this.emit(address, { type: 'WriteStarted', ordinal, dueAtUs: write.dueAtUs }, []);
    return null;
  }

  /** The message leaves now, or when the last write that began before this step is finished. */
  private sendEarly(address: Address, order: Extract<SimEffect<M, N>, { type: 'Send' }>): void {
    const { writes } = this.host(address);
    const atOnce = order.leaves === 'atOnce' || !this.settings.sendsWaitForDisk;
    const place = atOnce ? -1 : lastBefore(writes, this.step);
    if (place < 0) this.launch(address, order.to, order.message);
    else this.holdBack(address, place, [order]);
  }

  /** The messages leave when the write at `place` is finished. */
  private holdBack(address: Address, place: number, sends: readonly { to: Address; message: M }[]): void {
    const host = this.host(address);
    const { ordinal } = changeWrite(this, host, place, { sends: [...at(host.writes, place).sends, ...sends] });
    this.emit(address, { type: 'MessagesHeldBack', ordinal, count: sends.length }, []);
  }

  protected setTimer(address: Address, timer: number, lowUs: number, highUs: number): void {
    const host = this.indexOf(address);
    const index = host * this.timers.perHost + timer;
    const delayUs = this.timers.draw(address, index, timer, lowUs, highUs);
    const { clock, frozen } = this.hosts[host] as Host<S, D, M>;
    const dueAtUs = timeAfter(clock, this.nowUs, delayUs);
    const i = this.explaining ? this.events.length : -1;
    this.timers.arm(index, dueAtUs, delayUs, frozen[timer] === true, this.step, i);
    if (this.explaining) this.emit(address, { type: 'TimerSet', timer, dueAtUs, delayUs }, []);
  }

  /** The message leaves its sender. Its latency, and whether it is lost or duplicated, is drawn now. */
  private launch(from: Address, to: Address, message: M): void {
    if (to > this.serverCount && to <= CLIENT_BASE) return; // That server has not joined yet.
    const index = this.linkIndex(from, to);
    const link = this.links[index] as Link;
    const ordinal = (this.sentCounts[index] ?? 0) + 1;
    this.sentCounts[index] = ordinal;
    const { seed } = this.settings;
    const roadUs = latencyUs(this.latencies, link, from, to, ordinal);
    const lost = link.cut || (link.lossPpm > 0 && isLost(seed, link, from, to, ordinal));
    const leavesUs = leavesAtUs(this, from, message);
    this.dispatch(envelopeOf(this, leavesUs, from, to, ordinal, 0, message, roadUs, lost));
    if (link.duplicatePpm === 0) return;
    const againUs = duplicateLatencyUs(seed, link, from, to, ordinal);
    if (againUs !== null) this.dispatch(envelopeOf(this, leavesUs, from, to, ordinal, 1, message, againUs, link.cut));
  }

  protected dispatch(envelope: Envelope<M>): void {
    if (envelope.held) this.held.push(envelope);
    else this.queue.push(envelope);
    this.record.sent.push(envelope);
    if (this.explaining) this.emit(envelope.from, { type: 'MessageSent', envelope }, []);
  }

  /** Records an event of this step. */
  emit(server: Address | null, fact: SimFact<M> | N, causes: readonly EventRef[]): void {
    if (!this.explaining) return;
    const { events, step, nowUs: atUs } = this;
    events.push({ step, i: events.length, atUs, server, causes: causesOf(events, step, fact, causes), fact });
  }
}

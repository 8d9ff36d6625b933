import { bitsToRange, KeyedRandom, RandomPurpose } from '#base/random.ts';
import { type HostClock, localToVirtualTime, readClockAt } from './clock.ts';
import type { Address, Host, SimSettings } from './types.ts';
import type { SimWorld } from './world.ts';

type TimerTables = Pick<
  SimWorld<unknown, unknown, unknown>,
  'timerDueUs' | 'timerParkedUs' | 'timerDraws' | 'timerSetStep' | 'timerSetI'
>;

const UNKNOWN = -1;

/**
 * The timers of all hosts, indexed by `host * timers per host + timer`. Delays are measured on the host's clock, due
 * times in virtual time. A suspended timer is parked: with its due time if the host is paused, or with its remaining
 * time if the timer is frozen. A negative value means that it is not parked, so that of an overdue timer stops at 0.
 */
export class HostTimers {
  readonly perHost: number;
  /**
   * Cached index of the timer that fires first; ties go to the lowest index. Reset to `UNKNOWN` when that timer is set
   * again.
   */
  private first = UNKNOWN;
  readonly dueUs: number[];
  readonly parkedUs: number[];
  private readonly draws: number[];
  private readonly setStep: number[];
  private readonly setI: number[];
  private readonly settings: SimSettings;
  private readonly delays: KeyedRandom;

  constructor(perHost: number, settings: SimSettings, world: TimerTables) {
    this.perHost = perHost;
    this.settings = settings;
    this.delays = new KeyedRandom(settings.seed, RandomPurpose.electionTimeout);
    this.dueUs = world.timerDueUs.slice();
    this.parkedUs = world.timerParkedUs.slice();
    this.draws = world.timerDraws.slice();
    this.setStep = world.timerSetStep.slice();
    this.setI = world.timerSetI.slice();
  }

  toTables(): TimerTables {
    return {
      timerDueUs: this.dueUs.slice(),
      timerParkedUs: this.parkedUs.slice(),
      timerDraws: this.draws.slice(),
      timerSetStep: this.setStep.slice(),
      timerSetI: this.setI.slice(),
    };
  }

  /** Inserts stopped timers for a new host at index `host`. */
  insert(host: number): void {
    const fresh = (value: number): number[] => new Array<number>(this.perHost).fill(value);
    const at = host * this.perHost;
    this.first = UNKNOWN;
    this.dueUs.splice(at, 0, ...fresh(Infinity));
    this.parkedUs.splice(at, 0, ...fresh(-1));
    this.draws.splice(at, 0, ...fresh(0));
    this.setStep.splice(at, 0, ...fresh(0));
    this.setI.splice(at, 0, ...fresh(-1));
  }

  /** Returns the index of the first timer to fire before `limitUs`, or -1 if there is none. */
  firstBefore(limitUs: number): number {
    // The cache pays off: nearly every step of an idle cluster resets an election timer, which is rarely the next one
    // to fire.
    if (this.first === UNKNOWN) this.first = this.findFirst();
    return (this.dueUs[this.first] as number) < limitUs ? this.first : -1;
  }

  private findFirst(): number {
    const { dueUs } = this;
    let first = 0;
    for (let index = 1; index < dueUs.length; index++) {
      if ((dueUs[index] as number) < (dueUs[first] as number)) first = index;
    }
    return first;
  }

  private setDue(index: number, dueUs: number): void {
    const { first } = this;
    this.dueUs[index] = dueUs;
    if (first === UNKNOWN) return;
    const firstUs = this.dueUs[first] as number;
    if (index === first) this.first = UNKNOWN;
    else if (dueUs < firstUs || (dueUs === firstUs && index < first)) this.first = index;
  }

  /** Returns the next delay of a timer: a scripted one, or a random one from the range. */
  nextDelay(address: Address, index: number, timer: number, lowUs: number, highUs: number): number {
    this.consumeDelays(index, 1);
    return this.delayAt(address, timer, this.settings.drawsOnce ? 1 : this.countDelays(index), lowUs, highUs);
  }

  /** Returns how many delays a timer has used. */
  countDelays(index: number): number {
    return this.draws[index] ?? 0;
  }

  consumeDelays(index: number, count: number): void {
    this.draws[index] = this.countDelays(index) + count;
  }

  /** Returns a timer's `nth` delay, counting from 1. It depends only on the settings. */
  delayAt(address: Address, timer: number, nth: number, lowUs: number, highUs: number): number {
    const { settings } = this;
    const scripted = settings.scriptedTimers[address - 1]?.[timer]?.[nth - 1];
    if (scripted !== undefined) return scripted;
    if (lowUs === highUs) return lowUs;
    const bits = this.delays.bits(address, timer, nth);
    const { timerStepUs: stepUs } = settings;
    if (stepUs === 0) return bitsToRange(bits, lowUs, highUs);
    return lowUs + stepUs * bitsToRange(bits, 0, Math.floor((highUs - lowUs) / stepUs));
  }

  /** Sets a timer to fire at `dueUs`, or parks it if it is frozen. `step` and `i` identify the event that set it. */
  arm(index: number, dueUs: number, delayUs: number, frozen: boolean, step: number, i: number): void {
    this.setStep[index] = step;
    this.setI[index] = i;
    if (frozen) this.parkedUs[index] = Math.max(0, delayUs);
    else this.setDue(index, dueUs);
  }

  stop(index: number): void {
    this.setDue(index, Infinity);
    this.parkedUs[index] = -1;
  }

  armedBy(index: number): { readonly step: number; readonly i: number } {
    return { step: this.setStep[index] ?? 0, i: this.setI[index] ?? -1 };
  }

  /**
   * Parks the timers of a paused host. They keep their due times but do not fire. `from` is the index of its first
   * timer.
   */
  pause(from: number, host: Host<unknown, unknown, unknown>): void {
    for (let timer = 0; timer < this.perHost; timer++) {
      const due = this.dueUs[from + timer] as number;
      if (due === Infinity || host.frozen[timer] === true) continue;
      this.parkedUs[from + timer] = due;
      this.setDue(from + timer, Infinity);
    }
  }

  resume(from: number, host: Host<unknown, unknown, unknown>): void {
    for (let timer = 0; timer < this.perHost; timer++) {
      const due = this.parkedUs[from + timer] as number;
      if (due < 0 || host.frozen[timer] === true) continue;
      this.setDue(from + timer, due);
      this.parkedUs[from + timer] = -1;
    }
  }

  freeze(index: number, nowUs: number, clock: HostClock): void {
    const due = this.dueUs[index] as number;
    this.parkedUs[index] = due === Infinity ? -1 : Math.max(0, readClockAt(clock, due) - readClockAt(clock, nowUs));
    this.setDue(index, Infinity);
  }

  unfreeze(index: number, nowUs: number, clock: HostClock): void {
    const remainingUs = this.parkedUs[index] as number;
    this.setDue(index, remainingUs < 0 ? Infinity : localToVirtualTime(clock, readClockAt(clock, nowUs) + remainingUs));
    this.parkedUs[index] = -1;
  }

  /** Reschedules a host's timers after its clock rate has changed. `from` is the index of its first timer. */
  changeClock(from: number, host: Host<unknown, unknown, unknown>, was: HostClock, is: HostClock): void {
    for (let timer = 0; timer < this.perHost; timer++) {
      const index = from + timer;
      const due = this.dueUs[index] as number;
      const parked = this.parkedUs[index] as number;
      if (due !== Infinity) this.setDue(index, Math.max(0, localToVirtualTime(is, readClockAt(was, due))));
      // A paused host's parked due time must be converted. A frozen timer's remaining time is on the host's clock and
      // stays.
      else if (parked >= 0 && host.frozen[timer] !== true)
        this.parkedUs[index] = Math.max(0, localToVirtualTime(is, readClockAt(was, parked)));
    }
  }
}

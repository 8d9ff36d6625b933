import { createWeakCache, weakMemoize } from '#base/memoize.ts';
import type { Mutable } from '#base/mutable.ts';
import { createServerBehaviour } from '#engine/broken-rules/behaviour.ts';
import { getServerRaftConfig } from '#engine/cluster/cluster.ts';
import { getRaftState, isServerHost, type ServerHost } from '#engine/cluster/hosts.ts';
import { type ClusterAction, type ClusterHost, type ClusterSpec, isClientOrder } from '#engine/cluster/types.ts';
import { type HostClock, localToVirtualTime, NOMINAL_CLOCK_RATE_PPM, readClockAt } from '#engine/simulation/clock.ts';
import type { Address } from '#engine/simulation/types.ts';
import { sinceContactUs } from '#raft/extensions/contact.ts';
import { mayBeReplacedByOrder } from '#raft/extensions/transfer.ts';
import { decideBy, Turn } from '#raft/turn.ts';
import { isSmallProtocol } from '#scenario/types.ts';
import { findLastScriptedStep } from '../source-map.ts';
import { CHECKPOINT_INTERVAL_STEPS, type Timeline } from '../timeline.ts';

/** Something that lasts on a server. Its times are virtual, whatever the server's own clock says. */
export interface Period {
  /** A `promise` is the time in which stickiness ignores vote requests. A `timeout` is an election timer that ran out. */
  readonly kind: 'lease' | 'promise' | 'write' | 'timeout';
  readonly address: Address;
  readonly term: number;
  /** A lease or promise that began before the requested steps may be cut off here. */
  readonly fromUs: number;
  /** Exclusive. For a period that still lasts, this is when it ends unless something else happens. */
  readonly untilUs: number;
  /** When the heartbeat was sent from which a lease is counted. */
  readonly countedFromUs?: number | undefined;
}

/** A server's clock from a time on, until the next setting of the same server. */
export interface ClockSetting {
  readonly address: Address;
  readonly fromUs: number;
  readonly clock: HostClock;
}

export interface ServerPeriods {
  /** Ordered by start, for each server and kind. */
  readonly periods: readonly Period[];
  readonly clocks: readonly ClockSetting[];
}

const getBehaviour = weakMemoize((spec: ClusterSpec) => createServerBehaviour(spec));

function createTurn(spec: ClusterSpec, host: ServerHost, localUs: number): Turn {
  const config = getServerRaftConfig(spec, host.address, false, host.switches);
  return new Turn(host.state.raft, { type: 'HeartbeatTimerFired', localUs }, config, getBehaviour(spec).protocol);
}

/** Returns when a server's lease ends, or null if it has none. The rule in force says whether a handover ends it. */
function findLeaseEndUs(spec: ClusterSpec, host: ServerHost, nowUs: number): number | null {
  const { raft } = host.state;
  const localUs = readClockAt(host.clock, nowUs);
  if (!host.up || raft.role !== 'leader' || raft.rounds.leaseUntilUs <= Math.max(0, localUs)) return null;

  const { currentTerm, rounds } = raft;
  const decision = decideBy(createTurn(spec, host, localUs), 'leaseRule', {
    // A new leader has its lease before its first commit allows it to use it.
    termAtCommitIndex: currentTerm,
    currentTerm,
    localUs,
    leaseUntilUs: rounds.leaseUntilUs,
    mayBeReplaced: mayBeReplacedByOrder(raft),
  });
  return decision.outcome ? localToVirtualTime(host.clock, rounds.leaseUntilUs) : null;
}

/** A leader always hears itself. Asking at a distant time shows when it last heard from the rest of a majority. */
const DISTANT_US = 1e15;

function findPromiseEndUs(spec: ClusterSpec, host: ServerHost, nowUs: number): number | null {
  const turn = createTurn(spec, host, DISTANT_US);
  const sinceUs = host.up && turn.config.stickiness ? sinceContactUs(turn, host.state.raft) : null;
  if (sinceUs === null) return null;
  if (sinceUs === 0) return Infinity;

  const endUs = DISTANT_US - sinceUs + turn.config.electionTimeoutUs;
  return endUs > readClockAt(host.clock, nowUs) ? localToVirtualTime(host.clock, endUs) : null;
}

/** Follows the servers through consecutive steps. A renewed lease or promise stays one period. */
class PeriodScan {
  readonly firstStep: number;
  lastStep: number;
  readonly periods: Mutable<Period>[] = [];
  readonly clocks: ClockSetting[] = [];
  private readonly timeline: Timeline;
  private readonly hosts = new Map<Address, ServerHost>();
  private readonly open = new Map<string, Mutable<Period>>();

  constructor(timeline: Timeline, firstStep: number) {
    this.timeline = timeline;
    this.firstStep = firstStep;
    this.lastStep = firstStep;
    this.observe(timeline.worldAt(firstStep).hosts, timeline.index.atUs(firstStep));
  }

  extendTo(lastStep: number): void {
    this.timeline.visitRuns(this.lastStep + 1, lastStep, ({ hosts, record }): undefined => {
      this.observe(hosts, record.atUs);
    });
    this.lastStep = lastStep;
  }

  private observe(hosts: readonly ClusterHost[], nowUs: number): void {
    const { spec } = this.timeline;
    for (const host of hosts) {
      const { address, clock } = host;
      const before = this.hosts.get(address);
      if (host === before || !isServerHost(host)) continue;
      this.hosts.set(address, host);

      if (clock !== before?.clock) this.clocks.push({ address, fromUs: nowUs, clock });
      if (host.writes !== before?.writes) this.updateWrites(host, before, nowUs);

      const start = { address, term: host.state.raft.currentTerm, fromUs: nowUs };
      const countedFromUs = findConfirmedRoundStartUs(before, host);
      this.renew({ ...start, kind: 'promise' }, findPromiseEndUs(spec, host, nowUs));
      this.renew({ ...start, kind: 'lease', countedFromUs }, findLeaseEndUs(spec, host, nowUs));
    }
  }

  /** Extends, ends or begins a lease or a promise at `start.fromUs`. */
  private renew(start: Omit<Period, 'untilUs'>, untilUs: number | null): void {
    const key = `${start.kind} ${start.address}`;
    const current = this.open.get(key);
    if (current !== undefined && current.untilUs > start.fromUs) current.untilUs = untilUs ?? start.fromUs;
    else if (untilUs !== null) this.begin(key, { ...start, untilUs });
  }

  private updateWrites({ address, writes, state }: ServerHost, before: ServerHost | undefined, nowUs: number): void {
    const getKey = (ordinal: number): string => `write ${address} ${ordinal}`;
    const pending = new Set(writes.map(({ ordinal }) => ordinal));
    for (const { ordinal } of before?.writes ?? []) {
      const period = this.open.get(getKey(ordinal));
      if (period === undefined || pending.has(ordinal)) continue;
      period.untilUs = nowUs;
      this.open.delete(getKey(ordinal));
    }

    for (const { ordinal, startedAtUs: fromUs, dueAtUs: untilUs } of writes) {
      const period = this.open.get(getKey(ordinal));
      if (period !== undefined) period.untilUs = untilUs;
      else this.begin(getKey(ordinal), { kind: 'write', address, term: state.raft.currentTerm, fromUs, untilUs });
    }
  }

  private begin(key: string, period: Mutable<Period>): void {
    this.open.set(key, period);
    this.periods.push(period);
  }
}

/** Returns when the round of heartbeats began that a majority has answered between two states. */
function findConfirmedRoundStartUs(before: ServerHost | undefined, { state, clock }: ServerHost): number | undefined {
  const was = getRaftState(before);
  if (was?.role !== 'leader' || state.raft.role !== 'leader') return undefined;

  const { started, confirmed, startedUs } = was.rounds;
  const isConfirmed = confirmed < started && state.raft.rounds.confirmed === started;
  // A clock that was set since then no longer tells when it had that reading.
  return isConfirmed && startedUs >= (clock?.localUs ?? 0) ? localToVirtualTime(clock, startedUs) : undefined;
}

/** Lists the election timers that ran out while the latest leader was waiting for its disk. */
function listOutlastedTimeouts(timeline: Timeline, { periods, firstStep, lastStep }: PeriodScan): Period[] {
  const { laneChanges, index } = timeline;
  const writes = periods.filter(({ kind }) => kind === 'write');

  return laneChanges.flatMap(({ step, atUs, address, role, term }): Period[] => {
    if (step <= firstStep || step > lastStep || (role !== 'candidate' && role !== 'pre-candidate')) return [];
    const leader = laneChanges.findLast((change) => change.step < step && change.role === 'leader')?.address;
    const isWaiting = writes.some((write) => write.address === leader && write.fromUs < atUs && atUs < write.untilUs);
    if (!isWaiting || leader === address) return [];

    const [fired] = timeline.eventsOf(step);
    const setStep = fired?.causes[0]?.step;
    if (fired?.fact.type !== 'TimerFired' || fired.fact.byHand || setStep === undefined) return [];
    return [{ kind: 'timeout', address, term, fromUs: index.atUs(setStep), untilUs: atUs }];
  });
}

/** During playback, each call continues the previous scan. */
const latestScans = new WeakMap<Timeline, PeriodScan>();

/** Lists what lasts on the servers from `fromStep` on, as it is known after `toStep`. */
export function listServerPeriods(timeline: Timeline, fromStep: number, toStep: number): ServerPeriods {
  // A script's bars are labelled with their whole duration.
  const isScripted = fromStep <= findLastScriptedStep(timeline.spec);
  const firstStep = isScripted ? 0 : fromStep - (fromStep % CHECKPOINT_INTERVAL_STEPS);

  let scan = latestScans.get(timeline);
  if (scan?.firstStep !== firstStep || scan.lastStep > toStep) scan = new PeriodScan(timeline, firstStep);
  latestScans.set(timeline, scan);
  scan.extendTo(toStep);

  const periods = scan.periods.filter(({ fromUs, untilUs }) => untilUs > fromUs).map((period) => ({ ...period }));
  return { periods: [...periods, ...listOutlastedTimeouts(timeline, scan)], clocks: [...scan.clocks] };
}

/** Returns the parts of leases in which another server leads a later term, up to `step` and `nowUs`. */
export function listLeaseOverlaps(
  { laneChanges }: Timeline,
  periods: readonly Period[],
  step: number,
  nowUs: number,
): (Period & { readonly leader: Address })[] {
  const changes = laneChanges.filter((change) => change.step <= step);
  const leases = periods.filter(({ kind }) => kind === 'lease');

  return leases.flatMap((lease) =>
    changes.flatMap(({ address, role, state, term, atUs }, index) => {
      if (role !== 'leader' || state === 'down' || term <= lease.term || atUs >= lease.untilUs) return [];
      const endUs = changes.find((later, other) => other > index && later.address === address)?.atUs ?? nowUs;
      const fromUs = Math.max(lease.fromUs, atUs);
      const untilUs = Math.min(lease.untilUs, endUs);
      return fromUs <= untilUs ? { ...lease, leader: address, fromUs, untilUs } : [];
    }),
  );
}

function isAboutTime(action: ClusterAction): boolean {
  if (action.do === 'setSwitches') return action.switches['stickiness'] === true;
  if (action.do === 'tell') return isClientOrder(action.order) && (action.order.read ?? 'log') !== 'log';
  return action.do === 'setClock' || action.do === 'setDisk';
}

const cacheUsesTime = createWeakCache<ClusterSpec, boolean>();

/** Whether durations decide anything in a run, besides its timers. */
export function dependsOnDurations(spec: ClusterSpec): boolean {
  const { raft, serverFlags = [], clockRates = [], writeLatency, actions } = spec;
  if (isSmallProtocol(spec) || spec.recorded !== undefined) return false;
  if (raft.reads !== 'log' || raft.stickiness || raft.clientRetries > 0) return true;

  return cacheUsesTime(
    spec,
    [],
    () =>
      serverFlags.some((flags) => flags?.stickiness === true) ||
      clockRates.some((rate) => rate !== NOMINAL_CLOCK_RATE_PPM) ||
      writeLatency.some(({ highUs, slow }) => highUs > 0 || slow !== undefined) ||
      actions.some(({ action }) => isAboutTime(action)),
  );
}

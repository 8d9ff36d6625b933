import { type ClusterAction, ELECTION_TIMER, type TraceEvent, type World } from '../../engine/cluster/types.ts';
import type { Address } from '../../engine/simulation/types.ts';
import { peersOf } from '../../raft/server.ts';
import type { Timeline } from '../timeline/timeline.ts';
import { ClusterView } from './cluster-view.ts';

/**
 * Finds the event that kept messages from arriving before an election timeout or a leader's step-down. These result
 * from silence and have no direct causing event. Null if nothing blocked the messages.
 */
export function findCauseOfTimeout(event: TraceEvent, timeline: Timeline): TraceEvent | null {
  const { fact, step, server, causes } = event;
  const state = server === null || step === 0 ? undefined : timeline.worldAt(step - 1).hosts[server - 1]?.state;
  if (state?.kind !== 'server' || server === null) return null;
  const { raft } = state;
  if (fact.type === 'TimerFired' && fact.timer === ELECTION_TIMER && !fact.byHand) {
    const { leaderId } = raft;
    if (leaderId === null || leaderId === server) return null;
    return new Silence(timeline, leaderId, server, causes[0]?.step ?? 0, step).findCause();
  }
  if (fact.type !== 'RoleChanged' || fact.edge !== 'stepsDown') return null;
  const sinceStep = timeline.index.stepAt(event.atUs - timeline.spec.electionTimeout.lowUs);
  const faults = peersOf(raft).map((peer) => new Silence(timeline, peer, server, sinceStep, step).findCause());
  return faults.reduce((last, fault) => ((fault?.step ?? -1) > (last?.step ?? -1) ? fault : last), null);
}

/** The actions that can keep messages from arriving. */
const SILENCING_FAULTS: readonly ClusterAction['do'][] = ['crash', 'wipe', 'pause', 'cut', 'partition'];

/** A period from `sinceStep` to `step` in which one server heard nothing from another. */
class Silence {
  private readonly timeline: Timeline;
  private readonly from: Address;
  private readonly to: Address;
  private readonly sinceStep: number;
  private readonly step: number;

  constructor(timeline: Timeline, from: Address, to: Address, sinceStep: number, step: number) {
    this.timeline = timeline;
    this.from = from;
    this.to = to;
    this.sinceStep = sinceStep;
    this.step = step;
  }

  findCause(): TraceEvent | null {
    const { timeline, step } = this;
    if (!this.isCutOff(timeline.worldAt(step - 1))) return this.findSlowWrite() ?? this.findLostMessage();
    const isFault = ({ step: done, action }: Timeline['appliedActions'][number]): boolean =>
      done < step && SILENCING_FAULTS.includes(action.do) && this.isCutOff(timeline.worldAt(done));
    const fault = timeline.appliedActions.findLast(
      (applied) => isFault(applied) && !this.isCutOff(timeline.worldAt(applied.step - 1)),
    );
    return fault === undefined ? null : (timeline.eventsOf(fault.step)[0] ?? null);
  }

  private isCutOff(world: World): boolean {
    const view = new ClusterView(this.timeline.spec, world);
    return !view.isRunning(this.from) || view.isCut(this.from, this.to);
  }

  /** Finds a disk write that began before the silence and holds back messages. */
  private findSlowWrite(): TraceEvent | null {
    const { timeline, step, sinceStep } = this;
    const write = timeline.worldAt(step - 1).hosts[this.from - 1]?.writes[0];
    const latestUs = timeline.index.atUs(sinceStep) + timeline.spec.heartbeatUs;
    if (write === undefined || write.startedAtUs > latestUs) return null;
    const events = timeline.eventsOf(write.startedStep);
    return events.find(({ fact }) => fact.type === 'WriteStarted' && fact.ordinal === write.ordinal) ?? null;
  }

  private findLostMessage(): TraceEvent | null {
    const { timeline, from, to, sinceStep, step } = this;
    let lost: TraceEvent | null = null;
    timeline.visitEvents(Math.max(1, sinceStep, step - MAX_LOOKBACK_STEPS), step - 1, (_, events) => {
      for (const event of events) {
        const { fact } = event;
        if (fact.type === 'MessageLost' && fact.envelope.from === from && fact.envelope.to === to) lost ??= event;
      }
    });
    return lost;
  }
}

/** How far back to search for a lost heartbeat. */
const MAX_LOOKBACK_STEPS = 400;

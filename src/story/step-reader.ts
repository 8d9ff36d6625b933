import { lowerBound } from '#base/arrays.ts';
import { at } from '#base/assert.ts';
import { listNewlyHeldSends } from '#engine/cluster/held-sends.ts';
import { getRaftState } from '#engine/cluster/hosts.ts';
import { hasKnownHandlers } from '#engine/cluster/run-traits.ts';
import type { ClusterEnvelope, ClusterRun, ClusterStep, Fact } from '#engine/cluster/types.ts';
import type { Violation } from '#engine/safety/invariants.ts';
import { isSameMessage } from '#engine/simulation/choice.ts';
import { StepKind } from '#engine/simulation/simulation-core.ts';
import type { MessageRef } from '#engine/simulation/types.ts';
import { isAgainstRaft, listDecisionsAt } from '#timeline/decisions.ts';
import { isScaffoldingStep } from '#timeline/scaffolding.ts';
import { findScriptLine, isWithinScript } from '#timeline/source-map.ts';
import { findSteeringCommand } from '#timeline/steering.ts';
import { isQuietStep } from '#timeline/step-index.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { deviationNotesPort } from './deviations.ts';
import { getDifferenceTopic } from './differences.ts';
import { RaftTwin } from './raft-twin.ts';
import type { DifferenceFromRaft, StoryStep, Transit } from './story-step.ts';

/** A message is late if it takes this many times as long as the slowest one on its link. */
const LATE_FACTOR = 3;

/** Turns consecutive steps of a replay into story steps. */
export class StepReader {
  private readonly timeline: Timeline;
  private readonly twin: RaftTwin | null;
  /** The messages that the first `scannedActions` applied actions have delayed, held, released or duplicated. */
  private readonly handled: MessageRef[] = [];
  private scannedActions = 0;
  private scriptedHolds: readonly MessageRef[] | undefined;
  /** The highest ordinal that has arrived on each link, for each type of message. */
  private readonly arrived = new Map<string, number>();
  /** The messages of which a copy has arrived, and those that a frozen server has queued. */
  private readonly received = new Set<string>();
  private readonly queued = new Set<string>();
  private readonly linksByStep = new Map<number, StoryStep['links']>();
  /** The topics in which edited code has differed from Raft so far. */
  readonly toldDifferences: Set<string>;

  constructor(timeline: Timeline, firstStep: number, toldDifferences: Iterable<string> = []) {
    this.toldDifferences = new Set(toldDifferences);
    this.timeline = timeline;
    this.twin = RaftTwin.of(timeline.spec, () => timeline.worldAt(firstStep - 1));
  }

  /** Reads the step that the run has just taken. */
  read(run: ClusterRun): StoryStep {
    const { timeline } = this;
    const { step, atUs, address: host, before, after, action } = run.record;
    const { differs: isNewDifference, difference } = this.compareWithRaft(run);
    const deviation = deviationNotesPort.peek()?.find(timeline, step) ?? null;
    const differs = isNewDifference || deviation !== null;
    const events = !isQuietStep(timeline, step) ? run.events : differs ? timeline.eventsOf(step) : [];
    const facts = events.map(({ fact }) => fact);
    const isOverruled = facts.some((fact) => 'decision' in fact && fact.decision.brokenBy !== undefined);
    this.linksByStep.set(step, run.links);

    return {
      step,
      atUs,
      scriptLine: findScriptLine(timeline.spec, step),
      isSteered: findSteeringCommand(timeline.spec, action) !== undefined,
      host,
      before,
      after,
      hosts: run.hosts.slice(),
      links: run.links,
      action,
      transit: this.readTransit(run, facts),
      sent: [...run.record.sent.filter(({ copy }) => copy === 0), ...listNewlyHeldSends(run.record)],
      facts,
      differsFromEngine: differs || isOverruled,
      difference,
      deviation,
      repeatsCommand: this.timeline.repeatedCommands.some((repeat) => repeat.step === run.step),
      wrongMatch: deviation === null ? this.findWrongMatch(run) : undefined,
      violations: [...selectByStep(timeline.violations, step), ...selectByStep(timeline.staleReads, step)],
    };
  }

  /**
   * Compares the last step with what Raft would have done. Edited code may differ at every heartbeat, so a difference
   * counts only the first time, and where it does harm.
   */
  private compareWithRaft(run: ClusterRun): { differs: boolean; difference: DifferenceFromRaft | null } {
    const { timeline, twin, toldDifferences } = this;
    if (timeline.spec.code === undefined)
      return {
        differs: twin?.differsAfter(run) === true || usesForcedDecision(timeline, run.record),
        difference: null,
      };

    const difference = twin?.findDifferenceAfter(run) ?? null;
    if (timeline.spec.code.isOwn) return { differs: false, difference };
    // What a script does between its lines has no row to tell it in.
    if (difference === null || isScaffoldingStep(timeline, run.step)) return { differs: false, difference };

    const topic = getDifferenceTopic(difference, getRaftState(run.record.after)?.currentTerm ?? 0);
    const differs = !toldDifferences.has(topic) || selectByStep(timeline.violations, run.step).length > 0;
    toldDifferences.add(topic);
    return { differs, difference };
  }

  /**
   * Finds a matchIndex that edited code has set beyond what the follower has. No invariant checks that, yet it is where
   * a wrong commit begins. It is told once a term.
   */
  private findWrongMatch({ record: { before, after, envelope }, hosts }: ClusterRun): StoryStep['wrongMatch'] {
    if (this.timeline.spec.code?.isOwn !== false || envelope?.message.type !== 'AppendEntriesResponse')
      return undefined;

    const was = getRaftState(before);
    const leader = getRaftState(after);
    const follower = getRaftState(hosts.find(({ address }) => address === envelope.from));
    // A newer leader may have overwritten what the follower has rightly acknowledged.
    if (was?.role !== 'leader' || leader?.role !== 'leader' || follower?.currentTerm !== leader.currentTerm)
      return undefined;

    const index = leader.matchIndex[follower.id] ?? 0;
    const isNew = index > Math.max(was.matchIndex[follower.id] ?? 0, leader.log.baseIndex, follower.log.baseIndex);
    const term = leader.log.termAt(index);
    const topic = `wrongMatch ${leader.currentTerm}`;
    if (!isNew || (term !== undefined && term === follower.log.termAt(index)) || this.toldDifferences.has(topic))
      return undefined;

    this.toldDifferences.add(topic);
    return { follower: follower.id, index };
  }

  private readTransit(run: ClusterRun, facts: readonly Fact[]): Transit | null {
    const { envelope, kind, action, before } = run.record;
    const interference = this.readInterference(run.step, facts[0]);
    if (interference !== null) return interference;

    // A cut also loses messages, but the step is about the cut.
    if (envelope === null || (action !== null && !('message' in action))) return null;
    if (kind === StepKind.loss || action?.do === 'drop')
      return { envelope, fate: 'lost', isLate: false, isLostToFormerCut: this.wasSentIntoFormerCut(run, envelope) };

    const id = `${envelope.from}>${envelope.to}#${envelope.ordinal}`;
    // A frozen server only queues the message. It is delivered again when the server resumes.
    if (before?.paused === true) {
      this.queued.add(id);
      return null;
    }

    // The driver takes no account of time. A script's only late messages are those that a line has delayed.
    const tookLong = this.recordArrival(run, envelope) && findSteeringCommand(this.timeline.spec, action) === undefined;
    const isLate = isWithinScript(this.timeline.spec, run.step) ? this.wasHeld(envelope) : tookLong;
    const isRepeat = this.received.has(id);
    this.received.add(id);
    const isByUser = (isLate || isRepeat) && this.wasHandledByUser(envelope, run.record.step);
    const isFromNonLeader = this.isFromNonLeader(envelope);
    return { envelope, fate: 'received', isLate, isRepeat, wasQueued: this.queued.has(id), isByUser, isFromNonLeader };
  }

  private isFromNonLeader({ from, message, sentStep }: ClusterEnvelope): boolean {
    const { spec, laneChanges } = this.timeline;
    if (hasKnownHandlers(spec) || message.type !== 'AppendEntriesRequest') return false;
    return !laneChanges.some(
      ({ address, role, term, step }) =>
        address === from && role === 'leader' && term === message.term && step <= sentStep,
    );
  }

  /** Reads an action that changes a message in flight. Only a script's line makes holding one worth telling. */
  private readInterference(step: number, fact: Fact | undefined): Transit | null {
    if (fact?.type === 'MessageDuplicated') return { envelope: fact.envelope, fate: 'duplicated', isLate: false };
    if (fact?.type === 'MessageShortened') return { envelope: fact.envelope, fate: 'shortened', isLate: false };

    const isDelay = fact?.type === 'MessageHeld' && isWithinScript(this.timeline.spec, step);
    return isDelay ? { envelope: fact.envelope, fate: 'delayed', isLate: false } : null;
  }

  private wasSentIntoFormerCut(run: ClusterRun, { from, to, sentStep }: ClusterEnvelope): boolean {
    const link = run.linkIndex(from, to);
    const former = this.linksByStep.get(sentStep);
    return former?.length === run.links.length && at(former, link).cut && !at(run.links, link).cut;
  }

  /** Whether an action of the run holds this message. The original of a duplicated message is on time. */
  private wasHeld(envelope: ClusterEnvelope): boolean {
    this.scriptedHolds ??= this.timeline.spec.actions.flatMap(({ action }) =>
      action.do === 'hold' ? action.message : [],
    );
    return this.scriptedHolds.some((message) => isSameMessage(envelope, message));
  }

  private wasHandledByUser(envelope: ClusterEnvelope, currentStep: number): boolean {
    const { appliedActions } = this.timeline;
    // A run under load has an action for each command, so each is looked at only once.
    for (; this.scannedActions < appliedActions.length; this.scannedActions++) {
      const { action, step } = at(appliedActions, this.scannedActions);
      if (step > currentStep) break;
      if (action.do === 'delay' || action.do === 'hold' || action.do === 'release' || action.do === 'duplicate')
        this.handled.push(action.message);
    }
    return this.handled.some((message) => isSameMessage(envelope, { ...message, copy: envelope.copy }));
  }

  /** Returns whether the message is late. */
  private recordArrival(run: ClusterRun, { from, to, ordinal, sentAtUs, message }: ClusterEnvelope): boolean {
    const link = `${from}>${to} ${message.type}`;
    const highest = this.arrived.get(link) ?? 0;
    this.arrived.set(link, Math.max(highest, ordinal));
    if (ordinal < highest) return true;
    // The links of a recorded run are defaults that say nothing about its network.
    const { highUs } = at(run.links, run.linkIndex(from, to));
    return this.timeline.spec.recorded === undefined && highUs > 0 && run.nowUs - sentAtUs > LATE_FACTOR * highUs;
  }
}

/**
 * Whether a step makes a forced decision. A crash also discards the forced decisions, without making them. A lasting
 * one stays, so the step is replayed.
 */
function usesForcedDecision(timeline: Timeline, { step, before, after }: ClusterStep): boolean {
  if (before?.state.kind !== 'server' || after?.state.kind !== 'server' || !after.up) return false;
  const { forced = [] } = before.state;
  if ((after.state.forced?.length ?? 0) < forced.length) return true;
  return (
    forced.some(({ isLasting }) => isLasting === true) &&
    listDecisionsAt(timeline, step).some(({ decision }) => isAgainstRaft(decision))
  );
}

function selectByStep(violations: readonly Violation[], step: number): readonly Violation[] {
  const findFirst = (from: number): number =>
    lowerBound(0, violations.length, (index) => at(violations, index).step < from);
  return violations.slice(findFirst(step), findFirst(step + 1));
}

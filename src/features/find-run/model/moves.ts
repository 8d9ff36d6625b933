import { type ClusterEngine, createEngine } from '#engine/cluster/cluster.ts';
import type {
  ClusterAction,
  ClusterEnvelope,
  ClusterPlacedAction,
  ClusterRun,
  ClusterSpec,
  WireMessage,
  World,
} from '#engine/cluster/types.ts';
import type { Violation } from '#engine/safety/invariants.ts';
import { createInvariantMonitor, type InvariantMonitor, type MonitorMark } from '#engine/safety/monitor.ts';
import { runActionNow } from '#engine/simulation/actions.ts';
import { isSameMessage, isStepChoice } from '#engine/simulation/choice.ts';
import { listTakenActions } from '#engine/simulation/plan.ts';
import { StepKind } from '#engine/simulation/simulation-core.ts';
import type { Address } from '#engine/simulation/types.ts';
import { toMessageRef } from '#engine/simulation/world.ts';
import type { Value } from '#raft/command.ts';
import type { EntryRange } from '#raft/log.ts';

/**
 * One event of a run chosen by a search. It describes what happens rather than when, so that it can be matched again
 * after earlier events have been removed.
 */
export type SearchMove =
  | ({ readonly do: 'deliver' | 'duplicate' } & MessageInFlight)
  | ({ readonly do: 'drop' } & MessageInFlight)
  | ({ readonly do: 'shorten'; readonly keep: number } & MessageInFlight)
  | { readonly do: 'timer'; readonly host: Address; readonly timer: number }
  | { readonly do: 'write'; readonly server: Address }
  /** A fault, or a request from a client or user. */
  | { readonly do: 'act'; readonly action: ClusterAction };

type MessageInFlight = Pick<ClusterEnvelope, 'from' | 'to' | 'message'>;

/** Where a search starts: in this run, right after this step. */
export interface SearchStartPoint {
  readonly spec: ClusterSpec;
  readonly step: number;
  /** Whether the goal needs each step's explanation events. Producing them makes a step ten times slower. */
  readonly explains?: boolean;
  /**
   * Whether the goal is expensive and therefore checked only after the last event. It then receives the whole run as
   * its spec.
   */
  readonly looksAtEnd?: boolean;
  /** Faults injected before anything else. Those that turn out to be irrelevant are removed from the found run. */
  readonly faults?: readonly ClusterAction[];
}

/** The goal of a search. It is called after every event, with the invariants that the event violated. */
export type SearchGoalPredicate = (run: ClusterRun, broken: readonly Violation[], spec: ClusterSpec) => boolean;

/** A run whose last event satisfies the search's goal. */
export interface FoundRun {
  /** The run with every event as an explicit action, so that it replays identically everywhere. */
  readonly spec: ClusterSpec;
  readonly moves: readonly SearchMove[];
  /** The step of the last event, and the invariants that it violated. */
  readonly step: number;
  readonly broken: readonly Violation[];
  readonly harm?: ClientVisibleHarm;
  /** The number of actions in `spec` after the last event, which demonstrate the harm. */
  readonly later?: number;
}

/** A failure that the users of a cluster can observe. */
export type ClientVisibleHarm =
  /** The last event violates an invariant about client responses. */
  | { readonly kind: 'wrongAnswer' }
  /** The client read `value` from an entry that the last event overwrites. At `step` it reads `instead`. */
  | {
      readonly kind: 'lostValue';
      readonly client: Address;
      readonly key: string;
      readonly value: Value | null;
      readonly instead: Value | null;
      readonly step: number;
    }
  /** The cluster no longer commits anything. */
  | { readonly kind: 'standstill' }
  /** The cluster keeps committing, but these servers never receive the entries. */
  | { readonly kind: 'leftOut'; readonly servers: readonly Address[] };

/** Returns the better of two runs: the one that shows harm, otherwise the shorter one. */
export function pickBetterResult<Run extends { readonly harm?: ClientVisibleHarm | undefined }>(
  a: Run | null,
  b: Run | null,
  getLength: (run: Run) => number,
): Run | null {
  if (a === null || b === null) return a ?? b;
  if ((a.harm === undefined) !== (b.harm === undefined)) return a.harm === undefined ? b : a;
  return getLength(b) < getLength(a) ? b : a;
}

export function pickBetterFoundRun(a: FoundRun | null, b: FoundRun | null): FoundRun | null {
  return pickBetterResult(a, b, ({ moves }) => moves.length);
}

/** A checkpoint of a search's starting state, from which runs can be opened repeatedly. */
export class SearchStartCheckpoint {
  /** The run's spec, without the actions scheduled after the starting point. */
  readonly spec: ClusterSpec;
  readonly looksAtEnd: boolean;
  readonly faults: readonly ClusterAction[];
  private readonly world: World;
  private readonly monitor: InvariantMonitor;
  private readonly mark: MonitorMark;
  private readonly explains: boolean;
  private readonly engine: ClusterEngine;

  constructor({ spec, step, explains = false, looksAtEnd = false, faults = [] }: SearchStartPoint) {
    this.faults = faults;
    this.looksAtEnd = looksAtEnd;
    this.explains = explains;
    const engine = createEngine(spec);
    const run = engine.open(null, false);
    this.monitor = createInvariantMonitor(spec, run.world());
    while (run.step < step && run.advance()) this.monitor.observe(run);
    this.world = run.world();
    this.spec = { ...spec, actions: listTakenActions(engine.plan, this.world.actionsDone) };
    this.mark = this.monitor.mark();
    this.engine = createEngine({ ...this.spec, actions: [] });
  }

  /**
   * Opens a run at the starting state. Only the most recently opened run may be advanced, because all share one
   * monitor.
   */
  open(): { run: ClusterRun; monitor: InvariantMonitor } {
    this.monitor.rewind(this.mark);
    return { run: this.resumeFrom(this.world), monitor: this.monitor };
  }

  /** Opens a run at a later state that was reached from this checkpoint. */
  resumeFrom(world: World): ClusterRun {
    return this.engine.open(world, this.explains);
  }
}

/** Replays the moves, skipping impossible ones, until one satisfies the goal. Null if none does. */
export function replayMovesUntilGoal(
  origin: SearchStartCheckpoint,
  moves: readonly SearchMove[],
  wanted: SearchGoalPredicate,
): FoundRun | null {
  const { run, monitor } = origin.open();
  const { spec, looksAtEnd } = origin;
  const taken: SearchMove[] = [];
  const actions: ClusterPlacedAction[] = [];
  let broken: readonly Violation[] = [];
  const foundRun = (): FoundRun => ({
    spec: { ...spec, actions: [...spec.actions, ...actions] },
    moves: taken,
    step: run.step,
    broken,
  });

  for (const move of moves) {
    const action = resolveMoveToAction(run, move);
    if (action === null) continue;
    taken.push(move);
    actions.push({ place: { afterStep: run.step }, action });
    runActionNow(run, action);
    broken = monitor.observe(run);
    if (!looksAtEnd && wanted(run, broken, spec)) return foundRun();
  }

  return looksAtEnd && taken.length > 0 && wanted(run, broken, foundRun().spec) ? foundRun() : null;
}

/** Replays the actions and returns them as a found run. */
export function buildFoundRun(origin: SearchStartCheckpoint, actions: readonly ClusterAction[]): FoundRun {
  const { run, monitor } = origin.open();
  const moves: SearchMove[] = [];
  const placed: ClusterPlacedAction[] = [];
  let broken: readonly Violation[] = [];
  for (const action of actions) {
    moves.push(toMove(run, action));
    placed.push({ place: { afterStep: run.step }, action });
    runActionNow(run, action);
    broken = monitor.observe(run);
  }
  return { spec: { ...origin.spec, actions: [...origin.spec.actions, ...placed] }, moves, step: run.step, broken };
}

/** Returns the action that performs the move in this run, or null if the move is impossible there. */
export function resolveMoveToAction(run: ClusterRun, move: SearchMove): ClusterAction | null {
  switch (move.do) {
    case 'deliver':
    case 'duplicate':
    case 'drop':
    case 'shorten': {
      const envelope = findSimilarMessage(run, move);
      if (envelope === null) return null;
      const message = toMessageRef(envelope);
      if (move.do === 'shorten') return { do: 'shorten', message, keep: move.keep };
      return { do: move.do === 'deliver' ? 'takeMessage' : move.do, message };
    }
    case 'timer': {
      const isArmed = run.timers.dueUs[run.timerIndex(move.host, move.timer)] !== Infinity;
      return isArmed ? { do: 'takeTimer', server: move.host, timer: move.timer } : null;
    }
    case 'write': {
      const [write] = run.host(move.server).writes;
      return write === undefined ? null : { do: 'takeWrite', server: move.server, write: write.ordinal };
    }
    case 'act':
      return move.action;
  }
}

/** Converts an action to a move, which can be matched again in another run. */
function toMove(run: ClusterRun, action: ClusterAction): SearchMove {
  switch (action.do) {
    case 'takeMessage':
    case 'duplicate':
    case 'drop':
    case 'shorten': {
      const envelope = listDeliverableMessages(run).find((item) => isSameMessage(item, action.message));
      if (envelope === undefined) return { do: 'act', action };
      const { from, to, message } = envelope;
      if (action.do === 'shorten') return { do: 'shorten', keep: action.keep, from, to, message };
      if (action.do === 'drop') return { do: 'drop', from, to, message };
      return { do: action.do === 'takeMessage' ? 'deliver' : 'duplicate', from, to, message };
    }
    case 'takeTimer':
      return { do: 'timer', host: action.server, timer: action.timer };
    case 'takeWrite':
      return { do: 'write', server: action.server };
    default:
      return { do: 'act', action };
  }
}

/** Returns the number of entries that a message carries. */
export function countEntries({ message }: ClusterEnvelope): number {
  return message.type === 'AppendEntriesRequest' ? message.entries.count : 0;
}

/** Returns the in-flight and held messages that are not going to be lost. */
export function listDeliverableMessages(run: ClusterRun): readonly ClusterEnvelope[] {
  const isDeliverable = (item: ReturnType<ClusterRun['queue']['items']>[number]): item is ClusterEnvelope =>
    item.kind === 'envelope' && !item.doomed;
  return run.held.length === 0
    ? run.queue.items().filter(isDeliverable)
    : [...run.queue.items(), ...run.held].filter(isDeliverable);
}

/**
 * Finds the in-flight message most similar to the move's: of the same type, preferably of the same term, and the oldest
 * on a tie. The term need not match, because removing an election from the run lowers all later terms.
 */
function findSimilarMessage(run: ClusterRun, { from, to, message }: MessageInFlight): ClusterEnvelope | null {
  const ofType = listDeliverableMessages(run).filter(
    (item) => item.from === from && item.to === to && item.message.type === message.type,
  );
  const ofTerm = ofType.filter((item) => getTerm(item.message) === getTerm(message));
  const candidates = ofTerm.length === 0 ? ofType : ofTerm;
  const [first] = candidates;
  if (first === undefined || candidates.length === 1) return first ?? null;
  const similarity = candidates.map((item) => countEqualFields(item.message, message));
  const best = Math.max(...similarity);
  return candidates
    .filter((_, index) => similarity[index] === best)
    .reduce((a, b) => ((a.ordinal - b.ordinal || a.copy - b.copy) <= 0 ? a : b));
}

function getTerm(message: WireMessage): number {
  return 'term' in message ? message.term : 0;
}

function countEqualFields(a: WireMessage, b: WireMessage): number {
  const theirs = b as unknown as { readonly [name: string]: unknown };
  return Object.entries(a).filter(([name, value]) => isEquivalent(value, theirs[name])).length;
}

/** Compares two field values. Entry ranges count as equal if they have the same length. */
function isEquivalent(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  return isRange(a) && isRange(b) && a.count === b.count;
}

function isRange(value: unknown): value is EntryRange {
  return typeof value === 'object' && value !== null && 'count' in value;
}

/**
 * Returns a run's events up to a step as moves. Faults that only delay or drop events (cut links, lost messages,
 * pauses) are omitted, since omitting the affected events has the same effect.
 */
export function extractMovesFromRun({ spec, step }: SearchStartPoint): readonly SearchMove[] {
  const run = createEngine(spec).open(null, false);
  const moves: SearchMove[] = [];
  while (run.step < step) {
    const action = run.nextAction()?.action ?? null;
    const planned = action === null ? null : userActionToMove(run, action);
    const timer = run.timers.firstBefore(Infinity);
    if (!run.advance()) break;
    const move = action === null || isStepChoice(action) ? stepToMove(run, timer, action) : planned;
    if (move !== null) moves.push(move);
    for (const { copy, doomed, from, to, message } of run.record.sent) {
      if (copy > 0 && !doomed) moves.push({ do: 'duplicate', from, to, message });
    }
  }
  return moves;
}

function stepToMove(
  { record, timers, hosts }: ClusterRun,
  timer: number,
  action: ClusterAction | null,
): SearchMove | null {
  const { kind, envelope, address, after } = record;
  // A paused server's input is deferred, and appears again when the server resumes.
  if (address === null || after?.paused === true) return null;

  switch (kind) {
    case StepKind.delivery:
      return envelope === null
        ? null
        : { do: 'deliver', from: envelope.from, to: envelope.to, message: envelope.message };
    case StepKind.write:
      return { do: 'write', server: address };
    case StepKind.timer:
      if (action?.do === 'takeTimer') return { do: 'timer', host: address, timer: action.timer };
      return {
        do: 'timer',
        host: hosts[Math.floor(timer / timers.perHost)]?.address ?? address,
        timer: timer % timers.perHost,
      };
    default:
      return null;
  }
}

/** Converts a user's action to a move. Null for actions that only affect the timing or loss of events. */
function userActionToMove(run: ClusterRun, action: ClusterAction): SearchMove | null {
  switch (action.do) {
    case 'deliver':
      return toMove(run, { ...action, do: 'takeMessage' });
    case 'fireTimer':
      return toMove(run, { ...action, do: 'takeTimer' });
    case 'pause':
    case 'resume':
    case 'cut':
    case 'heal':
    case 'partition':
    case 'healAll':
    case 'setLink':
    case 'drop':
    case 'hold':
    case 'release':
    case 'delay':
    case 'freezeTimer':
    case 'unfreezeTimer':
      return null;
    default:
      return toMove(run, action);
  }
}

/** Returns the same cluster without actions, on a network that neither loses nor duplicates messages. */
export function withoutFaultsAndActions(spec: ClusterSpec): ClusterSpec {
  const links = spec.links.map((link) => ({ ...link, lossPpm: 0, duplicatePpm: 0, cut: false }));
  return { ...spec, links, actions: [], holdMessages: false, freezeTimers: false };
}

import { at } from '#base/assert.ts';
import { createWeakCache, memoizeRecent, weakMemoize } from '#base/memoize.ts';
import type { ClusterRun } from '#engine/cluster/types.ts';
import { StepKind } from '#engine/simulation/simulation-core.ts';
import type { Address } from '#engine/simulation/types.ts';
import { isScaffoldingStep } from '#timeline/scaffolding.ts';
import { isQuietStep } from '#timeline/step-index.ts';
import type { Timeline } from '#timeline/timeline.ts';
import {
  type Exchange,
  type ExchangeKind,
  type ExchangeOrigin,
  getRequestOutcome,
  identifyExchange,
} from './exchanges.ts';
import { isRefusal, isSplitVote } from './reasons.ts';
import { changesServer, isCommitRefused, isSignificant, isTurningPoint } from './significance.ts';
import { StepReader } from './step-reader.ts';
import {
  changesLog,
  findFault,
  getLeaderCommit,
  getReceived,
  getServerStates,
  runsEditedCode,
  type StoryStep,
} from './story-step.ts';

/**
 * One exchange, or one fault or repair. Rows are ordered by their first step and may overlap in time, but they respect
 * happens-before: no step is in an earlier row than a step that precedes it on its host or causes it. Turning
 * points and changes of a log are in the order of time.
 */
export interface StoryRow {
  readonly kind: ExchangeKind | 'fault';
  /** In ascending order, and never empty. */
  readonly steps: readonly StoryStep[];
  /** Further messages of the exchange that were lost. They may precede the row, so they are not among its steps. */
  readonly losses: readonly StoryStep[];
  /** The first step of the next row, if there is one that may overlap this one. */
  readonly nextRowStep?: number | undefined;
}

/**
 * The number of steps in a block. No row spans a multiple of it, so a block can be grouped without the one before it.
 */
export const BLOCK_STEPS = 1000;
const MAX_CACHED_BLOCKS = 8;
/**
 * How many timelines keep their cached blocks. Every action makes a timeline, and undo keeps them all. A block takes up
 * to 2 MB.
 */
const MAX_CACHED_TIMELINES = 6;
/** The row number that precedes every row. */
const NO_ROW = -1;

interface OpenRow extends StoryRow {
  readonly steps: StoryStep[];
  readonly losses: StoryStep[];
}

/** Groups the steps of one block. It never moves a step once placed, so the rows of a prefix are a prefix of the rows. */
class RowGrouper {
  readonly rows: OpenRow[] = [];
  /** Every step by its number, with or without a row. */
  readonly steps = new Map<number, StoryStep>();
  private readonly timeline: Timeline;
  readonly reader: StepReader;
  private nextStep: number;
  /** For each step, its exchange and the latest row that happens before it or contains it. */
  private readonly placed = new Map<number, ExchangeOrigin & { readonly row: number }>();
  private readonly latestRowOfHost = new Map<Address | null, number>();
  private readonly latestRowOfExchange = new Map<string, number>();
  /** The exchange of the AppendEntries requests that each step sent. */
  private readonly broadcasts = new Map<number, Exchange>();
  private latestFault = NO_ROW;
  private latestTurningPoint = NO_ROW;
  /** The latest row in which a server handles a message that arrived while it was frozen. */
  private latestBacklog = NO_ROW;
  /** Losses whose exchange has no row yet, by the step that sent the message. */
  private readonly earlyLosses = new Map<string, StoryStep[]>();

  constructor(timeline: Timeline, block: number) {
    this.timeline = timeline;
    this.nextStep = block * BLOCK_STEPS + 1;
    const told = block > 0 && timeline.spec.code !== undefined ? getEarlyDifferences(timeline) : [];
    this.reader = new StepReader(timeline, this.nextStep, told);
  }

  extendTo(lastStep: number): void {
    const { timeline, reader } = this;
    const explains = (step: number): boolean => !isQuietStep(timeline, step);
    const visit = (run: ClusterRun): undefined => {
      this.add(reader.read(run));
    };
    timeline.visitRuns(this.nextStep, lastStep, visit, explains);
    this.nextStep = Math.max(this.nextStep, lastStep + 1);
  }

  private add(step: StoryStep): void {
    this.steps.set(step.step, step);
    if (isScaffoldingStep(this.timeline, step.step)) return;

    const origin = this.placed.get(this.getOriginStep(step));
    const earliest = Math.max(origin?.row ?? NO_ROW, this.latestRowOfHost.get(step.host) ?? NO_ROW);
    const exchange = this.preferBroadcast(step, identifyExchange(step, origin), earliest);
    const row = findFault(step) === undefined ? this.addToExchange(step, exchange, earliest) : this.addFault(step);
    if (isTurningPoint(step)) this.latestTurningPoint = row;
    if (step.transit?.wasQueued === true) this.latestBacklog = Math.max(this.latestBacklog, row);
    this.placed.set(step.step, { exchange, trigger: getReceived(step)?.from ?? null, row });
    if (step.host !== null) this.latestRowOfHost.set(step.host, row);
  }

  /** Returns the step that sent this step's message or started its disk write, or 0 if there is none. */
  private getOriginStep({ step, transit, before }: StoryStep): number {
    if (transit !== null) return transit.envelope.sentStep;
    return this.timeline.index.kind(step) === StepKind.write ? (before?.writes[0]?.startedStep ?? 0) : 0;
  }

  /**
   * Returns the exchange whose row an AppendEntries joins. A leader sends each follower what it lacks, so the requests
   * of one broadcast may differ. They still share a row.
   */
  private preferBroadcast(step: StoryStep, exchange: Exchange, earliest: number): Exchange {
    const sentStep = step.transit?.envelope.sentStep;
    if (sentStep === undefined || step.transit?.envelope.message.type !== 'AppendEntriesRequest') return exchange;
    if (exchange.kind !== 'append' || !isSignificant(step)) return exchange;
    const sibling = this.broadcasts.get(sentStep) ?? exchange;
    const isOwnOpen = this.findJoinableRow(step, exchange, earliest) !== NO_ROW;
    const chosen = isOwnOpen || this.findJoinableRow(step, sibling, earliest) === NO_ROW ? exchange : sibling;
    this.broadcasts.set(sentStep, chosen);
    return chosen;
  }

  /**
   * Adds a fault, and returns the index of its row. Faults of one type at one instant share a row, such as the two
   * directions of a cut.
   */
  private addFault(step: StoryStep): number {
    const last = this.rows.at(-1);
    const previous = last?.kind === 'fault' ? last.steps.at(-1) : undefined;
    const isSame =
      previous?.step === step.step - 1 && previous.atUs === step.atUs && previous.scriptLine === step.scriptLine;
    if (isSame && findFault(previous)?.type === findFault(step)?.type) last?.steps.push(step);
    else this.latestFault = this.rows.push({ kind: 'fault', steps: [step], losses: [] }) - 1;
    return this.latestFault;
  }

  /** Returns the step's row, or `earliest` if it gets none. */
  private addToExchange(step: StoryStep, exchange: Exchange, earliest: number): number {
    const position = this.findJoinableRow(step, exchange, earliest);
    const row = this.rows[position] ?? null;
    const lossKey = `${exchange.key}@${step.transit?.envelope.sentStep}`;
    if (isSignificant(step)) {
      if (row === null) return this.open(step, exchange, this.earlyLosses.get(lossKey) ?? []);
    } else if (step.transit?.fate === 'lost') {
      if (row === null) this.earlyLosses.set(lossKey, [...(this.earlyLosses.get(lossKey) ?? []), step]);
      else row.losses.push(step);
      return earliest;
    } else if (row === null || (isQuietStep(this.timeline, step.step) && exchange.kind !== 'read')) return earliest;
    row.steps.push(step);
    return position;
  }

  private findJoinableRow(step: StoryStep, { kind, key }: Exchange, earliest: number): number {
    const position = this.latestRowOfExchange.get(key) ?? NO_ROW;
    if (position < Math.max(earliest, this.latestBacklog) || position <= this.latestFault) return NO_ROW;
    // A client's answer stays with its commit.
    if (position < this.latestTurningPoint && step.after?.state.kind !== 'client') return NO_ROW;
    // A timer or an action starts a new attempt, except for the next command of a burst.
    const isNewAttempt = step.transit === null && this.getOriginStep(step) === 0;
    if (isNewAttempt && kind !== 'command') return NO_ROW;
    // Causality would often allow an earlier row, but a reader takes rows for the order of time. That must hold where
    // it matters: after a long pause, and for a new command and the steps of `needsLastRow`.
    if (step.atUs - getLastStep(at(this.rows, position)).atUs > this.timeline.spec.electionTimeout.highUs)
      return NO_ROW;
    if (needsNewRow(step, at(this.rows, position))) return NO_ROW;
    if (isBelatedVote(step, at(this.rows, position), this.timeline.spec.electionTimeout.lowUs)) return NO_ROW;
    const mustBeLast = isNewAttempt || needsLastRow(step);
    return mustBeLast && position < this.rows.length - 1 ? NO_ROW : position;
  }

  private open(step: StoryStep, { kind, key }: Exchange, losses: StoryStep[]): number {
    const position = this.rows.push({ kind, steps: [step], losses: losses.splice(0) }) - 1;
    this.latestRowOfExchange.set(key, position);
    return position;
  }
}

function needsNewRow(step: StoryStep, row: StoryRow): boolean {
  const isOtherLine = getFirstStep(row).scriptLine !== step.scriptLine;
  return isOtherLine || isWrongAfterRight(step, row) || isCopyAfterDecision(step, row) || outdatesNote(step, row);
}

/**
 * Whether only the passing of time has made a vote possible, so that it must be told at its own time. A candidate
 * repeats its requests, so one row could otherwise span its whole term.
 */
function isBelatedVote(step: StoryStep, row: StoryRow, timeoutUs: number): boolean {
  if ((row.kind !== 'election' && row.kind !== 'preVote') || getRequestOutcome(step) !== 'accepted') return false;
  if (getReceived(step)?.message.type === 'AppendEntriesRequest') return false;

  const wasTurnedAway = row.steps.some((other) => other.host === step.host && isRefusal(other));
  return wasTurnedAway || step.atUs - getFirstStep(row).atUs > timeoutUs;
}

/**
 * Whether a step would make one of the row's notes untrue. A row's notes follow its sentence, so a note such as
 * "commitIndex is 0" must not share a row with a later commit.
 */
function outdatesNote(step: StoryStep, { steps }: StoryRow): boolean {
  if (!runsEditedCode(step) || !changesServer(step)) return false;
  return steps.some((other) => other.host === step.host && other.differsFromEngine);
}

function needsLastRow(step: StoryStep): boolean {
  const isUnusualArrival = step.transit?.isLate === true || step.transit?.isByUser === true;
  return isUnusualArrival || isTurningPoint(step) || isCommitRefused(step) || changesLog(step) || splitsVote(step);
}

/** Whether a step makes the vote split. That makes sense only after all the votes that lead to it. */
function splitsVote(step: StoryStep): boolean {
  const states = getServerStates(step);
  return states !== null && changesServer(step) && isSplitVote(step, states.is.currentTerm);
}

/**
 * Whether a step changes a log after the row's leader has decided on a commit. A row draws the logs on which that was
 * decided, so a later copy gets a row of its own.
 */
function isCopyAfterDecision(step: StoryStep, { steps }: StoryRow): boolean {
  return changesLog(step) && steps.some((other) => getLeaderCommit(other) !== null || isCommitRefused(other));
}

/**
 * Whether a request goes wrong on a host that has handled another one of the row correctly. A row shows one outcome for
 * each host, and the state before the mistake must show too.
 */
function isWrongAfterRight(step: StoryStep, { steps }: StoryRow): boolean {
  const isOwnRequest = (other: StoryStep): boolean => other.host === step.host && getRequestOutcome(other) !== null;
  return (
    step.differsFromEngine &&
    isOwnRequest(step) &&
    steps.some((other) => isOwnRequest(other) && !other.differsFromEngine)
  );
}

/** Stands for a timeline without keeping it alive. */
const getTimelineKey = weakMemoize((_: Timeline): object => ({}));

/** The blocks of the runs that were told last. A timeline is held weakly, so that a released run can be collected. */
const getBlockCaches = memoizeRecent(MAX_CACHED_TIMELINES, (_: object) =>
  weakMemoize((_: Timeline) => new Map<number, RowGrouper>()),
);

/**
 * Returns the differences from Raft that the first block has told, which later blocks do not repeat. Asking all earlier
 * blocks would make a window as costly as the whole run.
 */
const getEarlyDifferences = weakMemoize(
  (timeline: Timeline): ReadonlySet<string> => groupBlock(timeline, 0, BLOCK_STEPS).reader.toldDifferences,
);

/** Groups a block up to `lastStep`. Recent blocks are cached and resume where they ended. */
function groupBlock(timeline: Timeline, block: number, lastStep: number): RowGrouper {
  const cache = getBlockCaches(getTimelineKey(timeline))(timeline);
  const grouper = cache.get(block) ?? new RowGrouper(timeline, block);
  cache.delete(block);
  cache.set(block, grouper);
  const [oldest] = cache.keys();
  if (cache.size > MAX_CACHED_BLOCKS && oldest !== undefined) cache.delete(oldest);
  grouper.extendTo(Math.min(lastStep, (block + 1) * BLOCK_STEPS));
  return grouper;
}

/** Returns a simulated step as the story sees it. The start of a run is none. */
export function findStoryStep(timeline: Timeline, step: number): StoryStep | undefined {
  return step < 1 ? undefined : groupBlock(timeline, Math.floor((step - 1) / BLOCK_STEPS), step).steps.get(step);
}

/** Returns the rows of a block as they stand after `lastStep`. */
function listBlockRows(timeline: Timeline, block: number, lastStep: number): StoryRow[] {
  const { rows } = groupBlock(timeline, block, lastStep);
  const hasHappened = ({ step }: StoryStep): boolean => step <= lastStep;
  return rows
    .map(({ kind, steps, losses }, position) => ({
      kind,
      steps: steps.filter(hasHappened),
      losses: losses.filter(hasHappened),
      nextRowStep: rows[position + 1]?.steps[0]?.step,
    }))
    .filter(({ steps }) => steps.length > 0)
    .map(reuseEqualRow);
}

const rowsByFirstStep = createWeakCache<StoryStep, StoryRow>();

/** Returns the same object for an unchanged row, so that its facts and text stay cached. */
function reuseEqualRow(row: StoryRow): StoryRow {
  // A row only grows, so the last steps stand for the lists.
  return rowsByFirstStep(getFirstStep(row), [getLastStep(row), row.losses.at(-1), row.nextRowStep], () => row);
}

/**
 * Returns the rows from the first one that reaches `firstStep`, as they stand after `lastStep`. They are the same
 * wherever the window starts, and the cost depends only on its length.
 */
export function listStoryRows(timeline: Timeline, firstStep: number, lastStep: number): StoryRow[] {
  const end = Math.min(lastStep, timeline.steps);
  const rows: StoryRow[] = [];
  for (let block = Math.floor((Math.max(1, firstStep) - 1) / BLOCK_STEPS); block * BLOCK_STEPS < end; block++)
    rows.push(...listBlockRows(timeline, block, end));
  const first = rows.findIndex((row) => getLastStep(row).step >= firstStep);
  return first < 0 ? [] : rows.slice(first);
}

export function getFirstStep({ steps }: StoryRow): StoryStep {
  return at(steps, 0);
}

export function getLastStep({ steps }: StoryRow): StoryStep {
  return at(steps, steps.length - 1);
}

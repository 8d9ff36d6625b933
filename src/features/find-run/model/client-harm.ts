import { at } from '#base/assert.ts';
import type { ClusterAction, ClusterRun } from '#engine/cluster/types.ts';
import type { InvariantName, Violation } from '#engine/safety/invariants.ts';
import { isKeyOperation } from '#engine/safety/linearizability.ts';
import { isClient } from '#engine/simulation/types.ts';
import { breaksGuarantee, isGuaranteeViolation } from '#languages/driver/model/guarantees.ts';
import { SCRIPTED_CLIENT_ADDRESS } from '#languages/driver/model/run-driver.ts';
import type { Value } from '#raft/command.ts';
import type { Entry } from '#raft/log.ts';
import { CoverageGuidedExplorer } from './explorer.ts';
import { LeaderSuccessionGenerator, ScriptedRunBuilder } from './leader-succession.ts';
import { buildFoundRun, type FoundRun, type SearchGoalPredicate, SearchStartCheckpoint } from './moves.ts';
import { RandomSearch, type RunGeneratorConfig } from './random.ts';
import type { IncrementalSearch, SearchProgress } from './search.ts';
import type { FoundRunWithStart } from './shorten.ts';

/** The invariants about what clients observe. */
const CLIENT_INVARIANTS: readonly InvariantName[] = ['linearizability', 'acknowledgedStays', 'exactlyOnce'];

/** The search for client-visible harm gives up after this many events per server. */
const MAX_EVENTS_PER_SERVER = 150_000;
const MAX_FALLBACK_EVENTS_PER_SERVER = 50_000;

/**
 * Runs that harm a client are long and vary widely in length, so more effort than usual goes into finding a shorter
 * one.
 */
const EXTRA_EFFORT = { events: 200_000, runs: 12 };

/**
 * Finds a run that violates an invariant, then searches on for one that misleads a client. The first violation is
 * usually only a warning sign, such as a premature commit after which nothing is lost yet. If no client can be
 * misled, it settles for a broken guarantee, such as two leaders of one term.
 */
export class ClientHarmSearch implements IncrementalSearch {
  private readonly first: RandomSearch;
  private second: RandomSearch | null = null;
  /** The search for a broken guarantee, which follows if `second` gives up. */
  private fallback: RandomSearch | null = null;

  /** `first` searches for a run that violates any invariant. */
  constructor(first: RandomSearch) {
    this.first = first;
  }

  get progress(): SearchProgress {
    const first = this.first.progress;
    const foundRun = first.foundRun && withWrongAnswer(first.foundRun);
    if (this.second === null) return { ...first, foundRun };

    const second = this.second.progress;
    const fallback = this.fallback?.progress;
    return {
      events: first.events + second.events + (fallback?.events ?? 0),
      states: first.states + second.states + (fallback?.states ?? 0),
      depth: Math.max(first.depth, second.depth),
      foundRun: second.foundRun ?? fallback?.foundRun ?? foundRun,
      isComplete:
        fallback === undefined
          ? this.isOver(second, MAX_EVENTS_PER_SERVER)
          : this.isOver(fallback, MAX_FALLBACK_EVENTS_PER_SERVER),
    };
  }

  private isOver({ isComplete, foundRun, events }: SearchProgress, maxEventsPerServer: number): boolean {
    const servers = this.first.progress.foundRun?.spec.servers ?? 0;
    return isComplete || (foundRun === null && events >= maxEventsPerServer * servers);
  }

  advance(events: number): void {
    const { first, second } = this;
    if (second !== null) return this.progress.isComplete ? undefined : this.advanceAfterViolation(second, events);

    first.advance(events);
    const { shortest, plan } = first;
    if (!first.progress.isComplete || shortest === null) return;
    const { start, foundRun } = shortest;
    if (start.spec.clients === 0 || foundRun.broken.some(isClientInvariant)) return;

    // A switch that shortens the violation can hide its harm, as a no-op does for the commit of an older term's entry.
    const [, plainStart] = at(plan.sources, 0);
    const sources: readonly RunGeneratorConfig[] = [
      [LeaderSuccessionGenerator, start],
      [CoverageGuidedExplorer, { ...start, faults: getChosenActions(foundRun) }],
      [LeaderSuccessionGenerator, start],
      [LeaderSuccessionGenerator, { ...start, faults: getChosenActions(foundRun) }],
      [LeaderSuccessionGenerator, plainStart],
    ];
    this.second = new RandomSearch({
      ...plan,
      sources,
      wanted: misleadsClient,
      more: EXTRA_EFFORT,
      finish: demonstrateHarm,
    });
  }

  private advanceAfterViolation(second: RandomSearch, events: number): void {
    if (this.fallback !== null) return this.fallback.advance(events);

    second.advance(events);
    const { foundRun, isComplete } = this.progress;
    const isOnlyWarning = second.progress.foundRun === null && foundRun?.broken.some(isGuaranteeViolation) === false;
    if (isComplete && isOnlyWarning) this.fallback = new RandomSearch({ ...this.first.plan, wanted: breaksGuarantee });
  }
}

function isClientInvariant({ invariant }: Violation): boolean {
  return CLIENT_INVARIANTS.includes(invariant);
}

function withWrongAnswer(foundRun: FoundRun): FoundRun {
  return foundRun.broken.some(isClientInvariant) ? { ...foundRun, harm: { kind: 'wrongAnswer' } } : foundRun;
}

function getChosenActions({ spec, moves }: FoundRun): readonly ClusterAction[] {
  return spec.actions.slice(-moves.length).map(({ action }) => action);
}

const misleadsClient: SearchGoalPredicate = (run, broken) =>
  isWrongAnswer(broken) || findLostWrite(run, broken) !== null;

function isWrongAnswer(broken: readonly Violation[]): boolean {
  return broken.some(({ invariant }) => invariant === 'linearizability');
}

/** A write that a server had committed and then replaced with a leader's entries. */
interface LostWrite {
  readonly key: string;
  readonly server: number;
  readonly leader: number;
}

/**
 * Returns the write lost in the last step. Null if there is none, or if the leader has since overwritten the key
 * anyway.
 */
function findLostWrite(run: ClusterRun, broken: readonly Violation[]): LostWrite | null {
  const index = broken.find(({ invariant }) => invariant === 'committedStays')?.index;
  const { before, envelope } = run.record;
  if (index === undefined || envelope === null || before?.state.kind !== 'server') return null;
  const key = getWrittenKey(before.state.raft.log.entryAt(index));
  const { state } = run.host(envelope.from);
  if (key === null || state.kind !== 'server') return null;
  const { log } = state.raft;
  for (let later = index; later <= log.lastIndex; later++) if (getWrittenKey(log.entryAt(later)) === key) return null;
  return { key, server: before.address, leader: envelope.from };
}

function getWrittenKey(entry: Entry | undefined): string | null {
  if (entry?.command.kind !== 'client') return null;
  const { operation } = entry.command;
  return isKeyOperation(operation) && operation.kind !== 'get' ? operation.key : null;
}

/**
 * Extends the run so that a client observes the loss: it reads the value just before the entry is overwritten, and from
 * the leader afterwards. The first read is local, because a read entry would protect the entries before it. Raft may
 * answer a local read with a stale value, but never with one that is lost later.
 */
function demonstrateHarm({ start, foundRun }: FoundRunWithStart): FoundRun | null {
  if (isWrongAnswer(foundRun.broken)) return withWrongAnswer(foundRun);

  const origin = new SearchStartCheckpoint(start);
  const actions = getChosenActions(foundRun);
  const whole = new ScriptedRunBuilder(origin);
  for (const action of actions) whole.perform(action);
  const lost = findLostWrite(whole.run, foundRun.broken);
  if (lost === null) return null;

  const { key, server, leader } = lost;
  const script = new ScriptedRunBuilder(origin);
  const { run } = script;
  for (const action of actions.slice(0, -1)) script.perform(action);
  script.submitCommand(server, { kind: 'get', key }, 'local');
  const value = getLastClientResult(run);
  for (const action of actions.slice(-1)) script.perform(action);

  const { length } = script.actions;
  const since = run.step;
  script.submitCommand(leader, { kind: 'get', key }, 'log');
  const others = run.hosts.map(({ address }) => address).filter((address) => address !== leader && !isClient(address));
  for (const other of [server, ...others]) {
    script.exchangeMessages(
      leader,
      [other, SCRIPTED_CLIENT_ADDRESS],
      since - 1,
      () => getLastClientResult(run) !== undefined,
    );
  }

  const instead = getLastClientResult(run);
  if (value === undefined || instead === undefined || value === instead) return null;

  const harm = { kind: 'lostValue', client: SCRIPTED_CLIENT_ADDRESS, key, value, instead, step: run.step } as const;
  const shown = buildFoundRun(origin, script.actions.slice(0, length));
  if (!shown.broken.some(({ invariant }) => invariant === 'committedStays')) return null;
  return { ...shown, spec: buildFoundRun(origin, script.actions).spec, harm, later: script.actions.length - length };
}

/** Returns the result of the client's last request, or undefined if it has no successful response. */
function getLastClientResult(run: ClusterRun): Value | null | undefined {
  const { state } = run.host(SCRIPTED_CLIENT_ADDRESS);
  if (state.kind !== 'client') return undefined;
  const last = state.finished.get(state.finished.length - 1);
  return last?.request === state.requestCount && last.result?.ok === true ? last.result.value : undefined;
}

import type { ClusterAction, ClusterRun } from '../../../engine/cluster/types.ts';
import type { InvariantName, Violation } from '../../../engine/safety/invariants.ts';
import { isKeyOperation } from '../../../engine/safety/linearizability.ts';
import { isClient } from '../../../engine/simulation/types.ts';
import type { Value } from '../../../raft/command.ts';
import type { Entry } from '../../../raft/log.ts';
import { Explorer } from './explorer.ts';
import { type FoundRun, foundRunOf, Opening, type Wanted } from './moves.ts';
import { RandomSearch, type Source } from './random.ts';
import { CLIENT, Reigns, Script } from './reigns.ts';
import type { Progress, Search } from './search.ts';
import type { StartedRun } from './shorten.ts';

/** The safety rules that are about what clients are told. */
const ABOUT_CLIENTS: readonly InvariantName[] = ['linearizability', 'acknowledgedStays', 'exactlyOnce'];

/** For each server of the cluster, it looks for harm for so many events before it gives up. */
const PATIENCE = 150_000;

/** Such runs are long, and differ more in their length than short ones. */
const MORE = { events: 200_000, runs: 12 };

/**
 * The first safety rule that falls is mostly a warning: a leader has committed too early, and nothing is lost yet. This search
 * finds such a run, and then goes on for one in which a client is misled.
 */
export class ClientHarmSearch implements Search {
  private readonly first: RandomSearch;
  private second: RandomSearch | null = null;

  /** `first` looks for a run that breaks a safety rule. */
  constructor(first: RandomSearch) {
    this.first = first;
  }

  get progress(): Progress {
    const first = this.first.progress;
    const foundRun = first.foundRun && withWrongAnswer(first.foundRun);
    if (this.second === null) return { ...first, foundRun };
    const second = this.second.progress;
    const givesUp = second.foundRun === null && second.events >= PATIENCE * (foundRun?.spec.servers ?? 0);
    return {
      events: first.events + second.events,
      states: first.states + second.states,
      depth: Math.max(first.depth, second.depth),
      foundRun: second.foundRun ?? foundRun,
      isComplete: second.isComplete || givesUp,
    };
  }

  advance(events: number): void {
    const { first, second } = this;
    if (second !== null) return this.progress.isComplete ? undefined : second.advance(events);
    first.advance(events);
    const { shortest, plan } = first;
    if (!first.progress.isComplete || shortest === null) return;
    const { start, foundRun } = shortest;
    if (start.spec.clients === 0 || foundRun.broken.some(isAboutClients)) return;
    const sources: readonly Source[] = [
      [Reigns, start],
      [Explorer, { ...start, faults: actionsOf(foundRun) }],
      [Reigns, start],
      [Reigns, { ...start, faults: actionsOf(foundRun) }],
    ];
    this.second = new RandomSearch({ ...plan, sources, wanted: misleads, more: MORE, finish: withHarm });
  }
}

function isAboutClients({ invariant }: Violation): boolean {
  return ABOUT_CLIENTS.includes(invariant);
}

function withWrongAnswer(foundRun: FoundRun): FoundRun {
  return foundRun.broken.some(isAboutClients) ? { ...foundRun, harm: { kind: 'wrongAnswer' } } : foundRun;
}

function actionsOf({ spec, moves }: FoundRun): readonly ClusterAction[] {
  return spec.actions.slice(-moves.length).map(({ action }) => action);
}

const misleads: Wanted = (run, broken) => isWrongAnswer(broken) || lostWrite(run, broken) !== null;

function isWrongAnswer(broken: readonly Violation[]): boolean {
  return broken.some(({ invariant }) => invariant === 'linearizability');
}

/** A write that a server had committed, and has replaced by the entries of a leader. */
interface LostWrite {
  readonly key: string;
  readonly server: number;
  readonly leader: number;
}

/** Null also if the leader has written to the same key since: then nobody would miss the value. */
function lostWrite(run: ClusterRun, broken: readonly Violation[]): LostWrite | null {
  const index = broken.find(({ invariant }) => invariant === 'committedStays')?.index;
  const { before, envelope } = run.record;
  if (index === undefined || envelope === null || before?.state.kind !== 'server') return null;
  const key = keyWrittenBy(before.state.raft.log.entryAt(index));
  const { state } = run.host(envelope.from);
  if (key === null || state.kind !== 'server') return null;
  const { log } = state.raft;
  for (let later = index; later <= log.lastIndex; later++) if (keyWrittenBy(log.entryAt(later)) === key) return null;
  return { key, server: before.address, leader: envelope.from };
}

function keyWrittenBy(entry: Entry | undefined): string | null {
  if (entry?.command.kind !== 'client') return null;
  const { operation } = entry.command;
  return isKeyOperation(operation) && operation.kind !== 'get' ? operation.key : null;
}

/**
 * Lets a client see the loss: it reads the value right before the entry is overwritten, and asks the leader again afterwards.
 * The first read is a local one, because an entry for it would protect the entries before it. Raft may answer a local read
 * with an old value, but never with one that is lost later.
 */
function withHarm({ start, foundRun }: StartedRun): FoundRun | null {
  if (isWrongAnswer(foundRun.broken)) return withWrongAnswer(foundRun);
  const opening = new Opening(start);
  const actions = actionsOf(foundRun);
  const whole = new Script(opening);
  for (const action of actions) whole.take(action);
  const lost = lostWrite(whole.run, foundRun.broken);
  if (lost === null) return null;
  const { key, server, leader } = lost;
  const script = new Script(opening);
  const { run } = script;
  for (const action of actions.slice(0, -1)) script.take(action);
  script.ask(server, { kind: 'get', key }, 'local');
  const value = lastAnswer(run);
  for (const action of actions.slice(-1)) script.take(action);
  const { length } = script.actions;
  const since = run.step;
  script.ask(leader, { kind: 'get', key }, 'log');
  const others = run.hosts.map(({ address }) => address).filter((address) => address !== leader && !isClient(address));
  for (const other of [server, ...others]) {
    script.talk(leader, [other, CLIENT], since - 1, () => lastAnswer(run) !== undefined);
  }
  const instead = lastAnswer(run);
  if (value === undefined || instead === undefined || value === instead) return null;
  const harm = { kind: 'lostValue', client: CLIENT, key, value, instead, step: run.step } as const;
  const shown = foundRunOf(opening, script.actions.slice(0, length));
  if (!shown.broken.some(({ invariant }) => invariant === 'committedStays')) return null;
  return { ...shown, spec: foundRunOf(opening, script.actions).spec, harm, later: script.actions.length - length };
}

/** What the client was told for its last request. Undefined if it has no answer with a value. */
function lastAnswer(run: ClusterRun): Value | null | undefined {
  const { state } = run.host(CLIENT);
  if (state.kind !== 'client') return undefined;
  const last = state.finished.get(state.finished.length - 1);
  return last?.request === state.requestCount && last.result?.ok === true ? last.result.value : undefined;
}

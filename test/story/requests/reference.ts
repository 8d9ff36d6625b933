import { openClusterRun } from '#engine/cluster/cluster.ts';
import type { ClusterRun, ClusterSpec, FinishedOperation } from '#engine/cluster/types.ts';
import type { Command, Operation, Value } from '#raft/command.ts';
import { type Call, isLinearizable } from '../../texts/describe/truth/linearizable.ts';

/**
 * A second model of what becomes of requests. It watches the bare engine's trace and logs, step by step, so it cannot know
 * the future. It uses no monitor, and knows a request by the identity of its operation rather than by its number.
 */

export interface Sighting {
  readonly client: number;
  readonly operation: Operation;
  readonly sentStep: number;
  ending: FinishedOperation | null;
  isAppended: boolean;
  isApplied: boolean;
  /** By log index: the step in which a state machine first ran it, and whether no other entry was applied there before. */
  readonly runs: Map<number, { readonly step: number; readonly isFirst: boolean }>;
  /** By `index/term`: the number of logs that have that entry now. */
  copies: Map<string, number>;
  /** The latest step that took its last copy out of the logs. */
  vanishedStep: number | null;
  /** The steps in which servers have answered it from their state. */
  readonly servedSteps: number[];
  isAnswerWrong: boolean;
  /** The log index that its answer proves to be applied. */
  provenIndex: number;
}

export class ReferenceModel {
  readonly sightings = new Map<Operation, Sighting>();
  /** The command that was first applied at each index. */
  readonly applied = new Map<number, Command>();
  private readonly versions: { key: string; index: number; value: Value | null }[] = [];
  private readonly run: ClusterRun;
  private readonly mayRepeat: boolean;

  constructor(spec: ClusterSpec) {
    this.run = openClusterRun(spec, null, true);
    this.mayRepeat = spec.raft.sessions === 'off';
  }

  advance(): void {
    const { run } = this;
    run.advance();
    this.noteOrder();
    this.noteEvents();
    if (run.record.after?.state.kind === 'server') this.countCopies();
  }

  private noteOrder(): void {
    const { action, before, after, step } = this.run.record;
    if (action?.do !== 'tell' || !('operation' in action.order)) return;
    if (before?.state.kind !== 'client' || after?.state.kind !== 'client') return;
    if (after.state.requestCount === before.state.requestCount) return;

    const { operation } = action.order;
    this.sightings.set(operation, {
      client: after.address,
      operation,
      sentStep: step,
      ending: null,
      isAppended: false,
      isApplied: false,
      runs: new Map(),
      copies: new Map(),
      vanishedStep: null,
      servedSteps: [],
      isAnswerWrong: false,
      provenIndex: 0,
    });
  }

  private noteEvents(): void {
    const { events, record, step } = this.run;
    const facts = events.map(({ fact }) => fact);
    const skipped = facts.flatMap((fact) =>
      fact.type === 'CopyFiltered' || fact.type === 'CommandExpired' ? fact.index : [],
    );

    for (const fact of facts) {
      if (fact.type === 'Applied')
        this.noteApplied(fact.index, fact.command, skipped.includes(fact.index), fact.result);
      if (fact.type === 'OperationFinished') this.noteEnding(fact.operation);
    }

    const client = record.after?.state;
    if (client?.kind === 'client') for (const { operation } of client.pending) this.get(operation).ending = null;

    for (const { to, message } of record.sent) {
      if (message.type !== 'ClientResponse' || message.status !== 'ok' || message.read === undefined) continue;
      const own = [...this.sightings.values()].filter((sighting) => sighting.client === to);
      own[message.request - 1]?.servedSteps.push(step);
    }
  }

  private get(operation: Operation): Sighting {
    const sighting = this.sightings.get(operation);
    if (sighting === undefined) throw new Error('no client has sent this operation');
    return sighting;
  }

  private noteApplied(index: number, command: Command, isSkipped: boolean, result: FinishedOperation['result']): void {
    const isFirst = !this.applied.has(index);
    if (isFirst) this.applied.set(index, command);
    if (command.kind !== 'client') return;

    const { operation } = command;
    const sighting = this.get(operation);
    sighting.isAppended = true;
    sighting.isApplied = true;
    if (isSkipped || sighting.runs.has(index)) return;

    sighting.runs.set(index, { step: this.run.step, isFirst });
    if (isFirst && result?.ok === true && (operation.kind === 'set' || operation.kind === 'add'))
      this.versions.push({ key: operation.key, index, value: result.value });
  }

  private countCopies(): void {
    const copies = new Map<Operation, Map<string, number>>();
    for (const { state } of this.run.hosts) {
      if (state.kind !== 'server') continue;
      for (const [offset, { term, command }] of state.raft.log.toArray().entries()) {
        if (command.kind !== 'client') continue;
        const counts = copies.get(command.operation) ?? new Map<string, number>();
        copies.set(command.operation, counts);
        const place = `${state.raft.log.baseIndex + offset + 1}/${term}`;
        counts.set(place, (counts.get(place) ?? 0) + 1);
      }
    }

    for (const sighting of this.sightings.values()) {
      const counts = copies.get(sighting.operation) ?? new Map<string, number>();
      if (sighting.copies.size > 0 && counts.size === 0) sighting.vanishedStep = this.run.step;
      sighting.isAppended ||= counts.size > 0;
      sighting.copies = counts;
    }
  }

  private noteEnding(ending: FinishedOperation): void {
    const sighting = this.get(ending.operation);
    sighting.ending = ending;
    if (ending.result?.ok !== true) return;

    const index = this.findIndexInLogOrder(sighting, ending.result.value);
    sighting.provenIndex = index ?? 0;
    sighting.isAnswerWrong = ending.read === 'local' ? index === null : !isLinearizable(this.listCalls());
  }

  /** Returns the first index at which the answer holds, from the one that earlier answers have proved. */
  private findIndexInLogOrder({ operation, ending, sentStep }: Sighting, value: Value | null): number | null {
    if (ending?.read === undefined || operation.kind !== 'get') return ending?.index ?? null;

    const earlier = [...this.sightings.values()].filter(
      (other) =>
        'key' in other.operation &&
        other.operation.key === operation.key &&
        (ending.read === 'local' || other.ending?.read !== 'local') &&
        (other.ending?.finishedStep ?? Infinity) < sentStep,
    );
    const floor = Math.max(0, ...earlier.map(({ provenIndex }) => provenIndex));
    const versions = [{ index: 0, value: null }, ...this.versions.filter(({ key }) => key === operation.key)];
    const current = versions.slice(versions.findLastIndex(({ index }) => index <= floor));
    const found = current.find((version) => version.value === value);
    return found === undefined ? null : Math.max(floor, found.index);
  }

  /** An answer that has been found wrong binds no later one. Without sessions, a command may run more than once. */
  private listCalls(): Call[] {
    return [...this.sightings.values()].flatMap(({ client, operation, sentStep, ending, runs, isAnswerWrong }) => {
      const open: Call = { client, operation, startedStep: sentStep };
      if (ending?.read === 'local' || ending?.reason === 'noSession') return [];

      const runCount = [...runs.values()].filter(({ isFirst }) => isFirst).length;
      const repeats = new Array<Call>(this.mayRepeat ? Math.max(0, runCount - 1) : 0).fill(open);
      if (ending?.result?.ok !== true || isAnswerWrong) return [open, ...repeats];
      const answer = { step: ending.finishedStep, atUs: ending.finishedAtUs, value: ending.result.value };
      return [{ ...open, answer }, ...repeats];
    });
  }
}

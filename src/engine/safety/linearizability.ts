import { assertNever, at } from '#base/assert.ts';
import type { Operation, Value } from '#raft/command.ts';
import { formatOperation } from '../cluster/command-text.ts';
import type { CommandResult } from '../cluster/sessions.ts';
import type { HistoryCall } from './history.ts';

/** The result of a linearizability check. `gaveUp` means that the search hit its limit and is inconclusive. */
export type LinearizabilityVerdict = (
  | { readonly verdict: 'linearizable' | 'gaveUp'; readonly key: null }
  | { readonly verdict: 'violated'; readonly key: string }
) & {
  /** The number of states that the search visited. */
  readonly places: number;
};

/** The default limit on visited states per key. */
const MAX_SEARCH_STATES = 100_000;

/**
 * Checks whether the history is linearizable (Herlihy and Wing): each operation appears to take effect atomically
 * between its call and its return. Every operation touches one key, so keys are checked independently.
 */
export function checkLinearizable(history: readonly HistoryCall[], limit = MAX_SEARCH_STATES): LinearizabilityVerdict {
  let gaveUp = false;
  let places = 0;
  for (const [key, calls] of groupByKey(history)) {
    const search = new OrderSearch(calls, limit);
    const found = search.run();
    places += search.places;
    if (found === false) return { verdict: 'violated', key, places };
    gaveUp ||= found === null;
  }
  return { verdict: gaveUp ? 'gaveUp' : 'linearizable', key: null, places };
}

/** Groups the calls by key, each group in call order. */
function groupByKey(history: readonly HistoryCall[]): Map<string, HistoryCall[]> {
  const keys = new Map<string, HistoryCall[]>();
  const inOrder = [...history].sort(
    (a, b) => a.calledStep - b.calledStep || a.client - b.client || a.request - b.request,
  );
  for (const call of inOrder) {
    if (!isKeyOperation(call.operation)) continue;
    // A read without a result constrains nothing.
    if (call.result === null && call.operation.kind === 'get') continue;
    const calls = keys.get(call.operation.key);
    if (calls === undefined) keys.set(call.operation.key, [call]);
    else calls.push(call);
  }
  return keys;
}

/** A search state: which operations have taken effect, and the resulting value. */
interface SearchState {
  /**
   * All completed operations from this index on are still to be linearized; of the earlier ones, only those in
   * `skipped` (sorted).
   */
  readonly frontier: number;
  readonly skipped: readonly number[];
  /** The sorted indexes of the operations with unknown outcome that have taken effect. */
  readonly taken: readonly number[];
  readonly value: Value | null;
  /**
   * True if the last operation had an unknown outcome. It was chosen only for its effect, so the next operation must
   * observe it.
   */
  readonly mustBeSeen: boolean;
}

/**
 * Wing and Gong's search with Lowe's memoization of visited states. The next operation must have been called before the
 * earliest return among the remaining ones. An operation with unknown outcome may take effect last, or never.
 */
class OrderSearch {
  /** The completed calls, in call order. */
  private readonly calls: readonly HistoryCall[];
  private readonly unknown: readonly (HistoryCall & { readonly name: string })[];
  private readonly limit: number;
  /** For each call, the earliest return among it and all later calls. */
  private readonly earliestFrom: readonly number[];
  private readonly visited = new Set<string>();
  private readonly stack: SearchState[] = [{ frontier: 0, skipped: [], taken: [], value: null, mustBeSeen: false }];

  constructor(calls: readonly HistoryCall[], limit: number) {
    this.calls = calls.filter(({ result }) => result !== null);
    this.unknown = calls
      .filter(({ result }) => result === null)
      .map((call) => ({ ...call, name: formatOperation(call.operation) }));
    this.limit = limit;
    const earliest = new Array<number>(this.calls.length + 1).fill(Infinity);
    for (let index = this.calls.length - 1; index >= 0; index--) {
      earliest[index] = Math.min(at(this.calls, index).returnedStep, at(earliest, index + 1));
    }
    this.earliestFrom = earliest;
  }

  get places(): number {
    return this.visited.size;
  }

  /** Returns whether a valid order exists, or null if the limit was reached. */
  run(): boolean | null {
    for (let state = this.stack.pop(); state !== undefined; state = this.stack.pop()) {
      const firstReturn = this.firstReturn(state);
      if (firstReturn === Infinity) return true;
      this.expand(state, firstReturn);
      if (this.visited.size > this.limit) return null;
    }
    return false;
  }

  private firstReturn({ frontier, skipped }: SearchState): number {
    let earliest = at(this.earliestFrom, frontier);
    for (const index of skipped) earliest = Math.min(earliest, at(this.calls, index).returnedStep);
    return earliest;
  }

  /**
   * Pushes the successor states. The stack is LIFO, so the ones to try last go first: unknown outcomes, then later
   * calls.
   */
  private expand(state: SearchState, firstReturn: number): void {
    const next = this.candidates(state, firstReturn);
    // A read-only operation that matches here can be taken immediately, because it never rules out another order.
    const harmless = next.find((index) => {
      const { operation, result } = at(this.calls, index);
      return result !== null && isReadOnly(operation, result) && this.matchesResult(index, state.value);
    });
    if (harmless !== undefined) return this.take(state, harmless);
    this.takeUnknown(state, next, firstReturn);
    for (const index of next.reverse()) {
      const isBlind = at(this.calls, index).operation.kind === 'set';
      if (!(state.mustBeSeen && isBlind) && this.matchesResult(index, state.value)) this.take(state, index);
    }
  }

  private candidates({ frontier, skipped }: SearchState, firstReturn: number): number[] {
    const found = skipped.slice();
    for (let index = frontier; index < this.calls.length; index++) {
      if (at(this.calls, index).calledStep > firstReturn) break;
      found.push(index);
    }
    return found;
  }

  private matchesResult(index: number, value: Value | null): boolean {
    const { operation, result } = at(this.calls, index);
    return result !== null && isAcceptableResult(operation, result, applyToKeyValue(value, operation).result);
  }

  private take({ frontier, skipped, taken, value }: SearchState, next: number): void {
    const stillSkipped = skipped.filter((index) => index !== next);
    for (let index = frontier; index < next; index++) stillSkipped.push(index);
    const effect = applyToKeyValue(value, at(this.calls, next).operation);
    const after = { value: effect.value, mustBeSeen: false };
    this.visit({ frontier: Math.max(frontier, next + 1), skipped: stillSkipped, taken, ...after });
  }

  /**
   * Tries the operations with unknown outcome. Of several equal ones, trying one is enough, because none has to return.
   */
  private takeUnknown(state: SearchState, next: readonly number[], firstReturn: number): void {
    const names = new Set<string>();
    for (const [index, { operation, name, calledStep }] of this.unknown.entries()) {
      if (calledStep > firstReturn) break;
      if (names.has(name) || state.taken.includes(index) || (state.mustBeSeen && operation.kind === 'set')) continue;
      names.add(name);
      const { value } = applyToKeyValue(state.value, operation);
      if (value === state.value || !this.mayBeSeen(value, next)) continue;
      const taken = [...state.taken, index].sort((a, b) => a - b);
      this.visit({ ...state, taken, value, mustBeSeen: true });
    }
  }

  /** Returns whether an operation that may come next could observe this value. */
  private mayBeSeen(value: Value | null, next: readonly number[]): boolean {
    const isSeen = next.some(
      (index) => at(this.calls, index).operation.kind !== 'set' && this.matchesResult(index, value),
    );
    return isSeen || this.unknown.some(({ operation: { kind } }) => kind === 'add' || kind === 'cas');
  }

  private visit(state: SearchState): void {
    const { frontier, skipped, taken, value, mustBeSeen } = state;
    const name = `${frontier} ${skipped.join(',')} ${taken.join(',')} ${mustBeSeen} ${typeof value} ${value ?? ''}`;
    if (this.visited.has(name)) return;
    this.visited.add(name);
    this.stack.push(state);
  }
}

/** An operation on a key. The only other kind, `run`, neither reads nor writes. */
export type KeyOperation = Exclude<Operation, { readonly kind: 'run' }>;

export function isKeyOperation(operation: Operation): operation is KeyOperation {
  return operation.kind !== 'run';
}

/** A key's value after an operation (null if absent), and the operation's result. */
export interface KeyEffect {
  readonly value: Value | null;
  readonly result: CommandResult;
}

/** The sequential specification: returns the key's new value and the operation's result. */
export function applyToKeyValue(value: Value | null, operation: Operation): KeyEffect {
  switch (operation.kind) {
    case 'set':
      return { value: operation.value, result: { ok: true, value: operation.value } };
    case 'get':
      return { value, result: { ok: true, value } };
    case 'add': {
      if (typeof value === 'string') return { value, result: { ok: false, error: 'notANumber' } };
      const sum = (value ?? 0) + operation.amount;
      return { value: sum, result: { ok: true, value: sum } };
    }
    case 'delete':
      return { value: null, result: { ok: true, value } };
    case 'cas':
      return value === operation.expected
        ? { value: operation.value, result: { ok: true, value: operation.value } }
        : { value, result: { ok: false, error: 'compareFailed' } };
    case 'run':
      return { value, result: { ok: true, value: null } };
    default:
      return assertNever(operation);
  }
}

/**
 * Returns whether a client may observe `observed` when the operation's true result is `result`. A leader that responds
 * before applying the command has no value to return, so for a write a null value counts as a plain acknowledgement.
 */
export function isAcceptableResult(operation: Operation, observed: CommandResult, result: CommandResult): boolean {
  if (!observed.ok) return !result.ok && observed.error === result.error;
  if (!result.ok) return false;
  if (operation.kind === 'set') return true;
  return (
    observed.value === result.value ||
    (observed.value === null && (operation.kind === 'add' || operation.kind === 'cas'))
  );
}

/** Returns whether an operation with this result leaves the value unchanged, wherever it takes effect. */
function isReadOnly(operation: Operation, result: CommandResult): boolean {
  return operation.kind === 'get' || !result.ok || (operation.kind === 'delete' && result.value === null);
}

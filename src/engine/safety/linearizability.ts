import { assertNever, at } from '../../base/assert.ts';
import type { Operation, Value } from '../../raft/command.ts';
import { formatOperation } from '../cluster/command-text.ts';
import type { CommandResult } from '../cluster/sessions.ts';
import type { HistoryCall } from './history.ts';

/** `gaveUp`: the search would have become too long, so nothing is said. */
export type LinearizabilityVerdict = (
  | { readonly verdict: 'linearizable' | 'gaveUp'; readonly key: null }
  | { readonly verdict: 'violated'; readonly key: string }
) & {
  /** How many places the search has visited: what it cost. */
  readonly places: number;
};

/** How many places the search for one key may visit. */
const MAX_SEARCH_STATES = 100_000;

/**
 * Whether what the clients saw can have happened one operation after the other, each at some moment between its call and
 * its return (Herlihy and Wing). Every operation concerns one key, so that keys are judged apart.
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

/** Operations by key, in the order of their calls. */
function groupByKey(history: readonly HistoryCall[]): Map<string, HistoryCall[]> {
  const keys = new Map<string, HistoryCall[]>();
  const inOrder = [...history].sort(
    (a, b) => a.calledStep - b.calledStep || a.client - b.client || a.request - b.request,
  );
  for (const call of inOrder) {
    if (!isKeyOperation(call.operation)) continue;
    // A read that nobody saw the result of says nothing.
    if (call.result === null && call.operation.kind === 'get') continue;
    const calls = keys.get(call.operation.key);
    if (calls === undefined) keys.set(call.operation.key, [call]);
    else calls.push(call);
  }
  return keys;
}

/** A place in the search: which operations have taken effect, and the value that this has left. */
interface SearchState {
  /** Every operation with a result from here on is left; of those before, only the `skipped` ones are, in order. */
  readonly frontier: number;
  readonly skipped: readonly number[];
  /** The operations of unknown outcome that have taken effect, in order. */
  readonly taken: readonly number[];
  readonly value: Value | null;
  /** The last one was of unknown outcome. It was taken for its effect, so the next one has to see it. */
  readonly mustBeSeen: boolean;
}

/**
 * Wing and Gong's search with Lowe's memory of the places visited. Next can only be an operation that was called before
 * the first of those left to return has returned. What nobody knows the result of may take effect at last, or never.
 */
class OrderSearch {
  /** In the order of their calls. */
  private readonly calls: readonly HistoryCall[];
  private readonly unknown: readonly (HistoryCall & { readonly name: string })[];
  private readonly limit: number;
  /** The earliest return among this operation and those called later. */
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

  /** True, false, or null when the limit was reached. */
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

  /** What is to be tried last comes first, as the stack is worked off from its end: what nobody saw, and later calls. */
  private expand(state: SearchState, firstReturn: number): void {
    const next = this.candidates(state, firstReturn);
    // What fits here and changes nothing can be taken at once: it never stands in the way of another order.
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

  /** Of several equal operations one will do: none of them has to return. */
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

  /** Whether an operation that may come next can tell that the value is this one. */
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

/** An operation on a key. The others change nothing, and read nothing. */
export type KeyOperation = Exclude<Operation, { readonly kind: 'run' }>;

export function isKeyOperation(operation: Operation): operation is KeyOperation {
  return operation.kind !== 'run';
}

/** One key as a client may think of it: its value, null while there is none. */
export interface KeyEffect {
  readonly value: Value | null;
  readonly result: CommandResult;
}

/** What an operation makes of the value of its key, and what it answers: the sequential specification. */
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
 * Whether a client may be told `told` where the operation comes to `result`. A leader that answers before it has applied
 * the command has no value to tell: for a write this is an acknowledgement, and nothing else.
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

/** Whether an operation with this result leaves the value as it is, wherever it takes effect. */
function isReadOnly(operation: Operation, result: CommandResult): boolean {
  return operation.kind === 'get' || !result.ok || (operation.kind === 'delete' && result.value === null);
}

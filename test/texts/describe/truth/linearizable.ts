import type { World } from '#engine/cluster/types.ts';
import type { Operation, Value } from '#raft/command.ts';

/** A linearizability checker by exhaustive search, for histories of `set`, `add` and `get`. */

export interface Call {
  readonly client: number;
  readonly operation: Operation;
  readonly startedStep: number;
  /** Absent if the call may take effect at any later time, or never. */
  readonly answer?: { readonly step: number; readonly atUs: number; readonly value: Value | null };
}

/** Returns the calls up to a step. Without sessions, each further attempt of a call may take effect, too. */
export function listCalls({ hosts }: Pick<World, 'hosts'>): Call[] {
  return hosts.flatMap(({ address: client, state }) => {
    if (state.kind !== 'client') return [];
    return [...state.finished.toArray(), ...state.pending].flatMap((call): Call[] => {
      const { operation, startedStep, retries, session } = call;
      const open = { client, operation, startedStep };
      const repeats = new Array<Call>(session === 0 ? retries : 0).fill(open);
      if (!('outcome' in call) || call.outcome === 'unknown') return [open, ...repeats];
      if (call.result?.ok !== true) return [];
      const answer = { step: call.finishedStep, atUs: call.finishedAtUs, value: call.result.value };
      return [{ ...open, answer }, ...repeats];
    });
  });
}

/** Returns the next value of the key, or undefined if the call's answer rules out that it runs here. */
function execute({ operation, answer }: Call, value: Value | null): Value | null | undefined {
  if (operation.kind === 'set') return operation.value;
  const next = operation.kind === 'add' ? Number(value ?? 0) + operation.amount : value;
  return answer === undefined || answer.value === next ? next : undefined;
}

function hasOrder(calls: readonly Call[]): boolean {
  const failed = new Set<string>();
  const search = (left: readonly number[], value: Value | null): boolean => {
    const deadline = Math.min(...left.map((index) => calls[index]?.answer?.step ?? Infinity));
    if (deadline === Infinity) return true;
    const state = JSON.stringify([left, value]);
    if (failed.has(state)) return false;
    failed.add(state);
    // Equal calls without an answer are interchangeable once they have started.
    const tried = new Set<string>();
    return left.some((index) => {
      const call = calls[index];
      if (call === undefined || call.startedStep > deadline) return false;
      const kind = JSON.stringify([call.operation, call.answer]);
      if (tried.has(kind)) return false;
      tried.add(kind);
      const next = execute(call, value);
      return (
        next !== undefined &&
        search(
          left.filter((other) => other !== index),
          next,
        )
      );
    });
  };
  return search([...calls.keys()], null);
}

export function isLinearizable(calls: readonly Call[]): boolean {
  const getKey = ({ operation }: Call): string => ('key' in operation ? operation.key : '');
  return [...new Set(calls.map(getKey))].every((key) => hasOrder(calls.filter((call) => getKey(call) === key)));
}

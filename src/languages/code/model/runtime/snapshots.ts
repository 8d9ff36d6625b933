import { isDeepEqual } from '#base/deep-equal.ts';
import { encodeSnapshotData } from '#engine/cluster/encode.ts';
import { EMPTY_STATE_MACHINE, machineToSnapshotData } from '#engine/cluster/machine.ts';
import type { Snapshot, SnapshotData } from '#raft/extensions/state.ts';
import { asType } from '../language/conversions.ts';
import type { Value } from '../language/values.ts';

/** Translates snapshots. Where the engine has none, a program has an empty one that ends at index 0. */

export const EMPTY_SNAPSHOT: Snapshot = {
  lastIndex: 0,
  lastTerm: 0,
  configuration: { voters: [], old: null, learners: [] },
  data: machineToSnapshotData(EMPTY_STATE_MACHINE),
};

export function toSnapshotValue(snapshot: Snapshot | null): Value {
  return { type: 'snapshot', snapshot: snapshot ?? EMPTY_SNAPSHOT };
}

export function asOptionalSnapshot(value: Value): Snapshot | null {
  if (value === null) return null;

  const { snapshot } = asType(value, 'snapshot', 'snapshot');
  return snapshot.lastIndex === 0 ? null : snapshot;
}

/** `none` stands for an empty state machine. */
export function asSnapshotData(value: Value): SnapshotData {
  return value === null ? EMPTY_SNAPSHOT.data : asType(value, 'data', 'data').data;
}

/** Ignores the configuration, which a program does not see. */
export function isSameSnapshot(one: Snapshot | null, other: Snapshot | null): boolean {
  if (one === null || other === null) return one === other;
  if (one.lastIndex !== other.lastIndex || one.lastTerm !== other.lastTerm) return false;
  return one.data === other.data || isDeepEqual(encodeSnapshotData(one.data), encodeSnapshotData(other.data));
}

import { weakMemoize } from '#base/memoize.ts';
import { type ClusterAction, type ClusterSpec, isClientOrder } from '#engine/cluster/types.ts';
import type { Line } from './language/lines.ts';

/** Whether a run or a program has snapshots. */

export type SnapshotSources = Partial<Pick<ClusterSpec, 'initial' | 'messages' | 'actions'>>;

const SNAPSHOT_HANDLERS = ['snapshotDue', 'InstallSnapshot', 'InstallSnapshotReply'];

/** In a program without any of these handlers, `snapshot` and `installing` are ordinary names. */
export function hasSnapshotHandler(lines: readonly Pick<Line, 'statement'>[]): boolean {
  return lines.some(({ statement }) => statement.kind === 'handler' && SNAPSHOT_HANDLERS.includes(statement.name));
}

function isSnapshotOrder(action: ClusterAction): boolean {
  return action.do === 'tell' && !isClientOrder(action.order) && action.order.type === 'TakeSnapshot';
}

const listSnapshotOrders = weakMemoize((actions: ClusterSpec['actions']): ClusterSpec['actions'] =>
  actions.filter(({ action }) => isSnapshotOrder(action)),
);

export function givesOrOrdersSnapshot({ initial = [], messages = [], actions }: SnapshotSources): boolean {
  if (initial.some((server) => server?.snapshot)) return true;
  if (messages.some(({ message }) => message.type.startsWith('InstallSnapshot'))) return true;
  return actions !== undefined && listSnapshotOrders(actions).length > 0;
}

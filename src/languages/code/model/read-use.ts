import { weakMemoize } from '#base/memoize.ts';
import { type ClusterSpec, isClientOrder } from '#engine/cluster/types.ts';
import type { ReadMode } from '#raft/command.ts';
import type { ReadSwitch } from './source/reads.ts';

/** Which lines for reads a run needs. */

type ReadSwitches = { readonly [Name in ReadSwitch]?: boolean } & { readonly reads?: ReadMode };

const listOrderedModes = weakMemoize((actions: ClusterSpec['actions']): ReadonlySet<ReadMode> => {
  const modes = new Set<ReadMode>();
  for (const { action } of actions) {
    if (action.do === 'tell' && isClientOrder(action.order)) modes.add(action.order.read ?? 'log');
  }
  return modes;
});

/**
 * Chooses the patches for reads, each with those that it builds on. A leader keeps a lease only by its setting, whatever
 * a client asks for.
 */
export function chooseReadSwitches(
  switches: ReadSwitches,
  actions?: ClusterSpec['actions'],
): Record<ReadSwitch, boolean> {
  const ordered = actions === undefined ? undefined : listOrderedModes(actions);
  const uses = (mode: ReadMode): boolean => switches.reads === mode || ordered?.has(mode) === true;

  const lease = switches.lease ?? switches.reads === 'lease';
  const readIndex = lease || (switches.readIndex ?? (uses('readIndex') || uses('lease')));
  const directReads = readIndex || (switches.directReads ?? uses('local'));
  return { directReads, readIndex, lease };
}

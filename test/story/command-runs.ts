import { BROKEN_RULE_NAMES } from '#engine/broken-rules/broken-rules.ts';
import { type ClusterPlacedAction, type ClusterSpec, isClientOrder } from '#engine/cluster/types.ts';
import { runSwarm } from '#engine/safety/swarm/swarm.ts';

/** Gives each command an operation object of its own, by which a replay knows it. Many writes get the same text. */
function withOwnOperation(placed: ClusterPlacedAction): ClusterPlacedAction {
  const { action } = placed;
  if (action.do !== 'tell' || !isClientOrder(action.order)) return placed;

  const { operation } = action.order;
  const own = operation.kind === 'set' ? { ...operation, key: 'x', value: 1 } : { ...operation };
  return { ...placed, action: { ...action, order: { ...action.order, operation: own } } };
}

/** Returns a run with random switches, faults and commands. Every fifth one has a broken rule. */
export function createCommandRun(seed: number): { readonly spec: ClusterSpec; readonly faultySteps: number } {
  const position = (seed / 5) % BROKEN_RULE_NAMES.length;
  const broken = seed % 5 === 0 ? BROKEN_RULE_NAMES.slice(position, position + 1) : [];
  const { spec, faultySteps } = runSwarm(seed, (usual) => ({ ...usual, broken }));
  return { spec: { ...spec, actions: spec.actions.map(withOwnOperation) }, faultySteps };
}

import type { ClusterSpec } from './types.ts';
import { type ClusterAction, isDecideOrder, isEditOrder } from './types.ts';

/** What the other layers may assume about a run, depending on whether its servers run the engine's Raft or edited code. */

/** A spec or a scenario. */
interface RunDefinition {
  readonly code?: unknown;
}

/**
 * Whether an explanation may infer from Raft's handlers why a server acts, and what it does next. A broken rule changes
 * one known decision, whereas edited code can only be observed.
 */
export function hasKnownHandlers({ code }: RunDefinition): boolean {
  return code === undefined;
}

/** Whether the servers run without broken rules, custom rules and edited code. */
export function hasUnchangedRules({ broken, rules, code }: ClusterSpec): boolean {
  return broken.length === 0 && rules === undefined && code === undefined;
}

/** Whether broken rules, custom rules and overrides can take effect. They replace decisions inside the engine's Raft. */
export function allowsRuleChanges({ code }: RunDefinition): boolean {
  return code === undefined;
}

/** Whether the servers can serve a read without appending it to the log. */
export function allowsDirectReads({ code }: RunDefinition): boolean {
  return code === undefined;
}

/** Whether a handler can fail, which crashes its server, or flood the network. */
export function canFailAtRunTime({ code }: RunDefinition): boolean {
  return code !== undefined;
}

/** Whether an action is outside Raft's fault model: a wiped disk, a manual edit or a forced decision. */
export function isStateTamperingAction(action: ClusterAction): boolean {
  return action.do === 'tell'
    ? isEditOrder(action.order) || isDecideOrder(action.order)
    : action.do === 'wipe' || action.do === 'decide';
}

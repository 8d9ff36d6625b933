import { StepKind } from '#engine/simulation/simulation-core.ts';
import type { Address } from '#engine/simulation/types.ts';
import { findServerAddress, type QueryServers } from './server-names.ts';
import type { QueryNode } from './syntax.ts';

/**
 * Constraints that every event matching a condition satisfies, and that the step index can check without replaying the
 * step.
 */
export interface StepPrefilter {
  readonly server: Address | null;
  /** The kinds of step that can contain such an event, or null for all. */
  readonly kinds: readonly number[] | null;
}

/** The kinds of step in which each of these events can occur. A user's action can cause any of them. */
const STEP_KINDS_BY_EVENT: { readonly [type: string]: readonly number[] } = {
  MessageReceived: [StepKind.delivery, StepKind.action],
  MessageLost: [StepKind.loss, StepKind.delivery, StepKind.action],
  TimerFired: [StepKind.timer, StepKind.action],
  WriteCompleted: [StepKind.write, StepKind.action],
};

/** Derives the prefilter from a condition. Only operands joined by `&&` are considered. */
export function deriveStepPrefilter(node: QueryNode, servers: QueryServers): StepPrefilter {
  if (node.type === 'both') {
    const left = deriveStepPrefilter(node.left, servers);
    const right = deriveStepPrefilter(node.right, servers);
    return { server: left.server ?? right.server, kinds: left.kinds ?? right.kinds };
  }
  if (node.type !== 'compare' || node.sign !== '==') return { server: null, kinds: null };
  return (
    fromPair(node.left, node.right, servers) ??
    fromPair(node.right, node.left, servers) ?? { server: null, kinds: null }
  );
}

function fromPair(field: QueryNode, value: QueryNode, servers: QueryServers): StepPrefilter | null {
  if (field.type !== 'field' || field.of.type !== 'name' || field.of.name !== 'event') return null;
  const literal = value.type === 'name' ? value.name : value.type === 'literal' ? value.value : null;
  if (typeof literal !== 'string') return null;
  if (field.name === 'server') return { server: findServerAddress(servers, literal), kinds: null };
  if (field.name === 'type' && Object.hasOwn(STEP_KINDS_BY_EVENT, literal))
    return { server: null, kinds: STEP_KINDS_BY_EVENT[literal] ?? null };
  return null;
}

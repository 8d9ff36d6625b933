import type { Work } from '../../base/work.ts';
import type { ClusterAction, WireMessage } from '../../engine/cluster/types.ts';
import { getFirstStepByAction } from './edit.ts';
import type { Timeline } from './timeline.ts';

/** An action that an edited run has kept, but that does not do there what it did in the original. */
export interface LapsedAction {
  readonly action: ClusterAction;
  /** The message that the action affected in the original run, if any. */
  readonly message: WireMessage | null;
  /** Why the action does nothing, or the message of another kind that it affects instead. */
  readonly instead: { readonly ignored: string } | { readonly message: WireMessage };
}

/** Lists the lapsed actions among those that both runs have reached. The runs share their actions by identity. */
export function* findLapsedActions(original: Timeline, edited: Timeline, sharedStep = 0): Work<LapsedAction[]> {
  const originalSteps = getFirstStepByAction(original);
  const lapsed: LapsedAction[] = [];
  for (const [action, step] of [...getFirstStepByAction(edited)].sort(([, a], [, b]) => a - b)) {
    const originalStep = originalSteps.get(action);
    if (step <= sharedStep || originalStep === undefined) continue;
    const before = getOutcome(original, originalStep, action);
    const after = getOutcome(edited, step, action);
    const { message } = before;
    if (after.ignored !== null) {
      if (before.ignored === null) lapsed.push({ action, message, instead: { ignored: after.ignored } });
    } else if (message !== null && after.message !== null && getKind(message) !== getKind(after.message)) {
      lapsed.push({ action, message, instead: { message: after.message } });
    }
    yield;
  }
  return lapsed;
}

interface ActionOutcome {
  readonly ignored: string | null;
  readonly message: WireMessage | null;
}

function getOutcome(timeline: Timeline, step: number, action: ClusterAction): ActionOutcome {
  const facts = timeline.eventsOf(step).map(({ fact }) => fact);
  return {
    ignored: facts.find((fact) => fact.type === 'ActionIgnored')?.reason ?? null,
    message: 'message' in action ? (facts.find((fact) => 'envelope' in fact)?.envelope.message ?? null) : null,
  };
}

/** A heartbeat counts as a kind of its own: dropping one is not the same experiment as dropping entries. */
function getKind(message: WireMessage): string {
  if (message.type === 'Telling') return message.name;
  return message.type === 'AppendEntriesRequest' && message.entries.count === 0 ? 'heartbeat' : message.type;
}

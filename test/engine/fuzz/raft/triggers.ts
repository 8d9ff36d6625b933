import type { ServerId } from '#raft/configuration.ts';
import type { ServerStep } from '../server-step.ts';
import { classifyMessage } from './late-messages.ts';

/** A moment at which a mechanism is half way, and a fault is most likely to matter. */
export interface Trigger {
  readonly kind: string;
  readonly server: ServerId;
}

/** The traffic of a healthy cluster, which marks no change. */
const ROUTINE_MESSAGES = new Set(['AppendEntriesRequest', 'AppendEntriesResponse', 'ClientRequest']);

/** Returns the most significant change in a server's step, or null if it was routine. */
export function findTrigger(step: ServerStep): Trigger | null {
  const kind = step.after.up ? classifyChange(step) : null;
  return kind === null ? null : { kind, server: step.id };
}

function classifyChange({ before, after, was, is, action, received }: ServerStep): string | null {
  if (!before.up) return 'restarted';
  if (was.role !== is.role) return `${was.role} became ${is.role}`;
  if (was.currentTerm !== is.currentTerm) return 'new term';
  if (was.configuration !== is.configuration) return 'new configuration';
  if (was.snapshot !== is.snapshot) return 'new snapshot';
  if (was.mayVote !== is.mayVote) return 'caught up';

  if (was.role === 'leader' && is.role === 'leader') {
    if (was.transfer !== is.transfer) return is.transfer === null ? 'transfer ended' : 'transfer began';
    if (was.change === null && is.change !== null) return 'catch-up began';
  }

  if (after.writes.length > before.writes.length) return before.writes.length === 0 ? 'write began' : 'write queued';
  if (received === null) return action?.do ?? null;

  const messageKind = classifyMessage(received.message);
  return ROUTINE_MESSAGES.has(messageKind) ? null : `received ${messageKind}`;
}

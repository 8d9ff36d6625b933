import type { ServerId } from '#raft/configuration.ts';
import type { Leader } from '#raft/server.ts';
import type { Observer } from '../check.ts';
import { hearsLeader, keepsLeading, type ServerStep } from '../server-step.ts';

/** `leader` is the server after the step or, in the step that ends its leadership, before it. */
type LeaderObserver = (step: ServerStep, leader: Leader) => void;

/**
 * Starts a new observer for each leadership. It sees all steps from the election to the step that ends it, unless the
 * leader hears from a second leader of its term. That one may overwrite its log, and the invariants report it.
 */
export function observeLeaders(start: (election: ServerStep) => LeaderObserver): Observer {
  const observers = new Map<ServerId, LeaderObserver>();

  return {
    onServerStep(step) {
      const { id, was, is } = step;
      if (is.role === 'leader' && was.role !== 'leader') observers.set(id, start(step));
      if (keepsLeading(step) && hearsLeader(step)) observers.delete(id);

      if (is.role === 'leader') observers.get(id)?.(step, is);
      else if (was.role === 'leader') observers.get(id)?.(step, was);
    },
  };
}

import { type Address, isClient } from '#engine/simulation/types.ts';
import type { StepIndex } from '../step-index.ts';

/**
 * Returns whether a step concerns only these servers. One server is followed through all of its steps. Of several, a
 * step is left out if it handles the message of yet another server.
 */
export function isStepAmong(index: StepIndex, step: number, servers: readonly Address[]): boolean {
  const server = index.server(step);
  if (server === null || !servers.includes(server)) return false;

  const sendStep = index.sendStep(step);
  const sender = sendStep === null ? null : index.server(sendStep);
  return servers.length === 1 || sender === null || isClient(sender) || servers.includes(sender);
}

import { cloneServer, type Server } from '../server.ts';
import type { RaftConfig } from '../switches.ts';
import { remembersAnswers } from './contact.ts';
import type { CatchUp } from './state.ts';

/**
 * Returns the server after its clock has jumped. Timeouts measure elapsed time, so the readings at which they began move
 * with the clock. A lease ends at a fixed reading instead, which makes a jump unsafe for it (§6.4.1).
 */
export function adjustForClockJump(server: Server, jumpUs: number, config: RaftConfig): Server {
  const next = cloneServer(server);
  if (next.heardLeaderUs !== null) next.heardLeaderUs += jumpUs;
  if (next.role !== 'leader') return next;

  const { heardUs, transfer, change } = next;
  if (remembersAnswers({ config })) next.heardUs = heardUs.map((readingUs) => readingUs + jumpUs);
  if (transfer !== null) next.transfer = { ...transfer, startedUs: transfer.startedUs + jumpUs };
  if (change?.catchUp) next.change = { ...change, catchUp: shiftCatchUp(change.catchUp, jumpUs) };
  return next;
}

function shiftCatchUp(catchUp: CatchUp, jumpUs: number): CatchUp {
  const progressUs = catchUp.progressUs.map((readingUs) => readingUs + jumpUs);
  return { ...catchUp, startedUs: catchUp.startedUs + jumpUs, progressUs };
}

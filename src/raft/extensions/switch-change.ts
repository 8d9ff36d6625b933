import { cloneServer, type Server } from '../server.ts';
import type { RaftConfig } from '../switches.ts';

/** Returns the server after its switches have changed in the middle of a run. */
export function adjustForSwitchChange(server: Server, before: RaftConfig, config: RaftConfig, localUs: number): Server {
  // The leader may not have remembered any answers so far, so it counts from this moment, as after an election.
  if (server.role === 'leader' && !before.checkQuorum && config.checkQuorum) {
    const leader = cloneServer(server);
    leader.heardUs = server.heardUs.map(() => localUs);
    return leader;
  }

  return server;
}

import type { World } from '#engine/cluster/types.ts';
import { CLIENT_ADDRESS_BASE } from '#engine/simulation/types.ts';
import type { ConditionClaim } from '#languages/driver/model/preconditions/condition.ts';
import type { Server } from '#raft/server.ts';

const isOpen = (link: World['links'][number] | undefined): boolean => link?.cut === false && link.lossPpm < 1_000_000;

/**
 * Evaluates a claim directly from a state, independently of the code that produces answers. Returns null for claims
 * about what would happen, which `npm run more -- why-not` tests instead.
 */
export function evaluateClaimFromState(claim: ConditionClaim, world: World): boolean | null {
  const servers = world.hosts.flatMap(({ state }) => (state.kind === 'server' ? [state.raft] : []));
  const server = (id: number | null): Server | undefined => servers[(id ?? 0) - 1];
  const hostIndex = (address: number): number =>
    address > CLIENT_ADDRESS_BASE ? servers.length + address - CLIENT_ADDRESS_BASE - 1 : address - 1;
  const holds = (id: number, index: number, term: number): boolean => {
    const log = server(id)?.log;
    return log !== undefined && (index < log.baseIndex || log.termAt(index) === term);
  };
  switch (claim.key) {
    case 'running': {
      const host = world.hosts[hostIndex(claim.server)];
      return host?.up === true && !host.paused;
    }
    case 'linked':
      return isOpen(world.links[hostIndex(claim.from) * world.hosts.length + hostIndex(claim.to)]);
    case 'termNotOlder':
      return (server(claim.server)?.currentTerm ?? 0) <= claim.askedTerm;
    case 'upToDate': {
      const own = [claim.lastTerm, claim.lastIndex];
      const theirs = [claim.candidateLastTerm, claim.candidateLastIndex];
      return theirs[0] === own[0] ? (theirs[1] ?? 0) >= (own[1] ?? 0) : (theirs[0] ?? 0) > (own[0] ?? 0);
    }
    case 'holdsEntry':
    case 'stores':
      return holds(claim.server, claim.index, claim.term);
    case 'committed':
    case 'told':
      return (server(claim.server)?.commitIndex ?? 0) >= claim.index;
    case 'applied':
      return (server(claim.server)?.lastApplied ?? 0) >= claim.index;
    case 'acknowledged':
      return claim.matchIndex >= claim.index;
    default:
      return null;
  }
}

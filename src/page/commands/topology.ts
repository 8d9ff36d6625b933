import type { World } from '#engine/cluster/types.ts';
import { isLinkCut } from '#engine/simulation/links.ts';
import { type Address, isClient } from '#engine/simulation/types.ts';

export function listServerAddresses(world: World): Address[] {
  return world.hosts.map((host) => host.address).filter((address) => !isClient(address));
}

export function listClientAddresses(world: World): Address[] {
  return world.hosts.map((host) => host.address).filter(isClient);
}

/** Returns the sides of the partition. Null if nothing is cut, or if the cut connections are not exactly a partition. */
export function findPartitionSides(world: World): Address[][] | null {
  const servers = listServerAddresses(world);
  const listReachable = (from: Address): Address[] => servers.filter((to) => !isLinkCut(world, from, to));
  const sides = servers.map(listReachable).filter((side, index) => side[0] === servers[index]);

  const findSide = (address: Address): number => sides.findIndex((side) => side.includes(address));
  const isSeparated = (from: Address, to: Address): boolean =>
    !isClient(from) && !isClient(to) && findSide(from) !== findSide(to);
  const addresses = world.hosts.map(({ address }) => address);
  const isExact = addresses.every((from) =>
    addresses.every((to) => isLinkCut(world, from, to) === isSeparated(from, to)),
  );
  return isExact && sides.length > 1 ? sides : null;
}

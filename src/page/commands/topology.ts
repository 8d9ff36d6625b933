import type { World } from '#engine/cluster/types.ts';
import { type Address, isClient, type NetworkLink } from '#engine/simulation/types.ts';

export function listServerAddresses(world: World): Address[] {
  return world.hosts.map((host) => host.address).filter((address) => !isClient(address));
}

/** Returns the directed link from one address to another, or null if there is none. */
export function findLink(world: World, from: Address, to: Address): NetworkLink | null {
  const { hosts, links } = world;
  const hostIndex = (address: Address): number => hosts.findIndex((host) => host.address === address);
  return links[hostIndex(from) * hosts.length + hostIndex(to)] ?? null;
}

export function isLinkCut(world: World, from: Address, to: Address): boolean {
  return findLink(world, from, to)?.cut === true;
}

export function listClientAddresses(world: World): Address[] {
  return world.hosts.map((host) => host.address).filter(isClient);
}

import type { World } from '../../engine/cluster/types.ts';
import { type Address, isClient, type NetworkLink } from '../../engine/simulation/types.ts';

export function serversOf(world: World): Address[] {
  return world.hosts.map((host) => host.address).filter((address) => !isClient(address));
}

/** One direction of a link; null when there is no such link. */
export function linkAt(world: World, from: Address, to: Address): NetworkLink | null {
  const { hosts, links } = world;
  const place = (address: Address): number => hosts.findIndex((host) => host.address === address);
  return links[place(from) * hosts.length + place(to)] ?? null;
}

/** Whether messages from one address to another are cut off. */
export function isCut(world: World, from: Address, to: Address): boolean {
  return linkAt(world, from, to)?.cut === true;
}

export function clientsOf(world: World): Address[] {
  return world.hosts.map((host) => host.address).filter(isClient);
}

import type { Address, NetworkLink } from './types.ts';

const TOTAL_LOSS_PPM = 1_000_000;

/** The hosts and links of a world, a run or a step. `links` is indexed by position in `hosts`. */
export interface Network {
  readonly hosts: readonly { readonly address: Address }[];
  readonly links: readonly NetworkLink[];
}

/** Returns the directed link from one host to another, or null if there is none. */
export function findLink({ hosts, links }: Network, from: Address, to: Address): NetworkLink | null {
  const row = hosts.findIndex(({ address }) => address === from);
  const column = hosts.findIndex(({ address }) => address === to);
  return row < 0 || column < 0 ? null : (links[row * hosts.length + column] ?? null);
}

/** Whether a link has the fault that `heal` repairs. To know whether it works, use `isLinkOpen`. */
export function isLinkCut(network: Network, from: Address, to: Address): boolean {
  return findLink(network, from, to)?.cut === true;
}

/** Whether a link works: it is not cut, and does not lose every message. */
export function isLinkOpen(network: Network, from: Address, to: Address): boolean {
  const link = findLink(network, from, to);
  return link === null || (!link.cut && link.lossPpm < TOTAL_LOSS_PPM);
}

/** Whether the links in both directions work, so that a request can get a reply. */
export function areConnected(network: Network, a: Address, b: Address): boolean {
  return isLinkOpen(network, a, b) && isLinkOpen(network, b, a);
}

import type { Address } from '#engine/simulation/types.ts';
import type { ServerId } from '#raft/configuration.ts';

/** An event that has not happened, and that the user can ask about. */
export type WhyNotQuestion =
  /** The entry is not committed. */
  | { readonly kind: 'commit'; readonly index: number; readonly term: number }
  /** The server is not the leader. */
  | { readonly kind: 'lead'; readonly server: ServerId }
  | { readonly kind: 'anyLeader' }
  /** The server did not become a candidate. */
  | { readonly kind: 'stand'; readonly server: ServerId }
  /** The voter has not given its vote to this server. */
  | { readonly kind: 'vote'; readonly voter: ServerId; readonly candidate: ServerId }
  /** The server does not have the entry. */
  | { readonly kind: 'store'; readonly server: ServerId; readonly index: number; readonly term: number }
  /** The server has not applied the entry. */
  | { readonly kind: 'apply'; readonly server: ServerId; readonly index: number; readonly term: number }
  /** The client has no answer. */
  | { readonly kind: 'answer'; readonly client: Address; readonly request: number };

/** What the page can be asked: also whether an entry can still be lost, and who can win an election. */
export type PanelQuestion =
  | WhyNotQuestion
  | { readonly kind: 'lose'; readonly index: number; readonly term: number }
  | { readonly kind: 'winners' };

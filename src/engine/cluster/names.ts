import { type Address, CLIENT_ADDRESS_BASE, LEADER_PLACEHOLDER, type MessageRef } from '../simulation/types.ts';
import { formatMessageName } from '../simulation/world.ts';

const LEADER_NAME = 'leader';

/**
 * Returns `S1` for a server, `C1` for a client, and `leader` for the placeholder that stands for the current leader.
 */
export function formatAddress(address: Address): string {
  if (address === LEADER_PLACEHOLDER) return LEADER_NAME;
  return address > CLIENT_ADDRESS_BASE ? `C${address - CLIENT_ADDRESS_BASE}` : `S${address}`;
}

/** Parses a server or client name such as `S1` or `C1`. Returns null for anything else. */
export function parseAddress(name: string): Address | null {
  if (!/^[SC][1-9]$/.test(name)) return null;
  const number = Number(name.slice(1));
  return name.startsWith('S') ? number : CLIENT_ADDRESS_BASE + number;
}

/** Parses a name that has already been validated, including `leader`. Throws if it is invalid. */
export function parseAddressOrThrow(name: string): Address {
  if (name === LEADER_NAME) return LEADER_PLACEHOLDER;
  const address = parseAddress(name);
  if (address === null) throw new Error(`"${name}" is not the name of a server or client`);
  return address;
}

/** Returns a message's name: `S1>S2#5`, or `S1>S2#5.1` for a duplicate. */
export function formatMessageRef(ref: MessageRef): string {
  return formatMessageName(ref, formatAddress);
}

export const MESSAGE_NAME_PATTERN = /^([SC][1-9])>([SC][1-9])#([1-9]\d{0,8})(?:\.([1-9]\d{0,5}))?$/;

/** Parses a message name such as `S1>S2#5`. Returns null if it is malformed. */
export function parseMessageRef(name: string): MessageRef | null {
  const match = MESSAGE_NAME_PATTERN.exec(name);
  if (match === null) return null;
  const [, from = '', to = '', ordinal, copy = '0'] = match;
  return { from: parseAddressOrThrow(from), to: parseAddressOrThrow(to), ordinal: Number(ordinal), copy: Number(copy) };
}

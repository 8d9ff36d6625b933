import type { Address } from '../simulation/types.ts';
import type { ProtocolSetting, SmallProtocol } from './process.ts';

/** Lazy loaders: each protocol is imported when a scenario first names it. */
const PROTOCOLS = {
  events: async () => (await import('./events.ts')).namedEventsProtocol,
  bully: async () => (await import('./bully.ts')).bullyElectionProtocol,
  ring: async () => (await import('./ring.ts')).ringElectionProtocol,
  'drifting-clocks': async () => (await import('./clocks.ts')).driftingClocksProtocol,
  'averaging-clocks': async () => (await import('./clocks.ts')).averagingClocksProtocol,
  'lock-server': async () => (await import('./lock-server.ts')).lockServerProtocol,
  accounts: async () => (await import('./accounts.ts')).accountsProtocol,
  chord: async () => (await import('./chord.ts')).chordProtocol,
  'file-search': async () => (await import('./file-search.ts')).fileSearchProtocol,
  'file-parts': async () => (await import('./file-parts.ts')).bitTorrentProtocol,
  replicas: async () => (await import('./replicas.ts')).primaryBackupProtocol,
  paxos: async () => (await import('./paxos.ts')).paxosProtocol,
} satisfies { readonly [name: string]: () => Promise<(setting: ProtocolSetting) => SmallProtocol> };

export type ProtocolName = keyof typeof PROTOCOLS;

/** A small protocol as written in a scenario, with processes referred to by name. */
interface SmallProtocolJson {
  readonly numbers?: ProtocolSetting['numbers'];
  readonly start?: { readonly [process: string]: number };
  readonly events?: readonly {
    readonly name: string;
    readonly to?: string;
    readonly message?: string;
    readonly arrival?: string;
  }[];
}

type RandomFunction = ProtocolSetting['draw'];

/**
 * Converts a scenario's small protocol from process names to addresses. `names` lists the process names in address
 * order.
 */
export function resolveProtocolSetting(
  { numbers = {}, start = {}, events = [] }: SmallProtocolJson,
  names: readonly string[],
  draw: RandomFunction,
): ProtocolSetting {
  const toAddress = (name: string | undefined): Address | null => (name === undefined ? null : names.indexOf(name) + 1);
  return {
    processes: names.length,
    numbers,
    start: (address) => start[names[address - 1] ?? ''] ?? 0,
    events: events.map(({ name, to, message = name, arrival = '' }) => {
      return { name, to: toAddress(to), message, arrival };
    }),
    draw,
  };
}

export type ProtocolFactory = (
  json: SmallProtocolJson,
  names: readonly string[],
  draw: RandomFunction,
) => SmallProtocol;

export async function importProtocol(name: ProtocolName): Promise<ProtocolFactory> {
  const protocol = await PROTOCOLS[name]();
  return (json, names, draw) => protocol(resolveProtocolSetting(json, names, draw));
}

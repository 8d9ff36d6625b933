import { type LazyModule, lazyModule } from '#base/lazy-module.ts';
import type { Address } from '../simulation/types.ts';
import type { ProtocolSetting, SmallProtocol } from './process.ts';

/** Each protocol loads when a scenario first names it. */
export const PROTOCOLS = {
  events: lazyModule(async () => (await import('./events.ts')).namedEventsProtocol),
  bully: lazyModule(async () => (await import('./bully.ts')).bullyElectionProtocol),
  ring: lazyModule(async () => (await import('./ring.ts')).ringElectionProtocol),
  'drifting-clocks': lazyModule(async () => (await import('./clocks.ts')).driftingClocksProtocol),
  'averaging-clocks': lazyModule(async () => (await import('./clocks.ts')).averagingClocksProtocol),
  'lock-server': lazyModule(async () => (await import('./lock-server.ts')).lockServerProtocol),
  accounts: lazyModule(async () => (await import('./accounts.ts')).accountsProtocol),
  chord: lazyModule(async () => (await import('./chord.ts')).chordProtocol),
  'file-search': lazyModule(async () => (await import('./file-search.ts')).fileSearchProtocol),
  'file-parts': lazyModule(async () => (await import('./file-parts.ts')).bitTorrentProtocol),
  replicas: lazyModule(async () => (await import('./replicas.ts')).primaryBackupProtocol),
  paxos: lazyModule(async () => (await import('./paxos.ts')).paxosProtocol),
} satisfies { readonly [name: string]: LazyModule<(setting: ProtocolSetting) => SmallProtocol> };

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

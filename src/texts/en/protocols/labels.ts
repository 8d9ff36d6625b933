import type { ProtocolTexts } from './index.ts';

/**
 * Filled in when the first small protocol loads (src/texts/protocols/load.ts), so that Raft-only pages do not download
 * these texts.
 */
export const protocolTexts = {} as ProtocolTexts;

export const protocols = {
  processes: 'Processes',
  drawings: { clocks: 'Clocks', majorities: 'Tallies' },
  process: 'process',
  clock: 'local clock',
  start: 'The run starts here.',
  nothing: '–',
  down: 'crashed',
  paused: 'frozen',
  coordinates: 'coordinator',
  remembers: 'What it remembers',
  remembersNothing: 'Nothing yet.',
  time: (ms: string) => `${ms} ms`,
};

import type { LessonTexts } from './index.ts';

/**
 * Filled in when the first lesson loads (src/texts/protocols/load.ts), so that Raft-only pages do not download these texts.
 */
export const lessonTexts = {} as LessonTexts;

export const lessons = {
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

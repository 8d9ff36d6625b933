import * as tables from './tables.ts';

/** The English texts. `src/texts/describe` selects among those that depend on an event. */
export const en = { ...tables, ...tables.words, ...tables.eventWords };

import * as tables from './tables.ts';

/** All texts of the language. `src/texts/describe` selects among those that depend on an event. */
export const texts = { ...tables, ...tables.words, ...tables.eventWords };

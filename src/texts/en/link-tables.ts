/** Re-exports the text files that the first picture of a link may need. The others load once it is shown. */
export * from './departures.ts';
export * from './event-sentences.ts';
export * from './event-titles.ts';
export * from './first-screen-tables.ts';
export * from './history.ts';
export * from './links.ts';
export * from './rule-sources.ts';
export * from './story.ts';
export * from './tallies.ts';
export * from './violations.ts';

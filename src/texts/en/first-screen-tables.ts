/** Re-exports the text files that the first script of the page uses. The others load after the first render. */
export * from './action-bar.ts';
export * from './actions.ts';
export * from './branches.ts';
export * from './edits.ts';
export * from './event-words.ts';
export * from './first.ts';
export * from './leadership.ts';
export * from './menus.ts';
export * from './pictures.ts';
export * from './pins.ts';
export * from './protocols/labels.ts';
export * from './rules.ts';
export * from './scenes.ts';
export * from './server-table.ts';
export * from './words.ts';

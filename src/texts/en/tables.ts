/** Re-exports all text files of the language. */

export * from './command-history.ts';
export * from './decisions.ts';
export * from './diagrams.ts';
export * from './dialogs.ts';
export * from './exported-questions.ts';
export * from './inspector.ts';
export * from './legend.ts';
export * from './link-tables.ts';
export * from './mark-kinds.ts';
export * from './palette.ts';
export * from './playlists.ts';
export * from './present.ts';
export * from './questions.ts';
export * from './script-editor.ts';
export * from './why-answers.ts';
export * from './workbench.ts';

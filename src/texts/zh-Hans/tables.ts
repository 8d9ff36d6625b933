/** 这种语言的全部文字，每个文件一行。 */
export * from './action-bar.ts';
export * from './branches.ts';
export * from './decisions.ts';
export * from './dialogs.ts';
export * from './event-sentences.ts';
export * from './event-titles.ts';
export * from './event-words.ts';
export * from './first.ts';
export * from './inspector.ts';
export * from './lessons.ts';
export * from './menus.ts';
export * from './pictures.ts';
export * from './questions.ts';
export * from './rules.ts';
export * from './scenes.ts';
export * from './summary.ts';
export * from './words.ts';

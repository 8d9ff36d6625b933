import type { Texts } from '../texts.ts';
import * as tables from './first-screen-tables.ts';

/**
 * The English messages of the page's first script, without the texts of dialogs and panes.
 * test/texts/first-screen.slow.test.ts checks that no module of that script uses a missing one.
 */
export const firstScreenTexts = { ...tables, ...tables.words, ...tables.eventWords } as Texts;

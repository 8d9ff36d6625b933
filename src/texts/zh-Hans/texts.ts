import type { Translated } from '../template.ts';
import type { TextTemplates } from '../texts.ts';
import * as tables from './tables.ts';

const own = { ...tables, ...tables.words, ...tables.eventWords };

/** 与英文的各句一一对应，所含的值也相同；少了一句或一个值，就无法编译。 */
export const texts = own satisfies Translated<TextTemplates, typeof own> as unknown as TextTemplates;

import type { Translated } from '../template.ts';
import type { Texts } from '../texts.ts';
import * as tables from './tables.ts';
import { titles } from './titles.ts';

const own = { ...tables, ...tables.words, ...tables.eventWords };

/** 与英文的各句一一对应，所含的值也相同；少了一句或一个值，就无法编译。 */
const checked = own satisfies Translated<Texts, typeof own> as unknown as Texts;

export const texts: Texts = { ...checked, sayings: { ...titles } };

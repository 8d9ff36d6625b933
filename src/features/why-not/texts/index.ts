import { getScriptTexts } from '#languages/script/texts/index.ts';
import type { ScriptTexts } from '#languages/script/texts/types.ts';
import { extendTexts } from '#texts/feature-texts.ts';
import type { TextContext } from '#texts/types.ts';
import { messages } from './en/index.ts';

export type WhyNotTexts = ScriptTexts & typeof messages;
export type WhyNotTextContext = TextContext & { readonly texts: WhyNotTexts };

export const getWhyNotTexts = extendTexts(messages, import.meta.glob(['./*/index.ts', '!./en/*']), getScriptTexts);

import { extendTexts } from '#texts/feature-texts.ts';
import type { Texts } from '#texts/texts.ts';
import type { TextContext } from '#texts/types.ts';
import { messages } from './en/index.ts';

export type DebuggerTexts = Texts & typeof messages;
export type DebuggerTextContext = TextContext & { readonly texts: DebuggerTexts };

export const getDebuggerTexts = extendTexts(messages, import.meta.glob(['./*/index.ts', '!./en/*']));

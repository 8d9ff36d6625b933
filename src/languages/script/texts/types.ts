import type { Texts } from '#texts/texts.ts';
import type { TextContext } from '#texts/types.ts';
import type { messages } from './en/index.ts';

export type ScriptTexts = Texts & typeof messages;

export interface ScriptTextContext extends TextContext {
  readonly texts: ScriptTexts;
}
